//! Follows each data directory of a node through its mounts to the disk that holds it.

use super::container_backing::DirectoryBacking;
use super::dirs::{PartlyKnownDir, dirs_including_relative, non_blank_setting, partly_known_dirs};
use super::disks::{DataDir, Disk, PathStart};
use super::mounts::is_at_or_below;
use super::partly_known::{PartlyKnown, WORKING_DIRECTORY, normalise, with_variable_names};
use crate::compose::project_name::{NameSource, WorkingDirectory};
use crate::deployments::deployment::{Deployment, Platform, Process};
use crate::kafka::node::Node;
use crate::kubernetes::pod::Pod;
use crate::kubernetes::volume::VolumeSource;
use crate::model::Model;
use kraftlint_reading::container::{Mount, MountKind, MountSource};
use kraftlint_reading::source::path;
use kraftlint_reading::text::{HOLE, Text};

/// A folder on a disk. The fields mean the same as in [`DataDir`].
struct Location<'m> {
    disk: Disk,
    inside: String,
    references: Vec<String>,
    start: Option<PathStart<'m>>,
}

impl<'m> Location<'m> {
    fn root_of(disk: Disk, references: Vec<String>) -> Location<'m> {
        Location { disk, inside: String::new(), references, start: None }
    }

    fn unknown() -> Location<'m> {
        Location::root_of(Disk::Unknown, Vec::new())
    }

    fn in_container() -> Location<'m> {
        Location::root_of(Disk::Temporary, Vec::new())
    }

    fn on_machine(folder: PartlyKnown) -> Location<'m> {
        let disk = if is_at_or_below(&folder.text, "/tmp") { Disk::Temporary } else { Disk::Machine };
        Location { inside: normalise(&folder.text), ..Location::root_of(disk, folder.references) }
    }

    /// Whether the location is unknown or inside a container, so that no path on a disk is recorded for it.
    fn has_no_path(&self) -> bool {
        self.disk == Disk::Unknown || (self.disk == Disk::Temporary && self.inside.is_empty())
    }

    /// The location of `folder` below this one. A location without a path is returned unchanged.
    fn join(mut self, folder: PartlyKnown) -> Location<'m> {
        if self.has_no_path() || folder.text.is_empty() {
            return self;
        }
        self.inside = normalise(&path::child(&self.inside, &folder.text));
        self.references.extend(folder.references);
        if self.disk == Disk::Machine && is_at_or_below(&self.inside, "/tmp") {
            self.disk = Disk::Temporary;
        }
        self
    }
}

fn known(text: impl Into<String>) -> PartlyKnown {
    PartlyKnown { text: text.into(), references: Vec::new() }
}

impl Model {
    /// The data directories of a node, with `metadata.log.dir` left out if it is one of `log.dirs`. Empty if one of their paths is
    /// unknown.
    pub fn data_dirs<'m>(&'m self, node: &'m Node) -> Vec<DataDir<'m>> {
        let mut dirs = dirs_including_relative(node).unwrap_or_default();
        let sets_metadata_dir = non_blank_setting(node, "metadata.log.dir").is_some();
        let metadata_dir = if sets_metadata_dir { dirs.pop() } else { None };
        // Without `metadata.log.dir`, the metadata log is in the first of `log.dirs`.
        let metadata_path =
            if node.is_kraft() { metadata_dir.as_ref().or(dirs.first()).map(|dir| dir.path) } else { None };

        let log_dir_count = dirs.len();
        dirs.extend(metadata_dir.filter(|metadata| dirs.iter().all(|dir| dir.path != metadata.path)));
        let located = dirs.into_iter().enumerate().map(|(index, dir)| DataDir {
            set: dir.set,
            has_partitions: index < log_dir_count,
            has_metadata: metadata_path == Some(dir.path),
            ..self.dir_at(node, dir.path)
        });
        located.collect()
    }

    /// A part of a data location, with the names of its unknown variables in place of its holes.
    pub fn spell_out(&self, value: &Text) -> String {
        let PartlyKnown { text, references } = PartlyKnown::new(value.slice(), &self.hole_sources);
        with_variable_names(&text, &references)
    }

    /// Whether the node certainly has data on a persistent disk.
    pub fn keeps_data(&self, node: &Node) -> bool {
        match &node.member {
            Some(member) => member.keeps_data,
            None => self.data_dirs(node).iter().any(DataDir::lasts),
        }
    }

