//! A resource for an operator, and how it finds the others that it names. Several environments often use the same names.

use super::super::fixed;
use super::super::groups::ObjectGroup;
use super::super::objects::KubernetesObject;
use super::super::substitution;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::DeploymentRef;

pub(super) struct OperatorResource<'m> {
    pub(super) at: DeploymentRef,
    pub(super) group: &'m ObjectGroup<'m>,
    pub(super) object: &'m KubernetesObject,
    pub(super) spec: &'m YamlValue,
    pub(super) name: Text,
    pub(super) namespace: Option<Text>,
}

impl<'m> OperatorResource<'m> {
    pub(super) fn new(
        at: DeploymentRef,
        group: &'m ObjectGroup<'m>,
        object: &'m KubernetesObject,
    ) -> Option<OperatorResource<'m>> {
        let (name, namespace) = (object.root.text("metadata.name")?, fixed::name_of(group, object).namespace);
        Some(OperatorResource { at, group, object, spec: object.root.at("spec"), name, namespace })
    }

    pub(super) fn annotation(&self, name: &str) -> &'m YamlValue {
        self.object.root.at("metadata.annotations").get(name)
    }

    /// No template or patch changes it.
    pub(super) fn is_final(&self) -> bool {
        self.object.is_whole() && !self.group.all.is_patched(self.object)
    }

    /// Its name, with as much of its folder as that of a node has.
    pub(super) fn title(&self) -> String {
        self.group.node_name(self.object, self.name.as_str())
    }
}

/// The entries of a mapping as an operator gets them, after kubectl has made JSON of them.
pub(super) fn settings(mapping: &YamlValue) -> Vec<(Text, Text)> {
    let read = |value: &YamlValue| {
        let Some(text) = value.parsed() else { return value.place().map(Text::hole) };
        value.kind().map(|_| substitution::with_holes(&text))
    };
    mapping.entries().iter().filter_map(|(key, value)| Some((key.clone(), read(value)?))).collect()
}

/// The lines that Confluent's operator adds to the property file of a program.
pub(super) fn overrides(spec: &YamlValue) -> Vec<(Text, Text)> {
    let pair = |line: &Text| {
        let (key, value) = line.slice().split_once(b'=')?;
        Some((key.trim().to_text(), substitution::with_holes(&value.trim().to_text())))
    };
    // Three dashes remove a setting.
    let lines = spec.texts("configOverrides.server");
    lines.iter().filter_map(pair).filter(|(key, _)| !key.as_str().starts_with(['-', '#'])).collect()
}

/// The resources of one kind, by their name and each folder above them.
pub(super) struct ResourcesByName<'r, 'm> {
    pub(super) all: Vec<&'r OperatorResource<'m>>,
    below: HashMap<(&'r str, &'r str), Vec<usize>>,
}

impl<'r, 'm> ResourcesByName<'r, 'm> {
    pub(super) fn new(resources: &'r [OperatorResource<'m>], kind: &str) -> ResourcesByName<'r, 'm> {
        let all = Vec::from_iter(resources.iter().filter(|one| one.object.is(kind)));
        let mut below: HashMap<_, Vec<usize>> = HashMap::default();
        for (at, one) in all.iter().enumerate() {
            around(one).for_each(|folder| below.entry((one.name.as_str(), folder)).or_default().push(at));
        }
        ResourcesByName { all, below }
    }

    /// The places of those that `from` may mean: in its own file, or else in the nearest folder.
    pub(super) fn nearest(
        &self,
        from: &'r OperatorResource<'m>,
        name: &'r str,
        namespace: Option<&Text>,
    ) -> Vec<usize> {
        let maker = |one: &OperatorResource<'m>| one.group.made.map(|_| one.group.folder);
        let fits = |one: &OperatorResource<'m>| {
            namespace.zip(one.namespace.as_ref()).is_none_or(|(a, b)| a.as_str() == b.as_str())
                && maker(one).zip(maker(from)).is_none_or(|(a, b)| a == b)
        };
        let those = |places: &[usize], test: &dyn Fn(&OperatorResource<'m>) -> bool| {
            let found = Vec::from_iter(
                places.iter().copied().filter(|at| self.all.get(*at).is_some_and(|one| test(one))),
            );
            Some(found).filter(|found| !found.is_empty())
        };
        let near = around(from)
            .find_map(|folder| those(self.below.get(&(name, folder))?, &fits))
            .unwrap_or_default();
        those(&near, &|one| one.object.file() == from.object.file()).unwrap_or(near)
    }
}

fn around<'r>(resource: &'r OperatorResource<'_>) -> impl Iterator<Item = &'r str> {
    path::upwards(resource.group.folder).filter(|folder| !folder.is_empty()).chain([""])
}
