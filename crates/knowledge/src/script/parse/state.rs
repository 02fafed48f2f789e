//! The parser's state at a position in a script: variables, functions, scopes, collected commands and the work budget.

use super::function_effects::FunctionEffects;
use super::messages::OutputBlocks;
use crate::script::{
    CommandInput, FolderCopy, LoopTest, Output, Script, ScriptBranch, ScriptFiles, ShellWord,
};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;
use std::cell::Cell;
use std::ops::Range;
use std::rc::Rc;

/// What copying one variable costs in the work budget.
const COST_PER_VARIABLE: usize = 10;

/// A function whose definition has been read.
pub(super) struct ShellFunction {
    pub(super) body: Text,
    /// Where the body begins in the outermost script, if it is in there.
    pub(super) origin: Option<usize>,
    /// The commands that were added for the definition, with unknown arguments. The first call removes them.
    pub(super) commands: Cell<Range<usize>>,
}

/// A variable that is restored at the end of a call.
pub(super) struct LocalVariable {
    pub(super) name: String,
    /// The outer variable with the same name.
    pub(super) shadowed: Option<ShellVariable>,
    /// Whether the name was in [`ShellState::names_ever_set`] before.
    pub(super) was_ever_set: bool,
}

#[derive(Clone)]
pub(super) struct ShellVariable {
    pub(super) text: Text,
    /// Whether the value contains the output of `kafka-storage random-uuid`.
    pub(super) is_random: bool,
    pub(super) exported: bool,
    /// How many loops were open when the variable was set.
    pub(super) loop_depth: u32,
    /// How many function definitions were open when the variable was set.
    pub(super) function_depth: u32,
    /// The value of [`FunctionEffects::call_count`] when the variable was set.
    pub(super) call_count: u32,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ShellScopeKind {
    /// `if … fi`
    Branch,
    /// `case … esac`
    Case,
    /// A loop whose body is read once, for any number of rounds.
    Loop,
    /// The definition of a function.
    Function,
    /// `{ … }`
    Group,
    /// `( … )` and `$( … )`
    Subshell,
    /// One round of a loop whose items are known.
    Round,
    /// A function that was called, or a file that is sourced.
    Call,
    /// What follows `||`, or the `&&` after a test: `[ -f x ] && …`.
    Tail,
    /// What follows the `&&` after a command that is not a test, but may fail.
    Chain,
}

/// A compound command, or a part of one, that encloses the current position.
pub(super) struct ShellScope {
    pub(super) kind: ShellScopeKind,
    /// Identifies the scope in the commands inside it, while it is undecided whether the scope runs.
    pub(super) branch: ScriptBranch,
    /// Whether the test of an `if` is being read. The test runs whichever branch is taken.
    pub(super) is_in_test: bool,
    /// Whether the rest of a `Chain` depends on a variable or a function, as in `$RESET && …`.
    pub(super) is_choice: bool,
    /// Where the variables that are set inside begin in [`ShellState::assigned`].
    pub(super) first_assigned: usize,
    /// Whether an enclosing scope may not run.
    pub(super) is_in_conditional: bool,
    /// Whether the scope is a loop or inside one.
    pub(super) is_repeated: bool,
    /// Whether the scope is a subshell that has changed its working directory.
    pub(super) has_changed_folder: bool,
    /// `PWD` before the subshell changed its working directory.
    pub(super) folder: Option<ShellVariable>,
    pub(super) first_command: usize,
    /// Whether the scope's effects may not apply, as after a conditional `return` or `break`, or in a pipeline.
    pub(super) may_be_skipped: bool,
    /// Whether the scope certainly runs, unless `is_unreachable` is set.
    pub(super) runs: bool,
    /// If the last `grep` alone decides whether the scope runs: whether it must find a line.
    pub(super) guard: Option<bool>,
    /// Whether the commands at this point certainly do not run.
    pub(super) is_unreachable: bool,
}

/// The state while reading a script and those inside it.
#[derive(Default)]
pub(super) struct ShellState<'f> {
    // Results
    pub(super) script: Script,
    /// The here-documents by offset, if [`super::documents`] asks for them. `None` marks one whose text varies.
    pub(super) documents: Option<HashMap<usize, Option<Text>>>,

