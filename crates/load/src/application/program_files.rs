//! The configuration files of programs beside the brokers, in the format of each program. Those that no container mounts belong to a program that
//! runs elsewhere: `filebeat.yml`, `fluent-bit.conf`, a pipeline of Logstash.

use crate::shared::program::{self, Entry, Inside, in_file, title};
use crate::shared::reader::{Names, Notes, Reader};
use crate::shared::{framework, standalone};
use knowledge::kafka::setting::Setting;
use knowledge::kafka::version::VersionSet;
use knowledge::kafka::{address, voter};
use knowledge::neighbour as programs;
use model::{Client, Model, Neighbour};
use reading::hash::HashSet;
use reading::source::{Content, FileId, Span, path};
use reading::text::{Encoding, Text};
use reading::{fluent_bit, logstash, toml, yaml};

/// Larger files are data.
const LARGEST: usize = 128 * 1024;

/// How many files are read that may be for anything.
const MOST: usize = 200;

/// Is the file in YAML, by its name?
pub(crate) fn is_yaml(name: &str) -> bool {
    !name.ends_with(".toml") && !name.ends_with(".conf")
}

/// The settings in the file `name`; `None` if it is not there.
pub(crate) fn read(reader: &mut Reader<'_>, name: &str) -> Option<Vec<Setting>> {
    let file = reader.open(name).ok()?;
    let source = reader.sources.file(file);
    let Content::Text(text) = source.content() else { return None };
    if !is_yaml(name) {
        return Some(in_text(&Text::literal(&**text, Span::new(file, 0..text.len()), Encoding::default())));
    }
    let entries = framework::settings(&reader.yaml(file));
    Some(entries.into_iter().map(|entry| in_file(entry.key, entry.value, true)).collect())
}

/// The settings in the content of the file `name`, which is not a file of its own.
pub(crate) fn in_content(name: &str, text: &Text) -> Vec<Setting> {
    if is_yaml(name) { in_yaml(text) } else { in_text(text) }
}

/// The settings in a text in YAML, such as a whole file in a variable; none if a part of it is unknown.
pub(crate) fn in_yaml(text: &Text) -> Vec<Setting> {
    let Some(known) = text.known() else { return Vec::new() };
    let tree = yaml::parse(text.file(), &Content::Text(known.into()), false);
    // The tree counts from the start of the text.
    let at = |span: Span| text.slice().range(span.start as usize..span.end as usize).span();
    let placed = |own: &Text| Text::decoded(own.as_str(), at(own.span()));
    let setting = |entry: Entry| in_file(placed(&entry.key), placed(&entry.value), true);
    framework::settings(&tree).into_iter().map(setting).collect()
}

/// The settings in a text that is not YAML.
fn in_text(text: &Text) -> Vec<Setting> {
    let folded = |(key, value)| in_file(key, value, true);
    if logstash::is_it(text.as_str()) {
        // Its settings are Kafka's, with underscores.
        let dotted = |(key, value): (Text, Text)| {
            let own = key.as_str().replace('_', ".").into();
            Setting { mapped: Some(own), ..in_file(key, value, false) }
        };
        return logstash::settings(text.slice()).into_iter().map(dotted).collect();
    }
    if fluent_bit::is_it(text.as_str()) {
        return fluent_bit::settings(text.slice()).into_iter().map(folded).collect();
    }
    toml::settings(text.slice()).into_iter().map(folded).collect()
}

/// Opens the files that only checks read: those of JAAS, and of proxies.
pub(crate) fn open_for_checks(reader: &mut Reader<'_>) {
    let is_it = |name: &str| {
        [".conf", ".config", ".cfg", ".jaas"].iter().any(|end| name.ends_with(end))
            && ["jaas", "nginx", "haproxy"].iter().any(|part| name.contains(part))
    };
    for name in reader.files.listed(&is_it).into_iter().take(MOST) {
        // Whatever needs an unreadable file reports it.
        let _ = reader.open(&name);
    }
}

/// Adds the programs whose files no container mounts, if they lead to a broker that is here, or if no broker is.
pub(crate) fn find(reader: &mut Reader<'_>, model: &mut Model, names: &Names, notes: &mut Notes) {
    let has_brokers = model.nodes.iter().any(|node| node.is_broker());
    let mut known: HashSet<FileId> = model.files_of_deployments();
    known.extend(model.clients.iter().flat_map(|client| client.files.iter().copied()));
    known.extend(model.clients.iter().flat_map(|client| &client.bootstrap).map(|(_, value)| value.file()));
    known.extend(model.neighbours.iter().flat_map(|n| n.settings.iter()).map(|s| s.value.file()));
    let plain = reader.files.listed(&|name| !is_yaml(name));
    let listed = reader.files.listed(&|name| name.ends_with(".yml") || name.ends_with(".yaml"));
    for name in plain.into_iter().take(MOST).chain(listed) {
        let Ok(file) = reader.open(&name) else { continue };
        let Content::Text(text) = reader.sources.file(file).content() else { continue };
        let is_candidate = !known.contains(&file)
            && text.len() <= LARGEST
            && text.contains("kafka")
            && programs::may_read(&name, text);
        let Some(found) = is_candidate.then(|| read(reader, &name)).flatten() else { continue };
        let keys: Vec<&str> = found.iter().map(Setting::key).collect();
        let Some(program) = programs::of_servers(&name, &keys) else { continue };
        let (shown, folder) = (names.of_file(&name), path::parent(&name));
        let mut neighbour = program::of_file(program, file, &shown, folder, Vec::new());
        found.into_iter().for_each(|setting| neighbour.settings.set(setting));
        let Some(first) = neighbour.links().next() else { continue };
        neighbour.anchor = first.servers.name.span();
        let bootstrap = servers(model, &neighbour, has_brokers);
        if bootstrap.is_empty() {
            continue;
        }
        notes.add(&name, true, title(program));
        let client = standalone::program(file, &shown, folder, Inside { bootstrap, parts: Vec::new() });
        model.clients.push(Client { versions: VersionSet::NONE, ..client });
        model.neighbours.push(neighbour);
    }
}

/// Its addresses; with `only_here`, those with a host that is here.
fn servers(model: &Model, neighbour: &Neighbour, only_here: bool) -> Vec<(Text, Text)> {
    let is_here = |value: &Text| {
        voter::bootstrap_servers(value.slice()).into_iter().any(|server| {
            let host = server.address.and_then(|address| address.host.known());
            host.is_some_and(|host| address::is_loopback(host) || !model.claimed(host).is_empty())
        })
    };
    let links = neighbour.links().filter(|link| !only_here || is_here(&link.servers.value));
    links.map(|link| (link.servers.name.clone(), link.servers.value.clone())).collect()
}
