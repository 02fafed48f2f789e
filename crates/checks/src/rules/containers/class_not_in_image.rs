//! KL619: a class that the image does not have.
//!
//! Sources: confluentinc/kafka-images, whose cp-kafka lacks the plugins of cp-server; the Dockerfiles of the other images, which have
//! Kafka's own classes only.

use crate::base::lookups::jvm;
use crate::base::prelude::*;

/// The settings whose classes a broker loads when it starts.
const KEYS: [&str; 8] = [
    "metric.reporters",
    "kafka.metrics.reporters",
    "authorizer.class.name",
    "principal.builder.class",
    "create.topic.policy.class.name",
    "alter.config.policy.class.name",
    "replica.selector.class",
    "ssl.engine.factory.class",
];

/// The folders with Kafka's own jars.
const LIBS: [&str; 3] = ["/usr/share/java/kafka/", "/opt/kafka/libs/", "/opt/bitnami/kafka/libs/"];

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let facts = node.image.facts;
    if !facts.has_only_kafkas_classes || !node.shows_all_files {
        return;
    }
    let has_unseen_variables = node.entrypoint.as_ref().is_some_and(|entry| !entry.has_all_variables);
    let Some(process) = cx.process_of(node) else { return };
    let Some(image) = cx.model.stock_image(node).map(Text::as_str) else { return };
    // A mounted folder may have the class, and CLASSPATH may name it.
    let may_hold = |m: &Mount| {
        let target = m.target.as_str();
        // Only the jars directly in Kafka's own folder are on the class path.
        let is_too_deep =
            LIBS.iter().any(|libs| target.strip_prefix(libs).is_some_and(|rest| !rest.is_empty()));
        target.ends_with(".jar")
            || contains_any(target, &["lib", "java", "plugin", "/opt/kafka", "/usr/share"])
                && !target.starts_with("/var/lib/kafka")
                && !is_too_deep
    };
    // The older name of cp-server.
    let is_enterprise = image.contains("enterprise");
    if is_enterprise
        || process.has_pre_start
        || process.has_unknown_mount()
        || facts.contents(image, node.versions).is_none()
        || process.mounts.iter().chain(node.copied_files()).any(may_hold)
        || has_unseen_variables && process.mounts.iter().any(|mount| may_be_in_class_path(node, mount))
        || sets_class_path(node, process)
    {
        return;
    }
    // The handlers of a listener that has a login.
    let handlers = node
        .settings
        .iter()
        .filter(|s| s.key().starts_with("listener.name.") && s.key().ends_with(".callback.handler.class"));
    let is_used = |setting: &&Setting| {
        let listener = setting.key().split('.').nth(2).unwrap_or("").to_ascii_uppercase();
        node.listeners().is_some_and(|(_, all)| all.names().any(|name| name == listener))
            && node.protocol_of(&listener).is_some_and(|protocol| protocol.starts_with("SASL"))
    };
    for setting in KEYS.iter().filter_map(|key| node.settings.get(key)).chain(handlers.filter(is_used)) {
        let Some(class) = list::non_empty_elements(setting.value.slice()).find(|c| is_foreign(*c)) else {
            continue;
        };
        let name = class.as_str();
        let is_confluent = name.starts_with("io.confluent.");
        let help = match facts.family {
            Family::Confluent if is_confluent => {
                "Only confluentinc/cp-server has this class. Use that image, or remove the setting."
                    .to_owned()
            }
            _ => format!(
                "Mount the jar with this class into the container and add it to CLASSPATH, or remove {}.",
                setting.key()
            ),
        };
        let message = format!("{node} does not start, because {} has no class {name}", facts.title);
        let finding = Finding::at(Code::KL619, class, message)
            .label("not in this image")
            .help(format!("Kafka exits with \"Class {name} cannot be found\". {help}"))
            .key(setting.key());
        out.push(finding);
    }
}

fn sets_class_path(node: &Node, process: &Process) -> bool {
    let is_class_path = |name: &Text| name.as_str() == "CLASSPATH";
    let mut options = jvm::variables(node).flat_map(|(_, value)| jvm::options(value));
    if options.any(|option| matches!(option.as_str(), "-cp" | "-classpath")) {
        return true;
    }
    if let Some(entry) = &node.entrypoint {
        return entry.unused_variables.iter().any(|variable| is_class_path(&variable.name));
    }
    let of_image = node.built_image.iter().flat_map(|built| &built.variables).map(|(name, _)| name);
    let mut names = process.environment.iter().map(|variable| &variable.name).chain(of_image);
    names.any(is_class_path) || process.started().script.mentions_any(&["CLASSPATH", "kafka.Kafka"])
}

/// An unseen CLASSPATH may name any folder but that of the data.
fn may_be_in_class_path(node: &Node, mount: &Mount) -> bool {
    let has_data = node.image.facts.data_folder.is_some_and(|data| path::is_below(data.folder, mount.path()));
    !has_data && !path::file_name(mount.path()).contains('.')
}

/// True for a class that is neither Kafka's nor Java's.
fn is_foreign(class: Slice<'_>) -> bool {
    const OWN: [&str; 5] = ["org.apache.kafka.", "kafka.", "java.", "javax.", "io.confluent.telemetry."];
    let is_name = class.known_str().is_some_and(kraftlint_knowledge::kafka::class::is_qualified_name);
    is_name && !starts_with_any(class.as_str(), &OWN)
}
