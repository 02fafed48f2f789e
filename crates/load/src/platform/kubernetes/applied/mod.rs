//! Who applies which files. `starts` finds the deployers and commands, `ways` follows them through the
//! kustomizations, and `targets` gives each object its namespaces. `dropped` and `releases` look at the earlier revision.

mod application_sets;
pub(super) mod dropped;
mod paths;
pub(super) mod releases;
pub(super) mod secrets;
mod starts;
pub(super) mod targets;
pub(super) mod unread_charts;
pub(super) mod ways;
pub(super) mod without_kustomize;
