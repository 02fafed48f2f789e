//! KL629: the image's start script cannot write Kafka's configuration, because of a read-only mount or container.
//!
//! Source: confluentinc/kafka-images `configure` ("dub path /etc/kafka/ writable"); apache/kafka `docker/jvm/launch` and `KafkaDockerWrapper`.

use crate::diagnostic::{Code, Diagnostic, Severity};
use crate::rules::mounts::is_at_or_below;
use crate::rules::{OneNode, Sink, join_names};
use knowledge::image::Family;

/// A command in a pod that changes a file of a ConfigMap.
pub(in crate::rules) fn in_pod(cx: &OneNode<'_>, out: &mut Sink) {
    for command in cx.model.pod(cx.node).into_iter().flat_map(|pod| &pod.commands) {
        let edits = command.script.edits();
        let Some((file, mount)) =
            edits.iter().find_map(|edit| Some((&edit.file, command.read_only_mount(edit.file.known()?)?)))
        else {
            continue;
        };
        let message =
            format!("a command of {} changes {}, but that file is read-only", cx.node.name, file.as_str());
        let finding = Diagnostic::at(Code::KL629, file.slice(), message)
            .label("cannot be changed")
            .severity(Severity::Warning)
            .related_text(mount, "ConfigMaps and Secrets are always mounted read-only")
            .help("The command fails, so the pod does not start, or Kafka gets the file as it is. Copy the file to an emptyDir, and change and use that copy.");
        out.push(finding.key("server.properties"));
    }
}

pub(in crate::rules) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let (folder, logs) = match node.image.family {
        Family::Apache | Family::ApacheNative => ("/opt/kafka/config", "/opt/kafka/logs"),
        Family::Confluent | Family::ConfluentServer | Family::ConfluentLocal => {
            ("/etc/kafka", "/var/log/kafka")
        }
        Family::Bitnami if cx.node.entry.as_ref().is_some_and(|entry| entry.file.is_none()) => {
            ("/opt/bitnami/kafka/config", "/opt/bitnami/kafka/logs")
        }
        _ => return,
    };
    let Some(process) = cx.process_of(node).filter(|_| node.entry.is_some()) else { return };
    let is_there = |target: &str| target.trim_end_matches('/') == folder;
    let of_pod =
        cx.model.pod(node).into_iter().flat_map(|pod| &pod.volumes).filter(|v| v.is_config && !v.is_part);
    let mut read_only =
        process.mounts.iter().filter(|m| m.read_only).map(|m| &m.target).chain(of_pod.map(|v| &v.target));
    if let Some(target) = read_only.find(|target| is_there(target.as_str())) {
        let how = if cx.model.is_pod(node) { "with subPath" } else { "at its own path" };
        out.push(
            Diagnostic::at(
                Code::KL629,
                target.slice(),
                format!(
                    "{} cannot write its configuration to {folder}, because the mount there is read-only",
                    node.title()
                ),
            )
            .label("the start script of the image writes here")
            .help(format!("The container stops before Kafka starts. Mount only the single files that you need, each {how}."))
            .key("server.properties"),
        );
        return;
    }
    let read_only = process.read_only.as_ref().filter(|v| v.known().is_some_and(|v| v.trim() == "true"));
    let is_writable = process.mounts.iter().any(|m| is_at_or_below(folder, m.target.as_str()));
    let Some(value) = read_only.filter(|_| !is_writable && process.build.is_none()) else { return };
    let folders = [folder, logs, "/tmp"];
    let writable = if cx.model.is_pod(node) {
        format!("mount an emptyDir at {}", join_names(&folders))
    } else {
        let entries = folders.map(|folder| format!("\"{folder}:uid=1000,gid=1000\""));
        format!("give Kafka's user the folders that it writes to: tmpfs: [{}]", entries.join(", "))
    };
    // An empty folder would hide the files from which Bitnami's scripts start.
    let advice =
        if node.image.family == Family::Bitnami { String::new() } else { format!(", or {writable}") };
    out.push(
        Diagnostic::at(
            Code::KL629,
            value.slice(),
            format!(
                "{} cannot write its configuration to {folder}, because the whole container is read-only",
                node.title()
            ),
        )
        .label("only mounts are writable")
        .help(format!("The container stops before Kafka starts. Remove this line{advice}."))
        .key("read_only"),
    );
}
