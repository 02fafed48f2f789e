//! A container's environment: `env_file`, then `environment`.
//!
//! Order and precedence follow compose-go (`types/project.go`, `WithServicesEnvironmentResolved`;
//! `types/mapping.go`): a later env file overrides an earlier one, `environment` overrides all files, and a
//! null entry that no `.env` fills removes the variable.

use std::rc::Rc;

use super::field::Field;
use super::layers::{has_own, refuse_null};
use super::merged_files::RawService;
use super::problem::{ComposeProblem, ComposeProblems};
use super::project_loader::{MergeStage, ProjectLoader, TOO_LARGE};
use super::scalar;
use super::service_env_files::{ServiceEnvFile, files, one_file};
use super::values::InterpolatedFile;
use super::variable_table::VariableTable;
use super::variables::ComposeVariables;
use crate::container::{OtherOption, Variable};
use crate::gap::{GapCause, InputGap};
use crate::hash::HashSet;
use crate::interpolate::VariableValue;
use crate::sort::StableSort as _;
use crate::source::Span;
use crate::text::{Slice, Text, VariableReference};
use crate::yaml::{NodeId, ScalarType, YamlStyle};

/// The merged result of a service's `environment` and `env_file`, and the entries of the latter.
pub(super) fn read(
    state: &mut ProjectLoader<'_, '_>,
    name: &str,
    service: &RawService,
    is_on: bool,
) -> (Vec<Variable>, Option<InputGap>, Vec<OtherOption>) {
    let mut incomplete = None;
    let inline = inline(state, name, service, &mut incomplete);
    let mut files = files(state, name, service);
    if !is_on {
        files.clear();
    }
    if files.is_empty() {
        return (inline.into_list(), incomplete, Vec::new());
    }
    let entries = files.iter().map(ServiceEnvFile::as_option).collect();
    let mut all = VariableTable::default();
    for file in files {
        one_file(state, file, &inline, &mut all, &mut incomplete);
    }
    for variable in inline.into_list() {
        all.set(variable);
    }
    let variables = all.into_list();
    if state.has_raw_env_files {
        state.problems.list.extend(variables.iter().filter_map(|variable| quotes_from_file(variable, name)));
    }
    (variables, incomplete, entries)
}

/// Quotes that a raw env file has left in the value. Each service that shares the file gets this problem.
fn quotes_from_file(variable: &Variable, service: &str) -> Option<ComposeProblem> {
    let value = variable.value.as_ref().filter(|value| variable.from_file && is_quoted(value.as_str()))?;
    Some(ComposeProblem::QuotedValue {
        value: value.clone(),
        name: variable.name.to_string(),
        service: service.to_owned(),
    })
}

