//! Resolves the `volumeMounts` of a container to their volumes, claims and files.

use super::workload::{self, WorkloadObject};
use super::{fixed, substitution};
use crate::shared::prelude::*;
use crate::shared::yaml::value::{MISSING, YamlValue};
use kraftlint_knowledge::kubernetes::decode_secret_value;
use kraftlint_model::{PodVolume, VolumeClaim, VolumeSource};
use kraftlint_reading::container::MountKind;
use kraftlint_reading::jinja;

/// The path of a file within its volume, and the file's content.
type VolumeFile = (Text, Text);

/// Returns the volumes that `container` mounts. Entries of `volumeMounts` without a name or a path are skipped.
pub(super) fn mounted_in<'m>(
    workload: &'m WorkloadObject<'m>,
    container: &'m YamlValue,
) -> impl Iterator<Item = MountedVolume<'m>> {
    container.items("volumeMounts").iter().filter_map(move |mount| MountedVolume::resolve(workload, mount))
}

/// An entry of `volumeMounts`, with its volume.
pub(super) struct MountedVolume<'m> {
    workload: &'m WorkloadObject<'m>,
    name: Text,
    /// The mount path.
    pub(super) target: Text,
    mount: &'m YamlValue,
    /// The entry of `volumes`. It is [`MISSING`] if there is none, as is usual for a claim template.
    volume: &'m YamlValue,
    /// The claim or claim template, if the volume has one. It is [`MISSING`] if the claim is not visible in the workload's group.
    claim: Option<&'m YamlValue>,
    /// Whether `claim` is an entry of `volumeClaimTemplates`.
    is_claim_template: bool,
}

impl<'m> MountedVolume<'m> {
    fn resolve(workload: &'m WorkloadObject<'m>, mount: &'m YamlValue) -> Option<MountedVolume<'m>> {
        let name = mount.text("name")?;
        let target = substitution::with_holes(&mount.text("mountPath")?);
        let volumes = workload.spec.items("volumes");
        let volume = volumes.iter().find(|volume| volume.str("name") == name.as_str()).unwrap_or(&MISSING);

        let templates = workload.object.root.items("spec.volumeClaimTemplates");
        let template = templates.iter().find(|template| template.str("metadata.name") == name.as_str());
        let claim = if template.is_none() && volume.has("persistentVolumeClaim") {
            let object =
                workload.group.get("PersistentVolumeClaim", volume.str("persistentVolumeClaim.claimName"));
            Some(object.map_or(&MISSING, |object| &object.root))
        } else {
            template
        };
        Some(MountedVolume {
            workload,
            name,
            target,
            mount,
            volume,
            claim,
            is_claim_template: template.is_some(),
        })
    }

    /// Returns the `configMap` or `secret` field of the volume, if it has one.
    pub(super) fn config_source(&self) -> Option<&'m YamlValue> {
        ["configMap", "secret"]
            .into_iter()
            .find(|key| self.volume.has(key))
            .map(|key| self.volume.lookup(key))
    }

    /// Returns the files of the volume, if it is a ConfigMap whose data is known.
    pub(super) fn config_map_files(&self) -> Option<Vec<VolumeFile>> {
        let name = self.volume.lookup("configMap.name").scalar()?;
        let data = self.workload.group.plain_text_data("ConfigMap", name.as_str())?;
        Some(select_items(data, self.volume.lookup("configMap")))
    }

    /// Returns the JAAS files for Kafka servers in the volume's Secrets. No rule reads the other files of a Secret.
    fn jaas_files(&self) -> Vec<VolumeFile> {
        let group = self.workload.group;
        let mut files = Vec::new();
        for source in self.volume.items("projected.sources").iter().chain([self.volume]) {
            let source = source.lookup("secret");
            // A plain Secret volume has `secretName`, whereas a projected source has `name`.
            let Some(name) = source.lookup("secretName").scalar().or(source.lookup("name").scalar()) else {
                continue;
            };
            let Some(secret) = group.get("Secret", name.as_str()) else { continue };
            if !secret.has_syntax_error && !group.context.may_be_patched(secret) {
                files.extend(select_items(server_jaas_entries(&secret.root), source));
            }
        }
        files
    }

    /// Returns the mounts that the process sees: one for each file of a known ConfigMap, or else the whole volume and its JAAS files.
    pub(super) fn into_mounts(self) -> Vec<Mount> {
        if let Some(files) = self.config_map_files() {
            return self.file_mounts(files);
        }
        let mut mounts = self.file_mounts(self.jaas_files());
        // With `subPath`, the JAAS file is all that is mounted.
        if !mounts.is_empty() && self.mount.has("subPath") {
            return mounts;
        }

        let (source, volume_type) = if self.claim.is_some() {
            (MountSource::Volume(self.name), "volume")
        } else if self.volume.has("hostPath") {
            (MountSource::Named(self.name), "bind")
        } else if self.volume.has("emptyDir") {
            (MountSource::Other, "emptyDir")
        } else {
            (MountSource::Other, "files")
        };
        let read_only = self.mount.is_true("readOnly");
        mounts.insert(
            0,
            Mount { target: self.target, source, kind: MountKind::Volume(Some(volume_type)), read_only },
        );
        mounts
    }

