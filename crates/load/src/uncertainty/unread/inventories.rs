//! Finds Ansible inventories that seem to have hosts for Kafka, although no node was read from them.

use crate::platform::ansible::inventories::INVENTORY_FOLDERS;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::{self, mentions_kafka_or_kraft};
use kraftlint_model::{UnreadDeployment, UnreadKind};

/// Returns the `inventories` that mention Kafka, or whose project has a Jinja template with server settings among `files`.
pub(super) fn find(reader: &Reader<'_>, inventories: &[Span], files: &[FileId]) -> Vec<UnreadDeployment> {
    let mut kafka_projects = HashSet::default();
    for file in files {
        let source = reader.sources.file(*file);
        if by_name::extension(source.name()) == "j2"
            && kafka_signs::first_server_setting(source.bytes()).is_some()
        {
            kafka_projects.insert(project_folder(source.name(), &["roles", "playbooks", "templates"]));
        }
    }

    let mut unread = Vec::new();
    for inventory in inventories {
        let source = reader.sources.file(inventory.file);
        if kafka_projects.contains(project_folder(source.name(), &INVENTORY_FOLDERS))
            || kafka_signs::lines(source.bytes()).any(|line| mentions_kafka_or_kraft(line.text))
        {
            unread.push(UnreadDeployment { span: *inventory, kind: UnreadKind::Inventory });
        }
    }
    unread
}

/// Returns the parent of the outermost component of `file` that is one of the `subfolders`, or else the folder of `file`.
///
/// With the subfolders `roles` and `templates`, the project of `infra/roles/kafka/templates/server.j2` is `infra`.
fn project_folder<'f>(file: &'f str, subfolders: &[&str]) -> &'f str {
    let outermost = path::upwards(file).filter(|folder| subfolders.contains(&path::file_name(folder))).last();
    path::parent(outermost.unwrap_or(file))
}
