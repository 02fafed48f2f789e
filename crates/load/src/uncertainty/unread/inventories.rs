//! Inventories of Ansible with hosts for Kafka.

use crate::platform::ansible::inventories::FOLDERS;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::{self, says_kafka};
use kraftlint_model::{UnreadDeployment, UnreadKind};

/// An inventory counts if it says Kafka, or if one of `files` near it is a Jinja template with the settings of a server.
pub(super) fn find(reader: &Reader<'_>, inventories: &[Span], files: &[FileId]) -> Vec<UnreadDeployment> {
    let sources = files.iter().map(|file| reader.sources.file(*file));
    let templates = sources.filter(|file| {
        by_name::extension(file.name()) == "j2" && kafka_signs::server_settings(file.bytes()).is_some()
    });
    let homes: HashSet<String> =
        templates.map(|file| above(file.name(), &["roles", "playbooks", "templates"]).to_owned()).collect();
    let is_for_kafka = |name: &str, text: &[u8]| {
        homes.contains(above(name, &FOLDERS)) || kafka_signs::lines(text).any(|line| says_kafka(line.text))
    };
    let found = inventories
        .iter()
        .filter(|sign| is_for_kafka(reader.sources.name(sign.file), reader.sources.file(sign.file).bytes()));
    found.map(|span| UnreadDeployment { span: *span, form: UnreadKind::Inventory }).collect()
}

/// The folder of a file, or that above the outermost one with one of these `names`.
fn above<'f>(file: &'f str, names: &[&str]) -> &'f str {
    path::parent(
        path::upwards(file).filter(|folder| names.contains(&path::file_name(folder))).last().unwrap_or(file),
    )
}
