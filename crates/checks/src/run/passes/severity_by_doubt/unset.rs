//! Decides whether a finding depends on a key being unset. Input that was not read, such as an env file, may set that
//! key.

use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::variables::is_message_size_limit;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtCause, DoubtTarget, DoubtedClaim, DoubtedProgram};

/// Returns `true` if the finding names a key that `program` does not set, or points at the program as a whole because a
/// variable or setting is missing.
pub(super) fn depends_on_unset_key(finding: &Finding, program: DoubtedProgram, model: &Model) -> bool {
    // `KAFKA_NODE_ID` is a variable, and `node.id` is a key.
    let is_variable = |key: &String| key.starts_with(|c: char| c.is_ascii_uppercase());
    let is_at_program = anchor(program, model) == Some(finding.primary.span);

    finding.keys.iter().any(|key| lacks_key(program, key, model))
        || (is_at_program && finding.keys.first().is_none_or(is_variable))
}

/// Returns the assumption that a key of the finding stays unset on its first node, although a file such as a script may
/// set it. Returns `None` if there is no such key and file.
pub(super) fn doubt_about_unset_key(finding: &Finding, cx: &Context<'_>) -> Option<Doubt> {
    let node = cx.model.node(*finding.nodes.first()?)?;
    let doubts = cx.model.doubts_of(node).chain(cx.model.doubts.about(DoubtTarget::Node(node.node_ref)));
    for doubt in doubts.filter(|doubt| doubt.about == DoubtedClaim::Aspect(DoubtAspect::Settings)) {
        let Some(key) = doubt.subject.as_deref().filter(|key| finding.has_key(key)) else { continue };
        // Code is only searched for `message.max.bytes` because librdkafka's clients have a limit of that name.
        if doubt.cause == DoubtCause::Code && is_message_size_limit(key) {
            continue;
        }
        let program = DoubtedProgram::Node(node.node_ref);
        if lacks_key(program, key, cx.model) {
            let file = path::file_name(cx.sources.name(cx.sources.origin(doubt.place?).file));
            let text = format!("kraftlint assumes that {key} stays unset, but {file} may set it.");
            return Some(Doubt::assumed(DoubtedClaim::AllSettings(program), text));
        }
    }
    None
}

/// Returns the span that represents the whole program, such as the name of its service.
fn anchor(program: DoubtedProgram, model: &Model) -> Option<Span> {
    match program {
        DoubtedProgram::Node(node) => model.node(node).map(|node| node.anchor),
        DoubtedProgram::Client(client) => model.clients.get(client).map(|client| client.anchor),
        DoubtedProgram::Neighbour(neighbour) => {
            model.neighbours.get(neighbour).map(|neighbour| neighbour.anchor)
        }
    }
}

/// Returns `true` if `program` knows `key`, and the files leave it unset.
fn lacks_key(program: DoubtedProgram, key: &str, model: &Model) -> bool {
    match program {
        DoubtedProgram::Node(node) => model.node(node).is_some_and(|node| node_lacks_key(node, key)),
        DoubtedProgram::Client(client) => {
            model.clients.get(client).is_some_and(|client| client_lacks_key(client, key))
        }
        DoubtedProgram::Neighbour(neighbour) => {
            model.neighbours.get(neighbour).is_some_and(|neighbour| neighbour_lacks_key(neighbour, key))
        }
    }
}

fn node_lacks_key(node: &Node, key: &str) -> bool {
    match key {
        // The cluster id comes from `kafka-storage.sh format`, a variable or `meta.properties`.
        "cluster.id" => node.cluster_ids.is_empty() && node.meta_properties.is_empty(),
        "node.id" | "broker.id" => node.id_setting().is_none(),
        _ => is_known_key(ConfigScope::Server, key) && node.settings.get(key).is_none(),
    }
}

fn client_lacks_key(client: &Client, key: &str) -> bool {
    let is_client_key =
        [ConfigScope::Producer, ConfigScope::Consumer].into_iter().any(|scope| is_known_key(scope, key));
    let is_set =
        client.all_settings().chain([&client.auth_settings]).any(|settings| settings.get(key).is_some());
    let is_bootstrap_key =
        !client.uses_default_bootstrap && client.bootstrap.iter().any(|(name, _)| name.as_str() == key);
    is_client_key && !is_set && !is_bootstrap_key
}

/// Returns `true` if a program next to the brokers, such as Schema Registry, does not set `name`. Findings about these
/// programs name either a variable (`SCHEMA_REGISTRY_HOST_NAME`) or a key (`host.name`).
fn neighbour_lacks_key(neighbour: &Neighbour, name: &str) -> bool {
    match neighbour.program.key_for_variable(name) {
        Some(key) => neighbour.settings.get(&key).is_none(),
        None => name.contains('.') && neighbour.settings.get(name).is_none(),
    }
}

/// Returns `true` if any Kafka release has `key` in `scope`.
fn is_known_key(scope: ConfigScope, key: &str) -> bool {
    catalog::known_in(scope, key) != 0
}
