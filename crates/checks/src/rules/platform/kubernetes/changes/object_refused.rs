//! KL966: a change that Kubernetes refuses in a claim, a Service, a Deployment, a ConfigMap or a Secret of
//! the nodes, or in the update strategy of their StatefulSet.
//!
//! `oracle/platforms` asks a real API server, and follows these steps. The findings name no node: the other
//! objects are still applied, so nothing about the nodes may be hidden.

use std::cmp::Ordering;

use super::differences::{ObjectChange, growth, in_fields, kubectl, report};
use crate::base::changes::view::NodePair;
use crate::base::prelude::*;
use crate::base::wording::command::{explained, object_name};
use crate::rules::changes::save_data::before_deleting_pods;
use kraftlint_model::kubernetes::updates::RestrictedObject;

/// If a claim leaves these out, the cluster fills them in. The new value may be that one.
const FILLED_IN: [&str; 2] = ["storageClassName", "volumeName"];

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    let (mut workloads, mut objects) = (HashSet::default(), HashSet::default());
    for pair in cx.pairs() {
        let Some(before) = cx.before.model.updates_of(pair.old) else { continue };
        let Some(after) = cx.model.updates_of(pair.new) else { continue };
        if !workloads.insert(std::ptr::from_ref(after)) {
            continue;
        }

        for new in &after.objects {
            if let Some(old) = before.objects.iter().find(|old| is_same_object(old, new))
                && objects.insert((new.object.name.span(), &new.kind, new.object.name.as_str()))
            {
                out.extend(Update { old, new }.judge(cx, pair));
            }
        }
    }
}

fn is_same_object(old: &RestrictedObject, new: &RestrictedObject) -> bool {
    old.kind == new.kind
        && old.object.name.as_str() == new.object.name.as_str()
        && !old.object.is_in_other_namespace_than(&new.object)
}

/// Would a node start without its data if the files were just applied?
fn leaves_data(cx: &OneChange<'_>) -> bool {
    cx.pairs_with_data().any(|pair| !cx.changed_dirs(pair).lost.is_empty())
}

/// One object in both revisions.
struct Update<'m> {
    old: &'m RestrictedObject,
    new: &'m RestrictedObject,
}

impl<'m> Update<'m> {
    fn judge(&self, cx: &OneChange<'_>, pair: NodePair<'_>) -> Option<Finding> {
        match self.new.kind.as_str() {
            "PersistentVolumeClaim" => self.of_claim(),
            "Service" => self.of_service(cx, pair.new),
            "DaemonSet" | "Deployment" => self.of_selector(cx, pair),
            "ConfigMap" | "Secret" => self.of_data(),
            // Bitnami's chart always writes a type.
            "StatefulSet" if !cx.before.model.is_from_bitnami_values(pair.old) => self.of_strategy(pair.new),
            "KRaftController" | "Kafka" => self.of_capacity(),
            _ => None,
        }
    }

    fn of_claim(&self) -> Option<Finding> {
        let mut all = in_fields("", &self.old.fields, &self.new.fields);
        all.retain(|one| match one.key {
            "storage" => self.shrinks(one.key),
            key => !FILLED_IN.contains(&key) || self.values(key).is_some_and(|(was, _)| !was.is_empty()),
        });

        Some(self.refused(&all)?.help(
            "An existing claim can only grow, and deleting it deletes its data. Keep the old value. For another \
             disk, add a claim with a new name, and copy the data while Kafka is stopped.",
        ))
    }

    fn of_capacity(&self) -> Option<Finding> {
        const KEY: &str = "dataVolumeCapacity";
        let smaller = self.difference(KEY)?;
        if !self.shrinks(KEY) {
            return None;
        }

        let outcome = format!("the claims of the {} {} cannot shrink", self.new.kind, self.new.object.name);
        let help = "An existing claim can only grow, and deleting it deletes its data. Keep the old value.";
        Some(report(Code::KL966, &outcome, &[smaller])?.help(help))
    }

