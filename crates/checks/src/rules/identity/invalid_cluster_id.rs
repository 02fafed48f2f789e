//! KL132: an id that is not a 16-byte UUID in URL-safe base64. `kafka-storage format` checks this up to 3.6.

use crate::base::prelude::*;
use kraftlint_knowledge::kafka::cluster_id::{self, IdSource, IdValue, NodeClusterId};
use kraftlint_knowledge::kafka::placeholder::is_redacted;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let cluster = cx.cluster;
    for node in cx.nodes(cluster) {
        for id in &node.cluster_ids {
            judge(cx, Some(node), node.versions, id, out);
        }
    }

    let versions = cx.versions();
    for id in &cluster.ids {
        let only = if cluster.nodes.len() == 1 { cx.nodes(cluster).next() } else { None };
        judge(cx, only, versions, id, out);
    }
}

/// The last letter of an id has bits that a UUID does not have. Up to 3.6, Kafka drops them when it formats a directory; later releases
/// compare the id as it is. That only matters for data of an earlier release, which a volume from elsewhere may hold.
fn stored_otherwise(cx: &OneCluster<'_>, node: &Node, id: Slice<'_>, stored: &str) -> Option<Finding> {
    let at = node.process?;
    let (deployment, process) = (cx.model.deployment_of(at)?, cx.model.process(at)?);
    let named = |mount: &Mount| match &mount.source {
        MountSource::Volume(name) => Some(name.as_str().to_owned()),
        _ => None,
    };
    let used: Vec<String> = process.mounts.iter().filter_map(named).collect();
    let volume = deployment
        .volumes
        .iter()
        .find(|v| !v.starts_empty && used.iter().any(|name| name == v.name.as_str()))?;
    let is_new =
        !node.versions.is_empty() && !node.versions.intersects(cluster_id::releases_requiring_uuid());
    let message = format!("Kafka 3.6 and earlier store the cluster id `{id}` as `{stored}`");
    is_new.then(|| {
        Finding::at(Code::KL132, id, message)
            .label("the last character differs")
            .related(volume.name.span(), "may hold data of an earlier release")
            .help(format!(
                "{} compares the two, and does not start with data that an earlier release formatted: \"Invalid cluster.id\". In that case, set \
                 the id to {stored}.",
                node.title()
            ))
            .node(node)
            .severity(Severity::Info)
            .effect(Effect::RefusesStart, Some(RefusedBy::Format))
            .key("cluster.id")
    })
}

/// `<cluster id>`. Someone may still replace it by hand, so it is not an error.
fn left_placeholder(cx: &OneCluster<'_>, id: Slice<'_>, versions: VersionSet) -> Option<Finding> {
    let text = id.known_str().filter(|text| text.starts_with('<') && text.ends_with('>'))?;
    if versions.is_empty() || !versions.is_subset_of(cluster_id::releases_requiring_uuid()) {
        return None;
    }
    let mut scripts = cx.model.scripts.iter().filter(|script| script.file != id.span().file);
    if scripts.any(|script| script.actions.mentions(text)) {
        return None;
    }

    let finding = Finding::at(Code::KL132, id, format!("the cluster id is still the placeholder `{text}`"))
        .label("no script replaces it")
        .help(
            "Up to Kafka 3.6, kafka-storage format rejects such an id. Generate a valid one with \
             kafka-storage random-uuid, and use it on every node. If a node has data, use the cluster.id \
             in its meta.properties instead.",
        );
    Some(finding.severity(Severity::Warning).key("cluster.id"))
}

fn judge(cx: &OneCluster<'_>, node: Option<&Node>, versions: VersionSet, id: &NodeClusterId, out: &mut Sink) {
    if !matches!(id.source, IdSource::Variable | IdSource::Format) {
        return;
    }
    let IdValue::Known(text) = &id.value else { return };
    // The scripts of the image decide what happens to spaces around a variable's value.
    let value = if id.source == IdSource::Variable { text.slice().trim() } else { text.slice() };
    if let Some(finding) = left_placeholder(cx, value, versions) {
        out.push(node.into_iter().fold(finding, Finding::node));
    }

    let Some(known) = value.known_str().filter(|v| !is_redacted(v)) else { return };
    let why = match cluster_id::canonical(known) {
        Err(why) => why,
        Ok(stored) => {
            if stored != known
                && id.source == IdSource::Variable
                && let Some(node) = node
            {
                out.extend(stored_otherwise(cx, node, value, &stored));
            }
            return;
        }
    };

    let message = format!("the cluster id `{known}` is not a base64 UUID: it {why}");
    let checking = cluster_id::releases_requiring_uuid();
    // While a later release is possible, the id may work.
    let is_refused = versions.is_subset_of(checking) && !versions.is_empty();
    let finding = Finding::at(Code::KL132, value, message)
        .label("not a 16-byte UUID in URL-safe base64")
        .help(if is_refused {
            "Up to Kafka 3.6, kafka-storage format rejects such an id. Generate a valid one with \
             kafka-storage random-uuid, and use it on every node."
        } else if versions.intersects(checking) {
            "Up to Kafka 3.6, kafka-storage format rejects such an id; later releases accept any text. If \
             you run 3.6 or earlier, set --kafka-version and generate an id with kafka-storage \
             random-uuid."
        } else {
            "Kafka 3.7 and later accept any text, so this works if every node has the same id. Do not change the id of a cluster \
             that is already formatted. For a new cluster, kafka-storage random-uuid generates an id that all releases accept."
        })
        .key("cluster.id");

    if !is_refused {
        let finding = node.map_or(finding.clone(), |n| finding.node(n));
        out.push(finding.severity(Severity::Info).effect(Effect::Hygiene, None));
        return;
    }
    match node {
        Some(node) => out.extend(refusal(node, checking, RefusedBy::Format, finding)),
        None => out.push(finding),
    }
}