    /// Returns a mount for each of `files`, or only for the one that `subPath` selects.
    fn file_mounts(&self, files: Vec<VolumeFile>) -> Vec<Mount> {
        let folder = self.target.as_str().trim_end_matches('/');
        let mut mounts = Vec::new();
        for (file, content) in files {
            let file = file.as_str();
            let target = match self.mount.text("subPath") {
                Some(sub_path) if sub_path.as_str() == file => self.target.clone(),
                Some(_) => continue,
                None => Text::decoded(format!("{folder}/{file}"), self.target.span()),
            };
            // A template tag in a shell script, such as `{{ port }}`, stands for unknown text.
            let content = if by_name::has_sh_extension(file) {
                jinja::replace_tags_with_holes(&content)
            } else {
                content
            };
            mounts.push(Mount {
                target,
                source: MountSource::Content(content),
                kind: MountKind::Config,
                read_only: true,
            });
        }
        mounts
    }

    /// Returns the mount path and `VOLUME/SUB_PATH`, if containers can pass files to each other through this volume.
    pub(super) fn shared_folder(&self) -> Option<(String, String)> {
        let is_writable = self.volume.has("emptyDir") || self.claim.is_some();
        if !is_writable || self.mount.has("subPathExpr") {
            return None;
        }
        Some((
            path::normalise(self.target.as_str()),
            path::join(self.name.as_str(), self.mount.str("subPath")),
        ))
    }

    /// Returns `true` if the volume is an `emptyDir` in which only the command of `container` can create files.
    ///
    /// That is not known if a template, a patch or a `postStart` hook may add another writer.
    pub(super) fn starts_empty(&self, container: &YamlValue) -> bool {
        let WorkloadObject { group, object, spec, .. } = self.workload;
        let is_empty_dir = self.volume.has("emptyDir") && !self.is_claim_template;
        let are_writers_known =
            object.is_complete() && !group.has_patches() && !container.has("lifecycle.postStart");
        if !is_empty_dir || !are_writers_known {
            return false;
        }

        let is_writable_mount =
            |mount: &YamlValue| mount.str("name") == self.name.as_str() && !mount.is_true("readOnly");
        let containers = spec.items("initContainers").iter().chain(spec.items("containers"));
        let mut others = containers.filter(|other| !std::ptr::eq(*other, container));
        !others
            .any(|other| other.items("volumeMounts").iter().any(is_writable_mount) && may_create_files(other))
    }

    /// Returns the volume as the pod with this `ordinal` sees it.
    pub(super) fn into_pod_volume(self, ordinal: Option<u32>) -> PodVolume {
        let class = self.claim.and_then(|claim| claim.lookup("spec.storageClassName").scalar());
        let bound_host_volume = class.and_then(|class| self.only_host_path_volume(class.as_str()));
        let host_path = bound_host_volume.unwrap_or(self.volume).lookup("hostPath");
        // Without a type, the container runtime creates a missing folder.
        let creates_host_folder = matches!(host_path.str("type"), "" | "DirectoryOrCreate");

        let claim = if self.claim.is_some() && bound_host_volume.is_none() {
            let is_provisioned_by_hand = class.is_some_and(|class| self.has_no_provisioner(class.as_str()));
            Some(VolumeClaim { class: class.cloned(), is_provisioned_by_hand })
        } else {
            None
        };

        PodVolume {
            backing: self.backing_storage(ordinal),
            unknown_source: self.unknown_source(),
            folder: self.canonical_string(self.mount.lookup("subPath")) + self.mount.str("subPathExpr"),
            unknown_folder: self.hole_if_unknown(self.mount.lookup("subPath")),
            has_sub_path: self.mount.has("subPath") || self.mount.has("subPathExpr"),
            claim,
            claim_object: self.claim_object_name(),
            new_folder: if creates_host_folder { host_path.text("path") } else { None },
            is_config: self.config_source().is_some(),
            is_read_only: self.mount.is_true("readOnly"),
            name: self.name,
            target: self.target,
        }
    }

    /// Returns where the pod with this `ordinal` stores the data of the volume.
    fn backing_storage(&self, ordinal: Option<u32>) -> VolumeSource {
        if self.claim.is_some() {
            VolumeSource::Claim(self.qualified_claim_name(ordinal))
        } else if self.volume.has("hostPath") {
            VolumeSource::HostPath(self.canonical_string(self.volume.lookup("hostPath.path")))
        } else if self.volume.has("emptyDir") || self.volume.has("ephemeral") {
            VolumeSource::Pod
        } else {
            VolumeSource::Other
        }
    }

