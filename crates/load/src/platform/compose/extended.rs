//! A service that another file extends is usually a template. But `node5.yml` may also extend the running broker of `node4.yml`.

use crate::shared::prelude::*;
use crate::shared::properties::identity_keys::{IdentityKey, addresses};
use kraftlint_reading::compose::{ComposeProject, ComposeService};

/// A service is not a template if it has the voters of a running one, and a machine of its own.
pub(super) fn keep_nodes(projects: &mut [ComposeProject]) {
    let services = || projects.iter().flat_map(|project| &project.services);
    if !services().any(|service| service.template) {
        return;
    }

    let mut machines: HashMap<String, HashSet<String>> = HashMap::default();
    for (voters, machine) in services().filter(|service| !service.template).filter_map(voters_and_machine) {
        machines.entry(voters.to_owned()).or_default().insert(machine.to_owned());
    }

    for service in projects.iter_mut().flat_map(|project| &mut project.services) {
        if service.template
            && may_run(service)
            && let Some((voters, machine)) = voters_and_machine(service)
            && machines.get(voters).is_some_and(|taken| !taken.contains(machine))
        {
            service.template = false;
        }
    }
}

fn may_run(service: &ComposeService) -> bool {
    let has_image = service.image.is_some() || service.build.is_some();
    let is_off = !service.profiles.is_empty() || service.replicas.as_ref().and_then(Text::known) == Some("0");
    has_image && !is_off && IdentityKey::Id.value_in(&service.environment).is_some()
}

/// The machine is a host that it advertises. A controller must be among its voters; otherwise the host is only an example.
fn voters_and_machine(service: &ComposeService) -> Option<(&str, &str)> {
    let voters = IdentityKey::Voters.value_in(&service.environment)?;
    let is_broker = IdentityKey::Roles.value_in(&service.environment)? == "broker";
    let is_machine = |host: &&str| match is_broker {
        true => host.contains('.') && !address::is_loopback(host),
        false => addresses(voters).any(|(voter, _)| voter == *host),
    };
    let mut hosts = addresses(IdentityKey::Advertised.value_in(&service.environment)?).map(|(host, _)| host);
    Some((voters, hosts.find(is_machine)?))
}