    // Limits
    /// What is left of the work budget, or 0 if commands are not repeated.
    pub(super) remaining_budget: usize,
    /// How many bytes expansions have inserted so far.
    pub(super) expanded_bytes: usize,

    // Variables and functions
    pub(super) variables: HashMap<String, ShellVariable>,
    /// The items of arrays.
    pub(super) arrays: HashMap<String, Vec<Text>>,
    /// The positional parameters of the current function or script, if they are known.
    pub(super) arguments: Option<Vec<Text>>,
    /// In a call: the variables that it has declared.
    pub(super) locals: Option<Vec<LocalVariable>>,
    /// The variables that the open scopes have set. They are forgotten at the end of one that may not have run.
    pub(super) assigned: Vec<String>,
    /// Variables that may not keep the text assigned to them, as after `declare -i`.
    pub(super) opaque_variables: HashSet<String>,
    /// The names of the variables with which the first shell began.
    pub(super) initial_names: Vec<Text>,
    /// Whether the environment is known to have no variables besides the initial ones and those in `names_ever_set`.
    pub(super) knows_all_names: bool,
    /// The names of the variables that were set while `knows_all_names` held, even if their values are unknown.
    pub(super) names_ever_set: HashSet<String>,
    /// Whether an unknown variable is treated as not set in `${NAME:-default}`.
    pub(super) takes_defaults: bool,
    /// Whether an arithmetic expression is being expanded.
    pub(super) is_computing: bool,
    pub(super) defined_functions: Rc<HashMap<String, Rc<ShellFunction>>>,
    /// The variables that calls of functions may have changed.
    pub(super) calls: FunctionEffects,

    // Enclosing scopes
    pub(super) scopes: Vec<ShellScope>,
    /// How many scopes have been opened.
    pub(super) scope_count: u32,
    /// The branches around the command that has started the current shell.
    pub(super) outer_branches: Vec<ScriptBranch>,
    /// How many `Loop` scopes are open.
    pub(super) loop_depth: u32,
    /// How many function definitions are open.
    pub(super) function_depth: u32,
    /// How many shells are open.
    pub(super) shell_depth: u32,
    /// The numbers of the subshells that are open.
    pub(super) subshells: Vec<u32>,
    /// How many subshells have been opened.
    pub(super) subshell_count: u32,
    /// How many `$(…)` are open.
    pub(super) substitution_depth: u32,
    /// The index of the scope of the innermost `$(…)`.
    pub(super) substitution_scope: usize,
    /// The length of `hosts` where the innermost `$(…)` began.
    pub(super) substitution_hosts: usize,

    // The current shell
    /// The hosts and containers that the current command runs in, from the outside in.
    pub(super) hosts: Vec<Text>,
    /// Whether the last command succeeded, if that is known.
    pub(super) status: Option<bool>,
    /// Whether `set -e` applies.
    pub(super) ends_on_failure: bool,
    /// Whether `set -a` applies.
    pub(super) exports_all: bool,
    /// Once `IFS` is set: the characters that may or may not end a word.
    pub(super) separators: Vec<char>,
    /// Whether the current shell may lack the features of bash.
    pub(super) may_be_dash: bool,
    /// How many `&` and `|` there were so far.
    pub(super) forks: u32,
    /// The index of the first command before which the current script may have exited.
    pub(super) first_exit: Option<usize>,