    /// Returns the name of the claim, preceded by its namespace if that is known, as in `prod/data-kafka-0`.
    fn qualified_claim_name(&self, ordinal: Option<u32>) -> String {
        let WorkloadObject { group, object, .. } = self.workload;
        let owner = fixed::object_identity(group, object);
        let claim_name = if self.is_claim_template {
            let pod_name = match ordinal {
                Some(ordinal) => format!("{}-{ordinal}", owner.name),
                None => fixed::first_pod_name(&owner, object),
            };
            format!("{}-{pod_name}", self.canonical_string(self.mount.lookup("name")))
        } else {
            self.canonical_string(self.volume.lookup("persistentVolumeClaim.claimName"))
        };
        path::child(owner.namespace.as_ref().map_or("", Text::as_str), &claim_name)
    }

    /// Returns `metadata.name` of the PersistentVolumeClaim that the volume refers to, even if its manifest is in another folder.
    fn claim_object_name(&self) -> Option<Text> {
        let name = self.volume.lookup("persistentVolumeClaim.claimName").scalar()?.as_str();
        Some(self.workload.group.get_in_any_folder("PersistentVolumeClaim", name)?.name_text())
    }

    /// Returns `true` if the manifests define `storage_class` without a provisioner, so that its volumes are prepared by hand.
    fn has_no_provisioner(&self, storage_class: &'m str) -> bool {
        let definition = self.workload.group.context.unique_object("StorageClass", storage_class);
        definition.is_some_and(|class| class.root.str("provisioner") == "kubernetes.io/no-provisioner")
    }

    /// Returns the `spec` of the only PersistentVolume of `storage_class`, if it is a `hostPath` that is not reserved for a claim.
    fn only_host_path_volume(&self, storage_class: &str) -> Option<&'m YamlValue> {
        let specs =
            self.workload.group.objects_of_kind("PersistentVolume").map(|volume| volume.root.lookup("spec"));
        let mut in_class = specs
            .filter(|spec| spec.has("storageClassName") && spec.str("storageClassName") == storage_class);
        let spec = in_class.next()?;

        // With several volumes, or a reserved one, it is unknown which claim is bound to which.
        if in_class.next().is_some() || !spec.has("hostPath") || spec.has("claimRef") {
            return None;
        }
        Some(spec)
    }

    /// Returns a hole if a template fills in the claim name or the host path.
    fn unknown_source(&self) -> Option<Text> {
        let fields = ["persistentVolumeClaim.claimName", "hostPath.path"];
        let field = fields.into_iter().find(|field| self.volume.has(field))?;
        self.hole_if_unknown(self.volume.lookup(field))
    }

    /// Returns a hole at the location of `value` if any part of it is unknown, and `None` otherwise.
    fn hole_if_unknown(&self, value: &YamlValue) -> Option<Text> {
        let text = fixed::canonical_text(value, &self.name);
        if text.known_str().is_some() { None } else { Some(text) }
    }

    /// Returns `value` as a string, which is a single hole if a template fills in any part of it.
    fn canonical_string(&self, value: &YamlValue) -> String {
        fixed::canonical_text(value, &self.name).as_str().to_owned()
    }
}

/// Returns the files that a volume makes from the `data` of a ConfigMap or Secret.
///
/// If `source` has `items`, only the listed keys become files, under the paths given there.
fn select_items(data: Vec<(Text, Text)>, source: &YamlValue) -> Vec<VolumeFile> {
    let file_for_item = |item: &YamlValue| {
        let (_, content) = data.iter().find(|(key, _)| key.as_str() == item.str("key"))?;
        Some((item.text("path")?, content.clone()))
    };
    match source.items("items") {
        [] => data,
        items => items.iter().filter_map(file_for_item).collect(),
    }
}

/// Returns the entries of `secret` that contain `KafkaServer` and have no template tags.
///
/// Of the Base64 entries in `data`, only those with `jaas` or `.conf` in their key are decoded, unless `stringData` overrides them.
fn server_jaas_entries(secret: &YamlValue) -> Vec<(Text, Text)> {
    let mut entries = secret.pairs("stringData");
    for (key, value) in secret.pairs("data") {
        let is_overridden = entries.iter().any(|(existing, _)| existing.as_str() == key.as_str());
        if !is_overridden
            && contains_any(key.as_str(), &["jaas", ".conf"])
            && let Some(content) = decode_secret_value(value.as_str())
        {
            entries.push((key, Text::decoded(content, value.span())));
        }
    }
    entries.retain(|(_, content)| {
        content.as_str().contains("KafkaServer") && !jinja::has_tags(content.as_str())
    });
    entries
}

/// Returns `true` unless the command of `container` only creates folders and sets their permissions.
fn may_create_files(container: &YamlValue) -> bool {
    let only_prepares_folders = |command: &Command| {
        command.writes.is_empty()
            && (command.only_starts_commands
                || matches!(command.program(), "chgrp" | "chmod" | "chown" | "mkdir" | "set"))
    };
    !container.has("command") || !workload::start_script(container).commands.iter().all(only_prepares_folders)
}
