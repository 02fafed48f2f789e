//! Evaluates Jinja's tests, such as `port is defined` and `release is version('4.0', '>=')`.

use minijinja::machinery::ast::BinOpKind;

use super::arguments::JinjaArguments;
use super::evaluator::EvaluationPass;
use super::filters::without_builtin_prefix;
use super::library;
use super::limits::PARSED_BYTES_PER_STEP;
use super::value::JinjaValue;
use crate::source::Span;

impl<'t> EvaluationPass<'_, '_, 't> {
    /// Returns the result of `value is name(arguments)`, or `None` if the result is unknown or the test is not supported.
    pub(super) fn apply_test(
        &mut self,
        name: &str,
        value: &JinjaValue,
        arguments: &JinjaArguments<'t>,
        place: Span,
    ) -> Option<bool> {
        let text_length: usize =
            arguments.positional.iter().chain([value]).map(|input| input.raw_text().len()).sum();
        if !self.evaluator.limits.spend(text_length / PARSED_BYTES_PER_STEP) {
            return None;
        }

        match (without_builtin_prefix(name), arguments.positional.as_slice()) {
            ("defined", _) => value.is_defined(),
            ("undefined", _) => value.is_defined().map(|is_defined| !is_defined),
            _ if !value.has_known_type() => None,
            ("none", _) => Some(matches!(value, JinjaValue::Null)),
            ("string", _) => Some(matches!(value, JinjaValue::Text(_))),
            ("mapping", _) => Some(matches!(value, JinjaValue::Map(_) | JinjaValue::Host(_))),
            ("sequence" | "iterable", _) => {
                Some(matches!(value, JinjaValue::Text(_) | JinjaValue::List(_) | JinjaValue::Map(_)))
            }
            ("in", [container]) => self.apply_operator(BinOpKind::In, value, container, place)?.truthiness(),
            ("contains", [item]) => self.apply_operator(BinOpKind::In, item, value, place)?.truthiness(),
            ("match", [_]) => {
                let regex = self.compile_regex(arguments)?;
                Some(regex.find(value.as_str()?).is_some_and(|first_match| first_match.start() == 0))
            }
            ("search" | "regex", [_]) => Some(self.compile_regex(arguments)?.is_match(value.as_str()?)),
            ("version" | "version_compare", [other, operator]) if arguments.keywords.is_empty() => {
                compare_versions(value, operator.as_str()?, other, place)
            }
            // In Python, `True` is a number too.
            ("number", _) if matches!(value, JinjaValue::Bool(..)) => Some(true),
            (name, _) => {
                if !self.evaluator.limits.pay_for_library_call(value.size() + arguments.size()) {
                    return None;
                }
                library::apply_test(name, value, arguments, place)
            }
        }
    }
}

/// Compares two versions component by component. `operator` is the name of a Jinja test, such as `>=` or `lt`.
fn compare_versions(left: &JinjaValue, operator: &str, right: &JinjaValue, place: Span) -> Option<bool> {
    let arguments = JinjaArguments::from_positional(vec![version_components(right, place)?]);
    library::apply_test(operator, &version_components(left, place)?, &arguments, place)
}

/// Returns the list `[3, 9, 1]` for `3.9.1`, or `None` if a component is not an integer.
fn version_components(version: &JinjaValue, place: Span) -> Option<JinjaValue> {
    let mut components = Vec::new();
    for component in version.to_traced_text(place).as_str().split('.') {
        components.push(JinjaValue::Integer(component.parse().ok()?, place));
    }
    Some(JinjaValue::list(components))
}
