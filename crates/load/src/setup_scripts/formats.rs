//! The nodes of a format command that does not name one: `-c "$(hostname)/server.properties"`, or a path that each host has.

use std::collections::BTreeSet;

use super::drawn_ids::{self, Run};
use super::reach;
use crate::shared::prelude::*;
use knowledge::script::Format;
use model::scripted::Scripted;
use model::{Cluster, Clusters};
use reading::text::Holes as _;

/// A script with more format commands is not followed.
const MAX_FORMATS: usize = 64;

/// A script with one of these in its name is not for every host.
const FOR_SOME_HOSTS: [&str; 12] = [
    "add",
    "bootstrap",
    "dev",
    "first",
    "join",
    "leader",
    "local",
    "master",
    "primary",
    "seed",
    "single",
    "standalone",
];

/// Gives each node the only command that may format it, and the id that is drawn for it alone.
pub(crate) fn share(reader: &Reader<'_>, model: &mut Model, clusters: &Clusters) {
    let mut scripts: HashMap<FileId, Script> = HashMap::default();
    for cluster in clusters.iter().filter(|cluster| cluster.nodes.len() > 1) {
        let mut by_node = Groups::default();
        for file in formatting_scripts(reader, model, cluster) {
            let script = scripts.entry(file).or_insert_with(|| reach::unrolled(reader, file));
            let runs = runs(&reader.sources, model, cluster, script);
            for run in &runs {
                let choice = Choice::of(script, run, &runs);
                run.nodes.iter().for_each(|node| by_node.add(node.at, choice.clone()));
            }
        }

        for (at, choices) in by_node {
            let has_no_format = model.node(at).is_some_and(|node| node.formats.is_empty());
            let scripted = Scripted::of_mut(model, at);
            if choices.iter().all(|choice| choice.drawn_id.is_some()) {
                scripted.drawn_id = choices.first().and_then(|choice| choice.drawn_id);
            }
            if has_no_format && let [only] = choices.as_slice() {
                scripted.format.clone_from(&only.format);
            }
        }
    }
}

/// One way in which a node may be formatted.
#[derive(Clone)]
struct Choice {
    /// `None` if some of its nodes may skip it.
    format: Option<Format>,
    drawn_id: Option<Span>,
}

impl Choice {
    fn of(script: &Script, run: &Run<'_>, all: &[Run<'_>]) -> Choice {
        let is_for_all = run.nodes.len() == 1 || !run.is_for_some && !may_skip_hosts(script, run.command);
        let counts = is_for_all || all.len() > 1 && !run.is_for_some;
        Choice {
            format: is_for_all.then(|| run.format.clone()),
            drawn_id: if counts { drawn_ids::for_each_node(script, run, all) } else { None },
        }
    }
}

fn formatting_scripts(reader: &Reader<'_>, model: &Model, cluster: &Cluster) -> BTreeSet<FileId> {
    let nodes = cluster.nodes.iter().filter_map(|at| model.node(*at)).filter(|node| is_plain(node));
    let formats = nodes.flat_map(|node| &node.formats).chain(&cluster.formats);
    let mut files = BTreeSet::from_iter(formats.map(|format| format.span.file));
    files.retain(|file| model.scripts.get(*file).is_some() && !reader.in_containers.contains(file));
    files
}

fn is_plain(node: &Node) -> bool {
    node.process.is_none() && node.host.is_none() && node.built.is_none() && node.is_kraft()
}

fn runs<'r>(sources: &Sources, model: &'r Model, cluster: &Cluster, script: &'r Script) -> Vec<Run<'r>> {
    let formats = script.formats();
    if formats.len() > MAX_FORMATS {
        return Vec::new();
    }

    let mut runs = Vec::new();
    let mut commands = script.commands.iter().filter(|command| !command.delegates);
    for format in formats {
        let Some(command) = commands.find(|command| command.span == format.span) else { break };
        let members = cluster.nodes.iter().filter_map(|at| model.node(*at)).filter(|node| is_plain(node));
        let mut nodes =
            Vec::from_iter(members.filter(|node| node.formats.iter().any(|own| own.span == format.span)));
        if nodes.is_empty() {
            nodes = likely_nodes(sources, model, &format);
        }
        // It may just as well be for the other cluster.
        if !nodes.iter().all(|node| cluster.nodes.contains(&node.at)) {
            nodes.clear();
        }

        let name = path::file_name(sources.name(format.span.file));
        let is_for_some = name.split(['-', '_', '.']).any(|word| FOR_SOME_HOSTS.contains(&word));
        runs.push(Run { format, command, nodes, is_for_some });
    }
    runs
}

fn likely_nodes<'m>(sources: &Sources, model: &'m Model, format: &Format) -> Vec<&'m Node> {
    let Some(config) = format.config.as_ref().map(Text::as_str) else { return Vec::new() };
    let mut nodes = reach::nodes(model, sources, format.span.file);
    nodes.retain(|node| is_plain(node));
    if let Some(host) = format.host.as_ref().and_then(Text::known) {
        nodes.retain(|node| reach::is_named_in(node, host));
    }

    if !reach::keep_likeliest(sources, &mut nodes, config) {
        // Each host gets a copy of its file under this name.
        reach::keep_role(&mut nodes, path::file_name(config));
        nodes.retain(|_| reach::is_installed(config));
    }

    // On one machine, one path is one file.
    let varies = config.get(config.find('/').unwrap_or(0)..).is_some_and(|rest| rest.has_hole());
    if !varies && !drawn_ids::are_apart(&nodes) {
        return Vec::new();
    }
    nodes.retain(|node| node.formats.is_empty());
    nodes
}

/// May the command only be for a certain host?
fn may_skip_hosts(script: &Script, format: &Command) -> bool {
    if !format.hosts.is_empty() && !format.is_repeated {
        return true;
    }
    let before = || script.commands.iter().take_while(|command| command.span != format.span);
    let leaves = |command: &Command| command.texts().eq(["exit"]) || command.texts().eq(["exit", "0"]);
    if !format.is_conditional && !before().any(leaves) {
        return false;
    }

    // A loop or a test for formatted storage treats all hosts alike.
    let compares =
        |command: &Command| command.texts().any(|word| matches!(word, "=" | "==" | "!=" | "=~" | "-eq"));
    before().any(compares) || !format.is_repeated && !script.mentions("meta.properties")
}
