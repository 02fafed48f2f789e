//! The items of the inner packages that other programs may use. They are listed one by one, so that nothing becomes public by accident.

use report::Report;
use settings::Settings;
use source::Files;

/// Checks everything below `roots`, which are files or folders, and returns the findings.
///
/// It reads only through `files`, prints nothing and never fails: invalid input leads to findings.
pub fn lint(files: &dyn Files, roots: &[String], settings: &Settings) -> Report {
    let (report, model) = kraftlint_engine::lint(files, roots, settings);
    Report { model: Some(Box::new(model)), ..report }
}

/// The files to check, and places in them.
///
/// [`lint`] reads through [`Files`]: [`DiskFiles`](source::DiskFiles), [`MemoryFiles`](source::MemoryFiles), or your own. The report
/// keeps what was read as [`Sources`](source::Sources), which turns a [`Span`](source::Span) into a file, a line and a column.
pub mod source {
    pub use kraftlint_reading::source::{
        Candidate, DiskFiles, File, FileId, Files, Glob, Kind, MemoryFiles, ReadError, Role, Sources, Span,
    };
}

/// What `kraftlint.toml` and the command line can set. [`lint`] does not read that file.
///
/// Start with [`Settings::new`] and change its fields. [`Choice`](settings::Choice) selects rules, and [`Detail`](settings::Detail) says
/// how much the report tells about each node.
pub mod settings {
    pub use kraftlint_checks::path_base::PathBase;
    pub use kraftlint_checks::policy::{Demand, Policy};
    pub use kraftlint_checks::settings::{
        Call, Choice, ClusterGroup, Detail, Ignore, Job, Pattern, Release, Renderer, Selection, Settings,
        SettingsFile,
    };
}

/// Which Compose projects to read, for [`Settings::compose`].
pub mod compose {
    pub use kraftlint_reading::compose::{Options, ProjectFiles};
}

/// The families of Kafka images, for [`Settings::images`].
pub mod image {
    pub use kraftlint_knowledge::image::Family;
}

/// Facts about Kafka.
pub mod kafka {
    /// The roles of a node, for a [`Policy`](crate::settings::Policy).
    pub mod role {
        pub use kraftlint_knowledge::kafka::role::Roles;
    }

    /// Kafka's releases, for [`Settings::kafka_version`](crate::settings::Settings::kafka_version) and
    /// [`upgrade::compare`](crate::upgrade::compare).
    pub mod version {
        pub use kraftlint_knowledge::kafka::version::VersionSet;
    }
}

/// The result of a run.
///
/// A [`Report`] has the findings, the files that they point into, and each [`Cluster`](report::Cluster) with its nodes and clients.
/// [`output`](crate::output) writes it.
pub mod report {
    pub use kraftlint_checks::report::{
        Answer, Client, Cluster, Config, Connection, Evidence, Formation, Forms, FoundingCheck, MayFail,
        Node, Obstacle, Report, Setting, Status, Suppressed, Tolerance, Tool, Verdict,
    };
    pub use kraftlint_model::files::note::FileNote;
}

/// The findings of rules.
///
/// A [`Diagnostic`](diagnostic::Diagnostic) has the [`Code`](diagnostic::Code) of its rule, a [`Severity`](diagnostic::Severity), and a
/// [`Label`](diagnostic::Label) for each place that it shows. [`fix`](crate::fix) applies its fixes.
pub mod diagnostic {
    pub use kraftlint_checks::diagnostic::{
        Code, Diagnostic, Edit, Effect, Fix, HelpPart, Label, Meta, RefusedBy, Safety, Severity,
    };
}
