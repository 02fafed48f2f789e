//! Decides which profiles of a project are selected, and which extended services are therefore never started.

use super::options::{Options, ProjectSpec, ProjectView};
use super::project::ComposeService;
use super::project_loader::{MAIN_SCOPE, ProjectLoader};
use crate::hash::HashSet;

const PROFILES_VARIABLE: &str = "COMPOSE_PROFILES";

/// Returns the profiles whose services are loaded, or `None` to load the services of all profiles.
///
/// For the rules, `COMPOSE_PROFILES` only applies if it comes from `--env`. In a `.env`, it only shows how one machine starts
/// the project, so the other services are still checked.
pub(super) fn active_profiles(
    loader: &ProjectLoader<'_, '_>,
    options: &Options,
    spec: &ProjectSpec,
) -> Option<Vec<String>> {
    if !spec.profiles.is_empty() {
        return Some(spec.profiles.clone());
    }
    if !options.profiles.is_empty() {
        return Some(options.profiles.clone());
    }

    let scope = loader.scope(MAIN_SCOPE);
    let profiles = scope.variables.known_value(PROFILES_VARIABLE).unwrap_or("").split(',').map(str::trim);
    let is_set_by_user = options.env.iter().any(|(name, _)| name == PROFILES_VARIABLE);
    let user_selects_profile = is_set_by_user && profiles.clone().any(|profile| !profile.is_empty());
    if loader.view == ProjectView::Rules && !user_selects_profile {
        return None;
    }

    // Compose treats an empty value as one profile with an empty name (`cli/options.go`, `WithDefaultProfiles`).
    Some(profiles.map(str::to_owned).collect())
}

/// Returns the profiles that the project is started with: the active profiles, or else those in `COMPOSE_PROFILES`.
pub(super) fn selected_profiles(loader: &ProjectLoader<'_, '_>) -> Vec<String> {
    if let Some(active) = &loader.active_profiles {
        return active.clone();
    }
    let scope = loader.scope(MAIN_SCOPE);
    let profiles = scope.variables.known_value(PROFILES_VARIABLE).unwrap_or("");
    profiles.split_terminator(',').map(|profile| profile.trim().to_owned()).collect()
}

/// Marks the services that only exist to be extended: they have 0 replicas, or only profiles that are not in use.
///
/// A profile is in use if it is `selected`, or if a service that is not extended has it too.
pub(super) fn mark_template_services(
    loader: &ProjectLoader<'_, '_>,
    selected: &[String],
    services: &mut [ComposeService],
) {
    if loader.extended_services.is_empty() {
        return;
    }
    let is_extended = |service: &ComposeService| {
        loader.extended_services.contains(&(service.file, service.name.as_str().to_owned()))
    };

    let profiles_of_other_services: HashSet<String> = services
        .iter()
        .filter(|service| !is_extended(service))
        .flat_map(|service| &service.profiles)
        .map(|profile| profile.as_str().to_owned())
        .collect();
    let is_in_use = |profile: &str| {
        profiles_of_other_services.contains(profile)
            || selected.iter().any(|name| name == "*" || name == profile)
    };

    for service in services {
        let has_profile_in_use = service.profiles.iter().any(|profile| is_in_use(profile.as_str()));
        // With active profiles, the disabled services have already been removed.
        let is_disabled =
            loader.active_profiles.is_none() && !service.profiles.is_empty() && !has_profile_in_use;
        let has_no_replicas =
            service.replicas.as_ref().is_some_and(|replicas| replicas.known_str() == Some("0"));
        service.is_template = (is_disabled || has_no_replicas) && is_extended(service);
    }
}
