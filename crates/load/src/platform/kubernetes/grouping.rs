//! Divides the objects into groups that are applied together: by folder, then by alternative files, then by namespace.

use std::collections::BTreeMap;

use super::context::ManifestContext;
use super::groups::ObjectGroup;
use super::nearby_services::NearbyServices;
use super::objects::{GeneratedObjects, KubernetesObject, KubernetesObjects};
use super::operators::kinds;
use crate::shared::prelude::*;

/// The objects that are written in one folder, or that one chart or overlay has generated.
struct FolderObjects<'m> {
    folder: &'m str,
    objects: Vec<&'m KubernetesObject>,
    generated: Option<&'m GeneratedObjects>,
}

/// The objects that will form one group.
struct Partition<'m> {
    members: Vec<&'m KubernetesObject>,
    /// Objects of other partitions that may be applied together with the members.
    shared: Vec<&'m KubernetesObject>,
}

/// Returns the groups of all folders, followed by the groups of all generated sets.
pub(super) fn group_objects<'m>(
    context: &'m ManifestContext<'m>,
    objects: &'m KubernetesObjects,
) -> Vec<ObjectGroup<'m>> {
    let sources = &context.reader.sources;
    let written = Vec::from_iter(objects.applied_as_written());
    let nearby_services = NearbyServices::new(sources, &written);

    let mut groups = Vec::new();
    for (folder, objects) in group_by(&written, |object| path::parent(sources.name(object.file()))) {
        add_groups(
            context,
            &nearby_services,
            FolderObjects { folder, objects, generated: None },
            &mut groups,
        );
    }
    for set in &objects.generated {
        let contents = FolderObjects {
            folder: &set.folder,
            objects: Vec::from_iter(&set.objects),
            generated: Some(set),
        };
        add_groups(context, &nearby_services, contents, &mut groups);
    }
    groups
}

/// Adds the groups of one folder or generated set to `groups`.
///
/// Written manifests that mention Kafka also see nearby Services, unless their own folder has a Service with the same name.
fn add_groups<'m>(
    context: &'m ManifestContext<'m>,
    nearby_services: &NearbyServices<'m>,
    FolderObjects { folder, objects, generated }: FolderObjects<'m>,
    groups: &mut Vec<ObjectGroup<'m>>,
) {
    let mentions_kafka = objects.iter().any(|object| object.root.mentions_kafka());
    let local_service_names: HashSet<&str> =
        objects.iter().filter(|object| object.is_kind("Service")).map(|service| service.name()).collect();
    // A chart or an overlay applies all that it generates, so its files are never alternatives.
    let alternatives = match generated {
        Some(_) => vec![Partition { members: objects, shared: Vec::new() }],
        None => split_alternative_files(&objects),
    };

    for Partition { members, mut shared } in alternatives.iter().flat_map(split_by_namespace) {
        if mentions_kafka && generated.is_none() {
            let services = nearby_services.for_workloads(folder, &members).into_iter();
            shared.extend(services.filter(|service| !local_service_names.contains(service.name())));
        }

        let mut group = ObjectGroup::new(context, folder, members, shared);
        group.generated = generated;
        group.mentions_kafka = mentions_kafka;
        groups.push(group);
    }
}

/// Separates files that define the same workload or cluster, such as `kafka-single.yaml` and `kafka-ha.yaml`.
///
/// Each such file becomes a partition. The remaining files form the last partition, and are shared with all the others.
fn split_alternative_files<'m>(objects: &[&'m KubernetesObject]) -> Vec<Partition<'m>> {
    let workloads: Vec<&KubernetesObject> = objects
        .iter()
        .copied()
        .filter(|object| object.pod_template().is_some() || kinds::defines_nodes(object))
        .collect();
    // A workload and an operator's resource may share a name without being alternatives.
    let by_identity =
        group_by(&workloads, |object| (object.namespace(), object.name(), object.pod_template().is_some()));
    let duplicates = by_identity.into_values().filter(|definitions| definitions.len() > 1).flatten();
    let alternative_files: HashSet<FileId> = duplicates.map(KubernetesObject::file).collect();

    let mut by_file = group_by(objects, |object| alternative_files.get(&object.file()).copied());
    let remaining = by_file.remove(&None).unwrap_or_default();
    let mut partitions =
        Vec::from_iter(by_file.into_values().map(|members| Partition { members, shared: remaining.clone() }));
    partitions.push(Partition { members: remaining, shared: Vec::new() });
    partitions
}

/// Splits a partition whose members declare several namespaces into one partition for each.
///
/// Members without a namespace then form a further partition, and are shared with all the others. If only one namespace
/// is declared, they are assumed to belong to it.
fn split_by_namespace<'m>(partition: &Partition<'m>) -> Vec<Partition<'m>> {
    let declared = group_by(&partition.members, KubernetesObject::namespace);
    let has_several = declared.keys().filter(|namespace| !namespace.is_empty()).count() > 1;
    let by_namespace =
        group_by(&partition.members, |object| if has_several { object.namespace() } else { "" });

    let mut partitions = Vec::new();
    for (namespace, members) in &by_namespace {
        let shared = if namespace.is_empty() {
            partition.shared.clone()
        } else {
            let without_namespace = by_namespace.get("").into_iter().flatten();
            let compatible =
                partition.shared.iter().filter(|object| ["", *namespace].contains(&object.namespace()));
            without_namespace.chain(compatible).copied().collect()
        };
        partitions.push(Partition { members: members.clone(), shared });
    }
    partitions
}

fn group_by<'m, K: Ord>(
    objects: &[&'m KubernetesObject],
    key: impl Fn(&'m KubernetesObject) -> K,
) -> BTreeMap<K, Vec<&'m KubernetesObject>> {
    let mut by_key: BTreeMap<K, Vec<&KubernetesObject>> = BTreeMap::new();
    for &object in objects {
        by_key.entry(key(object)).or_default().push(object);
    }
    by_key
}
