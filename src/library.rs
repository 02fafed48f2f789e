//! What other programs call. Each module is that of the engine, with the names that have since moved out of it.

use reading::source::Files;
use report::Report;
use settings::{Detail, NodeSettings, Settings};

/// Checks everything below `roots`. [`engine::lint`] also gives the model behind the report.
pub fn lint(files: &dyn Files, roots: &[String], settings: &Settings) -> Report {
    engine::lint(files, roots, &current(settings)).0
}

/// The same settings, with the former names of two fields applied.
fn current(settings: &Settings) -> Settings {
    let detail = match settings.node_settings {
        NodeSettings::None => settings.detail,
        NodeSettings::Set => Detail::Settings,
        NodeSettings::All => Detail::Defaults,
    };
    let path_base = if settings.home.folder.is_empty() { &settings.path_base } else { &settings.home };
    Settings { detail, path_base: path_base.clone(), ..settings.clone() }
}

/// Nodes with their effective settings, clients, topics, and which of them belong together.
pub mod cluster {
    pub use engine::cluster::{KafkaSettings as Settings, *};
}

/// What Kafka's releases know and accept.
pub mod kafka {
    pub use engine::kafka::*;

    /// Every setting of each release.
    pub mod catalog {
        pub use engine::kafka::accepted_values::{Verdict, accepts, is_finite, version_rank};
        pub use engine::kafka::catalog::{
            ChangeKind as FateKind, KeyChange as Fate, TableStr as Text, key_changes as fates, *,
        };
    }
}

/// The result of a run.
pub mod report {
    pub use engine::file_note::FileNote;
    pub use engine::report::*;
}

/// The rules.
pub mod rules {
    pub use engine::diagnostic::code;
    pub use engine::rules::*;

    /// Runs every rule on what was loaded.
    pub fn check(loaded: engine::cluster::Loaded, settings: &super::Settings) -> super::Report {
        engine::rules::check(loaded, &super::current(settings)).0
    }
}

/// What `kraftlint.toml` and the command line can set.
pub mod settings {
    pub use engine::path_base::{PathBase, PathBase as Home};
    pub use engine::settings::*;
}
