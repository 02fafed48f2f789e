//! Dispatches filters to their implementations, and implements those that choose among values or call other filters and tests.
//!
//! The functions return `None` if the result is unknown, or if the filter is not supported with these arguments.

use super::arguments::JinjaArguments;
use super::evaluator::EvaluationPass;
use super::limits::VISITED_UNITS_PER_STEP;
use super::value::JinjaValue;
use super::{collection_filters, growth, library, scalar_filters};
use crate::source::Span;

/// Returns the short name of a filter or test, such as `bool` for `ansible.builtin.bool`.
pub(super) fn without_builtin_prefix(name: &str) -> &str {
    name.strip_prefix("ansible.builtin.").unwrap_or(name)
}

impl<'t> EvaluationPass<'_, '_, 't> {
    /// Returns `value | name(arguments)`.
    pub(super) fn apply_filter(
        &mut self,
        name: &str,
        value: &JinjaValue,
        arguments: &JinjaArguments<'t>,
        place: Span,
    ) -> Option<JinjaValue> {
        let name = without_builtin_prefix(name);
        if !self.evaluator.limits.check_size(growth::estimate_call_result(name, value, arguments)) {
            return None;
        }

        // `default` does not go through its value, so its cost does not depend on the size.
        let steps =
            if matches!(name, "default" | "d") { 1 } else { 1 + value.size() / VISITED_UNITS_PER_STEP };
        // A filter counts as a level of nesting, because `map('map', 'map', …)` recurses.
        if !self.evaluator.limits.enter(steps) {
            return None;
        }

        let result = match name {
            "default" | "d" => apply_default(value, arguments, place),
            "mandatory" => Some(value.clone()),
            // For `none`, Ansible's `ternary` may return a third argument, which is not supported.
            "ternary" if !matches!(value, JinjaValue::Null) => apply_ternary(value, arguments),
            "extract" => self.apply_extract(value, arguments),
            "map" => self.apply_map(value, arguments, place),
            "select" | "reject" | "selectattr" | "rejectattr" => {
                self.apply_select(name, value, arguments, place)
            }
            "regex_replace" | "regex_search" => self.apply_regex_filter(name, value, arguments, place),
            _ => self.apply_pure_filter(name, value, arguments, place),
        };
        self.evaluator.limits.leave();
        Some(self.evaluator.limits.admit(result?))
    }

    /// Applies a filter that needs nothing but its value and its arguments. minijinja is the fallback, since it cannot keep holes.
    fn apply_pure_filter(
        &mut self,
        name: &str,
        value: &JinjaValue,
        arguments: &JinjaArguments<'t>,
        place: Span,
    ) -> Option<JinjaValue> {
        let input_size = value.size() + arguments.size();
        // `combine` makes a new dictionary for each one that it adds.
        let dictionary_copies = if name == "combine" {
            arguments.positional.iter().flat_map(JinjaValue::as_list).count()
        } else {
            0
        };
        let steps = arguments.size() + input_size.saturating_mul(dictionary_copies) / VISITED_UNITS_PER_STEP;
        if !self.evaluator.limits.spend(steps) {
            return None;
        }

        let result = scalar_filters::apply(name, value, arguments, place)
            .or_else(|| collection_filters::apply(name, value, arguments, place));
        if result.is_some() {
            return result;
        }

        if !self.evaluator.limits.pay_for_library_call(input_size) {
            return None;
        }
        match name {
            // Ansible's `split` filter is Python's `str.split`.
            "split" => library::call_method(name, value, arguments, place),
            _ => library::apply_filter(name, value, arguments, place),
        }
    }

    /// Applies `key | extract(container, nested_keys)`, which returns `container[key][nested_key]…`.
    fn apply_extract(&mut self, key: &JinjaValue, arguments: &JinjaArguments<'t>) -> Option<JinjaValue> {
        let (container, nested_keys) = arguments.positional.split_first()?;
        let mut current = self.get_item(container, key);
        for nested_key in nested_keys.iter().flat_map(JinjaValue::as_list) {
            current = self.get_item(&current, nested_key);
        }
        Some(current)
    }

    /// Applies `map('filter', …)` or `map(attribute='path', default=…)`.
    fn apply_map(
        &mut self,
        value: &JinjaValue,
        arguments: &JinjaArguments<'t>,
        place: Span,
    ) -> Option<JinjaValue> {
        let items = value.loop_items()?;
        let filter_arguments = arguments.without_first(1);

        let mut mapped = Vec::new();
        for item in items.iter() {
            if !self.evaluator.limits.spend(1) {
                return None;
            }

            let result = if let Some(filter) = arguments.positional.first() {
                self.apply_filter(filter.as_str()?, item, &filter_arguments, place)
                    .unwrap_or(JinjaValue::Unknown)
            } else {
                let attribute = self.get_by_path(item, arguments.keyword("attribute")?, place);
                match (attribute, arguments.keyword("default")) {
                    (JinjaValue::Undefined, Some(default)) => default.clone(),
                    (attribute, _) => attribute,
                }
            };
            mapped.push(result);
        }
        Some(JinjaValue::list(mapped))
    }

    /// Applies `select('test', …)`, `selectattr('path', 'test', …)`, or their opposites `reject` and `rejectattr`.
    fn apply_select(
        &mut self,
        name: &str,
        value: &JinjaValue,
        arguments: &JinjaArguments<'t>,
        place: Span,
    ) -> Option<JinjaValue> {
        let keeps_matches = name.starts_with("select");
        let path = if name.ends_with("attr") { Some(arguments.positional.first()?) } else { None };
        let test_position = usize::from(path.is_some());
        let items = value.loop_items()?;
        let test_arguments = arguments.without_first(test_position + 1);

        let mut kept = Vec::new();
        for item in items.iter() {
            if !self.evaluator.limits.spend(1) {
                return None;
            }

            let subject = path.map_or_else(|| item.clone(), |path| self.get_by_path(item, path, place));
            let is_match = match arguments.positional.get(test_position) {
                Some(test) => self.apply_test(test.as_str()?, &subject, &test_arguments, place)?,
                None => subject.truthiness()?,
            };
            if is_match == keeps_matches {
                kept.push(item.clone());
            }
        }
        Some(JinjaValue::list(kept))
    }
}

/// Applies `default(default_value, boolean)`. If `boolean` is true, the default also replaces a falsy value such as `''`.
fn apply_default(value: &JinjaValue, arguments: &JinjaArguments<'_>, place: Span) -> Option<JinjaValue> {
    let replaces_falsy = arguments.get(1, "boolean").map_or(Some(false), JinjaValue::truthiness)?;
    let keeps_value = value.is_defined()? && (!replaces_falsy || value.truthiness()?);
    if keeps_value {
        return Some(value.clone());
    }
    Some(arguments.get(0, "default_value").cloned().unwrap_or_else(|| JinjaValue::string("", place)))
}

/// Applies `condition | ternary(true_val, false_val)`.
fn apply_ternary(condition: &JinjaValue, arguments: &JinjaArguments<'_>) -> Option<JinjaValue> {
    let chosen =
        if condition.truthiness()? { arguments.get(0, "true_val") } else { arguments.get(1, "false_val") };
    chosen.cloned()
}
