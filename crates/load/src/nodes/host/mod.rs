//! Finds the nodes and programs that run without a container, from property files, scripts and systemd units.

mod client_files;
mod copied;
mod embedded;
mod env_entries;
mod group_templates;
mod host_network;
mod install_configs;
mod installed_sample;
mod installs;
mod jaas_files;
mod line_ends;
mod log_dirs;
mod login_files;
mod node_files;
mod numbering;
mod other_commands;
mod placeholder_fillers;
mod property_files;
mod rendered_scripts;
mod script_edits;
mod script_files;
mod scripts;
mod shared_files;
mod spring_boot;
mod starts;
mod templates;
mod topic_files;

use crate::platform::kubernetes::objects::KubernetesObjects;
use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::LocatedScript;

/// Adds the nodes and programs that run on hosts to the model. Returns `container_formats`, the format commands of containers,
/// followed by the Kafka commands of the scripts.
///
/// `non_compose_files` is the subset of `files` that does not belong to Compose.
pub(crate) fn read(
    reader: &mut Reader<'_>,
    model: &mut Model,
    files: &[(Candidate, FileId)],
    non_compose_files: &[(Candidate, FileId)],
    objects: &KubernetesObjects,
    container_formats: Vec<LocatedScript>,
) -> Vec<LocatedScript> {
    // Property files are read first, because they take precedence over a template or script that may have generated them.
    property_files::read(reader, model, files);
    templates::add_nodes(reader, model, files);
    let mut commands = container_formats;
    commands.extend(scripts::read(reader, model, non_compose_files));

    let rendered = std::mem::take(&mut reader.rendered);
    for file in &rendered.clients {
        client_files::read_rendered(reader, model, file);
    }
    rendered_scripts::read(reader, model, &rendered.scripts);
    other_commands::add_topics(reader, model, files, &rendered.scripts);
    embedded::add_nodes(reader, model, files, objects);
    embedded::config_maps::add_nodes(reader, model, objects);

    // The remaining steps work out where and how the nodes found above are started.
    host_network::mark_shared_hosts(model, &commands);
    copied::apply_dockerfiles(reader, &mut model.nodes);
    starts::apply(reader, model, &commands);
    jaas_files::mark_nodes_near_jaas_file(reader, model);
    shared_files::record_mounting_voters(reader, model);
    env_entries::add_to_deployments(reader, model);
    topic_files::resolve_config_files(reader, model);
    commands
}
