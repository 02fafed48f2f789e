//! Re-exports the types and helpers that most modules of the loader use.

pub(crate) use super::files::reader::Reader;
pub(crate) use kraftlint_knowledge::kafka::address;
pub(crate) use kraftlint_knowledge::kafka::setting::{KafkaSettings, Setting, SettingOrigin};
pub(crate) use kraftlint_knowledge::kafka::version::VersionSet;
pub(crate) use kraftlint_knowledge::script::{self, Command, Script};
pub(crate) use kraftlint_model::{Client, Deployment, Model, Neighbour, Node, NodeRef, Process, ProcessRef};
pub(crate) use kraftlint_reading::by_name;
pub(crate) use kraftlint_reading::container::{Mount, MountSource, Variable};
pub(crate) use kraftlint_reading::gap::{GapCause, InputGap};
pub(crate) use kraftlint_reading::hash::{HashMap, HashSet};
pub(crate) use kraftlint_reading::properties::Properties;
pub(crate) use kraftlint_reading::sort::{Groups, StableSort as _, distinct};
pub(crate) use kraftlint_reading::source::{Candidate, FileId, Files, Kind, Role, Sources, Span, path};
pub(crate) use kraftlint_reading::text::{Slice, Text};
pub(crate) use kraftlint_reading::words::{contains_any, ends_with_any, starts_with_any};
pub(crate) use kraftlint_reading::yaml::YamlTree;
