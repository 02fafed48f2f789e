//! Which key of the values decides the setting that a finding is about.

use crate::base::platform::bitnami_release::{key, release_of};
use crate::base::prelude::*;
use kraftlint_knowledge::bitnami_chart::{self, ChartVersion};
use kraftlint_model::BitnamiRelease;

/// The sentence for a finding whose advice is only prose. The platform words all other advice itself.
pub(crate) fn key_in_values(model: &Model, finding: &Finding) -> Option<String> {
    if model.bitnami_releases.is_empty() || finding.code.is_about_change() || !finding.has_only_prose() {
        return None;
    }
    let mut nodes = finding.nodes.iter().filter_map(|at| model.node(*at));
    let (node, release) = nodes.find_map(|node| Some((node, release_of(model, node)?)))?;

    match finding.code {
        Code::KL606 => {
            Some(format!("In the Helm values, the image is set by {}.", key(release, "image.repository")))
        }
        Code::KL115 => advice(node, release, "node.id"),
        Code::KL616 => Some(format!(
            "In the Helm values, do that by setting {} to true.",
            key(release, "service.headless.publishNotReadyAddresses")
        )),
        Code::KL615 => Some(memory(node, release, model)),
        _ => finding.keys.iter().find_map(|setting| advice(node, release, setting)),
    }
}

/// What a sentence calls its values, which may be those of a subchart.
pub(super) fn values(release: &BitnamiRelease) -> String {
    release
        .parent_key
        .as_ref()
        .map_or_else(|| "the values".to_owned(), |parent| format!("the values under `{parent}`"))
}

/// `None` if the user has written the setting as such.
fn advice(node: &Node, release: &BitnamiRelease, setting: &str) -> Option<String> {
    let version = *release.versions.last()?;
    // Only a key that is in a file as it reads can be edited there.
    let is_written = |own: &Setting| own.name.edit(0..own.name.as_str().len(), setting).is_some();
    let values = values(release);
    match (node.settings.get(setting), bitnami_chart::source_of(setting, version)) {
        (_, Some(source)) if setting == "cluster.id" => {
            Some(format!("In {values}, the key for the cluster id is {source}."))
        }
        (Some(own), _) if is_written(own) => None,
        (Some(_), Some(source)) => Some(format!("In {values}, the chart takes {setting} from {source}.")),
        _ if catalog::defs(ConfigScope::Server, setting).is_empty() => None,
        _ if release.versions.iter().any(|version| *version < ChartVersion::WITH_KAFKA_4)
            && version >= ChartVersion::WITH_KAFKA_4 =>
        {
            Some(format!(
                "In {values}, use the key overrideConfiguration for Kafka settings with chart version 32 or later, and extraConfig with older charts."
            ))
        }
        _ => Some(format!(
            "In the Helm values, settings for server.properties go under {}.",
            key(release, bitnami_chart::settings_key(version))
        )),
    }
}

/// The keys for the heap and the memory limit of a node.
fn memory(node: &Node, release: &BitnamiRelease, model: &Model) -> String {
    let set = node.process.and_then(|at| model.process(at)).map_or("", |process| process.name.as_str());
    let role = ["controller", "broker"].into_iter().find(|role| set.ends_with(role));
    let path = |name: &str| role.map_or_else(|| name.to_owned(), |role| format!("{role}.{name}"));
    let [heap, limit] = ["heapOpts", "resources.limits.memory"].map(|name| key(release, &path(name)));
    format!("In the Helm values, use the keys {limit} and {heap}.")
}
