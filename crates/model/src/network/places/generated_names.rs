//! The host names that Docker generates for the services of a project.

use super::service_names::ServiceNames;
use crate::deployments::deployment::Deployment;
use crate::model::Model;
use crate::table::{DeploymentRef, ProcessRef};

impl Model {
    /// Whether `host` has the form of a name that Docker generates for a service of the project.
    ///
    /// Compose generates `PROJECT-SERVICE-1` and `SERVICE.NETWORK`. Swarm generates `STACK_SERVICE` and `tasks.SERVICE`.
    pub(super) fn may_be_generated(&self, project: DeploymentRef, host: &str) -> bool {
        // Rules out IP addresses and most machine names, much faster than the lookups below.
        let dots = host.bytes().filter(|byte| *byte == b'.').count();
        if dots > 1 && !host.contains('_') {
            return false;
        }
        let (Some(names), Some(deployment)) =
            (self.host_names.deployments.get(project), self.deployments.get(project))
        else {
            return false;
        };

        let is_stack_service = |name: &str| {
            ends_with_service(names, name, &['_']) && self.may_be_deployed_as_stack(project, deployment)
        };
        match host.split_once('.') {
            Some(("tasks", service)) => is_service(names, service) || is_stack_service(service),
            Some((service, network)) => {
                (is_service(names, service) && is_network(deployment, network))
                    || is_numbered_container(names, host)
            }
            None => is_numbered_container(names, host) || is_stack_service(host),
        }
    }

    /// Returns `true` if the project may be deployed to Swarm with `docker stack deploy`.
    fn may_be_deployed_as_stack(&self, project: DeploymentRef, deployment: &Deployment) -> bool {
        let is_in_swarm =
            |process| self.swarm_evidence(ProcessRef { deployment: project, process }).is_some();
        // A command whose files are unknown may also deploy this project.
        self.scripts.iter().any(|script| script.deploys_stack)
            || (0..deployment.processes.len()).any(is_in_swarm)
    }
}

fn is_service(names: &ServiceNames, name: &str) -> bool {
    !names.with_host_name(name).is_empty()
}

/// Whether `name` ends with one of the `separators`, followed by the name of a service.
fn ends_with_service(names: &ServiceNames, name: &str, separators: &[char]) -> bool {
    name.match_indices(separators)
        .any(|(at, _)| name.get(at + 1..).is_some_and(|rest| is_service(names, rest)))
}

/// Whether `host` has the form `PROJECT-SERVICE-1` or `PROJECT_SERVICE_1`.
fn is_numbered_container(names: &ServiceNames, host: &str) -> bool {
    let Some((prefix, number)) = host.rsplit_once(['-', '_']) else { return false };
    number.parse::<u32>().is_ok() && ends_with_service(names, prefix, &['-', '_'])
}

/// Whether `name` is the name of one of the project's networks, or has the form `PROJECT_KEY` for the key of one.
fn is_network(deployment: &Deployment, name: &str) -> bool {
    let matches_key = |key: &str| {
        deployment.network_name(key).is_some_and(|engine_name| engine_name.eq_ignore_ascii_case(name))
            || name.strip_suffix(key).is_some_and(|prefix| prefix.ends_with('_'))
    };
    matches_key("default") || deployment.networks.iter().any(|network| matches_key(network.name.as_str()))
}