    /// The directories that a node sets, if their paths contain unknown variables. They can be compared with those of another
    /// revision, but no command can name them, so [`Model::data_dirs`] leaves them out.
    pub fn dirs_with_variables<'m>(&'m self, node: &'m Node) -> Vec<DataDir<'m>> {
        let mut dirs = Vec::new();
        for PartlyKnownDir { written, has_partitions } in partly_known_dirs(node) {
            let path = match written.known() {
                // A property file has `${DATA}/kafka`, which a script fills in.
                Some(template) => PartlyKnown::parse(template),
                None => PartlyKnown::new(written, &self.hole_sources),
            };
            let dir = locate_dir(self, node, written.as_str().trim_end_matches('/'), path);
            dirs.push(DataDir { set: Some(written.span()), has_partitions, ..dir });
        }
        dirs
    }

    /// The directory that a node would have at `path`.
    pub fn dir_at<'m>(&'m self, node: &Node, path: &'m str) -> DataDir<'m> {
        locate_dir(self, node, path, known(path))
    }

    /// The host path of the relative mount source `written`, if a script shows where the project runs. `found` is the path that the
    /// source resolves to among the checked files.
    pub fn path_on_host(&self, node: &Node, written: &str, found: Option<&str>) -> Option<String> {
        let site = self.project_name(node)?.site.as_ref()?;
        // In an included Compose file, relative paths start in the folder of that file.
        let starts_in_project = found? == path::join(&self.deployment_of(node.process)?.folder, written);
        (written.starts_with('.') && starts_in_project && !site.folder.contains(HOLE))
            .then(|| path::join(&site.folder, written))
    }

    /// Whether `dir` is in a volume whose name depends on a project name that kraftlint has guessed.
    pub fn has_guessed_name(&self, node: &Node, dir: &DataDir<'_>) -> bool {
        let (Disk::Volume(name), Some(MountSource::Volume(key)), Some(project)) =
            (&dir.disk, dir.mount.map(|mount| &mount.source), self.project_name(node))
        else {
            return false;
        };
        let Some(deployment) = self.deployment_of(node.process) else { return false };
        // `name: shop-${STAGE}` is partly unknown, but it is not a guess.
        if project.source == NameSource::Stated
            && deployment.unknown_name.is_some()
            && !project.may_be_replaced
        {
            return false;
        }
        if deployment.volume(key).is_some_and(|volume| volume.fixed_name.is_some()) {
            project.is_guessed_in(name)
        } else {
            project.is_guess()
        }
    }
}

/// Locates one directory of `node`. `written` is its path in the settings, and `path` is that path with its variables split out.
fn locate_dir<'m>(model: &'m Model, node: &Node, written: &'m str, path: PartlyKnown) -> DataDir<'m> {
    let mount = model.process_of(node).and_then(|process| process.mount_at(written));
    let mut location = Locator { model, node }.locate(written, &path, mount);
    if location.has_no_path() {
        location.references = path.references;
    }
    let Location { disk, inside, references, start } = location;
    DataDir {
        path: written,
        disk,
        inside,
        references,
        start,
        may_be_in_other_project: model.project_name(node).is_some_and(|name| name.may_be_replaced),
        mount,
        set: None,
        has_partitions: false,
        has_metadata: false,
    }
}

/// Finds the disks behind the directories of one node.
struct Locator<'m, 'n> {
    model: &'m Model,
    node: &'n Node,
}

