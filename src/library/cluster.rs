//! Nodes with their effective settings, clients, topics, and which of them belong together.
//!
//! New programs should not start with this module, but with [`lint`](crate::lint).

pub use engine::cluster::{
    Absent, Action, AdvertisedListener, Answer, Application, Aspect, Backing, BitnamiRelease, BootstrapRef,
    ChartValue, Claim, ClaimTemplate, Client, ClientKind, Cluster, ClusterGroup, ClusterId, ClusterRef,
    Clusters, Connector, Deployed, Deployment, DeploymentRef, Document, DocumentKind, Doubt, Download,
    Endpoint, EndpointKind, Entry, EnvEntry, Evidence, Feature, Field, FixedSpec, Flaw, ForeignSetting, Form,
    Host, IdSource, IdValue, Instance, InterBroker, InvalidField, InvalidObject, Invisible, JaasFile,
    KafkaSettings, Known, Labels, Lack, Link, Loaded, Login, Lookup, Managed, Member, Meta, Misfit, Misnamed,
    MissingId, MissingKey, Model, Module, Naming, Neighbour, NetworkPolicy, Networking, Node, NodeRef,
    ObjectName, Operated, OperatedClient, OperatedConnector, OperatedListener, OperatedMirror,
    OperatedWorker, Operator, Origin, Outgoing, OwnCode, OwnLogin, POD_LABELS, Parsed, Paths, Peer, Phase,
    Places, Platform, Pod, PodCommand, PodVolume, Pool, PoolStorage, PoolVolume, Probe, Process, ProcessRef,
    ProjectRef, Ref, Refusal, Resolved, Resource, Resources, Rule, Runner, STEPS, Saved, Scrape, ScriptFile,
    Scripts, Service, ServiceLink, ServicePort, ServiceRef, Setting, SpringListener, Stack, Start,
    StatefulSet, Strimzi, StrimziClient, StrimziCluster, StrimziConnector, StrimziListener, StrimziMirror,
    StrimziWorker, Table, Through, Tool, Topic, TopicOrUser, Unread, Unseen, UsedLibrary, VolumeClaim,
    Witness, Workload, cluster_of, gap, given, has_own_clients, is_dropped, is_local, load, may_be_proxy,
    names_host, start_scripts,
};

// The names of earlier releases.
pub use engine::cluster::{AdvertisedListener as Told, KafkaSettings as Settings};

/// The same nodes and clusters in two revisions of the files.
pub mod change {
    pub use engine::cluster::change::{ClusterChange, NodeChange, Side, compare};
}

/// Who connects to whom, and where the brokers send them.
pub mod connections {
    pub use engine::cluster::connections::{Answer, Connection, Onward, Place, Route, of, of_setting};
}

/// Recognises, from the paths, copies of one host's files for other hosts.
pub mod copies {
    pub use reading::by_name::{MACHINES, for_two_hosts, names_host, patterns};
}

/// The values that programs really run with, and how they differ between two models.
pub mod effective {
    pub use engine::cluster::effective::{Change, Entry, Program, Value, changes, pairs, programs};
}

/// The note that says how a file was used, or why it was not.
pub mod file_note {
    pub use engine::cluster::file_note::FileNote;
}

/// The usual layout of folders: which files belong together.
pub mod folders {
    pub use reading::by_name::{home, is_for_tests, is_test};
}

/// Where a node keeps its data: its directories, the mounts over them, and the disks behind those.
pub mod storage {

    /// The directories in which a node stores its data.
    pub mod dirs {
        pub use engine::cluster::storage::dirs::{Dir, dirs, log_dirs_setting};
    }

    /// The disks behind the directories of a node.
    pub mod disks {
        pub use engine::cluster::storage::disks::{DataDir, Disk};
    }

    /// What keeps a directory of a container: a volume, the image or the container itself.
    pub mod keeper {
        pub use engine::cluster::storage::keeper::{Keeper, image_volume, keeper, may_keep_data};
    }

    /// Which mount of a process covers a path.
    pub mod mounts {
        pub use engine::cluster::storage::mounts::{has_unknown_mount, is_at_or_below, mount};
    }
}
