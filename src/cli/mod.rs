//! The command line: arguments in, exit code out. Only this module writes output and looks at the terminal.
//!
//! Exit codes: 0 nothing at or above `--fail-on`; 1 findings; 2 could not check; 3 no Kafka configuration found. An error is one line
//! on standard error. This module does not check configurations: [`kraftlint_engine::lint`] does.

pub(crate) mod add_ignore;
mod args;
mod baseline;
mod changes;
mod check;
mod completions;
mod example;
pub(crate) mod explain;
mod file_ending;
mod gate;
mod graph;
mod hook;
mod init;
mod invocation;
mod logs;
mod long_log;
mod lsp;
mod overwrite;
mod progress;
pub(crate) mod quick_check;
mod read;
mod review;
mod saved_state;
mod short_help;
mod show;
mod signals;
mod state;
mod stdin;
mod tools;
mod unmerged;
mod upgrade;
mod words;
mod write;

use std::ffi::OsString;
use std::io::{self, IsTerminal as _, Write as _};
use std::path::Path;
use std::process::ExitCode;

use clap::error::ErrorKind;
use clap::{Args as _, CommandFactory as _, FromArgMatches as _, Subcommand as _};

use crate::failure::CommandError;
use crate::output::rules;
use crate::output::text::{OutputAudience, tame};
use args::{Args, CheckArgs, CliCommand, ColorArgs, TextOrJson};
use kraftlint_checks::diagnostic::Code;

/// The result of a command.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Outcome {
    Clean,
    Findings,
    NothingFound,
}

/// Runs the program with the arguments of the process.
pub fn main() -> ExitCode {
    let args = match parse(std::env::args_os().collect()) {
        Ok(args) => args,
        Err(e) if e.kind() == ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => {
            return fail(&CommandError("baseline needs a command: create, update or prune".to_owned()));
        }
        Err(e) if matches!(e.kind(), ErrorKind::DisplayHelp | ErrorKind::DisplayVersion) => {
            return match e.print() {
                Err(e) if e.kind() != io::ErrorKind::BrokenPipe => ExitCode::from(2),
                _ => ExitCode::SUCCESS,
            };
        }
        Err(e) => return fail(&CommandError(argument_error(&e.render().to_string()))),
    };
    match run(args) {
        Ok(Outcome::Clean) => ExitCode::SUCCESS,
        Ok(Outcome::Findings) => ExitCode::from(1),
        Ok(Outcome::NothingFound) => ExitCode::from(3),
        Err(failure) => fail(&failure),
    }
}

/// What the words of the command line mean, the first being the program's name.
fn parse(words: Vec<OsString>) -> Result<Args, clap::Error> {
    if let Some(check) = parse_plain_check(&words) {
        return Ok(Args { command: None, check });
    }
    let mut command = Args::command();
    let words = words::arrange(&command, words, |word| Path::new(word).exists());
    if short_help::is_wanted(&words) {
        command = short_help::shorten(command);
    }
    let mut matches = command.try_get_matches_from_mut(words)?;
    Args::from_arg_matches_mut(&mut matches).map_err(|e| e.format(&mut command))
}

/// The usual run names no command. Setting up the options of all the others would take as long as checking a small cluster.
fn parse_plain_check(words: &[OsString]) -> Option<CheckArgs> {
    if words.iter().any(|word| word.to_str().is_none_or(CliCommand::has_subcommand)) {
        return None;
    }
    let mut matches =
        CheckArgs::augment_args(clap::Command::new("kraftlint")).try_get_matches_from(words).ok()?;
    CheckArgs::from_arg_matches_mut(&mut matches).ok()
}

fn fail(failure: &CommandError) -> ExitCode {
    note(&format!("kraftlint: {failure}"));
    ExitCode::from(2)
}

/// Writes one line to standard error, if that is open.
fn note(line: &str) {
    // Build servers read commands from there too.
    _ = writeln!(io::stderr(), "{}", tame(line, OutputAudience::People));
}