fn inline(
    state: &mut ProjectLoader<'_, '_>,
    service_name: &str,
    service: &RawService,
    incomplete: &mut Option<InputGap>,
) -> VariableTable {
    let mut table = VariableTable::default();
    // A tag removes an entry of a mapping. Merged environments are lists, in which Compose no longer finds the
    // entry.
    let (mut layers, mut is_mapping) = (0, false);
    let merged = service.of(Field::Environment).filter(|l| l.drops.is_none()).nth(1).is_some();

    for (i, layer) in service.of(Field::Environment).enumerate() {
        let values = state.values(layer.at.file, layer.at.scope);
        table.place += 1;
        if let Some(earlier) = layer.drops {
            if earlier == 1
                && is_mapping
                && !merged
                && let Some(name) = values.tree().str(layer.key)
            {
                table.remove(name);
            }
            continue;
        }

        let node = layer.at.node;
        if !state.spend(&values, node) {
            *incomplete = Some(InputGap::new(values.span(node), GapCause::OverLimit, TOO_LARGE));
            continue;
        }

        is_mapping = values.tree().is_mapping(node);
        if is_mapping {
            if values.is_template(node) {
                *incomplete = Some(InputGap::new(
                    values.span(node),
                    GapCause::Placeholder,
                    "the environment is a template",
                ));
                continue;
            }
            let root = state.scope(0);
            if merged {
                let place = MergedAt::new(state, service, i);
                if place.was_alone && !layer.is_base && state.stage != MergeStage::Included {
                    // Compose checked it on its own before merging it.
                    let mut alone = VariableTable::default();
                    mapping(&values, node, &root.variables, service_name, &mut state.problems, &mut alone);
                }
                // Keys that a tag removed while this was still a mapping.
                let mut gone = HashSet::default();
                let behind = service.of(Field::Environment).skip(i + 1).take_while(|l| l.drops.is_some());
                for drop in behind.filter(|l| l.drops == Some(1)) {
                    let values = state.values(drop.at.file, drop.at.scope);
                    gone.extend(values.tree().str(drop.key).map(str::to_owned));
                }
                let problems = (!state.is_draft()).then_some(&mut state.problems);
                merged_mapping(&values, node, &gone, &place.variables, service_name, problems, &mut table);
            } else {
                mapping(&values, node, &root.variables, service_name, &mut state.problems, &mut table);
            }
        } else if values.tree().is_sequence(node) {
            let is_draft = state.is_draft();
            list(&values, node, service_name, &mut state.problems, is_draft, &mut table, incomplete);
        } else if values.is_null(node) {
            if layers == 0 {
                refuse_null(&values, service, layer, service_name, &mut state.problems);
            }
            continue;
        } else if let Some(text) = values.string(node)
            && (layers > 0 || has_own(service, layer))
        {
            if let Some(variable) = entry(&values, text.slice(), incomplete) {
                table.set(variable);
            }
        } else if layers == 0
            && !has_own(service, layer)
            && values.string(node).is_none_or(|t| !t.slice().has_hole())
        {
            let message = "`environment` is neither a mapping nor a list";
            state.problems.refuse(values.span(node), Some(service_name), message);
        }
        layers += 1;
    }
    table
}

fn mapping(
    values: &InterpolatedFile,
    node: NodeId,
    root: &ComposeVariables,
    service: &str,
    problems: &mut ComposeProblems,
    table: &mut VariableTable,
) {
    let tree = values.tree();
    let entries = tree.entries(node);
    let mut extensions: Vec<(Text, String)> = Vec::new();
    table.reserve(entries.len());
    for entry in entries {
        let Some(name) = tree.text(entry.key) else { continue };
        if name.as_str().starts_with("x-") && tree.plain(entry.value).is_some() {
            let value = values.text(entry.value).map_or_else(String::new, |t| t.as_str().to_owned());
            extensions.push((name, value));
            continue;
        }
        if tree.plain(entry.key) != Some(ScalarType::String) || name.as_str().is_empty() {
            problems.refuse(name.place(), Some(service), format!("the key `{name}` is not a string"));
        }
        let value = match tree.plain(entry.value) {
            Some(ScalarType::Null) => filled(root, name.as_str(), name.span()),
            Some(plain) => {
                let unbounded =
                    plain == ScalarType::Float && tree.str(entry.value).is_some_and(scalar::is_unbounded);
                if unbounded {
                    let message = format!("Compose cannot convert the number in `{name}`");
                    problems.refuse(values.span(entry.value), Some(service), message);
                }
                values.text(entry.value)
            }
            None if values.is_template(entry.value) => Some(Text::hole(values.span(entry.value))),
            None => {
                let message = format!("the value of `{name}` must be a string, a number or a boolean");
                problems.refuse(values.span(entry.value), Some(service), message);
                Some(Text::hole(values.span(entry.value)))
            }
        };
        table.set(Variable::new(name, value));
    }
    // compose-go treats extensions as variables (`loader/loader.go`, `processExtensions`).
    extensions.order_by(|a, b| a.0.as_str().cmp(b.0.as_str()));
    if let Some((first, _)) = extensions.first() {
        let pairs: Vec<String> = extensions.iter().map(|(name, value)| format!("{name}:{value}")).collect();
        let name = Text::decoded("#extensions", first.place());
        let value = Some(Text::decoded(format!("map[{}]", pairs.join(" ")), first.place()));
        table.set(Variable::new(name, value));
    }
}

