//! What differs around Kafka: the container of a node, and how many copies of it run.

use std::collections::BTreeMap;

use super::difference::{Kind, Pair, Side};
use engine::cluster::storage::disks::Disk;
use engine::cluster::{Origin, Process};
use engine::effective::Value;
use reading::container::{Mount, MountSource, Port, PortRange};
use reading::source::{Span, path};
use reading::text::{HOLE, Text};

/// One part of a container.
#[derive(PartialEq)]
enum Part<'r> {
    Value(Kind, Value),
    /// Commands and files, which are never shown.
    Hidden(Vec<&'r [u8]>),
}

type Parts<'r> = BTreeMap<String, Part<'r>>;

pub(super) fn compare(pair: &mut Pair<'_, '_>) {
    let (old, new) = (parts(pair.old), parts(pair.new));
    let units = pair.new.state.model.platform(pair.new.node.process).units();
    for key in old.keys().chain(new.keys().filter(|key| !old.contains_key(*key))) {
        let usual = |text: &str| {
            units.bytes(text).filter(|_| key == "memory").map_or_else(|| text.to_owned(), |n| n.to_string())
        };
        match (old.get(key), new.get(key)) {
            (Some(Part::Value(kind, was)), Some(Part::Value(_, is))) => {
                pair.compare(*kind, key, (was, is), usual)
            }
            (Some(Part::Value(kind, was)), None) => pair.compare(*kind, key, (was, &Value::Unset), usual),
            (None, Some(Part::Value(kind, is))) => pair.compare(*kind, key, (&Value::Unset, is), usual),
            (was, is) if was != is => pair.add(Kind::Runtime, key, None),
            _ => {}
        }
    }
}

fn parts<'r>(side: Side<'_, 'r>) -> Parts<'r> {
    let mut parts = Parts::new();
    let Some(process) = side.process() else { return parts };
    let (model, instance) = (side.state.model, &process.instance);
    let count = process.workload().count.as_ref().map_or(Value::Default("1"), set);
    // Numbered pods come and go as nodes.
    let count = if instance.ordinal.is_some() { Value::Default("1") } else { count };
    parts.insert("replicas".to_owned(), Part::Value(Kind::Count, count));
    let texts = [
        ("name", Some(&process.name)),
        ("image", side.node.built.as_ref().map(|built| &built.base).or(process.image.as_ref())),
        ("hostname", instance.hostname()),
        ("user", process.user.as_ref()),
        ("memory", process.memory.as_ref()),
    ];
    let lists =
        [("ports", instance.ports.iter().map(port).collect()), ("networks", instance.networks.clone())];
    let values = texts.into_iter().filter_map(|(key, text)| Some((key, set(text?))));
    let values = values
        .chain(lists.into_iter().filter_map(|(key, all)| Some((key, sorted(all, process.name.span())?))));
    parts.extend(values.map(|(key, value)| (key.to_owned(), Part::Value(Kind::Runtime, value))));

    let of_pod =
        model.pod(side.node).into_iter().flat_map(|pod| &pod.commands).flat_map(|command| &command.words);
    let dockerfile =
        side.node.built.as_ref().map(|built| side.state.sources.file(built.base.span().file).bytes());
    let hidden = [
        ("command", process.words().chain(of_pod).map(bytes).collect()),
        ("health check", process.health_test.iter().flat_map(|test| &test.words).map(bytes).collect()),
        ("Dockerfile", dockerfile.map(lines).unwrap_or_default()),
    ];
    parts.extend(hidden.map(|(key, words)| (key.to_owned(), Part::Hidden(words))));
    for mount in &process.mounts {
        let key = format!("mount {}", path::normalise(mount.target.as_str()));
        parts.extend(mounted(side, process, mount).map(|part| (key, part)));
    }
    parts
}

/// What `mount` brings. `None` for the node's own settings, which are compared one by one.
fn mounted<'r>(side: Side<'_, 'r>, process: &Process, mount: &'r Mount) -> Option<Part<'r>> {
    let sources = side.state.sources;
    let mut settings = side.node.settings.iter().filter(|s| s.origin == Origin::File).map(|s| s.name.span());
    let source = match &mount.source {
        MountSource::Content(text) => {
            return (!settings.any(|span| text.span().contains(span)))
                .then(|| Part::Hidden(lines(bytes(text))));
        }
        MountSource::Bind(written, found) => match found.as_deref().and_then(|name| sources.find(name)) {
            Some(file) => {
                return (!settings.any(|span| span.file == file))
                    .then(|| Part::Hidden(lines(sources.file(file).bytes())));
            }
            None if written.as_str().starts_with(['/', '~', HOLE]) => path::normalise(written.as_str()),
            None => format!("./{}", path::normalise(written.as_str())),
        },
        MountSource::Volume(key) => {
            // The name of the project is part of the volume's real name.
            let mut dirs = side.state.model.data_dirs(side.node).into_iter();
            match dirs.find(|dir| dir.mount.is_some_and(|own| std::ptr::eq(own, mount))).map(|dir| dir.disk) {
                Some(Disk::Volume(name)) if !name.contains(HOLE) => format!("volume {name}"),
                _ => format!("volume {key}"),
            }
        }
        MountSource::Named(name) => name.to_string(),
        MountSource::Anonymous => "volume".to_owned(),
        MountSource::Other => "mount".to_owned(),
    };
    let mode = if mount.read_only { ":ro" } else { "" };
    Some(Part::Value(Kind::Runtime, Value::Set(format!("{source}{mode}"), process.name.span())))
}

/// `127.0.0.1:19092:9092`
fn port(port: &Port) -> String {
    let range = |ports: PortRange| {
        if ports.start == ports.end {
            ports.start.to_string()
        } else {
            format!("{}-{}", ports.start, ports.end)
        }
    };
    let hole = |is_unknown: bool| is_unknown.then(|| HOLE.to_string());
    let host = port.host_ip.clone().or(hole(port.host_ip_unknown));
    let published = port.published.map(range).or(hole(port.published_unknown));
    Vec::from_iter([host, published, Some(range(port.target))].into_iter().flatten()).join(":")
}

fn set(text: &Text) -> Value {
    Value::Set(text.to_string(), text.span())
}

/// A list in which the order does not count; `None` if it is empty.
fn sorted(mut all: Vec<String>, place: Span) -> Option<Value> {
    all.sort();
    (!all.is_empty()).then(|| Value::Set(all.join(", "), place))
}

fn bytes(text: &Text) -> &[u8] {
    text.as_str().as_bytes()
}

/// The lines of a file that are neither blank nor comments.
fn lines(file: &[u8]) -> Vec<&[u8]> {
    let all = file.split(|byte| *byte == b'\n').map(<[u8]>::trim_ascii_end);
    all.filter(|line| !line.is_empty() && !line.trim_ascii_start().starts_with(b"#")).collect()
}
