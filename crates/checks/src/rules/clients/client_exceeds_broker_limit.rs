//! KL806: timeouts of clients that the brokers do not allow.

use crate::base::lookups::client_limits::{ClientRole, clients, workers, written};
use crate::base::lookups::numbers::{NumericSetting, number};
use crate::base::lookups::size_limits::brokers;
use crate::base::lookups::transactions;
use crate::base::prelude::*;
use kraftlint_model::ClientFeature;

/// A client's timeout, and a limit of the brokers.
struct Rule {
    kind: ClientKind,
    key: &'static str,
    limit: &'static str,
    is_minimum: bool,
    /// What fails, with the name of the exception.
    effect: &'static str,
}

const RULES: [Rule; 3] = [
    Rule {
        kind: ClientKind::Consumer,
        key: "session.timeout.ms",
        limit: "group.max.session.timeout.ms",
        is_minimum: false,
        effect: JOIN,
    },
    Rule {
        kind: ClientKind::Consumer,
        key: "session.timeout.ms",
        limit: "group.min.session.timeout.ms",
        is_minimum: true,
        effect: JOIN,
    },
    Rule {
        kind: ClientKind::Producer,
        key: TRANSACTION,
        limit: "transaction.max.timeout.ms",
        is_minimum: false,
        effect: "The producer cannot start a transaction (InvalidTransactionTimeoutException).",
    },
];
const TRANSACTION: &str = "transaction.timeout.ms";
const JOIN: &str = "The consumer cannot join its group (InvalidSessionTimeoutException).";

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let brokers = brokers(cx, cx.cluster);
    for rule in &RULES {
        // Any broker may coordinate a group or a transaction, so the strictest limit counts.
        let limits = brokers.iter().filter_map(|n| Some((*n, number(n, rule.limit)?)));
        let strictest =
            limits.min_by_key(|(_, l)| if rule.is_minimum { l.value.saturating_neg() } else { l.value });
        let Some((node, limit)) = strictest else { continue };
        let clients = clients(cx, cx.cluster, rule.kind);
        out.extend(clients.filter_map(|client| beyond(rule, &client, node, limit)));
        if rule.key == TRANSACTION {
            out.extend(of_flink(cx, rule, node, limit));
        } else {
            let rule = Rule { effect: "The worker cannot join its group, and stops.", ..*rule };
            out.extend(workers(cx, cx.cluster).filter_map(|worker| beyond(&rule, &worker, node, limit)));
        }
    }
}

/// Flink's sinks ask for an hour unless they are told otherwise (`KafkaSinkBuilder` of apache/flink-connector-kafka).
fn of_flink(cx: &OneCluster<'_>, rule: &Rule, node: &Node, limit: NumericSetting<'_>) -> Option<Finding> {
    const HOUR: i64 = 3_600_000;
    if limit.value >= HOUR {
        return None;
    }

    let sink = transactions::in_code(cx, ClientFeature::FlinkSink)?;
    if cx.model.is_in_doubt(node, DoubtAspect::Settings, "transaction.timeout") {
        return None;
    }
    let message = format!(
        "this Flink sink requests a transaction timeout of one hour, but {node} allows at most {} ms",
        limit.value
    );
    let finding = Finding::new(Code::KL806, sink, message)
        .label(format!("{TRANSACTION} is not set"))
        // The job may get it from a file that is not here.
        .severity(Severity::Warning)
        .help(format!(
            "{} Set {TRANSACTION} to {} in the properties of the sink, or raise {} on every broker.",
            rule.effect, limit.value, rule.limit
        ))
        .key(TRANSACTION);
    Some(with_limit(finding, node, limit))
}

fn with_limit(finding: Finding, node: &Node, limit: NumericSetting<'_>) -> Finding {
    match limit.setting {
        Some(other) => finding.related_value(other.place(), format!("the limit of {node}")),
        None => finding.related(node.anchor, format!("{node} has Kafka's default")),
    }
    .node(node)
}

fn beyond(rule: &Rule, client: &ClientRole<'_>, node: &Node, limit: NumericSetting<'_>) -> Option<Finding> {
    // With the new protocol, the brokers choose the session timeout.
    if client.text("group.protocol").is_some_and(|p| p.eq_ignore_ascii_case("consumer")) {
        return None;
    }
    let (value, setting) = written(client, rule.key)?;
    let is_beyond = if rule.is_minimum { value < limit.value } else { value > limit.value };
    let (word, advice) = if rule.is_minimum { ("at least", "Raise") } else { ("at most", "Lower") };
    is_beyond.then(|| {
        let message = format!(
            "{} sets {} to {value}, but {node} allows {word} {}",
            mention(client.name),
            rule.key,
            limit.value
        );
        let finding = Finding::at(Code::KL806, setting.place(), message)
            .label(format!("{word} {} is allowed", limit.value))
            .severity(Severity::Error)
            .help(format!("{} {advice} {}, or change {} on every broker.", rule.effect, rule.key, rule.limit))
            .key(rule.key)
            .key(rule.limit);
        with_limit(finding, node, limit)
    })
}
