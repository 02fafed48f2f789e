//! Matches format commands with nodes when the config path does not identify one node, as in `-c "$(hostname)/server.properties"`,
//! or with a path that every host has.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use super::config_paths;
use super::drawn_ids::{self, FormatRun};
use super::nearby::is_named_in;
use super::script_nodes::{self, ScriptNodeFinder};
use crate::shared::prelude::*;
use crate::shared::shell::pipelines;
use kraftlint_knowledge::script::FormatCall;
use kraftlint_model::scripts::machine_setup::RandomClusterId;
use kraftlint_model::{Cluster, Clusters};
use kraftlint_reading::text::Holes as _;

/// Records for each node the only command that may format it, and whether it gets a random cluster id of its own.
///
/// No command is recorded if the node already has one, if the script may skip some hosts, or if the script is named like
/// `format-first.sh`. A random id is recorded in these cases too, provided that every candidate command generates one per node.
pub(crate) fn assign_to_nodes(reader: &mut Reader<'_>, model: &mut Model, clusters: &Clusters) {
    for (node_ref, candidates) in collect_candidates(reader, model, clusters) {
        let Some(Node { format_calls, machine_setup, .. }) = model.nodes.get_mut(node_ref) else {
            continue;
        };
        if candidates.iter().all(|candidate| candidate.random_id.is_some()) {
            // Prefer a script that every host seems to run.
            machine_setup.random_id = candidates
                .iter()
                .filter_map(|candidate| candidate.random_id.clone())
                .min_by_key(|id| id.limiting_path_word.is_some());
        }
        if format_calls.is_empty()
            && let [only] = candidates.as_slice()
        {
            machine_setup.format.clone_from(&only.format);
        }
    }
}

/// Returns the commands that may format each node, for the clusters with several nodes.
fn collect_candidates(
    reader: &mut Reader<'_>,
    model: &Model,
    clusters: &Clusters,
) -> Groups<NodeRef, FormatCandidate> {
    let mut scripts: HashMap<FileId, Script> = HashMap::default();
    let mut finder = ScriptNodeFinder::new(model);
    let mut candidates = Groups::default();
    for cluster in clusters.iter().filter(|cluster| cluster.nodes.len() > 1) {
        let members = LazyCell::new(|| Members::new(model, cluster));
        for file in formatting_scripts(reader, model, cluster) {
            let script = scripts.entry(file).or_insert_with(|| script_nodes::unrolled(reader, file));
            let target_nodes = finder.target_nodes(reader, file);
            let runs = format_runs(reader, &target_nodes, &members, file, script);
            let script_path = script_nodes::path_below_setup(reader, model, file);
            for run in &runs {
                let candidate =
                    FormatCandidate::new(script, run, &runs, limiting_word(&script_path, &run.format));
                for node in &run.nodes {
                    candidates.add(node.node_ref, candidate.clone());
                }
            }
        }
    }
    candidates
}

/// The nodes of a cluster.
#[derive(Default)]
struct Members<'m> {
    all: HashSet<NodeRef>,
    /// The standalone KRaft nodes, by the span of each format command that is already known to format them.
    by_format: HashMap<Span, Vec<&'m Node>>,
}

impl<'m> Members<'m> {
    fn new(model: &'m Model, cluster: &Cluster) -> Members<'m> {
        let mut members = Members { all: cluster.nodes.iter().copied().collect(), ..Members::default() };
        for node in standalone_kraft_nodes(model, cluster) {
            for command in distinct(node.format_calls.iter().map(|format| format.span)) {
                members.by_format.entry(command).or_default().push(node);
            }
        }
        members
    }
}

/// A command that may format a node.
#[derive(Clone)]
struct FormatCandidate {
    /// The command, or `None` if some of its nodes may skip it.
    format: Option<FormatCall>,
    /// The cluster id, if a new one is generated for each node.
    random_id: Option<RandomClusterId>,
}

impl FormatCandidate {
    /// Describes `run`, which is one of `all_runs` in `script`. `limiting_word` is a word in the script's path such as `first`.
    fn new(
        script: &Script,
        run: &FormatRun<'_>,
        all_runs: &[FormatRun<'_>],
        limiting_word: Option<&str>,
    ) -> FormatCandidate {
        // A word such as `first` only casts doubt on a command that matches several nodes.
        let limiting_path_word = if run.nodes.len() > 1 { limiting_word.map(str::to_owned) } else { None };
        let formats_all_nodes = run.nodes.len() == 1 || !may_skip_hosts(script, run.command);
        // A script's only format command may run on just one host, in which case one id is generated.
        let id_span = if formats_all_nodes || all_runs.len() > 1 {
            drawn_ids::id_generated_per_node(script, run, all_runs)
        } else {
            None
        };

        let is_standalone = run.format.standalone.is_some();
        FormatCandidate {
            format: (formats_all_nodes && limiting_path_word.is_none()).then(|| run.format.clone()),
            random_id: id_span.map(|place| RandomClusterId { place, limiting_path_word, is_standalone }),
        }
    }
}

/// Returns the scripts and CI pipelines that have a format command for `cluster`, and do not run in a container.
fn formatting_scripts(reader: &Reader<'_>, model: &Model, cluster: &Cluster) -> BTreeSet<FileId> {
    let formats =
        standalone_kraft_nodes(model, cluster).flat_map(|node| &node.format_calls).chain(&cluster.formats);
    let mut files = BTreeSet::from_iter(formats.map(|format| format.span.file));
    files.retain(|file| {
        model.scripts.get(*file).is_some() || pipelines::checkout_root(reader.sources.name(*file)).is_some()
    });
    files.retain(|file| !reader.scripts_in_containers.contains(file));
    files
}

fn standalone_kraft_nodes<'m>(model: &'m Model, cluster: &Cluster) -> impl Iterator<Item = &'m Node> {
    cluster.nodes.iter().filter_map(|node| model.node(*node)).filter(|node| is_standalone_kraft_node(node))
}

