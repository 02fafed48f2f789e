//! Reads the settings in a service's `deploy`, together with their top-level equivalents such as `scale` and `mem_limit`.

use super::fields::{last_nested_scalar, last_scalar};
use crate::compose::field::Field;
use crate::compose::merged_files::RawService;
use crate::compose::project_loader::ProjectLoader;
use crate::source::Span;
use crate::text::Text;

/// The keys of `deploy` that `docker compose` ignores and `docker stack deploy` uses.
const SWARM_ONLY_KEYS: [&str; 4] = ["endpoint_mode", "placement", "update_config", "rollback_config"];

/// Returns `scale`, or else `deploy.replicas`. Null keeps the value of an earlier layer.
pub(super) fn replicas(loader: &mut ProjectLoader<'_, '_>, raw: &RawService) -> Option<Text> {
    for field in [Field::Scale, Field::Deploy] {
        let mut replicas = None;
        for layer in raw.value_layers(field) {
            let values = loader.interpolated_file(layer.value.file, layer.value.scope);
            let node = match field {
                Field::Deploy => values.tree().get(layer.value.node, "replicas").map(|entry| entry.value),
                _ => Some(layer.value.node),
            };
            if let Some(node) = node
                && !values.is_null(node)
            {
                replicas = values.text(node).or(replicas);
            }
        }
        if replicas.is_some() {
            return replicas;
        }
    }
    None
}

/// Returns `restart`, or else `deploy.restart_policy.condition`.
pub(super) fn restart_policy(loader: &mut ProjectLoader<'_, '_>, raw: &RawService) -> Option<Text> {
    last_scalar(loader, raw, "restart")
        .or_else(|| last_nested_scalar(loader, raw, Field::Deploy, &["restart_policy", "condition"]))
}

/// Returns `deploy.resources.limits.memory`, or else `mem_limit`.
pub(super) fn memory_limit(loader: &mut ProjectLoader<'_, '_>, raw: &RawService) -> Option<Text> {
    last_nested_scalar(loader, raw, Field::Deploy, &["resources", "limits", "memory"])
        .or_else(|| last_scalar(loader, raw, "mem_limit"))
}

/// Returns the span of one of the [`SWARM_ONLY_KEYS`], if the service has any.
pub(super) fn swarm_only_key(loader: &mut ProjectLoader<'_, '_>, raw: &RawService) -> Option<Span> {
    raw.value_layers(Field::Deploy).find_map(|layer| {
        let values = loader.interpolated_file(layer.value.file, layer.value.scope);
        let entry = SWARM_ONLY_KEYS.iter().find_map(|key| values.tree().get(layer.value.node, key))?;
        Some(values.span(entry.key))
    })
}

/// Returns `true` if, in Swarm, the name of the service resolves to a load balancer.
///
/// With `endpoint_mode: dnsrr`, the name resolves to the containers instead.
pub(in crate::compose) fn has_load_balancer(loader: &mut ProjectLoader<'_, '_>, raw: &RawService) -> bool {
    last_nested_scalar(loader, raw, Field::Deploy, &["endpoint_mode"])
        .is_none_or(|mode| mode.known_str() == Some("vip"))
}
