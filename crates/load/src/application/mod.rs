//! The programs that connect to Kafka: their settings, their files and their code.

mod broker_addresses;
mod built_in;
mod code;
mod code_comments;
mod code_settings;
mod connectors;
mod defaults;
mod exec;
mod inline_programs;
mod libraries;
mod login;
mod mentions;
mod misread;
mod mounted_settings;
mod on_host;
mod own_container;
mod program_files;
mod property_sources;
mod proxies;
mod reporters;
mod scrapes;
mod script_programs;
mod script_tools;
mod spring_code;
mod spring_topics;

use crate::shared::reader::Reader;
pub(crate) use inline_programs::find as find_inline;
use model::{Model, ProcessRef};

/// Adds the programs that connect to the nodes. `unknown`: the containers that are neither a node nor a known client, with their names.
pub(crate) fn read(reader: &mut Reader<'_>, model: &mut Model, unknown: Vec<(ProcessRef, String)>) {
    mentions::find(reader, model, unknown);
    program_files::find(reader, model);
    program_files::open_for_checks(reader);
    own_container::find(reader, model);
    exec::find(reader, model);
    defaults::apply(reader, model);
    on_host::find(reader, model);
    script_tools::find(reader, model);
    script_programs::find(reader, model);
    code::on_host(reader, model);
    connectors::find(reader, model);
    libraries::find(reader, model);
    property_sources::find(reader, model);
    login::find(reader, model);
    misread::find(reader, model);
    spring_topics::find(reader, model);
    spring_code::find(reader, model);
    reporters::find(model);
}
