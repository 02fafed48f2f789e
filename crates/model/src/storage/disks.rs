//! The disks behind the directories of a node. They outlast its settings, so they say which node it is.

use std::fmt;

use super::dirs::with_relative;
use super::keeper::{Keeper, keeper};
use super::mounts::{has_unknown_mount, is_at_or_below};
use crate::deployment::{Deployment, Platform};
use crate::kubernetes::pod::Pod;
use crate::kubernetes::volume::Backing;
use crate::node::Node;
use crate::project_name::ProjectName;
use crate::tables::Model;
use reading::container::{Mount, MountSource};
use reading::source::{Span, path};
use reading::text::{HOLE, Text};

/// What keeps files. A name may have holes.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Disk {
    /// A volume of the container engine, by its real name.
    Volume(String),
    /// A claim of Kubernetes, as `name` or `namespace/name`.
    Claim(String),
    /// The file system of the machine.
    Machine,
    /// Nothing: the files go with their container, or are in `/tmp`.
    Temporary,
    /// The files do not say.
    Unknown,
}

impl Disk {
    fn key_in_unknown_project(&self) -> Option<&str> {
        let Disk::Volume(name) = self else { return None };
        name.strip_prefix(HOLE)?.strip_prefix('_').filter(|key| !key.contains(HOLE))
    }

    /// A claim without a namespace is in whichever one it is applied to.
    fn may_be(&self, other: &Disk) -> bool {
        let (Disk::Claim(one), Disk::Claim(other)) = (self, other) else { return false };
        path::file_name(one) == other || path::file_name(other) == one
    }
}

/// A directory of a node, and where it really is.
#[derive(Debug, Clone)]
pub struct DataDir<'m> {
    /// Its path, as Kafka sees it.
    pub path: &'m str,
    /// What keeps it.
    pub disk: Disk,
    /// Its path on that disk; empty for the top of a volume.
    pub inside: String,
    /// The mount that leads there.
    pub mount: Option<&'m Mount>,
    /// Where the files set its path, if they do.
    pub set: Option<Span>,
    /// It is one of `log.dirs`.
    pub has_partitions: bool,
    /// The metadata log is there: it is `metadata.log.dir`, or else the first of `log.dirs`.
    pub has_metadata: bool,
}

impl DataDir<'_> {
    /// Do its files certainly outlast a restart?
    pub fn lasts(&self) -> bool {
        !matches!(self.disk, Disk::Temporary | Disk::Unknown)
    }

    /// The same, or is it in `/tmp` of a machine? That is only emptied now and then.
    pub fn may_last(&self) -> bool {
        self.lasts() || (self.disk == Disk::Temporary && !self.inside.is_empty())
    }

    /// Do both lead to the same files, on one machine? `None` if that is unknown.
    pub fn is_same(&self, other: &DataDir<'_>) -> Option<bool> {
        let is_open = |dir: &DataDir<'_>| dir.disk == Disk::Unknown || dir.to_string().contains(HOLE);
        if self.may_last() && (&self.disk, &self.inside) == (&other.disk, &other.inside) {
            return Some(true);
        }
        if self.inside == other.inside && self.disk.may_be(&other.disk) {
            return None;
        }
        if self.may_lead_to(other) || other.may_lead_to(self) {
            return None;
        }
        if self.is_elsewhere_in_any_project(other) || self.has_other_volume_name(other) {
            return Some(false);
        }
        (!is_open(self) && !is_open(other)).then_some(false)
    }

    /// `data` is `/opt/kafka/data` if Kafka starts in `/opt/kafka`.
    fn may_lead_to(&self, other: &DataDir<'_>) -> bool {
        let end = self.inside.trim_start_matches("../");
        let is_end =
            end.is_empty() || other.inside.strip_suffix(end).is_some_and(|start| start.ends_with('/'));
        !self.path.starts_with('/') && other.path.starts_with('/') && is_end
    }

    /// `data-$n` is not `data`, whatever `n` is.
    fn has_other_volume_name(&self, other: &DataDir<'_>) -> bool {
        let (Disk::Volume(own), Disk::Volume(theirs)) = (&self.disk, &other.disk) else { return false };
        match (own.split_once(HOLE), theirs.split_once(HOLE)) {
            (Some((start, _)), None) => !theirs.starts_with(start),
            (None, Some((start, _))) => !own.starts_with(start),
            _ => false,
        }
    }

    /// Are these other volumes, or other folders of one, whatever the unknown name of their project is?
    fn is_elsewhere_in_any_project(&self, other: &DataDir<'_>) -> bool {
        let (Some(own), Some(theirs)) =
            (self.disk.key_in_unknown_project(), other.disk.key_in_unknown_project())
        else {
            return false;
        };
        own != theirs || self.inside != other.inside
    }

    /// Its path below its mount.
    pub fn below_mount(&self) -> &str {
        let target = self.mount.map_or("", Mount::path);
        self.path.strip_prefix(target).unwrap_or(self.path).trim_start_matches('/')
    }
}