    fn of_service(&self, cx: &OneChange<'_>, node: &Node) -> Option<Finding> {
        let (old_type, new_type) = self.values("type")?;
        let is_refused = match self.values("clusterIP")? {
            _ if [old_type, new_type].contains(&"ExternalName") => false,
            // The server keeps a value that the files drop, and these types cannot be headless.
            (was, "") => {
                was == "None" && ["LoadBalancer", "NodePort"].contains(&new_type) && old_type != new_type
            }
            // An address may be the one that the Service was given.
            ("", is) => is == "None",
            _ => true,
        };
        if !is_refused {
            return None;
        }

        let finding = self.refused(&[self.difference("clusterIP")?])?;
        if leaves_data(cx) {
            return Some(finding.help("Undo the change. Replace the Service later, in a change of its own."));
        }

        let help = "Undo the change, or replace the Service. Its old addresses then stop working:";
        Some(finding.help(help).advise(self.replacement(node, "")))
    }

    fn of_selector(&self, cx: &OneChange<'_>, pair: NodePair<'_>) -> Option<Finding> {
        let finding = self.refused(&[self.difference("selector")?])?;
        if !cx.before.model.keeps_data(pair.old) || leaves_data(cx) || before_deleting_pods(cx).is_some() {
            return Some(
                finding.help("Keep the old selector. The pods can have more labels than it asks for."),
            );
        }

        let help = "Keep the old selector, or replace the workload. Its claims stay, but its pods are down meanwhile:";
        // The old pod must be gone before a new one opens its disk.
        Some(finding.help(help).advise(self.replacement(pair.new, " --cascade=foreground")))
    }

    fn of_data(&self) -> Option<Finding> {
        let difference = self.difference("type").or_else(|| self.in_immutable())?;
        let help = "Undo the change, or give it a new name, also in the pods that use it. They then restart with the new one.";
        Some(self.refused(&[difference])?.help(help))
    }

    /// The values may be secrets.
    fn in_immutable(&self) -> Option<ObjectChange<'m>> {
        let text = match self.values("immutable")? {
            ("true", "false") => "it cannot stop being immutable",
            ("true", _) if self.values("data").is_some_and(|(was, is)| was != is) => {
                "it is immutable, but its data changes"
            }
            _ => return None,
        };
        let (place, label) = (&self.new.object.name, "was created with `immutable: true`".to_owned());
        Some(ObjectChange { key: "immutable", place, text: text.to_owned(), label })
    }

    /// A warning, because only `kubectl apply` is known to fail.
    fn of_strategy(&self, node: &Node) -> Option<Finding> {
        const KEY: &str = "updateStrategy";
        let difference = self.difference(KEY)?;
        if self.values(KEY) != Some(("", "OnDelete")) {
            return None;
        }

        let help = "The server has filled in rollingUpdate, which OnDelete does not allow. Remove it in the same change:";
        let steps = vec![
            "Write `rollingUpdate: null` next to the type.".into(),
            Advice::Apply(node.node_ref, ApplyStep::WithoutRestart),
        ];
        Some(self.refused(&[difference])?.severity(Severity::Warning).help(help).advise(Advice::Steps(steps)))
    }

    fn refused(&self, all: &[ObjectChange<'_>]) -> Option<Finding> {
        let outcome = format!("Kubernetes refuses to update the {} {}", self.new.kind, self.new.object.name);
        report(Code::KL966, &outcome, all)
    }

    fn replacement(&self, node: &Node, options: &str) -> Advice {
        let RestrictedObject { kind, object, .. } = self.new;
        let delete = format!(
            "{} delete {} {}{options}",
            kubectl(object),
            kind.to_lowercase(),
            object_name(object.name.as_str())
        );
        Advice::Steps(vec![
            explained(format!("Delete only the {kind}: run `{delete}`.")).into(),
            Advice::Apply(node.node_ref, ApplyStep::WithoutRestart),
        ])
    }

    /// The old and the new value, if both are known.
    fn values(&self, key: &str) -> Option<(&'m str, &'m str)> {
        self.old.field(key)?.known_str().zip(self.new.field(key)?.known_str())
    }

    fn difference(&self, key: &'static str) -> Option<ObjectChange<'m>> {
        ObjectChange::of(key, "", self.old.field(key)?, self.new.field(key)?)
    }

    fn shrinks(&self, key: &str) -> bool {
        let sizes = self.old.field(key).zip(self.new.field(key));
        sizes.is_some_and(|(was, is)| growth(was, is) == Some(Ordering::Less))
    }
}
