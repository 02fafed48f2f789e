//! Reads the `@KafkaListener` methods in Java and Kotlin code: whether they name a consumer group, and which class their messages have.

use std::ops::Range;

use super::provided::ProvidedSettings;
use crate::shared::prelude::*;
use kraftlint_model::SpringListener;

/// The attributes of `@KafkaListener` that name a consumer group, or with which the listener may not need one.
const GROUP_ATTRIBUTES: [&str; 4] = ["groupId", "id", "topicPartitions", "containerFactory"];

/// Classes of `java.lang`, which need no import.
const BUILT_IN_CLASSES: [&str; 4] = ["String", "Object", "Integer", "Long"];

/// The packages of Java and of libraries, whose classes are not the application's own.
const LIBRARY_PACKAGES: [&str; 4] = ["java.", "org.springframework.", "org.apache.", "com.fasterxml."];

/// Returns the listeners in `code` that have no consumer group, or whose message class the deserializer may not know.
pub(super) fn find_incomplete_listeners(code: &Text, provided: ProvidedSettings) -> Vec<SpringListener> {
    let annotations = code.as_str().match_indices("@KafkaListener(");
    annotations.filter_map(|(start, _)| incomplete_listener(code, start, provided)).collect()
}

/// Returns the listener whose annotation begins at the byte `start`, unless it has all the settings that it needs.
fn incomplete_listener(code: &Text, start: usize, provided: ProvidedSettings) -> Option<SpringListener> {
    let attributes_range = next_parentheses(code.as_str(), start)?;
    let method_start = attributes_range.end + ")".len();
    let attributes = code.as_str().get(attributes_range)?;

    let has_group = provided.group_id
        || attributes.contains("group.id")
        || attributes.split(|c: char| !c.is_alphanumeric()).any(|word| GROUP_ATTRIBUTES.contains(&word));
    let has_json_types = provided.json_types || contains_any(attributes, &["spring.json.", "deserializer"]);
    let message_class = if has_json_types { None } else { message_class(code, method_start) };
    if has_group && message_class.is_none() {
        return None;
    }

    let annotation = code.slice().range(start..start + "@KafkaListener".len()).to_text();
    Some(SpringListener { annotation, lacks_group: !has_group, message_class })
}

/// Returns the class of the first parameter of the method at `method_start`, and its package, if it is one of the application's own.
fn message_class(code: &Text, method_start: usize) -> Option<(Text, String)> {
    let text = code.as_str();
    // The annotation may also be on a class, or be followed by other annotations.
    let declaration = text.get(method_start..)?.split('{').next()?;
    if declaration.contains(['@', ';']) || declaration.split_whitespace().any(|word| word == "class") {
        return None;
    }

    let parameters_range = next_parentheses(text, method_start)?;
    let parameters = text.get(parameters_range.clone())?;
    let class = first_parameter_class(parameters)?;
    let package = own_package(text, class)?;

    let class_start = parameters_range.start + parameters.find(class)?;
    Some((code.slice().range(class_start..class_start + class.len()).to_text(), package.to_owned()))
}

/// Returns the simple class name of the first parameter. Returns `None` for the [`BUILT_IN_CLASSES`], and if any parameter is generic
/// or annotated.
fn first_parameter_class(parameters: &str) -> Option<&str> {
    if parameters.contains(['<', '@']) {
        return None;
    }

    let first = parameters.split(',').next()?;
    let class = match first.split_once(':') {
        // Kotlin: `order: OrderPlaced`
        Some((_, class)) => class.trim(),
        // Java: `final OrderPlaced order`
        None => first.split_whitespace().rev().nth(1)?,
    };
    let is_simple_name =
        class.starts_with(|c: char| c.is_ascii_uppercase()) && class.chars().all(char::is_alphanumeric);
    (is_simple_name && !BUILT_IN_CLASSES.contains(&class)).then_some(class)
}

/// Returns the package of `class`, judging by the imports in `code`. Returns `None` if it is unknown or one of the [`LIBRARY_PACKAGES`].
fn own_package<'c>(code: &'c str, class: &str) -> Option<&'c str> {
    let is_library = |package: &str| starts_with_any(package, &LIBRARY_PACKAGES);
    let imports = || code.lines().filter_map(|line| statement_argument(line, "import "));

    let package = match imports().find_map(|import| import.strip_suffix(class)?.strip_suffix('.')) {
        Some(package) => package,
        // The class may come from `import com.example.events.*` as well as from the file's own package.
        None if imports().any(|import| import.ends_with(".*") && !is_library(import)) => return None,
        None => code.lines().find_map(|line| statement_argument(line, "package "))?,
    };
    if is_library(package) { None } else { Some(package) }
}

/// Returns `com.example` for the line `package com.example;` and the keyword `package `.
fn statement_argument<'l>(line: &'l str, keyword: &str) -> Option<&'l str> {
    Some(line.trim().strip_prefix(keyword)?.trim().trim_end_matches(';').trim_end())
}

/// Returns the bytes between the first `(` at or after `start` and its matching `)`.
fn next_parentheses(text: &str, start: usize) -> Option<Range<usize>> {
    let open = start + text.get(start..)?.find('(')?;

    let mut depth = 0u32;
    for (offset, character) in text.get(open..)?.char_indices() {
        match character {
            '(' => depth += 1,
            ')' if depth == 1 => return Some(open + 1..open + offset),
            ')' => depth -= 1,
            _ => {}
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_the_class_of_the_first_parameter() {
        assert_eq!(first_parameter_class("final OrderPlaced order, int partition"), Some("OrderPlaced"));
        assert_eq!(first_parameter_class("order: OrderPlaced"), Some("OrderPlaced"));
        assert_eq!(first_parameter_class("String message"), None);
    }

    #[test]
    fn finds_the_package_of_a_class() {
        assert_eq!(own_package("package shop;\nimport shop.events.Order;", "Order"), Some("shop.events"));
        assert_eq!(own_package("package shop;", "Order"), Some("shop"));
        assert_eq!(own_package("package shop;\nimport shop.events.*;", "Order"), None);
    }
}