/// `the folder logs of the volume shop_data`
impl fmt::Display for DataDir<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (kind, name) = match &self.disk {
            Disk::Volume(name) => ("volume", name),
            Disk::Claim(name) => ("claim", name),
            _ if self.may_last() && (self.mount.is_some() || self.inside != path::normalise(self.path)) => {
                return write!(f, "{} on the host", self.inside);
            }
            Disk::Machine | Disk::Temporary | Disk::Unknown => return f.write_str(self.path),
        };
        match self.inside.as_str() {
            "" => write!(f, "the {kind} {name}"),
            inside => write!(f, "the folder {inside} of the {kind} {name}"),
        }
    }
}

impl Model {
    /// The data directories of a node, without duplicates. Empty if they are unknown.
    pub fn data_dirs<'m>(&'m self, node: &'m Node) -> Vec<DataDir<'m>> {
        let mut all = with_relative(node).unwrap_or_default();
        let has_own =
            node.settings.get("metadata.log.dir").is_some_and(|s| !s.value.as_str().trim().is_empty());
        let own = if has_own { all.pop() } else { None };
        let metadata = if node.is_kraft() { own.as_ref().or(all.first()).map(|dir| dir.path) } else { None };

        let partitions = all.len();
        all.extend(own.filter(|own| all.iter().all(|dir| dir.path != own.path)));
        let located = all.into_iter().enumerate().map(|(at, dir)| DataDir {
            set: dir.set,
            has_partitions: at < partitions,
            has_metadata: metadata == Some(dir.path),
            ..dir_at(self, node, dir.path)
        });
        located.collect()
    }

    /// Whether the node certainly has data on a persistent disk.
    pub fn keeps_data(&self, node: &Node) -> bool {
        match &node.member {
            Some(member) => member.keeps_data,
            None => self.data_dirs(node).iter().any(DataDir::lasts),
        }
    }

    fn locate(&self, node: &Node, dir: &DataDir<'_>) -> (Disk, String) {
        let nowhere = |disk| (disk, String::new());
        let Some((process, deployment)) = self.process_of(node).zip(self.deployment_of(node.process)) else {
            return if node.run_volumes.is_empty() {
                on_machine(dir.path)
            } else {
                in_toolbox(node, dir.path).unwrap_or(nowhere(Disk::Unknown))
            };
        };
        let inside = dir.below_mount();
        match (keeper(node, process, dir.path), dir.mount.map(|mount| &mount.source)) {
            _ if deployment.is_workflow() => nowhere(Disk::Temporary),
            _ if has_unknown_mount(process) || matches!(deployment.platform, Platform::Dockerfile) => {
                nowhere(Disk::Unknown)
            }
            // Some runtimes ignore the volumes that an image declares, so a claim above one may have the data.
            _ if deployment.is_kubernetes() => {
                self.pod(node).map_or(nowhere(Disk::Unknown), |pod| in_pod(pod, dir))
            }
            (_, Some(MountSource::Named(_))) => nowhere(Disk::Unknown),
            (Keeper::Named, Some(MountSource::Volume(key))) => {
                in_volume(deployment, ProjectName::likeliest(self, node), key, inside)
            }
            // Outside Windows, this is another folder than the same path with slashes.
            (Keeper::Named, Some(MountSource::Bind(written, Some(found))))
                if written.as_str().contains('\\') && !written.as_str().starts_with('/') =>
            {
                on_machine(&path::join(&format!(".\\{}", found.replace('/', "\\")), inside))
            }
            (Keeper::Named, Some(MountSource::Bind(written, found))) => {
                let (written, found) = (written.as_str(), found.as_deref());
                match on_host(self, node, written, found) {
                    Some(folder) => on_machine(&path::join(&folder, inside)),
                    // A checkout in /tmp says nothing about the folder in which the project runs.
                    None if written.starts_with('.') => {
                        (Disk::Machine, path::normalise(&path::join(found.unwrap_or(written), inside)))
                    }
                    None => on_machine(&path::join(found.unwrap_or(written), inside)),
                }
            }
            _ => nowhere(Disk::Temporary),
        }
    }
}

/// The directory that a node would have at `path`.
pub fn dir_at<'m>(model: &'m Model, node: &Node, path: &'m str) -> DataDir<'m> {
    let mut dir = DataDir {
        path,
        disk: Disk::Unknown,
        inside: String::new(),
        mount: model.process_of(node).and_then(|process| process.mount_at(path)),
        set: None,
        has_partitions: false,
        has_metadata: false,
    };
    (dir.disk, dir.inside) = model.locate(node, &dir);
    dir
}

