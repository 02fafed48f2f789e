//! Works out the variables of a container: those that its shell starts with, and those that reach the image's entrypoint.

use std::borrow::Cow;

use super::run::ContainerRun;
use super::view::ContainerView;
use crate::shared::prelude::*;
use kraftlint_knowledge::image::ContainerEnvironment;
use kraftlint_knowledge::image::scripts::unsets_variable;
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_knowledge::secret::is_secret_key;
use kraftlint_model::{EndpointKind, Networking};

/// Returns the variables that the entrypoint receives. From the lowest precedence to the highest, they come from the Dockerfile, the
/// `service_variables`, the exports before the entrypoint, and the `NAME=value` words after it.
///
/// `HOSTNAME` is only added if the name of a variable ends with `_COMMAND`.
pub(super) fn for_entrypoint<'v>(
    container: &ContainerView<'_>,
    service_variables: &'v [Variable],
    run: &ContainerRun,
) -> ContainerEnvironment<'v> {
    let image_variables = container.image_variables(service_variables).map(Cow::Owned);
    let mut environment =
        ContainerEnvironment::new(image_variables.chain(service_variables.iter().map(Cow::Borrowed)));

    // Bitnami's entrypoint runs the commands in variables such as `KAFKA_NODE_ID_COMMAND`, which may use the host name.
    if let Some((name, value)) = hostname_variable(container.process)
        && environment.iter().any(|variable| variable.name.as_str().ends_with("_COMMAND"))
    {
        environment.set(name, Some(value), SettingOrigin::Image);
    }

    apply_exports(&mut environment, run);
    for word in &run.assignments {
        if let Some((name, value)) = word.slice().split_once(b'=') {
            environment.set(name.to_text(), Some(value.to_text()), SettingOrigin::Override);
        }
    }
    environment
}

/// Applies what the start commands export and unset. A variable that they may or may not change becomes unknown.
fn apply_exports(environment: &mut ContainerEnvironment<'_>, run: &ContainerRun) {
    // `export "KAFKA_$name=…"` may change any variable whose name matches.
    for pattern in script::computed_exports(&run.started.script) {
        let names = environment.iter().map(|variable| &variable.name);
        let matching: Vec<Text> =
            names.filter(|name| script::may_expand_to(pattern.as_str(), name.as_str())).cloned().collect();
        for name in matching {
            environment.set(name, Some(Text::hole(pattern.span())), SettingOrigin::Override);
        }
    }

    for (name, value) in run.cluster_commands.exports.iter().filter(|(name, _)| name.known_str().is_some()) {
        environment.set(name.clone(), Some(value.clone()), SettingOrigin::Override);
    }

    for name in &run.cluster_commands.uncertain {
        let Some(old_value) = environment.get(name.as_str()) else { continue };
        let is_unset = run.only_leads_to_entrypoint && unsets_variable(&run.started.script, name.as_str());
        let value = if is_unset { None } else { Some(Text::hole(old_value.span())) };
        environment.set(name.clone(), value, SettingOrigin::Override);
    }
}

/// Returns the names and values of the variables that the container's shell starts with, followed by the paths and contents of the
/// files from its init containers.
///
/// Findings show where a value comes from, so values that may be secrets are treated as unknown.
pub(super) fn for_shell(container: &ContainerView<'_>) -> Vec<(Text, Text)> {
    let service_variables = &container.process.environment;
    let mut variables = Vec::with_capacity(service_variables.len());
    for Variable { name, value, .. } in
        container.image_variables(service_variables).chain(service_variables.iter().cloned())
    {
        let value = match &value {
            Some(value) if !is_secret_key(name.as_str()) => placeholder::replace_with_holes(value),
            _ => Text::hole(name.span()),
        };
        variables.push((name, value));
    }
    variables.extend(hostname_variable(container.process));

    for file in &container.init_files {
        if let MountSource::Content(text) = &file.source {
            variables.push((file.target.clone(), text.slice().trim().to_text()));
        }
    }
    variables
}

/// Returns the name and value of `HOSTNAME`, unless the user sets that variable or the host name is unknown.
fn hostname_variable(process: &Process) -> Option<(Text, Text)> {
    let hostname = hostname(process)?;
    if process.variable("HOSTNAME").is_some() {
        return None;
    }
    Some((Text::decoded("HOSTNAME", process.name.span()), hostname))
}

/// Returns the name of a numbered pod, or else the `hostname` of a container with a network stack of its own.
fn hostname(process: &Process) -> Option<Text> {
    if let Some(pod_name) = process.instance.numbered_name() {
        return Some(Text::decoded(pod_name, process.name.span()));
    }
    let endpoint = process.endpoints().iter().find(|endpoint| endpoint.kind == EndpointKind::Hostname)?;
    if !matches!(process.networking(), Networking::Own) {
        return None;
    }
    Some(Text::decoded(endpoint.host.as_str(), endpoint.host.span()))
}
