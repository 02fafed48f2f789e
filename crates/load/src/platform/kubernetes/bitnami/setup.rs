//! What the start script in the rendered manifests of versions 22 and 23 does before it runs the image's entrypoint.
//!
//! Source: `setup.sh` in `scripts-configmap.yaml`. It prefers the id in `meta.properties`, which is the same one.

use super::values::made;
use crate::shared::prelude::*;

const SCRIPT: &str = "/scripts/setup.sh";

/// Replaces the script by the variables that it exports for pod `number`.
pub(super) fn export_variables(number: Option<usize>, process: &mut Process) {
    if let Some(variables) = exported(number, process) {
        process.environment.retain(|own| variables.iter().all(|(name, _)| *name != own.name.as_str()));
        process.environment.extend(
            variables.into_iter().map(|(name, value)| Variable::new(made(name, value.span()), Some(value))),
        );
        // It is for the log files of the image, and no misspelt setting.
        process.environment.retain(|own| own.name.as_str() != "KAFKA_LOG_DIR");
        (process.entrypoint, process.parsed) = Default::default();
    }
}

fn exported(number: Option<usize>, process: &Process) -> Option<Vec<(&'static str, Text)>> {
    if !process.words().map(Text::as_str).eq([SCRIPT]) {
        return None;
    }
    let mount = process.mounts.iter().find(|mount| mount.target.as_str() == SCRIPT)?;
    let MountSource::Content(script) = &mount.source else { return None };
    if !script.as_str().trim_end().ends_with("exec /entrypoint.sh /run.sh") {
        return None;
    }

    let between = |before: &str, after: &str| {
        let start = script.as_str().find(before)? + before.len();
        Some(script.slice().range(start..start + script.as_str().get(start..)?.find(after)?))
    };
    let written = between("KAFKA_CFG_NODE_ID=\"$((ID + ", ")")?;
    let first: u32 = written.as_str().parse().ok()?;
    let id = |number: usize| u64::from(first) + number as u64;
    let own = number
        .map_or_else(|| Text::hole(written.span()), |number| made(&id(number).to_string(), written.span()));
    let value =
        |name: &str| process.variable(name).and_then(|own| own.value.as_ref()).map_or("", Text::as_str);

    let roles = value("KAFKA_CFG_PROCESS_ROLES");
    let mut found = vec![(if roles.is_empty() { "KAFKA_CFG_BROKER_ID" } else { "KAFKA_CFG_NODE_ID" }, own)];
    if roles.contains("controller") && value("KAFKA_CFG_CONTROLLER_QUORUM_VOTERS").is_empty() {
        let address = between("$node_id@", "\"")?;
        let count: u8 = between("$pod_id -ge ", " ")?.as_str().parse().ok()?;
        let voter = |number: usize| {
            format!("{}@{}", id(number), address.as_str().replace("$pod_id", &number.to_string()))
        };
        let voters = Vec::from_iter((0..count.into()).map(voter)).join(",");
        found.push(("KAFKA_CFG_CONTROLLER_QUORUM_VOTERS", made(&voters, address.span())));
    }
    for name in ["KAFKA_CFG_ADVERTISED_LISTENERS", "KAFKA_CFG_BROKER_RACK"] {
        found.extend(between(&format!("export {name}"), "\n").map(|value| (name, Text::hole(value.span()))));
    }
    Some(found)
}
