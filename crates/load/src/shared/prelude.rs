//! What nearly every reader needs.

pub(crate) use super::reader::Reader;
pub(crate) use knowledge::kafka::address;
pub(crate) use knowledge::kafka::setting::{KafkaSettings, Origin, Setting};
pub(crate) use knowledge::kafka::version::VersionSet;
pub(crate) use knowledge::script::{self, Command, Script};
pub(crate) use model::{Client, Deployment, Model, Neighbour, Node, NodeRef, Process, ProcessRef};
pub(crate) use reading::by_name;
pub(crate) use reading::container::{Mount, MountSource, Variable};
pub(crate) use reading::gap::{Gap, GapCause};
pub(crate) use reading::hash::{HashMap, HashSet};
pub(crate) use reading::properties::Properties;
pub(crate) use reading::sort::{Groups, Order as _, distinct};
pub(crate) use reading::source::{Candidate, FileId, Files, Kind, Role, Sources, Span, path};
pub(crate) use reading::text::{Slice, Text};
pub(crate) use reading::words::{contains_any, ends_with_any, starts_with_any};
pub(crate) use reading::yaml::Tree;
