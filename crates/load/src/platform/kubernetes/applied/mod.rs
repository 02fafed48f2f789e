//! Who applies which files. `starts` finds the deployers and commands, `ways` follows them through the
//! kustomizations, and `targets` gives each object its namespaces.

mod application_sets;
mod paths;
mod starts;
pub(super) mod targets;
pub(super) mod ways;
