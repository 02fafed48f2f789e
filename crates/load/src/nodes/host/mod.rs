//! Finds the nodes and programs that run without a container, from property files, scripts and systemd units.

mod copied;
mod embedded;
mod env_entries;
mod group_templates;
mod installed_sample;
mod installs;
mod jaas_files;
mod line_ends;
mod log_dirs;
mod login_files;
mod numbering;
mod other_commands;
mod pieces;
mod property_files;
mod rendered_scripts;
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

/// Adds what runs on hosts, and returns the commands for Kafka in scripts.
///
/// `other_files`: those of the `files` that are not for Compose. `formats`: the format commands of containers.
pub(crate) fn read(
    reader: &mut Reader<'_>,
    model: &mut Model,
    files: &[(Candidate, FileId)],
    other_files: &[(Candidate, FileId)],
    objects: &KubernetesObjects,
    formats: Vec<LocatedScript>,
) -> Vec<LocatedScript> {
    // A finished file counts before the template, script or other file that it may have been made from.
    property_files::read(reader, model, files);
    templates::find(reader, model, files);
    let commands = scripts::scripts(reader, model, other_files, formats);
    let rendered = std::mem::take(&mut reader.rendered);
    rendered.clients.iter().for_each(|file| property_files::read_rendered(reader, model, file));
    rendered_scripts::read(reader, model, &rendered.scripts);
    other_commands::find(reader, model, files, &rendered.scripts);
    embedded::find(reader, model, files, objects);
    embedded::find_rendered(reader, model, objects);
    // With all of these nodes there: where and how they are started.
    scripts::prove_hosts(model, &commands);
    copied::find(reader, &mut model.nodes);
    starts::apply(reader, model, &commands);
    jaas_files::find(reader, model);
    shared_files::find(reader, model);
    env_entries::add(reader, model);
    topic_files::give_to_commands(reader, model);
    commands
}
