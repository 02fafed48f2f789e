//! Scripts that edit the sample file of a Kafka that is already installed. Someone may have changed that file before.

use crate::shared::prelude::*;
use crate::shared::properties::edited;

const QUORUM_KEYS: [&str; 2] = ["quorum.voters=", "quorum.bootstrap.servers="];

/// The releases whose sample the script begins with, if it makes a cluster's node of it.
pub(super) fn release(
    reader: &Reader<'_>,
    model: &Model,
    script: &Script,
    file: FileId,
) -> Option<VersionSet> {
    if !script.mentions_any(&QUORUM_KEYS) {
        return None;
    }
    // A file nearby is more likely to be the one that is installed, and an image has its own.
    let folder = path::parent(reader.sources.name(file));
    let is_near =
        |node: &Node| !node.is_written_by_script && path::is_below(&node.folder, path::parent(folder));
    if model.nodes.iter().any(is_near)
        || by_name::find_in(reader.files, folder, &by_name::DOCKERFILES).is_some()
    {
        return None;
    }

    let named = reader
        .options_in(file)
        .kafka_version
        .or_else(|| edited::only_release(reader.code(file).as_str().lines()));
    // Only Kafka 3 has this folder.
    named.or_else(|| script.mentions("config/kraft").then(|| VersionSet::between((3, 3, 0), (4, 0, 0))))
}

/// Keeps only the settings that the script has written.
pub(super) fn forget(node: &mut Node) {
    let Some(sample) = node.sample.take() else { return };
    let mut settings = KafkaSettings::default();
    for setting in node.settings.iter().filter(|setting| setting.origin != SettingOrigin::Image) {
        settings.set(setting.clone());
    }
    node.replace_settings(settings);
    node.incomplete = Some(InputGap::new(
        sample,
        GapCause::Elsewhere,
        "the script edits a file that is not among the checked files",
    ));
}
