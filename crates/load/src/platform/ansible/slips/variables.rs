//! Finds Ansible variables that one host lacks although others have them, and variables whose name has a typo.
//!
//! A variable that no host has is not reported, because it may come from `--extra-vars`.

use std::collections::{BTreeMap, BTreeSet};

use crate::platform::ansible::run::PlaybookRun;
use crate::platform::ansible::variables::{VariableLayer, is_set_by_ansible};
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use kraftlint_knowledge::spelling;
use kraftlint_model::deployments::template_mistakes::{NameKind, TemplateMistake, TemplateMistakeKind};
use kraftlint_reading::jinja::{JinjaValue, UndefinedVariable};

/// How many comparisons of two names cost one step of the budget. Most pairs are ruled out by their lengths.
const COMPARISONS_PER_STEP: usize = 8;

/// Where a variable is first set, and for which host.
struct Definition {
    host: usize,
    place: Span,
}

/// Returns a mistake for each variable that `files` need on a host that lacks it, if one of the `hosts` has it.
pub(super) fn missing_variables(
    run: &PlaybookRun<'_, '_, '_>,
    hosts: &[usize],
    files: &BTreeSet<FileId>,
) -> Vec<TemplateMistake> {
    let definitions = first_definitions(run, hosts);
    let mut mistakes = Vec::new();
    let mut reported = HashSet::default();

    for &evaluating_host in hosts {
        for undefined in
            run.setups.get(evaluating_host).into_iter().flat_map(|setup| &setup.undefined_variables)
        {
            // With `hostvars[peer].node_id`, the variable is missing on another host than the one that renders the template.
            let host = undefined.host.unwrap_or(evaluating_host);
            if let Some(definition) = definitions.get(undefined.name.as_str())
                && undefined.place.is_some_and(|place| files.contains(&place.file))
                && reported.insert((host, &undefined.name))
            {
                mistakes.extend(missing_variable_mistake(run, host, undefined, definition));
            }
        }
    }
    mistakes
}

/// Returns the mistake that `host` lacks a variable that another host has at `definition`.
///
/// The mistake points at a variable of `host` with a similar name if there is one, and otherwise at the host.
fn missing_variable_mistake(
    run: &PlaybookRun<'_, '_, '_>,
    host: usize,
    undefined: &UndefinedVariable,
    definition: &Definition,
) -> Option<TemplateMistake> {
    // A vault that the other host does not have may set the variable.
    if !vaults(run, host).is_subset(&vaults(run, definition.host)) {
        return None;
    }

    let host_name = &run.state.inventory.hosts.get(host)?.name;
    let is_typo =
        |name: &str| spelling::is_near(name, &undefined.name) && !has_variable(run, definition.host, name);
    let mut names = known_dictionaries(run, host).flat_map(JinjaValue::entries).map(|(name, _)| name);
    let typo = names.find(|name| is_typo(name.raw_text()));

    let kind = TemplateMistakeKind::MissingVariable {
        host: host_name.as_str().to_owned(),
        variable: undefined.name.clone(),
        used: undefined.place?,
        other_definition: definition.place,
        is_misspelt: typo.is_some(),
    };
    Some(TemplateMistake { span: typo.and_then(JinjaValue::place).unwrap_or(host_name.place()), kind })
}

/// Returns a mistake for each variable of `hosts` that nothing uses, if `files` use one with nearly the same name.
pub(super) fn misspelt_variables(
    run: &PlaybookRun<'_, '_, '_>,
    hosts: &[usize],
    files: &BTreeSet<FileId>,
) -> Vec<TemplateMistake> {
    let sources = &run.repository.reader.sources;
    let definitions = first_definitions(run, hosts);
    let mut used_names =
        BTreeSet::from_iter(files.iter().flat_map(|file| words_in_braces(sources.file(*file).bytes())));
    // An undefined word without `_` may be a filter or a loop variable.
    used_names
        .retain(|name| (name.contains('_') || definitions.contains_key(name)) && !is_set_by_ansible(name));

    let mut mistakes = BTreeMap::new();
    for (name, definition) in definitions.iter().filter(|(name, _)| !used_names.contains(*name)) {
        if !run.budget.spend_steps(used_names.len() / COMPARISONS_PER_STEP) {
            break;
        }
        let is_intended =
            |used: &str| spelling::is_host_typo(name, used) && !has_variable(run, definition.host, used);
        if let Some(intended) = used_names.iter().find(|used| is_intended(used)) {
            mistakes.insert(
                *name,
                TemplateMistake::misspelt(NameKind::Variable, definition.place, name, intended),
            );
        }
    }

    // Another playbook or role may use the variable.
    mistakes.retain(|name, _| !run.repository.uses_word(name));
    mistakes.into_values().collect()
}

/// Returns the first definition of each variable that one of the `hosts` has, by name.
fn first_definitions<'r>(run: &'r PlaybookRun<'_, '_, '_>, hosts: &[usize]) -> BTreeMap<&'r str, Definition> {
    let mut definitions = BTreeMap::new();
    let mut visited_places = HashSet::default();
    for &host in hosts {
        for dictionary in known_dictionaries(run, host) {
            for (name, _) in dictionary.entries() {
                let Some(place) = name.place() else { break };
                // The hosts of a group share its dictionary, so the remaining entries were visited as well.
                if !visited_places.insert(place) {
                    break;
                }
                definitions.entry(name.raw_text()).or_insert(Definition { host, place });
            }
        }
    }
    definitions
}

/// Returns the layers of variables that `host` has from the inventory, `group_vars` and `host_vars`.
fn inventory_layers<'r>(
    run: &'r PlaybookRun<'_, '_, '_>,
    host: usize,
) -> impl Iterator<Item = &'r VariableLayer> {
    run.state.hosts.get(host).into_iter().flat_map(|host| &host.inventory_vars)
}

/// Returns the dictionaries among the [`inventory_layers`] of `host` that could be read and certainly apply.
fn known_dictionaries<'r>(
    run: &'r PlaybookRun<'_, '_, '_>,
    host: usize,
) -> impl Iterator<Item = &'r JinjaValue> {
    inventory_layers(run, host).filter_map(|layer| match layer {
        VariableLayer::Known(dictionary) => Some(dictionary),
        _ => None,
    })
}

fn has_variable(run: &PlaybookRun<'_, '_, '_>, host: usize, name: &str) -> bool {
    known_dictionaries(run, host).any(|dictionary| dictionary.get(name).is_some())
}

/// Returns the encrypted files among the [`inventory_layers`] of `host`.
fn vaults(run: &PlaybookRun<'_, '_, '_>, host: usize) -> HashSet<FileId> {
    let files = inventory_layers(run, host).filter_map(|layer| match layer {
        VariableLayer::Vault(file) => *file,
        _ => None,
    });
    files.collect()
}

/// Returns the words after each `{` up to the next brace or the end of the line, which covers those in Jinja tags.
fn words_in_braces(text: &[u8]) -> impl Iterator<Item = &str> {
    let after_braces = kafka_signs::lines(text).flat_map(|line| line.text.split('{').skip(1));
    let contents = after_braces.filter_map(|rest| rest.split('}').next());
    contents.flat_map(|content| content.split(|c: char| !c.is_alphanumeric() && c != '_'))
}
