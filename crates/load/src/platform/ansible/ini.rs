//! Inventories in the form of INI. Their values are literals of Python, or else strings.

use super::inventory::{Inventory, UNGROUPED};
use super::{data, words};
use crate::shared::prelude::*;
use kraftlint_reading::budget::Budget;
use kraftlint_reading::jinja::{JinjaEvaluator, JinjaScope, JinjaValue, TracedText};

/// Adds the contents of `file`; `None` if Ansible cannot read it either.
pub(super) fn read(
    reader: &mut Reader<'_>,
    file: FileId,
    inventory: &mut Inventory,
    budget: &Budget,
) -> Option<()> {
    let text = script::text_of(file, reader.sources.file(file).as_str());
    let (mut group, mut section) = (UNGROUPED, "hosts");
    for line in words::lines(&text).map(Slice::trim).filter(|line| !line.is_empty()) {
        if line.as_str().starts_with(['#', ';']) {
            continue;
        }
        let all = words::split(line, false);
        let (first, rest) = all.split_first()?;
        if let Some(title) = first.as_str().strip_prefix('[').and_then(|title| title.strip_suffix(']')) {
            let name;
            (name, section) = title.split_once(':').unwrap_or((title, "hosts"));
            group = inventory.add_group(&traced(first.range(1..1 + name.len())), budget)?;
            continue;
        }
        match section {
            "hosts" => {
                let variables: Option<Vec<_>> =
                    rest.iter().map(|word| variable(*word, true, &mut reader.sources, budget)).collect();
                Some(first).filter(|name| !name.as_str().ends_with(':') && !name.as_str().contains('='))?;
                inventory.add_hosts(group, &traced(*first), &variables?, budget)?;
                let after = line.range(all.last()?.bounds().end - line.bounds().start..usize::MAX).trim();
                reader.log.comments.extend((!after.is_empty()).then(|| after.span()));
            }
            "vars" => inventory.groups.get_mut(group)?.variables.push(variable(
                line,
                false,
                &mut reader.sources,
                budget,
            )?),
            "children" => {
                let child = inventory.add_group(&traced(*first), budget)?;
                inventory.add_child(group, child);
            }
            _ => return None,
        }
    }
    Some(())
}

fn traced(word: Slice<'_>) -> TracedText {
    TracedText::new(word.as_str(), word.span())
}

/// `name=value`. On the line of a host, the quotes of the shell come off first.
fn variable(
    pair: Slice<'_>,
    is_of_host: bool,
    sources: &mut Sources,
    budget: &Budget,
) -> Option<(JinjaValue, JinjaValue)> {
    let (name, written) = pair.split_once(b'=').map(|(name, value)| (name.trim(), value.trim()))?;
    let value = match words::unquoted(written) {
        _ if is_of_host && written.as_str().contains('\\') => JinjaValue::Unknown,
        Some(inside) if is_of_host => literal(inside, budget),
        None if is_of_host && written.as_str().contains(['"', '\'']) => JinjaValue::Unknown,
        _ => literal(written, budget),
    };
    let is_secret = data::is_secret(name.as_str());
    let value = match value {
        JinjaValue::List(_) | JinjaValue::Map(_) | JinjaValue::Unknown if is_secret => {
            JinjaValue::string("secret", written.span())
        }
        value => value,
    };
    Some((traced(name).into(), if is_secret { data::concealed(value, sources) } else { value }))
}

/// What Python's `literal_eval` makes of a value.
fn literal(whole: Slice<'_>, budget: &Budget) -> JinjaValue {
    let string = || JinjaValue::written(whole.to_text());
    // A comment may follow a literal, but it is a part of anything else.
    let length = words::split(whole, false).last().map_or(0, |word| word.bounds().end - whole.bounds().start);
    let text = whole.range(0..length);
    let (word, place) = (text.as_str(), text.span());
    let is_number = |word: &str| {
        let digits = word.trim().trim_start_matches(['-', '+']);
        digits.starts_with(|c: char| c.is_ascii_digit() || c == '.')
            && digits.parse::<f64>().is_ok()
            && (!digits.starts_with('0') || digits == "0" || digits.contains('.'))
    };
    match word {
        "True" | "False" => JinjaValue::Bool(word == "True", place),
        "None" => JinjaValue::Null,
        _ if is_number(word) => word.parse().map_or_else(
            |_| word.parse().map_or(JinjaValue::Unknown, |number| JinjaValue::Float(number, place)),
            |number| JinjaValue::Integer(number, place),
        ),
        _ if word.starts_with(['"', '\'']) => words::unquoted(text)
            .filter(|inside| {
                !inside.as_str().contains('\\') && !inside.as_str().contains(|c| word.starts_with(c))
            })
            .map_or(JinjaValue::Unknown, |inside| JinjaValue::written(inside.to_text())),
        _ if word.starts_with("{{") || word.starts_with("{%") => string(),
        _ if word.starts_with(['[', '{']) => {
            let value = JinjaEvaluator::new(&NoVariables, budget).expression(&text.to_text());
            Some(value)
                .filter(|value| value.json(place).known().is_some() && !word.contains("{{"))
                .unwrap_or(JinjaValue::Unknown)
        }
        // Tuples, and other ways to write a number.
        _ if word.starts_with('(') || word.starts_with("0x") || word.split([',', '_']).all(is_number) => {
            JinjaValue::Unknown
        }
        _ => string(),
    }
}

struct NoVariables;

impl JinjaScope for NoVariables {
    fn variable(&self, _: Option<usize>, _: &str) -> JinjaValue {
        JinjaValue::Unknown
    }
}
