//! The profiles of Compose that are switched on together, so that their services run at the same time.

use crate::shared::prelude::*;
use model::inferred::Inferred;
use model::stage::Stages;
use reading::compose::{Basis, Start};
use reading::dotenv;

const VARIABLE: &str = "COMPOSE_PROFILES";

/// Fills [`Stages::switched_on`].
pub(crate) fn record_profiles(reader: &Reader<'_>, model: &mut Model) {
    let mut all = HashMap::default();
    for (at, project) in model.deployments.entries() {
        if project.processes.iter().all(|service| service.workload().profiles.is_empty()) {
            continue;
        }
        let starts = Stages::of(model).starts.get(&at).map_or(&[][..], |starts| &starts.all);
        let known = starts.iter().filter(|start| start.basis != Basis::Mentioned);
        let mut sets = Vec::from_iter(known.map(|start| start.profiles.clone()));
        sets.push(selected_profiles(reader, project, starts.first()));
        all.insert(at, sets);
    }
    Inferred::of_mut(model).stages.switched_on = all;
}

/// The profiles that the user has chosen, or else those of the variable that the project was read with.
fn selected_profiles(reader: &Reader<'_>, project: &Deployment, start: Option<&Start>) -> Vec<String> {
    let options = reader.options.compose;
    if !options.profiles.is_empty() {
        return options.profiles.clone();
    }

    let given = options.env.iter().rfind(|(name, _)| name == VARIABLE).map(|(_, list)| list.clone());
    let list = given.or_else(|| in_command(start?)).or_else(|| in_env_files(reader, project));
    list.unwrap_or_default().split_terminator(',').map(|profile| profile.trim().to_owned()).collect()
}

fn in_command(start: &Start) -> Option<String> {
    let (_, list) = start.variables.iter().rfind(|(name, _)| name.as_str() == VARIABLE)?;
    Some(list.to_string())
}

fn in_env_files(reader: &Reader<'_>, project: &Deployment) -> Option<String> {
    let mut entries = Vec::new();
    for &file in &project.env_files {
        entries.extend(dotenv::parse(file, reader.sources.file(file).content()).entries);
    }
    let last = entries.into_iter().rfind(|entry| entry.key.as_str() == VARIABLE)?;
    Some(last.value?.text.to_string())
}
