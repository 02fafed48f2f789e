//! Health checks that get too little time.

use super::checked::CheckedNode;
use crate::base::finding::advice::ProbeChange;
use crate::base::lookups::health_target::tool;
use crate::base::prelude::*;
use crate::base::wording::probe::terms;
use kraftlint_reading::duration;

/// A timeout in which the JVM of a Kafka tool hardly starts.
pub(super) fn too_short(
    cx: &Context<'_>,
    checked: &CheckedNode<'_>,
    test: &CommandWords,
    command: &Command,
) -> Option<Finding> {
    let (check, tool) = (checked.check, tool(command)?);
    let key = terms(check.kind).timeout;
    let message = |time: &str| format!("{checked} has a timeout of {time}, which is too short for {tool}");

    let finding = match check.timeout {
        Some(timeout) => {
            let time = match timeout.known_str()? {
                "1" => "one second",
                time if own_seconds(timeout)? <= 2.0 => time,
                _ => return None,
            };
            Finding::at(Code::KL609, timeout.slice(), message(time)).label("time limit for the whole check")
        }
        // A patch may set it.
        None if check.default_timeout > 1
            || cx.model.is_in_doubt(checked.node, DoubtAspect::Settings, key) =>
        {
            return None;
        }
        None => Finding::new(Code::KL609, test.span, message("one second"))
            .label(format!("times out after one second, because {key} is not set")),
    };
    let why = "Kafka's tools need a few seconds to start a JVM, so the check can time out.";
    Some(finding.help(why).advise(checked.change(ProbeChange::Timeout(10))))
}

/// A check that is over before Kafka can have started. Compose then gives up, too.
pub(super) fn gives_up(checked: &CheckedNode<'_>) -> Option<Finding> {
    // Kafka in Java needs some 5 seconds on a fast machine.
    const LEAST: f64 = 6.0;

    let CheckedNode { node, process, check } = checked;
    let limits = process.health_limits.as_ref()?;
    let interval = limits.interval.as_ref()?;
    let retries = limits.retries.as_ref().map_or(Some(3.0), |r| r.known_str()?.trim().parse().ok())?;
    let between = own_seconds(interval)?;
    if retries * between >= LEAST {
        return None;
    }

    // A Kafka tool waits for the broker until the check times out.
    let waits = check.commands().iter().any(|c| tool(c).is_some());
    let each = match &limits.timeout {
        _ if !waits => 0.0,
        Some(timeout) => own_seconds(timeout)?,
        None => check.default_timeout.into(),
    };
    let start_period = match &limits.start_period {
        Some(period) => duration::seconds(period.known_str()?.trim())?,
        None => 0.0,
    };
    // Rounded to milliseconds, because three times 1.1 is not exactly 3.3.
    let total = ((start_period + retries * (between + each)) * 1000.0).round() / 1000.0;
    if total >= LEAST || node.image.facts.is_native || !node.image.facts.is_kafka() {
        return None;
    }
    let message = format!("{checked} gives up after {total} seconds, which is too soon for Kafka to start");
    Some(Finding::at(Code::KL609, interval.slice(), message).label("too short for Kafka's startup").help(
        "Add `start_period: 30s`, during which failed checks are ignored. Otherwise, Compose aborts with \
         \"container is unhealthy\", even if Kafka comes up a moment later.",
    ))
}

/// The seconds of an interval or a timeout. `None` for zero, which tells Docker to use the image's value or the default.
fn own_seconds(text: &Text) -> Option<f64> {
    duration::seconds(text.known_str()?.trim()).filter(|seconds| *seconds > 0.0)
}
