//! Which objects are applied together, and how they find each other.

use std::collections::BTreeMap;

use super::commands::DeployToolCalls;
use super::kustomize::{KustomizeOverlay, KustomizeOverlays};
use super::nearby_services::NearbyServices;
use super::objects::{GeneratedObjects, KubernetesObject, KubernetesObjects};
use super::operators::kinds;
use super::operators::release::InstalledOperators;
use super::substitution::is_plain;
use crate::platform::builds::ImageBuilds;
use crate::shared::prelude::*;
use kraftlint_reading::budget::Budget;

/// Objects by kind and name.
type Named<'m> = HashMap<(&'m str, &'m str), Vec<&'m KubernetesObject>>;

fn by_name<'m>(objects: impl Iterator<Item = &'m KubernetesObject>) -> Named<'m> {
    let mut named = Named::default();
    objects.for_each(|object| named.entry((object.kind.as_str(), object.name())).or_default().push(object));
    named
}

/// What counts beyond one folder.
pub(super) struct SharedObjects<'m> {
    pub(super) reader: &'m Reader<'m>,
    pub(super) commands: &'m DeployToolCalls,
    pub(super) builds: &'m ImageBuilds,
    pub(super) overlays: &'m KustomizeOverlays,
    pub(super) strimzi: &'m InstalledOperators,
    /// For the pods of all StatefulSets and operators.
    pub(super) budget: &'m Budget,
    /// Without those in samples, which are not applied as they are, and without those that were made.
    named: Named<'m>,
    /// The Secrets that an operator fills.
    filled: HashSet<&'m str>,
    /// The labels that any pod has. A value that is filled in later is `None`.
    labels: HashSet<(String, Option<String>)>,
}

impl<'m> SharedObjects<'m> {
    pub(super) fn new(
        reader: &'m Reader<'m>,
        objects: &'m KubernetesObjects,
        overlays: &'m KustomizeOverlays,
        commands: &'m DeployToolCalls,
        builds: &'m ImageBuilds,
        strimzi: &'m InstalledOperators,
        budget: &'m Budget,
    ) -> SharedObjects<'m> {
        let is_sample = |object: &KubernetesObject| {
            let name = path::file_name(reader.sources.name(object.file()));
            contains_any(name, &["example.", "sample.", "template."])
        };
        let applied = objects.applied(&reader.sources).map(|(_, object)| object);
        let external = applied.clone().filter(|object| object.is("ExternalSecret"));
        SharedObjects {
            reader,
            commands,
            builds,
            overlays,
            strimzi,
            budget,
            named: by_name(objects.plain().filter(|object| !is_sample(object))),
            filled: external
                .flat_map(|object| [object.name(), object.root.str("spec.target.name")])
                .collect(),
            labels: applied
                .filter_map(KubernetesObject::pod)
                .flat_map(|pod| pod.labels("metadata.labels"))
                .map(|(key, value)| (key, is_plain(&value).then_some(value)))
                .collect(),
        }
    }

    /// May any pod have this label?
    pub(super) fn may_have_label(&self, (key, value): &(String, String)) -> bool {
        self.labels.contains(&(key.clone(), Some(value.clone())))
            || self.labels.contains(&(key.clone(), None))
    }

    /// The only object of this kind and name, unless a script or an operator makes another.
    pub(super) fn only(&self, kind: &'m str, name: &'m str) -> Option<&'m KubernetesObject> {
        let [object] = self.named.get(&(kind, name))?.as_slice() else { return None };
        let is_filled = self.commands.have(&["create", "patch"], object)
            || kind == "Secret" && self.filled.contains(name);
        (!is_filled).then_some(*object)
    }

    /// May a patch or a command change the object?
    pub(super) fn is_patched(&self, object: &KubernetesObject) -> bool {
        self.overlays.of([object.file()]).iter().any(|overlay| overlay.may_edit(object))
            || self.commands.have(&["patch"], object)
    }

    /// Is Flux or `envsubst` known to replace the variables in the object?
    pub(super) fn is_substituted(&self, object: &KubernetesObject) -> bool {
        self.overlays.of([object.file()]).iter().any(|overlay| overlay.substitutes)
            || self.commands.substituted.contains(path::file_name(self.reader.sources.name(object.file())))
    }

    /// May a patch or a command set this key of the object? Anything may follow a syntax error.
    pub(super) fn may_set(&self, object: &KubernetesObject, key: &str) -> bool {
        object.is_broken
            || self.overlays.of([object.file()]).iter().any(|overlay| overlay.may_set(object, key))
            || self.commands.have(&["patch"], object)
    }
}

