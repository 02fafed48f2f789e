//! Reads the commands in `$(…)`, and computes what they print if commands are repeated: `$(hostname | cut -d- -f2)`, `$(dirname "$0")`.

use super::state::{ShellScopeKind, ShellState};
use super::word::WordBuilder;
use super::{Head, Parser, numbers};
use crate::script::sed::COST_PER_PATTERN;
use crate::script::{Command, CommandInput, Output, arithmetic, filter, print, programs};
use kraftlint_reading::source::{Span, path};
use kraftlint_reading::text::{Slice, Text, VariableReference};
use std::ops::Range;

/// A substitution with more bytes than this is not treated as a simple `echo … | cut …`.
const MAX_CUT_LENGTH: usize = 200;

impl Parser<'_, '_, '_> {
    /// Reads the commands of a substitution, which begin at `offset` in `source`. Returns where they end.
    pub(super) fn read_substituted_commands(
        &mut self,
        source: Slice<'_>,
        offset: usize,
        end: Option<char>,
    ) -> usize {
        let state = &mut *self.state;
        let outer_scope = std::mem::replace(&mut state.substitution_scope, state.scopes.len());
        let outer_hosts = std::mem::replace(&mut state.substitution_hosts, state.hosts.len());
        state.substitution_depth += 1;
        let mut inner = Parser { offset, ..Parser::new(source, state, self.depth + 1) };
        inner.read_list(ShellScopeKind::Subshell, end);
        let end = inner.offset;
        state.substitution_depth -= 1;
        state.substitution_scope = outer_scope;
        state.substitution_hosts = outer_hosts;
        end
    }

    /// Inserts the output of the substitution that begins at `start` and has just been read. Its first command has the index `first`.
    pub(super) fn insert_output(&mut self, start: usize, first: usize, builder: &mut WordBuilder) {
        let span = self.span(start, self.offset);
        let Some(text) = self.state.output_since(first, span).or_else(|| self.listed_items(first, span))
        else {
            builder.is_random |= self.state.generates_cluster_id(first);
            return builder.text.push_hole(span);
        };

        // The text replaces the commands, unless they also do something else.
        let commands = &mut self.state.script.commands;
        // `mktemp` also creates a file.
        let only_prints = |command: &Command| {
            command.printed.is_some() && command.writes.is_empty() && command.program() != "mktemp"
        };
        if commands.iter().skip(first).all(only_prints) {
            commands.truncate(first);
        }
        let written = self.source.as_str().get(start..self.offset - 1).unwrap_or_default();
        let name = written.trim_start_matches(['$', '(', '`']).split('|').next().unwrap_or_default().trim();
        self.insert_text(start, &text, VariableReference { span, name: name.into() }, builder);
    }

    /// Reads and evaluates `$(echo "$t" | cut -d: -f1)`, if commands are repeated. Returns `false` for any other substitution.
    pub(super) fn read_cut_substitution(&mut self, start: usize, builder: &mut WordBuilder) -> bool {
        if !self.state.is_unrolling() {
            return false;
        }

        let text = self.rest();
        let end = text.bytes().take(MAX_CUT_LENGTH).position(|b| b == b')');
        let inside = end.and_then(|end| text.get(..end)?.strip_prefix("$(echo ")?.split_once('|'));
        let Some((variable, command)) = inside else { return false };
        if !command.trim_start().starts_with("cut ") {
            return false;
        }

        let name = variable.trim().trim_matches('"').trim_start_matches('$').trim_matches(['{', '}']);
        let Some(value) = self.state.variable(name).map(|variable| variable.text.clone()) else {
            return false;
        };
        let Some(part) = cut_range(command, value.as_str()) else { return false };
        // An unknown part may contain the separator, which would shift the fields.
        if value.slice().range(0..part.end).has_hole() {
            return false;
        }

        self.offset += "$(echo ".len() + variable.len() + "|".len() + command.len() + ")".len();
        self.insert_words(start, name, &[value.slice().range(part).to_text()], builder);
        true
    }

    /// Returns the output of a substitution that lists variables for a loop, as in `for name in $(env | cut -d= -f1)`.
    fn listed_items(&mut self, first: usize, place: Span) -> Option<Text> {
        if self.head != Some(Head::For) || !self.quoting.splits() {
            return None;
        }
        let mut text = Text::empty_at(place);
        for line in self.state.listed_variables(first, Output::Inherited)? {
            text.push(line.slice());
            text.push_decoded("\n", place);
        }
        Some(text)
    }
}

