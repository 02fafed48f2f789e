//! How clients can reach a node: by the name of its workload, or through a port that is open to the outside.

use crate::{Model, Node};
use kraftlint_reading::text::Text;

/// A port by which programs outside of the platform reach a container.
pub struct ExposedPort<'m> {
    /// The published port, or the port of a public Service.
    pub place: &'m Text,
    /// The host at which the port is open, if the files show one.
    pub host: Option<&'static str>,
    /// The port on the outside.
    pub port: String,
}

impl Model {
    /// The first published port or public Service that leads to `port` of the node's container.
    pub fn exposed_port(&self, node: &Node, port: u16) -> Option<ExposedPort<'_>> {
        let published = &self.process_of(node)?.instance.ports;
        if let Some(entry) =
            published.iter().find(|entry| entry.protocol == "tcp" && entry.target.covers(port))
        {
            let outside_port = entry.published.map_or(port, |range| range.start);
            return Some(ExposedPort {
                place: &entry.text,
                host: Some("localhost"),
                port: outside_port.to_string(),
            });
        }

        let mut entries = self.pod(node)?.service_ports();
        let (_, entry) =
            entries.find(|(service, entry)| service.is_public && entry.target_number() == Some(port))?;
        let outside_port = entry.node_port.as_ref().map_or_else(|| entry.port.to_string(), Text::to_string);
        Some(ExposedPort { place: &entry.target, host: None, port: outside_port })
    }

    /// The host name that the node has without any alias. A pod has none: only Services give it names.
    pub fn default_host(&self, node: &Node) -> Option<&Text> {
        if self.is_pod(node) {
            return None;
        }
        Some(&self.process_of(node)?.name)
    }
}
