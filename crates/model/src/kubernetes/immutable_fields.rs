//! What cannot change once an object exists.
//!
//! Each value is in one form, with defaults filled in and mappings sorted. It is empty if it is not set, and a hole if a template or a
//! patch may decide it.

use kraftlint_reading::text::Text;

/// What an object is known by. With another name or namespace, it is another object.
#[derive(Debug, Clone)]
pub struct ObjectName {
    /// Its name.
    pub name: Text,
    /// Its namespace, if the files decide it.
    pub namespace: Option<Text>,
}

impl ObjectName {
    /// Do the files put the two into different namespaces? Without one, an object is wherever it is applied.
    pub fn is_apart_from(&self, other: &ObjectName) -> bool {
        self.namespace.as_ref().zip(other.namespace.as_ref()).is_some_and(|(a, b)| a.as_str() != b.as_str())
    }
}

/// A key of an object, with its value.
pub type ObjectField = (&'static str, Text);

/// The part of a StatefulSet that Kubernetes refuses to update, and what becomes of its claims.
#[derive(Debug)]
pub struct FixedSpec {
    /// The StatefulSet.
    pub object: ObjectName,
    /// The name of its first pod.
    pub first_pod: String,
    /// `selector`, `serviceName` and `podManagementPolicy`.
    /// If a patch or a template may set `whenScaled`, it comes last, with an unknown value.
    pub fields: Vec<ObjectField>,
    /// `volumeClaimTemplates`, if their names are known.
    pub templates: Option<Vec<ClaimTemplate>>,
    /// `whenDeleted: Delete`: the claims of these templates go with the StatefulSet.
    pub deletes_claims_with_set: bool,
    /// `whenScaled: Delete`: they go with the pods that it no longer has.
    pub deletes_claims_with_pods: bool,
}

/// An entry of `volumeClaimTemplates`.
#[derive(Debug)]
pub struct ClaimTemplate {
    /// Its name, with which those of its claims begin.
    pub name: Text,
    /// The size that it requests.
    pub size: Text,
    /// Its other keys, always the same ones.
    pub fields: Vec<ObjectField>,
}

/// `storage` of a node pool of Strimzi.
#[derive(Debug)]
pub struct PoolStorage {
    /// `jbod`, or the type of its only volume.
    pub kind: Text,
    /// Its volumes.
    pub volumes: Vec<PoolVolume>,
}

/// A volume that each node of a pool has.
#[derive(Debug)]
pub struct PoolVolume {
    /// Its `id`, if the storage has the type `jbod`.
    pub id: Option<u32>,
    /// Its `size`.
    pub size: Text,
    /// `type`, `class` and `selector`.
    pub fields: Vec<ObjectField>,
    /// It has the type `persistent-claim`.
    pub is_persistent: bool,
    /// `deleteClaim`: its claims are deleted with it.
    pub deletes_claim: bool,
    /// The value of `kraftMetadata`.
    pub metadata: Option<Text>,
    /// Where it is defined: its `id`, or else its `type`.
    pub anchor: Text,
}

impl PoolStorage {
    /// The volumes that outlast the pods.
    pub fn claims(&self) -> impl Iterator<Item = &PoolVolume> {
        self.volumes.iter().filter(|volume| volume.is_persistent)
    }

    /// The volume with this id.
    pub fn volume(&self, id: Option<u32>) -> Option<&PoolVolume> {
        self.volumes.iter().find(|volume| volume.id == id)
    }

    /// The volume with the metadata log: the one that is marked, or else the one with the lowest id.
    pub fn metadata_volume(&self) -> Option<&PoolVolume> {
        self.volumes.iter().min_by_key(|volume| (volume.metadata.is_none(), volume.id))
    }
}
