//! Finds the services that run even though another file `extends` them.
//!
//! An extended service is usually only a template. But `node5.yml` may also extend the running broker of `node4.yml`.

use crate::shared::prelude::*;
use crate::shared::properties::identity_keys::{IdentityKey, hosts_and_ports};
use kraftlint_reading::compose::{ComposeProject, ComposeService};

/// The cluster and the machine of a node.
struct NodeLocation<'s> {
    /// The voter list, which identifies the cluster.
    voters: &'s str,
    /// The advertised host that identifies the machine.
    machine: &'s str,
}

/// Clears the `template` flag of each service that has the same voters as a running service, and a machine of its own.
pub(super) fn unmark_running_nodes(projects: &mut [ComposeProject]) {
    let services = || projects.iter().flat_map(|project| &project.services);
    if !services().any(|service| service.is_template) {
        return;
    }

    let mut machines_by_voters: HashMap<String, HashSet<String>> = HashMap::default();
    for location in services().filter(|service| !service.is_template).filter_map(node_location) {
        machines_by_voters.entry(location.voters.to_owned()).or_default().insert(location.machine.to_owned());
    }

    for service in projects.iter_mut().flat_map(|project| &mut project.services) {
        if service.is_template
            && could_run_as_node(service)
            && let Some(location) = node_location(service)
            && machines_by_voters
                .get(location.voters)
                .is_some_and(|machines| !machines.contains(location.machine))
        {
            service.is_template = false;
        }
    }
}

/// Returns `true` if `service` has an image and a node id, and is not disabled by a profile or by `replicas: 0`.
fn could_run_as_node(service: &ComposeService) -> bool {
    let has_image = service.image.is_some() || service.build.is_some();
    let is_disabled =
        !service.profiles.is_empty() || service.replicas.as_ref().and_then(Text::known_str) == Some("0");
    has_image && !is_disabled && IdentityKey::Id.value_in(&service.environment).is_some()
}

/// Returns where `service` runs, or `None` if it lacks voters, roles, or an advertised host that identifies a machine.
fn node_location(service: &ComposeService) -> Option<NodeLocation<'_>> {
    let voters = IdentityKey::Voters.value_in(&service.environment)?;
    let is_only_broker = IdentityKey::Roles.value_in(&service.environment)? == "broker";
    let advertised = IdentityKey::Advertised.value_in(&service.environment)?;

    let identifies_machine = |host: &str| {
        if is_only_broker {
            host.contains('.') && !address::is_loopback(host)
        } else {
            // If a controller's host is not among its voters, the host is only an example.
            hosts_and_ports(voters).any(|(voter, _)| voter == host)
        }
    };
    let (machine, _) = hosts_and_ports(advertised).find(|(host, _)| identifies_machine(host))?;
    Some(NodeLocation { voters, machine })
}
