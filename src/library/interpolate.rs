//! Replaces variables in a string as Compose does: `$X`, `${X:-word}` and similar.
//!
//! New programs should not start with this module, but with [`lint`](crate::lint).

pub use reading::interpolate::{Interpolated, Problem, ProblemKind, Unset, Value, interpolate};

// The names of earlier releases.
pub use reading::interpolate::Unset as Mode;
