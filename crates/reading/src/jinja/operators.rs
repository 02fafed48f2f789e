//! Evaluates unary, binary and comparison operators. The methods return `None` if the result is unknown.

use minijinja::machinery::ast::{BinOp, BinOpKind, Compare, CompareOpKind, Expr, UnaryOp, UnaryOpKind};

use super::evaluator::EvaluationPass;
use super::limits::VISITED_UNITS_PER_STEP;
use super::traced::TracedText;
use super::value::JinjaValue;
use super::{growth, library, stand_in_operations};
use crate::source::Span;

/// The result of searching a list for a value.
pub(super) enum ListSearch {
    FoundAt(usize),
    Absent,
}

impl<'t> EvaluationPass<'_, '_, 't> {
    /// Evaluates `not operand` or `-operand`.
    pub(super) fn evaluate_unary(&mut self, unary: &UnaryOp<'t>, place: Span) -> Option<JinjaValue> {
        let operand = self.evaluate(&unary.expr);
        match unary.op {
            UnaryOpKind::Not => Some(JinjaValue::Bool(!operand.truthiness()?, place)),
            UnaryOpKind::Neg => {
                library::apply_operator(BinOpKind::Sub, &JinjaValue::Integer(0, place), &operand, place)
            }
        }
    }

    /// Evaluates an operator with two operands, such as `a + b` or `a and b`.
    pub(super) fn evaluate_binary(&mut self, binary: &BinOp<'t>, place: Span) -> Option<JinjaValue> {
        if matches!(binary.op, BinOpKind::ScAnd | BinOpKind::ScOr) {
            return self.evaluate_and_or(binary);
        }

        let mut left = self.evaluate(&binary.left);
        let mut right = self.evaluate(&binary.right);
        // In `host ~ ':' ~ port`, the hole for an unknown operand points at that operand, and not at the whole expression.
        if matches!(binary.op, BinOpKind::Concat) {
            for (value, operand) in [(&mut left, &binary.left), (&mut right, &binary.right)] {
                if matches!(value, JinjaValue::Unknown) {
                    *value = TracedText::hole(self.expression_place(operand)).into();
                }
            }
        }
        self.apply_operator(binary.op, &left, &right, place)
    }

    /// Evaluates `left and right` or `left or right`. As in Python, the result is one of the operands.
    fn evaluate_and_or(&mut self, binary: &BinOp<'t>) -> Option<JinjaValue> {
        // A true operand decides `or`, and a false operand decides `and`.
        let deciding_truth = matches!(binary.op, BinOpKind::ScOr);
        let left = self.evaluate(&binary.left);
        match left.truthiness() {
            Some(truth) if truth == deciding_truth => Some(left),
            Some(_) => Some(self.evaluate(&binary.right)),
            None => {
                // `unknown and false` is `false` only if the left side is a boolean; otherwise it could be `''` or `0`.
                let right = self.evaluate_conditionally(&binary.right);
                let right_decides = matches!(right, JinjaValue::Bool(truth, _) if truth == deciding_truth);
                if right_decides && is_always_boolean(&binary.left) { Some(right) } else { None }
            }
        }
    }

    /// Evaluates a chain such as `0 < port <= 65535`, and stops at the first comparison that does not hold.
    pub(super) fn evaluate_comparison_chain(
        &mut self,
        chain: &Compare<'t>,
        place: Span,
    ) -> Option<JinjaValue> {
        let mut left = self.evaluate(&chain.expr);
        for comparison in &chain.ops {
            let right = self.evaluate(&comparison.expr);
            if !self.compare(&comparison.op, &left, &right, place)? {
                return Some(JinjaValue::Bool(false, place));
            }
            left = right;
        }
        Some(JinjaValue::Bool(true, place))
    }

    fn compare(
        &mut self,
        op: &CompareOpKind,
        left: &JinjaValue,
        right: &JinjaValue,
        place: Span,
    ) -> Option<bool> {
        let (operator, is_negated) = match op {
            CompareOpKind::Eq => (BinOpKind::Eq, false),
            CompareOpKind::Ne => (BinOpKind::Eq, true),
            CompareOpKind::Lt => (BinOpKind::Lt, false),
            CompareOpKind::Lte => (BinOpKind::Lte, false),
            CompareOpKind::Gt => (BinOpKind::Gt, false),
            CompareOpKind::Gte => (BinOpKind::Gte, false),
            CompareOpKind::In => (BinOpKind::In, false),
            CompareOpKind::NotIn => (BinOpKind::In, true),
        };
        let truth = self.apply_operator(operator, left, right, place)?.truthiness()?;
        Some(truth != is_negated)
    }

