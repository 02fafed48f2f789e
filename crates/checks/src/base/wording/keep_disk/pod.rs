//! Advice that makes the data of a Kubernetes pod persistent.

use super::data::KeptDirectories;
use crate::base::prelude::*;
use crate::base::wording::bitnami_keys::chart_role;
use crate::base::wording::config_form::ConfigForm;
use kraftlint_model::{Pod, PodVolume, VolumeSource};

const CLAIM_SPEC: &str = "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}";

/// Returns the steps that add a claim if there is none, mount it, and make it writable for Kafka.
///
/// A pod can mount a claim at any path, but the root of a new disk contains `lost+found` and belongs to root.
pub(super) fn pod_steps(cx: &Context<'_>, data: &KeptDirectories<'_>, pod: &Pod) -> Vec<Advice> {
    let process = cx.process_of(data.node);
    let is_data_folder_persistent = process.is_some_and(|process| data.is_data_folder_persistent(process));
    let intended_mount =
        data.intended_mount.filter(|path| !(is_data_folder_persistent && data.hides_programs_at(path)));
    let old = pod.volume_at(intended_mount.unwrap_or(data.data_folder())).filter(|volume| !volume.is_config);
    let name = old.map_or_else(|| unused_volume_name(pod), |volume| volume.name.to_string());
    // `VolumeSource::Pod` is storage that only lasts as long as the pod, such as an `emptyDir`.
    let needs_claim = old.is_none_or(|volume| matches!(volume.backing, VolumeSource::Pod));

    let mut steps = if needs_claim { new_claim_steps(cx, data, pod, &name) } else { Vec::new() };
    steps.extend(match old.zip(process) {
        Some((old, process)) if data.hides_programs_at(old.path()) => move_claim_steps(data, process, old),
        _ => mount_claim_steps(data, &name, old),
    });
    if !pod.has_fs_group && (needs_claim || !pod.may_change_disk_owner) {
        // Kafka's user joins this group, so any number works.
        let group = data.node.image.facts.data_folder.map_or(1000, |data| data.user);
        steps.push(format!("Add `fsGroup: {group}` to the securityContext of the pod.").into());
    }
    if needs_claim && pod.kind == "StatefulSet" {
        let replace = "If the StatefulSet is already deployed, replace it, because Kubernetes refuses to add \
                       claims. `kraftlint changes` shows how.";
        steps.push(replace.into());
    }
    steps
}

/// Returns a name that no volume of `pod` has yet.
fn unused_volume_name(pod: &Pod) -> String {
    let mut name = "kafka-data".to_owned();
    while pod.volumes.iter().any(|volume| volume.name.as_str() == name) {
        name.push_str("-disk");
    }
    name
}

/// Returns the steps that add a claim for the volume `name`: a claim template for a StatefulSet or a workload with
/// several pods, and otherwise a PersistentVolumeClaim.
fn new_claim_steps(cx: &Context<'_>, data: &KeptDirectories<'_>, pod: &Pod, name: &str) -> Vec<Advice> {
    let kind = pod.kind.as_str();
    // A claim template overrides a volume with the same name, so an old `emptyDir` need not be removed.
    let template = format!(
        "Add a claim of the size that you need to volumeClaimTemplates: \
         `{{metadata: {{name: {name}}}, {CLAIM_SPEC}}}`."
    );
    let has_other_templates =
        pod.fixed_spec.iter().filter_map(|spec| spec.templates.as_ref()).any(|all| !all.is_empty());
    if has_other_templates && data.form == ConfigForm::Overlay {
        return vec![format!("{template} A patch replaces this list, so repeat its other entries.").into()];
    }
    if kind == "StatefulSet" {
        return vec![template.into()];
    }
    if kind == "DaemonSet" || cx.model.replicas(data.node).is_some_and(|count| count > 1) {
        let convert = format!("Make the {kind} a StatefulSet, so that each pod gets its own claim.");
        return vec![convert.into(), template.into()];
    }

    let workload = cx.process_of(data.node).and_then(|process| process.name.known_str());
    let claim = format!("{}-data", workload.unwrap_or("kafka"));
    let mut steps = vec![
        format!(
            "Add a claim of the size that you need, in the namespace of the pod: \
             `{{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {{name: {claim}}}, {CLAIM_SPEC}}}`."
        ),
        format!(
            "Define {name} in the pod's volumes: \
             `{{name: {name}, persistentVolumeClaim: {{claimName: {claim}}}}}`."
        ),
    ];
    if kind == "Deployment" {
        steps.push("Set `strategy: {type: Recreate}`, so that two pods never use the claim at once.".into());
    }
    steps.into_iter().map(Advice::from).collect()
}

