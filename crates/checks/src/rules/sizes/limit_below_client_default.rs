//! KL412: limits of a broker that reject clients with default settings.

use crate::base::advice::assignments::SettingAssignments;
use crate::base::lookups::numbers::number;
use crate::base::prelude::*;

struct Limit {
    key: &'static str,
    /// The client's setting, and its default since Kafka 3.0.
    client: &'static str,
    default: i64,
    is_minimum: bool,
    effect: &'static str,
}

const JOIN: &str =
    "Consumers that keep the default cannot join their group (InvalidSessionTimeoutException).";

const LIMITS: [Limit; 3] = [
    Limit {
        key: "group.max.session.timeout.ms",
        client: "session.timeout.ms",
        default: 45_000,
        is_minimum: false,
        effect: JOIN,
    },
    Limit {
        key: "group.min.session.timeout.ms",
        client: "session.timeout.ms",
        default: 45_000,
        is_minimum: true,
        effect: JOIN,
    },
    Limit {
        key: "transaction.max.timeout.ms",
        client: "transaction.timeout.ms",
        default: 60_000,
        is_minimum: false,
        effect: "Producers that keep the default cannot start a transaction (InvalidTransactionTimeoutException).",
    },
];

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    if cx.node.is_broker() {
        out.extend(LIMITS.iter().filter_map(|limit| finding(cx, limit)));
    }
}

fn finding(cx: &OneNode<'_>, limit: &Limit) -> Option<Finding> {
    let node = cx.node;
    let found = number(node, limit.key)?;
    let rejects = if limit.is_minimum { found.value > limit.default } else { found.value < limit.default };
    if !rejects {
        return None;
    }

    let setting = found.setting?;
    let word = if limit.is_minimum { "above" } else { "below" };
    let message = format!(
        "{node} sets {} to {}, which is {word} the client default of {}",
        limit.key, found.value, limit.default
    );
    let finding = Finding::at(Code::KL412, setting.place(), message)
        .label(format!("{} is {} by default", limit.client, limit.default))
        .help(limit.effect)
        .advise(SettingAssignments::one(node, limit.key, limit.default).advice())
        .key(limit.key);

    // Whoever sets it in a client here knows about the limit.
    let clients = cx.model.clients.iter().filter(|client| cx.concerns(client.anchor.file, node));
    let is_known =
        clients.flat_map(Client::all_settings).any(|settings| settings.get(limit.client).is_some());
    Some(if is_known { finding.severity(Severity::Info) } else { finding })
}
