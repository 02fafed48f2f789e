//! Maps the nodes of minijinja's syntax tree to places in the user's files.

use minijinja::machinery::{self, ast::Expr};

use super::evaluator::EvaluationPass;
use super::limits::MAX_DEPTH;
use crate::source::Span;
use crate::text::Slice;

impl<'t> EvaluationPass<'_, '_, 't> {
    /// Returns the source text of the node with `span`.
    pub(super) fn node_text(&self, span: machinery::Span) -> Slice<'t> {
        self.source.range(span.start_offset as usize..span.end_offset as usize)
    }

    /// Returns the place of the node with `span`.
    pub(super) fn node_place(&self, span: machinery::Span) -> Span {
        self.node_text(span).span()
    }

    /// Returns the place of a whole expression, including its operands.
    pub(super) fn expression_place(&self, expression: &Expr<'t>) -> Span {
        self.node_place(full_span(expression))
    }

    /// Returns the place of the `{{ … }}` around a printed expression.
    pub(super) fn tag_place(&self, expression: &Expr<'t>) -> Span {
        let source = self.source.as_str();
        let span = full_span(expression);
        let before = source.get(..span.start_offset as usize).unwrap_or_default();
        let after = source.get(span.end_offset as usize..).unwrap_or_default();

        // The span of `port` in `{{- (port) -}}` includes neither the minus signs nor the parentheses.
        let before_tag = before.trim_end_matches([' ', '-', '(']).strip_suffix("{{").unwrap_or(before);
        let after_tag = after.trim_start_matches([' ', '-', ')']).strip_prefix("}}").unwrap_or(after);
        self.source.range(before_tag.len()..source.len() - after_tag.len()).span()
    }
}

/// Returns the span of an expression from its leftmost operand. minijinja's span of `port | int` only starts at `int`.
fn full_span(expression: &Expr<'_>) -> machinery::Span {
    let operands = std::iter::successors(Some(expression), |outer| left_operand(outer));
    let leftmost = operands.take(MAX_DEPTH).last().unwrap_or(expression);
    machinery::Span { start_offset: leftmost.span().start_offset, ..expression.span() }
}

/// Returns the operand that is written first, such as `port` in `port | int`.
fn left_operand<'e, 't>(expression: &'e Expr<'t>) -> Option<&'e Expr<'t>> {
    match expression {
        Expr::Filter(filter) => filter.expr.as_ref(),
        Expr::Test(test) => Some(&test.expr),
        Expr::GetAttr(access) => Some(&access.expr),
        Expr::GetItem(access) => Some(&access.expr),
        Expr::Slice(slice) => Some(&slice.expr),
        Expr::Call(call) => Some(&call.expr),
        Expr::BinOp(binary) => Some(&binary.left),
        Expr::IfExpr(conditional) => Some(&conditional.true_expr),
        _ => None,
    }
}
