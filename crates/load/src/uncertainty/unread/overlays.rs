//! Finds kustomizations that may patch a Kafka deployment, or that fetch one from elsewhere.

use crate::platform::kubernetes::Manifests;
use crate::platform::kubernetes::objects::is_kustomization;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::is_server_chart_or_image;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::{UnreadDeployment, UnreadKind};

/// Returns the kustomizations that may change a node, a node pool or one of the `unread` deployments, followed by those that fetch Kafka.
pub(super) fn find(
    reader: &Reader<'_>,
    model: &Model,
    manifests: &Manifests,
    unread: &[UnreadDeployment],
) -> Vec<UnreadDeployment> {
    let pods = model.nodes.iter().filter(|node| model.is_pod(node)).map(|node| node.anchor);
    let pools = model.strimzi().flat_map(|strimzi| &strimzi.pools).map(|pool| pool.name.span());
    let unread_objects = unread
        .iter()
        .filter(|deployment| {
            matches!(deployment.kind, UnreadKind::Resource(_) | UnreadKind::Pod | UnreadKind::Release)
        })
        .map(|deployment| deployment.span);

    let mut places = Vec::new();
    for anchor in pods.chain(pools).chain(unread_objects) {
        let name = reader.sources.text(anchor);
        for overlay in manifests.overlays.including_files([anchor.file]) {
            if overlay.folder.is_some() && overlay.may_change_node(name.trim_matches(['"', '\''])) {
                places.extend(overlay.first_change);
            }
        }
    }
    for object in &manifests.objects.written {
        if is_kustomization(reader.sources.name(object.file())) {
            places.extend(list_with_remote_kafka(&object.root));
        }
    }

    places.into_iter().map(|span| UnreadDeployment { span, kind: UnreadKind::Overlay }).collect()
}

/// Returns the key of the first list in `kustomization` that includes Kafka as a chart or as a remote base.
///
/// The finding points at the key instead of the item, because a URL may contain an access token.
fn list_with_remote_kafka(kustomization: &YamlValue) -> Option<Span> {
    for (key, items) in kustomization.entries() {
        if matches!(key.as_str(), "helmCharts" | "resources" | "bases")
            && items.list().iter().any(is_remote_kafka)
        {
            return Some(key.place());
        }
    }
    None
}

/// Returns `true` if a list item is a Kafka chart, or the URL of a base for Kafka such as `github.com/example/infra/kafka?ref=v1`.
fn is_remote_kafka(item: &YamlValue) -> bool {
    let base = item.as_str();
    // An item of `helmCharts` is a mapping, which has no text.
    if base.is_empty() {
        return is_server_chart_or_image(item.str("name"));
    }

    let is_remote = base.contains("://") || base.starts_with("github.com/");
    is_remote && base.split('?').next().is_some_and(is_server_chart_or_image)
}
