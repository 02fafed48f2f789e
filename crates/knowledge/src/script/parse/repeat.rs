//! Repeats the commands in loops, so that the variables in them have values.
//!
//! The parser goes back to the start of a loop for each further item. It only does so if the
//! [`crate::script::ShellOptions`] ask for it, because most callers need each command once.

use super::branch::OpenConditional;
use super::functions::OpenFunction;
use super::loop_input::{LoopInput, ReadAheadInput};
use super::read_fields::ReadFields;
use super::state::{ShellAssignment, ShellScopeKind};
use super::{Parser, numbers};
use crate::script::effect::{FileEffect, effects};
use crate::script::{CommandInput, ShellWord};
use kraftlint_reading::text::{Holes as _, Text};

/// The state that a parser needs to repeat commands.
#[derive(Default)]
pub(super) struct PendingRepeats {
    pub(super) conditionals: Vec<OpenConditional>,
    /// The open loops with known items, the innermost last.
    rounds: Vec<UnrolledLoop>,
    /// The open `while read` loops whose lines are not known yet.
    reads: Vec<ReadLoop>,
    /// The open function definitions, the innermost last.
    pub(super) functions: Vec<OpenFunction>,
    /// The text after `<<<` in the current command.
    pub(super) here_string: Option<Text>,
    /// The result of the last `[[ … ]]`, if it is a known match with `=~`.
    pub(super) has_matched: Option<bool>,
    /// Whether the last list operator was `&&` rather than `||`.
    pub(super) was_and: bool,
    /// Whether the last command followed a `!`.
    pub(super) was_negated: bool,
    /// Whether the last `for` followed a `|`.
    pub(super) is_piped: bool,
    /// Whether the condition of a `while` or `until` is being read.
    pub(super) in_condition: bool,
    /// The list of variables that the current `while` reads, until its `do`.
    pub(super) listing: Option<LoopInput>,
    pub(super) read_ahead: Vec<ReadAheadInput>,
}

/// A loop with known items.
struct UnrolledLoop {
    /// How many scopes are open in the loop, including its own.
    depth: usize,
    /// The offset at which each round begins.
    start: usize,
    /// The variables that the loop sets.
    names: Vec<String>,
    /// The values of `names` in each remaining round, in reverse order. A round without values stands for any number of rounds.
    remaining: Vec<Vec<Text>>,
    /// Whether the variables that the loop sets are lost after it, as in a subshell.
    is_forked: bool,
}

/// A loop such as `while IFS=: read -r a b; do … done <<EOF`, whose lines are only found after its body has been read.
struct ReadLoop {
    /// How many scopes are open in the loop, including its own.
    depth: usize,
    /// `None` before `do`.
    body: Option<LoopBody>,
    fields: ReadFields,
}

/// Where the body of a loop begins, in the text and among the commands.
struct LoopBody {
    start: usize,
    first_command: usize,
}

