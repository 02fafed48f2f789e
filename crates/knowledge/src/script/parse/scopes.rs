//! The stack of compound commands around the current position, and whether a command there runs.

use super::MAX_DEPTH;
use super::state::{ShellScope, ShellScopeKind, ShellState, SimpleCommand};
use crate::script::{ScriptBranch, ShellWord};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// How many scopes are searched for the branches of a command, so that deep nesting does not take quadratic time.
const MAX_BRANCH_SCOPES: usize = 32;

impl ShellState<'_> {
    /// Opens a scope inside the current one, and updates the depth counters. Deep nesting is charged to the work budget.
    pub(super) fn open_scope(&mut self, kind: ShellScopeKind) {
        self.loop_depth += u32::from(kind == ShellScopeKind::Loop);
        self.function_depth += u32::from(kind == ShellScopeKind::Function);
        self.shell_depth += u32::from(kind == ShellScopeKind::Subshell);
        if kind == ShellScopeKind::Subshell {
            self.subshell_count += 1;
            self.subshells.push(self.subshell_count);
        }
        self.remaining_budget = self.remaining_budget.saturating_sub(self.scopes.len());
        self.scope_count += 1;
        self.scopes.push(ShellScope {
            kind,
            branch: ScriptBranch { number: self.scope_count, name: None },
            is_in_test: false,
            is_choice: false,
            first_assigned: self.assigned.len(),
            is_in_conditional: self.is_conditional(),
            is_repeated: self.is_repeated() || matches!(kind, ShellScopeKind::Loop | ShellScopeKind::Round),
            has_changed_folder: false,
            first_command: self.script.commands.len(),
            may_be_skipped: false,
            folder: None,
            guard: None,
            runs: matches!(kind, ShellScopeKind::Group | ShellScopeKind::Call) || self.is_unreachable(),
            is_unreachable: self.is_unreachable(),
        });
    }

    /// Closes the innermost scope. If it may not have run or was a subshell, the status and the variables that it set become unknown.
    ///
    /// A subshell that has changed its working directory gets a `)` command, and `PWD` is restored.
    pub(super) fn close_scope(&mut self) {
        let Some(scope) = self.scopes.pop() else { return };
        self.loop_depth -= u32::from(scope.kind == ShellScopeKind::Loop);
        self.function_depth -= u32::from(scope.kind == ShellScopeKind::Function);
        self.shell_depth -= u32::from(scope.kind == ShellScopeKind::Subshell);
        if scope.kind == ShellScopeKind::Subshell {
            self.subshells.pop();
        }

        if scope.has_changed_folder
            && let Some(last) = self.script.commands.last()
        {
            self.add_marker(")", last.span);
        }
        if scope.runs && (!scope.may_be_skipped || self.is_unreachable()) {
            return;
        }
        self.status = None;
        // A `Chain` is assumed to have run, unless it was marked as uncertain.
        let keeps_variables = scope.kind == ShellScopeKind::Chain && !scope.may_be_skipped;
        if !keeps_variables {
            for name in self.assigned.drain(scope.first_assigned.min(self.assigned.len())..) {
                self.variables.remove(&name);
                if self.knows_all_names {
                    self.names_ever_set.insert(name);
                }
            }
        }
        self.variables.extend(scope.folder.map(|folder| ("PWD".to_owned(), folder)));
    }

    pub(super) fn innermost_scope(&self) -> Option<ShellScopeKind> {
        self.scopes.last().map(|scope| scope.kind)
    }

    /// Returns `true` if a command at this point may not run.
    pub(super) fn is_conditional(&self) -> bool {
        self.scopes.last().is_some_and(|scope| {
            let runs_unconditionally = matches!(
                scope.kind,
                ShellScopeKind::Subshell
                    | ShellScopeKind::Group
                    | ShellScopeKind::Round
                    | ShellScopeKind::Call
                    | ShellScopeKind::Chain
            );
            scope.is_in_conditional || scope.may_be_skipped || !(runs_unconditionally || scope.runs)
        })
    }

    /// Returns `true` if a command at this point certainly does not run.
    pub(super) fn is_unreachable(&self) -> bool {
        self.scopes.last().is_some_and(|scope| scope.is_unreachable)
    }

    /// Returns `true` inside a loop.
    pub(super) fn is_repeated(&self) -> bool {
        self.scopes.last().is_some_and(|scope| scope.is_repeated)
    }

    /// Returns `true` if an enclosing shell continues after the current one ends.
    pub(super) fn is_in_subshell(&self) -> bool {
        self.shell_depth > 1
    }

    /// Returns `true` if a command at this point runs whenever the scope with this `index` does, and in the same shell.
    pub(super) fn is_certain_in(&self, index: usize) -> bool {
        let scopes = || self.scopes.iter().skip(index);
        scopes().all(|scope| !scope.may_be_skipped) && scopes().skip(1).all(|scope| scope.runs)
    }

    /// Returns the undecided branches around this point. See [`crate::script::branches_of`].
    pub(super) fn branches(&self) -> Vec<ScriptBranch> {
        let is_undecided = |scope: &&ShellScope| {
            let is_branch = matches!(
                scope.kind,
                ShellScopeKind::Branch
                    | ShellScopeKind::Case
                    | ShellScopeKind::Tail
                    | ShellScopeKind::Function
            );
            scope.may_be_skipped || scope.is_choice || (is_branch && !scope.runs && !scope.is_in_test)
        };
        let own = self.scopes.iter().take(MAX_BRANCH_SCOPES).filter(is_undecided).map(|scope| &scope.branch);
        self.outer_branches.iter().chain(own).cloned().collect()
    }

    /// Names the innermost scope after its function or its `case` pattern.
    pub(super) fn name_branch(&mut self, name: &str) {
        if let Some(scope) = self.scopes.last_mut() {
            scope.branch.name = Some(name.into());
        }
    }

    /// Records whether the rest of the innermost scope runs. `None` means that this is unknown.
    pub(super) fn set_scope_runs(&mut self, runs: Option<bool>) {
        if let Some(scope) = self.scopes.last_mut().filter(|scope| !scope.is_unreachable) {
            scope.runs = runs.is_some();
            scope.is_unreachable = runs == Some(false);
        }
    }

    /// Records that the effects of the innermost scope may not apply.
    pub(super) fn mark_uncertain(&mut self) {
        if let Some(scope) = self.scopes.last_mut() {
            scope.may_be_skipped = true;
        }
    }

    /// Makes the innermost scope depend on the command with this `index`, if that is a `grep`, is the last one, and certainly runs.
    pub(super) fn depend_on_grep(&mut self, index: usize, must_find: bool) {
        let Some(scope) = self.scopes.last_mut().filter(|scope| !scope.is_in_conditional) else { return };
        if let Some([test]) = self.script.commands.get_mut(index..)
            && test.program() == "grep"
        {
            scope.guard = Some(must_find);
            test.is_conditional = false;
        }
    }

    /// Handles `exit` or `exec` in a called script. If it certainly runs, the rest is unreachable. Otherwise, its position is recorded.
    pub(super) fn exit(&mut self) {
        if self.is_certain_in(0) {
            return self.scopes.iter_mut().for_each(|scope| scope.is_unreachable = true);
        }
        self.first_exit.get_or_insert(self.script.commands.len());
    }

    /// Adds a `(` command before the first `cd` in a subshell. [`Self::close_scope`] adds the `)` at which the old directory applies again.
    pub(super) fn begin_directory_change(&mut self, span: Span) {
        if self.is_unrolling()
            && (self.is_in_subshell() || self.open_files > 0)
            && let Some(shell) = self.scopes.iter_mut().rfind(|scope| scope.kind == ShellScopeKind::Subshell)
            && !std::mem::replace(&mut shell.has_changed_folder, true)
        {
            shell.folder = self.variables.get("PWD").cloned();
            self.add_marker("(", span);
        }
    }

    /// Adds a command that is not in the text, at the start of `span`.
    fn add_marker(&mut self, name: &str, span: Span) {
        let span = Span { end: span.start, ..span };
        let words = vec![ShellWord { text: Text::decoded(name, span), span, has_random_uuid: false }];
        self.add_certain_command(SimpleCommand { words, ..SimpleCommand::default() }, MAX_DEPTH);
    }
}
