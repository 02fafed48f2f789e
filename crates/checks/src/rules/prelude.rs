//! What nearly every check needs.

pub(super) use super::{Context, OneCluster, OneDeployment, OneFile, OneNode, Sink, WholeRun, join_names};
pub(super) use crate::diagnostic::{Code, Diagnostic, Effect, Fix, RefusedBy, Safety, Severity};
pub(super) use knowledge::image::Family;
pub(super) use knowledge::kafka::catalog::{self, Scope};
pub(super) use knowledge::kafka::listener::Listener;
pub(super) use knowledge::kafka::setting::{Origin, Setting};
pub(super) use knowledge::kafka::version::VersionSet;
pub(super) use knowledge::kafka::{address, list};
pub(super) use model::{
    Aspect, Client, ClientKind, Cluster, Connector, Deployment, Lookup, Model, Neighbour, Node, Process,
    ProcessRef, Resolved, Stack,
};
pub(super) use reading::container::{Mount, MountSource, Variable};
pub(super) use reading::hash::{HashMap, HashSet};
pub(super) use reading::source::{FileId, Span, path};
pub(super) use reading::text::{Slice, Text};
