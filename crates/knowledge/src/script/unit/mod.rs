//! Converts a systemd service unit to a [`Script`]. No shell reads its commands: systemd has its own rules for words and variables.
//!
//! From systemd.syntax(7), systemd.service(5) and systemd.exec(5): `Environment=` is set before anything
//! starts, an `EnvironmentFile=` may override any variable, and `%i` and other specifiers are only known when
//! the unit is loaded. Units that do not start a service are not supported.

mod exec_command;
mod file;
mod variables;
mod words;

pub(super) use file::container_settings;
pub use file::settings;

use super::wrapper::is_variable_name;
use super::{Command, Script, ShellOptions, parse};
use exec_command::ExecCommand;
use file::ServiceSection;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::text::{Slice, Text};
use variables::UnitVariables;
use words::{UnitWord, split_words};

/// Returns the script that is equivalent to a unit. `files` has the unit and its drop-ins.
///
/// The script has an `export` for each variable, a `.` for each environment file, and then the commands of `ExecStartPre=`,
/// `ExecStart=` and `ExecStartPost=`.
pub fn script(files: &[Text]) -> Script {
    let service = ServiceSection::read(files);
    let assignments = service.words("Environment");
    let mut values: HashMap<_, _> =
        names_and_values(&assignments).filter(|(name, _)| is_variable_name(name)).collect();
    for name in service.words("UnsetEnvironment") {
        values.remove(name.as_str());
    }

    let mut commands = exports(&assignments, &values);
    for file in service.values("EnvironmentFile") {
        commands.push(builtin_call(".", file));
        // The file may override any variable.
        values.clear();
    }

    let mut variables = UnitVariables::new(values);
    // The shell syntax in each command, by the place of the command's first word.
    let mut shell_syntax_by_place = HashMap::default();
    for line in ["ExecStartPre", "ExecStart", "ExecStartPost"].into_iter().flat_map(|key| service.values(key))
    {
        for written in split_words(line.slice()).split(UnitWord::is_command_separator) {
            let ExecCommand { words, shell_syntax } = ExecCommand::parse(written, &mut variables);
            shell_syntax_by_place.extend(words.first().map(Text::place).zip(shell_syntax));
            commands.push(words);
        }
    }

    let mut script =
        parse::run_each(&Vec::from_iter(commands.iter().map(Vec::as_slice)), ShellOptions::default());
    for command in &mut script.commands {
        command.shell_syntax =
            command.words.first().and_then(|first| shell_syntax_by_place.remove(&first.span));
        // An environment file only has variables, so loading it runs nothing.
        command.only_starts_commands |= loads_environment_file(command);
    }
    script
}

/// Returns `true` for the `.` that stands for an `EnvironmentFile=`. [`builtin_call`] gives that word the span of the whole command.
fn loads_environment_file(command: &Command) -> bool {
    command.program() == "." && command.words.first().is_some_and(|dot| dot.span == command.span)
}

/// Splits each `NAME=value`, and skips words without `=`.
fn names_and_values(assignments: &[Text]) -> impl Iterator<Item = (&str, Slice<'_>)> {
    assignments
        .iter()
        .filter_map(|word| word.slice().split_once(b'='))
        .map(|(name, value)| (name.as_str(), value))
}

/// Returns an `export` command for each of the `assignments` that gives a variable its final value, as recorded in `values`.
fn exports(assignments: &[Text], values: &HashMap<&str, Slice<'_>>) -> Vec<Vec<Text>> {
    let mut commands = Vec::new();
    for (name, value) in names_and_values(assignments) {
        let assignment = value.text();
        // Addresses are compared, because an earlier assignment may have the same text.
        if values.get(name).is_some_and(|last| std::ptr::eq(last.text(), assignment)) {
            commands.push(builtin_call("export", assignment));
        }
    }
    commands
}

/// Returns the words of the shell command `name argument`, both located at `argument`.
fn builtin_call(name: &str, argument: &Text) -> Vec<Text> {
    vec![Text::decoded(name, argument.place()), argument.clone()]
}
