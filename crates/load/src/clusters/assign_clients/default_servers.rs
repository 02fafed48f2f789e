//! Reads the default in `--bootstrap-server "${BOOTSTRAP:-kafka-1:9092}"`, and words the doubts about a cluster that is guessed from it.

use crate::clusters::group_nodes;
use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::ClusterCommands;
use kraftlint_model::Topic;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtTarget, DoubtedClaim};

/// An assumption about the cluster of a topic whose command has default servers.
pub(super) struct DefaultServersDoubt {
    pub(super) doubt: Doubt,
    /// The spans of the command and its values.
    pub(super) targets: Vec<DoubtTarget>,
}

/// Returns the servers that topics get if their scripts run with the defaults, by the span of the command.
pub(super) fn default_servers(sources: &Sources, model: &Model) -> HashMap<Span, Text> {
    let unresolved = Vec::from_iter(model.topics.iter().filter(|topic| has_unknown_servers(topic)));
    let commands = HashSet::from_iter(unresolved.iter().map(|topic| topic.span));

    let mut defaults = HashMap::default();
    for file in distinct(unresolved.iter().map(|topic| topic.span.file)) {
        if model.scripts.get(file).is_none() {
            continue;
        }
        let script = script::parse_with_defaults(file, sources.name(file), sources.file(file).as_str());
        for topic in ClusterCommands::from_script(&script).topics {
            let Some(servers) = topic.bootstrap.filter(|servers| servers.known_str().is_some()) else {
                continue;
            };
            if commands.contains(&topic.span) {
                defaults.entry(topic.span).or_insert(servers);
            }
        }
    }
    defaults
}

/// Returns `true` if a script creates the topic on unknown servers. In a container's command, the defaults are already filled in.
fn has_unknown_servers(topic: &Topic) -> bool {
    topic.process.is_none() && topic.bootstrap.as_ref().is_some_and(|servers| servers.known_str().is_none())
}

/// Returns the doubt about a topic that was matched by these default `servers`.
pub(super) fn doubt_about_default(topic: &Topic, servers: &Text) -> Option<DefaultServersDoubt> {
    let host = group_nodes::servers(servers).into_iter().find_map(|(host, _)| host)?;
    let text = format!("kraftlint assumes that the script connects to {host}, the default for its address.");
    let doubt = Doubt::assumed(DoubtedClaim::BelongsToCluster, text).with_subject(Some(&host));
    Some(DefaultServersDoubt { doubt, targets: doubt_targets(topic) })
}

/// Returns the doubt about a topic that is compared with the nearest cluster, although its default `servers` name another one.
pub(super) fn doubt_despite_default(topic: &Topic, servers: &Text) -> Option<DefaultServersDoubt> {
    let host = group_nodes::servers(servers).into_iter().find_map(|(host, _)| host)?;
    let text = format!(
        "kraftlint assumes that the script connects to this cluster, although its default is {host}."
    );
    let doubt = Doubt::assumed(DoubtedClaim::BelongsToCluster, text);
    Some(DefaultServersDoubt { doubt, targets: doubt_targets(topic) })
}

fn doubt_targets(topic: &Topic) -> Vec<DoubtTarget> {
    // Variables may set the values outside of the command.
    let configs = topic.configs.iter().map(|(_, value)| value);
    let values = topic.replication.iter().chain(&topic.partitions).chain(configs);
    values.map(Text::span).chain([topic.span]).map(DoubtTarget::Text).collect()
}
