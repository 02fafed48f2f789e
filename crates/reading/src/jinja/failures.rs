//! What makes Ansible stop in a template. The evaluator goes on with a hole.

use minijinja::machinery::ast::{BinOpKind, Expr};

use super::value::JinjaValue;
use crate::source::Span;

/// The filters that are known to fail on an undefined value.
const STRICT_FILTERS: [&str; 9] =
    ["bool", "first", "int", "join", "length", "lower", "replace", "string", "trim"];

/// Ansible stops at the first one anyway.
const MOST: usize = 16;

/// All that one evaluator has met.
#[derive(Debug, Default)]
pub struct JinjaFailures {
    /// The first syntax error, and what is wrong there.
    pub syntax: Option<(Span, &'static str)>,
    /// The variables that are needed, but not defined.
    pub missing: Vec<UndefinedVariable>,
}

/// A variable that is not defined.
#[derive(Debug, Clone)]
pub struct UndefinedVariable {
    /// The host in whose `hostvars` it was looked for.
    pub host: Option<usize>,
    /// Its name.
    pub name: String,
    /// The expression that asks for it.
    pub place: Option<Span>,
}

impl JinjaFailures {
    /// Adds those of another evaluator.
    pub fn append(&mut self, other: JinjaFailures) {
        self.syntax = self.syntax.or(other.syntax);
        self.miss(other.missing);
    }

    pub(super) fn miss(&mut self, more: impl IntoIterator<Item = UndefinedVariable>) {
        self.missing.extend(more);
        self.missing.truncate(MOST);
    }
}

/// Does an expression with this result still lack the variables that its parts lack? Any other may have
/// dealt with them, as `default` and `is defined` do.
pub(super) fn passes_on(expression: &Expr<'_>, result: &JinjaValue) -> bool {
    let is_strict = match expression {
        Expr::Var(_) => true,
        Expr::BinOp(binary) => !matches!(binary.op, BinOpKind::In | BinOpKind::ScAnd | BinOpKind::ScOr),
        Expr::Filter(filter) => STRICT_FILTERS.contains(&filter.name),
        _ => false,
    };
    is_strict || result.has_undefined()
}
