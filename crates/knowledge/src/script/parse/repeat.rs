//! Repeats the commands in loops, so that the variables in them have values.
//!
//! The parser goes back to the start of a loop for each further item. It only does so if the
//! [`crate::script::ShellOptions`] asks for it, because most questions need each command once.

use super::branch::OpenConditional;
use super::loop_input::LoopInput;
use super::state::ShellScopeKind;
use super::word::WordBuilder;
use super::{Parser, numbers};
use crate::script::effect::{FileEffect, effects};
use crate::script::{CommandInput, ShellWord};
use kraftlint_reading::text::{Holes as _, Slice, Text, VariableReference};

/// What the parser has to repeat.
#[derive(Default)]
pub(super) struct PendingRepeats {
    pub(super) choices: Vec<OpenConditional>,
    rounds: Vec<Round>,
    reads: Vec<Read>,
    /// The functions whose end is not reached yet: the name, the start of the body, and the number of its first command.
    pub(super) open: Vec<(String, usize, usize)>,
    /// `<<< TEXT` of the current command.
    pub(super) here_string: Option<Text>,
    /// The result of the last `[[ … ]]`, if it is a known match with `=~`.
    pub(super) has_matched: Option<bool>,
    /// Of `&&` and `||`, the first came last.
    pub(super) was_and: bool,
    /// The last command had a `!` before it.
    pub(super) was_negated: bool,
    /// The last `for` came behind a `|`.
    pub(super) is_piped: bool,
    /// The words are in the condition of a `while`.
    pub(super) in_condition: bool,
    /// The variables that this `while` reads.
    pub(super) listing: Option<LoopInput>,
    /// For each open loop whose input was read first: how many blocks are open in it, and the length of that input behind `done`.
    pub(super) read_ahead: Vec<(usize, usize)>,
}

/// A loop with known items.
struct Round {
    /// How many scopes are open in it.
    depth: usize,
    start: usize,
    /// The variables that it sets.
    names: Vec<String>,
    /// Their values in the rounds to come; the next ones are the last.
    left: Vec<Vec<Text>>,
    /// It has a shell of its own, so what it sets is lost.
    is_apart: bool,
}

/// `while IFS=: read -r a b; do … done <<EOF`, whose lines only follow behind it.
struct Read {
    depth: usize,
    start: usize,
    first_command: usize,
    fields: Fields,
}

/// The variables of a `read`, and the signs between their values; `None` for blanks.
struct Fields {
    names: Vec<String>,
    signs: Option<String>,
}

impl Fields {
    fn of(words: &[ShellWord], assignments: &[(Text, ShellWord, bool)]) -> Option<Fields> {
        let (first, rest) = words.split_first()?;
        let is_option = |word: &&ShellWord| word.text.as_str().starts_with('-');
        // Other options take a value.
        let is_plain = rest.iter().filter(is_option).all(|option| option.text.as_str() == "-r");
        let names: Vec<String> =
            rest.iter().filter(|w| !is_option(w)).map(|w| w.text.as_str().to_owned()).collect();
        let signs = assignments.iter().find(|(name, ..)| name.as_str() == "IFS");
        let signs = signs.map(|(_, signs, _)| signs.text.as_str().to_owned());
        (first.text.as_str() == "read" && is_plain && !names.is_empty()).then_some(Fields { names, signs })
    }

    /// The value of each variable. The last one gets the rest.
    fn split(&self, line: &Text) -> Vec<Text> {
        let is_sign = |c: char| self.signs.as_ref().map_or(c.is_whitespace(), |signs| signs.contains(c));
        let (mut rest, mut values) = (line.slice().trim(), Vec::new());
        for i in 1..=self.names.len() {
            let text = rest.as_str();
            let is_last = i == self.names.len();
            // The last one only loses a sign that has nothing behind it.
            let end = text.find(is_sign).filter(|at| !is_last || at + 1 == text.len()).unwrap_or(text.len());
            values.push(rest.range(0..end).to_text());
            let behind = text.get(end..).and_then(|behind| behind.chars().next()).map_or(0, char::len_utf8);
            rest = rest.range(end + behind..text.len());
            if self.signs.is_none() {
                rest = rest.trim();
            }
        }
        values
    }
}

