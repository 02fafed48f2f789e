//! KL876: a setting for the clients of connectors, under a key that they do not read.
//!
//! Source: `Worker.baseProducerConfigs`, `baseConsumerConfigs` and `connectorClientConfigOverrides` of Kafka Connect, and its package
//! `connector.policy`.

use crate::base::lookups::ignored_setting_cost;
use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::connect::{self, has_own_clients};

/// Settings that people give to a worker for the sake of its connectors. Without a prefix, they only reach the worker's own topics.
const FOR_CONNECTORS: [(ConfigScope, &str); 4] = [
    (ConfigScope::Producer, "max.request.size"),
    (ConfigScope::Consumer, "max.poll.records"),
    (ConfigScope::Consumer, "max.poll.interval.ms"),
    (ConfigScope::Consumer, "auto.offset.reset"),
];

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    out.extend(cx.model.connectors.iter().filter_map(of_connector));
    out.extend(cx.model.connectors.iter().filter_map(|connector| forbidden(cx, connector)));
    for worker in cx.model.neighbours.iter().filter(|n| connect::is_worker(n.program)) {
        out.extend(FOR_CONNECTORS.iter().filter_map(|(kind, key)| of_worker(worker, *kind, key)));
    }
}

fn of_worker(worker: &Neighbour, kind: ConfigScope, key: &str) -> Option<Finding> {
    let right = format!("{}.{key}", kind.name());
    let setting = worker.non_blank_setting(key)?;
    if worker.non_blank_setting(&right).is_some() || worker.has_unread_files {
        return None;
    }

    let (name, right) = (setting.name.as_str(), worker.key_spelled_like(setting, &right));
    let message = format!("{name} does not reach the connectors of {}", worker.title());
    let finding = Finding::at(Code::KL876, setting.name.slice(), message)
        .label("only for the worker's own topics")
        .help(format!("The {}s of the connectors keep their default. Set {right}.", kind.name()))
        .key(name);
    Some(finding)
}

/// `producer.linger.ms`, as in a worker, instead of `producer.override.linger.ms`.
fn of_connector(connector: &Connector) -> Option<Finding> {
    connector.class.known_str().filter(|class| !has_own_clients(class))?;
    let mut ignored = connector.settings.members.iter().filter_map(|(key, _)| {
        let (prefix, rest) = key.as_str().split_once('.')?;
        let kind =
            [ConfigScope::Producer, ConfigScope::Consumer].into_iter().find(|kind| kind.name() == prefix)?;
        let right = format!("{prefix}.override.{rest}");
        let is_ignored = !catalog::defs(kind, rest).is_empty() && connector.settings.get(&right).is_none();
        is_ignored.then_some((key, right))
    });
    let fix = Fix::replace_all(ignored.clone().map(|(key, right)| (key.slice(), right)));
    let is_costly = ignored.clone().any(|(key, _)| {
        key.as_str().split_once('.').is_some_and(|(_, own)| ignored_setting_cost::matters(own))
    });
    let (key, right) = ignored.next()?;
    let finding = Finding::at(Code::KL876, key.slice(), format!("{key} has no effect in a connector"))
        .severity(ignored_setting_cost::severity(is_costly))
        .label("only a worker reads this key")
        .help(format!("The connector keeps the value of its worker. Write {right}."))
        .fix_if(fix)
        .key(key.as_str());
    Some(ignored.fold(finding, |finding, (key, right)| finding.related_text(key, format!("must be {right}"))))
}

/// `producer.override.linger.ms`, although the worker allows no such setting.
fn forbidden(cx: &WholeRun<'_>, connector: &Connector) -> Option<Finding> {
    let worker = cx.model.neighbour_of(connector.worker?)?;
    let policy = worker.non_blank_setting("connector.client.config.override.policy")?;
    let allowed: &[&str] = match policy.value.known_str()?.trim() {
        "None" => &[],
        "Principal" => &["security.protocol", "sasl.jaas.config", "sasl.mechanism"],
        _ => return None,
    };
    let (key, _) = connector.settings.members.iter().find(|(key, _)| {
        let parts = key.known_str().and_then(|key| key.split_once(".override."));
        parts.is_some_and(|(kind, rest)| {
            matches!(kind, "producer" | "consumer" | "admin") && !allowed.contains(&rest)
        })
    })?;
    let message = format!("{} does not allow {key} in a connector", worker.title());
    let finding = Finding::at(Code::KL876, key.slice(), message)
        .label("rejected by the worker")
        .related_value(policy.place(), "forbids it")
        .help(format!("The worker refuses to create the connector. Set {} to All.", policy.name));
    Some(finding.key(key.as_str()))
}