    // Files of the container
    /// The files of the container, if the scripts in it are followed.
    pub(super) files: Option<&'f mut dyn ScriptFiles>,
    /// How many called or sourced script files are being read.
    pub(super) open_files: u32,
    /// The script files that have had their first pass.
    pub(super) files_after_first_pass: HashSet<Span>,
    /// The names of the files that commands have changed, without folders.
    pub(super) changed_files: HashSet<String>,
    /// The folders that commands have copied.
    pub(super) folder_copies: Vec<FolderCopy>,
    /// The commands that were added to the start scripts of the image.
    pub(super) appended_to_entrypoint: HashSet<Span>,

    // Facts from the first pass
    /// Whether this is the first pass, which fills the fields below.
    pub(super) is_first_pass: bool,
    pub(super) blocks: OutputBlocks,
    /// `< <(env)` with the rest of its line, by the place where its loop begins.
    pub(super) loop_inputs: HashMap<Span, Text>,
    /// How often each variable is set in the whole script.
    pub(super) assignment_counts: HashMap<String, u32>,
    /// Variables that are set inside a loop.
    pub(super) set_in_loops: HashSet<String>,
}

/// `NAME=value` or `NAME+=value` at the start of a command.
pub(super) struct ShellAssignment {
    pub(super) name: Text,
    pub(super) value: ShellWord,
    pub(super) appends: bool,
}

/// A simple command with expanded words, before it is added to the script.
#[derive(Default)]
pub(super) struct SimpleCommand {
    pub(super) words: Vec<ShellWord>,
    pub(super) assignments: Vec<ShellAssignment>,
    /// The files that its output goes to.
    pub(super) writes: Vec<Text>,
    pub(super) appends: bool,
    pub(super) output: Output,
    pub(super) input: Option<CommandInput>,
    pub(super) reads: Vec<Text>,
    pub(super) loop_test: Option<LoopTest>,
}

impl ShellState<'_> {
    pub(super) fn first_pass() -> Self {
        ShellState { is_first_pass: true, ..ShellState::default() }
    }

    /// Takes over what the first pass found out about a script.
    pub(super) fn learn_from(&mut self, first_pass: ShellState<'_>) {
        for (name, count) in first_pass.assignment_counts {
            *self.assignment_counts.entry(name).or_default() += count;
        }
        self.set_in_loops.extend(first_pass.set_in_loops);
        self.loop_inputs.extend(first_pass.loop_inputs);
        self.calls.merge(first_pass.calls);
        self.blocks.add(first_pass.blocks);
    }

    /// Returns `true` if loops and functions are being repeated, and the budget for that is not used up.
    pub(super) fn is_unrolling(&self) -> bool {
        self.remaining_budget > 0
    }

    /// Charges `amount` and the cost of copying the variables to the budget. Returns `false` if the budget is used up.
    pub(super) fn charge_budget(&mut self, amount: usize) -> bool {
        self.remaining_budget = self.remaining_budget.saturating_sub(
            amount + COST_PER_VARIABLE * (self.variables.len() + self.names_ever_set.len() + 1),
        );
        self.remaining_budget > 0
    }

    /// Marks the commands of a function's definition for removal, once a call replaces them. The markers `(` and `)` of subshells stay.
    pub(super) fn skip_definition(&mut self, commands: Range<usize>) {
        for command in self.script.commands.get_mut(commands).unwrap_or_default() {
            command.is_skipped = !matches!(command.program(), "(" | ")");
        }
    }

    /// Records the expanded text of the here-document at the offset `start`, if documents are collected.
    ///
    /// While commands are repeated, a document in a function is only recorded for its calls, not for the definition.
    pub(super) fn keep_document(&mut self, start: usize, text: &Text) {
        let is_definition = self.is_unrolling() && self.function_depth > 0;
        if is_definition {
            return;
        }
        let Some(documents) = &mut self.documents else { return };

        // A document is only known if it has the same text every time.
        let kept = documents.entry(start).or_insert_with(|| Some(text.clone()));
        if kept.as_ref().is_some_and(|known| known.as_str() != text.as_str()) {
            *kept = None;
        }
    }
}
