//! Works out the settings of a node that the user's own commands start. Kafka then only reads its property file and the `--override`
//! arguments, and no variables.

use super::view::InspectedContainer;
use super::{config_file, script_variables, start_file};
use crate::shared::prelude::*;
use crate::shared::properties::edited;
use crate::shared::shell::command_kinds;
use kraftlint_knowledge::script::{FormatCall, FormatClusterId, ServerStart};
use kraftlint_model::Networking;
use kraftlint_reading::text::Holes as _;

/// Fills in the settings of `node` from the last command that starts Kafka. Returns `false` if the container is not a node.
///
/// Also records the variables for Kafka's scripts, and the cluster id with which the build formats the storage.
pub(super) fn fill_settings(
    reader: &mut Reader<'_>,
    inspected: InspectedContainer<'_>,
    node: &mut Node,
) -> bool {
    let InspectedContainer { container, run, .. } = inspected;
    let starts = &run.cluster_commands.starts;
    let Some(start) = starts.last() else { return fill_for_unknown_program(reader, inspected, node) };

    node.script_variables = script_variables::collect(container, run);
    if let Some(config) = &start.config {
        start_file::read(reader, inspected, node, config);
    } else {
        let why = "the start command does not say which configuration file it uses";
        node.settings_gap = Some(InputGap::new(start.span, GapCause::StartScript, why));
    }

    let config_files = distinct(starts.iter().filter_map(|start| start.config.as_ref()).map(Text::as_str));
    if config_files.len() > 1 && starts.iter().any(|start| start.is_conditional) {
        let why = "the file that Kafka starts with depends on a condition";
        edited::mark_rewritten(reader, node, InputGap::new(start.span, GapCause::StartScript, why));
    }

    apply_overrides(node, start);
    add_cluster_id_of_build(inspected, node);
    // A public base image adds no settings of its own, so a complete file is all that Kafka gets.
    node.is_image_known |= node.settings_gap.is_none() && container.is_built_on_public_image();
    true
}

/// Fills in the settings if a program that kraftlint has not read may start Kafka, probably with the mounted property file.
/// Returns `false` if the container has neither such a file nor server variables.
fn fill_for_unknown_program(
    reader: &mut Reader<'_>,
    inspected: InspectedContainer<'_>,
    node: &mut Node,
) -> bool {
    let mounted = config_file::find_by_content(reader, inspected.container);
    let program_span = inspected.container.words.first().map_or(node.anchor, Text::span);
    if let Some(mounted) = &mounted {
        start_file::read(reader, inspected, node, &mounted.mount.target);
    }

    // The gap for the unknown program replaces any gap from reading the file.
    node.settings_gap = None;
    let why = "its custom start script may change how the variables are used";
    edited::mark_rewritten(reader, node, InputGap::new(program_span, GapCause::StartScript, why));
    mounted.is_some() || inspected.has_server_variable()
}

/// Applies the `--override` arguments of `start`, in order. An argument with an unknown key may override any setting before it.
fn apply_overrides(node: &mut Node, start: &ServerStart) {
    let mut overrides = start.overrides.iter().peekable();
    for word in start.words.iter().skip(1) {
        let argument = word.as_str().trim_start_matches("--override=");
        let written_key = argument.split('=').next().unwrap_or_default();
        let matching_override = overrides.next_if(|(key, _)| key.as_str() == written_key);

        if written_key.has_hole() {
            edited::forget_values(node, |setting| script::may_expand_to(written_key, setting.key()));
            node.settings_gap.get_or_insert_with(|| {
                InputGap::new(word.place(), GapCause::StartScript, "this argument may override them")
            });
        } else if let Some((key, value)) = matching_override {
            node.settings.set(Setting::new(key.clone(), value.clone(), SettingOrigin::Override));
        }
    }
    for (key, value) in overrides {
        node.settings.set(Setting::new(key.clone(), value.clone(), SettingOrigin::Override));
    }
}

/// Adds the cluster id with which a `RUN` formats the storage, unless a mount hides the result or the start removes it.
fn add_cluster_id_of_build(inspected: InspectedContainer<'_>, node: &mut Node) {
    let InspectedContainer { container, run, .. } = inspected;
    let is_removed_at_start =
        run.cluster_commands.formats.iter().any(|format| !format.removed_folders.is_empty());
    if !keeps_data_of_image(container.process, node) || is_removed_at_start {
        return;
    }

    // If the build formats several times, each command is for another node.
    let formats = Script { commands: run.build_commands.clone(), ..Script::default() }.format_calls();
    if let [format @ FormatCall { cluster_id: Some(FormatClusterId::Known(_)), .. }] = formats.as_slice() {
        node.cluster_ids.extend(command_kinds::cluster_id(format));
    }
}

/// Returns `true` if the node's data directories are known, and no mount hides what the image has in them.
fn keeps_data_of_image(process: &Process, node: &Node) -> bool {
    let Some(dirs) = node.data_dirs() else { return false };
    // Docker fills a new volume from the image. Kubernetes does not.
    let is_pod = matches!(process.networking(), Networking::Flat);
    let mut mounts = dirs.iter().filter_map(|dir| process.mount_at(dir.path));
    mounts.all(|mount| !is_pod && matches!(mount.source, MountSource::Volume(_) | MountSource::Anonymous))
}
