//! Evaluates expressions. Subscripts, operators, calls, filters and tests have their own modules.
//!
//! An operation that only moves values keeps their holes and places. One that depends on the contents of a hole has an unknown
//! result, for which the helper methods return `None`.

use minijinja::machinery::ast::{CallArg, Const, Expr, Filter, IfExpr, Spanned};

use super::arguments::JinjaArguments;
use super::evaluator::EvaluationPass;
use super::failures::propagates_undefined;
use super::library;
use super::traced::ANY_LINES;
use super::value::JinjaValue;
use crate::source::Span;

impl<'t> EvaluationPass<'_, '_, 't> {
    /// Evaluates `expression`, and records the undefined variables that it needs.
    pub(super) fn evaluate(&mut self, expression: &Expr<'t>) -> JinjaValue {
        if !self.evaluator.limits.enter(1) {
            return JinjaValue::Unknown;
        }
        let place = self.expression_place(expression);
        let earlier_failures = self.evaluator.failures.undefined_variables.len();
        let value = self.evaluate_node(expression, place).unwrap_or(JinjaValue::Unknown);
        self.evaluator.limits.leave();

        // An undefined variable is no failure in code that may not run, or in an expression such as `port | default(9092)`.
        let undefined = &mut self.evaluator.failures.undefined_variables;
        let has_new_failures = undefined.len() > earlier_failures;
        if has_new_failures && (self.is_conditional || !propagates_undefined(expression, &value)) {
            undefined.truncate(earlier_failures);
        }
        for variable in undefined.iter_mut().skip(earlier_failures) {
            variable.place.get_or_insert(place);
        }

        self.evaluator.limits.admit(value)
    }

    /// Like [`Self::evaluate`], but records no failure if the result is or contains an undefined value.
    ///
    /// This is for values that the template may test before it uses them, as after `{% set port = kafka_port %}`.
    pub(super) fn evaluate_allowing_undefined(&mut self, expression: &Expr<'t>) -> JinjaValue {
        let earlier_failures = self.evaluator.failures.undefined_variables.len();
        let value = self.evaluate(expression);
        if value.has_undefined() {
            self.evaluator.failures.undefined_variables.truncate(earlier_failures);
        }
        value
    }

    /// Like [`Self::evaluate`], but replaces an undefined variable with the scope's stand-in for it, if there is one.
    ///
    /// A template that prints a variable only works if the variable is set somewhere, such as on the command line.
    pub(super) fn evaluate_for_printing(&mut self, expression: &Expr<'t>) -> JinjaValue {
        let value = self.evaluate(expression);
        if let (JinjaValue::Undefined, Expr::Var(variable)) = (&value, expression)
            && let Some(stand_in) = self.evaluator.scope.given(self.host, variable.id)
        {
            return stand_in.to_value(self.expression_place(expression));
        }
        value
    }

    /// Like [`Self::evaluate`], for an expression that may not be reached because it is under an unknown condition.
    pub(super) fn evaluate_conditionally(&mut self, expression: &Expr<'t>) -> JinjaValue {
        let was_conditional = std::mem::replace(&mut self.is_conditional, true);
        let value = self.evaluate(expression);
        self.is_conditional = was_conditional;
        value
    }

