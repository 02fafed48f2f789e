//! Finds the values in a YAML tree that match a pattern such as `spec.ports.*.name`, and formats the paths to them.

use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

/// One step on the path to a value.
pub(super) enum PathStep<'v> {
    /// Fixed text at the start of the path.
    Prefix(&'v str),
    /// The key of an entry in a mapping.
    Key(&'v Text),
    /// An item of a list, with its index.
    Item(usize, &'v YamlValue),
}

/// Calls `on_match` with each value below `value` that matches `pattern`, and with `path` extended by the steps to that value.
///
/// The segments of `pattern` are separated by dots, and `*` matches any key or list item. An empty pattern matches `value` itself.
pub(super) fn for_each_match<'v>(
    value: &'v YamlValue,
    pattern: &str,
    path: &mut Vec<PathStep<'v>>,
    on_match: &mut impl FnMut(&[PathStep<'v>], &'v YamlValue),
) {
    if pattern.is_empty() {
        on_match(path, value);
        return;
    }

    let (segment, rest) = pattern.split_once('.').unwrap_or((pattern, ""));
    let mut descend = |step, child| {
        path.push(step);
        for_each_match(child, rest, path, on_match);
        path.pop();
    };
    if segment == "*" {
        for (index, item) in value.list().iter().enumerate() {
            descend(PathStep::Item(index, item), item);
        }
    }
    for (key, child) in value.entries() {
        if segment == "*" || key.as_str() == segment {
            descend(PathStep::Key(key), child);
        }
    }
}

/// Formats `path` as `spec.ports[broker].port`. A list item is shown by its `name`, or else by its index.
pub(super) fn format_path(path: &[PathStep<'_>]) -> String {
    let steps = path.iter().map(|step| match step {
        PathStep::Prefix(prefix) => (*prefix).to_owned(),
        PathStep::Key(key) => format!(".{key}"),
        PathStep::Item(index, item) => match item.str("name") {
            "" => format!("[{index}]"),
            name => format!("[{name}]"),
        },
    });
    String::from_iter(steps).trim_start_matches('.').to_owned()
}
