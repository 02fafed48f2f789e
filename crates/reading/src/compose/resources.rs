//! Top-level networks, volumes, configs and secrets: their form, and the settings of networks.

use std::rc::Rc;

use super::merged_files::{MergedFiles, RawTop};
use super::project::ComposeNetwork;
use super::project_loader::{MergeStage, ProjectLoader};
use super::values::InterpolatedFile;
use super::{scalar, schema};
use crate::source::Span;
use crate::text::Text;
use crate::yaml::NodeId;

/// Checks the form of top-level networks, volumes, configs and secrets, and settings that cannot be used
/// together (`validation/`, `loader/validate.go`).
pub(super) fn check_all(state: &mut ProjectLoader<'_, '_>, model: &MergedFiles) {
    for (_, kind, section) in model.resources() {
        for (name, raw) in section.iter() {
            check(state, kind, name, raw, MergeStage::Complete);
            two_names(state, kind, name, raw, 0);
        }
    }
}

/// Reports `external: {name: …}`, the old form of `name`, if there is also a different `name`
/// (`transform/external.go`). Only documents of `scope` are checked: an include is reduced to one name before
/// anything is merged on top.
pub(super) fn two_names(state: &mut ProjectLoader<'_, '_>, kind: &str, name: &str, raw: &RawTop, scope: u32) {
    let mut before: Option<Text> = None;
    for at in &raw.layers {
        let values = state.values(at.file, at.scope);
        let text = |node, key| values.tree().get(node, key).and_then(|e| values.text(e.value));
        let own = text(at.node, "name").or(before);
        let old = values.tree().get(at.node, "external").and_then(|e| text(e.value, "name"));
        if let (Some(old), Some(own)) = (&old, &own)
            && at.scope == scope
            && old.as_str() != own.as_str()
        {
            state.problems.refuse(old.span(), None, format!("{kind} `{name}` has two different names"));
        }
        before = old.or(own);
    }
}

/// Reports problems in a single network, volume, config or secret. While documents are still being merged, only
/// its form is checked.
pub(super) fn check(
    state: &mut ProjectLoader<'_, '_>,
    kind: &str,
    name: &str,
    raw: &RawTop,
    stage: MergeStage,
) {
    let mut keys: Vec<(String, Span)> = Vec::new();
    let mut external = false;
    for (i, at) in raw.layers.iter().enumerate() {
        let values = state.values(at.file, at.scope);
        if values.file.has_template {
            return;
        }
        if values.is_null(at.node) {
            if i == 0 && matches!(kind, "config" | "secret" | "model") {
                let message = format!("the {kind} `{name}` is not a mapping");
                state.problems.refuse(values.span(at.node), None, message);
                return;
            }
            continue;
        }
        let is_last = i + 1 == raw.layers.len();
        let earlier: Vec<(InterpolatedFile, NodeId)> =
            raw.layers.iter().take(i).map(|at| (state.values(at.file, at.scope), at.node)).collect();
        let is_over = |path: &[&str]| earlier.iter().any(|(values, node)| values.has(*node, path));
        if let Some((node, message)) = schema::resource(&values, kind, at.node, &is_over, is_last) {
            state.problems.refuse(values.span(node), None, format!("{kind} `{name}`: {message}"));
            return;
        }
        if kind == "network"
            && let Some(config) = lost_addresses(&values, at.node, &earlier)
        {
            let message = format!(
                "{kind} `{name}`: this `ipam.config` or the earlier one is empty, so Compose cannot merge them"
            );
            state.problems.refuse(values.span(config), None, message);
            return;
        }
        for entry in values.tree().entries(at.node) {
            let Some(key) = values.tree().str(entry.key) else { continue };
            if key == "external" {
                let text = values.text(entry.value);
                external = text.is_none_or(|t| super::scalar::boolean(t.as_str()) != Some(false));
            }
            keys.push((key.to_owned(), values.span(entry.key)));
        }
    }
    if stage == MergeStage::Document {
        return;
    }
    let place = keys.first().map(|k| k.1);
    let (one_of, needed): (&[&str], bool) = match kind {
        "config" => (&["file", "environment", "content"], true),
        "secret" => (&["file", "environment"], true),
        _ => (&[], false),
    };
    if kind == "volume" && external {
        let other =
            keys.iter().find(|k| !matches!(k.0.as_str(), "name" | "external") && !k.0.starts_with("x-"));
        if let Some((key, span)) = other {
            state.problems.refuse(*span, None, format!("an external volume cannot have `{key}`"));
        }
    }
    let has = |wanted: &str| keys.iter().any(|k| k.0 == wanted);
    let given: Vec<&str> = one_of.iter().copied().filter(|k| has(k)).collect();
    let span = place.unwrap_or_else(|| Span::new(raw.key.file, 0..0));
    if let [first, second, ..] = given.as_slice() {
        state.problems.refuse(span, None, format!("{kind} `{name}` has both `{first}` and `{second}`"));
    } else if kind == "secret" && stage == MergeStage::Complete && !external && !says_where(state, raw) {
        state.problems.refuse(span, None, format!("secret `{name}` needs `file` or `environment`"));
    } else if needed && given.is_empty() && !has("driver") && !has("external") {
        state.problems.refuse(span, None, format!("{kind} `{name}` needs one of `{}`", one_of.join("`, `")));
    }
}