fn is_standalone_kraft_node(node: &Node) -> bool {
    script_nodes::is_standalone(node) && node.is_kraft()
}

/// Returns each execution of a format command in `script`, with the `members` that it may format. Returns none if the budget runs out.
fn format_runs<'r>(
    reader: &mut Reader<'_>,
    target_nodes: &[&'r Node],
    members: &Members<'r>,
    file: FileId,
    script: &'r Script,
) -> Vec<FormatRun<'r>> {
    let formats = script.format_calls();
    let steps_per_format = target_nodes.len() * script_nodes::STEPS_PER_NODE + script.commands.len();
    if !reader.log.try_charge_comparison(file, formats.len() * steps_per_format) {
        return Vec::new();
    }

    let mut runs = Vec::new();
    let mut commands = script.commands.iter().filter(|command| !command.only_starts_commands);
    for format in formats {
        let Some(command) = commands.find(|command| command.span == format.span) else { break };
        let mut nodes = match members.by_format.get(&format.span) {
            Some(known_nodes) => known_nodes.clone(),
            None => likely_nodes(&reader.sources, target_nodes.to_vec(), &format),
        };
        // A command that also matches a node of another cluster may be meant for that cluster.
        if !nodes.iter().all(|node| members.all.contains(&node.node_ref)) {
            nodes.clear();
        }
        runs.push(FormatRun { format, command, nodes });
    }

    // The caller compares each run with the nodes of all runs.
    let steps = runs.len() * runs.iter().map(|run| run.nodes.len()).sum::<usize>();
    if reader.log.try_charge_comparison(file, steps) { runs } else { Vec::new() }
}

/// Returns the `nodes` without a known format command that `format` is probably for, going by its host and config path.
fn likely_nodes<'m>(sources: &Sources, mut nodes: Vec<&'m Node>, format: &FormatCall) -> Vec<&'m Node> {
    let Some(config) = format.config.as_ref().map(Text::as_str) else { return Vec::new() };
    nodes.retain(|node| is_standalone_kraft_node(node));
    if let Some(host) = format.host.as_ref().and_then(Text::known_str) {
        nodes.retain(|node| is_named_in(node, host));
    }

    if !config_paths::retain_best_path_matches(sources, &mut nodes, config) {
        // No node's file has this name, but each host may get a copy of its file at a path such as `/etc/kafka/broker.properties`.
        if !config_paths::is_installed_path(config) {
            return Vec::new();
        }
        script_nodes::retain_role_in_name(&mut nodes, path::file_name(config));
    }

    // A fixed path can only be the file of one node on each machine. An unknown first folder, such as `$KAFKA_HOME`, counts as fixed.
    let after_first_folder = config.get(config.find('/').unwrap_or(0)..);
    let path_varies = after_first_folder.is_some_and(|rest| rest.has_hole());
    if !path_varies && !drawn_ids::are_on_separate_machines(&nodes) {
        return Vec::new();
    }
    nodes.retain(|node| node.format_calls.is_empty());
    nodes
}

/// Returns `true` if `script` may run the `format` command on some hosts only.
fn may_skip_hosts(script: &Script, format: &Command) -> bool {
    let is_sent_to_one_host = !format.hosts.is_empty() && !format.is_repeated;
    if is_sent_to_one_host {
        return true;
    }

    let earlier_commands = || script.commands.iter().take_while(|command| command.span != format.span);
    let exits = |command: &Command| command.texts().eq(["exit"]) || command.texts().eq(["exit", "0"]);
    if !format.is_conditional && !earlier_commands().any(exits) {
        return false;
    }

    // A comparison may select a host, whereas a loop or a test for formatted storage treats all hosts alike.
    let compares =
        |command: &Command| command.texts().any(|word| matches!(word, "=" | "==" | "!=" | "=~" | "-eq"));
    let treats_hosts_alike = || format.is_repeated || script.mentions("meta.properties");
    earlier_commands().any(compares) || !treats_hosts_alike()
}

/// Returns the word in `script_path` which suggests that not every host runs the script, such as `first` in `format-first.sh`.
fn limiting_word<'p>(script_path: &'p str, format: &FormatCall) -> Option<&'p str> {
    let word = by_name::host_restricting_word(script_path)?;
    // `--initial-controllers` is meant for every controller, even if the script's file name has a word such as `backup`.
    let is_for_all_controllers =
        format.initial_controllers.is_some() && !by_name::is_retired(path::parent(script_path));
    if is_for_all_controllers && by_name::is_retired(word) { None } else { Some(word) }
}