impl<'m> Locator<'m, '_> {
    fn read(&self, value: &Text) -> PartlyKnown {
        PartlyKnown::new(value.slice(), &self.model.hole_sources)
    }

    fn locate(&self, written: &str, path: &PartlyKnown, mount: Option<&Mount>) -> Location<'m> {
        let Locator { model, node } = *self;
        let Some((process, deployment)) = model.process_of(node).zip(model.deployment_of(node.process))
        else {
            if node.run_volumes.is_empty() {
                return Location::on_machine(path.clone());
            }
            return self.in_run_volumes(path).unwrap_or_else(Location::unknown);
        };
        if deployment.is_workflow() {
            return Location::in_container();
        }
        if matches!(deployment.platform, Platform::Dockerfile)
            || may_be_below_other_mount(process, mount, path)
        {
            return Location::unknown();
        }
        let Some(below_mount) = self.below_mount(path, mount) else { return Location::unknown() };

        // Some runtimes ignore the volumes that an image declares, so a claim above one may have the data.
        if deployment.is_kubernetes() {
            return model
                .pod(node)
                .map_or_else(Location::unknown, |pod| self.in_pod(pod, written))
                .join(below_mount);
        }
        self.in_mount(deployment, node.keeper(process, written), mount).join(below_mount)
    }

    /// Locates the source of a container's `mount`, outside Kubernetes.
    fn in_mount(
        &self,
        deployment: &'m Deployment,
        backing: DirectoryBacking,
        mount: Option<&Mount>,
    ) -> Location<'m> {
        match (backing, mount.map(|mount| (&mount.source, mount.kind))) {
            (_, Some((MountSource::Named(_), _) | (MountSource::Other, MountKind::Volume(None)))) => {
                Location::unknown()
            }
            (DirectoryBacking::Other, Some((MountSource::Variable(source), _))) => {
                self.in_bind(deployment, source, None)
            }
            (DirectoryBacking::Named, Some((MountSource::Volume(key), _))) => self.in_volume(deployment, key),
            (DirectoryBacking::Named, Some((MountSource::Bind(source, found), _))) => {
                self.in_bind(deployment, source, found.as_deref())
            }
            _ => Location::in_container(),
        }
    }

    /// The part of `path` below the target of its mount. `None` if the two start with different variables.
    fn below_mount(&self, path: &PartlyKnown, mount: Option<&Mount>) -> Option<PartlyKnown> {
        let target = mount.map(|mount| self.read(&mount.target)).unwrap_or_default();
        let text = path.text.strip_prefix(target.text.trim_end_matches('/'))?.trim_matches('/').to_owned();
        let references = path.references.strip_prefix(target.references.as_slice())?.to_vec();
        Some(PartlyKnown { text, references })
    }

    /// Locates the host folder that a container mounts. `found` is the path that `source` resolves to among the checked files.
    fn in_bind(&self, deployment: &'m Deployment, source: &Text, found: Option<&str>) -> Location<'m> {
        let written = source.as_str();
        // Outside Windows, `.\data` is not the same folder as `./data`.
        if let Some(found) = found.filter(|_| written.contains('\\') && !written.starts_with('/')) {
            return Location::on_machine(known(format!(".\\{}", found.replace('/', "\\"))));
        }

        let mut folder = self.read(source);
        let starts_in_working_directory = folder.text.starts_with(HOLE)
            && folder.references.first().is_some_and(|first| first == WORKING_DIRECTORY);
        let is_compose = matches!(deployment.platform, Platform::Compose);
        let start =
            (is_compose && (starts_in_working_directory || written.starts_with('.'))).then_some(PathStart {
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

        let in_project = start
            .filter(|_| folder.text.starts_with('.'))
            .map(|_| path::join(&deployment.folder, &folder.text));
        let found = found.filter(|_| !starts_in_working_directory).or(in_project.as_deref());
        Location { start, ..self.on_host(folder, found) }
    }

    /// Locates a `folder` of the host, which resolves to `found` among the checked files.
    fn on_host(&self, folder: PartlyKnown, found: Option<&str>) -> Location<'m> {
        if let Some(text) = self.model.path_on_host(self.node, &folder.text, found) {
            return Location::on_machine(PartlyKnown { text, ..folder });
        }
        let resolved = found.unwrap_or(&folder.text);
        // Avoid `on_machine`, which treats /tmp as temporary: a checkout in /tmp says nothing about where the project runs.
        if folder.text.starts_with('.') {
            return Location {
                inside: normalise(resolved),
                ..Location::root_of(Disk::Machine, folder.references)
            };
        }
        Location::on_machine(PartlyKnown { text: resolved.to_owned(), ..folder })
    }

    /// Locates the named volume `key`. The container engine calls it `PROJECT_KEY`, unless the files give it a fixed name.
    fn in_volume(&self, deployment: &'m Deployment, key: &Text) -> Location<'m> {
        let declared = deployment.volume(key);
        if let Some(device) = declared.and_then(|volume| volume.device.as_ref()) {
            if device.as_str() == "tmpfs" {
                return Location::in_container();
            }
            return self.in_bind(deployment, device, None);
        }
        if let Some(fixed) = declared.and_then(|volume| volume.fixed_name.as_ref()) {
            let name = self.read(fixed);
            return Location::root_of(Disk::Volume(name.text), name.references);
        }

        let (project, key) = (self.project_name(deployment), self.read(key));
        let name = format!("{}_{}", project.text, key.text);
        Location::root_of(Disk::Volume(name), [project.references, key.references].concat())
    }

    fn project_name(&self, deployment: &Deployment) -> PartlyKnown {
        if let Some(name) = self.model.likeliest_project_name(self.node) {
            return known(name);
        }
        let Some(written) = &deployment.unknown_name else {
            return PartlyKnown { text: HOLE.to_string(), references: vec![String::new()] };
        };
        let name = self.read(written);
        // Compose converts the name to lower case.
        PartlyKnown { text: name.text.to_lowercase(), ..name }
    }

    /// Locates `dir` through the `--volume` options of the container in which `docker exec` starts the node.
    fn in_run_volumes(&self, dir: &PartlyKnown) -> Option<Location<'m>> {
        let mut mounts = Vec::new();
        for option in &self.node.run_volumes {
            let mut parts = option.slice().split(b':');
            mounts.extend(parts.next().zip(parts.next().map(|target| target.as_str())));
        }
        mounts.retain(|(_, target)| is_at_or_below(&dir.text, target));

        let (source, target) = mounts.into_iter().max_by_key(|(_, target)| target.len())?;
        let text = dir.text.strip_prefix(target.trim_end_matches('/'))?.trim_start_matches('/').to_owned();
        let source = PartlyKnown::new(source, &self.model.hole_sources);
        let location = if source.text.contains('/') || source.text.starts_with(HOLE) {
            Location::on_machine(source)
        } else {
            Location::root_of(Disk::Volume(source.text), source.references)
        };
        Some(location.join(PartlyKnown { text, references: dir.references.clone() }))
    }

    /// The folder of a pod's volume that is mounted at or above `path`.
    fn in_pod(&self, pod: &Pod, path: &str) -> Location<'m> {
        let volume = pod.volume_at(path);
        let source = volume.and_then(|volume| volume.unknown_source.as_ref()).map(|source| self.read(source));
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
                Location::root_of(Disk::Claim(name.text), name.references)
            }
            Some(VolumeSource::Machine(folder)) => Location::on_machine(filled_in(folder)),
            Some(VolumeSource::Pod) | None if !pod.may_get_volumes => Location::in_container(),
            _ => Location::unknown(),
        };
        location.join(match volume.and_then(|volume| volume.unknown_folder.as_ref()) {
            Some(folder) => self.read(folder),
            None => with_unnamed_holes(volume.map_or("", |volume| volume.folder.trim_matches('/'))),
        })
    }
}

