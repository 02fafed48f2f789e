//! The kinds of things that can differ between two revisions of a node. A plan derives the title and the meaning of a difference from
//! its kind.

use std::fmt;

/// Something that reaches a node. The names in it are the user's own, and say nothing about what it does.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum InputSubject {
    /// A Kafka setting.
    Setting(String),
    /// An environment variable.
    Variable(String),
    /// An option of the platform, by its path: `containers[kafka].resources.limits.cpu`.
    Field(String),
    /// A key of a systemd unit.
    UnitKey(String),
    /// The entrypoint and the command of a container.
    Command,
    /// The commands of a script that lead to the start of a node on a machine.
    StartScript,
    /// What is mounted at this path.
    Mount(String),
    /// The content of a file or a folder.
    File(FileRoute, String),
    /// The instructions that build an image.
    Dockerfile,
    /// The image that another one is built from.
    BaseImage(String),
    /// Another service of the Compose project.
    Service(String),
    /// A field of a volume, network, secret or config of Compose.
    Resource {
        /// The kind of resource, such as `volume`.
        kind: String,
        /// The key of the resource in the project.
        name: String,
        /// The name of the field, such as `driver`.
        field: String,
    },
    /// An object of Kubernetes.
    Object {
        /// The kind of object, such as `ConfigMap`.
        kind: String,
        /// Empty if a node only has one object of this kind.
        name: String,
    },
    /// A task of Ansible, by its module.
    Task(String, TaskEffect),
    /// The owner, the mode and the conditions with which a task writes this file.
    TaskForFile(String),
    /// The Ansible variables with unknown values that another subject uses.
    ValueIn(Box<InputSubject>),
    /// What the platform compares to decide on a new container, by the platform's name for it.
    Definition(&'static str),
    /// Anything else, by its title.
    Other(&'static str),
}

impl InputSubject {
    /// Creates the subject for the platform option at `path`.
    pub fn field(path: impl Into<String>) -> InputSubject {
        InputSubject::Field(path.into())
    }

    /// Creates the subject for a Kubernetes object.
    pub fn object(kind: &str, name: &str) -> InputSubject {
        InputSubject::Object { kind: kind.to_owned(), name: name.to_owned() }
    }

    /// The path of the field, if the subject is a field.
    pub fn field_path(&self) -> Option<&str> {
        if let InputSubject::Field(path) = self { Some(path) } else { None }
    }
}

/// Writes the title that the subject has in a plan.
impl fmt::Display for InputSubject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            InputSubject::Setting(name) | InputSubject::Variable(name) | InputSubject::Field(name) => {
                f.write_str(name)
            }
            InputSubject::UnitKey(key) => write!(f, "unit {key}"),
            InputSubject::Command => f.write_str("command"),
            InputSubject::StartScript => f.write_str("start script"),
            InputSubject::Mount(path) | InputSubject::File(FileRoute::Mount, path) => {
                write!(f, "mount {path}")
            }
            InputSubject::File(FileRoute::Copy, path) => write!(f, "COPY {path}"),
            InputSubject::File(FileRoute::Secret, name) => write!(f, "secret {name}"),
            InputSubject::File(FileRoute::Config, name) => write!(f, "config {name}"),
            InputSubject::File(FileRoute::Host, path) => write!(f, "file {path}"),
            InputSubject::File(FileRoute::Inside, path) => f.write_str(path),
            InputSubject::Dockerfile => f.write_str("Dockerfile"),
            InputSubject::BaseImage(name) => write!(f, "base image {name}"),
            InputSubject::Service(name) => write!(f, "service {name}"),
            InputSubject::Resource { kind, name, field } => write!(f, "{kind} {name} {field}"),
            InputSubject::Object { kind, name } if name.is_empty() => f.write_str(kind),
            InputSubject::Object { kind, name } => write!(f, "{kind} {name}"),
            InputSubject::Task(module, TaskEffect::Reads) => write!(f, "task {module} that reads"),
            InputSubject::Task(module, TaskEffect::Removes) => write!(f, "task {module} that removes"),
            InputSubject::Task(module, TaskEffect::EditsSettings) => write!(f, "task {module} for settings"),
            InputSubject::Task(module, TaskEffect::Usual) => write!(f, "task {module}"),
            InputSubject::TaskForFile(path) => write!(f, "task for {path}"),
            InputSubject::ValueIn(subject) => write!(f, "a value in {subject}"),
            InputSubject::Definition(title) | InputSubject::Other(title) => f.write_str(title),
        }
    }
}

/// How a file gets to a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum FileRoute {
    /// The file is mounted at its path.
    Mount,
    /// A Dockerfile copies the file from its path.
    Copy,
    /// The file is a Compose secret.
    Secret,
    /// The file is a Compose config.
    Config,
    /// The file is on the node's machine.
    Host,
    /// The file is part of a folder or an object that reaches the node.
    Inside,
}

/// What a task does to its host.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum TaskEffect {
    /// The task changes nothing.
    Reads,
    /// The task deletes, stops or unmounts something.
    Removes,
    /// The task edits the settings of a server.
    EditsSettings,
    /// The task does whatever its module usually does.
    Usual,
}
