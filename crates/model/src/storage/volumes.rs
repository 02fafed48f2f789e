//! What is mounted in a container and what is behind it, in one form for pods and other containers.

use super::mounts::providing_mount;
use crate::deployments::deployment::Deployment;
use crate::kafka::node::Node;
use crate::kubernetes::volume::{PodVolume, VolumeSource};
use crate::model::Model;
use kraftlint_reading::container::{Mount, MountSource};
use kraftlint_reading::source::path;
use kraftlint_reading::text::{HOLE, Holes as _, Text};

/// A volume, claim or host folder that is mounted in the container of a node.
#[derive(Debug, Clone, Copy)]
pub struct NodeVolume<'m> {
    /// The path in the container.
    pub target: &'m Text,
    /// The name of the volume or claim, or the host folder, if known. Within one deployment, the same name means the same files.
    pub source: Option<&'m str>,
    /// The type of the volume's file system, if the files name one.
    pub file_system: Option<&'m Text>,
    pub is_read_only: bool,
    /// Whether a new volume is filled with the files that the image has at `target`. Other mounts hide those files.
    pub is_filled_from_image: bool,
}

impl<'m> NodeVolume<'m> {
    /// The path in the container, without a trailing slash.
    pub fn path(&self) -> &'m str {
        self.target.as_str().trim_end_matches('/')
    }

    fn from_mount(deployment: &'m Deployment, mount: &'m Mount) -> NodeVolume<'m> {
        let (source, declared) = match &mount.source {
            MountSource::Bind(_, Some(folder)) => (Some(folder.trim_end_matches('/')), None),
            MountSource::Volume(key) => (key.known_str(), deployment.volume(key)),
            _ => (None, None),
        };
        NodeVolume {
            target: &mount.target,
            source,
            file_system: declared.and_then(|volume| volume.file_system.as_ref()),
            is_read_only: mount.read_only,
            is_filled_from_image: matches!(mount.source, MountSource::Volume(_) | MountSource::Anonymous),
        }
    }

    fn from_pod_volume(volume: &'m PodVolume) -> NodeVolume<'m> {
        let source = match &volume.backing {
            VolumeSource::Claim(name) if !name.has_hole() && !volume.has_sub_path => Some(name.as_str()),
            _ => None,
        };
        NodeVolume {
            target: &volume.target,
            source,
            file_system: None,
            is_read_only: volume.is_read_only || (volume.is_config && !volume.has_sub_path),
            is_filled_from_image: false,
        }
    }
}

/// The volumes of a node; none if it has no container.
fn volumes<'m>(model: &'m Model, node: &Node) -> Vec<NodeVolume<'m>> {
    if let Some(pod) = model.pod(node) {
        return pod.volumes.iter().map(NodeVolume::from_pod_volume).collect();
    }
    let (Some(deployment), Some(process)) = (model.deployment_of(node.process), model.process_of(node))
    else {
        return Vec::new();
    };
    process.mounts.iter().map(|mount| NodeVolume::from_mount(deployment, mount)).collect()
}

impl Model {
    /// The volume of a node that provides `path`.
    pub fn volume_at(&self, node: &Node, path: &str) -> Option<NodeVolume<'_>> {
        providing_mount(&volumes(self, node), path, |volume| volume.target).copied()
    }

    /// Whether another node of the deployment mounts the volume that provides `path`.
    pub fn is_volume_shared(&self, node: &Node, path: &str) -> bool {
        let source = self.volume_at(node, path).and_then(|volume| volume.source);
        let (Some(source), Some(at)) = (source, node.process) else { return false };

        let others = self.nodes_of(at.deployment).filter(|other| *other != node);
        others.flat_map(|other| volumes(self, other)).any(|volume| volume.source == Some(source))
    }
}

impl Deployment {
    /// Describes the volume or host folder that a container mounts, such as `the volume shop_data`. `None` if it is unknown.
    pub fn describe_mount_source(&self, mount: &Mount) -> Option<String> {
        let on_machine = |folder: &str| Some(format!("{} on the host", path::normalise(folder)));
        let key = match &mount.source {
            MountSource::Volume(key) if key.known_str().is_some() => key,
            MountSource::Bind(written, resolved_path) => {
                return on_machine(resolved_path.as_deref().unwrap_or(written.known_str()?));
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