    /// Evaluates the arguments of a call. Returns `None` for `*args` and `**kwargs`, which are not supported.
    pub(super) fn evaluate_arguments(&mut self, nodes: &[CallArg<'t>]) -> Option<JinjaArguments<'t>> {
        let mut arguments = JinjaArguments::default();
        for node in nodes {
            match node {
                CallArg::Pos(value) => arguments.positional.push(self.evaluate(value)),
                CallArg::Kwarg(name, value) => arguments.keywords.push((name, self.evaluate(value))),
                CallArg::PosSplat(_) | CallArg::KwargSplat(_) => return None,
            }
        }
        Some(arguments)
    }

    fn evaluate_node(&mut self, expression: &Expr<'t>, place: Span) -> Option<JinjaValue> {
        match expression {
            Expr::Var(variable) => self.look_up_variable(variable.id),
            Expr::Const(constant) => self.evaluate_constant(constant, place),
            Expr::List(list) => Some(self.evaluate_list(&list.items)),
            Expr::Tuple(tuple) => Some(self.evaluate_list(&tuple.items)),
            Expr::Map(map) => {
                let entries = map.keys.iter().zip(&map.values);
                Some(JinjaValue::map(entries.map(|(key, value)| (self.evaluate(key), self.evaluate(value)))))
            }
            Expr::GetAttr(access) => {
                let container = self.evaluate(&access.expr);
                Some(self.get_attribute(&container, access.name))
            }
            Expr::GetItem(access) => {
                let container = self.evaluate(&access.expr);
                let key = self.evaluate(&access.subscript_expr);
                Some(self.get_item(&container, &key))
            }
            Expr::Slice(slice) => self.evaluate_slice(slice, place),
            Expr::UnaryOp(unary) => self.evaluate_unary(unary, place),
            Expr::BinOp(binary) => self.evaluate_binary(binary, place),
            Expr::Compare(chain) => self.evaluate_comparison_chain(chain, place),
            Expr::IfExpr(conditional) => Some(self.evaluate_if(conditional, place)),
            Expr::Filter(filter) => self.evaluate_filter(filter, place),
            Expr::Test(test) => {
                let value = self.evaluate(&test.expr);
                let arguments = self.evaluate_arguments(&test.args)?;
                Some(JinjaValue::Bool(self.apply_test(test.name, &value, &arguments, place)?, place))
            }
            Expr::Call(call) => self.evaluate_call(call, place),
        }
    }

    /// Looks up a variable among those that the template has set, and then in the scope.
    fn look_up_variable(&mut self, name: &str) -> Option<JinjaValue> {
        if self.has_untracked_change {
            return None;
        }
        match self.local_scopes.iter().rev().find_map(|scope| scope.get(name)) {
            Some(local) => Some(local.value.clone()),
            None => Some(self.evaluator.evaluate_host_variable(self.host, name)),
        }
    }

    /// Evaluates a literal. The place of a non-empty string excludes its quotes.
    fn evaluate_constant(&self, constant: &Spanned<Const>, place: Span) -> Option<JinjaValue> {
        let written = self.node_text(constant.span());
        let unquoted = written.range(1..written.as_str().len().saturating_sub(1));
        match constant.value.as_str() {
            // The parser has already decoded the escapes, so a raw string such as `'\1'` is taken from the source.
            Some(_) if self.has_raw_strings && unquoted.as_str().contains('\\') => {
                Some(JinjaValue::string(unquoted.as_str(), unquoted.span()))
            }
            Some(string) if !string.is_empty() => Some(JinjaValue::string(string, unquoted.span())),
            _ => library::convert_constant(&constant.value, place),
        }
    }

    fn evaluate_list(&mut self, items: &[Expr<'t>]) -> JinjaValue {
        JinjaValue::list(items.iter().map(|item| self.evaluate(item)))
    }

    /// Evaluates `a if condition else b`.
    fn evaluate_if(&mut self, conditional: &IfExpr<'t>, place: Span) -> JinjaValue {
        match (self.evaluate(&conditional.test_expr).truthiness(), &conditional.false_expr) {
            (Some(true), _) => self.evaluate(&conditional.true_expr),
            (Some(false), Some(false_expr)) => self.evaluate(false_expr),
            (Some(false), None) => JinjaValue::Omitted,
            (None, false_expr) => {
                let true_value = self.evaluate_conditionally(&conditional.true_expr);
                let false_value = false_expr.as_ref().map(|branch| self.evaluate_conditionally(branch));

                // A branch such as `',SSL://:9094' if tls` adds list entries or lines, which a single hole does not allow for.
                let has_separator = |value: &JinjaValue| value.raw_text().contains([',', '\n']);
                if has_separator(&true_value) || false_value.as_ref().is_some_and(has_separator) {
                    JinjaValue::string(ANY_LINES, place)
                } else {
                    JinjaValue::Unknown
                }
            }
        }
    }

    /// Evaluates `value | filter(arguments)`, and records the first filter that gives no result for a known value.
    fn evaluate_filter(&mut self, filter: &Filter<'t>, place: Span) -> Option<JinjaValue> {
        let value = self.evaluate(filter.expr.as_ref()?);
        let arguments = self.evaluate_arguments(&filter.args)?;
        let result = self
            .apply_filter(filter.name, &value, &arguments, place)
            .or_else(|| self.stand_in_for_call(filter.name, &value, &arguments, place));

        if result.is_none() && value.has_known_type() {
            self.evaluator.unknown_filter.get_or_insert_with(|| (place, filter.name.to_owned()));
        }
        result
    }
}
