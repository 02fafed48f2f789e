//! Resolves the `volumeMounts` of a container to their volumes and claims, and works out which files the container finds in them.

use super::substitution;
use super::workload::{self, WorkloadObject};
use crate::shared::prelude::*;
use crate::shared::yaml::value::{MISSING, YamlValue};
use kraftlint_knowledge::kubernetes::decode_secret_value;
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
    pub(super) workload: &'m WorkloadObject<'m>,
    pub(super) name: Text,
    /// The mount path.
    pub(super) target: Text,
    /// The entry of `volumeMounts`.
    pub(super) mount: &'m YamlValue,
    /// The entry of `volumes`. It is [`MISSING`] if there is none, as is usual for a claim template.
    pub(super) volume: &'m YamlValue,
    /// The claim or claim template, if the volume has one. It is [`MISSING`] if the claim is not visible in the workload's group.
    pub(super) claim: Option<&'m YamlValue>,
    /// Whether `claim` is an entry of `volumeClaimTemplates`.
    pub(super) is_claim_template: bool,
}

impl<'m> MountedVolume<'m> {
    fn resolve(workload: &'m WorkloadObject<'m>, mount: &'m YamlValue) -> Option<MountedVolume<'m>> {
        let name = mount.text("name")?;
        let target = substitution::with_holes(&mount.text("mountPath")?);
        let volumes = workload.spec.items("volumes");
        let volume = volumes.iter().find(|volume| volume.str("name") == name.as_str()).unwrap_or(&MISSING);

        let templates = workload.object.root.items("spec.volumeClaimTemplates");
        let template = templates.iter().find(|template| template.str("metadata.name") == name.as_str());
        // A claim template takes precedence over a volume with the same name.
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
    ///
    /// Secrets that are not in the group, have a syntax error or may be patched are skipped.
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
        let may_write = |other: &YamlValue| {
            other.items("volumeMounts").iter().any(is_writable_mount) && may_create_files(other)
        };
        !containers.filter(|other| !std::ptr::eq(*other, container)).any(may_write)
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
