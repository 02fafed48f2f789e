//! Whether a script draws one cluster id for all nodes, or a new one for each.

use crate::shared::prelude::*;
use kraftlint_knowledge::script::{FormatCall, FormatClusterId};

/// A format command, in one round of its loop or one call of its function.
pub(super) struct FormatRun<'r> {
    pub(super) format: FormatCall,
    pub(super) command: &'r Command,
    /// Those that it may format, one at a time.
    pub(super) nodes: Vec<&'r Node>,
}

/// The place of the id of `run`, if it is drawn again for another node. `all` are the runs of the script.
pub(super) fn for_each_node(script: &Script, run: &FormatRun<'_>, all: &[FormatRun<'_>]) -> Option<Span> {
    let place = place_of_id(&run.format)?;
    let draws = draws(script, place);
    let draw = draws.first()?;
    let runs = Vec::from_iter(all.iter().filter(|other| place_of_id(&other.format) == Some(place)));

    let mut nodes = Vec::from_iter(runs.iter().flat_map(|run| run.nodes.iter().copied()));
    nodes.order_by_key(|node| node.at);
    nodes.dedup();
    if nodes.len() < 2 {
        return None;
    }
    if draws.len() > 1 || draw.is_repeated {
        // One round may draw an id for several commands.
        return (draws.len() >= runs.len()).then_some(place);
    }

    let has_unfollowed_call =
        script.commands.iter().any(|command| script.functions.contains(command.program()));
    if has_unfollowed_call || !runs.iter().all(|run| runs_once(run.command)) {
        return None;
    }
    // Either the script has too few commands for its nodes, or each machine picks its own.
    let is_picked = runs.iter().all(|run| run.command.is_conditional && run.command.hosts.is_empty());
    (nodes.len() > runs.len() || is_picked && are_apart(&nodes)).then_some(place)
}

/// Does each of them have a machine of its own?
pub(super) fn are_apart(nodes: &[&Node]) -> bool {
    nodes.iter().zip(nodes.iter().skip(1)).all(|(one, next)| one.is_on_other_machine_than(next))
}

fn place_of_id(format: &FormatCall) -> Option<Span> {
    match format.cluster_id.as_ref()? {
        FormatClusterId::Random(place) | FormatClusterId::Unknown(place) => Some(*place),
        FormatClusterId::Known(_) => None,
    }
}

/// Neither in a loop, nor behind a program such as `xargs` or `pssh`.
fn runs_once(command: &Command) -> bool {
    let program = command.program();
    !command.is_repeated && (program.starts_with("kafka-storage") || script::is_shell(program))
}

/// Each time that the `$(…)` at `place` gives a new id. `$(cat id || kafka-storage random-uuid)` may give an old one.
fn draws(script: &Script, place: Span) -> Vec<&Command> {
    let commands = || script.commands.iter().filter(|command| !command.delegates);
    let is_inside = |command: &&Command| command.is_substituted() && place.contains(command.span);
    let Some(first) = commands().find(is_inside) else { return Vec::new() };
    if is_draw(first) {
        return commands().filter(|command| command.span == first.span).collect();
    }

    // `kafka-storage random-uuid > id`, then `$(cat id)`
    let writes_it =
        |command: &Command| command.writes.iter().any(|file| first.texts().eq(["cat", file.as_str()]));
    commands().filter(|command| is_draw(command) && !command.is_conditional && writes_it(command)).collect()
}

fn is_draw(command: &Command) -> bool {
    command
        .texts()
        .any(|word| matches!(word, "random-uuid" | "/proc/sys/kernel/random/uuid" | "/dev/urandom"))
        || command.texts().eq(["uuidgen"])
        || command.texts().take(2).eq(["openssl", "rand"])
}
