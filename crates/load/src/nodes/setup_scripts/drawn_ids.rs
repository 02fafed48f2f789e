//! Decides whether a script generates one random cluster id for all nodes, or a new one for each node.

use crate::shared::prelude::*;
use kraftlint_knowledge::script::{FormatCall, FormatClusterId};

/// One execution of a format command: one iteration of its loop, or one call of its function.
pub(super) struct FormatRun<'r> {
    pub(super) format: FormatCall,
    pub(super) command: &'r Command,
    /// The nodes that this execution may format, one at a time.
    pub(super) nodes: Vec<&'r Node>,
}

/// Returns the span of the cluster id of `run`, if a new id is generated for another node. `all_runs` are all runs in `script`.
pub(super) fn id_generated_per_node(
    script: &Script,
    run: &FormatRun<'_>,
    all_runs: &[FormatRun<'_>],
) -> Option<Span> {
    let id_span = non_literal_id_span(&run.format)?;
    let generators = id_generators(script, id_span);
    let first_generator = generators.first()?;
    let runs =
        Vec::from_iter(all_runs.iter().filter(|other| non_literal_id_span(&other.format) == Some(id_span)));

    let mut nodes = Vec::from_iter(runs.iter().flat_map(|run| run.nodes.iter().copied()));
    nodes.order_by_key(|node| node.node_ref);
    nodes.dedup();
    if nodes.len() < 2 {
        return None;
    }

    let generates_several_ids = generators.len() > 1 || first_generator.is_repeated;
    let is_per_node = if generates_several_ids {
        // With fewer ids than runs, one iteration may generate an id for several format commands.
        generators.len() >= runs.len()
    } else {
        is_executed_per_node(script, &runs, &nodes)
    };
    is_per_node.then_some(id_span)
}

/// Returns `true` if `script` has to be executed more than once for its `runs` to format all `nodes`.
fn is_executed_per_node(script: &Script, runs: &[&FormatRun<'_>], nodes: &[&Node]) -> bool {
    // A function call that was not expanded may repeat a format command.
    let has_unexpanded_call =
        script.commands.iter().any(|command| script.functions.contains(command.program()));
    if has_unexpanded_call || !runs.iter().all(|run| runs_once(run.command)) {
        return false;
    }

    // Either the script has too few format commands for its nodes, or each machine picks its own, as in `case $(hostname) in`.
    let are_local_branches =
        runs.iter().all(|run| run.command.is_conditional && run.command.hosts.is_empty());
    nodes.len() > runs.len() || (are_local_branches && are_on_separate_machines(nodes))
}

/// Returns `true` if each of `nodes` is known to be on another machine than the next.
pub(super) fn are_on_separate_machines(nodes: &[&Node]) -> bool {
    let mut neighbours = nodes.iter().zip(nodes.iter().skip(1));
    neighbours.all(|(node, next)| node.is_on_other_machine_than(next) || have_own_role_and_host(node, next))
}

/// Returns `true` for nodes with different roles that seem to have a host each. No port can prove that, because each role has its own.
fn have_own_role_and_host(node: &Node, other: &Node) -> bool {
    if node.is_controller() == other.is_controller() {
        return false;
    }
    match node.machine_address().zip(other.machine_address()) {
        // A name may resolve to any IP address.
        Some((own, theirs)) => own != theirs && address::is_ip(own) == address::is_ip(theirs),
        None => node.quorum_spans_hosts(),
    }
}

/// Returns the span of the cluster id of `format`, if the id is random or unknown.
fn non_literal_id_span(format: &FormatCall) -> Option<Span> {
    match format.cluster_id.as_ref()? {
        FormatClusterId::Random(span) | FormatClusterId::Unknown(span) => Some(*span),
        FormatClusterId::Known(_) => None,
    }
}

/// Returns `true` if `script` always generates the `value` that it assigns to a variable.
pub(super) fn is_generated(script: &Script, value: &Text) -> bool {
    id_generators(script, value.span()).iter().any(|generator| !generator.is_conditional)
}

/// Returns `true` if a format command is neither in a loop nor run by a program such as `xargs` or `pssh`.
pub(super) fn runs_once(command: &Command) -> bool {
    let program = command.program();
    !command.is_repeated && (program.starts_with("kafka-storage") || script::is_shell(program))
}

/// Returns each execution of the command that generates the id for the `$(…)` at `id_span`.
///
/// Only the first command in the substitution is considered, because `$(cat id || kafka-storage random-uuid)` may reuse an old id.
fn id_generators(script: &Script, id_span: Span) -> Vec<&Command> {
    let commands = || script.commands.iter().filter(|command| !command.only_starts_commands);
    let is_in_substitution = |command: &&Command| command.is_substituted() && id_span.contains(command.span);
    let Some(first) = commands().find(is_in_substitution) else { return Vec::new() };
    if generates_random_id(first) {
        return commands().filter(|command| command.span == first.span).collect();
    }

    // The id may pass through a file: `kafka-storage random-uuid > id`, then `$(cat id)`.
    let writes_id_file =
        |command: &Command| command.writes.iter().any(|file| first.texts().eq(["cat", file.as_str()]));
    commands()
        .filter(|command| generates_random_id(command) && !command.is_conditional && writes_id_file(command))
        .collect()
}

fn generates_random_id(command: &Command) -> bool {
    command
        .texts()
        .any(|word| matches!(word, "random-uuid" | "/proc/sys/kernel/random/uuid" | "/dev/urandom"))
        || command.texts().eq(["uuidgen"])
        || command.texts().take(2).eq(["openssl", "rand"])
}
