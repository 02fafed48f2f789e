//! The output of `kafka-topics --describe`: a line for each topic, and one for each of its partitions.

use super::facts::{ClusterState, PartitionState, TopicSettings};
use super::flaw::{CUT, LACKS_TOPIC, MIXED};
use super::line::OutputLine;
use crate::sort::StableSort as _;

/// `None` if the line is cut short.
pub(super) fn read(line: OutputLine<'_>, state: &mut ClusterState) -> Option<()> {
    let name = line.field("Topic:")?;
    if let Some(number) = line.field("Partition:") {
        let partition = partition(number, line)?;
        state.topic(name.text, name.span()).partitions.push(partition);
        return Some(());
    }

    let count = line.field("PartitionCount:")?.number()?;
    let settings = settings(line.after("Configs:")?);
    let topic = state.topic(name.text, name.span());
    topic.span = name.span();
    topic.count = Some(count);
    topic.in_effect = Some(settings);
    Some(())
}

fn partition(number: OutputLine<'_>, line: OutputLine<'_>) -> Option<PartitionState> {
    let is_in_list = |c: char| c.is_ascii_digit() || c == ',';
    let replicas = line.after("Replicas:")?.take_while(is_in_list);
    let in_sync = line.after("Isr:")?.take_while(is_in_list);

    // Up to 3.9, a partition without a leader keeps its last replica in that list.
    let has_leader = line.field("Leader:")?.text.parse::<u32>().is_ok();
    Some(PartitionState {
        number: number.text.parse().ok()?,
        replicas: ids(replicas)?,
        in_sync: if has_leader { ids(in_sync)? } else { Vec::new() },
        replicas_span: replicas.span(),
        in_sync_span: in_sync.span(),
    })
}

fn ids(list: OutputLine<'_>) -> Option<Vec<i32>> {
    list.text.split(',').map(|id| id.parse().ok()).collect()
}

/// Values may have commas too, but not the numbers that are wanted here.
fn settings(list: OutputLine<'_>) -> TopicSettings {
    let mut settings = TopicSettings::default();
    for (key, value) in list.text.split([',', ' ', '\t']).filter_map(|pair| pair.split_once('=')) {
        if let Some(field) = settings.field(key) {
            *field = list.part(value).number();
        }
    }
    settings
}

/// Once all files are read: does each topic have each of its partitions, and only once?
pub(super) fn finish(state: &mut ClusterState) {
    let Some(file) = state.topics.values().find_map(|topic| Some(topic.count?.span.file)) else { return };

    let earlier = state.flaws.len();
    for topic in state.topics.values_mut() {
        topic.partitions.order_by_key(|partition| partition.number);
        topic.partitions.dedup_by(|one, other| one.number == other.number && one.replicas == other.replicas);

        let found = i64::try_from(topic.partitions.len()).unwrap_or(i64::MAX);
        match topic.count {
            None => state.flaws.push(LACKS_TOPIC.at(topic.span)),
            Some(count) if found < count.value => state.flaws.push(CUT.at(count.span)),
            Some(count) if found > count.value => state.flaws.push(MIXED.at(count.span)),
            Some(_) => {}
        }
    }
    state.has_all_partitions =
        state.flaws.len() == earlier && state.flaws.iter().all(|flaw| flaw.span.file != file);
}
