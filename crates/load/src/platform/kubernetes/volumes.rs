//! What is mounted in a container.

use super::fixed;
use super::substitution;
use super::workload::{self, WorkloadObject};
use crate::shared::prelude::*;
use crate::shared::yaml::value::{MISSING, YamlValue};
use kraftlint_knowledge::kubernetes::decoded;
use kraftlint_model::{PodVolume, VolumeClaim, VolumeSource};
use kraftlint_reading::container::MountKind;
use kraftlint_reading::jinja;

/// An entry of `volumeMounts`, with its volume.
pub(super) struct MountedVolume<'m> {
    workload: &'m WorkloadObject<'m>,
    name: Text,
    pub(super) target: Text,
    mount: &'m YamlValue,
    /// The entry of `volumes`, which is missing for a claim of a StatefulSet.
    volume: &'m YamlValue,
    /// The claim behind it, which is missing if it is not in the files.
    claim: Option<&'m YamlValue>,
    /// That claim is an entry of `volumeClaimTemplates`.
    is_template: bool,
}

pub(super) fn of<'m>(
    workload: &'m WorkloadObject<'m>,
    container: &'m YamlValue,
) -> impl Iterator<Item = MountedVolume<'m>> {
    container.items("volumeMounts").iter().filter_map(move |mount| {
        let name = mount.text("name")?;
        let named = |all: &'m [YamlValue], key: &str| all.iter().find(|one| one.str(key) == name.as_str());
        let volume = named(workload.spec.items("volumes"), "name").unwrap_or(&MISSING);
        let claimed = volume.has("persistentVolumeClaim").then(|| {
            let object =
                workload.group.get("PersistentVolumeClaim", volume.str("persistentVolumeClaim.claimName"));
            object.map_or(&MISSING, |object| &object.root)
        });
        let template = named(workload.object.root.items("spec.volumeClaimTemplates"), "metadata.name");
        let (claim, is_template) = (template.or(claimed), template.is_some());
        let target = substitution::with_holes(&mount.text("mountPath")?);
        Some(MountedVolume { workload, target, name, mount, volume, claim, is_template })
    })
}

/// The files of a ConfigMap or a Secret that a volume with these `options` has, under their paths there.
fn chosen(data: Vec<(Text, Text)>, options: &YamlValue) -> Vec<(Text, Text)> {
    let file = |item: &YamlValue| {
        let (_, text) = data.iter().find(|(key, _)| key.as_str() == item.str("key"))?;
        Some((item.text("path")?, text.clone()))
    };
    match options.items("items") {
        [] => data,
        items => items.iter().filter_map(file).collect(),
    }
}

/// Does a container do more than prepare folders?
fn may_write(container: &YamlValue) -> bool {
    let prepares = |command: &Command| {
        command.writes.is_empty()
            && (command.delegates
                || matches!(command.program(), "chgrp" | "chmod" | "chown" | "mkdir" | "set"))
    };
    !container.has("command") || !workload::script(container).commands.iter().all(prepares)
}