impl ShellState<'_> {
    /// Returns `true` if a command from the index `first` on runs `random-uuid`.
    pub(super) fn generates_cluster_id(&self, first: usize) -> bool {
        self.script.commands.iter().skip(first).any(|command| command.has_word("random-uuid"))
    }

    /// Returns the span for a text computed from `value`. A key that is derived from the name of an environment variable points at
    /// that name, where the user can change it.
    pub(super) fn place_of_result(&self, value: &Text, computed_at: Span) -> Span {
        let start = value.slice().range(0..1).span();
        self.initial_names
            .iter()
            .filter(|name| name.as_str() != "HOSTNAME")
            .map(Text::span)
            .find(|name| name.contains(start))
            .unwrap_or(computed_at)
    }

    /// Returns what the substitution with the commands from the index `first` on prints, without trailing newlines.
    fn output_since(&self, first: usize, place: Span) -> Option<Text> {
        // `$(< FILE)` has no command.
        let commands =
            self.script.commands.get(first..).filter(|all| self.is_unrolling() && !all.is_empty())?;
        let mut text = Text::empty_at(place);
        for command in commands.iter().filter(|command| command.substitutions == self.substitution_depth + 1)
        {
            // `>&1` writes to the substitution, too.
            let is_captured =
                command.output == Output::Inherited || command.writes.iter().any(|file| file.as_str() == "1");
            if !is_captured || command.only_starts_commands || programs::is_silent(command) {
                continue;
            }
            let printed = command.printed.as_ref()?;
            match printed.known_str() {
                // A text that the command has computed points at the whole substitution.
                Some(known) if printed.span() == command.span => text.push_decoded(known, place),
                _ => text.push(printed.slice()),
            }
        }
        Some(text.slice().range(0..text.as_str().trim_end_matches('\n').len()).to_text())
    }

    /// Returns what a command in a substitution prints, if that is known and the command certainly runs.
    pub(super) fn output_of(&mut self, command: &Command) -> Option<Text> {
        if self.substitution_depth == 0 || !self.is_unrolling() {
            return None;
        }
        // In `$(ssh host hostname)`, the command runs on another host.
        if self.substitution_hosts != self.hosts.len() || !self.is_certain_in(self.substitution_scope) {
            return None;
        }
        let words = Vec::from_iter(command.words.iter().map(|word| word.text.clone()));
        let input = match &command.input {
            Some(CommandInput::Pipe) => self.script.commands.last()?.printed.as_deref()?,
            Some(CommandInput::Text(text)) => text,
            Some(CommandInput::File(_)) => return None,
            None => {
                return self
                    .stored_output(&words, command.span)
                    .or_else(|| computed_output(&words, command.span));
            }
        };
        let result = filter::apply(&words, input.known_str()?)?;
        let output = match input.slice().split_once(b'=') {
            // The value of `NAME=value` keeps its own place.
            Some((_, value)) if value.as_str() == result => value.to_text(),
            _ => Text::decoded(result, self.place_of_result(input, command.span)),
        };
        if matches!(command.program(), "sed" | "grep") {
            self.charge_budget(COST_PER_PATTERN);
        }
        Some(output)
    }

    /// Returns the output of a command that prints the host name, a variable, a path or the content of a file.
    fn stored_output(&self, command: &[Text], place: Span) -> Option<Text> {
        let variable = |name: &str| Some(self.variable(name)?.text.clone());
        let mut line = match *command.iter().map(Text::known_str).collect::<Option<Vec<_>>>()? {
            ["hostname"] | ["cat", "/etc/hostname"] => variable("HOSTNAME")?,
            ["hostname", "-s"] => variable("HOSTNAME").filter(|name| !name.as_str().contains('.'))?,
            // A variable whose name is an absolute path holds the content of that file.
            ["cat", file] if file.starts_with('/') => variable(file)?,
            ["printenv", name] => self.variable(name).filter(|found| found.exported)?.text.clone(),
            // Any name will do, as long as no other file has it.
            ["mktemp"] if self.files.is_some() => {
                Text::decoded(format!("/tmp/tmp.{}", self.script.commands.len()), place)
            }
            ["pwd"] | ["pwd", "-P"] => variable("PWD")?,
            ["readlink", "-f", file] | ["realpath", file] if self.has_file(file) => {
                Text::decoded(self.path_of(file), place)
            }
            _ => return None,
        };
        line.push_decoded("\n", place);
        Some(line)
    }
}

