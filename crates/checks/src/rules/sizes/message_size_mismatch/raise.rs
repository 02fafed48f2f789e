//! The advice to raise a limit in the place where it takes effect.

use crate::base::advice::assignments::SettingAssignments;
use crate::base::lookups::size_limits::{MAX_MESSAGE_BYTES, MESSAGE_MAX_BYTES, has_room_for};
use crate::base::prelude::*;
use crate::rules::sizes::accepted::{AcceptedSizes, AppliedLimit, LimitHolder, UNKNOWN};

const ALTER_EXISTING_TOPIC: &str = "If the topic already exists, editing its `kafka-topics --create` command is not \
    enough: also use `kafka-configs --alter`.";

/// The alternative to a lower limit of the producer. `None` if such messages fit no request or segment.
pub(super) fn instead(
    cx: &Context<'_>,
    all: &AcceptedSizes<'_>,
    cap: AppliedLimit<'_>,
    bytes: i64,
) -> Option<Advice> {
    if !all.brokers.iter().all(|(node, _)| has_room_for(node, bytes)) {
        return None;
    }

    // All brokers need the same limit, and none should get a lower one than it has.
    let limits = all.brokers.iter().map(|(_, cap)| cap.bytes);
    let common = limits.filter(|limit| *limit != UNKNOWN).fold(bytes, i64::max);

    match cap.holder {
        LimitHolder::Topic(_) if cap.is_from_state() => {
            let (node, _) = all.brokers.first()?;
            let task = AdminTask::SetTopic { key: MAX_MESSAGE_BYTES, value: bytes.to_string() };
            Some(KafkaTools::of(cx, node).run_after("Or, for each topic that the producer writes to,", task))
        }
        LimitHolder::Topic(name) => {
            let raise =
                format!("Or set {MAX_MESSAGE_BYTES} to {bytes} on each topic that the producer writes to.");
            let has_resource = cx.model.topic_resources.iter().any(|topic| topic.name.as_str() == name);
            Some(if has_resource { raise.into() } else { Advice::from(raise).then(ALTER_EXISTING_TOPIC) })
        }
        LimitHolder::TopicFile => {
            Some(format!("Or set {MAX_MESSAGE_BYTES} to {bytes} in the topic's file, and apply it.").into())
        }
        LimitHolder::File(node)
            if !all.brokers.iter().any(|(_, cap)| cap.is_dynamic() && cap.bytes < common) =>
        {
            let raised = SettingAssignments::numbers(node, &[MESSAGE_MAX_BYTES], common);
            Some(raised.advice_after("Or, for every broker,"))
        }
        _ if cap.is_dynamic() && !cap.is_from_state() => Some(
            format!(
                "Or change the limit to {common} in the command that sets it, and run that command again."
            )
            .into(),
        ),
        _ if all.brokers.iter().any(|(_, cap)| matches!(cap.holder, LimitHolder::OneBroker(_))) => {
            let (node, _) = all.brokers.first()?;
            Some(KafkaTools::of(cx, node).run_after("Or, for every broker,", on_one_broker(common)))
        }
        _ => {
            let (node, _) = all.brokers.first()?;
            let lead = "Or, to raise the dynamic limit that overrides the files,";
            Some(KafkaTools::of(cx, node).run_after(lead, alter("--entity-default", common)))
        }
    }
}

/// This overrides every other value that a broker has.
pub(super) fn on_one_broker(bytes: i64) -> AdminTask {
    alter("--entity-name ID", bytes)
}

fn alter(entity: &str, bytes: i64) -> AdminTask {
    let arguments =
        format!("--alter --entity-type brokers {entity} --add-config {MESSAGE_MAX_BYTES}={bytes}");
    AdminTask::command("configs", arguments)
}
