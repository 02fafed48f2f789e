//! Decides whether a container may run with other settings than its manifest shows, because of a script, a mount or a patch.
//!
//! If so, the reason is described as a gap, and the variables that may be reassigned become holes.

use crate::platform::kubernetes::objects::KubernetesObject;
use crate::platform::kubernetes::workload::WorkloadObject;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::certificate;
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_knowledge::image::scripts::{may_read_from, only_leads_to_entrypoint};
use kraftlint_knowledge::image::variable::without_prefix;
use kraftlint_knowledge::image::{self, ImageFacts};

/// Returns `true` if `process` may get settings that its manifest does not show.
pub(super) fn may_exist(workload: &WorkloadObject<'_>, process: &Process, is_kafka: bool) -> bool {
    // For programs other than Kafka, every patch is assumed to matter, because it may change one of their ConfigMaps.
    let mut overlays = workload.group.patching_overlays();
    let may_be_patched = overlays.any(|overlay| !is_kafka || overlay.may_change_node(process.name.as_str()));
    if !workload.object.is_complete() || may_be_patched {
        return true;
    }
    is_kafka && !is_startup_fully_visible(process)
}

/// Returns the gap that explains why the variables of `container` are incomplete, or `None` if it has no `image` to point to.
pub(super) fn environment_gap(
    workload: &KubernetesObject,
    container: &YamlValue,
    has_hidden_settings: bool,
) -> Option<InputGap> {
    // A template need not be valid YAML before it is rendered, so its syntax errors are not named as the cause.
    let (cause, reason) = if workload.has_syntax_error && !workload.is_template {
        (GapCause::PartialFile, "its file is not valid YAML")
    } else if !has_hidden_settings && container.has("envFrom") {
        (GapCause::UnreadEnvFrom, "it takes variables from a ConfigMap or Secret that was not read")
    } else {
        (GapCause::StartScript, "the container's start command or a Kubernetes operator may add settings")
    };
    container.span("image").map(|place| InputGap::new(place, cause, reason))
}

/// Replaces with a hole the value of each variable that may be reassigned when `process` starts, possibly differently in each pod.
///
/// This applies to the variables that its command assigns. An unread entrypoint is also assumed to compute a node id that is not a number.
pub(super) fn hide_reassigned_values(
    process: &Process,
    variables: &mut [Variable],
    has_unread_entrypoint: bool,
) {
    for variable in variables {
        let is_assigned = process.has_command() && process.actions().may_assign(variable.name.as_str());
        let is_computed_id = has_unread_entrypoint && is_node_id(variable) && !has_numeric_value(variable);
        if is_assigned || is_computed_id {
            variable.value = Some(Text::hole(variable.name.span()));
        }
    }
}

/// Returns `true` if the files show everything that happens in the container before Kafka starts.
fn is_startup_fully_visible(process: &Process) -> bool {
    let official_image =
        process.image.as_ref().filter(|image| ImageReference::parse(image.as_str()).is_official());
    if may_read_unknown_mount(process, official_image.map(|name| image::identify(name, &[]))) {
        return false;
    }

    let is_image_known = official_image.is_some() || process.build.is_some();
    if process.has_command() {
        let script = process.actions();
        return is_image_known
            && (only_leads_to_entrypoint(script) || script.commands.iter().any(script::starts_server));
    }

    // A custom image often exists to compute the node id and other values that differ between pods. A fixed id suggests otherwise.
    is_image_known
        || process.environment.iter().any(|variable| is_node_id(variable) && has_numeric_value(variable))
}

/// Returns `true` if the image may find configuration or scripts in a mount whose content is not among the files.
///
/// Only paths that suggest such content count, such as `/etc/kafka` or `/scripts`. Certificates do not, and nor do paths that an
/// `official_image` is known not to read.
fn may_read_unknown_mount(process: &Process, official_image: Option<&ImageFacts>) -> bool {
    const CONFIG_PATH_HINTS: [&str; 7] = ["config", "conf", "/etc", "/mnt", "script", "/opt/kafka", "secret"];
    process.mounts.iter().any(|mount| {
        let target = mount.target.as_str();
        let is_content_known = matches!(mount.source, MountSource::Content(_))
            || process.empty_folders.iter().any(|folder| folder.as_str() == target);
        !is_content_known
            && contains_any(target, &CONFIG_PATH_HINTS)
            && !certificate::is_certificate_path(target)
            && official_image.is_none_or(|image| may_read_from(image, mount.path()))
    })
}

fn is_node_id(variable: &Variable) -> bool {
    without_prefix(variable.name.as_str()) == Some("NODE_ID")
}

fn has_numeric_value(variable: &Variable) -> bool {
    variable.value.as_ref().and_then(Text::number::<u32>).is_some()
}
