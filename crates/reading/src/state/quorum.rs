//! The output of `kafka-metadata-quorum describe --status`.

use std::collections::BTreeMap;

use super::facts::{ClusterState, QuorumState, VoterState};
use super::flaw::MIXED;
use super::line::OutputLine;

pub(super) fn cluster_id(line: OutputLine<'_>, state: &mut ClusterState) -> Option<()> {
    let id = line.field(":")?;
    if state.cluster_id.get_or_insert_with(|| id.value()).known() != Some(id.text) {
        state.flaws.push(MIXED.at(id.span()));
    }
    Some(())
}

pub(super) fn voters(line: OutputLine<'_>, leader: Option<i32>, state: &mut ClusterState) -> Option<()> {
    let span = line.take_while(|c| c != ':').span();
    state.quorum = Some(QuorumState { leader, voters: members(line)?, observers: BTreeMap::new(), span });
    Some(())
}

pub(super) fn observers(line: OutputLine<'_>, state: &mut ClusterState) -> Option<()> {
    let observers = members(line)?.into_iter().map(|(id, observer)| (id, observer.span));
    state.quorum.as_mut()?.observers = observers.collect();
    Some(())
}

/// Reads `[1,2]`, or from 3.9 on `[{"id": 1, "endpoints": ["CONTROLLER://kafka-1:9093"]}, …]`.
fn members(line: OutputLine<'_>) -> Option<BTreeMap<i32, VoterState>> {
    let list = line.after("[")?.text.strip_suffix(']')?;
    let has_objects = list.starts_with('{');
    if has_objects && !list.ends_with('}') {
        return None;
    }

    let mut members = BTreeMap::new();
    for member in list.split_terminator(if has_objects { '}' } else { ',' }) {
        let member = line.part(member.trim());
        let id = member.after("\"id\":").unwrap_or(member).take_while(|c| c.is_ascii_digit());
        let addresses = member.text.split('"').filter_map(|text| Some(line.part(text).after("://")?.value()));
        members.insert(id.text.parse().ok()?, VoterState { span: id.span(), addresses: addresses.collect() });
    }
    Some(members)
}
