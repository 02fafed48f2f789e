//! What the words of the command line mean where clap alone would not know: options before a command, paths that are called like
//! one, and commands with a typing error.

use std::ffi::{OsStr, OsString};
use std::path::Path;

use clap::{Arg, Command, CommandFactory as _};

use super::args::{Args, CheckArgs};
use super::{CommandError, explain, invocation, stdin};
use crate::output::plain;
use kraftlint_checks::diagnostic::code::nearest;

/// Commands that the first release did not have. There these words were paths, so a path of that name still wins.
const LATER: [&str; 7] = ["changes", "example", "graph", "help", "lsp", "state", "version"];

/// Editors start the server in any folder, so with this option `lsp` is always the command.
const ONLY_COMMAND: &str = "--stdio";

/// Hooks run in any repository too, so with one of these after it, a first word `changes` is always the command.
const COMPARING: [&str; 2] = ["--since", "--before"];

/// Names that other tools have for a command or option.
const SYNONYMS: [(&str, &str); 5] =
    [("lint", "check"), ("run", "check"), ("list", "rules"), ("fix", "--fix"), ("diff", "--diff")];

/// Puts the command first, where clap looks for it: `--isolated show DIR` is `show --isolated DIR`.
pub(super) fn arrange(
    kraftlint: &Command,
    mut words: Vec<OsString>,
    exists: impl Fn(&OsStr) -> bool,
) -> Vec<OsString> {
    let (mut command, mut sorted, mut from) = (kraftlint, 1, 1);
    while command.has_subcommands()
        && let Some(at) = first_value(kraftlint, &words, from)
        && let Some(word) = words.get(at).cloned()
        && let Some(inner) = command.find_subcommand(&word)
    {
        let is_first = at == 1;
        let has = |option: &str| {
            words.iter().any(|word| word.to_str().and_then(|w| w.split('=').next()) == Some(option))
        };
        let compares = is_first && word == "changes" && COMPARING.into_iter().any(has);
        // As a path, `state` would add nothing to `.`.
        let saves = is_first && word == "state" && words.get(2).is_some_and(|next| next == ".");
        let may_be_path = !has(ONLY_COMMAND) && !compares && !saves;
        let is_newer = LATER.iter().any(|later| word == *later);
        if sorted == 1 && may_be_path && (!is_first || is_newer) && exists(&word) {
            if is_first {
                words.insert(1, "check".into());
            }
            break;
        }
        words.remove(at);
        words.insert(sorted, word);
        (command, sorted, from) = (inner, sorted + 1, at + 1);
    }
    words
}

/// The place of the first word from `from` on that is neither an option nor the value of one. `None` if clap should see the
/// words as they are.
fn first_value(kraftlint: &Command, words: &[OsString], from: usize) -> Option<usize> {
    let mut at = from;
    loop {
        let word = words.get(at)?.to_str()?;
        let takes_next = match (word.strip_prefix("--"), word.strip_prefix('-')) {
            (Some("" | "version"), _) => return None,
            // clap adds it later.
            (Some("help"), _) => false,
            (Some(long), _) => {
                let name = long.split('=').next()?;
                takes_value(option(kraftlint, &|arg| arg.get_long() == Some(name))?) && !long.contains('=')
            }
            (None, Some(letters)) if !letters.is_empty() => shorts_take_next(kraftlint, letters)?,
            _ => return Some(at),
        };
        at += 1 + usize::from(takes_next);
    }
}

/// Is the value of the last of these short options the next word? `-qf FILE`, but not `-fFILE`.
fn shorts_take_next(kraftlint: &Command, letters: &str) -> Option<bool> {
    for (at, letter) in letters.char_indices() {
        match letter {
            'V' => return None,
            'h' => continue,
            _ => {}
        }
        if takes_value(option(kraftlint, &|arg| arg.get_short() == Some(letter))?) {
            return Some(at + letter.len_utf8() == letters.len());
        }
    }
    Some(false)
}

