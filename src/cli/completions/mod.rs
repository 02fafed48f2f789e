//! `kraftlint completions`: prints the script for a shell, and answers the scripts for bash, zsh and fish.
//!
//! Those run `kraftlint completions SHELL -- WORDS` to complete the last of WORDS, so they know the rules and always match the program.
//! clap writes the scripts for the other shells.

use clap::builder::{PossibleValue, PossibleValuesParser};
use clap::{Arg, Command, CommandFactory as _};
use clap_complete::Shell;

use super::args::{Args, CompletionsArgs};
use super::words;
use kraftlint_checks::diagnostic::code::META;
use kraftlint_knowledge::kafka::catalog::{self, ConfigScope};
use kraftlint_knowledge::kafka::version::{KafkaRelease, VersionSet};
use kraftlint_reading::sort::StableSort as _;

/// The script, or completions for the last word of `args`.
pub(super) fn run(args: &CompletionsArgs) -> Vec<u8> {
    match (args.shell, args.words.as_slice()) {
        (_, [before @ .., word]) => found(before, word).into_bytes(),
        (Shell::Bash, []) => include_bytes!("kraftlint.bash").to_vec(),
        (Shell::Zsh, []) => include_bytes!("kraftlint.zsh").to_vec(),
        (Shell::Fish, []) => include_bytes!("kraftlint.fish").to_vec(),
        (shell, []) => {
            let mut script = Vec::new();
            clap_complete::generate(shell, &mut with_rules(Args::command()), "kraftlint", &mut script);
            script
        }
    }
}

/// `command` with the rules as possible values. The program itself accepts more: prefixes, names, keys.
fn with_rules(command: Command) -> Command {
    let rules = || META.iter().map(|meta| PossibleValue::new(meta.id).help(meta.name));
    let complete = |arg: Arg| match value_name(&arg) {
        "RULES" | "RULE|KEY|LOG" => arg.value_parser(PossibleValuesParser::new(rules())),
        _ => arg,
    };
    command.mut_args(complete).mut_subcommands(with_rules)
}

fn value_name(arg: &Arg) -> &str {
    arg.get_value_names().and_then(|names| names.first()).map_or("", |name| name.as_str())
}

/// What can go in one place of the command line.
#[derive(Debug, Default)]
struct Found {
    /// Values, each with what it means.
    values: Vec<(String, String)>,
    /// Files and folders too, which the shell completes.
    paths: bool,
}

/// The answer for `word`, which follows the words `before`: a line `paths` or `values`, then a line for each value, with what it means
/// after a tab.
fn found(before: &[String], word: &str) -> String {
    let kraftlint = Args::command();
    // bash splits at `=`.
    let (before, word) = match before {
        _ if word == "=" => (before, ""),
        [before @ .., equals] if equals == "=" => (before, word),
        _ => (before, word),
    };
    let place = Place::after(&kraftlint, before);
    let (start, rest) = match word.split_once('=') {
        Some((name, rest)) if name.starts_with("--") && !place.only_values => (format!("{name}="), rest),
        _ => (String::new(), word),
    };
    let option = match start.strip_prefix("--").and_then(|name| name.strip_suffix('=')) {
        Some(name) => words::option(&kraftlint, &|arg| arg.get_long() == Some(name)),
        None => place.option,
    };
    let found = match option {
        Some(option) => values(option, rest, &kraftlint),
        None if word.starts_with('-') && !place.only_values => options(place.command),
        None => place.found(word, &kraftlint),
    };
    let mut out = if found.paths { "paths\n" } else { "values\n" }.to_owned();
    for (value, meaning) in found.values.iter().filter(|(value, _)| value.starts_with(rest)) {
        out.push_str(&format!("{start}{value}\t{meaning}\n"));
    }
    out
}

/// Where a word is.
struct Place<'c> {
    command: &'c Command,
    /// The option before it, whose value it is.
    option: Option<&'c Arg>,
    /// The values of the command itself that precede it.
    values: Vec<String>,
    /// After `--`.
    only_values: bool,
}

