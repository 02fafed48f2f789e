//! The result of a run.
//!
//! A [`Report`] has the findings, the files that they point into, and each [`Cluster`] with its nodes and
//! clients. [`output`](crate::output) writes it.

pub use engine::file_note::FileNote;
pub use engine::report::{
    Client, Cluster, Config, Connection, Evidence, Formation, Forms, MayFail, Node, Obstacle, Report,
    Setting, Suppressed, Tolerance, Tool, Verdict,
};
