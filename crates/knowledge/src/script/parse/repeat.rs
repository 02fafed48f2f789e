//! Repeats the commands in loops and functions, so that the variables in them have values.
//!
//! The parser goes back in its text: to the start of a loop for each further item, and into a function for each call. It only does so if the
//! [`crate::script::Shell`] asks for it, because most questions need each command once.

use super::branch::Choice;
use super::state::{Kind, Outside, Scope, Variables};
use super::word::Draft;
use super::{Parser, numbers};
use crate::script::Word;
use crate::script::effect::{Effect, effects};
use reading::hash::HashMap;
use reading::text::{Holes as _, Slice, Text, Use};
use std::ops::Range;

/// How deep calls may be nested.
const CALLS: usize = 6;

/// What the parser has to repeat.
#[derive(Default)]
pub(super) struct Repeats {
    pub(super) choices: Vec<Choice>,
    /// For each command behind `&&` or `||` that does not run: how many scopes are open in it, and the variables before it.
    pub(super) skipped: Vec<(usize, Variables)>,
    rounds: Vec<Round>,
    reads: Vec<Read>,
    calls: Vec<Call>,
    /// The functions whose end is not reached yet: the name, the start of the body, and the number of its first command.
    open: Vec<(String, usize, usize)>,
    functions: HashMap<String, Function>,
    /// `<<< TEXT` of the current command.
    pub(super) here_string: Option<Text>,
    /// The result of the last `[[ … ]]`, if it is a known match with `=~`.
    pub(super) has_matched: Option<bool>,
    /// The last `for` came behind a `|`.
    pub(super) is_piped: bool,
    /// The words are in the condition of a `while`.
    pub(super) in_condition: bool,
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

struct Call {
    depth: usize,
    start: usize,
    back: usize,
    outside: Outside,
}

struct Function {
    start: usize,
    /// Those that were found where it is defined, with unknown arguments.
    commands: Range<usize>,
    is_called: bool,
}

/// The variables of a `read`, and the signs between their values; `None` for blanks.
struct Fields {
    names: Vec<String>,
    signs: Option<String>,
}

impl Fields {
    fn of(words: &[Word], assignments: &[(Text, Word, bool)]) -> Option<Fields> {
        let (first, rest) = words.split_first()?;
        let is_option = |word: &&Word| word.text.as_str().starts_with('-');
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
            let end = if is_last { text.len() } else { text.find(is_sign).unwrap_or(text.len()) };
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

impl Parser<'_, '_> {
    /// The commands of a `for` begin here. With unknown items, they are read once.
    pub(super) fn begins_for(&mut self, words: &[Word]) {
        let [name, is_in, items @ ..] = words else { return };
        if !self.state.repeats() || is_in.text.as_str() != "in" {
            return;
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
        self.state.open(if values.is_empty() { Kind::Loop } else { Kind::Round });
        if let Some(scope) = self.state.scopes.last_mut() {
            scope.runs = !values.is_empty() && !round.is_apart;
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
        let (depth, commands) = (self.state.scopes.len(), self.state.script.commands.len());
        if let Some(read) =
            self.repeats.reads.last_mut().filter(|read| read.depth == depth && read.start == 0)
        {
            (read.start, read.first_command) = (self.at, commands);
        }
    }

    /// `done`: goes back if there is another round.
    pub(super) fn goes_back(&mut self) -> bool {
        if self.state.top() == Some(Kind::Round) && self.ends_apart() {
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
        words: &[Word],
        assignments: &[(Text, Word, bool)],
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
        if self.repeats.in_condition && self.state.top() == Some(Kind::Loop) {
            let depth = self.state.scopes.len();
            self.repeats.reads.push(Read { depth, start: 0, first_command: 0, fields });
        }
        Vec::new()
    }

    /// `{` of a function.
    pub(super) fn begins_function(&mut self, name: String) {
        self.state.calls.define(&name);
        self.repeats.open.push((name, self.at, self.state.script.commands.len()));
    }

    /// `}`: the end of a function, or of a call.
    pub(super) fn ends_function(&mut self) {
        if self.state.top() == Some(Kind::Call) {
            let Some(call) = self.repeats.calls.pop() else { return };
            while self.state.scopes.len() >= call.depth {
                self.state.close();
            }
            self.state.return_to(call.outside);
            self.state.spend(self.at.abs_diff(call.start));
            self.at = call.back;
            return;
        }
        self.state.close();
        if let Some((name, start, first)) = self.repeats.open.pop() {
            let commands = first..self.state.script.commands.len();
            // Which of two definitions counts may depend on a condition.
            if self.repeats.functions.remove(&name).is_none() || !self.state.is_conditional() {
                self.repeats.functions.insert(name, Function { start, commands, is_called: false });
            }
        }
    }

    /// Goes to the function that the command calls, if it is one of this script.
    pub(super) fn calls(&mut self, words: &[Word], assignments: &[(Text, Word, bool)]) -> bool {
        if !self.state.repeats() {
            return false;
        }

        let Some((first, arguments)) = words.split_first() else { return false };
        self.changes_arguments(first.text.as_str(), arguments);
        self.leaves(first.text.as_str(), !arguments.is_empty());
        let Some(function) = self.repeats.functions.get_mut(first.text.as_str()) else { return false };
        if self.repeats.calls.len() >= CALLS || !self.here.is_empty() || !self.state.spend(100) {
            return false;
        }

        if !std::mem::replace(&mut function.is_called, true) {
            self.state.skip(function.commands.clone());
        }
        let start = function.start;
        let outside = self.state.enter(arguments.iter().map(|word| word.text.clone()).collect());
        self.state.open(Kind::Call);
        for (name, value, append) in assignments {
            self.state.set(name.as_str(), (!append).then_some((&value.text, false)), false);
        }
        self.repeats.calls.push(Call { depth: self.state.scopes.len(), start, back: self.at, outside });
        self.at = start;
        true
    }

    /// Does the output of the command that ends here go to a file that may matter, or to another command? That of a function is unknown.
    pub(super) fn has_output(&self, writes: &[Text]) -> bool {
        let is_log =
            |file: &str| file.starts_with("/dev/") || file.ends_with(".log") || matches!(file, "1" | "2");
        self.is_piped() || writes.iter().any(|file| !is_log(file.as_str()))
    }

    /// After `return`, `continue` or `break`, the rest may not run. For which items of a loop it does is unknown.
    fn leaves(&mut self, command: &str, has_number: bool) {
        let scopes = &self.state.scopes;
        let is_loop = |scope: &Scope| matches!(scope.kind, Kind::Round | Kind::Loop);
        let left = match command {
            "return" => scopes.iter().rposition(|scope| matches!(scope.kind, Kind::Call | Kind::Function)),
            "continue" | "break" if has_number => scopes.iter().position(is_loop),
            "continue" | "break" => scopes.iter().rposition(is_loop),
            "exit" if self.state.is_in_subshell() => {
                scopes.iter().rposition(|scope| scope.kind == Kind::Subshell)
            }
            _ => None,
        };
        let Some(at) = left else { return };
        let first = scopes.get(at).map_or(0, |scope| scope.first_command);
        let so_far = self.state.script.commands.get(first..).unwrap_or_default();
        let has_written = so_far.iter().any(|command| effects(command).iter().any(Effect::is_evident));
        self.state.spend(so_far.len());
        self.state.scopes.iter_mut().skip(at).for_each(|scope| scope.may_be_left = true);
        if matches!(command, "continue" | "break") {
            for round in self.repeats.rounds.iter_mut().filter(|round| round.depth > at) {
                // The other rounds may write something else.
                round.left.truncate(usize::from(has_written));
                round.left.iter_mut().for_each(Vec::clear);
                round.names.iter().for_each(|name| self.state.set(name, None, false));
            }
        }
    }

    /// `shift` drops the first argument of a function. After any other change, the arguments are unknown.
    fn changes_arguments(&mut self, command: &str, rest: &[Word]) {
        let is_certain = self.state.top() == Some(Kind::Call);
        match (command, &mut self.state.arguments) {
            ("shift", Some(all)) if is_certain && rest.is_empty() && !all.is_empty() => drop(all.remove(0)),
            ("shift", all) => *all = None,
            ("set", all)
                if rest.iter().any(|word| word.text.as_str() == "--")
                    || rest.first().is_some_and(|word| !word.text.as_str().starts_with(['-', '+'])) =>
            {
                *all = None
            }
            _ => {}
        }
    }

    /// Inserts an argument of a function that was called: `$1`, `"$@"`.
    pub(super) fn argument(&mut self, start: usize, name: char, draft: &mut Draft) -> bool {
        let Some(arguments) = self.state.arguments.clone() else { return false };
        self.quoting.is_argument &= name != '*' || !self.quoting.is_quoted;
        match name.to_digit(10) {
            Some(number) if number > 0 => {
                let found = usize::try_from(number - 1).ok().and_then(|i| arguments.get(i));
                self.several(start, &format!("${name}"), found.map_or(&[], std::slice::from_ref), draft);
            }
            None if matches!(name, '@' | '*') => self.several(start, &format!("${name}"), &arguments, draft),
            _ => return false,
        }
        true
    }

    /// `${1}`, `${2:-3}`, and `${t%%:*}` if commands are repeated.
    pub(super) fn expansion(
        &mut self,
        start: usize,
        name: &str,
        has_colon: bool,
        operator: &str,
        draft: &mut Draft,
    ) -> bool {
        if !self.state.repeats() {
            return false;
        }
        let arguments = self.state.arguments.as_ref();
        let number = name.parse::<usize>().ok().filter(|number| *number > 0).zip(arguments);
        let value = match number {
            Some((number, arguments)) => arguments.get(number - 1).cloned(),
            None => self.state.variable(name).map(|variable| variable.text.clone()),
        };
        let value = value.filter(|value| !has_colon || !value.as_str().is_empty());
        match (operator.chars().next(), value) {
            (None | Some('-' | '='), Some(value)) if number.is_some() => {
                self.several(start, &format!("${name}"), &[value], draft)
            }
            (Some('-' | '='), None) if number.is_some() && !operator.contains(['$', '`', '"', '\'']) => {
                let end = self.at - 1;
                self.push(end + 1 - operator.len(), end, draft);
            }
            (None, None) if number.is_some() => {}
            (Some('%' | '#'), None) if self.state.is_unset(name) => {}
            (Some(_), Some(value)) => {
                let from = start + "${".len() + name.len();
                let operation = self.source.range(from..from + usize::from(has_colon) + operator.len());
                let Some(part) = self.part_of(&value, operation) else { return false };
                self.several(start, name, &[part], draft);
            }
            _ => return false,
        }
        true
    }

    /// Evaluates `$(echo "$t" | cut -d: -f1)`, if commands are repeated.
    pub(super) fn cut_field(&mut self, start: usize, draft: &mut Draft) -> bool {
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
        let Some(part) = value.known().and_then(|known| numbers::field(command, known)) else { return false };

        self.at += "$(echo ".len() + variable.len() + 1 + command.len() + 1;
        self.several(start, name, &[value.slice().range(part).to_text()], draft);
        true
    }

    /// Inserts texts, each but the first as a word of its own.
    pub(super) fn several(&mut self, start: usize, name: &str, texts: &[Text], draft: &mut Draft) {
        let usage = Use { span: self.span(start, self.at), name: name.into() };
        // An empty list is no word at all, but `"$2"` always is one.
        draft.quoted &=
            !texts.is_empty() || name.starts_with('$') && name.ends_with(|c: char| c.is_ascii_digit());
        for (i, text) in texts.iter().enumerate() {
            if i > 0 && !self.quoting.is_argument {
                // `IFS` decides what comes between them.
                match self.state.separators.is_empty() {
                    true => draft.text.push_decoded(" ", usage.span),
                    false => draft.text.push_hole(usage.span),
                }
            } else if i > 0 {
                let next = Draft { text: Text::at(usage.span), start, random: false, quoted: true };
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
