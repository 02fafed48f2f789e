//! Finds the objects of Kubernetes that others name. Several environments often use the same names.

use super::fields;
use crate::platform::kubernetes::objects::{KubernetesObject, KubernetesObjects};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::diff::node_inputs::{InputPart, InputParts, TakesEffect};
use kraftlint_model::diff::subject::InputSubject;

/// An object, and where it is applied.
#[derive(Clone, Copy)]
pub(super) struct AppliedObject<'o> {
    pub(super) object: &'o KubernetesObject,
    /// All of the object, or one generator of a kustomization.
    pub(super) root: &'o YamlValue,
    pub(super) folder: &'o str,
    pub(super) is_made: bool,
}

impl AppliedObject<'_> {
    /// `Service kafka`
    /// Adds it as an object that changes while the nodes keep running.
    pub(super) fn add_without_restart(&self, parts: &mut InputParts) {
        let fields = fields::of(self.root, |_| Some(TakesEffect::NoRestart));
        let subject = InputSubject::object(self.object.kind.as_str(), self.object.name());
        subject.add_to(parts, InputPart::object(fields, self.object.title().span()));
    }

    /// May the two be applied to the same namespace?
    pub(super) fn may_meet(&self, other: &AppliedObject<'_>) -> bool {
        let (own, theirs) = (self.object.namespace(), other.object.namespace());
        let is_apart = self.is_made && other.is_made && self.folder != other.folder;
        !is_apart && (own == theirs || own.is_empty() || theirs.is_empty())
    }
}

/// The objects by the kind and name of what they become.
pub(super) struct ObjectIndex<'o> {
    pub(super) all: Vec<AppliedObject<'o>>,
    /// Each object is here for its folder and for all above it.
    below: HashMap<Key<'o>, Vec<AppliedObject<'o>>>,
    by_title: HashMap<Span, Vec<AppliedObject<'o>>>,
    folders_with_nodes: HashSet<String>,
}

#[derive(PartialEq, Eq, Hash)]
struct Key<'o> {
    folder: &'o str,
    kind: &'o str,
    name: &'o str,
}

/// Kubernetes refuses a longer name.
const LONGEST_NAME: usize = 253;

/// The kind under which an object is found by the value of a label that it selects.
pub(super) const SELECTING: &str = "selector";

/// The kind under which a workload is found by the name of a ConfigMap that it mounts.
pub(super) const MOUNTING: &str = "volume";

/// The kind under which a job is found by a claim that it may write to, or by the set of pods that owns it.
pub(super) const CLAIMING: &str = "claim";

impl<'o> ObjectIndex<'o> {
    pub(super) fn new(
        sources: &'o Sources,
        model: &Model,
        objects: &'o KubernetesObjects,
    ) -> ObjectIndex<'o> {
        let mut index = ObjectIndex {
            all: Vec::new(),
            below: HashMap::default(),
            by_title: HashMap::default(),
            folders_with_nodes: model.nodes.iter().map(|node| node.folder.clone()).collect(),
        };
        let plain = objects.plain().count();
        for (at, (folder, object)) in objects.applied(sources).enumerate() {
            index.add(AppliedObject { object, root: &object.root, folder, is_made: at >= plain });
        }
        index
    }

    fn add(&mut self, one: AppliedObject<'o>) {
        let AppliedObject { object, root, .. } = one;
        self.all.push(one);
        self.by_title.entry(object.title().span()).or_default().push(one);

        for volume in object.pod().iter().flat_map(|pod| pod.items("spec.volumes")) {
            self.insert(MOUNTING, volume.str("configMap.name"), one);
            if matches!(object.kind.as_str(), "CronJob" | "Job" | "Pod") {
                self.add_claim(volume.at("persistentVolumeClaim"), one);
            }
        }
        match object.kind.as_str() {
            "Kustomization" => {
                for (key, kind) in [("configMapGenerator", "ConfigMap"), ("secretGenerator", "Secret")] {
                    for root in root.items(key) {
                        self.insert(kind, root.str("name"), AppliedObject { root, ..one });
                    }
                }
            }
            "Certificate" => self.insert("Secret", root.str("spec.secretName"), one),
            "ExternalSecret" if root.has("spec.target.name") => {
                self.insert("Secret", root.str("spec.target.name"), one)
            }
            "ExternalSecret" | "SealedSecret" => self.insert("Secret", object.name(), one),
            "HorizontalPodAutoscaler" => {
                self.insert(object.kind.as_str(), root.str("spec.scaleTargetRef.name"), one)
            }
            "NetworkPolicy" | "PodDisruptionBudget" | "Service" => {
                self.insert(SELECTING, selector(root).next().map_or("", |(_, value)| value), one);
            }
            kind => self.insert(kind, object.name(), one),
        }
    }

    /// The claims of a set of pods are called `TEMPLATE-SET-NUMBER`, and both names may have dashes.
    fn add_claim(&mut self, claim: &'o YamlValue, job: AppliedObject<'o>) {
        let name = claim.str("claimName");
        if name.is_empty() || name.len() > LONGEST_NAME || claim.is_true("readOnly") {
            return;
        }
        self.insert(CLAIMING, name, job);

        let numbered = name.rsplit_once('-').filter(|(_, number)| number.parse::<u32>().is_ok());
        let Some((mut rest, _)) = numbered else { return };
        while let Some((_, set)) = rest.split_once('-') {
            self.insert(CLAIMING, set, job);
            rest = set;
        }
    }

    fn insert(&mut self, kind: &'o str, name: &'o str, one: AppliedObject<'o>) {
        for folder in around(one.folder) {
            self.below.entry(Key { folder, kind, name }).or_default().push(one);
        }
    }

    /// The objects whose name is at this place. Only the sketches of a chart share one.
    pub(super) fn titled(&self, name: Span) -> &[AppliedObject<'o>] {
        self.by_title.get(&name).map_or(&[], Vec::as_slice)
    }

    /// Those that `from` may mean, in the nearest folder that has any.
    pub(super) fn nearest(&self, from: &AppliedObject<'o>, kind: &str, name: &str) -> Vec<AppliedObject<'o>> {
        let is_of_other_cluster = |one: &AppliedObject<'_>| {
            let is_beside = one.folder != from.folder && !path::is_below(from.folder, one.folder);
            is_beside
                && [from.folder, one.folder].iter().all(|folder| self.folders_with_nodes.contains(*folder))
        };

        for folder in around(from.folder) {
            let mut found = self.below.get(&Key { folder, kind, name }).cloned().unwrap_or_default();
            found.retain(|one| one.may_meet(from) && !is_of_other_cluster(one));
            if !found.is_empty() {
                return found;
            }
        }
        Vec::new()
    }
}

/// The labels that an object asks of pods, without those that Kubernetes gives to each of them.
pub(super) fn selector(root: &YamlValue) -> impl Iterator<Item = (&str, &str)> {
    let places = ["spec.selector", "spec.selector.matchLabels", "spec.podSelector.matchLabels"];
    let labels = places.into_iter().flat_map(|place| root.at(place).entries());
    labels
        .filter(|(key, value)| value.scalar().is_some() && !key.as_str().contains("kubernetes.io/pod-"))
        .map(|(key, value)| (key.as_str(), value.as_str()))
}

fn around(folder: &str) -> impl Iterator<Item = &str> {
    path::upwards(folder).filter(|folder| !folder.is_empty()).chain([""])
}
