//! Parses the lines of `kafka-metadata-quorum describe --status`.

use std::collections::BTreeMap;

use super::facts::{ClusterState, QuorumState, StateValue, VoterState};
use super::flaw::{CONTRADICTION, TruncatedOutput};
use super::slice::OutputSlice;

/// Records the id in a line such as `ClusterId: MkU3OEVBNTcwNTJENDM2Qk`, or a flaw if an earlier line had a different id.
pub(super) fn record_cluster_id(
    line: OutputSlice<'_>,
    state: &mut ClusterState,
) -> Result<(), TruncatedOutput> {
    let id = line.word_after(":").ok_or(TruncatedOutput)?;
    let first_id = state.cluster_id.get_or_insert_with(|| id.to_value());
    if first_id.known() != Some(id.text) {
        state.flaws.push(CONTRADICTION.flaw_at(id.span()));
    }
    Ok(())
}

/// Records the quorum from a line such as `CurrentVoters: [1,2,3]`, replacing any earlier quorum.
pub(super) fn record_voters(
    line: OutputSlice<'_>,
    leader: Option<i32>,
    state: &mut ClusterState,
) -> Result<(), TruncatedOutput> {
    let span = line.take_while(|c| c != ':').span();
    let voters = parse_members(line).ok_or(TruncatedOutput)?;
    state.quorum = Some(QuorumState { leader, voters, observers: BTreeMap::new(), span });
    Ok(())
}

/// Records the observers in a line such as `CurrentObservers: [4,5]`. Fails if no voters have been recorded.
pub(super) fn record_observers(
    line: OutputSlice<'_>,
    state: &mut ClusterState,
) -> Result<(), TruncatedOutput> {
    let observers = parse_members(line).ok_or(TruncatedOutput)?;
    let quorum = state.quorum.as_mut().ok_or(TruncatedOutput)?;
    quorum.observers = observers.into_iter().map(|(id, observer)| (id, observer.span)).collect();
    Ok(())
}

/// Parses the list of nodes in `line`: `[1,2]`, or since Kafka 3.9 `[{"id": 1, "endpoints": ["CONTROLLER://kafka-1:9093"]}, …]`.
fn parse_members(line: OutputSlice<'_>) -> Option<BTreeMap<i32, VoterState>> {
    let list = line.after("[")?.text.strip_suffix(']')?;
    let has_objects = list.starts_with('{');
    // A line that is cut after a list of endpoints also ends in `]`.
    if has_objects && !list.ends_with('}') {
        return None;
    }

    let mut members = BTreeMap::new();
    for member in list.split_terminator(if has_objects { '}' } else { ',' }) {
        let member = line.subslice(member.trim());
        let id = member.after("\"id\":").unwrap_or(member).take_while(|c| c.is_ascii_digit());
        members.insert(
            id.text.parse().ok()?,
            VoterState { span: id.span(), addresses: endpoint_addresses(member) },
        );
    }
    Some(members)
}

/// Returns the `host:port` of each quoted endpoint in `member`, such as `"CONTROLLER://kafka-1:9093"`.
fn endpoint_addresses(member: OutputSlice<'_>) -> Vec<StateValue> {
    let strings = member.text.split('"').map(|string| member.subslice(string));
    strings.filter_map(|string| string.after("://")).map(OutputSlice::to_value).collect()
}
