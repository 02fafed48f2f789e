//! Collects the commands and variables with which a repository starts its compose files.
//!
//! Guides and other unparsed files are only searched if the files can be started in more than one way.

use super::outline::unset_variables;
use super::{StartEvidence, StartKnowledge};
use crate::by_name;
use crate::compose::commands::{self, StartConventions};
use crate::compose::finder::ProjectFinder;
use crate::compose::load::LoadedProject;
use crate::hash::HashSet;

/// Returns the parsed commands, together with the results of a text search if that could affect how the `stacks` are read.
pub(super) fn collect(
    finder: &ProjectFinder<'_>,
    stacks: &[LoadedProject],
    knowledge: &StartKnowledge,
) -> StartConventions {
    if !may_have_several_starts(finder, stacks, knowledge) {
        return StartConventions { commands: knowledge.commands.clone(), ..StartConventions::default() };
    }

    // If the user or a `.env` has chosen the files of every stack, scripts are not searched for missing variables.
    let mut unset = HashSet::default();
    if !stacks.iter().all(LoadedProject::has_explicit_files) {
        unset.extend(stacks.iter().flat_map(|stack| unset_variables(&stack.project)).cloned());
    }
    let env_files = finder
        .file_cache
        .file_uses
        .iter()
        .filter(|(_, usage)| *usage == "env file")
        .map(|(file, _)| *file)
        .collect();
    commands::find_start_conventions(
        finder.files,
        finder.file_cache.sources,
        &knowledge.commands,
        &unset,
        &env_files,
    )
}

/// Returns `true` if a command could choose among files, variables, profiles or env files.
fn may_have_several_starts(
    finder: &ProjectFinder<'_>,
    stacks: &[LoadedProject],
    knowledge: &StartKnowledge,
) -> bool {
    // What the user has named explicitly leaves no choice.
    let discovered = || stacks.iter().filter(|stack| !stack.has_start_with_evidence(StartEvidence::User));
    let has_several_files = discovered().flat_map(|stack| &stack.project.files).nth(1).is_some();

    has_several_files
        || discovered().any(|stack| {
            unset_variables(&stack.project).next().is_some() || has_node_with_profile(stack, knowledge)
        })
        || knowledge.commands.iter().any(|command| {
            command.is_stack || !command.variables.is_empty() || !command.assignments.is_empty()
        })
        || (discovered().next().is_some() && has_alternative_env_file(finder))
}

fn has_node_with_profile(stack: &LoadedProject, knowledge: &StartKnowledge) -> bool {
    stack.project.services.iter().any(|service| !service.profiles.is_empty() && (knowledge.is_node)(service))
}

/// Returns `true` if the repository has an env file such as `prod.env`, which is neither `.env` nor a sample.
fn has_alternative_env_file(finder: &ProjectFinder<'_>) -> bool {
    let is_candidate = |name: &str| name != ".env" && name.contains("env") && !by_name::is_sample(name);
    finder.files.listed(&is_candidate).iter().any(|file| by_name::is_env_file(file))
}
