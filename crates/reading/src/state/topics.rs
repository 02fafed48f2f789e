//! Parses the output of `kafka-topics --describe`, which has a line for each topic and one for each of its partitions.

use super::facts::{ClusterState, PartitionState, TopicSettings};
use super::flaw::{CONTRADICTION, TOPIC_NOT_DESCRIBED, TRUNCATED, TruncatedOutput};
use super::slice::OutputSlice;
use crate::sort::StableSort as _;

/// Records the topic or the partition that `line` describes.
pub(super) fn record_line(line: OutputSlice<'_>, state: &mut ClusterState) -> Result<(), TruncatedOutput> {
    let name = line.word_after("Topic:").ok_or(TruncatedOutput)?;
    if let Some(number) = line.word_after("Partition:") {
        let partition = parse_partition(number, line).ok_or(TruncatedOutput)?;
        state.topic_or_insert(name.text, name.span()).partitions.push(partition);
        return Ok(());
    }

    let partition_count =
        line.word_after("PartitionCount:").and_then(OutputSlice::parse_number).ok_or(TruncatedOutput)?;
    let settings = parse_settings(line.after("Configs:").ok_or(TruncatedOutput)?);

    let topic = state.topic_or_insert(name.text, name.span());
    topic.span = name.span();
    topic.partition_count = Some(partition_count);
    topic.in_effect = Some(settings);
    Ok(())
}

/// Parses a line such as `Topic: orders Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1,2`, whose partition has this `number`.
fn parse_partition(number: OutputSlice<'_>, line: OutputSlice<'_>) -> Option<PartitionState> {
    let is_list_char = |c: char| c.is_ascii_digit() || c == ',';
    let replicas = line.after("Replicas:")?.take_while(is_list_char);
    let in_sync = line.after("Isr:")?.take_while(is_list_char);

    // Up to Kafka 3.9, a partition without a leader still lists its last replica under `Isr`.
    let has_leader = line.word_after("Leader:")?.text.parse::<u32>().is_ok();
    Some(PartitionState {
        number: number.text.parse().ok()?,
        replicas: parse_broker_ids(replicas)?,
        in_sync: if has_leader { parse_broker_ids(in_sync)? } else { Vec::new() },
        replicas_span: replicas.span(),
        in_sync_span: in_sync.span(),
    })
}

/// Parses a list such as `1,2,3`. Returns `None` if an item is not a number.
fn parse_broker_ids(list: OutputSlice<'_>) -> Option<Vec<i32>> {
    list.text.split(',').map(|id| id.parse().ok()).collect()
}

/// Parses a list such as `min.insync.replicas=2,cleanup.policy=compact,delete`.
///
/// Splitting at commas cuts some values short, but not the numbers that are kept.
fn parse_settings(list: OutputSlice<'_>) -> TopicSettings {
    let mut settings = TopicSettings::default();
    for (key, value) in list.text.split([',', ' ', '\t']).filter_map(|pair| pair.split_once('=')) {
        if let Some(field) = settings.field_mut(key) {
            *field = list.subslice(value).parse_number();
        }
    }
    settings
}

/// Sorts and deduplicates the partitions of each topic, and records a flaw if their number differs from the topic's `PartitionCount`.
///
/// Call this after all files have been read. It does nothing if `kafka-topics` has described no topic.
pub(super) fn check_partitions(state: &mut ClusterState) {
    let Some(first_count) = state.topics.values().find_map(|topic| topic.partition_count) else { return };

    let earlier_flaw_count = state.flaws.len();
    for topic in state.topics.values_mut() {
        topic.partitions.order_by_key(|partition| partition.number);
        topic.partitions.dedup_by(|a, b| a.number == b.number && a.replicas == b.replicas);

        let listed_count = i64::try_from(topic.partitions.len()).unwrap_or(i64::MAX);
        match topic.partition_count {
            None => state.flaws.push(TOPIC_NOT_DESCRIBED.flaw_at(topic.span)),
            Some(count) if listed_count < count.value => state.flaws.push(TRUNCATED.flaw_at(count.span)),
            Some(count) if listed_count > count.value => state.flaws.push(CONTRADICTION.flaw_at(count.span)),
            Some(_) => {}
        }
    }

    // Any flaw in the file with the topics may mean that whole topics are missing.
    let topics_file = first_count.span.file;
    let all_counts_match = state.flaws.len() == earlier_flaw_count;
    state.has_all_partitions =
        all_counts_match && state.flaws.iter().all(|flaw| flaw.span.file != topics_file);
}
