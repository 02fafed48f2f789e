//! The checks that Compose makes on a whole project (compose-go `loader/validate.go`; docker compose `CheckContainerNameUnicity`).

mod dependencies;
mod undeclared;

pub(super) use undeclared::{UndeclaredItem, UndeclaredUse, declared_resources, find_undeclared_uses};

use super::problem::{ComposeProblem, ComposeProblems};
use super::project::ComposeService;
use super::service::ServiceWithReferences;
use crate::hash::HashSet;

/// The message for a service with both `network_mode` and `networks`. Swarm accepts such a service, because it ignores `network_mode`.
pub const MODE_WITH_NETWORKS: &str = "`network_mode` and `networks` cannot be used together";

/// The message for a `container_name` on a service with several replicas. Swarm accepts this, because it ignores `container_name`.
pub const NAME_WITH_REPLICAS: &str = "a service with several replicas cannot have a `container_name`";

/// Reports conflicting settings, duplicate container names and circular dependencies.
///
/// If no profile is selected, Compose would not enable the services that have profiles, so these are only checked for cycles.
pub(super) fn check(
    services: &[ServiceWithReferences],
    has_selected_profiles: bool,
    problems: &mut ComposeProblems,
) {
    let mut container_names = HashSet::default();
    for resolved in services {
        let service = &resolved.service;
        if !has_selected_profiles && !service.profiles.is_empty() {
            continue;
        }

        check_network_mode(resolved, problems);
        for (span, message) in &resolved.clashes {
            problems.refuse(*span, Some(service.name.as_str()), message.clone());
        }
        check_container_name(service, &mut container_names, problems);
        check_replicas(service, problems);
    }
    dependencies::report_cycles(services, problems);
}

fn check_network_mode(resolved: &ServiceWithReferences, problems: &mut ComposeProblems) {
    let service = &resolved.service;
    if let Some(mode) = &service.network_mode
        && let Some(network) = resolved.networks.first()
        && mode.known_str().is_some_and(|mode| !mode.is_empty())
    {
        problems.refuse(network.span(), Some(service.name.as_str()), MODE_WITH_NETWORKS);
    }
}

/// Reports a `container_name` that several containers would get, and adds the name to `used_names`.
fn check_container_name<'s>(
    service: &'s ComposeService,
    used_names: &mut HashSet<&'s str>,
    problems: &mut ComposeProblems,
) {
    let Some(container_name) = &service.container_name else { return };

    if replica_count(service).is_some_and(|count| count > 1) {
        problems.refuse(container_name.span(), Some(service.name.as_str()), NAME_WITH_REPLICAS);
    }

    if let Some(name) = container_name.known_str()
        && !used_names.insert(name)
    {
        let span = container_name.span();
        let service = service.name.as_str().to_owned();
        problems.add(span, ComposeProblem::DuplicateContainerName { span, name: name.to_owned(), service });
    }
}

fn check_replicas(service: &ComposeService, problems: &mut ComposeProblems) {
    if let Some(replicas) = &service.replicas
        && replica_count(service).is_some_and(|count| count < 0)
    {
        problems.refuse(replicas.span(), Some(service.name.as_str()), "the number of containers is negative");
    }
}

fn replica_count(service: &ComposeService) -> Option<i64> {
    service.replicas.as_ref()?.known_str()?.parse().ok()
}
