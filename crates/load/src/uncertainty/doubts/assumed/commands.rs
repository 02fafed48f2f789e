//! That a command in a script runs.

use std::cell::LazyCell;

use crate::shared::prelude::*;
use crate::shared::search::name_uses::NameSearch;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtTarget, DoubtedClaim, Doubts};
use kraftlint_reading::budget::Budget;
use kraftlint_reading::text::Holes as _;

pub(super) fn find(search: &NameSearch<'_>, budget: &Budget, doubts: &mut Doubts) {
    let model = search.model;
    let used_names = LazyCell::new(|| used_names(model));
    let scripts = Vec::from_iter(model.all_scripts().map(|(_, script)| script).filter(|one| runs_tool(one)));

    let mut idle = HashSet::default();
    for script in scripts.iter().filter(|script| !script.functions.is_empty() && !calls_any_function(script))
    {
        for command in &script.commands {
            let Some(name) = script::function_of(command).filter(|name| !used_names.contains(name)) else {
                continue;
            };
            idle.insert(command.span);
            doubts.add(never_called(name), [DoubtTarget::Text(command.span)]);
        }
    }
    files_of_idle_tools(model, &idle, doubts);

    let switches = model
        .scripts
        .iter()
        .filter(|script| runs_tool(&script.actions))
        .filter_map(|script| switch(&search.reader.sources, script));
    for (variable, rest) in switches {
        if budget.spend(search.reader.sources.ids().count() * 4) && !is_set(search, &variable) {
            let text = format!(
                "kraftlint assumes that the command runs. The script ends early without {variable}, which no file sets."
            );
            doubts.add(Doubt::assumed(DoubtedClaim::AsWritten, text), [DoubtTarget::Text(rest)]);
        }
    }
}

fn runs_tool(script: &Script) -> bool {
    script.commands.iter().any(|command| starts_with_any(command.program(), &["kafka", "kcat"]))
}

fn is_set(search: &NameSearch<'_>, name: &str) -> bool {
    let mut variables = search.model.processes().flat_map(|(_, process)| &process.environment);
    let ways = [format!("{name}="), format!("{name}: "), format!("ENV {name} "), format!("read -r {name}")];
    variables.any(|variable| variable.name.as_str() == name)
        || ways.iter().any(|way| !search.places(way).is_empty())
}

fn never_called(function: &str) -> Doubt {
    let text =
        format!("kraftlint assumes that the command runs, but the function {function} is never called.");
    Doubt::assumed(DoubtedClaim::AsWritten, text)
}

/// Every word of every command that could be the name of a function.
fn used_names(model: &Model) -> HashSet<&str> {
    let is_separator = |c: char| !c.is_alphanumeric() && !matches!(c, '_' | '-' | ':' | '.');
    let assigned = model.all_commands().flat_map(|command| &command.assignments).map(|(_, value)| value);
    let items = model.all_scripts().flat_map(|(_, script)| &script.items);
    let texts = model.all_commands().flat_map(Command::texts).chain(assigned.chain(items).map(Text::as_str));
    texts.flat_map(|text| text.split(is_separator)).collect()
}

/// `"$@"` or `cmd_$1` runs whichever function the user names.
fn calls_any_function(script: &Script) -> bool {
    script.commands.iter().any(|command| command.program().has_hole())
}

/// A file of settings that only such commands read is not used either.
fn files_of_idle_tools(model: &Model, idle: &HashSet<Span>, doubts: &mut Doubts) {
    if idle.is_empty() {
        return;
    }
    let mut is_used: HashMap<FileId, bool> = HashMap::default();
    for tool in &model.tools {
        let Some(setting) = tool.file().and_then(|settings| settings.iter().next()) else { continue };
        if setting.name.file() != tool.call.span.file {
            *is_used.entry(setting.name.file()).or_default() |= !idle.contains(&tool.call.span);
        }
    }

    let unused = is_used.into_iter().filter(|(_, is_used)| !is_used).map(|(file, _)| DoubtTarget::File(file));
    let text =
        "kraftlint assumes that the file is used, but it is only read by a function that is never called.";
    doubts.add(Doubt::assumed(DoubtedClaim::AsWritten, text), unused);
}

/// The variable in `if [ -z "$NAME" ]; then exit 0; fi`, and all that follows.
fn switch(sources: &Sources, script: &kraftlint_model::ScriptFile) -> Option<(String, Span)> {
    let commands = &script.actions.commands;
    let is_exit = |command: &Command| command.texts().eq(["exit"]) || command.texts().eq(["exit", "0"]);
    let exit = commands.iter().position(|command| command.is_conditional && is_exit(command))?;
    let test = commands.get(exit.checked_sub(1)?).filter(|test| script::function_of(test).is_none())?;

    let [_, option, value, ..] = test.words.as_slice() else { return None };
    let written = sources.text(value.span);
    let name = written.trim_matches(['"', '$', '{', '}', ':', '-']);
    let is_variable = name.starts_with(|c: char| c.is_ascii_uppercase())
        && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
    if option.text.as_str() != "-z" || !is_variable {
        return None;
    }

    let start = commands.get(exit)?.span.range().end;
    Some((name.to_owned(), Span::new(script.file, start..sources.file(script.file).bytes().len().max(start))))
}
