//! Describes which objects a Kustomize patch or generator applies to, and what it may change in them.

use super::patch_scope;
use super::replaced_settings::ReplacedSettings;
use crate::platform::kubernetes::objects::KubernetesObject;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::is_server_chart_or_image;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::neighbour;

/// Kinds that neither define a Kafka node nor provide anything to one.
const UNRELATED_KINDS: [&str; 16] = [
    "Connect",
    "Connector",
    "ControlCenter",
    "CronJob",
    "Ingress",
    "KafkaBridge",
    "KafkaConnect",
    "KafkaConnector",
    "KafkaMirrorMaker2",
    "KafkaRestClass",
    "KafkaRestProxy",
    "KsqlDB",
    "PodMonitor",
    "PrometheusRule",
    "SchemaRegistry",
    "ServiceMonitor",
];

/// The objects that one patch or generator applies to, and what it changes. The default may set any key of any object.
#[derive(Default)]
pub(crate) struct PatchTarget {
    /// The kind of the objects; empty if any kind may match.
    pub(crate) kind: String,
    /// The name of the objects; empty if any name may match.
    pub(crate) name: String,
    /// Whether the kind or the changed fields show that no node is affected.
    pub(crate) leaves_nodes_unchanged: bool,
    /// Whether the settings, ids and disks in an operator's resource stay as they are.
    pub(super) leaves_settings_unchanged: bool,
    pub(super) sets_replicas: bool,
    /// The keys that the patch names at any depth; `None` if it may set any key.
    keys: Option<HashSet<String>>,
    pub(super) replaced_settings: ReplacedSettings,
}

impl PatchTarget {
    /// Reads the target of `body`, which is one document of the entry `patch` in a list such as `patches`.
    pub(crate) fn from_patch(patch: &YamlValue, body: &YamlValue) -> PatchTarget {
        let mut target = match patch.lookup("target") {
            YamlValue::Missing => PatchTarget::new(body.str("kind"), body.str("metadata.name"), body),
            selector => PatchTarget::new(selector.str("kind"), selector.str("name"), body),
        };
        target.sets_replicas = body.has("spec.replicas")
            || body.list().iter().any(|operation| operation.str("path") == "/spec/replicas");
        target.leaves_nodes_unchanged =
            UNRELATED_KINDS.contains(&target.kind.as_str()) || patch_scope::leaves_nodes_unchanged(body);
        target.leaves_settings_unchanged = patch_scope::leaves_settings_unchanged(body);
        target
    }

    /// Reads the target of an entry in `replicas`, `configMapGenerator` or `secretGenerator`, which names an object of `kind`.
    pub(super) fn from_named_entry(kind: &str, entry: &YamlValue) -> PatchTarget {
        PatchTarget { sets_replicas: entry.has("count"), ..PatchTarget::new(kind, entry.str("name"), entry) }
    }

    /// Returns a target that may set any key of any object, for a change that is not interpreted.
    pub(super) fn unknown() -> PatchTarget {
        PatchTarget::default()
    }

    fn new(kind: &str, name: &str, body: &YamlValue) -> PatchTarget {
        PatchTarget {
            kind: literal_or_empty(kind),
            name: literal_or_empty(name),
            leaves_nodes_unchanged: false,
            leaves_settings_unchanged: false,
            sets_replicas: false,
            keys: named_keys(body),
            replaced_settings: ReplacedSettings::read(body),
        }
    }

    pub(super) fn matches(&self, object: &KubernetesObject) -> bool {
        let matches_kind = self.kind.is_empty() || object.is_kind(&self.kind);
        matches_kind && (self.name.is_empty() || self.name == object.name())
    }

    pub(super) fn may_set_key(&self, key: &str) -> bool {
        self.keys.as_ref().is_none_or(|keys| keys.contains(key))
    }

    /// Returns `true` for a Deployment that is not named after Kafka. Its patch may mention Kafka only to configure a client.
    pub(super) fn may_be_client(&self) -> bool {
        self.kind == "Deployment" && !self.name.is_empty() && !is_server_chart_or_image(&self.name)
    }

    /// Returns `true` if the target may be the node called `node_name`, or an object that is named after it.
    ///
    /// The target's name only has to contain the node's, because another overlay may have added a prefix or a suffix.
    pub(super) fn may_target_node(&self, node_name: &str) -> bool {
        // The Deployment `kafka-ui` contains the node name `kafka`, but runs another program.
        let is_neighbour =
            self.name != node_name && self.may_be_client() && neighbour::of_image(&self.name).is_some();
        !self.leaves_nodes_unchanged && !is_neighbour && self.name.contains(node_name)
    }
}

/// Returns `pattern`, or the empty string if it is a regular expression such as `kafka-.*`, which is assumed to match anything.
fn literal_or_empty(pattern: &str) -> String {
    if pattern.contains(['*', '|', '[', '(', '+', '^']) { String::new() } else { pattern.to_owned() }
}

/// Returns the keys in `body` and the segments of its JSON patch paths, or `None` if `body` is empty or could not be read.
fn named_keys(body: &YamlValue) -> Option<HashSet<String>> {
    if body.entries().is_empty() && body.list().is_empty() {
        return None;
    }
    let path_segments = body.list().iter().flat_map(|operation| operation.str("path").split('/'));
    Some(body.walk().map(|(key, _)| key).chain(path_segments).map(str::to_owned).collect())
}
