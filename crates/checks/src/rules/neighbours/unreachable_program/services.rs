//! The same in Kubernetes, where pods reach a program through a Service, with its name and its ports.

use super::Web;
use crate::base::platform::kubernetes::service_names::may_exist;
use crate::base::prelude::*;
use kraftlint_model::KubernetesService;

/// Those that lead to the program, as far as they are certain.
fn services<'m>(
    cx: &Context<'m>,
    web: &Web<'_>,
) -> impl Iterator<Item = &'m KubernetesService> + Clone + use<'m> {
    let all = cx.model.pod_of(web.at).into_iter().flat_map(|pod| &pod.services).map(|service| &**service);
    all.filter(|service| service.is_unpatched && service.has_all_ports && !service.is_for_one_pod())
}

/// The ports at which pods reach the program under the name of this Service. Without an address of its own, it leads straight to the pod.
fn ports(web: &Web<'_>, service: &KubernetesService) -> Vec<u16> {
    let leading = service
        .ports
        .iter()
        .filter(|port| port.target_number().is_none_or(|target| web.ports.contains(&target)));
    if service.is_headless { web.ports.clone() } else { leading.map(|port| port.port).collect() }
}

/// The name and a port of a Service that leads to the program.
pub(super) fn address<'m>(cx: &Context<'m>, web: &Web<'_>) -> Option<(&'m str, u16)> {
    services(cx, web).find_map(|service| Some((service.name.as_str(), *ports(web, service).first()?)))
}

/// Does this port of a Service lead to the program, or has that Service a finding of its own?
pub(super) fn explains(cx: &Context<'_>, web: &Web<'_>, port: u16) -> bool {
    services(cx, web).any(|service| ports(web, service).contains(&port)) || leads_elsewhere(cx, web).is_some()
}

/// None of the ports of its Service leads to that on which it listens.
pub(super) fn leads_elsewhere(cx: &Context<'_>, web: &Web<'_>) -> Option<Finding> {
    let [service] = Vec::from_iter(services(cx, web))[..] else { return None };
    let [port] = service.ports.as_slice() else { return None };
    let (target, own) = (port.target_number().filter(|target| web.lacks(*target))?, web.ports.first()?);
    let (name, title) = (service.name.as_str(), web.neighbour.title());
    let message = format!(
        "the Service {name} forwards port {} to port {target}, but {title} listens on port {own}",
        port.port
    );
    let finding = Finding::at(Code::KL820, port.target.slice(), message)
        .label("nothing listens on this port")
        .related(web.neighbour.anchor, "the application that it should reach")
        .help(format!("Connections to this Service are refused. Set targetPort to {own}."));
    (!service.is_headless && !cx.model.shares_localhost(web.at)).then(|| finding.key("targetPort"))
}

/// A pod asks a port that the Service does not have, or a name that no Service has.
pub(super) fn astray(
    cx: &Context<'_>,
    here: &[&Web<'_>],
    caller: &str,
    url: Slice<'_>,
    (host, port): (&str, u16),
) -> Option<Finding> {
    let mut all = here.iter().flat_map(|web| services(cx, web).map(move |service| (web, service)));
    let called = all.clone().find(|(_, service)| service.name.as_str() == host);
    let is_unknown =
        |web: &Web<'_>| !host.contains('.') && !host.contains("connector") && !may_exist(cx, web.at, host);
    let (web, service) = called.or_else(|| {
        all.find(|(web, service)| {
            web.is_like(host)
                && web.ports.contains(&port)
                && ports(web, service).contains(&port)
                && is_unknown(web)
        })
    })?;
    let (name, title, right) = (service.name.as_str(), web.neighbour.title(), *ports(web, service).first()?);
    let is_open = if service.is_headless {
        !web.lacks(port)
    } else {
        service.ports.iter().any(|other| other.port == port)
    };
    let (message, label) = match called {
        Some(_) if is_open => return None,
        Some(_) => (
            format!("{caller} connects to {title} on port {port}, but that Service uses port {right}"),
            "nothing answers there",
        ),
        None => (
            format!("{caller} connects to `{url}`, but the Service of {title} is called {name}"),
            "no Service has this name",
        ),
    };
    let finding =
        Finding::at(Code::KL820, url, message).label(label).related_text(&service.name, "the Service");
    Some(finding.help(format!("Every request fails. Use {}://{name}:{right}.", web.scheme())))
}
