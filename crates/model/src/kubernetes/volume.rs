//! What is mounted in the Kafka container of a pod.

use reading::text::Text;

/// A volume that is mounted in a pod's container.
#[derive(Debug)]
pub struct PodVolume {
    /// Where it is mounted.
    pub target: Text,
    /// `subPath`: only a folder of the volume is mounted.
    pub is_part: bool,
    /// The claim for a disk behind it, which survives the pod.
    pub claim: Option<VolumeClaim>,
    /// The folder of the machine behind it, if Kubernetes creates that when it is missing.
    pub new_folder: Option<Text>,
    /// It is a ConfigMap or a Secret, which is always read-only.
    pub is_config: bool,
}

impl PodVolume {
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