impl Parser<'_, '_, '_> {
    /// Begins the rounds of a `for` with these `words` after the keyword. With unknown items, the body is read once.
    pub(super) fn begin_for(&mut self, words: &[ShellWord]) {
        let [name, keyword, items @ ..] = words else { return };
        if !self.state.is_unrolling() || keyword.text.as_str() != "in" {
            return;
        }
        if items.is_empty() {
            return self.state.set_scope_runs(Some(false));
        }
        let items: Vec<Text> =
            items.iter().flat_map(|word| numbers::expand_brace_range(&word.text)).collect();
        // A pattern such as `*.properties` or `{a,b}` may expand to several items.
        let is_literal =
            |item: &Text| item.known_str().is_some_and(|text| !text.contains(['*', '?', '[', '{']));
        if !items.iter().all(is_literal) {
            return;
        }
        let remaining = items.into_iter().rev().map(|item| vec![item]).collect();
        self.begin_rounds(UnrolledLoop {
            depth: self.state.scopes.len(),
            start: self.offset,
            names: vec![name.text.as_str().to_owned()],
            remaining,
            is_forked: self.repetition.is_piped,
        });
    }

    /// Starts the first round of a loop, unless it has none.
    fn begin_rounds(&mut self, round: UnrolledLoop) {
        if !round.remaining.is_empty() {
            self.repetition.rounds.push(round);
            self.next_round();
        }
    }

    /// Starts the next round of the innermost loop: replaces its scope, sets its variables and goes back to its start.
    ///
    /// Returns `false` if there is no further round, or if the budget is used up.
    fn next_round(&mut self) -> bool {
        let depth = self.state.scopes.len();
        let Some(round) = self.repetition.rounds.last_mut().filter(|round| round.depth == depth) else {
            return false;
        };
        let Some(values) = round.remaining.pop() else {
            self.repetition.rounds.pop();
            return false;
        };
        if !self.state.charge_budget(self.offset.abs_diff(round.start)) {
            self.repetition.rounds.pop();
            self.state.mark_uncertain();
            return false;
        }

        self.state.close_scope();
        self.state.open_scope(if values.is_empty() { ShellScopeKind::Loop } else { ShellScopeKind::Round });
        if let Some(scope) = self.state.scopes.last_mut() {
            let keeps_variables = !values.is_empty() && !round.is_forked;
            scope.runs = keeps_variables || scope.is_unreachable;
        }
        for (name, value) in round.names.iter().zip(&values) {
            self.state.set_text(name, value);
        }
        self.offset = round.start;
        true
    }

    /// Begins the body of a loop, after its `do`.
    pub(super) fn begin_loop_body(&mut self) {
        self.repetition.in_condition = false;
        if let Some(listing) = self.repetition.listing.take() {
            self.begin_listing(&listing);
        }
        let (depth, commands) = (self.state.scopes.len(), self.state.script.commands.len());
        if let Some(read) =
            self.repetition.reads.last_mut().filter(|read| read.depth == depth && read.body.is_none())
        {
            read.body = Some(LoopBody { start: self.offset, first_command: commands });
        }
    }

    /// Begins the rounds of a `while read` whose lines are known.
    fn begin_listing(&mut self, listing: &LoopInput) {
        // Without -r, `read` removes backslashes.
        if !self.runs_for_every_line() || listing.lines.iter().any(|line| line.as_str().contains('\\')) {
            return;
        }
        let depth = self.state.scopes.len();
        let Some(ReadLoop { fields, .. }) = self.repetition.reads.pop_if(|read| read.depth == depth) else {
            return;
        };
        // The rounds stand for the `read`, which would seem to be a command that may not run.
        if let Some(scope) = self.state.scopes.last() {
            self.state.script.commands.truncate(scope.first_command);
        }
        if listing.lines.is_empty() {
            return self.state.set_scope_runs(Some(false));
        }
        let remaining = listing.lines.iter().rev().map(|line| fields.split(line)).collect();
        self.begin_rounds(UnrolledLoop {
            depth,
            start: self.offset,
            names: fields.names,
            remaining,
            is_forked: listing.is_piped,
        });
    }

    /// Returns `true` if the condition of the loop is `read …` or `read … || [ -n "$line" ]`, so that the body runs for every line.
    fn runs_for_every_line(&self) -> bool {
        let first = self.state.scopes.last().map_or(0, |scope| scope.first_command);
        let read = match self.state.script.commands.get(first..) {
            Some([read]) => read,
            Some([read, test]) if !self.repetition.was_and && test.has_word("-n") => read,
            _ => return false,
        };
        !self.repetition.was_negated && matches!(read.input, None | Some(CommandInput::Pipe))
    }

    /// At `done`, goes back to the start of the loop if it has another round. Returns `false` if the parser continues after the loop.
    pub(super) fn repeat_loop(&mut self) -> bool {
        if self.state.innermost_scope() == Some(ShellScopeKind::Round) && self.is_compound_forked() {
            self.state.mark_uncertain();
        }
        let depth = self.state.scopes.len();
        let Some(read) = self.repetition.reads.pop_if(|read| read.depth == depth) else {
            return self.next_round();
        };
        // With several `read` commands in one condition, or without `do`, it is unclear which line goes to which variables.
        let count = self.repetition.reads.len();
        self.repetition.reads.retain(|other| other.depth < depth);
        let Some(body) = read.body else { return false };
        if self.repetition.reads.len() < count {
            return false;
        }
        let after_done = self.offset + "done".len();
        let values: Vec<Vec<Text>> =
            self.here_document_lines(after_done).iter().rev().map(|line| read.fields.split(line)).collect();
        if values.is_empty() {
            return false;
        }
        // Drop the commands from the first reading of the body, in which the variables had no values.
        self.state.script.commands.truncate(body.first_command);
        self.begin_rounds(UnrolledLoop {
            depth,
            start: body.start,
            names: read.fields.names,
            remaining: values,
            is_forked: true,
        });
        true
    }

    /// Returns the lines of the here-document that is announced in the line at the offset `at`, without blank lines and comments.
    /// Returns no lines if any of them needs expansion.
    fn here_document_lines(&self, at: usize) -> Vec<Text> {
        let rest = self.source.range(at..self.source.as_str().len());
        let mut lines = rest.split(b'\n');
        let Some(first_line) = lines.next() else { return Vec::new() };
        let Some(delimiter) = here_document_delimiter(first_line.as_str()) else { return Vec::new() };

        let mut data = Vec::new();
        for line in lines.map(|line| line.trim()).take_while(|line| line.as_str() != delimiter) {
            let text = line.as_str();
            if text.is_empty() || text.starts_with('#') {
                continue;
            }
            if text.contains(['$', '`', '\\']) {
                return Vec::new();
            }
            data.push(line.to_text());
        }
        data
    }

    /// Returns the variables that `read a b <<< TEXT` sets, with their values.
    ///
    /// A `read` in the condition of a loop is only recorded, since its lines follow after `done`.
    pub(super) fn evaluate_read(
        &mut self,
        words: &[ShellWord],
        assignments: &[ShellAssignment],
    ) -> Vec<(String, Text)> {
        let here_string = self.repetition.here_string.take();
        let Some(fields) = ReadFields::parse(words, assignments) else { return Vec::new() };
        let has_known_separators = match &fields.separators {
            Some(separators) => !separators.has_hole(),
            None => self.state.separators.is_empty(),
        };
        if !self.state.is_unrolling() || !has_known_separators {
            return Vec::new();
        }
        if let Some(line) = here_string
            && line.known_str().is_some_and(|line| !line.contains(['\\', '\n']))
        {
            let values = fields.split(&line);
            return fields.names.into_iter().zip(values).collect();
        }
        if self.repetition.in_condition && self.state.innermost_scope() == Some(ShellScopeKind::Loop) {
            let depth = self.state.scopes.len();
            self.repetition.reads.push(ReadLoop { depth, body: None, fields });
        }
        Vec::new()
    }

    /// Cancels the remaining rounds of the loops from the scope with the index `outermost` inwards.
    pub(super) fn end_rounds(&mut self, outermost: usize) {
        for round in self.repetition.rounds.iter_mut().filter(|round| round.depth > outermost) {
            round.remaining.clear();
        }
    }

    /// Handles a `break` or `continue` that may run.
    ///
    /// The variables of the loops from the scope with the index `outermost` inwards become unknown.
    pub(super) fn may_end_rounds(&mut self, outermost: usize) {
        let first = self.state.scopes.get(outermost).map_or(0, |scope| scope.first_command);
        let so_far = self.state.script.commands.get(first..).unwrap_or_default();
        let has_written =
            so_far.iter().any(|command| effects(command).iter().any(FileEffect::certainly_writes));
        self.state.charge_budget(so_far.len());
        for round in self.repetition.rounds.iter_mut().filter(|round| round.depth > outermost) {
            // If the other rounds may write files, one more round without values stands for all of them.
            let needs_stand_in = has_written || self.state.files.is_some();
            round.remaining.truncate(usize::from(needs_stand_in));
            round.remaining.iter_mut().for_each(Vec::clear);
            round.names.iter().for_each(|name| self.state.set_unknown(name));
        }
    }
}

/// Returns the word after the first `<<` or `<<-` in a line, without its quotes.
fn here_document_delimiter(line: &str) -> Option<&str> {
    let (_, after) = line.split_once("<<")?;
    if after.starts_with('<') {
        return None;
    }
    let word = after.trim_start_matches('-').trim().split([' ', '|', ';', '>']).next()?;
    Some(word.trim_matches(['"', '\'']))
}

#[cfg(test)]
mod tests {
    use super::here_document_delimiter;

    #[test]
    fn finds_delimiter() {
        assert_eq!(here_document_delimiter(" <<-'EOF' | sort"), Some("EOF"));
        assert_eq!(here_document_delimiter(" <<< text"), None);
    }
}
