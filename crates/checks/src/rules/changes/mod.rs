//! What the step from an earlier revision of the files does to a cluster that runs.

mod node_id;
pub(super) mod view;

use super::check::*;

pub(super) const CHECKS: &[Check] = &[change(node_id::check, &[KL950])];
