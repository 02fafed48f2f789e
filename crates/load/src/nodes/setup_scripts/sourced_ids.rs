//! Resolves the cluster id that a format command takes from a file that its script sources, or from a unit's `EnvironmentFile=`.

use super::drawn_ids;
use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::{self, cluster_id_from_value, variable_of_unknown_id};
use crate::shared::shell::sourced_paths::{self, MAX_SOURCED_FILES};
use kraftlint_knowledge::kafka::cluster_id::{IdValue, NodeClusterId};
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_knowledge::script::ScriptBranch;
use kraftlint_model::scripts::machine_setup::RandomClusterId;
use kraftlint_model::{Cluster, Clusters, ScriptFile};

/// Gives each node the cluster id in the environment file of its host. One script or unit may be shared by all nodes of a cluster.
pub(crate) fn fill_in(reader: &mut Reader<'_>, model: &mut Model, clusters: &Clusters) {
    for cluster in clusters {
        for &node_ref in &cluster.nodes {
            let Some(node) =
                model.node(node_ref).filter(|node| node.process.is_none() && node.host.is_none())
            else {
                continue;
            };
            let Some(value) = sourced_value(reader, model, node, cluster) else { continue };
            let is_random = is_generated_on_each_host(reader, node, &value);
            let Some(node) = model.nodes.get_mut(node_ref) else { continue };

            if is_random {
                let random_id =
                    RandomClusterId { place: value.span(), limiting_path_word: None, is_standalone: false };
                node.machine_setup.random_id = Some(random_id);
            } else if let Some(id) = cluster_id_from_value(&placeholder::replace_with_holes(&value)) {
                node.cluster_ids = vec![id];
            }
        }
    }
}

/// Returns the value that a file gives to the cluster id of `node`, if all commands that may format the node get that value.
fn sourced_value(reader: &mut Reader<'_>, model: &Model, node: &Node, cluster: &Cluster) -> Option<Text> {
    let mut values = Vec::new();
    for id in possible_ids(&reader.sources, node, cluster) {
        let variable = variable_of_unknown_id(&reader.sources, &id)?;
        values.push(if by_name::is_shell_script(reader.sources.file(id.span.file)) {
            value_in_script(reader, node, id.span, &variable)?
        } else {
            value_in_unit(reader, model, node, id.span, &variable)?
        });
    }
    let value = values.pop()?;
    if values.iter().any(|other| other.span() != value.span()) {
        return None;
    }

    let source = reader.sources.file(value.file());
    reader.log.note(source.name(), true, "sets the cluster id of a format command");
    reader.log.comments.extend(script::comment_lines(value.file(), source.as_str()));
    Some(value)
}

/// Returns the cluster ids of the commands that format `node`, or else the ids of `cluster` whose files are nearest to the node.
fn possible_ids(sources: &Sources, node: &Node, cluster: &Cluster) -> Vec<NodeClusterId> {
    if !node.cluster_ids.is_empty() || cluster.ids.iter().all(|id| !matches!(id.value, IdValue::Unknown)) {
        return node.cluster_ids.clone();
    }
    if let Some(id) = node.machine_setup.format.as_ref().and_then(command_kinds::cluster_id) {
        return vec![id];
    }

    let shared_prefix_len =
        |id: &NodeClusterId| path::common_folder(&node.folder, sources.name(id.span.file)).len();
    let longest = cluster.ids.iter().map(shared_prefix_len).max();
    cluster.ids.iter().filter(|id| Some(shared_prefix_len(id)) == longest).cloned().collect()
}

/// Returns `true` if a sourced file generates `value`, and the script that formats `node` formats no other node in the same run.
fn is_generated_on_each_host(reader: &Reader<'_>, node: &Node, value: &Text) -> bool {
    let Some(format) = node.machine_setup.format.as_ref().or(node.format_calls.first()) else { return false };
    if !drawn_ids::is_generated(&reader.script(value.file()), value) {
        return false;
    }
    let script = reader.script(format.span.file);
    let mut commands =
        script.commands.iter().filter(|command| command.span == format.span && !command.only_starts_commands);
    format.host.is_none()
        && script.format_calls().len() == 1
        && commands.all(|command| drawn_ids::runs_once(command) && script::function_of(command).is_none())
}

/// Looks up the `variable` that a shell script uses at `place` in the files that the script has sourced by then.
fn value_in_script(reader: &mut Reader<'_>, node: &Node, place: Span, variable: &str) -> Option<Text> {
    let script = reader.script(place.file);
    let position = script.commands.iter().rposition(|command| command.span.contains(place))?;
    let user = script.commands.get(position)?;
    // A function may be called after the commands below it.
    let commands = if script::function_of(user).is_some() {
        &script.commands
    } else {
        script.commands.get(..position)?
    };

    let mut search = VariableSearch { variable, node_folder: &node.folder, followed: 0 };
    match search.last_value(reader, commands, script::branches_of(user)) {
        LastValue::Assigned(value) if value.file() != place.file => Some(value),
        _ => None,
    }
}

