//! Collects the facts that are needed to compare the files with an earlier revision, or with the saved state of a cluster.

pub(crate) mod hole_sources;

pub(crate) mod deploy_effects;

pub(crate) mod deploy_routines;

pub(crate) mod node_inputs;

pub(crate) mod saved_state;
