//! Splits the text of a script into simple commands.
//!
//! One pass over the text, with a stack of the enclosing compound commands instead of a tree. There are two
//! passes: the first only finds variables that are set more than once or inside loops, because their values are
//! uncertain.

mod branch;
mod conditions;
mod files;
mod function_effects;
mod functions;
mod list;
mod loop_input;
mod messages;
mod numbers;
mod output;
mod parameters;
mod parts;
pub(super) mod recipes;
mod redirection;
mod repeat;
mod shells;
mod state;
mod word;

use super::wrapper::is_name;
use super::{CommandInput, LoopTest, Script, ScriptFiles, ShellOptions, ShellWord};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::{Slice, Text};
use list::ExpectedStatus;
use messages::CompoundCommand;
use redirection::{PendingHereDocument, Redirections};
use repeat::PendingRepeats;
use state::{ShellScopeKind, ShellState, SimpleCommand, has_strict_shebang, twice};
use word::{Quoting, WordBuilder, shell};

/// The maximum nesting of scripts in scripts (`$(…)`, `bash -c`, `ssh`). Anything deeper is skipped.
const MAX_DEPTH: u32 = 12;

/// How many items one assignment may give an array; stops `A=("${A[@]}" "${A[@]}")`.
const MOST_ITEMS: usize = 4096;

pub(super) fn run(text: Slice<'_>, shell: ShellOptions<'_>) -> Script {
    twice(shell, None, |state| {
        state.ends_on_failure = has_strict_shebang(text.as_str());
        Parser::new(text, state, 0).list(ShellScopeKind::Subshell, None);
    })
    .script
}

/// Like [`run`], but an unknown variable counts as not set in `${NAME:-default}`.
pub(super) fn run_with_defaults(text: Slice<'_>, shell: ShellOptions<'_>) -> Script {
    twice(shell, None, |state| {
        state.takes_defaults = true;
        Parser::new(text, state, 0).list(ShellScopeKind::Subshell, None);
    })
    .script
}

/// The here-documents with their variables replaced, by the offset in `text` at which they begin.
pub(super) fn documents(text: Slice<'_>) -> HashMap<usize, Text> {
    let read = |repeats: bool| {
        let state = twice(ShellOptions { repeats, ..ShellOptions::default() }, None, |state| {
            state.documents = Some(HashMap::default());
            Parser::new(text, state, 0).list(ShellScopeKind::Subshell, None);
        });
        let is_whole = state.repeats() == repeats;
        if is_whole { state.documents.unwrap_or_default() } else { HashMap::default() }
    };

    // The calls of a function know more than its definition, if they agree.
    read(false).into_iter().chain(read(true)).filter_map(|(start, text)| Some((start, text?))).collect()
}

pub(super) fn run_argv(words: &[Text], shell: ShellOptions<'_>) -> Script {
    run_each(&[words], shell)
}

/// Commands that are already split into words.
pub(super) fn run_each(commands: &[&[Text]], shell: ShellOptions<'_>) -> Script {
    twice(shell, None, |state| commands.iter().for_each(|words| state.command(simple(words), false, 0)))
        .script
}

/// One such command, with the scripts among the `files` that it calls.
pub(super) fn walk(words: &[Text], shell: ShellOptions<'_>, files: &mut dyn ScriptFiles) -> Script {
    twice(shell, Some(files), |state| state.command(simple(words), false, 0)).script
}

fn simple(words: &[Text]) -> SimpleCommand {
    let word = |t: &Text| ShellWord { text: t.clone(), span: t.place(), random_uuid: false };
    SimpleCommand { words: words.iter().map(word).collect(), ..SimpleCommand::default() }
}

