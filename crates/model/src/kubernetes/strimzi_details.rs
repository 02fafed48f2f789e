//! The settings for individual brokers and volumes in the listeners and node pools of a Strimzi cluster.

use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// Those of one cluster. What a template or a patch may change is left out.
#[derive(Debug, Default)]
pub struct StrimziDetails {
    /// One for each listener.
    pub listeners: Vec<ListenerHosts>,
    /// The first of each pool.
    pub storage_gaps: Vec<StorageGap>,
    /// It has the annotation without which a cluster with ZooKeeper ignores its pools.
    pub enables_pools: bool,
    /// The pools without which the cluster has no controllers or no brokers, and that it does not get.
    pub lost_pools: Vec<LostPool>,
}

/// A node pool that is in the files, but does not become a part of its cluster.
#[derive(Debug)]
pub struct LostPool {
    /// The name of the pool.
    pub name: Text,
    /// What the files lack.
    pub omission: OmittedPoolReason,
}

/// Why a cluster does not get a pool.
#[derive(Debug)]
pub enum OmittedPoolReason {
    /// The pool has no label `strimzi.io/cluster`.
    Label,
    /// The kustomization that lists the cluster does not list the pool.
    Resource {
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
    /// It has `bootstrap.host`.
    pub has_bootstrap: bool,
    /// It has `hostTemplate`.
    pub has_template: bool,
    /// The items of `brokers`.
    pub brokers: Vec<BrokerEntry>,
}

/// What a listener has for one broker.
#[derive(Debug)]
pub struct BrokerEntry {
    /// The node id.
    pub id: i32,
    /// The same, as written.
    pub written: Text,
    /// It has `host`.
    pub has_host: bool,
}

/// A field that the storage of a pool needs, and does not have.
#[derive(Debug)]
pub struct StorageGap {
    /// The name of the pool.
    pub pool: Text,
    /// The `type` of the storage or the volume.
    pub place: Span,
    /// What it lacks.
    pub field: StorageField,
}

/// The fields that Strimzi needs, although its schema does not.
#[derive(Debug, Clone, Copy)]
pub enum StorageField {
    /// `volumes`, for the type `jbod`.
    Volumes,
    /// The `id` of one of these.
    Id,
    /// The `size` of a claim.
    Size,
}