/// Where one of several environment layers is merged with the others.
struct MergedAt {
    /// The variables that fill names without a value. In a list, they are filled at the end of each include
    /// (`loader/environment.go`); a mapping has become a list by then if it was merged.
    variables: Rc<ComposeVariables>,
    /// It was already checked on its own, at the end of its include.
    was_alone: bool,
}

impl MergedAt {
    /// For the layer at `own` among those of `environment`.
    fn new(state: &ProjectLoader<'_, '_>, service: &RawService, own: usize) -> MergedAt {
        let places = service.of(Field::Environment).enumerate().filter(|(_, l)| l.drops.is_none());
        let all: Vec<(usize, Rc<ComposeVariables>)> =
            places.map(|(i, l)| (i, Rc::clone(&state.scope(l.at.scope).variables))).collect();
        let at = all.iter().position(|(i, _)| *i == own).unwrap_or(0);
        let mine = all.get(at).map_or_else(Rc::default, |(_, v)| Rc::clone(v));
        let was_alone = !all.iter().take(at).any(|(_, v)| ComposeVariables::is_inside(v, &mine));
        // It is merged with the nearest layer first: in its own include, otherwise in the one around it.
        let others = all.iter().filter(|(i, _)| *i != own).map(|(_, v)| ComposeVariables::common(&mine, v));
        let nearest = others.reduce(|a, b| if ComposeVariables::is_inside(&a, &b) { a } else { b });
        MergedAt { variables: nearest.unwrap_or(mine), was_alone }
    }
}

/// When a mapping is merged with another environment, it becomes a list of strings with any content
/// (`override/merge.go`, `convertIntoSequence`). `gone`: keys that are removed first.
fn merged_mapping(
    values: &InterpolatedFile,
    node: NodeId,
    gone: &HashSet<String>,
    variables: &ComposeVariables,
    service: &str,
    mut problems: Option<&mut ComposeProblems>,
    table: &mut VariableTable,
) {
    let tree = values.tree();
    let entries = tree.entries(node);
    table.reserve(entries.len());
    let mut all: Vec<(Text, Option<Text>)> = Vec::with_capacity(entries.len());
    let mut in_order = true;
    for entry in entries {
        let Some(key) = tree.text(entry.key).filter(|key| !gone.contains(key.as_str())) else { continue };
        in_order &= !key.as_str().contains('=') && !tree.is_sequence(entry.value);
        let complete = |node| {
            let span = values.span(node);
            if values.is_template(node) {
                Text::hole(span)
            } else {
                Text::decoded(values.printed(node), span)
            }
        };
        match tree.plain(entry.value) {
            Some(ScalarType::Null) => all.push((key, None)),
            Some(_) => all.push((key, values.text(entry.value))),
            // One string for each item.
            None if tree.is_sequence(entry.value) => {
                let items = tree.items(entry.value).iter();
                all.extend(items.map(|item| (key.clone(), Some(complete(*item)))));
            }
            None => all.push((key, Some(complete(entry.value)))),
        }
    }
    // The strings are sorted, which decides which one wins if several have the same name.
    if !in_order {
        all.sort_by_cached_key(|(key, value)| match value {
            Some(value) => format!("{key}={value}"),
            None => key.as_str().to_owned(),
        });
    }
    for (key, value) in all {
        let (name, value) = match (key.slice().split_once(b'='), value) {
            (None, None) => {
                let value = filled(variables, key.as_str(), key.span());
                (key, value)
            }
            (None, value) => (key, value),
            (Some((name, rest)), value) => {
                let mut complete = rest.to_text();
                if let Some(value) = value {
                    complete.push_decoded("=", value.place());
                    complete.push(value.slice());
                }
                (name.to_text(), Some(complete))
            }
        };
        if ends_blank(name.as_str())
            && let Some(problems) = problems.as_mut()
        {
            problems.refuse(name.span(), Some(service), format!("there is a space after the name `{name}`"));
        }
        table.set(Variable::new(name, value));
    }
}

