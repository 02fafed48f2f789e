//! Simulates the start script in rendered manifests of chart versions 22 and 23, which exports variables for the image's entrypoint.
//!
//! Source: `setup.sh` in `scripts-configmap.yaml`. That script prefers the node id in `meta.properties`, which is assumed to equal
//! the id that it computes.

use super::texts::generated_text;
use crate::shared::prelude::*;

const SCRIPT_PATH: &str = "/scripts/setup.sh";

/// If `process` runs the start script, replaces the script with the variables that it exports in the pod with this `ordinal`.
///
/// This clears the entrypoint and the parsed commands of `process`, and also removes `KAFKA_LOG_DIR` from its environment.
pub(super) fn export_variables(ordinal: Option<usize>, process: &mut Process) {
    let Some(exported) = exported_variables(ordinal, process) else { return };

    process.environment.retain(|variable| exported.iter().all(|(name, _)| *name != variable.name.as_str()));
    for (name, value) in exported {
        process.environment.push(Variable::new(generated_text(name, value.span()), Some(value)));
    }
    // `KAFKA_LOG_DIR` is the directory of the image's log files, and must not be reported as a misspelt setting.
    process.environment.retain(|variable| variable.name.as_str() != "KAFKA_LOG_DIR");
    // The script ends by running the image's entrypoint, so the container now behaves as if it had no command.
    (process.entrypoint, process.parsed_commands) = Default::default();
}

/// Returns the names and values that the start script exports, or `None` if `process` does not run a script of the expected form.
fn exported_variables(ordinal: Option<usize>, process: &Process) -> Option<Vec<(&'static str, Text)>> {
    let script = start_script(process)?;
    let value_of = |name: &str| {
        process.variable(name).and_then(|variable| variable.value.as_ref()).map_or("", Text::as_str)
    };

    let min_id_text = text_between(script, "KAFKA_CFG_NODE_ID=\"$((ID + ", ")")?;
    let min_id: u32 = min_id_text.as_str().parse().ok()?;
    let id = match ordinal {
        Some(ordinal) => generated_text(&node_id(min_id, ordinal).to_string(), min_id_text.span()),
        None => Text::hole(min_id_text.span()),
    };
    let roles = value_of("KAFKA_CFG_PROCESS_ROLES");
    // A broker without roles uses ZooKeeper.
    let id_variable = if roles.is_empty() { "KAFKA_CFG_BROKER_ID" } else { "KAFKA_CFG_NODE_ID" };
    let mut exported = vec![(id_variable, id)];

    if roles.contains("controller") && value_of("KAFKA_CFG_CONTROLLER_QUORUM_VOTERS").is_empty() {
        exported.push(("KAFKA_CFG_CONTROLLER_QUORUM_VOTERS", voters(script, min_id)?));
    }

    // The script computes these values at run time, if it exports them at all.
    for name in ["KAFKA_CFG_ADVERTISED_LISTENERS", "KAFKA_CFG_BROKER_RACK"] {
        if let Some(assignment) = text_between(script, &format!("export {name}"), "\n") {
            exported.push((name, Text::hole(assignment.span())));
        }
    }
    Some(exported)
}

/// Returns the content of the chart's start script, if that script is the command of `process`.
fn start_script(process: &Process) -> Option<&Text> {
    if !process.words().map(Text::as_str).eq([SCRIPT_PATH]) {
        return None;
    }
    let mount = process.mounts.iter().find(|mount| mount.target.as_str() == SCRIPT_PATH)?;
    let MountSource::Content(script) = &mount.source else { return None };
    script.as_str().trim_end().ends_with("exec /entrypoint.sh /run.sh").then_some(script)
}

/// Returns the voters that the script's loop builds: `$node_id@ADDRESS` for each `$pod_id` below the number of pods.
fn voters(script: &Text, min_id: u32) -> Option<Text> {
    let address = text_between(script, "$node_id@", "\"")?;
    let pod_count: u8 = text_between(script, "$pod_id -ge ", " ")?.as_str().parse().ok()?;
    let voter = |ordinal: usize| {
        format!("{}@{}", node_id(min_id, ordinal), address.as_str().replace("$pod_id", &ordinal.to_string()))
    };
    let voters: Vec<String> = (0..pod_count.into()).map(voter).collect();
    Some(generated_text(&voters.join(","), address.span()))
}

fn node_id(min_id: u32, ordinal: usize) -> u64 {
    u64::from(min_id) + ordinal as u64
}

/// Returns the part of `script` between the first `opening` and the next `closing`.
fn text_between<'t>(script: &'t Text, opening: &str, closing: &str) -> Option<Slice<'t>> {
    let start = script.as_str().find(opening)? + opening.len();
    let length = script.as_str().get(start..)?.find(closing)?;
    Some(script.slice().range(start..start + length))
}
