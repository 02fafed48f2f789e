//! GitHub's `${{ … }}`, as far as the steps of `action.yml` use it. Every value is a string, and the empty one is false.

use std::collections::BTreeMap;

/// Values by names such as `inputs.paths`.
pub(super) type Context = BTreeMap<String, String>;

/// The value of a text, which is either plain or one expression.
pub(super) fn fill(text: &str, context: &Context) -> String {
    match text.strip_prefix("${{").and_then(|rest| rest.strip_suffix("}}")) {
        Some(expression) => evaluate(expression.trim(), context),
        None => text.to_owned(),
    }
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

    // GitHub takes a misspelt name for an empty value.
    context.get(expression).unwrap_or_else(|| panic!("action.yml: what is `{expression}`?")).clone()
}
