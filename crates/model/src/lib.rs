//! The model of the user's setup: deployments, nodes with their effective settings, clients, topics, and the clusters that they form.
//!
//! The package `load` builds a [`Model`], and the package `checks` reads it. This package only has data and lookups: it opens no file
//! and reports no findings. Start with [`Model`], [`Node`] and [`Cluster`].

pub mod clients;
pub mod compose;
pub mod deployments;
pub mod diff;
pub mod files;
pub mod kafka;
pub mod kubernetes;
pub mod mention;
mod model;
pub mod network;
pub mod scripts;
pub mod snapshots;
pub mod storage;
mod table;
pub mod uncertainty;

pub use clients::application::{
    Application, Feature, ForeignSetting, Misnamed, Outgoing, OwnCode, Scrape, SpringListener, UsedLibrary,
};
pub use clients::client::{Client, ClientKind, Output, Runner, Tool, Topic, TopicFile};
pub use clients::connector::Connector;
pub use clients::neighbour::{Link, Neighbour};
pub use deployments::deployment::{BuildSource, Deployment, EnvEntry, Parsed, Phase, Platform, Process};
pub use deployments::entrypoint::Entry;
pub use deployments::host::{FirstId, Host, Hosts, Numbering, OtherFile};
pub use deployments::instance::{Endpoint, EndpointKind, Instance, Networking, Workload};
pub use deployments::probe::{Action, Probe};
pub use deployments::referenced_paths::{Absent, Paths};
pub use deployments::variant::{Variant, VariantKind, Variants};
pub use deployments::workflow::STEPS;
pub use kafka::jaas_file::JaasFile;
pub use kafka::login::{Answer, Login, Misfit, Module, OwnLogin, Refusal};
pub use kafka::node::{AdvertisedListener, InterBroker, Known, Lookup, Meta, Node};
pub use kafka::node_names::Naming;
pub use kafka::release_evidence::{Evidence, Witness};
pub use kubernetes::bitnami::{BitnamiRelease, ChartValue, Lack};
pub use kubernetes::charts::{ChartNotes, MisspeltValue};
pub use kubernetes::fixed::{ClaimTemplate, Field, FixedSpec, ObjectName, PoolStorage, PoolVolume};
pub use kubernetes::invalid::{Flaw, InvalidField, InvalidObject};
pub use kubernetes::network_policy::{Labels, NetworkPolicy, Peer, Rule};
pub use kubernetes::operator::{Member, Operator};
pub use kubernetes::pod::{MissingKey, Pod, PodCommand, StatefulSet};
pub use kubernetes::resources::Resources;
pub use kubernetes::service::{Service, ServiceLink, ServicePort};
pub use kubernetes::strimzi::{
    Pool, Resource, Strimzi, StrimziClient, StrimziCluster, StrimziConnector, StrimziListener, StrimziMirror,
    StrimziWorker, TopicOrUser,
};
pub use kubernetes::topic::TopicResource;
pub use kubernetes::volume::{Backing, PodVolume, VolumeClaim};
pub use model::{Cluster, ClusterGroup, Clusters, Document, DocumentKind, Loaded, Model, cluster_of, given};
pub use network::places::index::Places;
pub use network::places::{Resolved, Through, is_local};
pub use network::stack::Stack;
pub use scripts::encoding_problems::{Invisible, Saved};
pub use scripts::files::{Download, ScriptFile, Scripts, Start};
pub use table::{BootstrapRef, ClusterRef, DeploymentRef, NodeRef, ProcessRef, Ref, Table};
pub use uncertainty::doubt_lookups::Deployed;
pub use uncertainty::doubts::Aspect;
pub use uncertainty::unread::{Excerpt, Form, LooseLimit, Unread};