/// Returns the output of a command that depends only on its arguments, such as `echo`, `seq` or `dirname`.
fn computed_output(command: &[Text], place: Span) -> Option<Text> {
    let words: Vec<&str> = command.iter().map(Text::known_str).collect::<Option<_>>()?;
    // The shell may replace these with names of files, or with several words.
    if words.iter().any(|word| word.contains(['*', '?', '[', '{', '~'])) {
        return None;
    }
    let arguments = Vec::from_iter(command.iter().skip(1));
    let sequence = |first, last| {
        Some(Vec::from_iter(numbers::number_range(first, last)?.map(|n| n.to_string())).join("\n"))
    };
    let line = match *words {
        ["echo", ..] => return print::echo(&arguments, place),
        ["printf", ..] => return print::printf(&arguments, place),
        ["seq", last] => sequence("1", last)?,
        ["seq", first, last] => sequence(first, last)?,
        ["expr", left, sign @ ("+" | "-"), right] => {
            let (left, right) = (left.parse::<u32>().ok()?, right.parse::<u32>().ok()?);
            arithmetic::evaluate(&format!("{left}{sign}{right}"), &|_| None)?.to_string()
        }
        ["dirname", file] | ["dirname", "--", file] if !file.ends_with('/') => match file.rsplit_once('/') {
            Some(("", _)) => "/".to_owned(),
            Some((folder, _)) => folder.to_owned(),
            None => ".".to_owned(),
        },
        ["basename", file] if !file.ends_with('/') => path::file_name(file).to_owned(),
        _ => return None,
    };
    Some(Text::decoded(line + "\n", place))
}

/// Returns the range of `text` that a command such as `cut -d: -f1` prints.
fn cut_range(command: &str, text: &str) -> Option<Range<usize>> {
    let option = |name: &str| Some(command.split_once(name)?.1.trim_start_matches([' ', '"', '\'']));
    let separator = option("-d")?.chars().next()?;
    let digits = option("-f")?;
    let number: usize = digits.split([' ', '"', '\'']).next()?.parse().ok()?;

    // Another command or option would change the result.
    let rest = command.replacen(separator, "", 1);
    if rest.contains(['|', ';', '&', '\\', '$']) || rest.matches('-').count() != 2 {
        return None;
    }

    let mut start = 0;
    for (i, part) in text.split(separator).enumerate() {
        if i + 1 == number {
            return Some(start..start + part.len());
        }
        start += part.len() + separator.len_utf8();
    }
    None
}

#[cfg(test)]
mod tests {
    use super::cut_range;

    #[test]
    fn cut_takes_one_field() {
        assert_eq!(cut_range("cut -d: -f2", "orders:3:1"), Some(7..8));
        assert_eq!(cut_range("cut -d: -f2 | tr a b", "orders:3:1"), None);
    }
}
