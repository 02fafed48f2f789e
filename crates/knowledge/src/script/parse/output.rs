//! What the commands in `$(…)` print, if commands are repeated: `$(hostname | cut -d- -f2)`, `$(dirname "$0")`.

use super::state::{ShellScopeKind, ShellState};
use super::word::WordBuilder;
use super::{Head, Parser, numbers};
use crate::script::sed::PER_PATTERN;
use crate::script::{Command, CommandInput, Output, arithmetic, filter, print, programs};
use kraftlint_reading::source::{Span, path};
use kraftlint_reading::text::{Slice, Text, VariableReference};

impl Parser<'_, '_, '_> {
    /// Reads the commands of a substitution, which begin at `at` in `source`. Returns where they end.
    pub(super) fn substituted(&mut self, source: Slice<'_>, at: usize, end: Option<char>) -> usize {
        let state = &mut *self.state;
        let outside = std::mem::replace(&mut state.substitution, (state.scopes.len(), state.hosts.len()));
        state.substitutions += 1;
        let mut inner = Parser { at, ..Parser::new(source, state, self.depth + 1) };
        inner.list(ShellScopeKind::Subshell, end);
        let end = inner.at;
        (state.substitutions, state.substitution) = (state.substitutions - 1, outside);
        end
    }

    /// Inserts the output of the substitution from `start` to here, whose first command has this number.
    pub(super) fn insert_output(&mut self, start: usize, first: usize, draft: &mut WordBuilder) {
        let span = self.span(start, self.at);
        let Some(text) = self.state.output_since(first, span).or_else(|| self.listed_items(first, span))
        else {
            draft.random |= self.state.has_drawn_id(first);
            return draft.text.push_hole(span);
        };

        let commands = &mut self.state.script.commands;
        let only_prints = |command: &Command| {
            command.printed.is_some() && command.writes.is_empty() && command.program() != "mktemp"
        };
        if commands.iter().skip(first).all(only_prints) {
            commands.truncate(first);
        }
        let written = self.source.as_str().get(start..self.at - 1).unwrap_or_default();
        let name = written.trim_start_matches(['$', '(', '`']).split('|').next().unwrap_or_default().trim();
        self.insert(start, &text, false, VariableReference { span, name: name.into() }, draft);
    }

    /// `for name in $(env | cut -d= -f1)`
    fn listed_items(&mut self, first: usize, place: Span) -> Option<Text> {
        if self.head != Some(Head::For) || !self.quoting.splits() {
            return None;
        }
        let mut text = Text::at(place);
        for line in self.state.listed(first, Output::Inherited)? {
            text.push(line.slice());
            text.push_decoded("\n", place);
        }
        Some(text)
    }
}

impl ShellState<'_> {
    /// Does a command from number `first` on generate a cluster id?
    pub(super) fn has_drawn_id(&self, first: usize) -> bool {
        self.script.commands.iter().skip(first).any(|command| command.has_word("random-uuid"))
    }

    /// Where to show what was computed from `value`. A key that is made from the name of a variable is changed there.
    pub(super) fn place_of_result(&self, value: &Text, computed_at: Span) -> Span {
        let start = value.slice().range(0..1).span();
        self.names
            .iter()
            .filter(|name| name.as_str() != "HOSTNAME")
            .map(Text::span)
            .find(|name| name.contains(start))
            .unwrap_or(computed_at)
    }

    fn output_since(&self, first: usize, place: Span) -> Option<Text> {
        // `$(< FILE)` has no command.
        let commands = self.script.commands.get(first..).filter(|all| self.repeats() && !all.is_empty())?;
        let mut text = Text::at(place);
        for command in commands.iter().filter(|command| command.substitutions == self.substitutions + 1) {
            let is_taken =
                command.output == Output::Inherited || command.writes.iter().any(|file| file.as_str() == "1");
            if !is_taken || command.delegates || programs::is_silent(command) {
                continue;
            }
            let printed = command.printed.as_ref()?;
            match printed.known() {
                Some(known) if printed.span() == command.span => text.push_decoded(known, place),
                _ => text.push(printed.slice()),
            }
        }
        Some(text.slice().range(0..text.as_str().trim_end_matches('\n').len()).to_text())
    }

    /// What a command in a substitution prints, if that is known and it certainly runs.
    pub(super) fn printed(&mut self, command: &Command) -> Option<Text> {
        if self.substitutions == 0 || !self.repeats() {
            return None;
        }
        let (scope, hosts) = self.substitution;
        if hosts != self.hosts.len() || !self.is_certain_in(scope) {
            return None;
        }
        let words = Vec::from_iter(command.words.iter().map(|word| word.text.clone()));
        let input = match &command.input {
            Some(CommandInput::Pipe) => self.script.commands.last()?.printed.as_deref()?,
            Some(CommandInput::Text(text)) => text,
            Some(CommandInput::File(_)) => return None,
            None => return self.stored(&words, command.span).or_else(|| computed(&words, command.span)),
        };
        let result = filter::apply(&words, input.known()?)?;
        let output = match input.slice().split_once(b'=') {
            // The value of `NAME=value` keeps its own place.
            Some((_, value)) if value.as_str() == result => value.to_text(),
            _ => Text::decoded(result, self.place_of_result(input, command.span)),
        };
        if matches!(command.program(), "sed" | "grep") {
            self.spend(PER_PATTERN);
        }
        Some(output)
    }

    /// The name of the host, a variable, a path or the content of a file, if the command prints that.
    fn stored(&self, command: &[Text], place: Span) -> Option<Text> {
        let variable = |name: &str| Some(self.variable(name)?.text.clone());
        let mut line = match *command.iter().map(Text::known).collect::<Option<Vec<_>>>()? {
            ["hostname"] | ["cat", "/etc/hostname"] => variable("HOSTNAME")?,
            ["hostname", "-s"] => variable("HOSTNAME").filter(|name| !name.as_str().contains('.'))?,
            ["cat", file] if file.starts_with('/') => variable(file)?,
            ["printenv", name] => self.variable(name).filter(|found| found.exported)?.text.clone(),
            // Any name will do that no other file has.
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

/// What a command makes of its arguments alone.
fn computed(command: &[Text], place: Span) -> Option<Text> {
    let words: Vec<&str> = command.iter().map(Text::known).collect::<Option<_>>()?;
    // The shell may replace these with names of files, or with several words.
    if words.iter().any(|word| word.contains(['*', '?', '[', '{', '~'])) {
        return None;
    }
    let arguments = Vec::from_iter(command.iter().skip(1));
    let sequence =
        |first, last| Some(Vec::from_iter(numbers::range(first, last)?.map(|n| n.to_string())).join("\n"));
    let line = match *words {
        ["echo", ..] => return print::echo(&arguments, place),
        ["printf", ..] => return print::printf(&arguments, place),
        ["seq", last] => sequence("1", last)?,
        ["seq", first, last] => sequence(first, last)?,
        ["expr", one, sign @ ("+" | "-"), other] => {
            let (one, other) = (one.parse::<u32>().ok()?, other.parse::<u32>().ok()?);
            arithmetic::evaluate(&format!("{one}{sign}{other}"), &|_| None)?.to_string()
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