impl<'c> Place<'c> {
    fn after(kraftlint: &'c Command, before: &[String]) -> Place<'c> {
        let mut place = Place { command: kraftlint, option: None, values: Vec::new(), only_values: false };
        for word in before {
            if word == "=" || place.option.take().is_some() {
                continue;
            }

            let short = word.strip_prefix('-').and_then(|letters| letters.chars().next_back());
            if place.only_values {
                place.values.push(word.clone());
            } else if word == "--" {
                place.only_values = true;
            } else if let Some(name) = word.strip_prefix("--") {
                place.option = words::option(kraftlint, &|arg| arg.get_long() == Some(name));
            } else if short.is_some() {
                place.option = words::option(kraftlint, &|arg| arg.get_short() == short);
            } else if place.values.is_empty()
                && let Some(command) = place.command.find_subcommand(word)
            {
                place.command = command;
            } else {
                place.values.push(word.clone());
            }
            place.option = place.option.filter(|option| words::takes_value(option));
        }
        place
    }

    /// Commands, and what the command takes here.
    fn found(&self, word: &str, kraftlint: &Command) -> Found {
        let arguments: Vec<&Arg> = self.command.get_positionals().filter(|arg| !arg.is_hide_set()).collect();
        let many = |arg: &&Arg| arg.get_num_args().is_some_and(|n| n.max_values() > 1);
        let arg = arguments.get(self.values.len()).or(arguments.last().filter(|arg| many(arg)));
        // `help` and `man` take the names of commands.
        let described = words::command(kraftlint, &self.values).unwrap_or(kraftlint);
        let mut found = arg.map(|arg| values(arg, word, described)).unwrap_or_default();
        if self.values.is_empty() && !self.only_values {
            found.values.extend(commands(self.command));
        }
        found
    }
}

fn commands(command: &Command) -> impl Iterator<Item = (String, String)> {
    let shown = command.get_subcommands().filter(|inner| !inner.is_hide_set());
    shown.map(|inner| {
        (inner.get_name().to_owned(), inner.get_about().map(ToString::to_string).unwrap_or_default())
    })
}

fn options(command: &Command) -> Found {
    let shown = command.get_arguments().filter(|arg| !arg.is_hide_set());
    let named = shown.filter_map(|arg| Some((format!("--{}", arg.get_long()?), arg.get_help()?.to_string())));
    let help = ("--help".to_owned(), "Print help".to_owned());
    Found { values: named.chain([help]).collect(), paths: false }
}

/// What `arg` takes, where `word` is already typed.
fn values(arg: &Arg, word: &str, described: &Command) -> Found {
    let values = match value_name(arg) {
        "RULES" => {
            let (others, last) = word.rsplit_once(',').map_or(("", word), |(others, last)| (others, last));
            let comma = if others.is_empty() { "" } else { "," };
            rules(last).map(|(rule, meaning)| (format!("{others}{comma}{rule}"), meaning)).collect()
        }
        "RULE|KEY|LOG" if word.starts_with(|c: char| c.is_lowercase()) => rules(word).chain(keys()).collect(),
        "RULE|KEY|LOG" => rules(word).collect(),
        "V" | "V|V1..V2" => {
            let mut releases: Vec<KafkaRelease> = VersionSet::all().iter().collect();
            releases.reverse();
            releases.into_iter().map(|release| (release.name().to_owned(), String::new())).collect()
        }
        "COMMAND" => commands(described).collect(),
        _ => {
            let known = arg.get_possible_values();
            let meaning =
                |value: &PossibleValue| value.get_help().map(ToString::to_string).unwrap_or_default();
            known.iter().map(|value| (value.get_name().to_owned(), meaning(value))).collect()
        }
    };
    let paths = matches!(value_name(arg), "PATH" | "FILE" | "DIR" | "NAME" | "PATTERN");
    Found { values, paths }
}

/// By code, or by name if `word` is the start of a name.
fn rules(word: &str) -> impl Iterator<Item = (String, String)> {
    let by_name = word.starts_with(|c: char| c.is_lowercase());
    META.iter().map(move |meta| {
        let (rule, meaning) = if by_name { (meta.name, meta.id) } else { (meta.id, meta.name) };
        (rule.to_owned(), meaning.to_owned())
    })
}

fn keys() -> impl Iterator<Item = (String, String)> {
    let mut keys: Vec<&str> = ConfigScope::ALL.into_iter().flat_map(catalog::keys).collect();
    keys.order();
    keys.dedup();
    keys.into_iter().map(|key| (key.to_owned(), String::new()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_place_is_known() {
        let lines = |line: &str| {
            let words: Vec<String> = line.split(' ').map(str::to_owned).collect();
            let (word, before) = words.split_last().unwrap();
            let found = found(before, word);
            found.lines().map(|l| l.split('\t').next().unwrap().to_owned()).collect::<Vec<_>>().join(" ")
        };
        for (line, expected) in [
            ("sh", "paths show"),
            ("--isolated sh", "paths show"),
            ("host1 sh", "paths"),
            ("--sele", "values --select"),
            ("show --comp", "values --compose-profile --compose"),
            ("show -- --comp", "paths"),
            ("--select KL10", "values KL101 KL102 KL103 KL104 KL105"),
            (
                "--select=KL9,KL90",
                "values --select=KL9,KL901 --select=KL9,KL902 --select=KL9,KL903 --select=KL9,KL904",
            ),
            ("--select = KL90", "values KL901 KL902 KL903 KL904"),
            ("--select duplicate-n", "values duplicate-node-id"),
            ("explain KL90", "values KL901 KL902 KL903 KL904"),
            ("explain log.dirs", "values log.dirs"),
            ("explain KL101 h", "paths"),
            ("baseline ", "values create update prune"),
            ("help expl", "values explain"),
            ("help baseline cr", "values create"),
            ("completions z", "values zsh"),
            ("--format js", "values json"),
            ("-qf x", "paths"),
            ("--kafka-version 3.6", "values 3.6.2 3.6.1 3.6.0"),
            ("show vers", "paths"),
        ] {
            assert_eq!(lines(line), expected, "{line}");
        }
    }
}
