//! Follows a directory of a node through its mount to the volume, claim or host folder that holds it.

use super::container_backing::DirectoryBacking;
use super::disks::{Disk, PathStart};
use super::location::DiskLocation;
use super::mounts::is_at_or_below;
use super::partly_known::{PartlyKnown, WORKING_DIRECTORY, normalise};
use crate::compose::project_name::WorkingDirectory;
use crate::deployments::deployment::{Deployment, Platform};
use crate::deployments::process::Process;
use crate::kafka::node::Node;
use crate::kubernetes::pod::Pod;
use crate::kubernetes::volume::VolumeSource;
use crate::model::Model;
use kraftlint_reading::container::{Mount, MountKind, MountSource};
use kraftlint_reading::source::path;
use kraftlint_reading::text::{HOLE, Text};

/// Finds the disks behind the directories of one node.
pub(super) struct DiskLocator<'m, 'n> {
    pub(super) model: &'m Model,
    pub(super) node: &'n Node,
}

impl<'m> DiskLocator<'m, '_> {
    /// Splits `value` into its known text and its unknown variables.
    fn split_variables(&self, value: &Text) -> PartlyKnown {
        PartlyKnown::new(value.slice(), &self.model.hole_sources)
    }

    /// Locates a directory that `mount` provides, if any. `written` is the directory's path in the settings, and `path` is that path with
    /// its variables split out.
    pub(super) fn locate(
        &self,
        written: &str,
        path: &PartlyKnown,
        mount: Option<&Mount>,
    ) -> DiskLocation<'m> {
        let DiskLocator { model, node } = *self;
        let Some((process, deployment)) = model.process_of(node).zip(model.deployment_of(node.process))
        else {
            // A node without a process runs on a machine, unless `docker exec` starts it in a container.
            if node.run_volumes.is_empty() {
                return DiskLocation::on_machine(path.clone());
            }
            return self.locate_in_run_volumes(path).unwrap_or_else(DiskLocation::unknown);
        };
        // The data of a CI job is treated as temporary, whatever is mounted.
        if deployment.is_workflow() {
            return DiskLocation::in_container();
        }
        // A Dockerfile alone does not show what is mounted when the container starts.
        if matches!(deployment.platform, Platform::Dockerfile)
            || may_be_below_other_mount(process, mount, path)
        {
            return DiskLocation::unknown();
        }
        let Some(below_mount) = self.below_mount(path, mount) else { return DiskLocation::unknown() };

        // Some runtimes ignore the volumes that an image declares, so a claim above one may have the data.
        if deployment.is_kubernetes() {
            return model
                .pod(node)
                .map_or_else(DiskLocation::unknown, |pod| self.locate_in_pod(pod, written))
                .join(below_mount);
        }
        self.locate_mount(deployment, node.backing_of(process, written), mount).join(below_mount)
    }

    /// Locates the source of a container's `mount`, outside Kubernetes.
    fn locate_mount(
        &self,
        deployment: &'m Deployment,
        backing: DirectoryBacking,
        mount: Option<&Mount>,
    ) -> DiskLocation<'m> {
        match (backing, mount.map(|mount| (&mount.source, mount.kind))) {
            (_, Some((MountSource::Named(_), _) | (MountSource::Other, MountKind::Volume(None)))) => {
                DiskLocation::unknown()
            }
            (DirectoryBacking::Other, Some((MountSource::Variable(source), _))) => {
                self.locate_bind(deployment, source, None)
            }
            (DirectoryBacking::Named, Some((MountSource::Volume(key), _))) => {
                self.locate_volume(deployment, key)
            }
            (DirectoryBacking::Named, Some((MountSource::Bind(source, resolved_path), _))) => {
                self.locate_bind(deployment, source, resolved_path.as_deref())
            }
            _ => DiskLocation::in_container(),
        }
    }

    /// The part of `path` below the target of its mount. `None` if the two start with different variables.
    fn below_mount(&self, path: &PartlyKnown, mount: Option<&Mount>) -> Option<PartlyKnown> {
        let target = mount.map(|mount| self.split_variables(&mount.target)).unwrap_or_default();
        let text = path.text.strip_prefix(target.text.trim_end_matches('/'))?.trim_matches('/').to_owned();
        let references = path.references.strip_prefix(target.references.as_slice())?.to_vec();
        Some(PartlyKnown { text, references })
    }

    /// Locates the host folder that a container mounts. `resolved_path` is the path that `source` resolves to among the checked files.
    fn locate_bind(
        &self,
        deployment: &'m Deployment,
        source: &Text,
        resolved_path: Option<&str>,
    ) -> DiskLocation<'m> {
        let written = source.as_str();
        // Outside Windows, `.\data` is not the same folder as `./data`.
        if let Some(resolved_path) = resolved_path
            && written.contains('\\')
            && !written.starts_with('/')
        {
            let with_backslashes = format!(".\\{}", resolved_path.replace('/', "\\"));
            return DiskLocation::on_machine(PartlyKnown::literal(with_backslashes));
        }

        let mut folder = self.split_variables(source);
        let starts_in_working_directory = folder.text.starts_with(HOLE)
            && folder.references.first().is_some_and(|first| first == WORKING_DIRECTORY);
        let is_compose = matches!(deployment.platform, Platform::Compose);
        let depends_on_project_folder =
            is_compose && (starts_in_working_directory || written.starts_with('.'));
        let start = depends_on_project_folder.then_some(PathStart {
            project_folder: &deployment.folder,
            is_working_directory: starts_in_working_directory,
        });

        let may_run_elsewhere = self
            .model
            .project_name(self.node)
            .is_some_and(|project| project.working_directory == WorkingDirectory::Unknown);
        // `${PWD}/data` is `./data` if Compose runs in the project's folder.
        if is_compose && starts_in_working_directory && !may_run_elsewhere {
            folder.text = folder.text.replacen(HOLE, ".", 1);
            folder.references.remove(0);
        }

        let in_project = (start.is_some() && folder.text.starts_with('.'))
            .then(|| path::join(&deployment.folder, &folder.text));
        let resolved_path = match resolved_path {
            Some(resolved) if !starts_in_working_directory => Some(resolved),
            _ => in_project.as_deref(),
        };
        DiskLocation { start, ..self.locate_host_folder(folder, resolved_path) }
    }

    /// Locates a `folder` of the host, which resolves to `resolved_path` among the checked files.
    fn locate_host_folder(&self, folder: PartlyKnown, resolved_path: Option<&str>) -> DiskLocation<'m> {
        if let Some(text) = self.model.path_on_host(self.node, &folder.text, resolved_path) {
            return DiskLocation::on_machine(PartlyKnown { text, ..folder });
        }
        let resolved = resolved_path.unwrap_or(&folder.text);
        // Avoid `on_machine`, which treats /tmp as temporary: a checkout in /tmp says nothing about where the project runs.
        if folder.text.starts_with('.') {
            return DiskLocation {
                path_on_disk: normalise(resolved),
                ..DiskLocation::root_of(Disk::Machine, folder.references)
            };
        }
        DiskLocation::on_machine(PartlyKnown { text: resolved.to_owned(), ..folder })
    }

    /// Locates the named volume `key`. The container engine calls it `PROJECT_KEY`, unless the files give it a fixed name.
    fn locate_volume(&self, deployment: &'m Deployment, key: &Text) -> DiskLocation<'m> {
        let declared = deployment.volume(key);
        if let Some(device) = declared.and_then(|volume| volume.device.as_ref()) {
            if device.as_str() == "tmpfs" {
                return DiskLocation::in_container();
            }
            return self.locate_bind(deployment, device, None);
        }
        if let Some(fixed) = declared.and_then(|volume| volume.fixed_name.as_ref()) {
            let name = self.split_variables(fixed);
            return DiskLocation::root_of(Disk::Volume(name.text), name.references);
        }

        let (project, key) = (self.project_name(deployment), self.split_variables(key));
        let name = format!("{}_{}", project.text, key.text);
        DiskLocation::root_of(Disk::Volume(name), [project.references, key.references].concat())
    }

    /// Returns the name of the Compose project, with holes for the parts that are unknown.
    fn project_name(&self, deployment: &Deployment) -> PartlyKnown {
        if let Some(name) = self.model.likeliest_project_name(self.node) {
            return PartlyKnown::literal(name);
        }
        let Some(written) = &deployment.unknown_name else {
            return PartlyKnown { text: HOLE.to_string(), references: vec![String::new()] };
        };
        let name = self.split_variables(written);
        // Compose converts the name to lower case.
        PartlyKnown { text: name.text.to_lowercase(), ..name }
    }

    /// Locates `dir` through the `--volume` options of the container in which `docker exec` starts the node.
    fn locate_in_run_volumes(&self, dir: &PartlyKnown) -> Option<DiskLocation<'m>> {
        let mut mounts = Vec::new();
        for option in &self.node.run_volumes {
            let mut parts = option.slice().split(b':');
            if let (Some(source), Some(target)) = (parts.next(), parts.next()) {
                mounts.push((source, target.as_str()));
            }
        }
        mounts.retain(|(_, target)| is_at_or_below(&dir.text, target));

        let (source, target) = mounts.into_iter().max_by_key(|(_, target)| target.len())?;
        let text = dir.text.strip_prefix(target.trim_end_matches('/'))?.trim_start_matches('/').to_owned();
        let source = PartlyKnown::new(source, &self.model.hole_sources);
        // Docker treats a source without a slash as the name of a volume. A leading variable is assumed to hold a path.
        let location = if source.text.contains('/') || source.text.starts_with(HOLE) {
            DiskLocation::on_machine(source)
        } else {
            DiskLocation::root_of(Disk::Volume(source.text), source.references)
        };
        Some(location.join(PartlyKnown { text, references: dir.references.clone() }))
    }

    /// The folder of a pod's volume that is mounted at or above `path`.
    fn locate_in_pod(&self, pod: &Pod, path: &str) -> DiskLocation<'m> {
        let volume = pod.volume_at(path);
        let source = volume
            .and_then(|volume| volume.unknown_source.as_ref())
            .map(|source| self.split_variables(source));
        // An unknown source replaces the hole at the end of the name.
        let filled_in = |name: &str| match &source {
            Some(source) => {
                let text = format!("{}{}", name.strip_suffix(HOLE).unwrap_or(name), source.text);
                PartlyKnown { text, references: source.references.clone() }
            }
            None => with_unnamed_holes(name),
        };

        let location = match volume.map(|volume| &volume.backing) {
            Some(VolumeSource::Claim(name)) => {
                let name = filled_in(name);
                DiskLocation::root_of(Disk::Claim(name.text), name.references)
            }
            Some(VolumeSource::HostPath(folder)) => DiskLocation::on_machine(filled_in(folder)),
            Some(VolumeSource::Pod) | None if !pod.may_get_volumes => DiskLocation::in_container(),
            _ => DiskLocation::unknown(),
        };
        location.join(match volume.and_then(|volume| volume.unknown_folder.as_ref()) {
            Some(folder) => self.split_variables(folder),
            None => with_unnamed_holes(volume.map_or("", |volume| volume.folder.trim_matches('/'))),
        })
    }
}

/// Gives each hole in `text` an empty reference, because it is unknown what the hole stands for.
fn with_unnamed_holes(text: &str) -> PartlyKnown {
    PartlyKnown { text: text.to_owned(), references: vec![String::new(); text.matches(HOLE).count()] }
}

/// Whether another mount than `own_mount` may provide `path`, because the target of that mount, or the path itself, is partly unknown.
fn may_be_below_other_mount(process: &Process, own_mount: Option<&Mount>, path: &PartlyKnown) -> bool {
    let known_start = path.text.split_once(HOLE).map(|(start, _)| start);
    let mut others = process
        .mounts
        .iter()
        .filter(|mount| own_mount.is_none_or(|own_mount| !std::ptr::eq(own_mount, *mount)));
    others.any(|mount| {
        let may_follow_hole =
            own_mount.is_none() && known_start.is_some_and(|start| mount.path().starts_with(start));
        mount.target.slice().has_hole() || may_follow_hole
    })
}