/// Objects of one folder that are applied together.
pub(super) struct ObjectGroup<'m> {
    pub(super) all: &'m SharedObjects<'m>,
    pub(super) folder: &'m str,
    /// The set that they are in, if a chart or an overlay made them.
    pub(super) made: Option<&'m GeneratedObjects>,
    /// Some object of the folder speaks of Kafka.
    pub(super) is_for_kafka: bool,
    pub(super) own: Vec<&'m KubernetesObject>,
    /// Its own, those of the folder that may be applied with any of its groups, and its Services nearby.
    pub(super) visible: Vec<&'m KubernetesObject>,
    /// Those that include one of its files.
    pub(super) overlays: Vec<&'m KustomizeOverlay>,
    named: Named<'m>,
    /// The namespaces that its workloads name.
    spaces: HashSet<&'m str>,
}

/// The groups of all folders, then those of all sets that were made.
pub(super) fn of<'m>(all: &'m SharedObjects<'m>, objects: &'m KubernetesObjects) -> Vec<ObjectGroup<'m>> {
    let mut groups = Vec::new();
    let plain = Vec::from_iter(objects.plain());
    let nearby = NearbyServices::new(&all.reader.sources, &plain);
    let folders = split(&plain, |object| path::parent(all.reader.sources.name(object.file())));
    let written = folders.into_iter().map(|(folder, objects)| (folder, objects, None));
    let made =
        objects.made.iter().map(|made| (made.folder.as_str(), Vec::from_iter(&made.objects), Some(made)));

    for (folder, objects, made) in written.chain(made) {
        let is_for_kafka = objects.iter().any(|object| object.root.says_kafka());
        let services =
            HashSet::from_iter(objects.iter().filter(|one| one.is("Service")).map(|one| one.name()));
        for (own, beside) in if made.is_some() { vec![(objects, Vec::new())] } else { alternatives(&objects) }
        {
            // Objects without a namespace belong to the only one that the others name.
            let has_several =
                split(&own, KubernetesObject::namespace).keys().filter(|space| !space.is_empty()).count() > 1;
            let spaces = split(&own, |object| if has_several { object.namespace() } else { "" });
            for (space, own) in &spaces {
                let fits = |object: &&&KubernetesObject| {
                    space.is_empty() || ["", *space].contains(&object.namespace())
                };
                let open = if space.is_empty() { None } else { spaces.get("") };
                let mut shared =
                    Vec::from_iter(open.into_iter().flatten().chain(beside.iter().filter(fits)).copied());
                if is_for_kafka && made.is_none() {
                    let is_new = |service: &&KubernetesObject| !services.contains(service.name());
                    shared.extend(nearby.for_workloads(folder, own).into_iter().filter(is_new));
                }
                groups.push(ObjectGroup {
                    made,
                    is_for_kafka,
                    ..ObjectGroup::new(all, folder, own.clone(), shared)
                });
            }
        }
    }
    groups
}

fn split<'m, K: Ord>(
    objects: &[&'m KubernetesObject],
    key: impl Fn(&'m KubernetesObject) -> K,
) -> BTreeMap<K, Vec<&'m KubernetesObject>> {
    let mut parts: BTreeMap<K, Vec<&KubernetesObject>> = BTreeMap::new();
    objects.iter().for_each(|object| parts.entry(key(object)).or_default().push(object));
    parts
}

