//! Who applies which files. `applied_paths` finds the deployers and commands, `routes` follows them through the
//! kustomizations, and `targets` gives each object its namespaces. `dropped` and `releases` look at the earlier revision.

mod application_sets;
mod applied_paths;
pub(super) mod dropped;
mod paths;
pub(super) mod releases;
pub(super) mod routes;
pub(super) mod secrets;
pub(super) mod targets;
pub(super) mod unread_charts;
pub(super) mod without_kustomize;
