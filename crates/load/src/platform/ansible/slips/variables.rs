//! Variables that one host lacks, and those whose name has a typo.
//!
//! One that no host has is no mistake: it may come from `--extra-vars`.

use std::collections::{BTreeMap, BTreeSet};

use crate::platform::ansible::run::PlaybookRun;
use crate::platform::ansible::variables::{VariableLayer, is_set_by_ansible};
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use kraftlint_knowledge::spelling;
use kraftlint_model::deployments::template_mistakes::{NameKind, TemplateMistake, TemplateMistakeKind};
use kraftlint_reading::jinja::{JinjaValue, UndefinedVariable};

/// Where a variable is first set, and for which host.
struct Definition {
    host: usize,
    place: Span,
}

/// The dictionaries that a host has in the inventory, `group_vars` and `host_vars`.
fn written<'r>(run: &'r PlaybookRun<'_, '_, '_>, host: usize) -> impl Iterator<Item = &'r JinjaValue> {
    let layers = run.world.hosts.get(host).into_iter().flat_map(|host| &host.written);
    layers.filter_map(|layer| if let VariableLayer::Known(all) = layer { Some(all) } else { None })
}

fn has(run: &PlaybookRun<'_, '_, '_>, host: usize, name: &str) -> bool {
    written(run, host).any(|all| all.get(name).is_some())
}

fn definitions<'r>(run: &'r PlaybookRun<'_, '_, '_>, hosts: &[usize]) -> BTreeMap<&'r str, Definition> {
    let (mut found, mut seen) = (BTreeMap::new(), HashSet::default());
    for &host in hosts {
        for all in written(run, host) {
            for (name, _) in all.entries() {
                // The hosts of a group share the rest of this dictionary, too.
                let Some(place) = name.place().filter(|place| seen.insert(*place)) else { break };
                found.entry(name.source()).or_insert(Definition { host, place });
            }
        }
    }
    found
}

/// The variables that the `files` need of a host, and that only other `hosts` have.
pub(super) fn lacking(
    run: &PlaybookRun<'_, '_, '_>,
    hosts: &[usize],
    files: &BTreeSet<FileId>,
) -> Vec<TemplateMistake> {
    let defined = definitions(run, hosts);
    let (mut found, mut seen) = (Vec::new(), HashSet::default());
    for &asking in hosts {
        for missing in run.setups.get(asking).into_iter().flat_map(|setup| &setup.missing) {
            let host = missing.host.unwrap_or(asking);
            if let Some(other) = defined.get(missing.name.as_str())
                && missing.place.is_some_and(|place| files.contains(&place.file))
                && seen.insert((host, &missing.name))
            {
                found.extend(lack(run, host, missing, other));
            }
        }
    }
    found
}

fn lack(
    run: &PlaybookRun<'_, '_, '_>,
    host: usize,
    missing: &UndefinedVariable,
    other: &Definition,
) -> Option<TemplateMistake> {
    // A vault that the other host does not have may set it.
    if !vaults(run, host).is_subset(&vaults(run, other.host)) {
        return None;
    }

    let name = &run.world.inventory.hosts.get(host)?.name;
    let is_typo = |own: &str| spelling::is_near(own, &missing.name) && !has(run, other.host, own);
    let typo = written(run, host).flat_map(JinjaValue::entries).find(|(own, _)| is_typo(own.source()));
    let mistake = TemplateMistakeKind::Lacks {
        host: name.as_str().to_owned(),
        variable: missing.name.clone(),
        used: missing.place?,
        elsewhere: other.place,
        is_misspelt: typo.is_some(),
    };
    Some(TemplateMistake { span: typo.and_then(|(own, _)| own.place()).unwrap_or(name.place()), mistake })
}

fn vaults(run: &PlaybookRun<'_, '_, '_>, host: usize) -> HashSet<FileId> {
    let layers = run.world.hosts.get(host).into_iter().flat_map(|host| &host.written);
    layers.filter_map(|layer| if let VariableLayer::Vault(file) = layer { *file } else { None }).collect()
}

/// The variables of these hosts that nothing uses, while the `files` use one with nearly the same name.
pub(super) fn misspelt(
    run: &PlaybookRun<'_, '_, '_>,
    hosts: &[usize],
    files: &BTreeSet<FileId>,
) -> Vec<TemplateMistake> {
    let sources = &run.repository.reader.sources;
    let defined = definitions(run, hosts);
    let mut used = BTreeSet::from_iter(files.iter().flat_map(|file| in_tags(sources.file(*file).bytes())));
    // A single word may be a filter or the item of a loop.
    used.retain(|name| (name.contains('_') || defined.contains_key(name)) && !is_set_by_ansible(name));

    let mut found = BTreeMap::new();
    for (name, own) in defined.iter().filter(|(name, _)| !used.contains(*name)) {
        // Their lengths rule out most names at once.
        if !run.budget.spend(used.len() / 8) {
            break;
        }
        let is_meant = |other: &str| spelling::is_slip(name, other) && !has(run, own.host, other);
        if let Some(meant) = used.iter().find(|other| is_meant(other)) {
            found.insert(*name, TemplateMistake::misspelt(NameKind::Variable, own.place, name, meant));
        }
    }
    found.retain(|name, _| !run.repository.uses_word(name));
    found.into_values().collect()
}

/// The words between braces.
fn in_tags(text: &[u8]) -> impl Iterator<Item = &str> {
    let tags = kafka_signs::lines(text).flat_map(|line| line.text.split('{').skip(1));
    let insides = tags.filter_map(|rest| rest.split('}').next());
    insides.flat_map(|inside| inside.split(|c: char| !c.is_alphanumeric() && c != '_'))
}
