//! KL874: MirrorMaker has the name of a cluster in its list or in a flow, but no address for it.

use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::mirror_maker;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let mirrors = cx.model.neighbours.iter().filter(|n| n.program.name == mirror_maker::PROGRAM.name);
    out.extend(mirrors.filter_map(without_address));
}

fn without_address(mirror: &Neighbour) -> Option<Finding> {
    let clusters = mirror
        .non_blank_setting("clusters")
        .filter(|s| s.value.known_str().is_some_and(|v| !v.contains('$')))?;
    let aliases: Vec<Slice<'_>> = list::non_empty_elements(clusters.value.slice()).collect();
    let known: Vec<&str> = mirror.connections().map(|link| link.key_prefix.trim_end_matches('.')).collect();
    let lacking = aliases.iter().find(|alias| !known.contains(&alias.as_str()));
    let is_listed = |name: &&&str| aliases.iter().any(|alias| alias.as_str() == **name);
    let others: Vec<&str> = known.iter().filter(|name| !is_listed(name)).copied().collect();
    if let Some(alias) = lacking {
        // Without any address, the file is only a part.
        mirror.connections().next()?;
        let name = alias.as_str();
        let message = format!("{} has no address for its cluster {name}", mirror.title());
        let mut finding = Finding::at(Code::KL874, *alias, message)
        .label(format!("{name}.bootstrap.servers is not set"))
        .key("clusters")
        .help(match others.as_slice() {
            [] => format!("MirrorMaker then connects to localhost:9092. Set {name}.bootstrap.servers."),
            _ => format!(
                "MirrorMaker then connects to localhost:9092. Use one name for the cluster everywhere: the file also has {}.",
                join_names(&others)
            ),
        });
        for link in
            mirror.connections().filter(|link| others.contains(&link.key_prefix.trim_end_matches('.')))
        {
            finding = finding.related_value(link.servers.name.slice(), "this cluster is not in the list");
        }
        return Some(finding);
    }
    // Flows: `main->dr.enabled`.
    let flows = mirror.settings.iter().filter(|s| s.value.known_str().map(str::trim) == Some("true"));
    flows.filter_map(|s| Some((s, s.key().strip_suffix(".enabled")?.split_once("->")?))).find_map(
        |(setting, (from, to))| {
            // A flow has more switches: `main->dr.emit.checkpoints.enabled`.
            let is_known = |name: &str| {
                aliases
                    .iter()
                    .filter_map(|a| name.trim().strip_prefix(a.as_str()))
                    .any(|rest| rest.is_empty() || rest.starts_with('.'))
            };
            let name = [from, to].into_iter().find(|name| !is_known(name))?.split('.').next()?;
            let all: Vec<&str> = aliases.iter().map(|alias| alias.as_str()).collect();
            let message = format!("{} mirrors nothing here: it has no cluster {name}", mirror.title());
            let finding = Finding::at(Code::KL874, setting.name.slice(), message)
                .label("this flow has no effect")
                .related_value(clusters.place(), "the clusters")
                .help(format!(
                    "MirrorMaker only looks at flows between the clusters in its list: {}.",
                    join_names(&all)
                ))
                .key(setting.key());
            Some(finding)
        },
    )
}
