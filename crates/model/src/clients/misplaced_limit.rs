//! A producer's size limit that is set in a broker's environment, where it has no effect.

use crate::kafka::node::Node;
use crate::model::Model;
use kraftlint_reading::container::Variable;
use kraftlint_reading::words::starts_with_any;

impl Model {
    /// A producer's `…MAX_REQUEST_SIZE` variable, meant for a Connect worker or an application, in a container that only runs a broker.
    pub fn misplaced_producer_variable(&self, node: &Node) -> Option<&Variable> {
        let process = self.process_of(node)?;
        // An unknown or custom image may run other programs than the broker.
        if !node.is_image_known || process.build.is_some() {
            return None;
        }

        process.environment.iter().find(|variable| {
            let name = variable.name.as_str();
            name.ends_with("MAX_REQUEST_SIZE")
                && starts_with_any(name, &["CONNECT_", "PRODUCER_", "SPRING_KAFKA_"])
        })
    }
}
