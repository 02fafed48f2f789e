//! Records the assumption that a command in a script runs, although its function is never called or the script may exit before it.

use std::cell::LazyCell;

use crate::shared::prelude::*;
use crate::shared::search::name_uses::NameSearch;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtTarget, DoubtedClaim, Doubts};
use kraftlint_reading::budget::Budget;
use kraftlint_reading::text::Holes as _;

/// The budget that searching one file for assignments to a variable costs.
const STEPS_PER_FILE: usize = 4;

pub(super) fn find(search: &NameSearch<'_>, budget: &Budget, doubts: &mut Doubts) {
    find_uncalled_functions(search.model, doubts);
    find_early_exits(search, budget, doubts);
}

/// Adds a doubt for each command in a function that nothing calls, in the scripts that run Kafka's tools or kcat.
/// The settings files that only such commands read get a doubt too.
fn find_uncalled_functions(model: &Model, doubts: &mut Doubts) {
    let used_names = LazyCell::new(|| used_names(model));
    let mut uncalled = HashSet::default();
    for (_, script) in model.all_scripts() {
        if !runs_kafka_tool(script) || script.functions.is_empty() || has_unknown_call(script) {
            continue;
        }
        for command in &script.commands {
            let Some(name) = script::function_of(command).filter(|name| !used_names.contains(name)) else {
                continue;
            };
            uncalled.insert(command.span);
            doubts.add(uncalled_function_doubt(name), [DoubtTarget::Text(command.span)]);
        }
    }
    add_unused_file_doubts(model, &uncalled, doubts);
}

/// Finds the scripts that exit early unless a variable is set, if no file sets that variable.
fn find_early_exits(search: &NameSearch<'_>, budget: &Budget, doubts: &mut Doubts) {
    let sources = &search.reader.sources;
    for script in search.model.scripts.iter().filter(|script| runs_kafka_tool(&script.actions)) {
        let Some(ExitGuard { variable, guarded }) = exit_guard(sources, script) else { continue };
        if budget.spend_steps(sources.ids().count() * STEPS_PER_FILE) && !is_variable_set(search, &variable) {
            let text = format!(
                "kraftlint assumes that the command runs. The script ends early without {variable}, which no file sets."
            );
            doubts.add(Doubt::assumed(DoubtedClaim::AsWritten, text), [DoubtTarget::Text(guarded)]);
        }
    }
}

fn runs_kafka_tool(script: &Script) -> bool {
    script.commands.iter().any(|command| starts_with_any(command.program(), &["kafka", "kcat"]))
}

/// Returns `true` if a container has the variable `name`, or if any file seems to assign it.
fn is_variable_set(search: &NameSearch<'_>, name: &str) -> bool {
    let mut variables = search.model.processes().flat_map(|(_, process)| &process.environment);
    let assignments =
        [format!("{name}="), format!("{name}: "), format!("ENV {name} "), format!("read -r {name}")];
    variables.any(|variable| variable.name.as_str() == name)
        || assignments.iter().any(|assignment| !search.find_uses(assignment).is_empty())
}

fn uncalled_function_doubt(function: &str) -> Doubt {
    let text =
        format!("kraftlint assumes that the command runs, but the function {function} is never called.");
    Doubt::assumed(DoubtedClaim::AsWritten, text)
}

/// Returns every word in any script that could be the name of a called function.
fn used_names(model: &Model) -> HashSet<&str> {
    let is_separator = |c: char| !c.is_alphanumeric() && !matches!(c, '_' | '-' | ':' | '.');
    let assigned = model.all_commands().flat_map(|command| &command.assignments).map(|(_, value)| value);
    let items = model.all_scripts().flat_map(|(_, script)| &script.items);
    let texts = model.all_commands().flat_map(Command::texts).chain(assigned.chain(items).map(Text::as_str));
    texts.flat_map(|text| text.split(is_separator)).collect()
}

/// Returns `true` if the script runs a command with an unknown name, such as `"$@"` or `cmd_$1`, which may be any function.
fn has_unknown_call(script: &Script) -> bool {
    script.commands.iter().any(|command| command.program().has_hole())
}

/// Adds a doubt about the settings files that only the `uncalled` commands read.
fn add_unused_file_doubts(model: &Model, uncalled: &HashSet<Span>, doubts: &mut Doubts) {
    if uncalled.is_empty() {
        return;
    }
    let mut is_used_by_file: HashMap<FileId, bool> = HashMap::default();
    for tool in &model.tools {
        let Some(setting) = tool.file_settings().and_then(|settings| settings.iter().next()) else {
            continue;
        };
        // Settings that the calling script writes itself are not in a file of their own.
        if setting.name.file() != tool.call.span.file {
            *is_used_by_file.entry(setting.name.file()).or_default() |= !uncalled.contains(&tool.call.span);
        }
    }

    let unused =
        is_used_by_file.into_iter().filter(|(_, is_used)| !is_used).map(|(file, _)| DoubtTarget::File(file));
    let text =
        "kraftlint assumes that the file is used, but it is only read by a function that is never called.";
    doubts.add(Doubt::assumed(DoubtedClaim::AsWritten, text), unused);
}

/// A test such as `if [ -z "$NAME" ]; then exit 0; fi`.
struct ExitGuard {
    variable: String,
    /// The rest of the script after the `exit`.
    guarded: Span,
}

/// Returns the script's first conditional `exit` or `exit 0`, if it follows a test for an empty variable outside any function.
fn exit_guard(sources: &Sources, script: &kraftlint_model::ScriptFile) -> Option<ExitGuard> {
    let commands = &script.actions.commands;
    let is_exit = |command: &Command| command.texts().eq(["exit"]) || command.texts().eq(["exit", "0"]);
    let exit_index = commands.iter().position(|command| command.is_conditional && is_exit(command))?;
    let test = commands.get(exit_index.checked_sub(1)?).filter(|test| script::function_of(test).is_none())?;

    // The words of the test are `[`, `-z` and a reference such as `"$NAME"` or `"${NAME:-}"`.
    let [_, option, value, ..] = test.words.as_slice() else { return None };
    let written = sources.text(value.span);
    let name = written.trim_matches(['"', '$', '{', '}', ':', '-']);
    let is_variable = name.starts_with(|c: char| c.is_ascii_uppercase())
        && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
    if option.text.as_str() != "-z" || !is_variable {
        return None;
    }

    let start = commands.get(exit_index)?.span.range().end;
    let end = sources.file(script.file).bytes().len().max(start);
    Some(ExitGuard { variable: name.to_owned(), guarded: Span::new(script.file, start..end) })
}
