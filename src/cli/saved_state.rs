//! `--state`: reads the folders, and refuses to go on if one is of no use.

use std::path::Path;

use super::CommandError;
use super::args::StateArgs;
use crate::input::RunInput;
use crate::invocation::{Invocation, OptionPurpose, helps};
use crate::names::ClusterNames;
use kraftlint_checks::report::Report;
use kraftlint_model::Model;
use kraftlint_model::snapshots::cluster_state::{SavedState, StateOwner};
use kraftlint_reading::sort::distinct;
use kraftlint_reading::source::{StateFolder, native};

pub(super) fn read(input: &mut RunInput, args: &StateArgs) -> Result<(), CommandError> {
    input.invocation.add(OptionPurpose::State, "--state", &args.folders);
    for argument in &args.folders {
        let folder = match argument.split_once('=') {
            Some((cluster, place)) if !Path::new(argument).exists() => {
                StateFolder::read(&native::from_user(place), Some(cluster))
            }
            _ => StateFolder::read(&native::from_user(argument), None),
        };
        input.settings.run.states.push(folder.map_err(|why| failure(&why, &input.invocation))?);
    }
    if input.settings.run.states.iter().any(|folder| folder.cluster.is_some()) {
        resolve_short_names(input);
    }
    Ok(())
}

/// Loading only knows the long names, which come first. The short ones depend on all clusters, so they take a run.
fn resolve_short_names(input: &mut RunInput) {
    let (report, model) = input.lint();
    let roots = input.roots.iter().map(String::as_str).take(1);
    let names = Vec::from_iter(
        [""].into_iter().chain(roots).flat_map(|root| ClusterNames::inside(&report, root).for_options()),
    );

    for (saved, folder) in model.states.iter().zip(&mut input.settings.run.states) {
        let (StateOwner::Unmatched, Some(name)) = (&saved.owner, &mut folder.cluster) else { continue };
        if let Some((long, _)) = names.iter().find(|(_, short)| short == name.trim_end_matches('/')) {
            (*long).clone_into(name);
        }
    }
}

/// A run that passes without its state would say more than it has checked.
pub(super) fn require_use(input: &RunInput, model: &Model, report: &Report) -> Result<(), CommandError> {
    for (saved, folder) in model.states.iter().zip(&input.settings.run.states) {
        if let Some(why) = why_unused(saved, folder.cluster.as_deref(), report) {
            return Err(failure(&why, &input.invocation));
        }
    }
    Ok(())
}

fn failure(why: &str, invocation: &Invocation) -> CommandError {
    CommandError(format!("--state: {}", helps::completed(why, invocation)))
}

fn why_unused(saved: &SavedState, named: Option<&str>, report: &Report) -> Option<String> {
    let SavedState { folder, state, owner } = saved;
    if state.is_empty() {
        let flaw = state.flaws.iter().min_by_key(|flaw| flaw.span.is_empty())?;
        return Some(format!("{} {}. {}", report.sources.name(flaw.span.file), flaw.description, flaw.help));
    }

    // Without nodes, the findings say what is wrong.
    let names =
        distinct(ClusterNames::new(report).for_options().into_values().map(|name| format!("`{name}`")));
    if names.is_empty() {
        return None;
    }

    let names = names.join(" or ");
    let choose = format!("write --state 'CLUSTER={folder}', with {names} for CLUSTER");
    match (owner, named) {
        (StateOwner::Cluster(_) | StateOwner::Removed, _) => None,
        (StateOwner::ClusterHasState, _) => {
            Some(format!("{folder} is for the same cluster as another state; give only one"))
        }
        (StateOwner::Ambiguous, _) => {
            Some(format!("{folder} matches several clusters; to choose one, {choose}"))
        }
        (StateOwner::Unmatched, Some(name)) => Some(format!("there is no cluster `{name}`; use {names}")),
        (StateOwner::Unmatched, None) => Some(format!(
            "the ids and addresses in {folder} match no cluster in these files; to compare them anyway, {choose}"
        )),
    }
}
