//! The model of the user's setup: deployments, nodes with their effective settings, clients, topics, and the clusters that they form.
//!
//! The package `load` builds a [`Model`], and the package `checks` reads it. This package only has data and lookups: it opens no file
//! and reports no findings. Start with [`Model`], [`Node`] and [`Cluster`].

pub mod admission;
mod application;
pub mod applied;
mod built_from;
pub mod caveats;
pub mod change;
mod client;
mod command_origin;
pub mod commands;
pub mod compose;
pub mod connections;
mod connector;
mod container_files;
pub mod deletions;
pub mod deploy;
pub mod deployer;
mod deployment;
pub mod doubts;
mod dynamic;
pub mod effective;
mod entry;
pub mod file_note;
pub mod finished;
pub mod firewall;
pub mod folders;
pub mod guessed_joins;
pub mod handlers;
pub mod handling;
pub mod health;
pub mod homes;
mod host;
mod in_doubt;
pub mod inputs;
mod instance;
mod jaas_file;
mod kubernetes;
pub mod launch;
pub mod links;
mod login;
mod machine;
pub mod mention;
mod misplaced_limit;
mod naming;
mod neighbour;
mod node;
mod pairing;
mod paths;
mod place;
mod probe;
mod processes;
pub mod project_name;
pub mod quorum;
mod release;
mod saved;
pub mod scripted;
mod scripts;
pub mod selection;
mod siblings;
pub mod size_limits;
pub mod slip;
mod spread;
mod stack;
pub mod stage;
pub mod start_environment;
pub mod started;
pub mod state;
pub mod storage;
pub mod strimzi_details;
pub mod subject;
pub mod swarm;
mod table;
mod tables;
pub mod unfollowed;
pub mod unknown_variable;
mod unread;
mod unread_files;
pub mod unused_files;
mod variant;
mod witness;
mod workflow;
mod written;

pub use application::{
    Application, Feature, ForeignSetting, Misnamed, Outgoing, OwnCode, Scrape, SpringListener, UsedLibrary,
};
pub use client::{Client, ClientKind, Output, Runner, Tool, Topic, TopicFile};
pub use connector::Connector;
pub use deployment::{BuildSource, Deployment, EnvEntry, Parsed, Phase, Platform, Process};
pub use doubts::Aspect;
pub use entry::Entry;
pub use host::{FirstId, Host, Hosts, Numbering, OtherFile};
pub use in_doubt::Deployed;
pub use instance::{Endpoint, EndpointKind, Instance, Networking, Workload};
pub use jaas_file::JaasFile;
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
pub use login::{Answer, Login, Misfit, Module, OwnLogin, Refusal};
pub use naming::Naming;
pub use neighbour::{Link, Neighbour};
pub use node::{AdvertisedListener, InterBroker, Known, Lookup, Meta, Node};
pub use paths::{Absent, Paths};
pub use place::index::Places;
pub use place::{Resolved, Through, is_local};
pub use probe::{Action, Probe};
pub use saved::{Invisible, Saved};
pub use scripts::{Download, ScriptFile, Scripts, Start};
pub use stack::Stack;
pub use table::{BootstrapRef, ClusterRef, DeploymentRef, NodeRef, ProcessRef, Ref, Table};
pub use tables::{
    Cluster, ClusterGroup, Clusters, Document, DocumentKind, Loaded, Model, cluster_of, gap, given,
};
pub use unread::{Excerpt, Form, LooseLimit, Unread};
pub use variant::{Variant, VariantKind, Variants};
pub use witness::{Evidence, Witness};
pub use workflow::STEPS;
