//! How a pod keeps its data.

use super::data::KeptDirectories;
use crate::base::prelude::*;
use crate::base::wording::config_form::ConfigForm;
use kraftlint_model::{Pod, PodVolume, VolumeSource};

const CLAIM_SPEC: &str = "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}";

/// A pod can mount a claim at any path, but the top of a new disk has `lost+found` and belongs to root.
pub(super) fn in_pod(cx: &Context<'_>, data: &KeptDirectories<'_>, pod: &Pod) -> Vec<Advice> {
    let process = cx.process_of(data.node);
    let is_home_kept = process.is_some_and(|process| data.is_home_kept(process));
    let meant = data.meant.filter(|path| !(is_home_kept && data.must_leave(path)));
    let old = pod.volume_at(meant.unwrap_or(data.home())).filter(|volume| !volume.is_config);
    let name = old.map_or_else(|| unused_name(pod), |volume| volume.name.to_string());
    let needs_claim = old.is_none_or(|volume| matches!(volume.backing, VolumeSource::Pod));

    let mut steps = if needs_claim { new_claim(cx, data, pod, &name) } else { Vec::new() };
    steps.extend(match old.zip(process) {
        Some((old, process)) if data.must_leave(old.path()) => move_claim(data, process, old),
        _ => mount_claim(data, &name, old),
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

fn unused_name(pod: &Pod) -> String {
    let mut name = "kafka-data".to_owned();
    while pod.volumes.iter().any(|volume| volume.name.as_str() == name) {
        name.push_str("-disk");
    }
    name
}

fn new_claim(cx: &Context<'_>, data: &KeptDirectories<'_>, pod: &Pod, name: &str) -> Vec<Advice> {
    let kind = pod.kind.as_str();
    // A template overrides a volume with the same name.
    let template = format!(
        "Add a claim of the size that you need to volumeClaimTemplates: \
         `{{metadata: {{name: {name}}}, {CLAIM_SPEC}}}`."
    );
    let has_others =
        pod.fixed_spec.iter().filter_map(|set| set.templates.as_ref()).any(|all| !all.is_empty());
    if has_others && data.form == ConfigForm::Overlay {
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

/// Brings the claim and the directories together.
fn mount_claim(data: &KeptDirectories<'_>, name: &str, old: Option<&PodVolume>) -> Vec<Advice> {
    if let Some(old) = old.filter(|old| !data.is_hidden(old.path())) {
        let target = old.path();
        if !data.is_below(target) {
            return vec![data.move_below(target, "")];
        }
        if old.has_sub_path || data.dirs.iter().all(|dir| dir != target) {
            return Vec::new();
        }
        return vec![format!("Add `subPath: data` to the mount at {target}, to hide lost+found.").into()];
    }

    let home = data.home();
    // Some runtimes ignore the volumes of images. The data is in this folder of the old claim then.
    let folder = match old {
        Some(old) => path::join(&old.folder, home.trim_start_matches(old.path()).trim_start_matches('/')),
        None => "data".to_owned(),
    };
    let claim = if old.is_some() { "the same claim again" } else { "the claim" };
    std::iter::once(add_mount(claim, name, home, &folder)).chain(data.move_to(home)).collect()
}

/// Takes a claim from the folder of the programs to that of the data.
fn move_claim(data: &KeptDirectories<'_>, process: &Process, old: &PodVolume) -> Vec<Advice> {
    let home = data.home();
    let (folder, settings) = match data.carrier(process) {
        Some(mount) => (old.folder.clone(), data.follow(process, mount, home)),
        None => (path::join(&old.folder, "data"), data.move_to(home)),
    };
    std::iter::once(add_mount("the claim", old.name.as_str(), home, &folder)).chain(settings).collect()
}

/// `folder` is the part of the claim to mount; empty for all of it.
fn add_mount(claim: &str, name: &str, target: &str, folder: &str) -> Advice {
    let part = match folder {
        "" => String::new(),
        _ if folder.contains("$(") => format!(", subPathExpr: {folder}"),
        _ => format!(", subPath: {folder}"),
    };
    format!("Add {claim} to the container's volumeMounts: `{{name: {name}, mountPath: {target}{part}}}`.")
        .into()
}

/// The chart always mounts a volume `data`, and a value decides whether that is a claim.
pub(super) fn in_bitnamis_values(cx: &Context<'_>, data: &KeptDirectories<'_>, pod: &Pod) -> Vec<Advice> {
    let Some(volume) = pod.volumes.iter().find(|volume| volume.name.as_str() == "data") else {
        return in_pod(cx, data, pod);
    };

    let mut steps = Vec::new();
    if matches!(volume.backing, VolumeSource::Pod) {
        let key = key_of_role(cx, data.node, "persistence.enabled");
        let enable = format!(
            "In the Helm values, set {key} to true. `helm upgrade` cannot add the claims to an existing \
             StatefulSet: `kraftlint changes` shows how to replace it."
        );
        steps.push(enable.into());
    }
    if !data.is_below(volume.path()) {
        steps.push(data.move_below(volume.path(), ""));
    }
    steps
}

/// `kafka.controller.persistence.enabled`: with the key of an umbrella chart, and the role of the node.
fn key_of_role(cx: &Context<'_>, node: &Node, key: &str) -> String {
    let maker = cx.model.deployment_of(node.process).and_then(Deployment::generator_name);
    let release = cx.model.bitnami_releases.iter().find(|release| release.folder.as_deref() == maker);
    let parent = release.and_then(|release| release.parent_key.as_deref());

    let set = cx.process_of(node).map_or("", |process| process.name.as_str());
    let role = ["controller", "broker"].into_iter().find(|role| set.ends_with(role));
    Vec::from_iter(parent.into_iter().chain(role).chain([key])).join(".")
}
