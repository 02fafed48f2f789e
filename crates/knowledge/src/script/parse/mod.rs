//! Splits the text of a script into simple commands, and expands their words as far as the values are known.
//!
//! There is no syntax tree. [`Parser`] walks through the text, and [`ShellState`] keeps a stack of the enclosing compound commands.
//! The text is read twice. The first pass finds the variables that are set more than once or inside loops, whose values are uncertain.
//!
//! With [`ShellOptions::unrolls`], the second pass *repeats* commands: it reads a loop once for each item and a function once for each
//! call, evaluates tests, and leaves out the branches that do not run.

mod arrays;
mod branch;
mod builtins;
mod commands;
mod compound;
mod conditions;
mod execute;
mod expansion;
mod files;
mod function_effects;
mod functions;
mod here_documents;
mod jumps;
mod list;
mod loop_input;
mod messages;
mod numbers;
mod output;
mod parameters;
mod parts;
mod passes;
mod read_fields;
pub(super) mod recipes;
mod redirection;
mod repeat;
mod scopes;
mod shells;
mod state;
mod variables;
mod word;
mod word_splitting;

use super::{LoopTest, Script, ScriptFiles, ShellOptions, ShellWord};
use here_documents::PendingHereDocument;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::{Slice, Text};
use list::FinishedCommand;
use messages::CompoundCommand;
use passes::run_passes;
use redirection::Redirections;
use repeat::PendingRepeats;
use shells::has_strict_shebang;
use state::{ShellAssignment, ShellScopeKind, ShellState, SimpleCommand};
use word::Quoting;

/// The maximum nesting of scripts in scripts (`$(…)`, `bash -c`, `ssh`). Anything deeper is skipped.
const MAX_DEPTH: u32 = 12;

/// Parses a script.
pub(super) fn run(text: Slice<'_>, shell: ShellOptions<'_>) -> Script {
    run_passes(shell, None, |state| {
        state.ends_on_failure = has_strict_shebang(text.as_str());
        Parser::new(text, state, 0).read_list(ShellScopeKind::Subshell, None);
    })
    .script
}

/// Like [`run`], but an unknown variable is treated as not set in `${NAME:-default}`, and a `-e` in the shebang is ignored.
pub(super) fn run_with_defaults(text: Slice<'_>, shell: ShellOptions<'_>) -> Script {
    run_passes(shell, None, |state| {
        state.takes_defaults = true;
        Parser::new(text, state, 0).read_list(ShellScopeKind::Subshell, None);
    })
    .script
}

/// Returns the here-documents with their variables expanded, by the offset in `text` at which they begin.
pub(super) fn documents(text: Slice<'_>) -> HashMap<usize, Text> {
    let read = |unrolls: bool| {
        let state = run_passes(ShellOptions { unrolls, ..ShellOptions::default() }, None, |state| {
            state.documents = Some(HashMap::default());
            Parser::new(text, state, 0).read_list(ShellScopeKind::Subshell, None);
        });
        let is_within_budget = state.is_unrolling() == unrolls;
        if is_within_budget { state.documents.unwrap_or_default() } else { HashMap::default() }
    };

    // The repeating pass takes precedence, since it expands a document in a function with the values of the calls.
    read(false).into_iter().chain(read(true)).filter_map(|(start, text)| Some((start, text?))).collect()
}

/// Parses a command that is already split into words.
pub(super) fn run_argv(words: &[Text], shell: ShellOptions<'_>) -> Script {
    run_each(&[words], shell)
}

/// Parses several commands that are already split into words.
pub(super) fn run_each(commands: &[&[Text]], shell: ShellOptions<'_>) -> Script {
    run_passes(shell, None, |state| {
        commands.iter().for_each(|words| state.add_certain_command(simple_command(words), 0))
    })
    .script
}

/// Like [`run_argv`], but also follows the scripts in `files` that the command calls.
pub(super) fn walk(words: &[Text], shell: ShellOptions<'_>, files: &mut dyn ScriptFiles) -> Script {
    run_passes(shell, Some(files), |state| state.add_certain_command(simple_command(words), 0)).script
}