/// Go checks the last byte (`types/mapping.go`), which may be part of a multi-byte character.
fn ends_blank(name: &str) -> bool {
    matches!(name.as_bytes().last(), Some(9..=13 | b' ' | 0x85 | 0xa0))
}

fn list(
    values: &InterpolatedFile,
    node: NodeId,
    service: &str,
    problems: &mut ComposeProblems,
    is_draft: bool,
    table: &mut VariableTable,
    incomplete: &mut Option<InputGap>,
) {
    table.reserve(values.tree().items(node).len());
    for item in values.tree().items(node) {
        let Some(text) = values.string(*item) else {
            let span = values.span(*item);
            if values.file.has_template {
                *incomplete = Some(InputGap::new(span, GapCause::Placeholder, "an entry is a template"));
            } else {
                problems.refuse(span, Some(service), "an entry of `environment` is not a string");
                if let Some(meant) = pair(values, *item) {
                    table.set(meant);
                }
            }
            continue;
        };
        let Some(variable) = entry(values, text.slice(), incomplete) else { continue };
        let (name, span) = (variable.name.as_str(), text.span());
        if ends_blank(name) && !is_draft {
            problems.refuse(
                variable.name.span(),
                Some(service),
                format!("there is a space after the name `{name}`"),
            );
            table.set(without_blanks(variable));
            continue;
        }
        if let Some(value) = &variable.value
            && values.tree().style(*item) == Some(YamlStyle::Plain)
            && is_quoted(value.as_str())
        {
            let (name, service) = (name.to_owned(), service.to_owned());
            problems.add(value.span(), ComposeProblem::QuotedValue { value: value.clone(), name, service });
        }
        if let Some(first) = table.set(variable) {
            let (name, service) =
                (text.slice().split_once(b'=').map_or(text.slice(), |p| p.0), service.to_owned());
            let name = name.as_str().to_owned();
            problems.add(span, ComposeProblem::DuplicateVariable { first, second: span, name, service });
        }
    }
}

/// What `- NAME: value` means. Compose rejects it, but no other finding should say that the variable is missing.
fn pair(values: &InterpolatedFile, item: NodeId) -> Option<Variable> {
    let entries = values.tree().entries(item);
    let [only] = &*entries else { return None };
    Some(Variable { listed: true, ..Variable::new(values.tree().text(only.key)?, values.text(only.value)) })
}

/// The same for `- NAME = value`.
fn without_blanks(variable: Variable) -> Variable {
    let trimmed = |text: &Text| text.slice().trim().to_text();
    Variable { name: trimmed(&variable.name), value: variable.value.as_ref().map(trimmed), ..variable }
}

fn is_quoted(s: &str) -> bool {
    let inner = |q: char| s.strip_prefix(q).is_some_and(|rest| rest.ends_with(q));
    inner('"') || inner('\'')
}

/// `NAME=value` or `NAME`. `None` if the name is unknown.
fn entry(values: &InterpolatedFile, text: Slice<'_>, incomplete: &mut Option<InputGap>) -> Option<Variable> {
    let (name, value) = text.split_once(b'=').map_or((text, None), |(name, value)| (name, Some(value)));
    if name.has_hole() {
        *incomplete =
            Some(InputGap::new(name.span(), GapCause::Placeholder, "the name of a variable is unknown"));
        return None;
    }
    let value = match value {
        Some(value) => Some(value.to_text()),
        None => filled(&values.scope.variables, name.as_str(), name.span()),
    };
    Some(Variable { name: name.to_text(), value, from_file: false, listed: true, overrides: Vec::new() })
}

/// The value that a name without one, at `span`, takes from the project's variables.
fn filled(variables: &ComposeVariables, name: &str, span: Span) -> Option<Text> {
    match variables.lookup(name) {
        VariableValue::Unset => None,
        VariableValue::Unknown => Some(Text::hole(span)),
        VariableValue::Set(value) => {
            let mut text = Text::at(span);
            text.push_use(value.slice(), VariableReference { span, name: name.into() });
            Some(text)
        }
    }
}
