//! KL227: an advertised host name that the host or the other containers cannot resolve.

use super::Look;
use crate::base::advice::listener_plan::second_listener;
use crate::base::english::own_address;
use crate::base::prelude::*;
use crate::base::wording::container::PlatformWording;
use crate::rules::address::for_others;
use kraftlint_model::network::node_links::LinkBarrier;

impl<'m> Look<'_, 'm> {
    /// KL227: a listener that is there for the host, with a name for containers. The host may have that name in `/etc/hosts`.
    pub(super) fn inner_name(
        &self,
        node: &'m Node,
        advertised: &AdvertisedListener<'m>,
        between: bool,
        port: u16,
    ) -> Option<Finding> {
        let listener = &advertised.listener;
        let is_named = !between && contains_any(listener.name, &["HOST", "EXTERN", "OUTSIDE"]);
        // The steps of a workflow show who asks it.
        let is_only = |host: &str| {
            node.broker_listeners().is_some_and(|all| all.len() == 1)
                && !self.cx.model.is_in_workflow(node)
                && !self.cx.model.is_in_doubt(node, DoubtAspect::Names, host)
        };
        let host = listener
            .host()
            .filter(|host| address::is_single_label_host(host) && (is_named || is_only(host)))?;
        let HostPortTarget::Mapped(published, _) = self.cx.model.host_port_target(node, port) else {
            return None;
        };
        if self.callers.in_containers(node, listener.name).is_some() {
            return None;
        }

        let message = format!(
            "{} advertises the host name {} on its listener {}, but only containers know that name",
            node.title(),
            own_address(node, host),
            listener.name
        );
        let is_only_service = self.is_only_service(node, host);
        let advice = if is_named || is_only_service {
            format!("Advertise localhost:{port} instead.").into()
        } else {
            second_listener(self.cx, node, listener.name, published, port)
        };

        let finding = Finding::at(Code::KL227, listener.host, message)
            .label("the name of the container")
            .severity(if is_only_service { Severity::Warning } else { Severity::Info })
            .related_text(&published.text, "published for the host")
            .help("Clients on the host cannot resolve this name, unless it is in /etc/hosts.")
            .advise(advice);
        Some(finding)
    }

    /// KL227: a name without dots that resolves on no network of the project.
    pub(super) fn unknown_name(
        &self,
        node: &'m Node,
        advertised: &AdvertisedListener<'m>,
        between: bool,
        host: &str,
        (port, own): (u16, u16),
    ) -> Option<Finding> {
        let deployment = node.process?.deployment;
        if node.stack != NetworkStack::Container
            || !address::is_single_label_host(host)
            || !self.in_one_project
            || !self.cx.model.is_undefined_host(deployment, host)
            || advertised.setting.origin == SettingOrigin::Image
            || !matches!(
                self.cx.model.host_port_target_for_listeners(node, port, &[advertised.opened_listener]),
                HostPortTarget::Unpublished
            )
            || self.cx.model.may_forward(deployment, port)
            || port != own
        {
            return None;
        }
        let peer = match self.blocked_peer(node, between) {
            Some((peer, LinkBarrier::UnknownName)) => Some(peer),
            _ => None,
        };
        let message =
            format!("{} advertises the host {host}, but nothing in its project has this name", node.title());
        let finding = Finding::at(Code::KL227, advertised.listener.host, message)
            .related(self.cx.model.process(node.process?)?.name.span(), "the service name")
            .related_if(
                self.cx.model.process(node.process?)?.instance.container_name(),
                "the container name",
            );
        let PlatformWording { own_name, alias, .. } = self.cx.wording(node.process);
        Some(match peer {
            Some(peer) => finding
                .label("no container can resolve this name")
                .severity(Severity::Error)
                .effect(Effect::DataAtRisk, None)
                .related(peer.anchor, "a broker that connects to it")
                .help(
                    "The brokers register, but no other broker can fetch from this one \
             (UnknownHostException), so the partitions that it leads are not replicated.",
                )
                .advise(
                    self.lines_for(peer, node, advertised).unwrap_or(format!("Advertise {own_name}.").into()),
                ),
            None => finding
                .label("no container can resolve this name")
                .help(
                    "Clients in other containers cannot resolve the advertised name (UnknownHostException).",
                )
                .advise(format!("Advertise {own_name}, or give the broker this name with {alias}.")),
        })
    }

    /// Is `host` the name of the node's service, with no other container that could know it?
    fn is_only_service(&self, node: &Node, host: &str) -> bool {
        let model = self.cx.model;
        let Some(project) = model.deployment_of(node.process) else { return false };
        let [service] = project.processes.as_slice() else { return false };

        // A `hostname` may be that of the machine, and so may any name in a cluster of several machines.
        let mut names = service.instance.container_name().into_iter().chain([&service.name]);
        let is_alone = self.cx.cluster.is_complete && self.in_one_project && node.host.is_none();
        is_alone
            && names.any(|name| name.as_str() == host)
            && !project.is_fragment
            && !model.on_shared_network(node)
            && !model.is_in_doubt(node, DoubtAspect::Names, host)
    }

    /// The lines with which `node` advertises the name that `peer` knows it by.
    fn lines_for(
        &self,
        peer: &'m Node,
        node: &'m Node,
        advertised: &AdvertisedListener<'m>,
    ) -> Option<Advice> {
        let (lines, _) = for_others::advice(self.cx, node, advertised, self.known_as(node, peer)?)?;
        Some(lines)
    }
}
