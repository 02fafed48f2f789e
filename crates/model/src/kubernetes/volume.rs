//! What is mounted in the Kafka container of a pod.

use kraftlint_reading::text::Text;

/// A volume that is mounted in a pod's container.
#[derive(Debug)]
pub struct PodVolume {
    /// Its name in the pod.
    pub name: Text,
    /// Where it is mounted.
    pub target: Text,
    /// What keeps its files.
    pub backing: VolumeSource,
    /// Its `claimName` or `hostPath.path` as one hole, if a template fills that in.
    pub unknown_source: Option<Text>,
    /// The folder of the volume that is mounted; empty for all of it.
    pub folder: String,
    /// Its `subPath` as one hole, if a template fills that in.
    pub unknown_folder: Option<Text>,
    /// `subPath`: only a folder of the volume is mounted.
    pub is_part: bool,
    /// The claim for a disk behind it, which survives the pod.
    pub claim: Option<VolumeClaim>,
    /// The name of its `PersistentVolumeClaim`, if that is an object in the files.
    pub claim_object: Option<Text>,
    /// The folder of the machine behind it, if Kubernetes creates that when it is missing.
    pub new_folder: Option<Text>,
    /// It is a ConfigMap or a Secret, which is always read-only.
    pub is_config: bool,
    /// It is mounted with `readOnly`.
    pub is_read_only: bool,
}

/// What keeps the files of a volume. A name may have holes.
#[derive(Debug, PartialEq, Eq)]
pub enum VolumeSource {
    /// A claim, as `name` or `namespace/name`. If one instance stands for all pods, it is that of the first.
    Claim(String),
    /// `hostPath`: this folder of the machine.
    Machine(String),
    /// The pod itself, as with an `emptyDir`.
    Pod,
    /// Something else, such as a file server.
    Other,
}

impl PodVolume {
    /// Where it is mounted, without a slash at the end.
    pub fn path(&self) -> &str {
        self.target.as_str().trim_end_matches('/')
    }

    /// Its storage class, if the files name one.
    pub fn class(&self) -> Option<&str> {
        Some(self.claim.as_ref()?.class.as_ref()?.as_str())
    }
}

/// A `PersistentVolumeClaim`.
#[derive(Debug, Default)]
pub struct VolumeClaim {
    /// `storageClassName`, if it is in the manifests.
    pub class: Option<Text>,
    /// That class has no provisioner, so somebody prepares its volumes by hand.
    pub is_by_hand: bool,
}
