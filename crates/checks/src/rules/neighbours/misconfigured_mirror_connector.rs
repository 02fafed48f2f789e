//! KL880: the connectors of MirrorMaker 2 on a Connect worker, without what MirrorMaker's own program would set for them.
//!
//! Source: `MirrorSourceTask.convertRecord`, which hands on bytes.

use std::cell::LazyCell;

use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::connect;

const BYTES: &str = "org.apache.kafka.connect.converters.ByteArrayConverter";
const POLICY: &str = "replication.policy.class";

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let of_class = |class: &'static str| {
        cx.model
            .connectors
            .iter()
            .filter(move |c| c.class.as_str().ends_with(class) && c.settings.is_complete)
    };
    let flow = |connector: &'_ Connector| {
        let alias = |key: &str| connector.settings.get(key).map(|alias| alias.as_str().to_owned());
        let folder = path::parent(cx.sources.name(connector.class.file()));
        (folder, alias("source.cluster.alias"), alias("target.cluster.alias"))
    };
    let mut workers = cx.model.neighbours.iter().filter(|n| connect::is_worker(n.program));
    let only_worker = match (workers.next(), workers.next()) {
        (Some(worker), None) => Some(worker),
        _ => None,
    };
    let has_other_worker = LazyCell::new(|| has_other_worker(cx));
    let mut sources: HashMap<_, Vec<&Connector>> = HashMap::default();
    for source in of_class("MirrorSourceConnector") {
        sources.entry(flow(source)).or_default().push(source);
        let mut worker = source.worker.and_then(|at| cx.model.neighbour_of(at)).or(only_worker);
        if worker.is_some() && *has_other_worker {
            worker = None;
        }
        out.extend(worker.and_then(|worker| on_source_side(source, worker)));
        out.extend(converters(source, worker));
    }
    for checkpoint in of_class("MirrorCheckpointConnector") {
        if let Some([source]) = sources.get(&flow(checkpoint)).map(Vec::as_slice) {
            out.extend(other_policy(source, checkpoint));
        }
    }
}

/// Does a script send connectors to another machine?
fn has_other_worker(cx: &WholeRun<'_>) -> bool {
    let mut hosts = cx
        .model
        .connector_requests()
        .filter_map(|(_, request)| request.url.as_str().rsplit("://").next()?.split([':', '/']).next());
    hosts.any(|host| host.contains('.') && !address::stays_on_machine(host))
}

/// A source connector writes to the cluster of its worker.
fn on_source_side(connector: &Connector, worker: &Neighbour) -> Option<Finding> {
    const OVERRIDE: &str = "producer.override.bootstrap.servers";
    let own = worker.non_blank_setting("bootstrap.servers")?;
    if worker.non_blank_setting("producer.bootstrap.servers").is_some() {
        return None;
    }

    let is_own = |servers: &Text| {
        list::non_empty_elements(servers.slice())
            .any(|one| list::non_empty_elements(own.value.slice()).any(|own| own.as_str() == one.as_str()))
    };
    let side = |key: &str| connector.settings.get(key).filter(|servers| servers.known_str().is_some());
    let (source, target) =
        (side("source.cluster.bootstrap.servers")?, side("target.cluster.bootstrap.servers")?);
    if !is_own(source) || is_own(target) || !connector.settings.lacks_key_with_prefix(OVERRIDE) {
        return None;
    }

    let finding = Finding::at(
        Code::KL880,
        target.slice(),
        "this mirror writes the mirrored records back to the source cluster",
    )
    .label("gets no records")
    .related_value(own.place(), "the worker writes here, which is the source")
    .help("A source connector writes to the cluster of its worker. Run it on a worker of the target cluster.")
    .key(OVERRIDE);
    Some(finding)
}

/// Keys, values and headers arrive as bytes. These converters turn them into text.
fn converters(connector: &Connector, worker: Option<&Neighbour>) -> Option<Finding> {
    // A transformation may make something else of the bytes.
    if !connector.settings.lacks_key_with_prefix("transforms") {
        return None;
    }

    let changes = |key: &&str| {
        let own = connector.settings.get(key);
        match own.or_else(|| Some(&worker?.non_blank_setting(key)?.value)) {
            Some(class) => ends_with_any(
                class.as_str().trim(),
                &[".JsonConverter", ".StringConverter", ".SimpleHeaderConverter"],
            ),
            None => *key == "header.converter" && worker.is_some_and(|worker| worker.is_complete),
        }
    };
    let wrong: Vec<&str> =
        ["value.converter", "key.converter", "header.converter"].into_iter().filter(changes).collect();
    let first = wrong.first()?;
    let what = first.trim_end_matches(".converter");
    let message = format!("this mirror changes the {what}s of the records that it copies");
    let finding = Finding::at(Code::KL880, connector.class.slice(), message)
        .label(format!("its {first} does not keep bytes as they are"))
        .help(format!(
            "The {what}s of the mirrored records differ from the originals. In this connector, set {} to \
             {BYTES}.",
            join_names(&wrong)
        ))
        .key(*first);
    // Many records have no headers.
    Some(if what == "header" { finding.severity(Severity::Info) } else { finding })
}

/// Checkpoints are for the topics whose names the policy gives.
fn other_policy(source: &Connector, checkpoint: &Connector) -> Option<Finding> {
    let class = |connector: &'_ Connector| match connector.settings.get(POLICY) {
        Some(class) => class.known_str().map(|class| class.trim().to_owned()),
        None => Some("org.apache.kafka.connect.mirror.DefaultReplicationPolicy".to_owned()),
    };
    let place = |connector: &Connector| connector.settings.get(POLICY).unwrap_or(&connector.class).span();
    let wanted = class(source)?;
    (class(checkpoint)? != wanted).then(|| {
        let message = "this connector translates offsets for topics that the mirror does not write";
        Finding::new(Code::KL880, place(checkpoint), message)
        .label(format!("has a different {POLICY}"))
        .related(place(source), "names the mirrored topics")
        .help(format!(
            "Consumers that move to the target cluster find no offsets. Set {POLICY} to {wanted} here, too."
        ))
        .key(POLICY)
    })
}
