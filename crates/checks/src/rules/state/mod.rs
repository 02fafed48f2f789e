//! Compares the files with the saved state of their cluster.
//!
//! A state may be old or incomplete, so no finding here is an error. Rules that only take one more fact from
//! it, such as the limit of a topic, stay in their own themes.

pub(super) mod drift;
pub(super) mod features;
mod fragile_topics;
mod node_ids;
pub(crate) mod values;
mod voters;

use crate::base::check::*;

pub(crate) const CHECKS: &[Check] = &[
    state(node_ids::check, &[KL101, KL940]),
    state(voters::check, &[KL114, KL116]),
    state(drift::settings_differ::check, &[KL940]),
    state(drift::dynamic_values::check, &[KL940]),
    state(drift::release_differs::check, &[KL940]),
    cluster(fragile_topics::check, &[KL312, KL313, KL318]),
];
