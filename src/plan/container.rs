//! Compares what is around Kafka: the container of a node, and how many copies of it run.

use std::collections::BTreeMap;

use super::data_location;
use super::difference::{DifferenceKind, PlanDifference};
use super::node_differences::NodeDifferences;
use super::parts::first_other_value;
use super::project;
use super::side::NodeInRevision;
use kraftlint_model::diff::effective::EffectiveValue;
use kraftlint_model::diff::node_inputs::TakesEffect;
use kraftlint_model::diff::subject::InputSubject;
use kraftlint_model::storage::disks::Disk;
use kraftlint_model::storage::partly_known::{self, PartlyKnown, with_variable_names};
use kraftlint_model::{Node, Process};
use kraftlint_reading::container::{Mount, MountSource, PortMapping, PortRange};
use kraftlint_reading::size::SizeNotation;
use kraftlint_reading::sort::{StableSort as _, distinct};
use kraftlint_reading::source::{Span, path};
use kraftlint_reading::text::{HOLE, Text};

const REPLICAS: &str = "replicas";
const MEMORY: &str = "memory";

/// The parts of a container.
type Parts = BTreeMap<InputSubject, EffectiveValue>;

pub(super) fn compare(pair: &mut NodeDifferences<'_, '_>) {
    let known = pair.differences.len();
    compare_parts(pair);
    compare_words(pair, InputSubject::Command, command);
    compare_words(pair, InputSubject::field("health check"), health_check);
    project::compare(pair);
    data_location::compare(pair);

    // The inputs of a pod have its whole template, so they say whether it is replaced.
    let has_changed = pair.differences.iter().skip(known).any(|difference| difference.needs_restart);
    if !pair.new.is_in_kubernetes()
        && (has_changed || (known > 0 && variables(pair.old) != variables(pair.new)))
    {
        pair.takes = TakesEffect::Restart;
    }
}

fn compare_parts(pair: &mut NodeDifferences<'_, '_>) {
    let with_data = Vec::from_iter([pair.old, pair.new].into_iter().flat_map(mounts_with_data));
    let (old, new) = (parts(pair.old, &with_data), parts(pair.new, &with_data));
    let units = pair.new.model().platform(pair.new.node.process).size_notation();

    for subject in distinct(old.keys().chain(new.keys())) {
        let [was, is] = [&old, &new].map(|parts| parts.get(subject).unwrap_or(&EffectiveValue::Unset));
        let field = subject.field_path().unwrap_or_default();
        let kind = if field == REPLICAS { DifferenceKind::Count } else { DifferenceKind::Runtime };
        if !is_only_content(pair, subject, was, is) {
            pair.compare(kind, subject.clone(), was, is, |text| normalise(field, text, units));
        } else if was.text() != is.text() {
            pair.takes = TakesEffect::Restart;
        }
    }
}

/// Where a mounted file comes from does not matter if the inputs have its content.
fn is_only_content(
    pair: &NodeDifferences<'_, '_>,
    subject: &InputSubject,
    was: &EffectiveValue,
    is: &EffectiveValue,
) -> bool {
    let is_known = |side: NodeInRevision<'_, '_>, value: &EffectiveValue| {
        *value == EffectiveValue::Unset || side.node.inputs.contains_key(&subject.to_string())
    };
    let has_same_mode =
        was.text().zip(is.text()).is_none_or(|(was, is)| was.ends_with(":ro") == is.ends_with(":ro"));
    matches!(subject, InputSubject::Mount(_))
        && has_same_mode
        && is_known(pair.old, was)
        && is_known(pair.new, is)
}

/// The words are never shown.
fn compare_words<'r>(
    pair: &mut NodeDifferences<'_, 'r>,
    subject: InputSubject,
    words: fn(NodeInRevision<'_, 'r>) -> Vec<&'r Text>,
) {
    let (before, after) = (pair.old.sources(), pair.new.sources());
    let (old, new) = (words(pair.old), words(pair.new));
    let Some(place) = first_other_value(before, &old, after, &new) else { return };

    let difference = PlanDifference::new(DifferenceKind::Runtime, subject, None);
    pair.differences.push(PlanDifference { place: Some(place), ..difference });
    pair.listed_old.extend(old.iter().map(|word| word.span()));
    pair.listed_new.extend(new.iter().map(|word| word.span()));
}

fn variables<'r>(side: NodeInRevision<'_, 'r>) -> BTreeMap<&'r str, Option<&'r str>> {
    let all = side.process().into_iter().flat_map(|process| &process.environment);
    all.map(|variable| (variable.name.as_str(), variable.value.as_ref().map(Text::as_str))).collect()
}

/// `1g` and `1024m` are the same limit.
fn normalise(name: &str, text: &str, units: SizeNotation) -> String {
    match units.parse_bytes(text) {
        Some(bytes) if name == MEMORY => bytes.to_string(),
        _ => text.to_owned(),
    }
}

/// A node that does not run in a container has no parts.
fn parts(side: NodeInRevision<'_, '_>, with_data: &[&str]) -> Parts {
    let mut parts = Parts::new();
    if let Some(process) = side.process() {
        add_options(&mut parts, side.node, process);
        add_mounts(&mut parts, side, process, with_data);
    }
    parts
}