    /// Applies a binary operator to two values. Concatenation and `in` are computed here, since they can work despite holes.
    pub(super) fn apply_operator(
        &mut self,
        op: BinOpKind,
        left: &JinjaValue,
        right: &JinjaValue,
        place: Span,
    ) -> Option<JinjaValue> {
        // A lookup in a dictionary is not charged by the dictionary's size.
        if let (BinOpKind::In, JinjaValue::Map(_)) = (op, right) {
            return Some(JinjaValue::Bool(right.get(&left.dictionary_key()?).is_some(), place));
        }
        if !self.evaluator.limits.spend((left.size() + right.size()) / VISITED_UNITS_PER_STEP) {
            return None;
        }

        match (op, left, right) {
            (BinOpKind::Concat | BinOpKind::Add, JinjaValue::Undefined, _)
            | (BinOpKind::Concat | BinOpKind::Add, _, JinjaValue::Undefined) => Some(JinjaValue::Undefined),
            (BinOpKind::Concat, ..)
            | (BinOpKind::Add, JinjaValue::Text(_), JinjaValue::Text(_) | JinjaValue::Unknown)
            | (BinOpKind::Add, JinjaValue::Unknown, JinjaValue::Text(_)) => {
                let mut joined = TracedText::new("", place);
                joined.push(&left.to_traced_text(place), None);
                joined.push(&right.to_traced_text(place), None);
                Some(joined.into())
            }
            (BinOpKind::Add, JinjaValue::List(_), JinjaValue::List(_)) => {
                Some(JinjaValue::list(left.as_list().iter().chain(right.as_list()).cloned()))
            }
            (BinOpKind::In, _, JinjaValue::List(_)) => {
                let is_found = matches!(self.search_list(right, left, place)?, ListSearch::FoundAt(_));
                Some(JinjaValue::Bool(is_found, place))
            }
            (BinOpKind::In, _, JinjaValue::Host(_)) => {
                Some(JinjaValue::Bool(self.get_item(right, left).is_defined()?, place))
            }
            _ => self.apply_library_operator(op, left, right, place),
        }
    }

    /// Lets minijinja apply an operator, unless the result may be too large. A stand-in can still be compared with `''`.
    fn apply_library_operator(
        &mut self,
        op: BinOpKind,
        left: &JinjaValue,
        right: &JinjaValue,
        place: Span,
    ) -> Option<JinjaValue> {
        let limits = &mut self.evaluator.limits;
        if !limits.check_size(growth::estimate_operator_result(op, left, right))
            || !limits.pay_for_library_call(left.size() + right.size())
        {
            return None;
        }
        library::apply_operator(op, left, right, place)
            .or_else(|| stand_in_operations::compare_with_empty_string(op, left, right, place))
    }

    /// Searches `list` for the first item that equals `needle`. Returns `None` if a comparison on the way is unknown.
    pub(super) fn search_list(
        &mut self,
        list: &JinjaValue,
        needle: &JinjaValue,
        place: Span,
    ) -> Option<ListSearch> {
        let needle_string = needle.as_str();
        for (index, item) in list.as_list().iter().enumerate() {
            let is_equal = match (item.as_str(), needle_string) {
                (Some(item), Some(needle)) => item == needle,
                _ => self.apply_operator(BinOpKind::Eq, item, needle, place)?.truthiness()?,
            };
            if is_equal {
                return Some(ListSearch::FoundAt(index));
            }
        }
        Some(ListSearch::Absent)
    }
}

/// Returns `true` if `expression` evaluates to a boolean whatever the variables are.
fn is_always_boolean(expression: &Expr<'_>) -> bool {
    use BinOpKind::{Eq, Gt, Gte, In, Lt, Lte, Ne};
    match expression {
        Expr::Test(_) | Expr::Compare(_) => true,
        Expr::UnaryOp(unary) => matches!(unary.op, UnaryOpKind::Not),
        Expr::BinOp(binary) => matches!(binary.op, Eq | Ne | Lt | Lte | Gt | Gte | In),
        Expr::Filter(filter) => filter.name == "bool",
        _ => false,
    }
}
