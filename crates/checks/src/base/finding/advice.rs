//! What to do about a finding. A rule says what, and `base/wording/` says how.

use std::borrow::Cow;

use super::task::{ApplyStep, ToolRun};
use kraftlint_model::deployments::health_check::CheckKind;
use kraftlint_model::storage::dirs::StorageDir;
use kraftlint_model::{Node, NodeRef};
use kraftlint_reading::container::Mount;

/// A part of a help.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Advice {
    /// Sentences that are true on every platform.
    Text(Cow<'static, str>),
    /// Lines to paste, after a text that says where.
    Lines(Vec<String>),
    /// Let other hosts reach a port of a node.
    OpenPort(PortToOpen),
    /// Give keys of a node other values.
    Set(NewValues),
    /// Put the data of a node on a disk that outlasts it.
    KeepDisk(KeepDisk),
    /// Change a health check or a probe.
    Probe(NewProbe),
    /// Do these in order. Each gets a number.
    Steps(Vec<Advice>),
    /// Run one of Kafka's tools, or change a topic. `KafkaTools::run` makes it.
    Run(Box<ToolRun>),
    /// Bring changed files into effect, on the platform of this node.
    Apply(NodeRef, ApplyStep),
    /// Several parts in a row.
    All(Vec<Advice>),
}

impl Advice {
    /// Lets the data in `dirs` last. `volume` is the mount that was meant for it.
    pub(crate) fn keep_disk(node: &Node, dirs: &[StorageDir<'_>], volume: Option<&Mount>) -> Advice {
        Advice::KeepDisk(KeepDisk::new(node, dirs, volume))
    }

    /// Appends it to `parts`, or each of its own parts.
    pub(crate) fn add_to(self, parts: &mut Vec<Advice>) {
        match self {
            Advice::All(own) => own.into_iter().for_each(|part| part.add_to(parts)),
            part => parts.push(part),
        }
    }

    /// This, followed by `next`.
    pub(crate) fn then(self, next: impl Into<Advice>) -> Advice {
        Advice::All(vec![self, next.into()])
    }
}

impl From<Cow<'static, str>> for Advice {
    fn from(text: Cow<'static, str>) -> Advice {
        Advice::Text(text)
    }
}

impl From<&'static str> for Advice {
    fn from(text: &'static str) -> Advice {
        Advice::Text(text.into())
    }
}

impl From<String> for Advice {
    fn from(text: String) -> Advice {
        Advice::Text(text.into())
    }
}

/// Directories whose data is to last.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct KeepDisk {
    pub(crate) node: NodeRef,
    /// Empty if they are unknown.
    pub(crate) dirs: Vec<String>,
    /// The path of the volume that was meant for them, if there is one.
    pub(crate) volume: Option<String>,
    /// The image has its programs at that path, so the volume cannot stay there.
    pub(crate) is_over_programs: bool,
}

impl KeepDisk {
    pub(crate) fn new(node: &Node, dirs: &[StorageDir<'_>], volume: Option<&Mount>) -> KeepDisk {
        KeepDisk {
            node: node.node_ref,
            dirs: dirs.iter().map(|dir| dir.path.to_owned()).collect(),
            volume: volume.map(|mount| mount.path().to_owned()),
            is_over_programs: false,
        }
    }
}

/// A change to one health check of a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct NewProbe {
    pub(crate) node: NodeRef,
    pub(crate) kind: CheckKind,
    pub(crate) change: ProbeChange,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum ProbeChange {
    /// Only see that a listener is open, if possible the one at `port`.
    OpenPort { port: Option<u16>, instead_of: OldTest },
    /// Give a variable another value for the program that it runs.
    Variable { assignment: String, program: String },
    /// Give it this many seconds.
    Timeout(u32),
}

/// What a health check does now.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum OldTest {
    Command,
    Request,
    OtherPort,
}

/// The values that a node should get. `SettingAssignments` makes them.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct NewValues {
    pub(crate) node: NodeRef,
    /// The start of the sentence, such as `On every broker,`. It may be empty.
    pub(crate) lead: String,
    /// Kafka's keys, with their values.
    pub(crate) values: Vec<(String, String)>,
    /// A value has a part that the user must fill in.
    pub(crate) has_blank: bool,
    pub(crate) moved_port: Option<MovedPort>,
}

impl NewValues {
    /// Does its lead address more nodes than its own, as `On every broker,` does?
    pub(crate) fn is_for_several(&self) -> bool {
        self.lead.contains("every ")
    }

    /// Does its lead address `other`, which is in the same cluster?
    pub(crate) fn is_for(&self, other: &Node) -> bool {
        self.lead.contains("every node")
            || self.lead.contains("every broker") && other.is_broker()
            || self.lead.contains("every controller") && other.is_controller()
    }
}

/// A port of a node that other hosts must reach.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct PortToOpen {
    pub(crate) node: NodeRef,
    pub(crate) host_port: u16,
    pub(crate) container_port: u16,
    /// The entry to write, if the container's port is already published in a way that does not work.
    pub(crate) replacement: Option<String>,
}

/// A published port that must lead to another port of the container.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct MovedPort {
    pub(crate) published: u16,
    pub(crate) from: u16,
    pub(crate) to: u16,
}