fn add_options(parts: &mut Parts, node: &Node, process: &Process) {
    let (instance, place) = (&process.instance, process.name.span());
    let image = node.built_image.as_ref().map(|built| &built.base).or(process.image.as_ref());

    let options = [
        (REPLICAS, Some(replicas(process))),
        ("name", Some(value_of(&process.name))),
        ("image", image.map(value_of)),
        ("hostname", instance.hostname().map(value_of)),
        ("user", process.user.as_ref().map(value_of)),
        (MEMORY, process.memory.as_ref().map(value_of)),
        ("ports", unordered(instance.ports.iter().map(port_mapping).collect(), place)),
        ("networks", unordered(instance.networks.clone(), place)),
    ];
    for (name, value) in options {
        if let Some(value) = value {
            parts.insert(InputSubject::field(name), value);
        }
    }
}

/// Numbered pods come and go as nodes, so each of them is one copy.
fn replicas(process: &Process) -> EffectiveValue {
    match &process.workload().count {
        Some(count) if process.instance.ordinal.is_none() => value_of(count),
        _ => EffectiveValue::Default("1"),
    }
}

fn command<'r>(side: NodeInRevision<'_, 'r>) -> Vec<&'r Text> {
    let of_pod = side.model().pod(side.node).into_iter().flat_map(|pod| &pod.commands);
    side.process().into_iter().flat_map(Process::words).chain(of_pod.flat_map(|one| &one.words)).collect()
}

fn health_check<'r>(side: NodeInRevision<'_, 'r>) -> Vec<&'r Text> {
    let test = side.process().and_then(|process| process.health_test.as_ref());
    // A single string is short for that.
    test.into_iter().flat_map(|test| &test.words).skip_while(|word| word.as_str() == "CMD-SHELL").collect()
}

/// `with_data` has the mount points that lead to a data directory in either revision.
fn add_mounts(parts: &mut Parts, side: NodeInRevision<'_, '_>, process: &Process, with_data: &[&str]) {
    // The inputs have the files that are written inside others.
    for mount in process.mounts.iter().filter(|mount| !matches!(mount.source, MountSource::Content(_))) {
        let source = EffectiveValue::Set(
            mount_source(side, mount, with_data.contains(&mount.path())),
            process.name.span(),
        );
        parts.insert(InputSubject::Mount(path::normalise(mount.target.as_str())), source);
    }
}

/// `volume shop_data` or `./secrets:ro`
fn mount_source(side: NodeInRevision<'_, '_>, mount: &Mount, has_data: bool) -> String {
    let source = match &mount.source {
        MountSource::Bind(written, _) | MountSource::Variable(written)
            if has_data && written.known_str().is_none() =>
        {
            let PartlyKnown { text, references } =
                PartlyKnown::new(written.slice(), &side.model().hole_sources);
            with_variable_names(&partly_known::normalise(&text), &references)
        }
        MountSource::Bind(written, _) if written.as_str().starts_with(['/', '~', HOLE]) => {
            path::normalise(written.as_str())
        }
        MountSource::Bind(written, _) => format!("./{}", path::normalise(written.as_str())),
        MountSource::Volume(key) => match has_data.then(|| disk_behind(side, mount)) {
            // The real name also changes with the name of the project.
            Some(Disk::Volume(name)) if !name.contains(HOLE) => format!("volume {name}"),
            _ => format!("volume {}", fixed_name(side, key).unwrap_or(key)),
        },
        MountSource::Named(name) => name.to_string(),
        MountSource::Anonymous => "volume".to_owned(),
        MountSource::Content(_) | MountSource::Variable(_) | MountSource::Other => "mount".to_owned(),
    };

    if mount.read_only { format!("{source}:ro") } else { source }
}

fn fixed_name<'r>(side: NodeInRevision<'_, 'r>, volume: &Text) -> Option<&'r Text> {
    side.deployment()?.volume(volume)?.fixed_name.as_ref()
}

/// The mount points of the node's data directories.
fn mounts_with_data<'r>(side: NodeInRevision<'_, 'r>) -> Vec<&'r str> {
    side.model().data_dirs(side.node).iter().filter_map(|dir| dir.mount).map(Mount::path).collect()
}

fn disk_behind(side: NodeInRevision<'_, '_>, mount: &Mount) -> Disk {
    let mut dirs = side.model().data_dirs(side.node).into_iter();
    let own = dirs.find(|dir| dir.mount.is_some_and(|of_dir| std::ptr::eq(of_dir, mount)));
    own.unwrap_or_else(|| side.model().dir_at(side.node, mount.path())).disk
}

/// `127.0.0.1:19092:9092`
fn port_mapping(port: &PortMapping) -> String {
    let hole_if = |is_unknown: bool| is_unknown.then(|| HOLE.to_string());

    let mut parts = Vec::new();
    parts.extend(port.host_ip.clone().or(hole_if(port.host_ip_unknown)));
    parts.extend(port.published.map(port_range).or(hole_if(port.published_unknown)));
    parts.push(port_range(port.target));

    let mapping = parts.join(":");
    if port.protocol == "tcp" { mapping } else { format!("{mapping}/{}", port.protocol) }
}

fn port_range(PortRange { start, end }: PortRange) -> String {
    if start == end { start.to_string() } else { format!("{start}-{end}") }
}

fn value_of(text: &Text) -> EffectiveValue {
    EffectiveValue::Set(text.to_string(), text.span())
}

/// A list in which the order does not count; `None` if it is empty.
fn unordered(mut elements: Vec<String>, place: Span) -> Option<EffectiveValue> {
    if elements.is_empty() {
        return None;
    }
    elements.order();
    Some(EffectiveValue::Set(elements.join(", "), place))
}
