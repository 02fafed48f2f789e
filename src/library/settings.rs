//! What `kraftlint.toml` and the command line can set. [`lint`](crate::lint) does not read that file.
//!
//! Start with [`Settings::new`] and change its fields. [`Choice`] selects rules, and [`Detail`] says how much
//! the report tells about each node.

pub use engine::path_base::PathBase;
pub use engine::settings::{
    Call, Choice, ClusterGroup, Detail, Ignore, Job, NodeSettings, Pattern, Release, Renderer, Selection,
    Settings, SettingsFile,
};

// The names of earlier releases.
pub use engine::path_base::PathBase as Home;
