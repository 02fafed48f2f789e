//! The nodes of a format command that does not name one: `-c "$(hostname)/server.properties"`, or a path that each host has.
//!
//! A format command's options are not checked if another command may format the node, if the script chooses them
//! by host, or if it is named like `format-first.sh`. A random cluster id is still reported, and the help mentions the name.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use super::drawn_ids::{self, FormatRun};
use super::nearby::is_named_in;
use super::script_nodes::{self, ScriptNodeFinder};
use crate::shared::prelude::*;
use crate::shared::shell::pipelines;
use kraftlint_knowledge::script::FormatCall;
use kraftlint_model::scripts::machine_setup::DrawnId;
use kraftlint_model::{Cluster, Clusters};
use kraftlint_reading::text::Holes as _;

/// Gives each node the only command that may format it, and the id that is drawn for it alone.
pub(crate) fn share(reader: &mut Reader<'_>, model: &mut Model, clusters: &Clusters) {
    let mut scripts: HashMap<FileId, Script> = HashMap::default();
    let mut reach = ScriptNodeFinder::new(model);
    let mut by_node = Groups::default();
    for cluster in clusters.iter().filter(|cluster| cluster.nodes.len() > 1) {
        let members = LazyCell::new(|| Members::new(model, cluster));
        for file in formatting_scripts(reader, model, cluster) {
            let script = scripts.entry(file).or_insert_with(|| script_nodes::unrolled(reader, file));
            let reached = reach.nodes(reader, file);
            let runs = runs(reader, &reached, &members, file, script);
            let name = script_nodes::below_setup(reader, model, file);
            for run in &runs {
                let choice = Choice::of(script, run, &runs, narrowing_word(&name, &run.format));
                run.nodes.iter().for_each(|node| by_node.add(node.at, choice.clone()));
            }
        }
    }

    for (at, choices) in by_node {
        let Some(Node { formats, scripted, .. }) = model.nodes.get_mut(at) else { continue };
        if choices.iter().all(|choice| choice.drawn_id.is_some()) {
            scripted.drawn_id = choices
                .iter()
                .filter_map(|choice| choice.drawn_id.clone())
                .min_by_key(|id| id.narrowed_by.is_some());
        }
        if formats.is_empty()
            && let [only] = choices.as_slice()
        {
            scripted.format.clone_from(&only.format);
        }
    }
}

/// The nodes of a cluster.
#[derive(Default)]
struct Members<'m> {
    all: HashSet<NodeRef>,
    /// Those outside containers, by the commands that name them.
    by_format: HashMap<Span, Vec<&'m Node>>,
}

impl<'m> Members<'m> {
    fn new(model: &'m Model, cluster: &Cluster) -> Members<'m> {
        let mut members = Members { all: cluster.nodes.iter().copied().collect(), ..Members::default() };
        for node in cluster.nodes.iter().filter_map(|at| model.node(*at)).filter(|node| is_plain(node)) {
            for command in distinct(node.formats.iter().map(|format| format.span)) {
                members.by_format.entry(command).or_default().push(node);
            }
        }
        members
    }
}

/// One way in which a node may be formatted.
#[derive(Clone)]
struct Choice {
    /// `None` if some of its nodes may skip it.
    format: Option<FormatCall>,
    drawn_id: Option<DrawnId>,
}

impl Choice {
    fn of(
        script: &Script,
        run: &FormatRun<'_>,
        all: &[FormatRun<'_>],
        narrowing_word: Option<&str>,
    ) -> Choice {
        let narrowed_by = if run.nodes.len() > 1 { narrowing_word.map(str::to_owned) } else { None };
        let is_for_all = run.nodes.len() == 1 || !may_skip_hosts(script, run.command);
        let place =
            if is_for_all || all.len() > 1 { drawn_ids::for_each_node(script, run, all) } else { None };

        let is_standalone = run.format.standalone.is_some();
        Choice {
            format: (is_for_all && narrowed_by.is_none()).then(|| run.format.clone()),
            drawn_id: place.map(|place| DrawnId { place, narrowed_by, is_standalone }),
        }
    }
}

fn formatting_scripts(reader: &Reader<'_>, model: &Model, cluster: &Cluster) -> BTreeSet<FileId> {
    let nodes = cluster.nodes.iter().filter_map(|at| model.node(*at)).filter(|node| is_plain(node));
    let formats = nodes.flat_map(|node| &node.formats).chain(&cluster.formats);
    let mut files = BTreeSet::from_iter(formats.map(|format| format.span.file));
    files.retain(|file| {
        model.scripts.get(*file).is_some() || pipelines::top(reader.sources.name(*file)).is_some()
    });
    files.retain(|file| !reader.in_containers.contains(file));
    files
}

fn is_plain(node: &Node) -> bool {
    node.process.is_none() && node.host.is_none() && node.built.is_none() && node.is_kraft()
}

fn runs<'r>(
    reader: &mut Reader<'_>,
    reached: &[&'r Node],
    members: &Members<'r>,
    file: FileId,
    script: &'r Script,
) -> Vec<FormatRun<'r>> {
    let formats = script.formats();
    let per_format = reached.len() * script_nodes::PER_NODE + script.commands.len();
    if !reader.log.affords(file, formats.len() * per_format) {
        return Vec::new();
    }

    let mut runs = Vec::new();
    let mut commands = script.commands.iter().filter(|command| !command.delegates);
    for format in formats {
        let Some(command) = commands.find(|command| command.span == format.span) else { break };
        let mut nodes = match members.by_format.get(&format.span) {
            Some(named) => named.clone(),
            None => likely_nodes(&reader.sources, reached.to_vec(), &format),
        };
        // It may just as well be for the other cluster.
        if !nodes.iter().all(|node| members.all.contains(&node.at)) {
            nodes.clear();
        }
        runs.push(FormatRun { format, command, nodes });
    }

    // Each run is compared with the nodes of all others.
    let steps = runs.len() * runs.iter().map(|run| run.nodes.len()).sum::<usize>();
    if reader.log.affords(file, steps) { runs } else { Vec::new() }
}

fn likely_nodes<'m>(sources: &Sources, mut nodes: Vec<&'m Node>, format: &FormatCall) -> Vec<&'m Node> {
    let Some(config) = format.config.as_ref().map(Text::as_str) else { return Vec::new() };
    nodes.retain(|node| is_plain(node));
    if let Some(host) = format.host.as_ref().and_then(Text::known) {
        nodes.retain(|node| is_named_in(node, host));
    }

    if !script_nodes::keep_likeliest(sources, &mut nodes, config) {
        // Each host gets a copy of its file under this name.
        script_nodes::keep_role(&mut nodes, path::file_name(config));
        nodes.retain(|_| script_nodes::is_installed(config));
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

/// A list of all controllers is meant for each of them, even if its script has `backup` in its name.
fn narrowing_word<'n>(script: &'n str, format: &FormatCall) -> Option<&'n str> {
    let is_for_all = format.initial_controllers.is_some() && !by_name::is_retired(path::parent(script));
    by_name::narrowing_word(script).filter(|word| !(is_for_all && by_name::is_retired(word)))
}
