//! What nearly every check needs.

pub(super) use super::changes::view::OneChange;
pub(super) use super::engine::context::{Context, OneCluster, OneDeployment, OneFile, OneNode, WholeRun};
pub(super) use super::engine::refusal::refusal;
pub(super) use crate::diagnostic::{Code, Edit, Effect, Fix, RefusedBy, Safety, Severity};
pub(super) use crate::english::{count, join_names};
pub(super) use crate::finding::task::{Apply, Task, Tools};
pub(super) use crate::finding::{Advice, Finding, Sink};
pub(super) use knowledge::image::reference::Reference;
pub(super) use knowledge::image::{Facts, Family};
pub(super) use knowledge::kafka::catalog::{self, Scope};
pub(super) use knowledge::kafka::listener::Listener;
pub(super) use knowledge::kafka::setting::{KafkaSettings, Origin, Setting};
pub(super) use knowledge::kafka::version::VersionSet;
pub(super) use knowledge::kafka::voter::Voter;
pub(super) use knowledge::kafka::{address, list};
pub(super) use knowledge::script::{Command, Script};
pub(super) use model::connections::Connection;
pub(super) use model::{
    AdvertisedListener, Aspect, Client, ClientKind, Cluster, ClusterRef, Connector, Deployment,
    DeploymentRef, Lookup, Model, Neighbour, Node, NodeRef, Process, ProcessRef, Resolved, Stack, Through,
    image_facts,
};
pub(super) use reading::container::{Mount, MountSource, Port, Variable, Words};
pub(super) use reading::hash::{HashMap, HashSet};
pub(super) use reading::sort::{Groups, Order as _, distinct};
pub(super) use reading::source::{FileId, Span, path};
pub(super) use reading::text::{HOLE, Holes, Slice, Text};