/// Gives each hole in `text` an empty reference, because it is unknown what the hole stands for.
fn with_unnamed_holes(text: &str) -> PartlyKnown {
    PartlyKnown { text: text.to_owned(), references: vec![String::new(); text.matches(HOLE).count()] }
}

/// Whether another mount than `own` may provide `path`, because the target of that mount, or the path itself, is partly unknown.
fn may_be_below_other_mount(process: &Process, own: Option<&Mount>, path: &PartlyKnown) -> bool {
    let known_start = path.text.split_once(HOLE).map(|(start, _)| start);
    let mut others = process.mounts.iter().filter(|mount| own.is_none_or(|own| !std::ptr::eq(own, *mount)));
    others.any(|mount| {
        let may_follow_hole =
            own.is_none() && known_start.is_some_and(|start| mount.path().starts_with(start));
        mount.target.slice().has_hole() || may_follow_hole
    })
}

impl Deployment {
    /// Describes the volume or host folder that a container mounts, such as `the volume shop_data`. `None` if it is unknown.
    // RENAME describe_mount_source
    pub fn behind_mount(&self, mount: &Mount) -> Option<String> {
        let on_machine = |folder: &str| Some(format!("{} on the host", path::normalise(folder)));
        let key = match &mount.source {
            MountSource::Volume(key) if key.known().is_some() => key,
            MountSource::Bind(written, found) => {
                return on_machine(found.as_deref().unwrap_or(written.known()?));
            }
            _ => return None,
        };
        let declared = self.volume(key);
        if let Some(device) = declared.and_then(|volume| volume.device.as_ref()) {
            return on_machine(if device.as_str() == "tmpfs" { "" } else { device.as_str() });
        }
        Some(match (declared.and_then(|volume| volume.fixed_name.as_ref()), &self.name) {
            (Some(fixed), _) => format!("the volume {fixed}"),
            (None, Some(project)) => format!("the volume {project}_{key}"),
            (None, None) => format!("the volume {HOLE}_{key}"),
        })
    }
}
