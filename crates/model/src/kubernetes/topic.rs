//! The topics that an operator keeps as their resources say.

use super::immutable_fields::ObjectName;
use super::operator::Operator;
use crate::table::NodeRef;
use kraftlint_reading::text::Text;

/// A resource `KafkaTopic`, whether its cluster is in the files or not.
#[derive(Debug)]
pub struct TopicResource {
    /// The operator that it is for.
    pub operator: Operator,
    /// What Kubernetes knows it by. The name is a hole if a template fills it in.
    pub object: ObjectName,
    /// That name, with as much of its folder as that of a node has.
    pub title: String,
    /// The folder of its manifest, or of the overlay or release that makes it.
    pub folder: String,
    /// The name of the topic in Kafka.
    pub name: Text,
    /// The name of its cluster, if it has that.
    pub cluster: Option<Text>,
    /// The first node of that cluster.
    pub owner: Option<NodeRef>,
    /// The number of its partitions.
    pub partitions: Option<Text>,
    /// Its own settings.
    pub configs: Vec<(Text, Text)>,
    /// No annotation makes the operator leave the topic alone.
    pub is_managed: bool,
    /// No template or patch changes it.
    pub is_final: bool,
}

impl TopicResource {
    /// Its own value for a key.
    pub fn config(&self, key: &str) -> Option<&Text> {
        self.configs.iter().rfind(|(own, _)| own.as_str() == key).map(|(_, value)| value)
    }
}
