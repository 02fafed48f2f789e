//! KL620: a mounted configuration file that the image's entrypoint does not read.
//!
//! Sources: apache/kafka `docker/jvm/launch` and `KafkaDockerWrapper`, confluentinc/kafka-images `configure`: both write the file that
//! Kafka reads at each start. Until August 2023, so did `kafka_initialize` in bitnami/containers, `bitnami/kafka`, unless there was a file in
//! `/bitnami/kafka/config`.

pub(crate) mod program;

use crate::base::prelude::*;
use kraftlint_knowledge::image::bitnami_scripts::edits_mounted_file;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    out.extend(if cx.node.image.family() == Family::Bitnami { overwritten(cx) } else { unread(cx) });
}

fn unread(cx: &OneNode<'_>) -> Option<Finding> {
    let (node, mount) = (cx.node, cx.model.ignored_properties_mount(cx.node)?);
    let how = if node.built_image.iter().flat_map(|built| &built.files).any(|copy| std::ptr::eq(copy, mount))
    {
        "copied to"
    } else {
        "mounted at"
    };
    let is_written = node.image.family() == Family::Apache && mount.target.as_str() == APACHES_OWN;
    let finding = if is_written && mount.read_only && how == "mounted at" {
        read_only(node, mount)
    } else {
        without_effect(node, mount, how)
    };

    let image = node.image.facts;
    let prefix = image.prefix?;
    let help = match image.config_files.first() {
        Some(file) => format!(
            "On startup, the image generates its own file from the {prefix} variables. Mount yours at \
             {file}, where the image looks for one."
        ),
        None => format!(
            "On startup, the image builds Kafka's configuration from its {prefix} variables. Turn the \
             settings in your file into variables; for example, log.retention.hours becomes \
             {prefix}LOG_RETENTION_HOURS."
        ),
    };
    Some(finding.help(help))
}

fn overwritten(cx: &OneNode<'_>) -> Option<Finding> {
    const HELP: &str = "This tag of the image writes its KAFKA_CFG_ variables into that file on startup; if it cannot, \
         it exits with `Read-only file system`. Mount yours at /bitnami/kafka/config/server.properties, \
         where the image looks for one.";
    let node = cx.node;
    let process = cx.process_of(node)?;
    cx.model.stock_image(node).filter(|image| edits_mounted_file(&ImageReference::parse(image.as_str())))?;
    let entry = node.entrypoint.as_ref().filter(|e| e.is_unmodified)?;
    let mount = process.mounts.iter().find(|m| m.target.as_str() == BITNAMIS_OWN && m.read_only)?;
    // If the image reads another mounted file, this one may have another purpose.
    if entry.mounted_config.is_some_and(|file| file != mount.target.span()) {
        return None;
    }
    Some(read_only(node, mount).help(HELP))
}

fn read_only(node: &Node, mount: &Mount) -> Finding {
    let message = format!("{node} does not start, because {} is mounted read-only", mount.target);
    Finding::at(Code::KL620, mount.target.slice(), message)
        .label("the image writes this file")
        .severity(Severity::Error)
        .effect(Effect::RefusesStart, Some(RefusedBy::Image))
        .key("server.properties")
}

fn without_effect(node: &Node, mount: &Mount, how: &str) -> Finding {
    let message = format!("{node} does not read the configuration file that is {how} {}", mount.target);
    Finding::at(Code::KL620, mount.target.slice(), message)
        .label("its settings have no effect")
        .key("server.properties")
}

/// The file that `KafkaDockerWrapper` writes.
const APACHES_OWN: &str = "/opt/kafka/config/server.properties";

/// The file that Bitnami's scripts write.
pub(crate) const BITNAMIS_OWN: &str = "/opt/bitnami/kafka/config/server.properties";
