//! What the saved state shows on the brokers that a change removes.

use std::collections::BTreeMap;

use super::advice::{tools_after, tools_before, unregister};
use crate::base::finding::FindingMessage;
use crate::base::prelude::*;

/// Names the topics in the `finding` about these `brokers`, or makes it a hint if they seem to be empty.
pub(super) fn weigh(mut finding: Finding, cx: &OneChange<'_>, brokers: &[&Node], survivor: &Node) -> Finding {
    let ids: Option<Vec<i32>> = brokers.iter().map(|broker| broker.id()).collect();
    let (Some(state), Some(ids), Some(first)) = (cx.state(), ids, brokers.first()) else { return finding };

    let mut topics = BTreeMap::new();
    for (topic, partition) in state.partitions() {
        if partition.replicas.iter().any(|id| ids.contains(id)) {
            topics.entry(topic).or_insert(partition.replicas_span);
        }
    }

    let listed = Vec::from_iter(ids.iter().map(i32::to_string));
    let (removed, has) = match listed.as_slice() {
        [only] => (format!("broker {only} is removed"), "it still has"),
        several => (format!("brokers {} are removed", join_names(several)), "they still have"),
    };

    if let Some((topic, place)) = topics.first_key_value() {
        let names = join_names(&Vec::from_iter(topics.keys()));
        finding.message = FindingMessage::new(format!("{removed}, but {has} partitions of {names}"));
        if let Some(stops) = cx.transition().partitions().without(&ids).describe() {
            finding.advice.splice(..1, [format!("Afterwards, {stops}.").into()]);
        }
        return finding.related(*place, format!("a partition of {topic}"));
    }
    if !state.has_all_partitions {
        return finding;
    }

    finding.message = FindingMessage::new(format!("{removed}; the saved state shows no partition there"));
    let describe = AdminTask::command("log-dirs", format!("--describe --broker-list {}", listed.join(",")));
    let mut steps = vec![
        tools_before(cx, first).run(describe).then("It must list no partitions."),
        "Apply the change.".into(),
    ];
    if first.is_kraft() {
        steps.push(unregister(&tools_after(cx, survivor), brokers));
    }
    finding
        .severity(Severity::Info)
        .help("The saved state may be out of date, or lack topics that the user who saved it is not allowed to see.")
        .advise(Advice::Steps(steps))
}
