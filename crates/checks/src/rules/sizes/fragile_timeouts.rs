//! KL405: timeouts that Kafka accepts, but with which nodes or clients are thrown out again and again.

use crate::base::lookups::client_limits::{clients, written};
use crate::base::lookups::numbers::{NumericSetting, number};
use crate::base::lookups::size_limits::brokers;
use crate::base::prelude::*;

const BEAT: &str = "broker.heartbeat.interval.ms";
const SESSION: &str = "broker.session.timeout.ms";
const MIN_SESSION: &str = "group.min.session.timeout.ms";
const MAX_SESSION: &str = "group.max.session.timeout.ms";

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    // The controllers decide when a broker is gone.
    let controllers = cx.members().filter(|n| n.is_controller());
    let session = controllers.filter_map(|n| Some((n, number(n, SESSION)?))).min_by_key(|(_, l)| l.value);
    for node in brokers(cx, cx.cluster) {
        if let Some((controller, session)) = session {
            out.extend(heartbeat(node, controller, session));
        }
        out.extend(no_session(node));
    }
    out.extend(cx.members().filter_map(short_fetch));
    out.extend(clients(cx, cx.cluster, ClientKind::Consumer).filter_map(|consumer| {
        let ((beat, setting), (session, other)) =
            (written(&consumer, "heartbeat.interval.ms")?, written(&consumer, "session.timeout.ms")?);
        // Not less than the session is refused (KL804).
        (beat < session && beat.saturating_mul(2) > session).then(|| {
            let message = format!("{} sends a heartbeat every {beat} ms, but its session times out after {session} ms", mention(consumer.name));
            Finding::at(Code::KL405, setting.place(), message)
                .label("more than half of the session timeout")
                .related_value(other.place(), "the session timeout")
                .help(
                    "A single late heartbeat removes the consumer from its group, and the whole group rebalances. Set heartbeat.interval.ms to a \
                     third of session.timeout.ms or less.",
                )
                .keys(["heartbeat.interval.ms", "session.timeout.ms"])
        })
    }));
}

fn heartbeat(node: &Node, controller: &Node, session: NumericSetting<'_>) -> Option<Finding> {
    let beat = number(node, BEAT)?;
    if beat.value.saturating_mul(2) <= session.value {
        return None;
    }

    let setting = beat.setting.or(session.setting)?;
    let is_sure = beat.value >= session.value;
    let message = format!(
        "{node} sends a heartbeat every {} ms, but the broker session timeout of {} is only {} ms",
        beat.value,
        if node == controller { "its own controller".to_owned() } else { controller.to_string() },
        session.value
    );
    let help = if is_sure {
        "The controller fences the broker before each heartbeat arrives, so its partitions keep losing their \
         leader."
    } else {
        "After a single late heartbeat, the controller fences the broker, and its partitions lose their leader."
    };
    let mut finding = Finding::at(Code::KL405, setting.place(), message)
        .label(if is_sure {
            "the broker is fenced repeatedly"
        } else {
            "one late heartbeat gets the broker fenced"
        })
        .severity(if is_sure { Severity::Error } else { Severity::Warning })
        .help(format!("{help} Set {BEAT} to at most half of the controllers' {SESSION}."))
        .node(node)
        .node(controller)
        .key(setting.key());
    for other in [beat.setting, session.setting].into_iter().flatten() {
        finding = finding.related_value(other.place(), other.key().to_owned());
    }
    Some(finding)
}

/// No session timeout is allowed at all.
fn no_session(node: &Node) -> Option<Finding> {
    let (least, most) = (number(node, MIN_SESSION)?, number(node, MAX_SESSION)?);
    if least.value <= most.value {
        return None;
    }

    let setting = least.setting.or(most.setting)?;
    let message =
        format!("{MIN_SESSION} ({}) is higher than {MAX_SESSION} ({}) on {node}", least.value, most.value);
    let finding = Finding::at(Code::KL405, setting.place(), message)
        .label("no session timeout satisfies both limits")
        .severity(Severity::Error)
        .help(format!(
            "The broker rejects every consumer that uses the classic group protocol (InvalidSessionTimeoutException). Lower {MIN_SESSION}, or raise {MAX_SESSION}."
        ))
        .node(node)
        .key(setting.key());
    Some(finding.related_if(most.setting, "the upper limit"))
}

/// The leader of the quorum holds a fetch back for up to 500 ms if it has nothing new (`KafkaRaftClient.MAX_FETCH_WAIT_MS`).
fn short_fetch(node: &Node) -> Option<Finding> {
    const KEY: &str = "controller.quorum.fetch.timeout.ms";
    let setting = node.settings.get(KEY)?;
    let timeout = number(node, KEY).filter(|timeout| (1..500).contains(&timeout.value))?.value;
    let (_, voters) = node.voters()?;
    if !node.is_controller() || voters.iter().nth(1).is_none() {
        return None;
    }

    let message =
        format!("{node} treats the quorum leader as lost after only {timeout} ms without a response");
    let finding = Finding::at(Code::KL405, setting.place(), message)
        .label("the leader may take 500 ms to respond")
        .effect(Effect::CannotJoin, None)
        .help("Remove the setting; the default is 2000. With the current timeout, the controllers keep electing new leaders, and brokers may be unable to register.");
    Some(finding.node(node).key(KEY))
}
