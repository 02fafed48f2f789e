//! KL603: variables that Bitnami's images of 2023 need, depending on their revision.
//!
//! Sources: `kafka_validate` in `libkafka.sh` of `bitnami/kafka/3.4`; bitnami/containers#31580, #32673, #33271.

use super::node_settings::has;
use crate::base::prelude::*;
use kraftlint_knowledge::image::bitnami_scripts::BitnamiModeSelection;

const ID: &str = "KAFKA_CFG_NODE_ID";

pub(super) fn missing(cx: &OneNode<'_>, node: &Node) -> Option<Finding> {
    let image = cx.image_of(node)?;
    match BitnamiModeSelection::of(&ImageReference::parse(image.as_str()))? {
        BitnamiModeSelection::KraftByDefault => switch(node, image).or_else(|| id(node, image)),
        BitnamiModeSelection::WithoutDefaults => role_or_id(node, image),
    }
}

fn finding(node: &Node, image: &Text, name: &str) -> Finding {
    let message = format!("{node} has no value for {name}, which this Bitnami image needs to start");
    Finding::at(Code::KL603, image.slice(), message)
}

/// Earlier revisions take the id of a broker, and only a tag with a revision is sure not to mean one of them.
fn without_id(node: &Node, image: &Text) -> Finding {
    let has_revision = ImageReference::parse(image.as_str()).tag.is_some_and(|tag| tag.contains("-r"));
    if has_revision || !has(node, "broker.id") {
        return finding(node, image, ID).key("node.id");
    }
    let message = format!("{node} has no value for {ID}, which the last Bitnami image with this tag needs");
    Finding::at(Code::KL603, image.slice(), message).severity(Severity::Info).key("node.id")
}

/// A broker for ZooKeeper, which starts as a controller without a listener for that.
fn switch(node: &Node, image: &Text) -> Option<Finding> {
    const NAME: &str = "KAFKA_ENABLE_KRAFT";
    let (zookeeper, listeners) = (node.settings.get("zookeeper.connect")?, node.settings.get("listeners")?);
    if node.variable(NAME).is_some()
        || has(node, "process.roles")
        || listeners.value.known_str()?.contains("CONTROLLER")
    {
        return None;
    }
    Some(
        finding(node, image, NAME)
            .label("starts in KRaft mode by default")
            .related_text(&zookeeper.name, "meant for ZooKeeper")
            .help(format!(
                "Kafka fails to start, because it has no CONTROLLER listener. Set {NAME} to \"no\"."
            ))
            .key(NAME),
    )
}

/// The defaults for id and voters only come together.
fn id(node: &Node, image: &Text) -> Option<Finding> {
    let voters = node.settings.get("controller.quorum.voters")?;
    (!has(node, "node.id") && !has(node, "zookeeper.connect")).then(|| {
        without_id(node, image)
            .label("does not fall back to the broker id")
            .related_text(&voters.name, "with a voter list, the node id has no default")
            .help(format!("The start script exits. Set {ID} to the node's id."))
    })
}

fn role_or_id(node: &Node, image: &Text) -> Option<Finding> {
    const ROLES: &str = "KAFKA_CFG_PROCESS_ROLES";
    let (found, name) = match (has(node, "process.roles"), has(node, "node.id")) {
        _ if has(node, "zookeeper.connect") => return None,
        (false, _) => (finding(node, image, ROLES).key("process.roles"), ROLES),
        (true, false) => (without_id(node, image), ID),
        (true, true) => return None,
    };
    let help = format!("Unlike earlier images of this release, this one requires the variable. Set {name}.");
    Some(found.label("uses the start scripts from August 2023").help(help))
}
