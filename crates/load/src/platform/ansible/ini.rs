//! Parses inventories in INI format. Ansible reads each value as a Python literal if it can, and otherwise as a string.

use super::data;
use super::inventory::{Inventory, UNGROUPED};
use super::words::{self, LineSyntax};
use crate::shared::prelude::*;
use kraftlint_reading::budget::Budget;
use kraftlint_reading::jinja::{JinjaEvaluator, JinjaScope, JinjaValue, TracedText};

/// What the lines below a section header list.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
pub(super) enum InventorySection {
    /// `[kafka]`, and the lines before the first header.
    #[default]
    Hosts,
    /// `[kafka:vars]`
    Variables,
    /// `[kafka:children]`
    Children,
}

/// Adds the groups, hosts and variables in `file` to `inventory`. Returns `None` if the file is invalid or the budget runs out.
///
/// Also logs the comments after hosts, and hides the values of secrets in the sources.
pub(super) fn read_into(
    reader: &mut Reader<'_>,
    file: FileId,
    inventory: &mut Inventory,
    budget: &Budget,
) -> Option<()> {
    let text = script::text_of(file, reader.sources.file(file).as_str());
    let mut group = UNGROUPED;
    let mut section = Some(InventorySection::Hosts);

    for line in words::lines(&text).map(Slice::trim) {
        if line.is_empty() || line.as_str().starts_with(['#', ';']) {
            continue;
        }
        let line_words = words::split(line, LineSyntax::Inventory);
        let first_word = *line_words.first()?;

        if let Some(header) = first_word.as_str().strip_prefix('[').and_then(|rest| rest.strip_suffix(']')) {
            let name;
            (name, section) = parse_header(header);
            group = inventory.add_group(&to_traced(first_word.range(1..1 + name.len())), budget)?;
            continue;
        }

        // A line below an invalid header, such as `[kafka:var]`, makes the file invalid.
        match section? {
            InventorySection::Hosts => {
                add_host_line(&line_words, group, inventory, &mut reader.sources, budget)?;
                reader.log.comments.extend(trailing_comment(line, &line_words));
            }
            InventorySection::Variables => {
                let variable = parse_variable(line, parse_python_literal, &mut reader.sources, budget)?;
                inventory.groups.get_mut(group)?.variables.push(variable);
            }
            InventorySection::Children => {
                let child = inventory.add_group(&to_traced(first_word), budget)?;
                inventory.add_child(group, child);
            }
        }
    }
    Some(())
}

/// Splits a header without its brackets, such as `kafka:vars`, into the group and the section, which is `None` if it is invalid.
pub(super) fn parse_header(header: &str) -> (&str, Option<InventorySection>) {
    let (group, suffix) = header.split_once(':').unwrap_or((header, "hosts"));
    let section = match suffix {
        "hosts" => Some(InventorySection::Hosts),
        "vars" => Some(InventorySection::Variables),
        "children" => Some(InventorySection::Children),
        _ => None,
    };
    (group, section)
}

/// Adds the hosts of a line such as `kafka[1:3] rack=east` to `group`. Returns `None` if the line is invalid or the budget runs out.
fn add_host_line(
    line_words: &[Slice<'_>],
    group: usize,
    inventory: &mut Inventory,
    sources: &mut Sources,
    budget: &Budget,
) -> Option<()> {
    let (pattern, assignments) = line_words.split_first()?;
    let mut variables = Vec::new();
    for assignment in assignments {
        variables.push(parse_variable(*assignment, parse_host_value, sources, budget)?);
    }

    // `all:` and `key=value` are not hosts.
    if pattern.as_str().ends_with(':') || pattern.as_str().contains('=') {
        return None;
    }
    inventory.add_hosts(group, &to_traced(*pattern), &variables, budget)
}

/// Returns the location of the comment that follows the words of `line`.
fn trailing_comment(line: Slice<'_>, line_words: &[Slice<'_>]) -> Option<Span> {
    let words_end = line_words.last()?.bounds().end - line.bounds().start;
    let comment = line.range(words_end..usize::MAX).trim();
    (!comment.is_empty()).then(|| comment.span())
}

fn to_traced(word: Slice<'_>) -> TracedText {
    TracedText::new(word.as_str(), word.span())
}

