//! The fields of Kubernetes objects that cannot change once the object exists.
//!
//! Each value is normalized: defaults are filled in and mappings are sorted. A value is empty if it is not set, and a hole if a template or
//! a patch may decide it.

use kraftlint_reading::text::Text;

/// The identity of a Kubernetes object. With another name or namespace, it is another object.
#[derive(Debug, Clone)]
pub struct ObjectName {
    pub name: Text,
    /// The namespace, if the files determine it.
    pub namespace: Option<Text>,
}

impl ObjectName {
    /// Returns `true` if the files put the two objects into different namespaces. An object without a namespace may be in any.
    pub fn is_in_other_namespace_than(&self, other: &ObjectName) -> bool {
        self.namespace.as_ref().zip(other.namespace.as_ref()).is_some_and(|(a, b)| a.as_str() != b.as_str())
    }
}

/// A key of an object, with its value.
pub type ObjectField = (&'static str, Text);

/// The part of a StatefulSet that Kubernetes refuses to update, and what becomes of its claims.
#[derive(Debug)]
pub struct ImmutableSpec {
    /// The StatefulSet.
    pub object: ObjectName,
    /// The name of the first pod.
    pub first_pod: String,
    /// `selector`, `serviceName` and `podManagementPolicy`.
    /// If a patch or a template may set `whenScaled`, that field follows with an unknown value.
    pub fields: Vec<ObjectField>,
    /// `volumeClaimTemplates`, if their names are known.
    pub templates: Option<Vec<ClaimTemplate>>,
    /// `whenDeleted: Delete`: the claims are deleted with the StatefulSet.
    pub deletes_claims_with_set: bool,
    /// `whenScaled: Delete`: the claims of the removed pods are deleted when the StatefulSet is scaled down.
    pub deletes_claims_with_pods: bool,
}

/// An entry of `volumeClaimTemplates`.
#[derive(Debug)]
pub struct ClaimTemplate {
    /// The name of the template, which is the prefix of the names of its claims.
    pub name: Text,
    /// The requested size.
    pub size: Text,
    /// The remaining fields. Every template has the same keys here.
    pub fields: Vec<ObjectField>,
}

/// The `storage` section of a Strimzi node pool.
#[derive(Debug)]
pub struct PoolStorage {
    /// `jbod`, or the type of the only volume.
    pub kind: Text,
    pub volumes: Vec<PoolVolume>,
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
        // `false` sorts first, so a marked volume wins.
        self.volumes.iter().min_by_key(|volume| (volume.metadata.is_none(), volume.id))
    }
}

/// A volume that each node of a pool has.
#[derive(Debug)]
pub struct PoolVolume {
    /// `id`, if the storage has the type `jbod`.
    pub id: Option<u32>,
    pub size: Text,
    /// `type`, `class` and `selector`.
    pub fields: Vec<ObjectField>,
    /// Whether the volume has the type `persistent-claim`.
    pub is_persistent: bool,
    /// `deleteClaim`: the claims are deleted with the volume.
    pub deletes_claim: bool,
    /// The value of `kraftMetadata`.
    pub metadata: Option<Text>,
    /// The value that findings point at: the `id`, or else the `type`.
    pub anchor: Text,
}
