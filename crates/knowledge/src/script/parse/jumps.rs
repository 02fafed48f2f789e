//! Applies `return`, `continue`, `break`, `exit` and `exec` to the scopes and loops that they leave.

use super::Parser;
use super::state::ShellScopeKind;

/// A builtin after which the shell does not continue with the next command.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Jump {
    Break,
    Continue,
    Exec,
    Exit,
    Return,
}

impl Jump {
    pub(super) fn parse(program: &str) -> Option<Jump> {
        match program {
            "break" => Some(Jump::Break),
            "continue" => Some(Jump::Continue),
            "exec" => Some(Jump::Exec),
            "exit" => Some(Jump::Exit),
            "return" => Some(Jump::Return),
            _ => None,
        }
    }
}

impl Parser<'_, '_, '_> {
    /// Applies `return`, `continue`, `break`, `exit` or `exec`, after which the rest of some scopes does not run, or may not.
    pub(super) fn leave_scopes(&mut self, jump: Jump, argument: Option<&str>) {
        // An `exit` with another status reports a failure, which is assumed not to happen.
        let ends_script = matches!((jump, argument), (Jump::Exit, None | Some("0")) | (Jump::Exec, Some(_)));
        if ends_script && self.state.open_files > 0 && !self.state.is_in_subshell() {
            return self.state.exit();
        }
        let Some(outermost) = self.outermost_left_scope(jump, argument) else { return };

        // The number in `break 2` is not evaluated.
        let ends_round = matches!(jump, Jump::Continue | Jump::Break);
        let has_loop_count = ends_round && argument.is_some();
        let is_certain = self.state.is_certain_in(outermost) && !has_loop_count;
        for scope in self.state.scopes.iter_mut().skip(outermost) {
            scope.is_unreachable = is_certain;
            scope.may_be_skipped = !is_certain;
        }
        if !is_certain {
            if ends_round {
                self.may_end_rounds(outermost);
            }
            return;
        }
        if jump == Jump::Return {
            self.state.status = argument.and_then(|status| Some(status.parse::<u8>().ok()? == 0));
        }
        if jump != Jump::Continue {
            self.end_rounds(outermost);
        }
    }

    /// Returns the index of the outermost scope that `return`, `continue`, `break` or `exit` may leave.
    fn outermost_left_scope(&self, jump: Jump, argument: Option<&str>) -> Option<usize> {
        let mut kinds = self.state.scopes.iter().map(|scope| scope.kind);
        let is_loop = |kind| matches!(kind, ShellScopeKind::Round | ShellScopeKind::Loop);
        match (jump, argument) {
            (Jump::Return, _) => {
                kinds.rposition(|kind| matches!(kind, ShellScopeKind::Call | ShellScopeKind::Function))
            }
            // `break 2` is assumed to be able to leave all loops.
            (Jump::Continue | Jump::Break, Some(_)) => kinds.position(is_loop),
            (Jump::Continue | Jump::Break, None) => kinds.rposition(is_loop),
            (Jump::Exit, _) if self.state.is_in_subshell() => {
                kinds.rposition(|kind| kind == ShellScopeKind::Subshell)
            }
            _ => None,
        }
    }
}