struct Parser<'a, 's, 'f> {
    source: Slice<'a>,
    /// Where `source` begins in the outermost script, if it is that script or one of its functions.
    origin: Option<usize>,
    at: usize,
    state: &'s mut ShellState<'f>,
    depth: u32,
    words: Vec<ShellWord>,
    assignments: Vec<(Text, ShellWord, bool)>,
    redirections: Redirections,
    /// Here-documents whose text starts on the next line.
    here: Vec<PendingHereDocument>,
    /// The simple command that has just ended: its number, and what to expect of it.
    last: Option<(usize, ExpectedStatus)>,
    /// `!` came before.
    is_negated: bool,
    /// The signs of `[[ … ]]` that are not among its words, each with the number of the word behind it.
    operators: Vec<(usize, char)>,
    /// `&&`, `||` or `|` came last, so the end of the line ends nothing.
    is_continued: bool,
    /// Where the `$` is that is being read.
    quoting: Quoting,
    /// The words are the head of a `for` or `case`, not a command.
    head: Option<Head>,
    /// The name of a function whose body follows.
    function: Option<String>,
    /// A pattern of `case` follows.
    pattern: bool,
    repeats: PendingRepeats,
    /// What the command that is being read takes besides its words.
    reads: Vec<Text>,
    /// The beginnings of the compound commands that are open, with the numbers of their first commands.
    blocks: Vec<(CompoundCommand, usize)>,
    /// The compound command that has ended last.
    last_block: Option<Span>,
    /// The test of a loop is being read.
    loop_test: Option<LoopTest>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Head {
    For,
    Case,
    Test,
}

impl<'a, 's, 'f> Parser<'a, 's, 'f> {
    fn new(source: Slice<'a>, state: &'s mut ShellState<'f>, depth: u32) -> Self {
        Parser {
            source,
            origin: (depth == 0).then_some(0),
            at: 0,
            state,
            depth,
            words: Vec::new(),
            assignments: Vec::new(),
            redirections: Redirections::default(),
            here: Vec::new(),
            last: None,
            is_negated: false,
            operators: Vec::new(),
            is_continued: false,
            quoting: Quoting::default(),
            head: None,
            function: None,
            pattern: false,
            repeats: PendingRepeats::default(),
            reads: Vec::new(),
            blocks: Vec::new(),
            last_block: None,
            loop_test: None,
        }
    }

