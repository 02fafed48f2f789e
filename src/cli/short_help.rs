//! `-h`: one screen with what most people need. clap's own short help would spread `--help` over three times as many lines.

use std::ffi::OsString;

use clap::{Arg, Command, Id};

const COMMANDS: [&str; 5] = ["check", "changes", "show", "explain", "example"];

const OPTIONS: [&str; 7] = ["paths", "ignore", "fail_on", "since", "fix", "format", "hints"];

pub(super) fn is_wanted(words: &[OsString]) -> bool {
    let mut options = words.iter().take_while(|word| *word != "--");
    options.find(|word| *word == "-h" || *word == "--help").is_some_and(|word| word == "-h")
}

/// Hides the rare commands, and the rare options of the check wherever they are. Each command keeps its own.
pub(super) fn shorten(kraftlint: Command) -> Command {
    let all = kraftlint.get_arguments().map(|arg| arg.get_id().clone());
    let rare = Vec::from_iter(all.filter(|id| !OPTIONS.contains(&id.as_str())));

    let hide_if_rare = |command: Command| {
        let is_common = COMMANDS.contains(&command.get_name());
        command.hide(!is_common)
    };
    without(kraftlint, &rare)
        .mut_subcommands(hide_if_rare)
        .override_usage("kraftlint [COMMAND] [OPTIONS] [PATH]...")
        .mut_arg("paths", |arg| arg.hide(true))
        .mut_arg("format", |arg| {
            arg.help("Output format, such as concise, json or github").hide_possible_values(true)
        })
        .mut_arg("fail_on", |arg| arg.hide_possible_values(true))
        .after_help("`kraftlint --help` lists all commands and options.")
}

fn without(command: Command, rare: &[Id]) -> Command {
    let hide_if_rare = |arg: Arg| {
        if rare.contains(arg.get_id()) && arg.get_help_heading().is_some() {
            return arg.hide(true);
        }
        arg.help_heading(None::<&str>)
    };
    command
        .mut_args(hide_if_rare)
        .mut_subcommands(|inner| without(inner, rare))
        .after_help("`--help` lists all options.")
}
