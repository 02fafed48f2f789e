//! An index that resolves references between Kubernetes objects, such as from a pod to its ConfigMap.
//!
//! The environments in a repository often use the same names, so a lookup prefers the objects in the nearest folder.

use super::fields;
use crate::platform::kubernetes::objects::{KubernetesObject, KubernetesObjects};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::diff::node_inputs::{InputPart, InputParts, TakesEffect};
use kraftlint_model::diff::subject::InputSubject;

/// The maximum length of an object's name in Kubernetes.
const MAX_NAME_LENGTH: usize = 253;

/// The pseudo-kind that finds a Service, NetworkPolicy or PodDisruptionBudget by the value of the first label that it selects.
pub(super) const BY_SELECTED_LABEL: &str = "selector";

/// The pseudo-kind that finds a workload by the name of a ConfigMap that it mounts.
pub(super) const BY_MOUNTED_CONFIG_MAP: &str = "volume";

/// The pseudo-kind that finds a Job, CronJob or Pod by a claim that it can write to, or by the set of pods that owns the claim.
pub(super) const BY_WRITABLE_CLAIM: &str = "claim";

/// A Kubernetes object, and the folder from which it is applied.
#[derive(Clone, Copy)]
pub(super) struct AppliedObject<'o> {
    pub(super) object: &'o KubernetesObject,
    /// The whole object, or the entry of one generator if the object is a kustomization.
    pub(super) root: &'o YamlValue,
    pub(super) folder: &'o str,
    /// Whether a chart or an overlay generated the object.
    pub(super) is_generated: bool,
}

impl AppliedObject<'_> {
    /// Adds the object to `parts` under a title such as `Service kafka`. Changing its fields does not restart the nodes.
    pub(super) fn add_without_restart(&self, parts: &mut InputParts) {
        let fields = fields::to_parts(self.root, |_| Some(TakesEffect::NoRestart));
        let subject = InputSubject::object(self.object.kind.as_str(), self.object.name());
        subject.add_to(parts, InputPart::object(fields, self.object.name_text().span()));
    }

    /// Returns `true` if the two objects may be applied to the same namespace.
    fn may_share_namespace(&self, other: &AppliedObject<'_>) -> bool {
        // The outputs of two charts or overlays, such as `staging` and `prod`, are taken to be applied separately.
        let are_generated_separately = self.is_generated && other.is_generated && self.folder != other.folder;
        if are_generated_separately {
            return false;
        }
        let (namespace, other_namespace) = (self.object.namespace(), other.object.namespace());
        namespace == other_namespace || namespace.is_empty() || other_namespace.is_empty()
    }
}

/// The applied objects, by the kind and name that others use to refer to them. A SealedSecret is found as a Secret, for example.
pub(super) struct ObjectIndex<'o> {
    pub(super) objects: Vec<AppliedObject<'o>>,
    /// Each object is listed under its own folder and under every folder above that.
    by_key: HashMap<Key<'o>, Vec<AppliedObject<'o>>>,
    by_name_span: HashMap<Span, Vec<AppliedObject<'o>>>,
    folders_with_nodes: HashSet<String>,
}

#[derive(PartialEq, Eq, Hash)]
struct Key<'o> {
    folder: &'o str,
    /// A Kubernetes kind, or a pseudo-kind such as [`BY_SELECTED_LABEL`].
    kind: &'o str,
    name: &'o str,
}

impl<'o> ObjectIndex<'o> {
    pub(super) fn new(
        sources: &'o Sources,
        model: &Model,
        objects: &'o KubernetesObjects,
    ) -> ObjectIndex<'o> {
        let mut index = ObjectIndex {
            objects: Vec::new(),
            by_key: HashMap::default(),
            by_name_span: HashMap::default(),
            folders_with_nodes: model.nodes.iter().map(|node| node.folder.clone()).collect(),
        };