fn simple_command(words: &[Text]) -> SimpleCommand {
    let word = |text: &Text| ShellWord { text: text.clone(), span: text.place(), has_random_uuid: false };
    SimpleCommand { words: words.iter().map(word).collect(), ..SimpleCommand::default() }
}

/// The position in one text, and the command that is being read there. A nested script gets its own parser, which shares the state.
struct Parser<'a, 's, 'f> {
    source: Slice<'a>,
    /// Where `source` begins in the outermost script, if it is that script or one of its functions.
    origin: Option<usize>,
    /// The offset of the next character in `source`.
    offset: usize,
    state: &'s mut ShellState<'f>,
    /// How deeply `source` is nested in other scripts, substitutions and calls.
    depth: u32,
    words: Vec<ShellWord>,
    assignments: Vec<ShellAssignment>,
    redirections: Redirections,
    /// Here-documents whose text starts on the next line.
    here_documents: Vec<PendingHereDocument>,
    /// The simple command that has just ended.
    last_command: Option<FinishedCommand>,
    /// Whether the current command follows a `!`.
    is_negated: bool,
    /// The operators of the current `[[ … ]]` that are not among its words.
    operators: Vec<TestOperator>,
    /// Whether the last token was `&&`, `||` or `|`, so that a newline does not end the list.
    is_continued: bool,
    /// The context of the expansion that is being read.
    quoting: Quoting,
    /// The construct that `words` belong to, unless they are an ordinary command.
    head: Option<Head>,
    /// The name of a function whose body follows.
    pending_function: Option<String>,
    /// Whether a pattern of `case` comes next.
    expects_pattern: bool,
    repetition: PendingRepeats,
    /// What the current command reads besides its words, such as variables as written and the file after `<`.
    reads: Vec<Text>,
    /// The open compound commands, the innermost last.
    blocks: Vec<OpenBlock>,
    /// The compound command that ended last. Only the first pass sets this.
    last_block: Option<Span>,
    /// While the condition of a `while` or `until` is read: the result with which the loop continues.
    loop_test: Option<LoopTest>,
}

/// One character of an operator in `[[ … ]]`, so `&&` gives two.
struct TestOperator {
    sign: char,
    /// The index of the word after the operator.
    next_word: usize,
}

/// A compound command whose end has not been reached.
struct OpenBlock {
    /// So far, the span only covers the last character of the opening token.
    command: CompoundCommand,
    /// The index of the first command inside the block.
    first_command: usize,
}

/// A construct whose words are not read as an ordinary command.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Head {
    /// `for NAME in …` or `select NAME in …`
    For,
    /// `case WORD in`
    Case,
    /// `[[ … ]]`
    Test,
}

impl<'a, 's, 'f> Parser<'a, 's, 'f> {
    fn new(source: Slice<'a>, state: &'s mut ShellState<'f>, depth: u32) -> Self {
        Parser {
            source,
            origin: (depth == 0).then_some(0),
            offset: 0,
            state,
            depth,
            words: Vec::new(),
            assignments: Vec::new(),
            redirections: Redirections::default(),
            here_documents: Vec::new(),
            last_command: None,
            is_negated: false,
            operators: Vec::new(),
            is_continued: false,
            quoting: Quoting::default(),
            head: None,
            pending_function: None,
            expects_pattern: false,
            repetition: PendingRepeats::default(),
            reads: Vec::new(),
            blocks: Vec::new(),
            last_block: None,
            loop_test: None,
        }
    }

    fn rest(&self) -> &'a str {
        self.source.as_str().get(self.offset..).unwrap_or("")
    }

    fn span(&self, from: usize, to: usize) -> Span {
        self.source.range(from..to).span()
    }

    fn peek(&self) -> Option<char> {
        self.rest().chars().next()
    }

    /// Skips `token` if it comes next, and returns whether it did.
    fn eat(&mut self, token: &str) -> bool {
        let found = self.rest().starts_with(token);
        if found {
            self.offset += token.len();
        }
        found
    }

    /// Returns `true` at the start of a command, where reserved words are recognized.
    fn is_at_command_start(&self) -> bool {
        self.words.is_empty() && self.assignments.is_empty() && self.head.is_none()
    }
}