/// clap's paragraph as one line.
fn argument_error(text: &str) -> String {
    // clap would suggest `--ignore`, which switches a rule off.
    if text.contains("unexpected argument '--add-ignore") {
        return "only `check` has --add-ignore; to accept a change, use it with --since or --before, and with --select RULE".to_owned();
    }
    if text.contains("unexpected argument '--exit-zero'") {
        return "there is no option --exit-zero; to exit with 0 despite findings, use `--fail-on never`"
            .to_owned();
    }
    if let Some(option) =
        ["-v", "--verbose"].iter().find(|one| text.contains(&format!("unexpected argument '{one}'")))
    {
        return format!(
            "there is no option {option}; --hints shows all findings, and --show-files lists what was read"
        );
    }
    if text.contains("unexpected argument '--dry-run'") {
        return "there is no option --dry-run; --diff shows the fixes without applying them".to_owned();
    }
    for format in ["json", "sarif", "junit", "checkstyle", "markdown", "html"] {
        if text.contains(&format!("unexpected argument '--{format}'")) {
            return format!("there is no option --{format}; use `--format {format}`");
        }
    }

    let mut lines = text.lines().map(str::trim).filter(|l| !l.is_empty());
    let mut out = lines.next().unwrap_or("").trim_start_matches("error: ").to_owned();
    for line in lines.take_while(|l| !l.starts_with("Usage:") && !l.starts_with("For more")) {
        out.push_str(if line.starts_with("tip:") || line.starts_with('[') { "; " } else { " " });
        out.push_str(line.trim_start_matches("tip: "));
    }
    out
}

fn run(args: Args) -> Result<Outcome, CommandError> {
    match args.command {
        None => {
            words::check_paths(&args.check)?;
            check::run(&args.check)
        }
        Some(CliCommand::Check(check)) => check::run(&check),
        Some(CliCommand::Changes(args)) => changes::run(&args),
        Some(CliCommand::Show(show)) => show::run(&show),
        Some(CliCommand::State(args)) => state::run(&args),
        Some(CliCommand::Graph(args)) => graph::run(&args),
        Some(CliCommand::Baseline(command)) => baseline::run(&command),
        Some(CliCommand::Init(args)) => init::run(&args),
        Some(CliCommand::Explain(args)) => explain::run(&args),
        Some(CliCommand::Upgrade(args)) => upgrade::run(&args),
        Some(CliCommand::Lsp(args)) => lsp::run(args.render),
        Some(CliCommand::Rules(list)) => print(|out| match list.format {
            TextOrJson::Text if io::stdout().is_terminal() => {
                rules::fitted_table(&check::options(list.color.wanted(), false), out)
            }
            TextOrJson::Text => rules::table(list.color.wanted(), out),
            TextOrJson::Json => rules::json(out),
        }),
        Some(CliCommand::Completions(args)) => {
            write::stdout(&completions::run(&args))?;
            Ok(Outcome::Clean)
        }
        Some(CliCommand::Man(man)) => {
            let mut kraftlint = Args::command();
            kraftlint.build();
            let command = words::command(&kraftlint, &man.command)?.clone();
            print(|out| clap_mangen::Man::new(command).render(out))
        }
        Some(CliCommand::Example(args)) => example::run(&args),
        Some(CliCommand::Help(args)) => {
            let mut kraftlint = Args::command();
            kraftlint.build();
            // What is printed depends on the terminal, as with --help.
            let help = words::command(&kraftlint, &args.command)?.clone().render_help();
            print(|out| {
                if ColorArgs::Auto.wanted() { write!(out, "{}", help.ansi()) } else { write!(out, "{help}") }
            })
        }
        Some(CliCommand::Version) => print(|out| write!(out, "{}", Args::command().render_long_version())),
    }
}

/// Lets `write` fill standard output.
fn print(write: impl FnOnce(&mut dyn io::Write) -> io::Result<()>) -> Result<Outcome, CommandError> {
    let mut text = Vec::new();
    write(&mut text).map_err(|e| CommandError(format!("cannot write the output: {e}")))?;
    self::write::stdout(&text)?;
    Ok(Outcome::Clean)
}

/// `, did you mean …?` with the rule whose name is most like `name`.
fn nearest_rule(name: &str) -> String {
    match Code::nearest(name) {
        Some(near) => format!(", did you mean `{near}`?"),
        None => "; `kraftlint rules` lists them".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arguments_fail_in_one_line() {
        let line = |args: &[&str]| match parse(args.iter().map(OsString::from).collect()) {
            Err(e) => argument_error(&e.render().to_string()),
            Ok(_) => String::new(),
        };
        assert!(!line(&["kraftlint", "--formt", "json"]).contains('\n'));
        assert!(line(&["kraftlint", "--format", "jsn"]).starts_with("invalid value 'jsn' for '--format"));
        assert_eq!(line(&["kraftlint", "--unsafe-fixes"]).lines().count(), 1);
    }
}
