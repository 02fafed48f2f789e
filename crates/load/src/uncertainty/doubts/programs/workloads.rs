//! Parses the objects that a kubectl command names, and matches them with the nodes' workloads.

use crate::platform::kubernetes::commands::DeployToolCall;
use crate::shared::prelude::*;

/// Each kind of workload, with its short name.
const KINDS: [(&str, &str); 5] = [
    ("DaemonSet", "ds"),
    ("Deployment", "deploy"),
    ("ReplicaSet", "rs"),
    ("ReplicationController", "rc"),
    ("StatefulSet", "sts"),
];

/// An object in a kubectl command. A field that is `None` is unknown.
#[derive(Clone, Copy)]
pub(super) struct NamedObject<'c> {
    /// The kind as written, such as `sts`. Empty if the command takes the object from a file.
    pub(super) kind: &'c str,
    pub(super) name: Option<&'c str>,
    namespace: Option<&'c str>,
}

/// Returns the objects in arguments such as `sts a b` or `sts/a deploy/b`. A command with only a file or a selector gives one object
/// without a name.
pub(super) fn named_objects<'c>(call: &DeployToolCall<'c>) -> Vec<NamedObject<'c>> {
    let namespace = call.option_values(&["-n", "--namespace"]).last().and_then(|name| name.known_str());
    let mut kind = "";
    let mut objects = Vec::new();
    // `set` has a subcommand before the objects, as in `kubectl set env sts/a KEY=value`.
    for word in call.arguments.iter().copied().skip(usize::from(call.verb == "set")) {
        match word.split_once(b'/') {
            // An assignment such as `KEY=a/b` names no object.
            _ if word.as_str().contains('=') => {}
            Some((prefix, name)) => {
                objects.push(NamedObject { kind: prefix.as_str(), name: name.known_str(), namespace })
            }
            None if kind.is_empty() => kind = word.as_str(),
            None => objects.push(NamedObject { kind, name: word.known_str(), namespace }),
        }
    }
    if objects.is_empty() { vec![NamedObject { kind, name: None, namespace }] } else { objects }
}

impl NamedObject<'_> {
    /// Returns the kind as a manifest spells it, such as `StatefulSet` for `sts`, if the object is certainly a workload.
    pub(super) fn workload_kind(&self) -> Option<&'static str> {
        let written = self.kind.split('.').next()?;
        let singular = written.strip_suffix('s').unwrap_or(written);
        let entry =
            KINDS.iter().find(|(kind, short)| *short == written || kind.eq_ignore_ascii_case(singular));
        entry.map(|(kind, _)| *kind)
    }

    /// Returns `true` if the object's kind and namespace fit the node's workload. An operator's node is assumed to be in a StatefulSet,
    /// and a kind that is not a known workload fits any node.
    pub(super) fn may_match(&self, model: &Model, node: &Node) -> bool {
        let kind = model.pod(node).map_or("StatefulSet", |pod| pod.kind.as_str());
        let namespace =
            model.deployment_of(node.process).and_then(|deployment| deployment.namespace.as_deref());
        self.workload_kind().is_none_or(|named| named == kind)
            && self.namespace.zip(namespace).is_none_or(|(named, actual)| named == actual)
    }
}
