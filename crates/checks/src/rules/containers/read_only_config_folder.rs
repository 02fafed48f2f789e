//! KL629: the image's start script cannot write Kafka's configuration, because of a read-only mount or container.
//!
//! Source: confluentinc/kafka-images `configure` ("dub path /etc/kafka/ writable"); apache/kafka `docker/jvm/launch` and `KafkaDockerWrapper`.

use crate::base::prelude::*;
use kraftlint_knowledge::image::WrittenFolders;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let image = node.image.facts;
    let Some(WrittenFolders { config: folder, logs }) = image.written_folders else { return };
    let Some(entry) = &node.entrypoint else { return };
    if image.file_replaces_variables && entry.mounted_config.is_some() {
        return;
    }

    let Some(process) = cx.process_of(node) else { return };
    let volume = cx.model.volume_at(node, folder);
    if let Some(volume) = volume.filter(|volume| volume.is_read_only && volume.path() == folder) {
        let how = cx.wording(node.process).single_file;
        let message = format!(
            "{} cannot write its configuration to {folder}, because the mount there is read-only",
            node.title()
        );
        let finding = Finding::at(Code::KL629, volume.target.slice(), message)
            .label("the start script of the image writes here")
            .help(format!(
                "The container exits before Kafka starts. Mount only the individual files that you need, \
                 each {how}."
            ))
            .key("server.properties");
        out.push(finding);
        return;
    }
    let read_only = process.read_only.as_ref().filter(|v| v.known_str().is_some_and(|v| v.trim() == "true"));
    let Some(value) = read_only else { return };
    if volume.is_some() || cx.model.stock_image(node).is_none() {
        return;
    }

    let writable = (cx.wording(node.process).writable)(&[folder, logs, "/tmp"]);
    // An empty folder would hide the files from which Bitnami's scripts start.
    let advice =
        if node.image.family() == Family::Bitnami { String::new() } else { format!(", or {writable}") };
    let message = format!(
        "{} cannot write its configuration to {folder}, because the whole container is read-only",
        node.title()
    );
    let finding = Finding::at(Code::KL629, value.slice(), message)
        .label("only mounts are writable")
        .help(format!("The container exits before Kafka starts. Remove this line{advice}."))
        .key("read_only");
    out.push(finding);
}
