//! The custom resources of operators: their metadata, their Kafka settings, and the references between them.

use super::super::groups::ObjectGroup;
use super::super::identity::object_identity;
use super::super::objects::KubernetesObject;
use super::super::substitution;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::strimzi::CLUSTER_LABEL;
use kraftlint_model::DeploymentRef;

/// A custom resource of Strimzi or of Confluent for Kubernetes.
pub(super) struct OperatorResource<'m> {
    pub(super) deployment: DeploymentRef,
    pub(super) group: &'m ObjectGroup<'m>,
    pub(super) object: &'m KubernetesObject,
    pub(super) spec: &'m YamlValue,
    pub(super) name: Text,
    pub(super) namespace: Option<Text>,
}

impl<'m> OperatorResource<'m> {
    /// Returns `None` if the object has no name.
    pub(super) fn new(
        deployment: DeploymentRef,
        group: &'m ObjectGroup<'m>,
        object: &'m KubernetesObject,
    ) -> Option<OperatorResource<'m>> {
        let name = object.root.text("metadata.name")?;
        let namespace = object_identity(group, object).namespace;
        Some(OperatorResource {
            deployment,
            group,
            object,
            spec: object.root.lookup("spec"),
            name,
            namespace,
        })
    }

    pub(super) fn annotation(&self, name: &str) -> &'m YamlValue {
        self.object.root.lookup("metadata.annotations").get(name)
    }

    /// Returns the label `strimzi.io/cluster`, which names the Kafka or Connect cluster that the resource belongs to.
    pub(super) fn cluster_label(&self) -> &'m YamlValue {
        self.object.root.lookup("metadata.labels").get(CLUSTER_LABEL)
    }

    /// Returns `true` if the resource has no syntax error, and no template or patch changes it.
    pub(super) fn is_final(&self) -> bool {
        self.object.is_complete() && !self.group.context.may_be_patched(self.object)
    }

    /// Returns the name of the resource, qualified with its folder in the same way as the name of a node.
    pub(super) fn qualified_name(&self) -> String {
        self.group.node_name(self.object, self.name.as_str())
    }

    /// Returns the Kafka releases that the user's options choose for the folder of the resource.
    pub(super) fn configured_kafka_version(&self) -> Option<VersionSet> {
        self.group.context.reader.options.for_homes([self.group.folder]).kafka_version
    }
}

/// Returns the keys and values of a mapping as an operator receives them, after kubectl has converted the YAML to JSON.
///
/// Null values are dropped, and values that are not scalars become holes.
pub(super) fn settings_in(mapping: &YamlValue) -> Vec<(Text, Text)> {
    let mut settings = Vec::new();
    for (key, value) in mapping.entries() {
        let received = match value.canonical_scalar() {
            // Only a null scalar has no type.
            Some(_) if value.kind().is_none() => None,
            Some(text) => Some(substitution::with_holes(&text)),
            None => value.place().map(Text::hole),
        };
        settings.extend(received.map(|value| (key.clone(), value)));
    }
    settings
}

/// Returns the keys and values in `configOverrides.server`, which Confluent's operator adds to a program's property file.
pub(super) fn config_overrides(spec: &YamlValue) -> Vec<(Text, Text)> {
    let mut settings = Vec::new();
    for line in &spec.texts("configOverrides.server") {
        let Some((key, value)) = line.slice().split_once(b'=') else { continue };
        let key = key.trim();
        // `---key=value` removes a setting, and `#` starts a comment.
        if !key.as_str().starts_with(['-', '#']) {
            settings.push((key.to_text(), substitution::with_holes(&value.trim().to_text())));
        }
    }
    settings
}

/// The resources of one kind, indexed to resolve references. Several environments often use the same names.
pub(super) struct ResourcesByName<'r, 'm> {
    pub(super) all: Vec<&'r OperatorResource<'m>>,
    /// For a name and a folder, the indices in `all` of the resources with that name in or below that folder.
    by_name_and_folder: HashMap<(&'r str, &'r str), Vec<usize>>,
}

impl<'r, 'm> ResourcesByName<'r, 'm> {
    pub(super) fn new(resources: &'r [OperatorResource<'m>], kind: &str) -> ResourcesByName<'r, 'm> {
        let all = Vec::from_iter(resources.iter().filter(|resource| resource.object.is_kind(kind)));
        let mut by_name_and_folder: HashMap<_, Vec<usize>> = HashMap::default();
        for (index, resource) in all.iter().enumerate() {
            for folder in enclosing_folders(resource) {
                by_name_and_folder.entry((resource.name.as_str(), folder)).or_default().push(index);
            }
        }
        ResourcesByName { all, by_name_and_folder }
    }

    /// Returns the indices in `all` of the resources that `referrer` may mean by `name` and `namespace`.
    ///
    /// These are the matches in the referrer's own file, or else those in or below the nearest folder that has any.
    pub(super) fn nearest(
        &self,
        referrer: &'r OperatorResource<'m>,
        name: &'r str,
        namespace: Option<&Text>,
    ) -> Vec<usize> {
        for folder in enclosing_folders(referrer) {
            let Some(namesakes) = self.by_name_and_folder.get(&(name, folder)) else { continue };
            let matches = self.filter_indices(namesakes, |target| may_refer_to(referrer, namespace, target));
            if matches.is_empty() {
                continue;
            }

            let in_same_file =
                self.filter_indices(&matches, |target| target.object.file() == referrer.object.file());
            return if in_same_file.is_empty() { matches } else { in_same_file };
        }
        Vec::new()
    }

    /// Like [`Self::nearest`], but returns `None` unless there is exactly one match.
    pub(super) fn resolve(
        &self,
        referrer: &'r OperatorResource<'m>,
        name: &'r str,
        namespace: Option<&Text>,
    ) -> Option<usize> {
        match *self.nearest(referrer, name, namespace) {
            [only] => Some(only),
            _ => None,
        }
    }

    fn filter_indices(
        &self,
        indices: &[usize],
        predicate: impl Fn(&OperatorResource<'m>) -> bool,
    ) -> Vec<usize> {
        indices
            .iter()
            .copied()
            .filter(|index| self.all.get(*index).is_some_and(|resource| predicate(resource)))
            .collect()
    }
}

/// Returns `false` if `target` is known to be outside `namespace`, or if different charts or overlays generate the two resources.
fn may_refer_to(
    referrer: &OperatorResource<'_>,
    namespace: Option<&Text>,
    target: &OperatorResource<'_>,
) -> bool {
    let namespaces = namespace.zip(target.namespace.as_ref());
    if namespaces.is_some_and(|(wanted, actual)| wanted.as_str() != actual.as_str()) {
        return false;
    }

    let are_both_generated = referrer.group.generated.is_some() && target.group.generated.is_some();
    !are_both_generated || referrer.group.folder == target.group.folder
}

/// Returns the folder of `resource` and each folder above it, ending with the root, which is the empty path.
fn enclosing_folders<'r>(resource: &'r OperatorResource<'_>) -> impl Iterator<Item = &'r str> {
    path::upwards(resource.group.folder).filter(|folder| !folder.is_empty()).chain([""])
}