        // `applied` yields the objects from plain manifests first, and then the generated ones.
        let plain_count = objects.applied_as_written().count();
        for (position, (folder, object)) in objects.applied(sources).enumerate() {
            index.add(AppliedObject {
                object,
                root: &object.root,
                folder,
                is_generated: position >= plain_count,
            });
        }
        index
    }

    /// Returns the objects whose name is written at `span`. There are several if they are modelled on the values of one chart.
    pub(super) fn named_at(&self, span: Span) -> &[AppliedObject<'o>] {
        self.by_name_span.get(&span).map_or(&[], Vec::as_slice)
    }

    /// Returns the objects that `referrer` may mean by `kind` and `name`, from the nearest enclosing folder that has any.
    ///
    /// Objects in another namespace or in the folder of another cluster are skipped.
    pub(super) fn find_nearest(
        &self,
        referrer: &AppliedObject<'o>,
        kind: &str,
        name: &str,
    ) -> Vec<AppliedObject<'o>> {
        for folder in enclosing_folders(referrer.folder) {
            let mut matches = self.by_key.get(&Key { folder, kind, name }).cloned().unwrap_or_default();
            matches.retain(|target| {
                target.may_share_namespace(referrer) && !self.is_in_other_cluster(target, referrer)
            });
            if !matches.is_empty() {
                return matches;
            }
        }
        Vec::new()
    }

    /// Returns `true` if both folders have their own nodes and the folder of `target` does not enclose that of `referrer`,
    /// as with `staging/` and `prod/`.
    fn is_in_other_cluster(&self, target: &AppliedObject<'_>, referrer: &AppliedObject<'_>) -> bool {
        let encloses_referrer =
            target.folder == referrer.folder || path::is_below(referrer.folder, target.folder);
        !encloses_referrer
            && self.folders_with_nodes.contains(referrer.folder)
            && self.folders_with_nodes.contains(target.folder)
    }

    /// Lists an object by its kind, by the span of its name, by the ConfigMaps that it mounts, and for a job by its claims.
    fn add(&mut self, applied: AppliedObject<'o>) {
        let object = applied.object;
        self.objects.push(applied);
        self.by_name_span.entry(object.name_text().span()).or_default().push(applied);

        for volume in object.pod_template().iter().flat_map(|pod| pod.items("spec.volumes")) {
            self.insert(BY_MOUNTED_CONFIG_MAP, volume.str("configMap.name"), applied);
            if matches!(object.kind.as_str(), "CronJob" | "Job" | "Pod") {
                self.insert_by_claim(volume.lookup("persistentVolumeClaim"), applied);
            }
        }
        self.insert_by_kind(applied);
    }

    /// Lists an object under the objects that it creates, the workload that it scales, the label that it selects, or else itself.
    fn insert_by_kind(&mut self, applied: AppliedObject<'o>) {
        let AppliedObject { object, root, .. } = applied;
        match object.kind.as_str() {
            "Kustomization" => {
                for (key, kind) in [("configMapGenerator", "ConfigMap"), ("secretGenerator", "Secret")] {
                    for generator in root.items(key) {
                        self.insert(
                            kind,
                            generator.str("name"),
                            AppliedObject { root: generator, ..applied },
                        );
                    }
                }
            }
            "Certificate" => self.insert("Secret", root.str("spec.secretName"), applied),
            "ExternalSecret" if root.has("spec.target.name") => {
                self.insert("Secret", root.str("spec.target.name"), applied)
            }
            "ExternalSecret" | "SealedSecret" => self.insert("Secret", object.name(), applied),
            "HorizontalPodAutoscaler" => {
                self.insert(object.kind.as_str(), root.str("spec.scaleTargetRef.name"), applied)
            }
            "NetworkPolicy" | "PodDisruptionBudget" | "Service" => {
                let first_value = selected_labels(root).next().map_or("", |(_, value)| value);
                self.insert(BY_SELECTED_LABEL, first_value, applied);
            }
            kind => self.insert(kind, object.name(), applied),
        }
    }

    /// Lists a `job` under the name of a writable `claim`, and under each set of pods that may own the claim.
    ///
    /// Such claims are called `TEMPLATE-SET-ORDINAL`. Both names may contain dashes, so `data-my-kafka-0` may belong to
    /// `my-kafka` or to `kafka`.
    fn insert_by_claim(&mut self, claim: &'o YamlValue, job: AppliedObject<'o>) {
        let name = claim.str("claimName");
        if name.is_empty() || name.len() > MAX_NAME_LENGTH || claim.is_true("readOnly") {
            return;
        }
        self.insert(BY_WRITABLE_CLAIM, name, job);

        let Some((mut rest, ordinal)) = name.rsplit_once('-') else { return };
        if ordinal.parse::<u32>().is_err() {
            return;
        }
        while let Some((_, set_name)) = rest.split_once('-') {
            self.insert(BY_WRITABLE_CLAIM, set_name, job);
            rest = set_name;
        }
    }

    fn insert(&mut self, kind: &'o str, name: &'o str, applied: AppliedObject<'o>) {
        for folder in enclosing_folders(applied.folder) {
            self.by_key.entry(Key { folder, kind, name }).or_default().push(applied);
        }
    }
}

/// Returns the keys and values of the labels that an object selects pods by.
///
/// Labels that Kubernetes adds itself, such as `statefulset.kubernetes.io/pod-name`, are skipped: no pod template has them.
pub(super) fn selected_labels(root: &YamlValue) -> impl Iterator<Item = (&str, &str)> {
    let selector_paths = ["spec.selector", "spec.selector.matchLabels", "spec.podSelector.matchLabels"];
    let labels = selector_paths.into_iter().flat_map(|path| root.lookup(path).entries());
    labels
        .filter(|(key, value)| value.scalar().is_some() && !key.as_str().contains("kubernetes.io/pod-"))
        .map(|(key, value)| (key.as_str(), value.as_str()))
}

/// Returns `folder` and each folder above it, ending with the root, `""`.
fn enclosing_folders(folder: &str) -> impl Iterator<Item = &str> {
    path::upwards(folder).filter(|folder| !folder.is_empty()).chain([""])
}
