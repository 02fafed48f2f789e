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
    ApplicationCode, ClientFeature, ForeignSetting, MisnamedVariable, NeighbourCode, OutgoingRequests,
    ScrapeTarget, SpringListener, UsedLibrary,
};
pub use clients::client::{Client, ClientKind, ProducerOutput, ToolInvocation, ToolRunner};
pub use clients::connector::Connector;
pub use clients::neighbour::{Neighbour, NeighbourConnection};
pub use clients::topic::{Topic, TopicFile};
pub use deployments::deployment::{Deployment, EnvEntry, Platform};
pub use deployments::entrypoint::ImageEntrypoint;
pub use deployments::host::{ConfigPathMismatch, Host, HostNumbering, Hosts, InitialClusterId};
pub use deployments::instance::{Endpoint, EndpointKind, Instance, Networking, Workload};
pub use deployments::probe::{Probe, ProbeAction};
pub use deployments::process::{BuildSource, ParsedCommands, Process, ProcessPhase};
pub use deployments::referenced_paths::{MissingFileFacts, ReferencedPaths};
pub use deployments::variant::{Variant, VariantKind, Variants};
pub use deployments::workflow::CI_STEPS_SERVICE;
pub use files::property_file::{PropertyFile, PropertyFileKind};
pub use kafka::jaas_file::JaasFile;
pub use kafka::listeners::{AdvertisedListener, InterBroker};
pub use kafka::login::{
    LoginModule, LoginRefusal, LoginResult, NodeCredentials, RejectedLoginPart, SaslLogin,
};
pub use kafka::meta_properties::MetaProperties;
pub use kafka::node::{Node, NodeCache};
pub use kafka::node_names::NodeNameParts;
pub use kafka::release_evidence::{ReleaseEvidence, ReleaseEvidenceKind};
pub use kafka::setting_lookup::SettingLookup;
pub use kubernetes::bitnami::{BitnamiRelease, ChartValue, MissingReleaseInput};
pub use kubernetes::charts::{ChartNotes, MisspeltValue};
pub use kubernetes::immutable_fields::{
    ClaimTemplate, ImmutableSpec, ObjectField, ObjectName, PoolStorage, PoolVolume,
};
pub use kubernetes::invalid::{FieldFlaw, InvalidField, InvalidObject};
pub use kubernetes::network_policy::{Labels, NetworkPolicy, NetworkPolicyPeer, NetworkPolicyRule};
pub use kubernetes::operator::{Operator, OperatorMember};
pub use kubernetes::pod::{MissingKey, Pod, PodCommand, StatefulSet};
pub use kubernetes::resources::KubernetesResources;
pub use kubernetes::service::{KubernetesService, ServiceLink, ServicePort};
pub use kubernetes::strimzi::{
    NodePool, StrimziClient, StrimziClientResource, StrimziCluster, StrimziConnector, StrimziListener,
    StrimziMirror, StrimziResources, StrimziWorker, TopicOrUser,
};
pub use kubernetes::topic::TopicResource;
pub use kubernetes::volume::{PodVolume, VolumeClaim, VolumeSource};
pub use model::{Cluster, ClusterGroup, Clusters, LoadedModel, Model, cluster_by_node, implicit_value};
pub use network::places::index::HostNameIndex;
pub use network::places::{HostPortTarget, ResolvedHost, is_loopback_only};
pub use network::stack::NetworkStack;
pub use scripts::encoding_problems::{InvisibleCharacter, ScriptEncodingProblem};
pub use scripts::files::{ComposeUpCall, KafkaDownload, ScriptFile, Scripts};
pub use table::{BootstrapRef, ClusterRef, DeploymentRef, NodeRef, ProcessRef, RowRef, Table};
pub use uncertainty::doubt_lookups::InDeployment;
pub use uncertainty::doubts::DoubtAspect;
pub use uncertainty::unread::{Excerpt, UnattributedSizeLimit, UnreadDeployment, UnreadKind};