/// Returns the steps that put the directories on the claim `name`. `old` is its current mount, if it has one.
fn mount_claim_steps(data: &KeptDirectories<'_>, name: &str, old: Option<&PodVolume>) -> Vec<Advice> {
    if let Some(old) = old.filter(|old| !data.has_image_volume_below(old.path())) {
        let target = old.path();
        if !data.are_all_below(target) {
            if let Some(subfolder) = data.subfolder_of_bitnami() {
                return Vec::from_iter(data.move_to(&path::join(target, subfolder)));
            }
            return vec![data.move_below(target, "")];
        }
        if old.has_sub_path || data.dirs.iter().all(|dir| dir != target) {
            return Vec::new();
        }
        return vec![format!("Add `subPath: data` to the mount at {target}, to hide lost+found.").into()];
    }

    let data_folder = data.data_folder();
    // Some container runtimes ignore the volumes of images. The data is then already in this folder of the old claim.
    let folder = match old {
        Some(old) => {
            path::join(&old.folder, data_folder.trim_start_matches(old.path()).trim_start_matches('/'))
        }
        None => "data".to_owned(),
    };
    let claim = if old.is_some() { "the same claim again" } else { "the claim" };
    std::iter::once(add_mount(claim, name, data_folder, &folder)).chain(data.move_to(data_folder)).collect()
}

/// Returns the steps that mount `old`, a claim that hides the image's programs, at the data folder instead.
fn move_claim_steps(data: &KeptDirectories<'_>, process: &Process, old: &PodVolume) -> Vec<Advice> {
    let data_folder = data.data_folder();
    let (folder, settings) = match data.movable_mount(process) {
        Some(mount) => (old.folder.clone(), data.follow_remount(process, mount, data_folder)),
        None => (path::join(&old.folder, "data"), data.move_to(data_folder)),
    };
    std::iter::once(add_mount("the claim", old.name.as_str(), data_folder, &folder)).chain(settings).collect()
}

/// Returns advice to mount the volume `name` at `target`. `claim` is what the sentence calls the volume, and `folder`
/// is its `subPath`, or empty for the whole volume.
fn add_mount(claim: &str, name: &str, target: &str, folder: &str) -> Advice {
    let sub_path = match folder {
        "" => String::new(),
        _ if folder.contains("$(") => format!(", subPathExpr: {folder}"),
        _ => format!(", subPath: {folder}"),
    };
    format!("Add {claim} to the container's volumeMounts: `{{name: {name}, mountPath: {target}{sub_path}}}`.")
        .into()
}

/// Returns the steps for Bitnami's chart, which mounts a volume `data` and has a value that makes it a claim.
pub(super) fn bitnami_steps(cx: &Context<'_>, data: &KeptDirectories<'_>, pod: &Pod) -> Vec<Advice> {
    let Some(volume) = pod.volumes.iter().find(|volume| volume.name.as_str() == "data") else {
        return pod_steps(cx, data, pod);
    };

    let mut steps = Vec::new();
    if matches!(volume.backing, VolumeSource::Pod) {
        let key = role_value_path(cx, data.node, "persistence.enabled");
        let enable = format!(
            "In the Helm values, set {key} to true. `helm upgrade` cannot add the claims to an existing \
             StatefulSet: `kraftlint changes` shows how to replace it."
        );
        steps.push(enable.into());
    }
    if !data.are_all_below(volume.path()) {
        steps.push(data.move_below(volume.path(), ""));
    }
    steps
}

/// Returns the full path of the value `key` for `node`, with the subchart's key and the node's role:
/// `kafka.controller.persistence.enabled`.
fn role_value_path(cx: &Context<'_>, node: &Node, key: &str) -> String {
    let generator = cx.model.deployment_of(node.process).and_then(Deployment::generator_name);
    let release = cx.model.bitnami_releases.iter().find(|release| release.folder.as_deref() == generator);
    let parent = release.and_then(|release| release.parent_key.as_deref());

    let role = chart_role(cx.model, node);
    Vec::from_iter(parent.into_iter().chain(role).chain([key])).join(".")
}