impl Parser<'_, '_, '_> {
    /// The commands of a `for` begin here. With unknown items, they are read once.
    pub(super) fn begins_for(&mut self, words: &[ShellWord]) {
        let [name, is_in, items @ ..] = words else { return };
        if !self.state.repeats() || is_in.text.as_str() != "in" {
            return;
        }
        if items.is_empty() {
            return self.state.decide(Some(false));
        }
        let items: Vec<Text> = items.iter().flat_map(|word| numbers::items(&word.text)).collect();
        if !items.iter().all(|item| item.known().is_some_and(|text| !text.contains(['*', '?', '[', '{']))) {
            return;
        }
        let left = items.into_iter().rev().map(|item| vec![item]).collect();
        self.begins(Round {
            depth: self.state.scopes.len(),
            start: self.at,
            names: vec![name.text.as_str().to_owned()],
            left,
            is_apart: self.repeats.is_piped,
        });
    }

    fn begins(&mut self, round: Round) {
        if !round.left.is_empty() {
            self.repeats.rounds.push(round);
            self.next_round();
        }
    }

    /// Starts the next round of the innermost loop. False if there is none.
    fn next_round(&mut self) -> bool {
        let depth = self.state.scopes.len();
        let Some(round) = self.repeats.rounds.last_mut().filter(|round| round.depth == depth) else {
            return false;
        };
        let Some(values) = round.left.pop() else {
            self.repeats.rounds.pop();
            return false;
        };
        if !self.state.spend(self.at.abs_diff(round.start)) {
            self.repeats.rounds.pop();
            self.state.doubt();
            return false;
        }

        self.state.close();
        // Without values, it stands for any number of rounds.
        self.state.open(if values.is_empty() { ShellScopeKind::Loop } else { ShellScopeKind::Round });
        if let Some(scope) = self.state.scopes.last_mut() {
            scope.runs = !values.is_empty() && !round.is_apart || scope.is_dead;
        }
        for (name, value) in round.names.iter().zip(&values) {
            self.state.set(name, Some((value, false)), false);
        }
        self.at = round.start;
        true
    }

    /// `do`
    pub(super) fn begins_body(&mut self) {
        self.repeats.in_condition = false;
        if let Some(listing) = self.repeats.listing.take() {
            self.begins_listing(&listing);
        }
        let (depth, commands) = (self.state.scopes.len(), self.state.script.commands.len());
        if let Some(read) =
            self.repeats.reads.last_mut().filter(|read| read.depth == depth && read.start == 0)
        {
            (read.start, read.first_command) = (self.at, commands);
        }
    }

    /// The commands of a `while read` begin here, whose lines are known.
    fn begins_listing(&mut self, listing: &LoopInput) {
        // Without -r, `read` removes backslashes.
        if !self.only_reads() || listing.lines.iter().any(|line| line.as_str().contains('\\')) {
            return;
        }
        let depth = self.state.scopes.len();
        let Some(Read { fields, .. }) = self.repeats.reads.pop_if(|read| read.depth == depth) else { return };
        // The rounds stand for the `read`, which would seem to be a command that may not run.
        if let Some(scope) = self.state.scopes.last() {
            self.state.script.commands.truncate(scope.first_command);
        }
        if listing.lines.is_empty() {
            return self.state.decide(Some(false));
        }
        let left = listing.lines.iter().rev().map(|line| fields.split(line)).collect();
        self.begins(Round { depth, start: self.at, names: fields.names, left, is_apart: listing.is_piped });
    }

    /// Is the condition of the loop `read …` or `read … || [ -n "$line" ]`, so that it takes every line?
    fn only_reads(&self) -> bool {
        let first = self.state.scopes.last().map_or(0, |scope| scope.first_command);
        let read = match self.state.script.commands.get(first..) {
            Some([read]) => read,
            Some([read, test]) if !self.repeats.was_and && test.has_word("-n") => read,
            _ => return false,
        };
        !self.repeats.was_negated && matches!(read.input, None | Some(CommandInput::Pipe))
    }

    /// `done`: goes back if there is another round.
    pub(super) fn goes_back(&mut self) -> bool {
        if self.state.top() == Some(ShellScopeKind::Round) && self.ends_apart() {
            self.state.doubt();
        }
        let depth = self.state.scopes.len();
        let Some(read) = self.repeats.reads.pop_if(|read| read.depth == depth) else {
            return self.next_round();
        };
        // With several of them in one condition, or without `do`, it is unclear which line is whose.
        let count = self.repeats.reads.len();
        self.repeats.reads.retain(|other| other.depth < depth);
        if read.start == 0 || self.repeats.reads.len() < count {
            return false;
        }
        let behind = self.at + "done".len();
        let values: Vec<Vec<Text>> =
            self.lines(behind).iter().rev().map(|line| read.fields.split(line)).collect();
        if values.is_empty() {
            return false;
        }
        // They had no values yet.
        self.state.script.commands.truncate(read.first_command);
        self.begins(Round {
            depth,
            start: read.start,
            names: read.fields.names,
            left: values,
            is_apart: true,
        });
        true
    }

    /// The lines of the here-document that the line at `at` announces.
    fn lines(&self, at: usize) -> Vec<Text> {
        let rest = self.source.range(at..self.source.as_str().len());
        let mut lines = rest.split(b'\n');
        let end = lines.next().and_then(|line| {
            let (_, word) = line.as_str().split_once("<<").filter(|(_, word)| !word.starts_with('<'))?;
            Some(
                word.trim_start_matches('-')
                    .trim()
                    .split([' ', '|', ';', '>'])
                    .next()?
                    .trim_matches(['"', '\''])
                    .to_owned(),
            )
        });
        let Some(end) = end else { return Vec::new() };
        let is_data = |line: &str| !line.is_empty() && !line.starts_with('#');
        let inside = lines.map(|line| line.trim()).take_while(|line| line.as_str() != end);
        let plain = |line: Slice<'_>| (!line.as_str().contains(['$', '`', '\\'])).then(|| line.to_text());
        inside.filter(|line| is_data(line.as_str())).map(plain).collect::<Option<_>>().unwrap_or_default()
    }

    /// `read a b`: from the text behind `<<<`, or in a condition from lines that follow later.
    pub(super) fn reads(
        &mut self,
        words: &[ShellWord],
        assignments: &[(Text, ShellWord, bool)],
    ) -> Vec<(String, Text)> {
        let here_string = self.repeats.here_string.take();
        let has_signs = |fields: &Fields| {
            fields.signs.as_ref().map_or(self.state.separators.is_empty(), |signs| !signs.has_hole())
        };
        let Some(fields) =
            Fields::of(words, assignments).filter(|fields| self.state.repeats() && has_signs(fields))
        else {
            return Vec::new();
        };
        if let Some(line) =
            here_string.filter(|line| line.known().is_some_and(|line| !line.contains(['\\', '\n'])))
        {
            let values = fields.split(&line);
            return fields.names.into_iter().zip(values).collect();
        }
        if self.repeats.in_condition && self.state.top() == Some(ShellScopeKind::Loop) {
            let depth = self.state.scopes.len();
            self.repeats.reads.push(Read { depth, start: 0, first_command: 0, fields });
        }
        Vec::new()
    }

    /// The loops in scope number `at` have no further rounds.
    pub(super) fn ends_rounds(&mut self, at: usize) {
        self.repeats.rounds.iter_mut().filter(|round| round.depth > at).for_each(|round| round.left.clear());
    }

    /// It is unknown for which of their items these loops run to the end.
    pub(super) fn may_end_rounds(&mut self, at: usize) {
        let first = self.state.scopes.get(at).map_or(0, |scope| scope.first_command);
        let so_far = self.state.script.commands.get(first..).unwrap_or_default();
        let has_written = so_far.iter().any(|command| effects(command).iter().any(FileEffect::is_evident));
        self.state.spend(so_far.len());
        for round in self.repeats.rounds.iter_mut().filter(|round| round.depth > at) {
            // The other rounds may write something else.
            round.left.truncate(usize::from(has_written || self.state.files.is_some()));
            round.left.iter_mut().for_each(Vec::clear);
            round.names.iter().for_each(|name| self.state.set(name, None, false));
        }
    }

    /// Evaluates `$(echo "$t" | cut -d: -f1)`, if commands are repeated.
    pub(super) fn cut_field(&mut self, start: usize, draft: &mut WordBuilder) -> bool {
        if !self.state.repeats() {
            return false;
        }

        let text = self.rest();
        // A longer substitution is not a simple `cut`.
        let end = text.bytes().take(200).position(|b| b == b')');
        let inside = end.and_then(|end| text.get(..end)?.strip_prefix("$(echo ")?.split_once('|'));
        let Some((variable, command)) = inside else { return false };
        if !command.trim_start().starts_with("cut ") {
            return false;
        }

        let name = variable.trim().trim_matches('"').trim_start_matches('$').trim_matches(['{', '}']);
        let Some(value) = self.state.variable(name).map(|variable| variable.text.clone()) else {
            return false;
        };
        let Some(part) = numbers::field(command, value.as_str()) else { return false };
        if value.slice().range(0..part.end).has_hole() {
            return false;
        }

        self.at += "$(echo ".len() + variable.len() + 1 + command.len() + 1;
        self.several(start, name, &[value.slice().range(part).to_text()], draft);
        true
    }

    /// Inserts texts, each but the first as a word of its own.
    pub(super) fn several(&mut self, start: usize, name: &str, texts: &[Text], draft: &mut WordBuilder) {
        let usage = VariableReference { span: self.span(start, self.at), name: name.into() };
        // An empty list is no word at all.
        draft.quoted &= !texts.is_empty();
        for (i, text) in texts.iter().enumerate() {
            if i > 0 && !self.quoting.is_argument {
                // `IFS` decides what comes between them.
                match self.state.separators.is_empty() {
                    true => draft.text.push_decoded(" ", usage.span),
                    false => draft.text.push_hole(usage.span),
                }
            } else if i > 0 {
                let next = WordBuilder { text: Text::at(usage.span), start, random: false, quoted: true };
                let done = std::mem::replace(draft, next);
                self.end_word(done);
            }
            self.insert(start, text, false, usage.clone(), draft);
        }
    }

    /// The items of `NAME=(a b)`.
    pub(super) fn items(mut self) -> Vec<Text> {
        while let Some(c) = self.next() {
            match c {
                '#' => self.at += self.rest().find('\n').unwrap_or(self.rest().len()),
                c if c.is_whitespace() || "();&|<>".contains(c) => self.at += c.len_utf8(),
                _ => {
                    let draft = self.draft(true);
                    self.end_word(draft);
                }
            }
        }
        self.words.into_iter().map(|word| word.text).collect()
    }
}
