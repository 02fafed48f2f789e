//! Evaluates calls of functions and methods, such as `range(3)` and `voters.append(host)`. `None` means that the result is unknown.

use minijinja::machinery::ast::{Call, Expr, GetAttr};

use super::arguments::JinjaArguments;
use super::assignments::steps_to_copy;
use super::evaluator::EvaluationPass;
use super::limits::VISITED_UNITS_PER_STEP;
use super::operators::ListSearch;
use super::traced::ANY_LINES;
use super::value::JinjaValue;
use super::{growth, library, stand_in_operations};
use crate::source::Span;

/// The Python methods that change their list or dictionary in place.
const MUTATING_METHODS: [&str; 11] = [
    "append",
    "extend",
    "update",
    "insert",
    "pop",
    "popitem",
    "remove",
    "clear",
    "setdefault",
    "sort",
    "reverse",
];

impl<'t> EvaluationPass<'_, '_, 't> {
    /// Evaluates `function(arguments)` or `receiver.method(arguments)`.
    pub(super) fn evaluate_call(&mut self, call: &Call<'t>, place: Span) -> Option<JinjaValue> {
        let arguments = self.evaluate_arguments(&call.args);
        match &call.expr {
            Expr::GetAttr(method) if MUTATING_METHODS.contains(&method.name) => {
                self.call_mutating_method(method, arguments)
            }
            Expr::GetAttr(method) => {
                let receiver = self.evaluate(&method.expr);
                let arguments = arguments?;
                self.call_method(method.name, &receiver, &arguments, place)
                    .or_else(|| self.stand_in_for_call(method.name, &receiver, &arguments, place))
            }
            Expr::Var(function) => self.call_function(function.id, &arguments?, place),
            _ => None,
        }
    }

    /// Returns the result of a filter or method that cannot be computed, such as `to_uuid`, if the scope uses stand-ins.
    pub(super) fn stand_in_for_call(
        &self,
        name: &str,
        value: &JinjaValue,
        arguments: &JinjaArguments<'t>,
        place: Span,
    ) -> Option<JinjaValue> {
        let new_random = self.evaluator.scope.draw()?;
        stand_in_operations::apply_filter(name, value, arguments, new_random, place)
    }

    fn call_function(
        &mut self,
        name: &str,
        arguments: &JinjaArguments<'t>,
        place: Span,
    ) -> Option<JinjaValue> {
        match (name, arguments.positional.as_slice()) {
            ("namespace" | "dict", []) => {
                let entries = arguments.keywords.iter();
                Some(JinjaValue::map(
                    entries.map(|(key, value)| (JinjaValue::string(*key, place), value.clone())),
                ))
            }
            ("range", [stop]) => self.make_range(0, stop.as_integer()?, place),
            ("range", [start, stop]) => self.make_range(start.as_integer()?, stop.as_integer()?, place),
            ("lookup", _) => stand_in_operations::lookup(arguments, self.evaluator.scope.draw()?, place),
            ("query" | "q" | "now" | "range" | "dict", _) => None,
            // Any other function may be a macro, which can print any number of lines.
            _ => Some(JinjaValue::string(ANY_LINES, place)),
        }
    }

    /// Returns the list `range(start, stop)`, unless it would be too large.
    fn make_range(&mut self, start: i64, stop: i64, place: Span) -> Option<JinjaValue> {
        let numbers = start..stop;
        let (count, _) = numbers.size_hint();
        if !self.evaluator.limits.check_size(count) {
            return None;
        }
        Some(JinjaValue::list(numbers.map(|number| JinjaValue::Integer(number, place))))
    }

    /// Calls a method that leaves its receiver unchanged.
    fn call_method(
        &mut self,
        name: &str,
        receiver: &JinjaValue,
        arguments: &JinjaArguments<'t>,
        place: Span,
    ) -> Option<JinjaValue> {
        // `get` reads only one entry, so it is not charged by the size of the receiver.
        if let ("get", JinjaValue::Map(_) | JinjaValue::Host(_), [key, rest @ ..]) =
            (name, receiver, arguments.positional.as_slice())
        {
            return self.get_or_default(receiver, key, rest.first());
        }
        if !self.evaluator.limits.spend(receiver.size() / VISITED_UNITS_PER_STEP) {
            return None;
        }

        match (name, receiver, arguments.positional.as_slice()) {
            ("keys", JinjaValue::Map(_), []) => {
                Some(JinjaValue::list(receiver.entries().map(|(key, _)| key.clone())))
            }
            ("values", JinjaValue::Map(_), []) => {
                Some(JinjaValue::list(receiver.entries().map(|(_, value)| value.clone())))
            }
            ("items", JinjaValue::Map(_), []) => Some(receiver.entries_as_pairs()),
            ("index", JinjaValue::List(_), [needle]) => match self.search_list(receiver, needle, place)? {
                ListSearch::FoundAt(index) => Some(JinjaValue::from_count(index, place)),
                ListSearch::Absent => None,
            },
            // `','.join(items)` is the same as `items | join(',')`.
            ("join", JinjaValue::Text(_), [items]) => self.apply_filter(
                "join",
                items,
                &JinjaArguments::from_positional(vec![receiver.clone()]),
                place,
            ),
            _ => {
                let limits = &mut self.evaluator.limits;
                if !limits.check_size(growth::estimate_call_result(name, receiver, arguments))
                    || !limits.pay_for_library_call(receiver.size() + arguments.size())
                {
                    return None;
                }
                library::call_method(name, receiver, arguments, place)
            }
        }
    }

    /// Returns `dictionary.get(key, default)`.
    fn get_or_default(
        &mut self,
        dictionary: &JinjaValue,
        key: &JinjaValue,
        default: Option<&JinjaValue>,
    ) -> Option<JinjaValue> {
        let value = self.get_item(dictionary, key);
        if value.is_defined()? {
            return Some(value);
        }
        Some(default.cloned().unwrap_or(JinjaValue::Null))
    }

    /// Calls a method such as `append`, and stores the changed receiver. An unsupported call makes the receiver unknown.
    fn call_mutating_method(
        &mut self,
        method: &GetAttr<'t>,
        arguments: Option<JinjaArguments<'t>>,
    ) -> Option<JinjaValue> {
        let receiver = self.evaluate(&method.expr);
        self.evaluator.limits.spend(steps_to_copy(&receiver));
        self.evaluator.limits.allocate(arguments.as_ref().map_or(0, JinjaArguments::size));

        let Some(changed) = arguments.and_then(|arguments| changed_copy(method.name, &receiver, &arguments))
        else {
            self.mutate(&method.expr, JinjaValue::Unknown);
            return None;
        };
        self.mutate(&method.expr, changed);
        // All supported methods return Python's `None`.
        Some(JinjaValue::Null)
    }
}

/// Returns the value that `receiver` has after a call of the mutating `method`, or `None` if the call is not supported.
fn changed_copy(method: &str, receiver: &JinjaValue, arguments: &JinjaArguments<'_>) -> Option<JinjaValue> {
    match (method, receiver, arguments.positional.as_slice()) {
        ("append", JinjaValue::List(_), [item]) => {
            Some(JinjaValue::list(receiver.as_list().iter().chain([item]).cloned()))
        }
        ("extend", JinjaValue::List(_), [added]) => {
            Some(JinjaValue::list(receiver.as_list().iter().chain(&*added.loop_items()?).cloned()))
        }
        ("update", JinjaValue::Map(_), [added]) if arguments.keywords.is_empty() => {
            Some(receiver.updated_with(added))
        }
        _ => None,
    }
}
