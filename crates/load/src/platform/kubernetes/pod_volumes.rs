//! Describes the storage behind a mounted volume: its claim, storage class or host folder.

use super::canonical::canonical_text;
use super::identity;
use super::volumes::MountedVolume;
use super::workload::WorkloadObject;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::{PodVolume, VolumeClaim, VolumeSource};

/// Returns the `mounted` volume as the pod with this `ordinal` sees it.
///
/// A claim that can only be bound to one `hostPath` volume is described by that volume's folder, in place of its storage class.
pub(super) fn read(mounted: MountedVolume<'_>, ordinal: Option<u32>) -> PodVolume {
    let class = mounted.claim.and_then(|claim| claim.lookup("spec.storageClassName").scalar());
    let bound_host_volume = class.and_then(|class| only_host_path_volume(&mounted, class.as_str()));
    let host_path = bound_host_volume.unwrap_or(mounted.volume).lookup("hostPath");
    // Without a type, the container runtime creates a missing folder.
    let creates_host_folder = matches!(host_path.str("type"), "" | "DirectoryOrCreate");

    let claim = if mounted.claim.is_some() && bound_host_volume.is_none() {
        let is_provisioned_by_hand = class.is_some_and(|class| has_no_provisioner(&mounted, class.as_str()));
        Some(VolumeClaim { class: class.cloned(), is_provisioned_by_hand })
    } else {
        None
    };

    PodVolume {
        backing: backing_storage(&mounted, ordinal),
        unknown_source: unknown_source(&mounted),
        folder: canonical_string(&mounted, mounted.mount.lookup("subPath"))
            + mounted.mount.str("subPathExpr"),
        unknown_folder: hole_if_unknown(&mounted, mounted.mount.lookup("subPath")),
        has_sub_path: mounted.mount.has("subPath") || mounted.mount.has("subPathExpr"),
        claim,
        claim_object: claim_object_name(&mounted),
        new_folder: if creates_host_folder { host_path.text("path") } else { None },
        is_config: mounted.config_source().is_some(),
        is_read_only: mounted.mount.is_true("readOnly"),
        name: mounted.name,
        target: mounted.target,
    }
}

/// Returns where the pod with this `ordinal` stores the data of the volume.
fn backing_storage(mounted: &MountedVolume<'_>, ordinal: Option<u32>) -> VolumeSource {
    if mounted.claim.is_some() {
        VolumeSource::Claim(qualified_claim_name(mounted, ordinal))
    } else if mounted.volume.has("hostPath") {
        VolumeSource::HostPath(canonical_string(mounted, mounted.volume.lookup("hostPath.path")))
    } else if mounted.volume.has("emptyDir") || mounted.volume.has("ephemeral") {
        VolumeSource::Pod
    } else {
        VolumeSource::Other
    }
}

/// Returns the name of the claim, preceded by its namespace if that is known, as in `prod/data-kafka-0`.
fn qualified_claim_name(mounted: &MountedVolume<'_>, ordinal: Option<u32>) -> String {
    let WorkloadObject { group, object, .. } = mounted.workload;
    let owner = identity::object_identity(group, object);
    let claim_name = if mounted.is_claim_template {
        let pod_name = match ordinal {
            Some(ordinal) => format!("{}-{ordinal}", owner.name),
            None => identity::first_pod_name(&owner, object),
        };
        format!("{}-{pod_name}", canonical_string(mounted, mounted.mount.lookup("name")))
    } else {
        canonical_string(mounted, mounted.volume.lookup("persistentVolumeClaim.claimName"))
    };
    path::child(owner.namespace.as_ref().map_or("", Text::as_str), &claim_name)
}

/// Returns `metadata.name` of the PersistentVolumeClaim that the volume refers to, even if its manifest is in another folder.
fn claim_object_name(mounted: &MountedVolume<'_>) -> Option<Text> {
    let name = mounted.volume.lookup("persistentVolumeClaim.claimName").scalar()?.as_str();
    Some(mounted.workload.group.get_in_any_folder("PersistentVolumeClaim", name)?.name_text())
}

/// Returns `true` if the manifests define `storage_class` without a provisioner, so that its volumes are prepared by hand.
fn has_no_provisioner<'m>(mounted: &MountedVolume<'m>, storage_class: &'m str) -> bool {
    let definition = mounted.workload.group.context.unique_object("StorageClass", storage_class);
    definition.is_some_and(|class| class.root.str("provisioner") == "kubernetes.io/no-provisioner")
}

/// Returns the `spec` of the only PersistentVolume of `storage_class`, if it is a `hostPath` that is not reserved for a claim.
fn only_host_path_volume<'m>(mounted: &MountedVolume<'m>, storage_class: &str) -> Option<&'m YamlValue> {
    let specs =
        mounted.workload.group.objects_of_kind("PersistentVolume").map(|volume| volume.root.lookup("spec"));
    let mut in_class =
        specs.filter(|spec| spec.has("storageClassName") && spec.str("storageClassName") == storage_class);
    let spec = in_class.next()?;

    // With several volumes, or a reserved one, it is unknown which claim is bound to which.
    if in_class.next().is_some() || !spec.has("hostPath") || spec.has("claimRef") {
        return None;
    }
    Some(spec)
}

/// Returns a hole if a template fills in the claim name or the host path.
fn unknown_source(mounted: &MountedVolume<'_>) -> Option<Text> {
    let fields = ["persistentVolumeClaim.claimName", "hostPath.path"];
    let field = fields.into_iter().find(|field| mounted.volume.has(field))?;
    hole_if_unknown(mounted, mounted.volume.lookup(field))
}

/// Returns a hole at the location of `value` if any part of it is unknown, and `None` otherwise.
fn hole_if_unknown(mounted: &MountedVolume<'_>, value: &YamlValue) -> Option<Text> {
    let text = canonical_text(value, &mounted.name);
    if text.known_str().is_some() { None } else { Some(text) }
}

/// Returns `value` as a string, which is a single hole if a template fills in any part of it.
fn canonical_string(mounted: &MountedVolume<'_>, value: &YamlValue) -> String {
    canonical_text(value, &mounted.name).as_str().to_owned()
}