/// Where a relative mount leads on the host, if a script shows that. Among the checked files, it leads to `found`.
pub fn on_host(model: &Model, node: &Node, written: &str, found: Option<&str>) -> Option<String> {
    let site = ProjectName::of(model, node)?.site.as_ref()?;
    // An included file has its own folder.
    let starts_in_project = found? == path::join(&model.deployment_of(node.process)?.folder, written);
    (written.starts_with('.') && starts_in_project && !site.folder.contains(HOLE))
        .then(|| path::join(&site.folder, written))
}

/// Is `dir` in a volume that is named after a project whose name is a guess?
pub fn has_guessed_name(model: &Model, node: &Node, dir: &DataDir<'_>) -> bool {
    let (Disk::Volume(name), Some(MountSource::Volume(key)), Some(project)) =
        (&dir.disk, dir.mount.map(|mount| &mount.source), ProjectName::of(model, node))
    else {
        return false;
    };
    let declared = model.deployment_of(node.process).and_then(|deployment| deployment.volume(key));
    if declared.is_some_and(|volume| volume.fixed_name.is_some()) {
        project.is_guessed_in(name)
    } else {
        project.is_guess()
    }
}

/// The volume or host folder that a container mounts, in the words of a message. `None` if it is unknown.
pub fn behind_mount(deployment: &Deployment, mount: &Mount) -> Option<String> {
    let (disk, folder) = match &mount.source {
        MountSource::Volume(key) if key.known().is_some() => {
            in_volume(deployment, deployment.name.as_deref(), key, "")
        }
        MountSource::Bind(written, found) => on_machine(found.as_deref().unwrap_or(written.known()?)),
        _ => return None,
    };
    match disk {
        Disk::Volume(name) => Some(format!("the volume {name}")),
        _ => Some(format!("{folder} on the host")),
    }
}

fn on_machine(folder: &str) -> (Disk, String) {
    (if is_at_or_below(folder, "/tmp") { Disk::Temporary } else { Disk::Machine }, path::normalise(folder))
}

/// For a node that `docker exec` starts: where the `-v` of its container put a directory.
fn in_toolbox(node: &Node, dir: &str) -> Option<(Disk, String)> {
    let mut mounts = Vec::new();
    for option in &node.run_volumes {
        let mut parts = option.as_str().split(':');
        mounts.extend(parts.next().zip(parts.next()));
    }
    mounts.retain(|(_, target)| is_at_or_below(dir, target));

    let (source, target) = mounts.into_iter().max_by_key(|(_, target)| target.len())?;
    let inside = dir.strip_prefix(target.trim_end_matches('/'))?.trim_start_matches('/');
    if source.contains('/') || source.starts_with(HOLE) {
        return Some(on_machine(&path::join(source, inside)));
    }
    Some((Disk::Volume(source.to_owned()), inside.to_owned()))
}

fn in_pod(pod: &Pod, dir: &DataDir<'_>) -> (Disk, String) {
    let volume = pod.volume_at(dir.path);
    let parts = [volume.map_or("", |volume| &volume.folder), dir.below_mount()];
    let parts = parts.iter().flat_map(|part| part.split('/')).filter(|part| !["", "."].contains(part));
    let inside = Vec::from_iter(parts).join("/");
    match volume.map(|volume| &volume.backing) {
        Some(Backing::Claim(name)) => (Disk::Claim(name.clone()), inside),
        Some(Backing::Machine(folder)) => on_machine(&path::join(folder, &inside)),
        Some(Backing::Pod) | None if !pod.may_get_volumes => (Disk::Temporary, String::new()),
        _ => (Disk::Unknown, String::new()),
    }
}

/// The engine knows a volume by the name that the files fix, or else by its key behind the name of the project.
fn in_volume(deployment: &Deployment, project: Option<&str>, key: &Text, inside: &str) -> (Disk, String) {
    let declared = deployment.volume(key);
    if let Some(device) = declared.and_then(|volume| volume.device.as_ref()) {
        let is_memory = device.as_str() == "tmpfs";
        return if is_memory {
            (Disk::Temporary, String::new())
        } else {
            on_machine(&path::join(device.as_str(), inside))
        };
    }
    let name = match (declared.and_then(|volume| volume.fixed_name.as_ref()), project) {
        (Some(fixed), _) => fixed.to_string(),
        (None, Some(project)) => format!("{project}_{key}"),
        (None, None) => format!("{HOLE}_{key}"),
    };
    (Disk::Volume(name), inside.to_owned())
}
