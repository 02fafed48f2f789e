//! The errors at which Ansible stops rendering a template. The evaluator records them, and continues with unknown values.

use minijinja::machinery::ast::{BinOpKind, Expr};

use super::value::JinjaValue;
use crate::source::Span;

/// The filters that are known to fail on an undefined value.
const STRICT_FILTERS: [&str; 9] =
    ["bool", "first", "int", "join", "length", "lower", "replace", "string", "trim"];

/// The maximum number of recorded undefined variables. A few are enough, since Ansible stops at the first.
const MAX_UNDEFINED_VARIABLES: usize = 16;

/// The errors that one evaluator has encountered.
#[derive(Debug, Default)]
pub struct JinjaFailures {
    /// The place and message of the first syntax error.
    pub syntax_error: Option<(Span, &'static str)>,
    /// The variables that are needed, but not defined.
    pub undefined_variables: Vec<UndefinedVariable>,
}

impl JinjaFailures {
    /// Adds the failures of another evaluator.
    pub fn append(&mut self, other: JinjaFailures) {
        self.syntax_error = self.syntax_error.or(other.syntax_error);
        self.record_undefined(other.undefined_variables);
    }

    pub(super) fn record_undefined(&mut self, variables: impl IntoIterator<Item = UndefinedVariable>) {
        self.undefined_variables.extend(variables);
        self.undefined_variables.truncate(MAX_UNDEFINED_VARIABLES);
    }
}

/// A use of a variable that is not defined.
#[derive(Debug, Clone)]
pub struct UndefinedVariable {
    /// The host in whose `hostvars` the variable was looked up, or `None` for a variable of the task.
    pub host: Option<usize>,
    /// The name of the variable.
    pub name: String,
    /// The innermost expression that uses the variable.
    pub place: Option<Span>,
}

/// Returns `true` if an undefined variable in an operand makes `expression` fail too, given that it evaluated to `result`.
///
/// Any other expression may have handled the undefined value, as `default` and `is defined` do.
pub(super) fn propagates_undefined(expression: &Expr<'_>, result: &JinjaValue) -> bool {
    let is_strict = match expression {
        Expr::Var(_) => true,
        Expr::BinOp(binary) => !matches!(binary.op, BinOpKind::In | BinOpKind::ScAnd | BinOpKind::ScOr),
        Expr::Filter(filter) => STRICT_FILTERS.contains(&filter.name),
        _ => false,
    };
    is_strict || result.has_undefined()
}