/// The option of any command that `is` it.
pub(super) fn option<'c>(command: &'c Command, is: &dyn Fn(&Arg) -> bool) -> Option<&'c Arg> {
    let own = command.get_arguments().find(|arg| is(arg));
    own.or_else(|| command.get_subcommands().find_map(|inner| option(inner, is)))
}

/// Is its value the next word?
pub(super) fn takes_value(arg: &Arg) -> bool {
    arg.get_action().takes_values() && !arg.is_require_equals_set()
}

/// An error if the first path does not exist and was probably meant as a command.
pub(super) fn check_paths(args: &CheckArgs) -> Result<(), CommandError> {
    let Some((word, rest)) = args.reading.paths.split_first() else { return Ok(()) };
    if word.contains(['/', '\\']) || word == stdin::PATH || Path::new(word).exists() {
        return Ok(());
    }
    let Some(meant) = meant(&Args::command(), word) else { return Ok(()) };
    // `rules` only lists them, whereas ruff's `rule CODE` explains one.
    let meant = if meant == "rules" && rest.first().is_some_and(|name| explain::knows(name)) {
        "explain"
    } else {
        &meant
    };

    let command = invocation::of_check(args).with_paths(rest).command(&Vec::from_iter(meant.split(' ')));
    Err(CommandError(format!("{word}: it does not exist; did you mean {command}?")))
}

/// The command that `word` was probably meant to be, as it is to be typed.
fn meant(kraftlint: &Command, word: &str) -> Option<String> {
    let synonym = SYNONYMS.iter().find(|(synonym, _)| word == *synonym);
    synonym
        .map(|(_, meant)| (*meant).to_owned())
        .or_else(|| explain::knows(word).then(|| format!("explain {}", plain(word))))
        .or_else(|| nearest(word, kraftlint.get_subcommands().map(Command::get_name)).map(str::to_owned))
}

/// The command that `names` lead to.
pub(super) fn command<'c>(kraftlint: &'c Command, names: &[String]) -> Result<&'c Command, CommandError> {
    names.iter().try_fold(kraftlint, |command, name| {
        command.find_subcommand(name).ok_or_else(|| {
            let near = meant(command, name).map(|meant| match meant.strip_prefix("explain ") {
                Some(_) => format!("; did you mean `kraftlint {meant}`?"),
                None => format!("; did you mean `{meant}`?"),
            });
            CommandError(format!(
                "there is no command `{}`{}",
                plain(&names.join(" ")),
                near.unwrap_or_default()
            ))
        })
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_command_comes_first() {
        let kraftlint = Args::command();
        let arranged = |line: &str| {
            let words = line.split(' ').map(OsString::from).collect();
            let there = |word: &OsStr| word == "upgrade" || word == "help" || word == "host1";
            let words = arrange(&kraftlint, words, there);
            words.into_iter().map(|w| w.into_string().unwrap()).collect::<Vec<_>>().join(" ")
        };
        for (line, expected) in [
            ("k --isolated show DIR", "k show --isolated DIR"),
            ("k --kafka-version 4.0 show DIR", "k show --kafka-version 4.0 DIR"),
            ("k --kafka-version=4.0 -f show rules", "k rules --kafka-version=4.0 -f show"),
            ("k -qf a.yml --to 4.0 show", "k show -qf a.yml --to 4.0"),
            ("k -fa.yml baseline --strict create", "k baseline create -fa.yml --strict"),
            ("k --add-ignore check", "k check --add-ignore"),
            ("k --help show", "k show --help"),
            ("k -h baseline create", "k baseline create -h"),
            // A path.
            ("k --isolated upgrade", "k --isolated upgrade"),
            ("k --isolated host1 show", "k --isolated host1 show"),
            ("k --isolated -- show", "k --isolated -- show"),
            ("k help", "k check help"),
            // As it was.
            ("k upgrade --to 4.0", "k upgrade --to 4.0"),
            ("k show baseline create", "k show baseline create"),
            ("k example --isolated", "k example --isolated"),
            ("k --version show", "k --version show"),
            ("k --isolatd show", "k --isolatd show"),
            ("k - show", "k - show"),
            ("k", "k"),
        ] {
            assert_eq!(arranged(line), expected, "{line}");
        }
    }
}