/// Files that define the same workload cannot be applied together, so each is a part of its own. The other files form one more part, which
/// is beside each of them.
fn alternatives<'m>(
    objects: &[&'m KubernetesObject],
) -> Vec<(Vec<&'m KubernetesObject>, Vec<&'m KubernetesObject>)> {
    let workloads: Vec<&KubernetesObject> =
        objects.iter().copied().filter(|object| object.pod().is_some() || kinds::has_nodes(object)).collect();
    let same =
        split(&workloads, |object| (object.namespace(), object.name(), object.pod().is_some())).into_values();
    let files: HashSet<FileId> =
        same.filter(|same| same.len() > 1).flatten().map(KubernetesObject::file).collect();
    let mut parts = split(objects, |object| Some(object.file()).filter(|file| files.contains(file)));
    let rest = parts.remove(&None).unwrap_or_default();
    let mut found: Vec<_> = parts.into_values().map(|own| (own, rest.clone())).collect();
    found.push((rest, Vec::new()));
    found
}

impl<'m> ObjectGroup<'m> {
    fn new(
        all: &'m SharedObjects<'m>,
        folder: &'m str,
        own: Vec<&'m KubernetesObject>,
        shared: Vec<&'m KubernetesObject>,
    ) -> ObjectGroup<'m> {
        let has = by_name(own.iter().copied());
        let shared = shared.into_iter().filter(|object| {
            object.pod().is_none() && !has.contains_key(&(object.kind.as_str(), object.name()))
        });
        let visible: Vec<&KubernetesObject> = own.iter().copied().chain(shared).collect();
        let spaces = own.iter().filter(|object| object.pod().is_some()).map(|object| object.namespace());
        ObjectGroup {
            all,
            folder,
            made: None,
            is_for_kafka: false,
            overlays: all.overlays.of(own.iter().map(|object| object.file())),
            named: by_name(visible.iter().copied()),
            spaces: spaces.filter(|space| !space.is_empty()).collect(),
            own,
            visible,
        }
    }

    /// The name of a node that `object` defines.
    pub(super) fn node_name(&self, object: &KubernetesObject, name: &str) -> String {
        let reader = self.all.reader;
        let made = self.made.map(|_| path::child(self.folder, name));
        let place = made.as_deref().unwrap_or(reader.sources.name(object.file()));
        path::join(path::parent(reader.names.below_root(place)), name)
    }

    pub(super) fn of_kind(&self, kind: &str) -> impl Iterator<Item = &'m KubernetesObject> {
        self.visible.iter().copied().filter(move |object| object.is(kind))
    }

    /// The first object of this kind and name.
    pub(super) fn get(&self, kind: &'m str, name: &'m str) -> Option<&'m KubernetesObject> {
        self.named.get(&(kind, name))?.first().copied()
    }

    /// The overlays that may change containers.
    pub(super) fn patches(&self) -> impl Iterator<Item = &'m KustomizeOverlay> {
        self.overlays.iter().copied().filter(|overlay| overlay.patches.is_some())
    }

    pub(super) fn has_patches(&self) -> bool {
        self.patches().next().is_some()
    }

    /// Empty if neither the object nor the kustomization beside it names one. An overlay is only one way to apply it.
    pub(super) fn namespace_of(&self, object: &'m KubernetesObject) -> &'m str {
        let beside = || {
            self.all
                .overlays
                .of([object.file()])
                .into_iter()
                .find(|overlay| overlay.folder.as_deref() == Some(self.folder))
        };
        match object.namespace() {
            "" => beside().and_then(|overlay| overlay.namespace.as_deref()).unwrap_or(""),
            own => own,
        }
    }

    /// The data of a ConfigMap, or of a Secret that is written in plain text. It may be in another folder, or be generated.
    pub(super) fn data(&self, kind: &'m str, name: &'m str) -> Option<Vec<(Text, Text)>> {
        let fits = |object: &&KubernetesObject| {
            let space = object.namespace();
            (space.is_empty() || self.spaces.iter().all(|own| *own == space))
                && !self.patches().any(|overlay| overlay.may_edit(object))
        };
        let key = if kind == "Secret" { "stringData" } else { "data" };
        match (
            self.get(kind, name).or_else(|| self.all.only(kind, name).filter(fits)),
            Vec::from_iter(self.patches()).as_slice(),
        ) {
            (Some(object), _) => (object.root.has(key) && !object.is_broken).then(|| object.root.pairs(key)),
            (None, [only]) if kind == "ConfigMap" => only.generated.get(name).cloned(),
            _ => None,
        }
    }
}