/// The `ipam.config` of a network that disappears when it is merged with an earlier one, because one of them is
/// an empty list (`override/merge.go`, `mergeIPAMConfig`).
fn lost_addresses(
    values: &InterpolatedFile,
    network: NodeId,
    earlier: &[(InterpolatedFile, NodeId)],
) -> Option<NodeId> {
    let config = |values: &InterpolatedFile, network| {
        let ipam = values.tree().get(network, "ipam")?.value;
        Some((ipam, values.tree().get(ipam, "config")?.value))
    };
    let (ipam, own) = config(values, network)?;
    if [network, ipam, own].into_iter().any(|node| values.is_override(node)) {
        return None;
    }
    let is_empty = |values: &InterpolatedFile, node| values.tree().items(node).is_empty();
    let (earlier, (_, before)) = earlier.iter().rev().find_map(|e| Some((e, config(&e.0, e.1)?)))?;
    // An identical value in an include is not merged (`loader/include.go`, `importResource`).
    let is_same =
        !Rc::ptr_eq(&earlier.0.scope, &values.scope) && earlier.0.deep(earlier.1) == values.deep(network);
    (!is_same && (is_empty(&earlier.0, before) || is_empty(values, own))).then_some(own)
}

/// True if a secret has a `file` or a non-empty `environment`, which every secret needs unless it is external,
/// whatever its driver (`loader/validate.go`).
fn says_where(state: &mut ProjectLoader<'_, '_>, raw: &RawTop) -> bool {
    for key in ["file", "environment"] {
        let mut last = None;
        for at in &raw.layers {
            let values = state.values(at.file, at.scope);
            if let Some(entry) = values.tree().get(at.node, key)
                && let Some(text) = values.text(entry.value)
                && !values.is_null(entry.value)
            {
                last = Some(text);
            }
        }

        // An empty path means the folder.
        if last.is_some_and(|text| key == "file" || !text.as_str().is_empty()) {
            return true;
        }
    }
    false
}

/// The networks that a project declares at the top level.
pub(super) fn networks(state: &mut ProjectLoader<'_, '_>, model: &MergedFiles) -> Vec<ComposeNetwork> {
    model.networks.iter().filter_map(|(_, raw)| network(state, raw)).collect()
}

fn network(state: &mut ProjectLoader<'_, '_>, raw: &RawTop) -> Option<ComposeNetwork> {
    let key = state.values(raw.key.file, raw.key.scope);
    let name = key.tree().text(raw.key.node)?;
    let (mut external, mut fixed_name) = (false, None);
    let mut maps_ports = Some(true);
    let (mut is_overlay, mut subnets) = (false, Vec::new());
    for at in &raw.layers {
        let values = state.values(at.file, at.scope);
        let tree = values.tree();
        if let Some(entry) = tree.get(at.node, "external") {
            let text = values.text(entry.value);
            external = text.is_none_or(|t| scalar::boolean(t.as_str()).unwrap_or(true));
            // The old form: `external: {name: lan}`.
            fixed_name = tree.get(entry.value, "name").and_then(|e| values.text(e.value)).or(fixed_name);
        }
        if external || fixed_name.is_some() {
            maps_ports = None;
        }
        fixed_name = tree.get(at.node, "name").and_then(|e| values.text(e.value)).or(fixed_name);
        if let Some(driver) = tree.get(at.node, "driver").and_then(|e| values.text(e.value)) {
            maps_ports = driver.known().map(|d| matches!(d, "" | "default" | "bridge" | "overlay"));
            is_overlay = driver.known() == Some("overlay");
        }
        let pools = tree.get(at.node, "ipam").and_then(|e| tree.get(e.value, "config"));
        for pool in pools.map(|e| tree.items(e.value)).unwrap_or_default() {
            subnets.extend(tree.get(*pool, "subnet").and_then(|e| values.text(e.value)));
        }
        if let Some(internal) = tree.get(at.node, "internal").and_then(|e| values.text(e.value))
            && scalar::boolean(internal.as_str()) != Some(false)
        {
            maps_ports = Some(false);
        }
    }
    let shared = external || fixed_name.is_some();
    let fixed_name = fixed_name.or_else(|| external.then(|| name.clone()));
    Some(ComposeNetwork { name, shared, fixed_name, maps_ports, is_overlay, subnets })
}
