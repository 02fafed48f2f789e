//! The workloads that a call of kubectl names.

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

/// An object in a call of kubectl. What is `None` is unknown.
#[derive(Clone, Copy)]
pub(super) struct NamedObject<'c> {
    /// As it is written, such as `sts`. It is empty if a file has the object.
    pub(super) kind: &'c str,
    pub(super) name: Option<&'c str>,
    namespace: Option<&'c str>,
}

/// The objects in `sts a b` or `sts/a deploy/b`. A file or a selector may stand for any.
pub(super) fn named_objects<'c>(call: &DeployToolCall<'c>) -> Vec<NamedObject<'c>> {
    let namespace = call.all(&["-n", "--namespace"]).last().and_then(|name| name.known());
    let (mut kind, mut found) = ("", Vec::new());
    for word in call.arguments.iter().copied().skip(usize::from(call.verb == "set")) {
        match word.split_once(b'/') {
            _ if word.as_str().contains('=') => {}
            Some((own, name)) => {
                found.push(NamedObject { kind: own.as_str(), name: name.known(), namespace })
            }
            None if kind.is_empty() => kind = word.as_str(),
            None => found.push(NamedObject { kind, name: word.known(), namespace }),
        }
    }
    if found.is_empty() { vec![NamedObject { kind, name: None, namespace }] } else { found }
}

impl NamedObject<'_> {
    /// Its kind as a manifest has it, if it is certainly a workload.
    pub(super) fn workload_kind(&self) -> Option<&'static str> {
        let written = self.kind.split('.').next()?;
        let singular = written.strip_suffix('s').unwrap_or(written);
        let found =
            KINDS.iter().find(|(kind, short)| *short == written || kind.eq_ignore_ascii_case(singular));
        found.map(|(kind, _)| *kind)
    }

    /// Whether its kind and its namespace fit the workload of a node. Operators make StatefulSets, or objects of their own.
    pub(super) fn may_be_like(&self, model: &Model, node: &Node) -> bool {
        let kind = model.pod(node).map_or("StatefulSet", |pod| pod.kind.as_str());
        let namespace = model.deployment_of(node.process).and_then(|own| own.namespace.as_deref());
        self.workload_kind().is_none_or(|named| named == kind)
            && self.namespace.zip(namespace).is_none_or(|(named, own)| named == own)
    }
}