/// What some commands do to a variable.
enum LastValue {
    Assigned(Text),
    Untouched,
    Unknown,
}

struct VariableSearch<'a> {
    variable: &'a str,
    node_folder: &'a str,
    /// The number of `source` commands that were followed so far.
    followed: usize,
}

impl VariableSearch<'_> {
    /// Returns the last value that the `commands`, or the files that they source, give to the variable.
    ///
    /// `branches` are those around the use of the variable, in which a command certainly runs.
    fn last_value(
        &mut self,
        reader: &mut Reader<'_>,
        commands: &[Command],
        branches: &[ScriptBranch],
    ) -> LastValue {
        for (index, command) in commands.iter().enumerate().rev() {
            let earlier = commands.get(..index).unwrap_or_default();
            let value = self.value_after(reader, command, earlier);
            if matches!(value, LastValue::Untouched) {
                continue;
            }

            let is_taken = |branch: &ScriptBranch| branches.iter().any(|taken| taken.number == branch.number);
            let always_runs =
                script::branches_of(command).iter().all(is_taken) || follows_test_for_file(command, earlier);
            return if always_runs { value } else { LastValue::Unknown };
        }
        LastValue::Untouched
    }

    /// Returns what `command` does to the variable. `earlier` are the commands before it.
    fn value_after(&mut self, reader: &mut Reader<'_>, command: &Command, earlier: &[Command]) -> LastValue {
        if let Some((_, value)) = command.assignments.iter().rfind(|(name, _)| name.as_str() == self.variable)
        {
            return LastValue::Assigned(value.slice().trim().to_text());
        }
        if command.program() == "eval"
            || (command.has_word(self.variable) && matches!(command.program(), "read" | "unset"))
        {
            return LastValue::Unknown;
        }
        let Some(written) = sourced_paths::written_path(command) else { return LastValue::Untouched };

        let path = sourced_paths::find_sourced_file(reader, command, earlier, self.node_folder);
        self.followed += 1;
        match path.filter(|_| self.followed <= MAX_SOURCED_FILES).and_then(|path| reader.open(&path).ok()) {
            Some(file) => {
                let sourced = reader.script(file);
                self.last_value(reader, &sourced.commands, &[])
            }
            None if ends_with_any(written, &["profile", "bashrc", "os-release"]) => LastValue::Untouched,
            None => LastValue::Unknown,
        }
    }
}

/// Returns `true` for the `source` command in `[ -f FILE ] && source FILE`.
fn follows_test_for_file(command: &Command, earlier: &[Command]) -> bool {
    let test = earlier.iter().rfind(|command| script::is_test_command(command));
    test.zip(sourced_paths::written_path(command)).is_some_and(|(test, file)| test.has_word(file))
}

/// Looks up the `variable` that a systemd unit uses at `place` in the unit's environment files.
fn value_in_unit(
    reader: &mut Reader<'_>,
    model: &Model,
    node: &Node,
    place: Span,
    variable: &str,
) -> Option<Text> {
    let id_path = reader.sources.name(place.file);
    let unit_path = script::unit_of_drop_in(id_path).unwrap_or(id_path).to_owned();
    let unit = model.scripts.get(reader.sources.find(&unit_path)?)?;
    if assigns_in_command(unit, variable) {
        return None;
    }

    // A later file overrides an earlier one, so the search goes backwards, and ends at a file that cannot be found.
    for env_file in Vec::from_iter(unit.values("EnvironmentFile")).into_iter().rev() {
        // A leading `-` tells systemd that the file is optional.
        let relative_path = env_file.as_str().trim_start_matches('-').strip_prefix('/')?;
        let file = sourced_paths::find_copy(reader, relative_path, &node.folder, path::parent(&unit_path))?;
        let text = reader.read_text(&file)?;
        let bom_len = reader.sources.file(text.file()).content().byte_order_mark_len();
        let assignments = script::unit_lines(text.slice().range(bom_len..text.as_str().len()));
        if let Some((_, value)) = assignments.iter().rfind(|(key, _)| key == variable) {
            return literal_value(value);
        }
    }
    None
}

/// Returns `true` if a command of `unit`, such as its `ExecStartPre=`, assigns `variable` itself.
fn assigns_in_command(unit: &ScriptFile, variable: &str) -> bool {
    let assignment = format!("{variable}=");
    unit.settings.iter().any(|(key, value)| key.starts_with("Exec") && value.as_str().contains(&assignment))
}

/// Returns `value` without its quotes, or `None` if a template or a person still has to fill it in.
fn literal_value(value: &Text) -> Option<Text> {
    let unquoted = value.as_str().trim_matches(['"', '\'']);
    if unquoted.is_empty() || unquoted.contains(['$', '{', '\\', ' ']) {
        return None;
    }
    let start = value.as_str().find(unquoted)?;
    Some(value.slice().range(start..start + unquoted.len()).to_text())
}
