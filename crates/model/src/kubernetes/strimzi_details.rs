//! The settings for individual brokers and volumes in the listeners and node pools of a Strimzi cluster.

use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// The settings for individual brokers and volumes of one cluster. What a template or a patch may change is left out.
#[derive(Debug, Default)]
pub struct StrimziDetails {
    pub listeners: Vec<ListenerHosts>,
    /// The first missing storage field of each pool.
    pub missing_storage_fields: Vec<MissingStorageField>,
    /// Whether the cluster has the annotation without which a cluster with ZooKeeper ignores its pools.
    pub enables_pools: bool,
    /// The pools that do not become part of the cluster, although it has no controllers or no brokers without them.
    pub omitted_pools: Vec<OmittedPool>,
}

/// A node pool that is in the files, but does not become a part of its cluster.
#[derive(Debug)]
pub struct OmittedPool {
    /// The name of the pool.
    pub name: Text,
    /// What the files lack.
    pub reason: OmittedPoolReason,
}

/// Why a cluster does not get a pool.
#[derive(Debug)]
pub enum OmittedPoolReason {
    /// The pool has no label `strimzi.io/cluster`.
    MissingLabel,
    /// The kustomization that lists the cluster does not list the pool.
    NotInKustomization {
        /// The entry that `resources` lacks.
        path: String,
        /// The entry for the file of the cluster.
        after: Text,
    },
}

/// The `configuration` of a listener.
#[derive(Debug)]
pub struct ListenerHosts {
    /// The port of the listener.
    pub port: u16,
    /// Whether `bootstrap.host` is set.
    pub has_bootstrap: bool,
    /// Whether `hostTemplate` is set.
    pub has_template: bool,
    /// The items of `brokers`.
    pub brokers: Vec<BrokerEntry>,
}

/// An item of `configuration.brokers` in a listener.
#[derive(Debug)]
pub struct BrokerEntry {
    /// The node id.
    pub id: i32,
    /// The node id as it is written.
    pub written: Text,
    /// Whether `host` is set.
    pub has_host: bool,
}

/// A field that the storage of a pool needs, and does not have.
#[derive(Debug)]
pub struct MissingStorageField {
    /// The name of the pool.
    pub pool: Text,
    /// The `type` of the storage or the volume.
    pub place: Span,
    pub field: StorageField,
}

/// The fields that Strimzi needs, although its schema does not.
#[derive(Debug, Clone, Copy)]
pub enum StorageField {
    /// `volumes`, for the type `jbod`.
    Volumes,
    /// The `id` of a volume in `jbod` storage.
    Id,
    /// The `size` of a claim.
    Size,
}