impl<'m> MountedVolume<'m> {
    /// Its options, if it is a ConfigMap or a Secret.
    pub(super) fn config(&self) -> Option<&'m YamlValue> {
        ["configMap", "secret"].into_iter().find(|key| self.volume.has(key)).map(|key| self.volume.at(key))
    }

    /// Claims are often kept in another folder, so that they outlive the workload.
    fn claim_object(&self) -> Option<Text> {
        const KIND: &str = "PersistentVolumeClaim";
        let name = self.volume.at("persistentVolumeClaim.claimName").scalar()?.as_str();
        let group = self.workload.group;
        Some(group.get(KIND, name).or_else(|| group.all.only(KIND, name))?.title())
    }

    /// The paths and contents of its files, if it is a ConfigMap that is known.
    pub(super) fn files(&self) -> Option<Vec<(Text, Text)>> {
        let data =
            self.workload.group.data("ConfigMap", self.volume.at("configMap.name").scalar()?.as_str())?;
        Some(chosen(data, self.volume.at("configMap")))
    }

    /// The paths and contents of the JAAS files for servers in its Secrets. No check reads their other files.
    fn jaas_files(&self) -> Vec<(Text, Text)> {
        let group = self.workload.group;
        let mut found = Vec::new();
        for source in self.volume.items("projected.sources").iter().chain([self.volume]) {
            let options = source.at("secret");
            let Some(name) = options.at("secretName").scalar().or(options.at("name").scalar()) else {
                continue;
            };
            let Some(secret) = group.get("Secret", name.as_str()) else { continue };
            if secret.is_broken || group.all.is_patched(secret) {
                continue;
            }

            let mut files = secret.root.pairs("stringData");
            for (key, value) in secret.root.pairs("data") {
                let is_overridden = files.iter().any(|(own, _)| own.as_str() == key.as_str());
                if !is_overridden && contains_any(key.as_str(), &["jaas", ".conf"]) {
                    files
                        .extend(decoded(value.as_str()).map(|text| (key, Text::decoded(text, value.span()))));
                }
            }
            files
                .retain(|(_, text)| text.as_str().contains("KafkaServer") && !jinja::has_tags(text.as_str()));
            found.extend(chosen(files, options));
        }
        found
    }

    /// What the process sees: each file of a ConfigMap, or the volume as a whole with its JAAS files.
    pub(super) fn mounts(self) -> Vec<Mount> {
        if let Some(files) = self.files() {
            return files.into_iter().filter_map(|file| self.file_mount(file)).collect();
        }
        let mut mounts =
            Vec::from_iter(self.jaas_files().into_iter().filter_map(|file| self.file_mount(file)));
        if !mounts.is_empty() && self.mount.has("subPath") {
            return mounts;
        }

        let (source, kind) = match () {
            () if self.claim.is_some() => (MountSource::Volume(self.name), "volume"),
            () if self.volume.has("hostPath") => (MountSource::Named(self.name), "bind"),
            () if self.volume.has("emptyDir") => (MountSource::Other, "emptyDir"),
            () => (MountSource::Other, "files"),
        };
        let read_only = self.mount.is_true("readOnly");
        mounts
            .insert(0, Mount { target: self.target, source, kind: MountKind::Volume(Some(kind)), read_only });
        mounts
    }

    fn file_mount(&self, (file, content): (Text, Text)) -> Option<Mount> {
        let (file, folder) = (file.as_str(), self.target.as_str().trim_end_matches('/'));
        let target = match self.mount.text("subPath") {
            Some(part) => (part.as_str() == file).then(|| self.target.clone())?,
            None => Text::decoded(format!("{folder}/{file}"), self.target.span()),
        };
        let source =
            MountSource::Content(if by_name::is_sh(file) { jinja::with_holes(&content) } else { content });
        Some(Mount { target, source, kind: MountKind::Config, read_only: true })
    }

    /// Where it is mounted, and its name with the folder in it, if containers can pass files through it.
    pub(super) fn shared(&self) -> Option<(String, String)> {
        let is_writable = self.volume.has("emptyDir") || self.claim.is_some();
        (is_writable && !self.mount.has("subPathExpr")).then(|| {
            (path::normalise(self.target.as_str()), path::join(self.name.as_str(), self.mount.str("subPath")))
        })
    }

    /// Is it an `emptyDir` in which only the command of its own `container` can put files?
    pub(super) fn starts_empty(&self, container: &YamlValue) -> bool {
        let WorkloadObject { group, object, spec, .. } = self.workload;
        let is_known = object.is_whole() && !group.has_patches() && !container.has("lifecycle.postStart");
        if !self.volume.has("emptyDir") || self.is_template || !is_known {
            return false;
        }

        let is_writable =
            |mount: &YamlValue| mount.str("name") == self.name.as_str() && !mount.is_true("readOnly");
        let all = spec.items("initContainers").iter().chain(spec.items("containers"));
        let mut others = all.filter(|other| !std::ptr::eq(*other, container));
        !others.any(|other| other.items("volumeMounts").iter().any(is_writable) && may_write(other))
    }

    /// The volume as the pod with this ordinal sees it.
    pub(super) fn volume(self, ordinal: Option<u32>) -> PodVolume {
        let class = self.claim.and_then(|claim| claim.at("spec.storageClassName").scalar());
        let bound = class.and_then(|class| self.host_path_of(class.as_str()));
        let host_path = bound.unwrap_or(self.volume).at("hostPath");
        let definition = class.and_then(|class| self.workload.group.all.only("StorageClass", class.as_str()));
        let is_by_hand =
            definition.is_some_and(|class| class.root.str("provisioner") == "kubernetes.io/no-provisioner");
        // Without a type, the container runtime creates the folder.
        let is_created = matches!(host_path.str("type"), "" | "DirectoryOrCreate");

        PodVolume {
            backing: self.backing(ordinal),
            unknown_source: self.unknown_source(),
            folder: self.text(self.mount.at("subPath")) + self.mount.str("subPathExpr"),
            unknown_folder: self.if_unknown(self.mount.at("subPath")),
            is_part: self.mount.has("subPath") || self.mount.has("subPathExpr"),
            claim: (self.claim.is_some() && bound.is_none())
                .then(|| VolumeClaim { class: class.cloned(), is_by_hand }),
            claim_object: self.claim_object(),
            new_folder: if is_created { host_path.text("path") } else { None },
            is_config: self.config().is_some(),
            is_read_only: self.mount.is_true("readOnly"),
            name: self.name,
            target: self.target,
        }
    }

    fn unknown_source(&self) -> Option<Text> {
        let fields = ["persistentVolumeClaim.claimName", "hostPath.path"];
        let field = fields.into_iter().find(|field| self.volume.has(field))?;
        self.if_unknown(self.volume.at(field))
    }

    fn if_unknown(&self, value: &YamlValue) -> Option<Text> {
        Some(fixed::uniform(value, &self.name)).filter(|text| text.known().is_none())
    }

    fn backing(&self, ordinal: Option<u32>) -> VolumeSource {
        let WorkloadObject { group, object, .. } = self.workload;
        let owner = match () {
            () if self.claim.is_some() => fixed::name_of(group, object),
            () if self.volume.has("hostPath") => {
                return VolumeSource::Machine(self.text(self.volume.at("hostPath.path")));
            }
            () if self.volume.has("emptyDir") || self.volume.has("ephemeral") => return VolumeSource::Pod,
            () => return VolumeSource::Other,
        };
        let name = match self.is_template {
            true => {
                let pod = ordinal
                    .map_or_else(|| fixed::first_pod(&owner, object), |own| format!("{}-{own}", owner.name));
                format!("{}-{pod}", self.text(self.mount.at("name")))
            }
            false => self.text(self.volume.at("persistentVolumeClaim.claimName")),
        };
        VolumeSource::Claim(path::child(owner.namespace.as_ref().map_or("", Text::as_str), &name))
    }

    /// A value, or a hole if a template fills it in.
    fn text(&self, value: &YamlValue) -> String {
        fixed::uniform(value, &self.name).as_str().to_owned()
    }

    /// The `spec` of a PersistentVolume of this class that is a folder of the machine.
    fn host_path_of(&self, class: &str) -> Option<&'m YamlValue> {
        let specs = self.workload.group.of_kind("PersistentVolume").map(|volume| volume.root.at("spec"));
        let mut of_class =
            specs.filter(|spec| spec.has("storageClassName") && spec.str("storageClassName") == class);
        // With several of them, or one that is reserved, it is unclear which claim gets which.
        of_class
            .next()
            .filter(|spec| of_class.next().is_none() && spec.has("hostPath") && !spec.has("claimRef"))
    }
}
