//! Works out which commands, GitOps resources and kustomizations apply which manifests.
//!
//! `applied_paths` finds the paths that they name, `routes` follows those through the kustomizations, and `targets` gives each object
//! its namespaces. `dropped`, `releases` and `unread_charts` compare with the earlier revision. `secrets` records what creates
//! and uses Secrets, and `without_kustomize` looks for other ways to apply a manifest that no kustomization lists.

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