/// Parses `name=value`, and conceals the value if the name is that of a secret.
fn parse_variable(
    assignment: Slice<'_>,
    parse_value: fn(Slice<'_>, &Budget) -> JinjaValue,
    sources: &mut Sources,
    budget: &Budget,
) -> Option<(JinjaValue, JinjaValue)> {
    let (name, written) = assignment.split_once(b'=').map(|(name, value)| (name.trim(), value.trim()))?;
    let mut value = parse_value(written, budget);

    if data::is_secret_name(name.as_str()) {
        // Only scalars can be concealed, so any other secret is first replaced with a string that covers all of its text.
        if matches!(value, JinjaValue::List(_) | JinjaValue::Map(_) | JinjaValue::Unknown) {
            value = JinjaValue::string("secret", written.span());
        }
        value = data::conceal(value, sources);
    }
    Some((to_traced(name).into(), value))
}

/// Parses a value on the line of a host, where Ansible first removes quotes as a shell does. Escapes and partial quoting are not supported.
fn parse_host_value(written: Slice<'_>, budget: &Budget) -> JinjaValue {
    if written.as_str().contains('\\') {
        return JinjaValue::Unknown;
    }
    match words::unquoted(written) {
        Some(unquoted) => parse_python_literal(unquoted, budget),
        None if written.as_str().contains(['"', '\'']) => JinjaValue::Unknown,
        None => parse_python_literal(written, budget),
    }
}

/// Returns what Python's `literal_eval` makes of `written`, or all of it as a string if it is not a literal.
fn parse_python_literal(written: Slice<'_>, budget: &Budget) -> JinjaValue {
    // A comment may follow a literal, as in `3 # brokers`. After any other value, it is a part of the string.
    let length = words::split(written, LineSyntax::Inventory)
        .last()
        .map_or(0, |word| word.bounds().end - written.bounds().start);
    let literal = written.range(0..length);
    let (text, place) = (literal.as_str(), literal.span());

    match text {
        "True" | "False" => JinjaValue::Bool(text == "True", place),
        "None" => JinjaValue::Null,
        _ if is_decimal_number(text) => parse_decimal_number(text, place),
        _ if text.starts_with(['"', '\'']) => parse_quoted_string(literal),
        _ if text.starts_with("{{") || text.starts_with("{%") => {
            JinjaValue::string_or_template(written.to_text())
        }
        _ if text.starts_with(['[', '{']) => parse_collection(literal, budget),
        _ if is_unsupported_literal(text) => JinjaValue::Unknown,
        _ => JinjaValue::string_or_template(written.to_text()),
    }
}

/// Returns `true` for a tuple such as `(1, 2)` or `1,2`, or for a number such as `0x1f` or `1_000`.
fn is_unsupported_literal(text: &str) -> bool {
    text.starts_with('(') || text.starts_with("0x") || text.split([',', '_']).all(is_decimal_number)
}

/// Returns `true` for a decimal integer or float. Python does not allow leading zeros in an integer, so `007` is not one.
fn is_decimal_number(text: &str) -> bool {
    let digits = text.trim().trim_start_matches(['-', '+']);
    digits.starts_with(|c: char| c.is_ascii_digit() || c == '.')
        && digits.parse::<f64>().is_ok()
        && (!digits.starts_with('0') || digits == "0" || digits.contains('.'))
}

fn parse_decimal_number(text: &str, place: Span) -> JinjaValue {
    if let Ok(integer) = text.parse() {
        return JinjaValue::Integer(integer, place);
    }
    text.parse().map_or(JinjaValue::Unknown, |float| JinjaValue::Float(float, place))
}

/// Parses a string in quotes. The value is unknown if it contains an escape or its own quote character.
fn parse_quoted_string(literal: Slice<'_>) -> JinjaValue {
    let Some(contents) = words::unquoted(literal) else { return JinjaValue::Unknown };
    let is_opening_quote = |c: char| literal.as_str().starts_with(c);
    if contents.as_str().contains('\\') || contents.as_str().contains(is_opening_quote) {
        return JinjaValue::Unknown;
    }
    JinjaValue::string_or_template(contents.to_text())
}

/// Parses a list or a dictionary as a Jinja expression. The value is unknown if it contains a variable or a template.
fn parse_collection(literal: Slice<'_>, budget: &Budget) -> JinjaValue {
    let value = JinjaEvaluator::new(&UnknownVariables, budget).evaluate_expression(&literal.to_text());
    let is_constant = value.to_json(literal.span()).known().is_some() && !literal.as_str().contains("{{");
    if is_constant { value } else { JinjaValue::Unknown }
}

/// A scope in which every variable is unknown.
struct UnknownVariables;

impl JinjaScope for UnknownVariables {
    fn variable(&self, _: Option<usize>, _: &str) -> JinjaValue {
        JinjaValue::Unknown
    }
}
