//! KL508: brokers that are too old for the metadata version of their controllers.

use crate::base::lookups::minor_release::MinorRelease;
use crate::base::prelude::*;
use kraftlint_model::LoadedModel;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let nodes = || cx.members().filter(|n| n.is_release_stated() && !n.is_before_3_0());
    // Any controller may become the leader, whose metadata version counts.
    let newest = nodes()
        .filter(|n| n.is_controller())
        .filter_map(|n| Some((n, level(n)?)))
        .max_by_key(|(_, level)| *level);
    let Some((controller, level)) = newest else { return };
    let is_formatted_here = cx.cluster.formats.iter().any(|f| f.release_version.is_some());
    if is_formatted_here {
        return;
    }
    for node in nodes() {
        let Some((major, minor, _)) = node.versions.newest().map(|r| r.parts()) else { continue };
        if (major, minor) >= level {
            continue;
        }
        let place = |n: &Node| n.release_evidence.first().map_or(n.anchor, |e| e.span.unwrap_or(n.anchor));
        let (old, new) = (format!("{major}.{minor}"), format!("{}.{}", level.0, level.1));
        let message = format!("{node} runs Kafka {old}, but {controller} formats the cluster for {new}");
        let finding = Finding::new(Code::KL508, place(node), message)
            .label(format!("cannot read metadata of {new}"))
            .related(place(controller), format!("{controller} runs {new}"))
            .help(format!(
                "The older node cannot join (No MetadataVersion with feature level), unless the metadata \
                 version is still {old}, as during an upgrade. Upgrade it: a node with data may not start on \
                 an older release."
            ))
            .node(node)
            .node(controller);
        out.push(finding);
    }
}

/// Makes hints of the findings about clusters that were formatted with the `earlier` files, and are being upgraded.
pub(crate) fn allow_upgrades(found: &mut [Finding], earlier: &Model, now: &LoadedModel) {
    let pairs = std::cell::LazyCell::new(|| kraftlint_model::diff::change::pair_nodes(earlier, &now.model));
    for finding in found.iter_mut().filter(|finding| finding.code == Code::KL508) {
        let Some(cluster) = finding.cluster.and_then(|at| now.clusters.get(at)) else { continue };
        let nodes = Vec::from_iter(finding.nodes.iter().filter_map(|at| now.model.node(*at)));
        let [node, controller] = *nodes.as_slice() else { continue };
        let Some(release) = MinorRelease::of(node) else { continue };

        let members = || cluster.nodes.iter().filter_map(|at| pairs.get(at));
        let is_formatted = members().any(|old| old.is_controller() && earlier.keeps_data(old));
        // No node runs with a metadata version above its own release.
        let is_readable =
            members().any(|old| old.is_kraft() && MinorRelease::of(old).is_some_and(|was| was <= release));
        if is_formatted && is_readable {
            *finding = not_upgraded_yet(finding, node, controller, release);
        }
    }
}

/// It keeps the places of the warning, at which there may be a comment that ignores it.
fn not_upgraded_yet(warning: &Finding, node: &Node, controller: &Node, release: MinorRelease) -> Finding {
    let message = format!("{node} still runs Kafka {release}, while {controller} has a newer release");
    let mut hint = Finding::new(Code::KL508, warning.primary.span, message)
        .label("not upgraded yet")
        .node(node)
        .node(controller);
    hint.lower(
        Severity::Info,
        "This is only a hint because the cluster already existed before this change, and its disks keep \
         their metadata version. Upgrade all nodes before you finalize the upgrade.",
    );
    (hint.cluster, hint.related) = (warning.cluster, warning.related.clone());
    hint
}

/// The lowest release for which a controller may format its storage. `None` if that is unknown.
fn level(node: &Node) -> Option<(u32, u32)> {
    let versions = match node.format_calls.iter().find_map(|f| f.release_version.as_ref()) {
        Some(text) => VersionSet::parse(text.known_str()?.split("-IV").next()?),
        None => node.versions,
    };
    versions.oldest().map(|r| (r.parts().0, r.parts().1))
}
