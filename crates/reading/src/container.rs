//! The parts of a container that are the same on every platform: variables, options, ports, mounts and commands.

use crate::source::{Span, path};
use crate::text::Text;

/// An environment variable of a container.
#[derive(Debug, Clone)]
pub struct Variable {
    /// The name of the variable.
    pub name: Text,
    /// The value, or `None` for a null entry that no `.env` fills. The variable is then not set in the container,
    /// and the image's default is removed.
    pub value: Option<Text>,
    /// Whether an `env_file` set the variable, as opposed to `environment`.
    pub is_from_env_file: bool,
    /// Whether the variable is written as `- K=V`. Quotes are then part of the value, and a name may be repeated.
    pub is_list_entry: bool,
    /// The locations of the values that this definition overrides, nearest first.
    pub overrides: Vec<Span>,
}

impl Variable {
    /// Creates a variable that is set once, in the file that defines the container.
    pub fn new(name: Text, value: Option<Text>) -> Variable {
        Variable { name, value, is_from_env_file: false, is_list_entry: false, overrides: Vec::new() }
    }
}

/// A container option that no rule checks. It is kept to compare two revisions, or to write help text.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct OtherOption {
    /// The name, such as `ulimits.nofile.soft` or `--cpus`. All items of a list have the same name.
    pub name: String,
    /// The value of the option.
    pub value: Text,
    /// The path of the file that the value names, if the container receives that file's content.
    pub file: Option<String>,
}

impl OtherOption {
    /// Creates an option whose value does not name a file.
    pub fn new(name: impl Into<String>, value: Text) -> OtherOption {
        OtherOption { name: name.into(), value, file: None }
    }
}

/// The name prefix of an [`OtherOption`] that records how an entry is written, which only affects the hash of a Compose service.
pub const FORM_OPTION_PREFIX: &str = "form of ";

/// The name of an [`OtherOption`] that refers to an env file. The container only receives the variables, so a plan does not
/// compare this option.
pub const ENV_FILE_OPTION_NAME: &str = "variables from";

/// Creates the option for the env file at `written_path`, which is relative to `folder`.
pub fn env_file_option(written_path: &Text, folder: &str) -> OtherOption {
    let file = written_path.known_str().map(|relative| path::join(folder, relative));
    OtherOption { file, ..OtherOption::new(ENV_FILE_OPTION_NAME, written_path.clone()) }
}

/// An inclusive range of ports.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PortRange {
    /// The first port.
    pub start: u16,
    /// The last port.
    pub end: u16,
}

impl PortRange {
    /// Returns `true` if `port` is in the range.
    pub fn covers(self, port: u16) -> bool {
        self.start <= port && port <= self.end
    }

    /// Returns the number of ports in the range.
    pub fn count(self) -> usize {
        usize::from(self.end.saturating_sub(self.start)) + 1
    }
}

/// An entry of `ports`, such as `127.0.0.1:19092:9092`.
#[derive(Debug, Clone)]
pub struct PortMapping {
    /// The text of the whole entry.
    pub text: Text,
    /// The host address, if the entry names one.
    pub host_ip: Option<String>,
    /// Whether the entry may have a host address whose value is unknown.
    pub host_ip_unknown: bool,
    /// The port on the host. It is `None` or 0 if the container engine chooses one, and `None` if it is unknown.
    ///
    /// A range of the same length as `target` is mapped one to one. With a single target, the engine picks one port of the range.
    pub published: Option<PortRange>,
    /// Whether the entry has a host port whose value is unknown.
    pub published_unknown: bool,
    /// The port in the container. An entry with a range of up to 65 ports is expanded into one entry for each port.
    pub target: PortRange,
    /// The protocol, which defaults to `tcp`.
    pub protocol: String,
    /// The fields as they are written, if the entry uses the long form.
    pub long_form: Option<Box<LongPort>>,
}

impl PortMapping {
    /// Returns `true` if the entry is known to publish `host_port`.
    pub fn publishes(&self, host_port: u16) -> bool {
        self.published.is_some_and(|published| published.covers(host_port))
    }

