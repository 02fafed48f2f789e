//! Works out the settings of a node that is started by its image's entrypoint, which generates them from variables and mounted files.

use super::config_file::{self, MountedFile};
use super::run::ContainerPurpose;
use super::view::{ContainerView, InspectedContainer};
use super::{config_folder, vendor_scripts};
use crate::shared::compose::toolbox::is_toolbox;
use crate::shared::prelude::*;
use crate::shared::properties::edited;
use crate::shared::shell::command_kinds;
use kraftlint_knowledge::image::scripts::guards_entrypoint;
use kraftlint_knowledge::image::{EntrypointInput, ImageFacts, style};
use kraftlint_knowledge::kafka::cluster_id::{IdValue, NodeClusterId};
use kraftlint_knowledge::script::PossibleEdits;
use kraftlint_model::ImageEntrypoint;

/// Fills in the settings that the image's entrypoint generates. Returns `false` if the container is not a node.
///
/// Also records the node's cluster id, its mounted files and its entrypoint. The node is marked as incomplete if a custom command or a
/// changed start script may produce other settings.
pub(super) fn fill_settings(
    reader: &mut Reader<'_>,
    inspected: InspectedContainer<'_>,
    node: &mut Node,
) -> bool {
    let InspectedContainer { deployment, container, environment, run, .. } = inspected;
    let image = node.image.facts;
    let first_word = container.process.command.as_ref().and_then(|command| command.words.first());
    let runs_entrypoint = match first_word.and_then(|word| image.starts_server(word.as_str())) {
        Some(false) => return false,
        Some(true) => true,
        None => run.purpose == ContainerPurpose::Entrypoint,
    };
    // Kafka's images also contain its tools, so an unknown script needs more evidence to be taken for a server.
    let may_be_tool = !runs_entrypoint || is_toolbox(deployment, container.process, image);
    if may_be_tool
        && !inspected.has_server_variable()
        && config_file::find_by_content(reader, container).is_none()
    {
        return false;
    }

    let mut mounted = config_file::find_for_entrypoint(inspected, image)
        .filter(|file| !config_file::stays_empty(inspected, &file.mount));
    let mount_span = mounted.as_ref().map(|file| file.mount.target.span());
    let variable_names =
        environment.iter().filter(|variable| variable.value.is_some()).map(|variable| variable.name.as_str());
    // If the variables follow no known naming convention, the settings can only come from a file.
    if mounted.is_none() && style::of_container(image, variable_names).is_none() {
        mounted = config_file::find_by_content(reader, container);
        if mounted.is_none() {
            return false;
        }
    }

    let Some(simulation) = simulate(reader, inspected, node, mounted.as_ref()) else { return false };
    config_file::add_format_files(reader, inspected, node);
    let start_gap = if runs_entrypoint {
        changed_script_gap(inspected)
    } else {
        Some(custom_command_gap(container.process, node))
    };
    if let Some(gap) = start_gap {
        edited::mark_rewritten(reader, node, gap);
    }

    let file_span = if simulation.assumes_no_file { None } else { mount_span };
    record_entrypoint(inspected, node, simulation.unused_variables, file_span);
    true
}

/// The results of [`simulate`] that it does not store in the node.
struct Simulation {
    /// The variables that did not become settings.
    unused_variables: Vec<Variable>,
    /// Whether the mounted config folder was assumed to be empty.
    assumes_no_file: bool,
}

