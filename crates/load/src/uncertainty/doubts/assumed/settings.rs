//! Records the assumption that a node, a client or a neighbour has no settings other than those in the files.
//!
//! Unread settings also cast doubt on which cluster a container is in, and an unknown image on what its variables mean.

use crate::shared::prelude::*;
use crate::shared::search::name_uses::NameSearch;
use kraftlint_knowledge::kafka::catalog::{self, ConfigScope};
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtTarget, DoubtedClaim, DoubtedProgram, Doubts};
use kraftlint_model::{Cluster, Clusters};

/// An image that uses this prefix passes every variable with it on to Kafka.
const SETTINGS_PREFIX: &str = "KAFKA_CFG_";

pub(super) fn find(search: &NameSearch<'_>, clusters: &Clusters, doubts: &mut Doubts) {
    let model = search.model;
    for node in &model.nodes {
        if let Some(why) = why_settings_are_incomplete(model, node) {
            doubts.add(
                no_other_settings(DoubtedProgram::Node(node.node_ref), &node.name, why),
                [DoubtTarget::Node(node.node_ref)],
            );
            add_membership_doubt(node, why, doubts);
        }
        if !node.is_image_known {
            add_unknown_variable_doubts(node, doubts);
        }
    }

    for cluster in clusters.iter().filter(|cluster| !cluster.is_complete && !cluster.is_declared) {
        add_unknown_address_doubts(model, cluster, doubts);
    }
    add_client_doubts(model, doubts);
    add_neighbour_doubts(model, doubts);
}

/// Adds the assumption to each client whose variables or settings are only partly known.
fn add_client_doubts(model: &Model, doubts: &mut Doubts) {
    for (index, client) in model.clients.iter().enumerate() {
        let gap = client.settings_gap.as_ref().map(|gap| gap.reason.as_str());
        if let Some(why) = why_variables_are_incomplete(model, client.process).or(gap) {
            doubts.add(
                no_other_settings(DoubtedProgram::Client(index), &client.name, why),
                client_targets(client),
            );
        }
    }
}

/// Adds the assumption to each incomplete neighbour whose container may have unread variables.
fn add_neighbour_doubts(model: &Model, doubts: &mut Doubts) {
    for (index, neighbour) in
        model.neighbours.iter().enumerate().filter(|(_, neighbour)| !neighbour.is_complete)
    {
        if let Some(why) = why_variables_are_incomplete(model, neighbour.process) {
            let settings = neighbour.settings.iter().map(|setting| setting.value.place());
            let places = settings.chain([neighbour.anchor]).map(DoubtTarget::Text);
            doubts.add(no_other_settings(DoubtedProgram::Neighbour(index), &neighbour.name, why), places);
        }
    }
}

/// Returns the assumption that `program`, which is called `name`, has no unread settings. `why` says why it may have some.
pub(super) fn no_other_settings(program: DoubtedProgram, name: &str, why: &str) -> Doubt {
    let text = format!("kraftlint assumes that {name} has no other settings, but {why}.");
    Doubt::assumed(DoubtedClaim::AllSettings(program), text)
}

/// Returns the places that findings about the client point at.
fn client_targets(client: &Client) -> impl Iterator<Item = DoubtTarget> {
    let settings = client.all_settings().flat_map(KafkaSettings::iter).map(|setting| &setting.value);
    let values = settings.chain(client.bootstrap.iter().map(|(_, servers)| servers));
    values.map(Text::place).chain([client.anchor]).map(DoubtTarget::Text)
}

/// Returns why the node may have settings that were not read. What an operator, an installer or a known image adds is no such reason,
/// because the rules know those settings.
fn why_settings_are_incomplete<'m>(model: &'m Model, node: &'m Node) -> Option<&'m str> {
    if node.operator_member.is_some() || node.is_completed_by_snapshot {
        return None;
    }
    let is_gap_of_known_image =
        |gap: &&InputGap| gap.span == node.anchor && node.image.facts.is_kafka() && node.is_image_known;
    if let Some(gap) = node.gap_unless_installer().filter(|gap| !is_gap_of_known_image(gap)) {
        return Some(&gap.reason);
    }
    if !node.is_image_known {
        return Some("its image is unknown");
    }

    // Unread variables do not matter if the image uses a mounted property file in their place.
    if node.entrypoint.as_ref()?.mounted_config.is_some() && node.image.facts.file_replaces_variables {
        return None;
    }
    why_variables_are_incomplete(model, node.process)
}

fn why_variables_are_incomplete(model: &Model, process: Option<ProcessRef>) -> Option<&str> {
    Some(&model.process(process?)?.environment_gap.as_ref()?.reason)
}

/// Adds a doubt about the cluster of a container whose roles or controllers are unknown. These settings decide which nodes form one
/// cluster, and which are alternatives.
fn add_membership_doubt(node: &Node, why: &str, doubts: &mut Doubts) {
    let has_setting = |key: &str| node.settings.get(key).is_some();
    let has_known_quorum =
        (has_setting("process.roles") && node.quorum_list().is_some()) || has_setting("zookeeper.connect");
    if node.process.is_some() && !has_known_quorum {
        let text = format!(
            "kraftlint assumes that {node} is in this cluster. Its roles or controllers are unknown: {why}."
        );
        doubts.add(Doubt::assumed(DoubtedClaim::OneCluster, text), [DoubtTarget::Node(node.node_ref)]);
    }
}

/// Adds a doubt for each broker with an unknown address in a cluster that spans folders. Only the address distinguishes a broker from
/// its counterpart in the folder of another environment.
fn add_unknown_address_doubts(model: &Model, cluster: &Cluster, doubts: &mut Doubts) {
    let nodes = Vec::from_iter(cluster.nodes.iter().filter_map(|node_ref| model.node(*node_ref)));
    if nodes.windows(2).all(|pair| matches!(pair, [a, b] if a.folder == b.folder)) {
        return;
    }

    for node in nodes {
        if node.process.is_some()
            && node.is_broker()
            && node.settings.get("advertised.listeners").is_none()
            && let Some(why) = why_settings_are_incomplete(model, node)
        {
            let text =
                format!("kraftlint assumes that {node} is in this cluster. Its address is unknown: {why}.");
            doubts.add(Doubt::assumed(DoubtedClaim::OneCluster, text), [DoubtTarget::Node(node.node_ref)]);
        }
    }
}

/// Adds a doubt about the variables that map to no Kafka setting. The scripts of an unknown image may read any variable, so these need
/// not be mistakes.
fn add_unknown_variable_doubts(node: &Node, doubts: &mut Doubts) {
    let is_unknown_variable = |setting: &&Setting| {
        setting.mapped_key.is_some()
            && setting.origin != SettingOrigin::File
            && !setting.name.as_str().starts_with(SETTINGS_PREFIX)
            && !is_known_in_any_release(setting.key())
    };
    let names = node
        .settings
        .iter()
        .filter(is_unknown_variable)
        .map(|setting| DoubtTarget::Text(setting.name.place()));
    let text = "kraftlint assumes that the image passes the variable on to Kafka. The image is unknown, and its own \
        scripts may read it.";
    doubts.add(Doubt::assumed(DoubtedClaim::AsWritten, text), names);
}

fn is_known_in_any_release(key: &str) -> bool {
    // `known_in` returns a bit mask of the releases that have the key.
    ConfigScope::ALL.into_iter().any(|scope| catalog::known_in(scope, key) != 0)
}
