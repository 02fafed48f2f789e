//! The dependencies between services, and the search for cycles among them (compose-go `graph/cycle.go`).

use crate::compose::problem::ComposeProblems;
use crate::compose::project::ComposeService;
use crate::compose::service::ServiceWithReferences;
use crate::hash::HashMap;
use crate::text::{Slice, Text};

/// Returns the names of the services that `service` depends on, for example through `depends_on`, `links` or `network_mode`.
pub(super) fn dependency_names(service: &ComposeService) -> impl Iterator<Item = Slice<'_>> {
    let depends_on = service.depends_on.iter().map(|dependency| dependency.service.slice());
    let links = service.links.iter().map(|(linked_service, _)| linked_service.slice());
    let needs = service.shared_services.iter().map(Text::slice);
    depends_on.chain(links).chain(network_owner(service)).chain(needs)
}

/// Returns the service whose network stack `service` shares, such as `vpn` for `network_mode: service:vpn`.
pub(super) fn network_owner(service: &ComposeService) -> Option<Slice<'_>> {
    const PREFIX: &str = "service:";

    let mode = service.network_mode.as_ref()?;
    if !mode.as_str().starts_with(PREFIX) {
        return None;
    }
    Some(mode.slice().range(PREFIX.len()..mode.as_str().len()))
}

/// A dependency on another service of the project.
struct Edge<'s> {
    /// The index of the other service.
    target: usize,
    /// The name of the other service, where the depending service writes it.
    reference: Slice<'s>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Visit {
    NotStarted,
    InProgress,
    Finished,
}

/// Reports each dependency that closes a cycle in a depth-first search.
pub(super) fn report_cycles(services: &[ServiceWithReferences], problems: &mut ComposeProblems) {
    let edges = edges_by_service(services);
    let mut visits = vec![Visit::NotStarted; services.len()];

    for (start, start_edges) in edges.iter().enumerate() {
        if visits.get(start) != Some(&Visit::NotStarted) || start_edges.is_empty() {
            continue;
        }

        // Each entry has the index of a service, and the edges of that service that are still to be followed.
        let mut stack = vec![(start, start_edges.iter())];
        while let Some((current, remaining_edges)) = stack.last_mut() {
            let Some(visit) = visits.get_mut(*current) else { break };
            let Some(edge) = remaining_edges.next() else {
                *visit = Visit::Finished;
                stack.pop();
                continue;
            };
            *visit = Visit::InProgress;

            match (visits.get(edge.target), edges.get(edge.target)) {
                (Some(Visit::NotStarted), Some(target_edges)) => {
                    stack.push((edge.target, target_edges.iter()))
                }
                (Some(Visit::InProgress), _) => {
                    let name = services.get(*current).map(|resolved| resolved.service.name.as_str());
                    problems.refuse(edge.reference.span(), name, "these services have a circular dependency");
                }
                _ => {}
            }
        }
    }
}

/// Returns the dependencies of each service, without those whose target is unknown or does not exist.
fn edges_by_service(services: &[ServiceWithReferences]) -> Vec<Vec<Edge<'_>>> {
    let index_by_name: HashMap<&str, usize> = services
        .iter()
        .enumerate()
        .map(|(index, resolved)| (resolved.service.name.as_str(), index))
        .collect();

    let mut edges = Vec::with_capacity(services.len());
    for resolved in services {
        let service_edges = dependency_names(&resolved.service).filter_map(|reference| {
            let target = *index_by_name.get(reference.known_str()?)?;
            Some(Edge { target, reference })
        });
        edges.push(service_edges.collect());
    }
    edges
}