/// Simulates the entrypoint with the `mounted` file. Returns `None` if it starts no server.
///
/// Gives `node` the resulting settings, their gap, its cluster id and `missing_id`. Settings that the start may edit become unknown.
fn simulate(
    reader: &mut Reader<'_>,
    inspected: InspectedContainer<'_>,
    node: &mut Node,
    mounted: Option<&MountedFile>,
) -> Option<Simulation> {
    let InspectedContainer { container, environment, run, .. } = inspected;
    let image = node.image.facts;
    let file = mounted.map(|mounted| config_file::read(reader, node, &mounted.mount, &mounted.path));
    let empty_folder = match (mounted, &file) {
        (Some(mounted), Some(file)) if config_folder::may_lack_file(inspected, image, mounted, file) => {
            Some(&mounted.mount)
        }
        _ => None,
    };

    let sample_gap = replaced_sample_gap(container, image);
    let result = image.start(EntrypointInput {
        versions: node.versions,
        anchor: node.anchor,
        environment,
        variables_gap: container.variables_gap(run).or(sample_gap.as_ref()),
        file: if empty_folder.is_some() { None } else { file },
        overrides: &run.overrides,
    });
    if !result.is_server {
        return None;
    }

    node.settings = result.settings;
    node.settings_gap = result.gap;
    if let Some(mount) = empty_folder {
        config_folder::assume_no_file(reader, node, mount);
    }
    if let Some(mounted) = mounted {
        node.mark_edited_unknown(&PossibleEdits::for_path(&mounted.path, &run.cluster_commands.edits));
    }
    // An unknown id is random if the start generates one, as in `export CLUSTER_ID=$(kafka-storage random-uuid)`.
    node.cluster_ids.extend(result.cluster_id.map(|id| match (&id.value, run.cluster_commands.random_id) {
        (IdValue::Unknown, Some(span)) => NodeClusterId { value: IdValue::Random, span, ..id },
        _ => id,
    }));
    node.missing_id = result.missing_id;
    Some(Simulation { unused_variables: result.unused_variables, assumes_no_file: empty_folder.is_some() })
}

/// Returns a gap if the entrypoint starts from Kafka's sample file, and a mount may replace that file.
fn replaced_sample_gap(container: &ContainerView<'_>, image: &ImageFacts) -> Option<InputGap> {
    if !image.starts_from_sample {
        return None;
    }
    let mount = container
        .mounts()
        .find(|mount| ends_with_any(mount.path(), &["/config", "/kraft", "/server.properties"]))?;
    let why = "this mount may replace the sample file that it starts from";
    Some(InputGap::new(mount.target.span(), GapCause::Elsewhere, why))
}

fn changed_script_gap(inspected: InspectedContainer<'_>) -> Option<InputGap> {
    let span = vendor_scripts::find_change(inspected.container, inspected.run)?;
    Some(InputGap::new(span, GapCause::StartScript, "this changes the image's start script"))
}

fn custom_command_gap(process: &Process, node: &Node) -> InputGap {
    let span =
        process.command.as_ref().or(process.entrypoint.as_ref()).map_or(node.anchor, |words| words.span);
    InputGap::new(
        span,
        GapCause::StartScript,
        "its custom start command may change the environment variables",
    )
}

/// Records in `node` that the entrypoint has a known patch, or else what it receives if nothing before it changes a setting.
/// With a patch, the node also gets the known cluster ids with which the build formats its storage.
///
/// `file_span` is the mount of the configuration file for the entrypoint.
fn record_entrypoint(
    inspected: InspectedContainer<'_>,
    node: &mut Node,
    unused_variables: Vec<Variable>,
    file_span: Option<Span>,
) {
    let InspectedContainer { container, run, .. } = inspected;
    if vendor_scripts::are_patched_for_kraft(inspected, node) {
        node.has_known_patch = true;
        let build_formats =
            Script { commands: run.build_commands.clone(), ..Script::default() }.format_calls();
        let build_ids = build_formats.iter().filter_map(command_kinds::cluster_id);
        node.cluster_ids.extend(build_ids.filter(|id| matches!(id.value, IdValue::Known(_))));
    } else if container.runs_only_entrypoint() || run.only_leads_to_entrypoint {
        node.entrypoint = Some(Box::new(ImageEntrypoint {
            unused_variables,
            mounted_config: file_span,
            has_all_variables: run.assignments.is_empty() && container.variables_gap(run).is_none(),
            is_unmodified: vendor_scripts::are_pristine(container, run),
        }));
        node.has_guarded_start |= guards_entrypoint(&run.started.script);
    }
}
