//! What is mounted in the Kafka container of a pod.

use kraftlint_reading::text::Text;

/// A volume that is mounted in a pod's container.
#[derive(Debug)]
pub struct PodVolume {
    /// The name of the volume in the pod.
    pub name: Text,
    /// The mount path.
    pub target: Text,
    pub backing: VolumeSource,
    /// The `claimName` or `hostPath.path` as a single hole, if a template fills it in.
    pub unknown_source: Option<Text>,
    /// The subfolder of the volume that is mounted; empty for the whole volume.
    pub folder: String,
    /// The `subPath` as a single hole, if a template fills it in.
    pub unknown_folder: Option<Text>,
    /// `subPath`: only a folder of the volume is mounted.
    pub has_sub_path: bool,
    /// The claim for the disk behind the volume, which outlives the pod.
    pub claim: Option<VolumeClaim>,
    /// The name of the `PersistentVolumeClaim`, if that is an object in the files.
    pub claim_object: Option<Text>,
    /// The host folder behind the volume, if Kubernetes creates it when it is missing.
    pub new_folder: Option<Text>,
    /// Whether the volume is a ConfigMap or a Secret, which is always read-only.
    pub is_config: bool,
    /// Whether the volume is mounted with `readOnly`.
    pub is_read_only: bool,
}

impl PodVolume {
    /// The mount path, without a trailing slash.
    pub fn path(&self) -> &str {
        self.target.as_str().trim_end_matches('/')
    }

    /// The storage class, if the files name one.
    pub fn class(&self) -> Option<&str> {
        Some(self.claim.as_ref()?.class.as_ref()?.as_str())
    }
}

/// Where the files of a volume are stored. A name may have holes.
#[derive(Debug, PartialEq, Eq)]
pub enum VolumeSource {
    /// A claim, as `name` or `namespace/name`. If one instance stands for all pods, this is the claim of the first pod.
    Claim(String),
    /// `hostPath`: this folder of the machine.
    HostPath(String),
    /// The pod itself, as with an `emptyDir`.
    Pod,
    /// Something else, such as a file server.
    Other,
}

/// A `PersistentVolumeClaim`.
#[derive(Debug, Default)]
pub struct VolumeClaim {
    /// `storageClassName`, if it is in the manifests.
    pub class: Option<Text>,
    /// Whether the storage class has no provisioner, so that its volumes are prepared by hand.
    pub is_provisioned_by_hand: bool,
}
