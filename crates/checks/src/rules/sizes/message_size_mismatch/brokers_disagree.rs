//! Brokers of one cluster with different limits.

use super::raise;
use crate::base::advice::assignments::SettingAssignments;
use crate::base::finding::Blame;
use crate::base::lookups::size_limits::{BrokerLimit, MESSAGE_MAX_BYTES, has_room_for};
use crate::base::prelude::*;
use crate::rules::sizes::accepted::{self, AppliedLimit, LimitHolder, UNKNOWN};
use crate::rules::sizes::comparison::{MessageFit, SizeComparison};

const WHY: &str = "Whether a large message is accepted depends on which broker is the partition leader, which \
                   changes over time.";

pub(super) fn check(cx: &OneCluster<'_>, limits: &[BrokerLimit<'_>]) -> Vec<Finding> {
    let in_files = in_files(limits);
    if in_files.is_none() && cx.state().is_none() {
        return Vec::new();
    }

    let mut running = accepted::of_brokers(cx, cx.cluster, cx.state());
    running.retain(|(_, cap)| cap.bytes != UNKNOWN);
    let in_files = in_files.map(|finding| unless_overridden(finding, &running));
    in_files.into_iter().chain(in_state(cx, &running)).collect()
}

/// Would the producer fit if all brokers had the highest of their limits?
pub(super) fn is_cause(limits: &[BrokerLimit<'_>], compared: &SizeComparison<'_>) -> bool {
    let MessageFit::Nowhere { cap, .. } = compared.fit else { return false };
    matches!(cap.holder, LimitHolder::File(_))
        && limits.iter().any(|limit| limit.bytes >= compared.producer.bytes)
}

/// Makes the finding about a producer a note on that about the forgotten broker.
pub(super) fn blame(cause: &mut Finding, rejection: &mut Finding) {
    let blame = Blame { causes: vec![cause.primary.span], nodes: Vec::new(), labels: Vec::new() };
    rejection.advice.clone_from(&cause.advice);
    rejection.assessment.blame = Some(Box::new(blame.clone()));
    cause.assessment.blame =
        Some(Box::new(Blame { nodes: Vec::from_iter(cause.nodes.first().copied()), ..blame }));
}

/// Dynamic values that even out the files only last as long as the cluster.
fn unless_overridden(finding: Finding, running: &[(&Node, AppliedLimit<'_>)]) -> Finding {
    let Some((_, dynamic)) = running.iter().find(|(_, cap)| cap.is_dynamic()) else { return finding };
    if running.iter().any(|(_, cap)| cap.bytes != dynamic.bytes) {
        return finding;
    }
    finding
        .severity(Severity::Warning)
        .related(dynamic.place(), "this dynamic value hides the difference while it is set")
}

fn in_state(cx: &Context<'_>, running: &[(&Node, AppliedLimit<'_>)]) -> Option<Finding> {
    let (low_node, low) = running.iter().min_by_key(|(_, cap)| cap.bytes)?;
    let (high_node, high) = running.iter().max_by_key(|(_, cap)| cap.bytes)?;
    let saved = [low, high].into_iter().find(|cap| cap.is_from_state())?;
    if low.bytes == high.bytes {
        return None;
    }

    let advice = if running.iter().all(|(node, _)| has_room_for(node, high.bytes)) {
        let raise = raise::on_one_broker(high.bytes);
        KafkaTools::of(cx, low_node).run_after("For every broker with a lower limit,", raise)
    } else {
        "Give every broker the same dynamic limit.".into()
    };

    let message = message((low_node, low.bytes), (high_node, high.bytes));
    let finding = Finding::new(Code::KL401, saved.place(), &message)
        .summary(message)
        .severity(Severity::Warning)
        .label("a dynamic value, which overrides the files")
        .help(WHY)
        .advise(advice);
    Some(high.show(low.show(finding)).node(low_node).node(high_node).key(MESSAGE_MAX_BYTES))
}

fn in_files(limits: &[BrokerLimit<'_>]) -> Option<Finding> {
    let lowest = limits.iter().min_by_key(|limit| limit.bytes)?;
    let highest = limits.iter().max_by_key(|limit| limit.bytes)?;
    if lowest.bytes == highest.bytes {
        return None;
    }

    let mut finding = finding(lowest, highest);
    finding.impact.size_fault = Some("the brokers have different message size limits".to_owned());
    for BrokerLimit { node, bytes, setting } in limits.iter().filter(|limit| limit.node != lowest.node) {
        finding = finding.node(node);
        finding = match setting {
            Some(setting) => finding.related_value(setting.place(), format!("{} on {node}", size(*bytes))),
            None => finding.related(node.anchor, format!("{} on {node}, by default", size(*bytes))),
        };
    }

    // The limit of a controller does not count.
    if lowest.node.roles().is_none() || highest.node.roles().is_none() {
        finding = finding.severity(Severity::Warning);
        finding.impact.why_only_warning = Some("the files do not show that both nodes are brokers");
    }

    if !limits.iter().all(|limit| has_room_for(limit.node, highest.bytes)) {
        return Some(finding.advise("Give every broker the same limit."));
    }

    // A lower limit would reject messages that pass today.
    let raised = SettingAssignments::numbers(lowest.node, &[MESSAGE_MAX_BYTES], highest.bytes);
    Some(finding.advise(raised.advice_after("On every broker with a lower limit,")))
}

fn message((low_node, low): (&Node, i64), (high_node, high): (&Node, i64)) -> String {
    format!(
        "the brokers have different message size limits: {} on {low_node}, {} on {high_node}",
        size(low),
        size(high)
    )
}

fn finding(lowest: &BrokerLimit<'_>, highest: &BrokerLimit<'_>) -> Finding {
    let BrokerLimit { node, bytes, setting } = lowest;
    let message = message((node, *bytes), (highest.node, highest.bytes));

    let finding = match setting {
        Some(setting) => {
            Finding::at(Code::KL401, setting.place(), &message).label(format!("the lowest limit, on {node}"))
        }
        None => Finding::new(Code::KL401, node.anchor, &message)
            .label(format!("{node} does not set {MESSAGE_MAX_BYTES}; the default is {bytes}")),
    };

    finding.summary(message).node(node).key(MESSAGE_MAX_BYTES).help(WHY)
}
