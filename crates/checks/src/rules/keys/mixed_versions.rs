//! KL508: brokers that are too old for the metadata version of their controllers.

use crate::base::prelude::*;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let nodes = || cx.members().filter(|n| n.is_release_told() && !n.is_early());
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
        let place = |n: &Node| n.evidence.first().map_or(n.anchor, |e| e.span.unwrap_or(n.anchor));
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

/// The lowest release for which a controller may format its storage. `None` if that is unknown.
fn level(node: &Node) -> Option<(u32, u32)> {
    let versions = match node.formats.iter().find_map(|f| f.release_version.as_ref()) {
        Some(text) => VersionSet::parse(text.known()?.split("-IV").next()?),
        None => node.versions,
    };
    versions.oldest().map(|r| (r.parts().0, r.parts().1))
}
