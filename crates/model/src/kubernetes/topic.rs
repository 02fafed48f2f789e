//! The topics that an operator manages through `KafkaTopic` resources.

use super::immutable_fields::ObjectName;
use super::operator::Operator;
use crate::table::NodeRef;
use kraftlint_reading::text::Text;

/// A `KafkaTopic` resource, whether or not its cluster is in the files.
#[derive(Debug)]
pub struct TopicResource {
    pub operator: Operator,
    /// The name and namespace of the resource. The name is a hole if a template fills it in.
    pub object: ObjectName,
    /// The name of the resource, prefixed with as much of its folder as the name of a node would be.
    pub title: String,
    /// The folder of the manifest, or of the overlay or release that generates the resource.
    pub folder: String,
    /// The name of the topic in Kafka.
    pub name: Text,
    /// The name of the cluster, if the resource gives one.
    pub cluster: Option<Text>,
    /// The first node of the topic's cluster.
    pub owner: Option<NodeRef>,
    pub partitions: Option<Text>,
    /// The topic-level settings.
    pub configs: Vec<(Text, Text)>,
    /// Whether the operator manages the topic. Strimzi ignores a resource without a cluster label, or with `strimzi.io/managed: "false"`.
    pub is_managed: bool,
    /// Whether no template or patch changes the resource.
    pub is_unpatched: bool,
}

impl TopicResource {
    /// The last value that the resource sets for `key`.
    pub fn config(&self, key: &str) -> Option<&Text> {
        self.configs.iter().rfind(|(name, _)| name.as_str() == key).map(|(_, value)| value)
    }
}
