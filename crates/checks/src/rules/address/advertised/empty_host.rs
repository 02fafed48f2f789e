//! KL228: a container that advertises no host, and so its container id, on a published port.

use super::Look;
use crate::base::advice::key_spelling::spelled;
use crate::base::prelude::*;
use kraftlint_model::network::client_connections::audience::ListenerAudience;

impl<'m> Look<'_, 'm> {
    /// KL228: a container's id as host name, advertised to clients that connect through a published port.
    pub(super) fn no_host(
        &self,
        node: &'m Node,
        advertised: &AdvertisedListener<'m>,
        between: bool,
        own: u16,
    ) -> Option<Finding> {
        let process = self.cx.model.process(node.process?)?;
        // An explicit host name may resolve outside; a container's id never does.
        if node.stack != NetworkStack::Container || process.instance.hostname().is_some() {
            return None;
        }
        if self.cx.model.is_service_of_container_job(node) {
            return None;
        }
        // Clients outside cannot know a random host port.
        let is_known = |p: &&PortMapping| p.published_unknown || p.published.is_some_and(|r| r.end != 0);
        let mut ports = process.instance.ports.iter().filter(is_known);
        let port = ports.find(|p| p.protocol == "tcp" && p.target.covers(own))?;
        let message = format!("{} advertises its container id to clients outside Docker", node.title());
        let host_port = port.published.map_or(own, |range| range.start);
        let advice = self.what_to_advertise(node, advertised.listener.name, between, host_port);

        let finding = Finding::at(Code::KL228, advertised.listener.entry, message)
            .advertised(&[advertised.listener.name], ListenerAudience::Containers)
            .label("no host, so Kafka uses the container's hostname")
            .related_text(&port.text, "published for outside clients, which cannot resolve that hostname")
            .help(format!(
                "Clients outside Docker fail after their first connection, because they cannot resolve the container id. {advice}"
            ));
        Some(finding)
    }

    /// The advice for a `listener` without a host that is published on `host_port`. It depends on how the other brokers reach `node`.
    fn what_to_advertise(&self, node: &Node, listener: &str, between: bool, host_port: u16) -> String {
        let key = spelled(node, "advertised.listeners");
        if self.deployments.other(node).is_some() && !self.cx.model.on_shared_network(node) {
            return format!(
                "In {key}, advertise {listener}://HOST:{host_port}, where HOST is the name or IP address of the \
                 machine that runs the container."
            );
        }

        let has_peers = self.cx.nodes(self.cx.cluster).filter(|node| node.is_broker()).nth(1).is_some();
        if between && has_peers {
            return format!(
                "If the brokers run on different hosts, put the address of each host into {key}. If they share a \
                 Docker network, keep {listener} for traffic between them, do not publish its port, and add a \
                 separate listener for clients outside Docker."
            );
        }
        format!(
            "Advertise an address of the host, such as {listener}://localhost:{host_port}. For clients in other \
             containers, give this broker a second listener that advertises {}.",
            self.cx.wording(node.process).own_name
        )
    }
}
