//! Compose projects: which files one `docker compose` call reads, and the resulting services.
//!
//! New programs should not start with this module, but with [`lint`](crate::lint).

pub use reading::compose::{
    Attachment, Build, CommandLine, Dependency, Gap, HealthLimits, LongPort, Mount, MountKind, MountSource,
    Network, Options, Port, PortRange, Problem, Project, ProjectFiles, Projects, Resolved, Service, Variable,
    Volume, Words, mount, ports, project, projects, resolve, sets_project_directory,
};

// The names of earlier releases.
pub use reading::compose::Gap as Open;
pub use reading::compose::former::read;
