//! GitHub's `${{ … }}`, as far as the steps of `action.yml` and of the guide use it. Every value is a string, and the empty one is false.

use std::collections::BTreeMap;

/// Values by names such as `inputs.paths`.
pub(super) type Context = BTreeMap<String, String>;

/// The text, with the value of each expression in its place.
pub(super) fn fill(text: &str, context: &Context) -> String {
    let Some((before, rest)) = text.split_once("${{") else { return text.to_owned() };
    let (expression, after) = rest.split_once("}}").unwrap();
    [before, &evaluate(expression.trim(), context), &fill(after, context)].concat()
}

/// Whether the condition of an `if:` is met. It may leave out the braces.
pub(super) fn holds(condition: &str, context: &Context) -> bool {
    let expression = condition.trim_start_matches("${{").trim_end_matches("}}");
    !evaluate(expression.trim(), context).is_empty()
}

fn evaluate(expression: &str, context: &Context) -> String {
    let value = |part: &str| evaluate(part, context);

    if let Some((left, right)) = expression.split_once(" || ") {
        return value(if value(left).is_empty() { right } else { left });
    }
    if let Some((left, right)) = expression.split_once(" && ") {
        return value(if value(left).is_empty() { left } else { right });
    }
    if let Some((left, right)) = expression.split_once(" == ") {
        return if value(left).eq_ignore_ascii_case(&value(right)) { "true" } else { "" }.to_owned();
    }
    if let Some((left, right)) = expression.split_once(" != ") {
        return if value(left).eq_ignore_ascii_case(&value(right)) { "" } else { "true" }.to_owned();
    }
    if expression == "!cancelled()" {
        return "true".to_owned();
    }
    if let Some(arguments) = expression.strip_prefix("format(") {
        let mut arguments = arguments.trim_end_matches(')').split(", ");
        let mut text = value(arguments.next().unwrap());
        for (i, argument) in arguments.enumerate() {
            text = text.replace(&format!("{{{i}}}"), &value(argument));
        }
        return text;
    }
    if expression.starts_with('\'') {
        return expression.trim_matches('\'').to_owned();
    }

    // A step need not set its outputs, and one that was skipped has none.
    if let Some((step, _)) = expression.split_once(".outputs.")
        && context.contains_key(&format!("{step}.outcome"))
    {
        return context.get(expression).cloned().unwrap_or_default();
    }

    // GitHub takes a misspelt name for an empty value.
    context.get(expression).unwrap_or_else(|| panic!("what is `{expression}`?")).clone()
}
