//! Reads an `environment` that is written as a list of `NAME=value` strings.

use super::entry::{ends_with_space, is_quoted, parse_entry};
use crate::compose::problem::{ComposeProblem, ComposeProblems};
use crate::compose::project_loader::ProjectLoader;
use crate::compose::values::InterpolatedFile;
use crate::compose::variable_table::VariableTable;
use crate::container::Variable;
use crate::gap::{GapCause, InputGap};
use crate::source::Span;
use crate::text::Text;
use crate::yaml::{NodeId, YamlStyle};

/// Adds the entries of `list` to `table`, and sets `gap` if the name of an entry is unknown.
///
/// An invalid entry is reported, but the variable that it was meant to set is still added, so that no rule reports it as missing.
pub(super) fn read_list(
    loader: &mut ProjectLoader<'_, '_>,
    values: &InterpolatedFile,
    list: NodeId,
    service: &str,
    table: &mut VariableTable,
    gap: &mut Option<InputGap>,
) {
    let items = values.tree().items(list);
    table.reserve(items.len());

    for &item in items {
        let Some(text) = values.string(item) else {
            let span = values.span(item);
            if values.file.is_template {
                *gap = Some(InputGap::new(span, GapCause::Placeholder, "an entry is a template"));
                continue;
            }
            loader.problems.refuse(span, Some(service), "an entry of `environment` is not a string");
            if let Some(variable) = variable_from_single_pair(values, item) {
                table.set(variable);
            }
            continue;
        };
        let Some(variable) = parse_entry(values, text.slice(), gap) else { continue };

        // Compose only checks the name once all files are merged.
        let name = variable.name.as_str();
        if ends_with_space(name) && !loader.is_partly_merged() {
            loader.problems.refuse(
                variable.name.span(),
                Some(service),
                format!("there is a space after the name `{name}`"),
            );
            table.set(trim_name_and_value(variable));
            continue;
        }

        report_literal_quotes(values, item, &variable, service, &mut loader.problems);
        if let Some(first) = table.set(variable) {
            report_duplicate(first, &text, service, &mut loader.problems);
        }
    }
}

/// Returns the variable that `- NAME: value` was meant to set.
fn variable_from_single_pair(values: &InterpolatedFile, item: NodeId) -> Option<Variable> {
    let entries = values.tree().entries(item);
    let [pair] = entries.as_slice() else { return None };
    Some(Variable {
        is_list_entry: true,
        ..Variable::new(values.tree().text(pair.key)?, values.text(pair.value))
    })
}

/// Returns the variable that `- NAME = value` was meant to set.
fn trim_name_and_value(variable: Variable) -> Variable {
    let trim = |text: &Text| text.slice().trim().to_text();
    Variable { name: trim(&variable.name), value: variable.value.as_ref().map(trim), ..variable }
}

/// Reports `- NAME="value"`, in which the quotes become part of the value.
fn report_literal_quotes(
    values: &InterpolatedFile,
    item: NodeId,
    variable: &Variable,
    service: &str,
    problems: &mut ComposeProblems,
) {
    if let Some(value) = &variable.value
        && values.tree().style(item) == Some(YamlStyle::Plain)
        && is_quoted(value.as_str())
    {
        let name = variable.name.as_str().to_owned();
        problems.add(
            value.span(),
            ComposeProblem::QuotedValue { value: value.clone(), name, service: service.to_owned() },
        );
    }
}

/// Reports that `entry` sets the same variable as the entry at `first` in the same list.
fn report_duplicate(first: Span, entry: &Text, service: &str, problems: &mut ComposeProblems) {
    let name = entry.slice().split_once(b'=').map_or(entry.slice(), |(name, _)| name);
    let second = entry.span();
    let problem = ComposeProblem::DuplicateVariable {
        first,
        second,
        name: name.as_str().to_owned(),
        service: service.to_owned(),
    };
    problems.add(second, problem);
}
