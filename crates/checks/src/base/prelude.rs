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
pub(crate) use kraftlint_knowledge::image::reference::Reference;
pub(crate) use kraftlint_knowledge::image::{Facts, Family};
pub(crate) use kraftlint_knowledge::kafka::catalog::{self, Scope};
pub(crate) use kraftlint_knowledge::kafka::listener::Listener;
pub(crate) use kraftlint_knowledge::kafka::setting::{KafkaSettings, Origin, Setting};
pub(crate) use kraftlint_knowledge::kafka::version::VersionSet;
pub(crate) use kraftlint_knowledge::kafka::voter::Voter;
pub(crate) use kraftlint_knowledge::kafka::{address, list};
pub(crate) use kraftlint_knowledge::script::{Command, Script};
pub(crate) use kraftlint_model::mention::mention;
pub(crate) use kraftlint_model::network::connections::Connection;
pub(crate) use kraftlint_model::{
    AdvertisedListener, Aspect, Client, ClientKind, Cluster, ClusterRef, Connector, Deployment,
    DeploymentRef, Lookup, Model, Neighbour, Node, NodeRef, Process, ProcessRef, Resolved, Stack, Through,
};
pub(crate) use kraftlint_reading::by_name;
pub(crate) use kraftlint_reading::container::{Mount, MountSource, Port, Variable, Words};
pub(crate) use kraftlint_reading::hash::{HashMap, HashSet};
pub(crate) use kraftlint_reading::sort::{Groups, Order as _, distinct};
pub(crate) use kraftlint_reading::source::{FileId, Span, path};
pub(crate) use kraftlint_reading::text::{HOLE, Holes, Slice, Text};
pub(crate) use kraftlint_reading::words::{contains_any, ends_with_any, starts_with_any};