    /// Returns the container port that `host_port` is forwarded to, if the entry publishes it. Ranges are mapped one to one.
    pub fn container_port_for(&self, host_port: u16) -> Option<u16> {
        let published = self.published.filter(|published| published.covers(host_port))?;
        if self.target.start == self.target.end {
            return Some(self.target.start);
        }

        let offset = host_port - published.start;
        self.target.start.checked_add(offset).filter(|port| *port <= self.target.end)
    }
}

/// The fields of a `ports` entry in the long form. They are not validated, because Compose does not validate them either.
#[derive(Debug, Clone)]
pub struct LongPort {
    /// The value of `target`, which may be outside the range of port numbers.
    pub target: i64,
    /// The value of `published`, as it is written.
    pub published: Option<Text>,
    /// The value of `mode`, such as `host`.
    pub mode: Option<Text>,
}

/// A file, folder or volume that is mounted into a container.
#[derive(Debug, Clone)]
pub struct Mount {
    /// The path in the container, as it is written.
    pub target: Text,
    /// Where the mounted content comes from.
    pub source: MountSource,
    /// The field that defines the mount.
    pub kind: MountKind,
    /// Whether the container is prevented from writing to the mount.
    pub read_only: bool,
}

impl Mount {
    /// Returns the path in the container, without trailing slashes.
    pub fn path(&self) -> &str {
        self.target.as_str().trim_end_matches('/')
    }

    /// Returns `container_path` relative to the mount's path. The result is empty for the mount's path itself, and for a path that does
    /// not start with it.
    pub fn relative_path<'f>(&self, container_path: &'f str) -> &'f str {
        container_path.strip_prefix(self.path()).unwrap_or("").trim_start_matches('/')
    }

    /// Returns the host's path for `container_path`, if this is a bind mount with a known source.
    pub fn host_path(&self, container_path: &str) -> Option<String> {
        let MountSource::Bind(_, Some(source)) = &self.source else { return None };
        Some(path::join(source, self.relative_path(container_path)))
    }

    /// Returns the resolved source of a bind mount that is written as a relative path, such as `./config`.
    ///
    /// An absolute path refers to the machine that runs the container, whose files are unknown.
    pub fn source_in_project(&self) -> Option<&str> {
        match &self.source {
            MountSource::Bind(written, Some(source)) if !path::is_absolute(written.as_str()) => Some(source),
            _ => None,
        }
    }
}

/// The field of a service that defines a mount.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MountKind {
    /// An entry of `configs`.
    Config,
    /// An entry of `tmpfs`.
    Tmpfs,
    /// An entry of `volumes` with its type, such as `bind`, or `None` if the type is unknown.
    Volume(Option<&'static str>),
}

/// Where the content of a mount comes from.
#[derive(Debug, Clone)]
pub enum MountSource {
    /// A path on the host, first as it is written and then, if known, relative to the working directory.
    Bind(Text, Option<String>),
    /// A named volume.
    Volume(Text),
    /// A volume without a name.
    Anonymous,
    /// The name of another kind of source, such as an image, a pipe or a Kubernetes `hostPath` volume.
    Named(Text),
    /// Inline text, as in `configs.x.content`.
    Content(Text),
    /// A source such as `${DATA}`, which may be a path on the host or the name of a volume.
    Variable(Text),
    /// Any other source, such as an external config, a tmpfs or an unknown value.
    Other,
}

/// The options of a container for which it only matters whether they are set.
#[derive(Debug, Clone, Copy, Default)]
pub struct ContainerSwitches {
    /// Whether `group_add` puts the container's user into further groups.
    pub has_extra_groups: bool,
    /// Whether an entry of `secrets` has a `target`, which can be any path.
    pub has_secret_with_target: bool,
    /// Whether a `tmpfs` may have `uid=` or `mode=`, which can give another user access to it.
    pub has_tmpfs_access_options: bool,
    /// Whether `--rm` removes the container when it exits.
    pub is_removed_on_exit: bool,
}

/// A command, split into words.
#[derive(Debug, Clone)]
pub struct CommandWords {
    /// The words, as the container receives them.
    pub words: Vec<Text>,
    /// The location of the whole command.
    pub span: Span,
}
