//! What nearly every check needs.

pub(crate) use super::changes::view::OneChange;
pub(crate) use super::context::{Context, OneCluster, OneDeployment, OneFile, OneNode, WholeRun};
pub(crate) use super::finding::refusal::refusal;
pub(crate) use crate::base::diagnostic::gap::GapKind;
pub(crate) use crate::base::diagnostic::traits::{FoundingCheck, Harm};
pub(crate) use crate::base::diagnostic::{
    Code, Edit, Effect, Fix, ProgramOption, RefusedBy, Safety, Severity, VariableUse,
};
pub(crate) use crate::base::english::{caller_of, count, join_names, join_nodes, size};
pub(crate) use crate::base::finding::task::{Apply, Task, Tools};
pub(crate) use crate::base::finding::{Advice, Caution, Damage, Finding, Sink};
pub(crate) use knowledge::image::reference::Reference;
pub(crate) use knowledge::image::{Facts, Family};
pub(crate) use knowledge::kafka::catalog::{self, Scope};
pub(crate) use knowledge::kafka::listener::Listener;
pub(crate) use knowledge::kafka::setting::{KafkaSettings, Origin, Setting};
pub(crate) use knowledge::kafka::version::VersionSet;
pub(crate) use knowledge::kafka::voter::Voter;
pub(crate) use knowledge::kafka::{address, list};
pub(crate) use knowledge::script::{Command, Script};
pub(crate) use model::connections::Connection;
pub(crate) use model::mention::mention;
pub(crate) use model::{
    AdvertisedListener, Aspect, Client, ClientKind, Cluster, ClusterRef, Connector, Deployment,
    DeploymentRef, Lookup, Model, Neighbour, Node, NodeRef, Process, ProcessRef, Resolved, Stack, Through,
};
pub(crate) use reading::by_name;
pub(crate) use reading::container::{Mount, MountSource, Port, Variable, Words};
pub(crate) use reading::hash::{HashMap, HashSet};
pub(crate) use reading::sort::{Groups, Order as _, distinct};
pub(crate) use reading::source::{FileId, Span, path};
pub(crate) use reading::text::{HOLE, Holes, Slice, Text};
pub(crate) use reading::words::{contains_any, ends_with_any, starts_with_any};
