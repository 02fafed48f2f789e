//! The kinds of things that can differ between two revisions of a node. A plan derives the title and the meaning of a difference from
//! its kind.

use std::fmt;

/// Something that reaches a node. The names in it are the user's own, and say nothing about what it does.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Subject {
    /// A key of Kafka.
    Setting(String),
    /// A variable of the environment.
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
    File(Route, String),
    /// The instructions that build an image.
    Dockerfile,
    /// The image that another one is built from.
    BaseImage(String),
    /// Another service of the Compose project.
    Service(String),
    /// A field of a volume, network, secret or config of Compose.
    Resource {
        /// `volume`
        kind: String,
        /// Its key in the project.
        name: String,
        /// `driver`
        field: String,
    },
    /// An object of Kubernetes.
    Object {
        /// `ConfigMap`
        kind: String,
        /// Empty if a node only has one of its kind.
        name: String,
    },
    /// A task of Ansible, by its module.
    Task(String, TaskEffect),
    /// The owner, the mode and the conditions with which a task writes this file.
    TaskForFile(String),
    /// The variables of Ansible in it whose values are not known.
    ValueIn(Box<Subject>),
    /// What the platform compares to decide on a new container, by the platform's name for it.
    Definition(&'static str),
    /// Anything else, by its title.
    Other(&'static str),
}

/// How a file gets to a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Route {
    /// It is mounted at its path.
    Mount,
    /// A Dockerfile copies it from its path.
    Copy,
    /// As a secret of Compose.
    Secret,
    /// As a config of Compose.
    Config,
    /// It is on the node's machine.
    Host,
    /// With the folder or the object that it is in.
    Inside,
}

/// What a task does to its host.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum TaskEffect {
    /// Nothing.
    Reads,
    /// It deletes, stops or unmounts something.
    Removes,
    /// It edits the settings of a server.
    EditsSettings,
    /// Whatever its module usually does.
    Usual,
}

impl Subject {
    /// See [`Subject::Field`].
    pub fn field(path: impl Into<String>) -> Subject {
        Subject::Field(path.into())
    }

    /// See [`Subject::Object`].
    pub fn object(kind: &str, name: &str) -> Subject {
        Subject::Object { kind: kind.to_owned(), name: name.to_owned() }
    }

    /// The path of the field, if it is one.
    pub fn field_path(&self) -> Option<&str> {
        if let Subject::Field(path) = self { Some(path) } else { None }
    }
}

/// Its title in a plan.
impl fmt::Display for Subject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Subject::Setting(name) | Subject::Variable(name) | Subject::Field(name) => f.write_str(name),
            Subject::UnitKey(key) => write!(f, "unit {key}"),
            Subject::Command => f.write_str("command"),
            Subject::StartScript => f.write_str("start script"),
            Subject::Mount(path) | Subject::File(Route::Mount, path) => write!(f, "mount {path}"),
            Subject::File(Route::Copy, path) => write!(f, "COPY {path}"),
            Subject::File(Route::Secret, name) => write!(f, "secret {name}"),
            Subject::File(Route::Config, name) => write!(f, "config {name}"),
            Subject::File(Route::Host, path) => write!(f, "file {path}"),
            Subject::File(Route::Inside, path) => f.write_str(path),
            Subject::Dockerfile => f.write_str("Dockerfile"),
            Subject::BaseImage(name) => write!(f, "base image {name}"),
            Subject::Service(name) => write!(f, "service {name}"),
            Subject::Resource { kind, name, field } => write!(f, "{kind} {name} {field}"),
            Subject::Object { kind, name } if name.is_empty() => f.write_str(kind),
            Subject::Object { kind, name } => write!(f, "{kind} {name}"),
            Subject::Task(module, TaskEffect::Reads) => write!(f, "task {module} that reads"),
            Subject::Task(module, TaskEffect::Removes) => write!(f, "task {module} that removes"),
            Subject::Task(module, TaskEffect::EditsSettings) => write!(f, "task {module} for settings"),
            Subject::Task(module, TaskEffect::Usual) => write!(f, "task {module}"),
            Subject::TaskForFile(path) => write!(f, "task for {path}"),
            Subject::ValueIn(subject) => write!(f, "a value in {subject}"),
            Subject::Definition(title) | Subject::Other(title) => f.write_str(title),
        }
    }
}