    fn rest(&self) -> &'a str {
        self.source.as_str().get(self.at..).unwrap_or("")
    }

    fn span(&self, from: usize, to: usize) -> Span {
        self.source.range(from..to).span()
    }

    fn next(&self) -> Option<char> {
        self.rest().chars().next()
    }

    fn eat(&mut self, token: &str) -> bool {
        let found = self.rest().starts_with(token);
        if found {
            self.at += token.len();
        }
        found
    }

    fn at_command(&self) -> bool {
        self.words.is_empty() && self.assignments.is_empty() && self.head.is_none()
    }

    /// Reads commands up to `end`, which only counts if nothing else is open, or to the end of the text.
    fn list(&mut self, kind: ShellScopeKind, end: Option<char>) {
        let base = self.state.scopes.len();
        self.state.open(kind);
        if self.depth == 0 && base == 0 {
            // This is the script's own shell.
            self.state.subshells.clear();
        }
        self.commands(base, end);
        self.end_command();
        self.ends_list();
        while self.state.scopes.len() > base {
            self.state.close();
        }
    }

    fn commands(&mut self, base: usize, end: Option<char>) {
        while let Some(c) = self.next() {
            if self.pattern {
                self.case_pattern();
                continue;
            }
            if self.head == Some(Head::Test) && matches!(c, '&' | '|' | '<' | '>' | '(' | ')' | ';' | '\n') {
                self.operators.extend((c != '\n').then_some((self.words.len(), c)));
                self.at += 1;
                continue;
            }
            match c {
                ' ' | '\t' | '\r' => self.at += 1,
                '\\' if self.eat("\\\n") || self.eat("\\\r\n") => {}
                '&' if self.rest().starts_with("&>") => {
                    self.at += 1;
                    self.redirections.hides_errors = true;
                    self.redirection(None);
                }
                '|' if self.is_piped() => {
                    self.state.forks += 1;
                    self.pipe();
                }
                // The sign stays for later, because the command may call a function.
                '\n' | ';' | '&' | '|' | ')'
                    if !self.at_command() || !self.redirections.writes.is_empty() =>
                {
                    self.end_command()
                }
                '\n' => {
                    self.at += 1;
                    self.here_documents();
                    if !self.is_continued {
                        self.redirections = Redirections::default();
                        self.ends_list();
                    }
                }
                '#' => {
                    let line = self.rest().split('\n').next().unwrap_or("");
                    let length = line.trim_end().len();
                    self.state.script.comments.push(self.span(self.at, self.at + length));
                    self.at += line.len();
                }
                ';' => {
                    let goes_on = self.eat(";;&") || self.eat(";&");
                    let next_case = goes_on || self.eat(";;");
                    self.at += usize::from(!next_case);
                    self.redirections = Redirections::default();
                    self.ends_list();
                    if next_case && self.state.top() == Some(ShellScopeKind::Case) {
                        // Variables set in one branch do not apply to the next.
                        self.ends_case(goes_on);
                        self.pattern = true;
                    }
                }
                '&' if self.eat("&&") => self.joins(true),
                '|' if self.eat("||") => self.joins(false),
                '&' => {
                    self.at += 1;
                    self.state.forks += 1;
                    let first = self.last.map_or(usize::MAX, |(first, _)| first);
                    for command in self.state.script.commands.iter_mut().skip(first) {
                        command.is_in_background = true;
                    }
                    self.ends_list();
                }
                '<' | '>' if self.placeholder().is_none() => self.redirection(None),
                '(' => self.open_parenthesis(),
                ')' => {
                    self.redirections = Redirections::default();
                    self.ends_list();
                    let top = self.state.scopes.len();
                    if end == Some(')') && top == base + 1 {
                        break;
                    }
                    self.at += 1;
                    // `)` also closes anything that is still open inside.
                    let mut inside = self.state.scopes.iter().skip(base + 1);
                    if let Some(last) = inside.rposition(|s| s.kind == ShellScopeKind::Subshell) {
                        self.ends_block();
                        while self.state.scopes.len() > base + 1 + last {
                            self.state.close();
                        }
                    } else if end == Some(')') {
                        self.at -= 1;
                        break;
                    }
                }
                _ => self.word(),
            }
        }
    }

    fn end_command(&mut self) {
        if self.at_command() {
            return self.redirect_compound();
        }
        let loop_test = self.test_of_loop();
        let reads = std::mem::take(&mut self.reads);
        self.last = Some((self.state.script.commands.len(), self.outcome()));
        let is_apart = self.is_apart() || matches!(self.redirections.input, Some(CommandInput::Pipe));
        let words = std::mem::take(&mut self.words);
        let assignments = std::mem::take(&mut self.assignments);
        let Redirections { writes, appends, output, input, .. } = std::mem::take(&mut self.redirections);
        match self.head.take() {
            Some(Head::For) => {
                if let Some(name) = words.first() {
                    self.state.set(name.text.as_str(), None, false);
                }
                if !self.state.is_dead() {
                    self.begins_for(&words);
                }
                self.state.script.items.extend(words.into_iter().map(|word| word.text).chain(reads));
            }
            Some(Head::Case) => {
                self.begins_case(&words);
                self.state.script.items.extend(reads);
            }
            _ => self.run(
                SimpleCommand { words, assignments, writes, appends, output, input, reads, loop_test },
                is_apart,
            ),
        }
        self.operators.clear();
    }

    /// Adds a simple command. `is_apart`: it has a shell of its own.
    fn run(&mut self, command: SimpleCommand, is_apart: bool) {
        let (first, input) = (self.state.script.commands.len(), command.input.clone());
        if self.state.is_dead() {
            self.repeats.here_string = None;
            self.state.command(command, false, self.depth);
            return self.feed(first, None);
        }
        self.repeats.was_negated = self.is_negated;
        if self.calls(&command, is_apart) {
            self.state.status = self.state.status.map(|succeeds| succeeds != self.is_negated);
            return;
        }

        let (status, read) = (self.status_of(&command), self.reads(&command.words, &command.assignments));
        let word = |at: usize| command.words.get(at).map(|word| word.text.as_str());
        // What it does to its own shell is lost with that shell.
        let is_lost = is_apart && matches!(word(0), None | Some("export" | "cd" | "." | "source"));
        let leaves =
            ["break", "continue", "exec", "exit", "return"].into_iter().find(|name| word(0) == Some(name));
        let leaves = leaves.map(|name| (name, word(1).map(str::to_owned)));

        self.state.command(command, is_lost, self.depth);
        self.state.status = status.map(|succeeds| succeeds != self.is_negated);
        self.feed(first, input);
        for (name, value) in read {
            self.state.set(&name, Some((&value, false)), false);
        }
        if let Some((name, number)) = leaves.filter(|_| self.state.repeats() && !is_apart) {
            self.leaves(name, number.as_deref());
        }
    }

    /// How the command that ends here decides about a loop. One of several alternatives does not decide.
    fn test_of_loop(&mut self) -> Option<LoopTest> {
        if self.rest().starts_with("||") {
            self.loop_test = None;
        }
        Some(match (self.loop_test?, self.is_negated) {
            (test, false) => test,
            (LoopTest::Success, true) => LoopTest::Failure,
            (LoopTest::Failure, true) => LoopTest::Success,
        })
    }

    fn begins_block(&mut self) {
        let span = self.span(self.at.saturating_sub(1), self.at);
        self.blocks.push((
            CompoundCommand { span, function: self.function.clone() },
            self.state.script.commands.len(),
        ));
        self.is_negated = false;
    }

    /// Only the first pass notes blocks, because it reads each of them once.
    fn ends_block(&mut self) {
        let Some((mut block, first)) = self.blocks.pop() else { return };
        self.redirections.group = block.function.is_none().then_some(first);
        if !self.state.is_dead() {
            self.state.status = None;
        }
        if !self.state.learning {
            return;
        }
        block.span = block.span.cover(self.span(self.at.saturating_sub(1), self.at));
        self.last_block = Some(block.span);
        if block.function.is_some() {
            self.state.blocks.functions.add(block);
        }
    }

    fn open_parenthesis(&mut self) {
        self.is_continued = false;
        if self.rest().starts_with("((") && (self.at_command() || self.head == Some(Head::For)) {
            let end = word::arithmetic_length(self.rest());
            self.assigns(self.source.range(self.at..self.at + end));
            self.at += end;
            (self.head, self.last) = (None, Some((usize::MAX, ExpectedStatus::Decides)));
            self.state.status = None;
            return;
        }

        let call = self.rest().strip_prefix('(').unwrap_or("");
        let blank = call.len() - call.trim_start_matches([' ', '\t']).len();
        if self.words.len() == 1
            && self.assignments.is_empty()
            && call.trim_start_matches([' ', '\t']).starts_with(')')
        {
            self.function = self.words.pop().map(|w| w.text.as_str().to_owned());
            self.state.script.functions.extend(self.function.clone());
            self.at += blank + 2;
            return;
        }

        // `readonly A=(…)` is the same as `A=(…)`.
        if let [first, .., last] = self.words.as_slice()
            && matches!(first.text.as_str(), "readonly" | "local" | "declare")
            && let Some((name, _)) = last.text.slice().split_once(b'=').filter(|(_, value)| value.is_empty())
        {
            self.assignments.push((name.to_text(), last.clone(), false));
            self.words.clear();
        }
        if self.words.is_empty()
            && let Some((name, value, append)) = self.assignments.last_mut()
        {
            // A=(…): an array.
            let adds = std::mem::replace(append, true);
            (value.text, value.random_uuid) = (Text::hole(value.span), false);
            self.state.set(name.as_str(), None, false);
            let mut quote = None;
            let mut end = call.len();
            for (i, c) in call.char_indices() {
                match (quote, c) {
                    (None, ')') => {
                        end = i + 1;
                        break;
                    }
                    (None, '"' | '\'') => quote = Some(c),
                    (Some(q), c) if q == c => quote = None,
                    _ => {}
                }
            }
            if self.state.repeats() && !self.state.is_dead() {
                let (name, start) = (name.as_str().to_owned(), self.at + 1);
                let inside = self.source.range(start..start + end);
                let items = Parser::new(inside, self.state, self.depth + 1).items();
                let (old, unknown) = (self.state.lists.remove(&name), vec![Text::hole(inside.span())]);
                let list = match old {
                    Some(_) if self.state.is_conditional() || self.state.is_in_subshell() => unknown,
                    _ if items.len() > MOST_ITEMS => unknown,
                    Some(old) if adds => [old, items].concat(),
                    None if adds => unknown,
                    _ => items,
                };
                self.state.spend(list.len());
                self.state.lists.insert(name, list);
            }
            self.state.script.items.push(self.source.range(self.at..self.at + 1 + end).to_text());
            self.at += 1 + end;
            return;
        }

        self.at += 1;
        self.end_command();
        self.state.open(ShellScopeKind::Subshell);
        self.begins_block();
        // `f() ( … )` only runs when it is called.
        if self.function.take().is_some() {
            self.state.doubt();
        }
    }

    /// Skips a pattern of `case` and its `)`, unless there is an `esac`.
    fn case_pattern(&mut self) {
        let trimmed = self.rest().trim_start();
        self.at += self.rest().len() - trimmed.len();
        if trimmed.starts_with('#') {
            self.at += trimmed.find('\n').unwrap_or(trimmed.len());
            return;
        }
        self.pattern = false;
        let word = trimmed.split(|c: char| !c.is_ascii_alphanumeric()).next().unwrap_or("");
        if word == "esac" {
            return self.state.decide(Some(true));
        }
        self.eat("(");
        let start = self.at;
        let mut quote = None;
        while let Some(c) = self.next() {
            self.at += c.len_utf8();
            match (quote, c) {
                (None, ')') => break,
                (None, '"' | '\'') => quote = Some(c),
                (None, '\\') => self.at += self.next().map_or(0, char::len_utf8),
                (Some(q), c) if q == c => quote = None,
                _ => {}
            }
        }
        self.ends_pattern(self.source.as_str().get(start..self.at).unwrap_or_default());
    }

    /// Reads a word in the position of a command or an argument.
    fn word(&mut self) {
        self.is_continued = false;
        let start = self.at;
        let raw = self.rest();
        let name_length = raw.bytes().take_while(|b| b.is_ascii_alphanumeric() || *b == b'_').count();
        let (name, behind) = (raw.get(..name_length).unwrap_or(""), raw.get(name_length..).unwrap_or(""));
        if self.at_command() && self.reserved(name, behind) {
            return;
        }
        let append = behind.starts_with("+=");
        if self.words.is_empty()
            && self.head.is_none()
            && is_name(name)
            && (append || behind.starts_with('='))
        {
            self.at += name_length + usize::from(append) + 1;
            let mut text = Text::at(self.span(start, start + name_length));
            text.push_slice(self.source.range(start..start + name_length), shell);
            let mut draft = self.draft(false);
            let span = self.span(draft.start, self.at);
            let written = raw.get(draft.start - start..self.at - start).unwrap_or("");
            // `A=1 B=$A`
            let is_used = |(name, ..): &(Text, ShellWord, bool)| written.contains(name.as_str());
            if written.contains('$') && (self.assignments.len() > 64 || self.assignments.iter().any(is_used))
            {
                draft.text = Text::hole(span);
            }
            let word = ShellWord { text: draft.text.placed(span), span, random_uuid: draft.random };
            self.assignments.push((text, word, append));
            return;
        }
        // `export A=$B` does not split the value.
        let declares = self
            .words
            .first()
            .is_some_and(|word| matches!(word.text.as_str(), "export" | "local" | "readonly"));
        let draft = self.draft(!(declares && is_name(name) && behind.starts_with('=')));
        // `2>`: the number belongs to the redirection.
        let written = raw.get(..self.at - start).unwrap_or("");
        if let (Ok(stream), Some('<' | '>')) = (written.parse(), self.next()) {
            return self.redirection(Some(stream));
        }
        let draft = self.without_patterns(draft, written);
        self.end_word(draft);
        if self.head == Some(Head::Test) && written == "=~" {
            self.matches();
        }
        if self.head == Some(Head::Test) && raw.starts_with("]]") {
            self.end_command();
        }
        if self.head == Some(Head::Case)
            && raw.starts_with("in")
            && (self.words.len() > 1 || !self.reads.is_empty())
            && self.at - start == 2
        {
            self.end_command();
            self.pattern = true;
        }
    }

    fn end_word(&mut self, draft: WordBuilder) {
        if draft.quoted || !draft.text.as_str().is_empty() {
            let span = self.span(draft.start, self.at);
            self.words.push(ShellWord { text: draft.text.placed(span), span, random_uuid: draft.random });
        }
    }

    /// Handles a reserved word in the position of a command.
    fn reserved(&mut self, name: &str, behind: &str) -> bool {
        let ends = |s: &str| {
            s.starts_with([' ', '\t', '\r', '\n', ';', '&', '|', '(', ')', '<', '>']) || s.is_empty()
        };
        let raw = self.rest();
        for (token, kind) in [("{", true), ("}", false), ("!", false), ("[[", false)] {
            let Some(behind) = raw.strip_prefix(token) else { continue };
            if !ends(behind) {
                return false;
            }
            self.at += token.len();
            if token == "}" {
                self.ends_list();
                self.ends_block();
            }
            match token {
                "}" if self.state.top() == Some(ShellScopeKind::Function) => self.ends_function(),
                "}" if self.state.top() == Some(ShellScopeKind::Group) => {
                    if self.is_apart() {
                        self.state.doubt();
                    }
                    self.state.close();
                }
                "[[" => {
                    let word = self.span(self.at - 2, self.at);
                    self.words.push(ShellWord {
                        text: Text::decoded("[[", word),
                        span: word,
                        random_uuid: false,
                    });
                    self.head = Some(Head::Test);
                    self.repeats.has_matched = None;
                }
                "!" => self.is_negated = true,
                _ if kind => {
                    self.begins_block();
                    match self.function.take() {
                        Some(name) => self.begins_function(name),
                        None => self.state.open(ShellScopeKind::Group),
                    }
                    if self.redirections.input.is_some() {
                        self.state.doubt();
                    }
                }
                _ => {}
            }
            return true;
        }
        if !ends(behind) {
            return false;
        }
        if matches!(name, "then" | "do" | "else" | "elif" | "fi" | "done" | "esac") {
            self.ends_list();
        }
        let (opens, head) = match name {
            "if" => (Some(ShellScopeKind::Branch), None),
            "while" | "until" => {
                self.repeats.in_condition = true;
                self.loop_test = Some(if name == "while" { LoopTest::Success } else { LoopTest::Failure });
                (Some(ShellScopeKind::Loop), None)
            }
            "for" | "select" => {
                self.repeats.is_piped = matches!(self.redirections.input, Some(CommandInput::Pipe));
                (Some(ShellScopeKind::Loop), Some(Head::For))
            }
            "case" => (Some(ShellScopeKind::Case), Some(Head::Case)),
            "then" | "do" | "time" => (None, None),
            "else" | "elif" | "fi" if self.state.top() == Some(ShellScopeKind::Branch) => {
                if name == "fi" && self.ends_apart() {
                    self.state.doubt();
                }
                self.ends_branch(name == "fi");
                ((name != "fi").then_some(ShellScopeKind::Branch), None)
            }
            "else" | "elif" | "fi" => (None, None),
            "done" if self.goes_back() => return true,
            "esac" if self.state.top() == Some(ShellScopeKind::Case) => {
                if self.ends_apart() {
                    self.state.doubt();
                }
                self.ends_branch(true);
                (None, None)
            }
            "done" | "esac" => {
                if name == "done"
                    && matches!(self.state.top(), Some(ShellScopeKind::Loop | ShellScopeKind::Round))
                {
                    self.state.close();
                }
                (None, None)
            }
            "function" => {
                let behind = behind.trim_start_matches([' ', '\t']);
                let length = behind
                    .find(|c: char| c.is_whitespace() || matches!(c, '(' | '{'))
                    .unwrap_or(behind.len());
                self.function = behind.get(..length).map(str::to_owned);
                self.state.script.functions.extend(self.function.clone());
                self.at += raw.len() - behind.len() + length;
                let rest = self.rest();
                let parentheses = rest.trim_start_matches([' ', '\t']);
                if let Some(behind) = parentheses.strip_prefix("()") {
                    self.at += rest.len() - behind.len();
                }
                return true;
            }
            _ => return false,
        };
        self.at += name.len();
        match name {
            "while" => self.repeats.listing = self.listing_for_while(),
            "done" => self.after_done(),
            _ => {}
        }
        match name {
            "if" | "while" | "until" | "for" | "select" | "case" => self.begins_block(),
            "fi" | "done" | "esac" => self.ends_block(),
            "do" => self.loop_test = None,
            _ => {}
        }
        if let Some(kind) = opens {
            self.state.open(kind);
        }
        if let Some(scope) = self.state.scopes.last_mut().filter(|_| matches!(name, "if" | "then")) {
            scope.is_in_test = name == "if";
        }
        match name {
            "do" => self.begins_body(),
            "if" | "case" => self.begins_choice(),
            "then" => self.ends_test(),
            "elif" | "else" => self.goes_on(name == "elif"),
            _ => {}
        }
        self.head = head;
        true
    }
}
