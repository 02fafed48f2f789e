//! KL826: a connector or converter that the image of a Connect worker does not have.
//!
//! Sources: the Dockerfiles in confluentinc/kafka-images and debezium/container-images; see [`kraftlint_knowledge::neighbour::connect`].

pub(crate) mod of_kafka;

use crate::base::prelude::*;
use kraftlint_knowledge::image;
use kraftlint_knowledge::kafka::class::is_qualified_name;
use kraftlint_knowledge::neighbour::connect::CONVERTERS;
use kraftlint_knowledge::spelling::is_near;
use kraftlint_model::uncertainty::doubts::Doubt;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for worker in &cx.model.neighbours {
        let own =
            ["key.converter", "value.converter"].into_iter().filter_map(|key| worker.non_blank_setting(key));
        let severity = if worker.is_started_by_image { Severity::Error } else { Severity::Warning };
        out.extend(
            own.filter_map(|class| no_converter(&class.value)).map(|finding| finding.severity(severity)),
        );
    }
    let of_connectors = cx.model.connectors.iter().flat_map(Connector::classes);
    out.extend(of_connectors.filter_map(|(_, class)| no_converter(class)));
    out.extend(cx.model.neighbours.iter().filter_map(|worker| in_image_of_broker(cx, worker)));
    for neighbour in cx.model.neighbours.iter().filter(|n| n.is_started_by_image) {
        let Some(at) = neighbour.process else { continue };
        if !cx.model.process(at).is_some_and(|process| is_untouched(neighbour, process)) {
            continue;
        }
        let own = ["key.converter", "value.converter"]
            .into_iter()
            .filter_map(|key| neighbour.non_blank_setting(key));
        let own: Vec<&Text> = own.map(|setting| &setting.value).collect();
        out.extend(own.iter().find(|class| lacks(neighbour, class)).map(|class| {
            finding(neighbour, class, "does not start")
                .severity(Severity::Error)
                .help(format!("The worker exits: `Class {class} could not be found`. {INSTALL}"))
        }));
        let mut seen: Vec<&str> = own.iter().map(|class| class.as_str()).collect();
        let connectors = cx.model.connectors.iter().filter(|connector| connector.worker == Some(at));
        for (key, class) in connectors.flat_map(Connector::classes) {
            if seen.contains(&class.as_str()) || !lacks(neighbour, class) {
                continue;
            }
            seen.push(class.as_str());
            out.push(
                finding(neighbour, class, "cannot run this connector")
                    .related(neighbour.anchor, "the worker")
                    .help(format!(
                        "The worker rejects the connector, because it does not find the class. {INSTALL}"
                    ))
                    .key(key),
            );
        }
    }
}

/// The image of a broker can run a worker, but has only Kafka's own converters.
fn in_image_of_broker(cx: &WholeRun<'_>, worker: &Neighbour) -> Option<Finding> {
    let class = ["key.converter", "value.converter"]
        .iter()
        .filter_map(|key| worker.non_blank_setting(key))
        .find(|class| class.value.as_str().trim().starts_with("io.confluent.connect.avro."))?;
    let file = worker.process.is_none().then_some(worker.anchor.file)?;
    let mut readers =
        cx.model.clients.iter().filter(|c| c.bootstrap.iter().any(|(_, servers)| servers.file() == file));
    let at = readers.find_map(|client| client.process)?;
    let process = cx.model.process(at)?;
    let name = process.image.as_ref()?;
    let reference = ImageReference::parse(name.as_str());
    let facts = image::identify(name, &cx.settings_of_process(process).images);
    let is_stock = reference.is_official() && facts.has_only_kafkas_connectors
        || (reference.namespace, reference.name) == ("strimzi", "kafka");
    let is_copied_in = |doubt: &Doubt| doubt.subject.as_ref().is_none_or(|path| path.contains('/'));
    let is_plain = is_stock
        && process.build.is_none()
        && !process.has_pre_start
        && process.implicit_dependencies.is_empty()
        && !cx.model.doubts_about(at, DoubtAspect::Files).any(is_copied_in)
        && process.mounts.iter().all(|mount| mount.target.as_str().ends_with(".properties"))
        && !process.actions().mentions_any(&["curl", "wget", "install"]);
    is_plain.then(|| {
        let help = format!(
            "The worker exits: `Class {} could not be found`. Use the image confluentinc/cp-kafka-connect, \
             which has it.",
            class.value.as_str().trim()
        );
        finding(worker, &class.value, "does not start").severity(Severity::Error).help(help)
    })
}

