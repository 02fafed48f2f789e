//! The parts of a container that every platform has: variables, ports, mounts and commands.

use crate::source::{Span, path};
use crate::text::Text;

/// One variable of a container.
#[derive(Debug, Clone)]
pub struct Variable {
    /// Its name.
    pub name: Text,
    /// Its value; `None` for a null entry that no `.env` fills. The variable is then not set in the container,
    /// and the image's default is removed.
    pub value: Option<Text>,
    /// True when an `env_file` set it, false for `environment`.
    pub from_file: bool,
    /// True for a list entry (`- K=V`): quotes are then part of the value, and repeating a name is allowed.
    pub listed: bool,
    /// The complete values that it overrides, nearest first.
    pub overrides: Vec<Span>,
}

impl Variable {
    /// One that is set once, in the file that defines the container.
    pub fn new(name: Text, value: Option<Text>) -> Variable {
        Variable { name, value, from_file: false, listed: false, overrides: Vec::new() }
    }
}

/// An option of a container that no rule judges. It is kept to compare two revisions, or to word a help.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct OtherOption {
    /// `ulimits.nofile.soft` or `--cpus`. The items of a list all have the same.
    pub name: String,
    /// Its value.
    pub value: Text,
    /// The path of the file that the value names, if the container gets its content.
    pub file: Option<String>,
}

/// The name of an [`OtherOption`] starts with this if it only says how something is written.
pub const FORM_OF: &str = "form of ";

/// The name of an [`OtherOption`] that names an env file. The container only gets the variables, so a plan does not compare it.
pub const VARIABLES_FROM: &str = "variables from";

/// The option for an env file whose path is `written` in `folder`.
pub fn env_file_option(written: &Text, folder: &str) -> OtherOption {
    let file = written.known().map(|known| crate::source::path::join(folder, known));
    OtherOption { file, ..OtherOption::new(VARIABLES_FROM, written.clone()) }
}

impl OtherOption {
    /// One that names no file.
    pub fn new(name: impl Into<String>, value: Text) -> OtherOption {
        OtherOption { name: name.into(), value, file: None }
    }
}

/// A range of ports, both ends included.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PortRange {
    /// The first port.
    pub start: u16,
    /// The last port.
    pub end: u16,
}

/// One entry of `ports`.
#[derive(Debug, Clone)]
pub struct PortMapping {
    /// The whole entry.
    pub text: Text,
    /// Host address, when one is named.
    pub host_ip: Option<String>,
    /// There may be a host address, but it is unknown.
    pub host_ip_unknown: bool,
    /// The port on the host; `None` or 0 if the engine chooses one, `None` if it is unknown. A range as long as
    /// that of `target` is mapped one to one; a range for a single target means any one of its ports.
    pub published: Option<PortRange>,
    /// There is a port on the host, but it is unknown.
    pub published_unknown: bool,
    /// Port in the container. An entry with a range of up to 65 ports has become one entry for each.
    pub target: PortRange,
    /// `tcp` unless named.
    pub protocol: String,
    /// What only the long form can express.
    pub long: Option<Box<LongPort>>,
}

/// What the long form of a port says, unchecked as Compose leaves it.
#[derive(Debug, Clone)]
pub struct LongPort {
    /// `target`, though it may be no port.
    pub target: i64,
    /// `published` as it is written.
    pub published: Option<Text>,
    /// `mode`.
    pub mode: Option<Text>,
}

/// Something mounted into a container.
#[derive(Debug, Clone)]
pub struct Mount {
    /// Path in the container, as written.
    pub target: Text,
    /// What is mounted.
    pub source: MountSource,
    /// Which field the mount is from, and its type.
    pub kind: MountKind,
    /// The container cannot write to it.
    pub read_only: bool,
}

/// Types of mounts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MountKind {
    /// An entry of `configs`.
    Config,
    /// An entry of `tmpfs`.
    Tmpfs,
    /// An entry of `volumes` of this type; `None` when the type is not known.
    Volume(Option<&'static str>),
}

/// What is mounted.
#[derive(Debug, Clone)]
pub enum MountSource {
    /// A path on the host: as written, and relative to the working directory if it is known.
    Bind(Text, Option<String>),
    /// A named volume.
    Volume(Text),
    /// A volume without a name.
    Anonymous,
    /// The source of another type of volume: an image or a pipe.
    Named(Text),
    /// `configs.x.content`: the text itself.
    Content(Text),
    /// A source such as `${DATA}`, which may be a path on the host or the name of a volume.
    Variable(Text),
    /// Unknown: an external config, a tmpfs or a hole.
    Other,
}

/// Options of a container of which it only matters whether they are set.
#[derive(Debug, Clone, Copy, Default)]
pub struct ContainerSwitches {
    /// `group_add`: its user is in more groups.
    pub has_more_groups: bool,
    /// One of its `secrets` has a `target`, which can be any path.
    pub places_secrets: bool,
    /// A `tmpfs` has options that may give it to another user.
    pub gives_tmpfs: bool,
    /// `--rm`: it is removed when it ends.
    pub is_removed: bool,
}

/// Words of a command.
#[derive(Debug, Clone)]
pub struct CommandWords {
    /// The words, as the container gets them.
    pub words: Vec<Text>,
    /// The whole value.
    pub span: Span,
}

impl Mount {
    /// Its path in the container, without a slash at the end.
    pub fn path(&self) -> &str {
        self.target.as_str().trim_end_matches('/')
    }

    /// The part of `file` below its path; empty for that path itself.
    pub fn below<'f>(&self, file: &'f str) -> &'f str {
        file.strip_prefix(self.path()).unwrap_or("").trim_start_matches('/')
    }

    /// Where the host has a `file` that this mount provides, if that is known.
    pub fn on_host(&self, file: &str) -> Option<String> {
        let MountSource::Bind(_, Some(source)) = &self.source else { return None };
        Some(path::join(source, self.below(file)))
    }

    /// The file or folder that it takes from beside the project. An absolute path is on a host, about which the files say nothing.
    pub fn beside(&self) -> Option<&str> {
        match &self.source {
            MountSource::Bind(written, Some(source))
                if !crate::source::path::is_absolute(written.as_str()) =>
            {
                Some(source)
            }
            _ => None,
        }
    }
}

impl PortRange {
    /// True when `port` is in the range.
    pub fn covers(self, port: u16) -> bool {
        self.start <= port && port <= self.end
    }

    /// How many ports are in it.
    pub fn count(self) -> usize {
        usize::from(self.end.saturating_sub(self.start)) + 1
    }
}

impl PortMapping {
    /// True when `port` of the host is surely published by this entry.
    pub fn publishes(&self, port: u16) -> bool {
        self.published.is_some_and(|p| p.covers(port))
    }

    /// The container's port behind `port` of the host: ranges of equal length map one to one.
    pub fn target_of(&self, port: u16) -> Option<u16> {
        let published = self.published.filter(|p| p.covers(port))?;
        if self.target.start == self.target.end {
            return Some(self.target.start);
        }
        self.target.start.checked_add(port - published.start).filter(|t| *t <= self.target.end)
    }
}
