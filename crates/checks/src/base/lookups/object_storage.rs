//! AutoMQ keeps its data in object storage, so the rules about replicas do not apply to it.
//!
//! Source: `ReplicationControlManager.createTopics` in AutoMQ/automq, which gives every topic one replica and `min.insync.replicas=1`.

use crate::base::prelude::*;

const SWITCH: &str = "elasticstream.enable";

/// Does the cluster keep one replica of each topic, whatever it is asked for?
pub(crate) fn replaces_replicas(cx: &OneCluster<'_>) -> bool {
    *cx.replaces_replicas.get_or_init(|| cx.members().any(|node| runs_automq(cx, node)))
}

fn runs_automq(cx: &Context<'_>, node: &Node) -> bool {
    let switch = node.settings.get(SWITCH).and_then(|setting| setting.value.known_str());
    let says = |word: &str| switch.is_some_and(|value| value.trim().eq_ignore_ascii_case(word));

    match node.built_image.as_ref().map(|built| &built.base).or(cx.image_of(node)) {
        // Its own configuration files turn the switch on.
        Some(image) if ImageReference::parse(image.as_str()).name.starts_with("automq") => !says("false"),
        // Kafka ignores the key.
        Some(_) if node.is_image_known && node.built_image.is_none() => false,
        _ => says("true"),
    }
}