/// One of the usual converters with a typo, or in the wrong one of Kafka's packages; or a serializer. No image has such a converter.
fn no_converter(class: &Text) -> Option<Finding> {
    let name = class
        .known_str()
        .map(str::trim)
        .filter(|name| is_qualified_name(name) && !CONVERTERS.contains(name))?;
    let is_known = starts_with_any(name, &["org.apache.kafka.", "io.confluent.kafka."]);
    if is_known
        && let Some(format) = ["Serializer", "Deserializer"].iter().find_map(|end| name.strip_suffix(end))
    {
        return Some(serializer(class, format));
    }
    let is_moved = |right: &str| {
        name.starts_with("org.apache.kafka.") && name.rsplit('.').next() == right.rsplit('.').next()
    };
    let right = CONVERTERS
        .into_iter()
        .find(|right| is_near(name, right) || name.eq_ignore_ascii_case(right) || is_moved(right))?;
    let finding = Finding::at(Code::KL826, class.slice(), format!("there is no converter {name}"))
        .label("unknown class");
    Some(
        finding
            .help(format!("Kafka Connect rejects a class that it cannot find. Write {right}."))
            .replacing(class.slice().trim(), right),
    )
}

/// A class for producers or consumers, in place of a converter. `format` is its name without that ending.
fn serializer(class: &Text, format: &str) -> Finding {
    let format = format.rsplit('.').next().unwrap_or(format).trim_start_matches("Kafka");
    let right = CONVERTERS.into_iter().find(|right| right.ends_with(&format!(".{format}Converter")));
    let advice = right
        .map_or_else(|| "Name a converter for this format.".to_owned(), |right| format!("Write {right}."));
    Finding::at(Code::KL826, class.slice(), format!("{} is not a converter", class.as_str().trim()))
        .label("for producers and consumers")
        .help(format!("Kafka Connect rejects it. {advice}"))
        .fix_if(right.and_then(|right| Fix::replace(class.slice().trim(), right)))
}

const INSTALL: &str = "Build an image in which it is installed, or mount its folder under plugin.path.";

fn finding(neighbour: &Neighbour, class: &Text, effect: &str) -> Finding {
    let name = class.as_str();
    let message = format!("{} {effect}: its image does not have {name}", neighbour.title());
    Finding::at(Code::KL826, class.slice(), message).label("not in this image")
}

/// Is the image used as it is, without files that may be plugins?
pub(super) fn is_untouched(neighbour: &Neighbour, process: &Process) -> bool {
    const PARTS: [&str; 7] = ["plugin", "connect", "java", "jar", "lib", "component", "/kafka"];
    let folders = neighbour.non_blank_setting("plugin.path").map_or("", |s| s.value.as_str());
    let may_hold = |mount: &Mount| {
        let target = mount.target.as_str();
        if folders.split(',').any(|folder| !folder.trim().is_empty() && path::is_below(target, folder.trim()))
        {
            return true;
        }
        contains_any(target, &PARTS) && (!target.starts_with("/etc/") || target.contains("jar"))
    };
    process.build.is_none()
        && process.command.is_none()
        && process.entrypoint.is_none()
        && !process.has_pre_start
        && !process.mounts.iter().any(may_hold)
}

fn lacks(neighbour: &Neighbour, class: &Text) -> bool {
    let plugins = neighbour.program.bundled_plugins;
    let has = |class: &str| {
        plugins
            .iter()
            .any(|(start, of)| class.starts_with(start) && of.contains(&neighbour.release) != Some(false))
    };
    // `JsonConverter` alone is enough for Kafka's own classes.
    !plugins.is_empty()
        && no_converter(class).is_none()
        && class.known_str().is_some_and(|class| class.contains('.') && !has(class.trim()))
}
