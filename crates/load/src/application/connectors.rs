//! Connectors that a request gives to a Connect worker, in JSON files and scripts: their settings, and the brokers that they name. The worker
//! runs them, so such an address holds in its container.

use crate::shared::program::Inside;
use crate::shared::reader::Reader;
use crate::shared::{framework, standalone};
use knowledge::kafka::version::VersionSet;
use knowledge::neighbour::connect;
use model::folders::home;
use model::{Client, Connector, Model, OldSetting, ProcessRef};
use reading::hash::{HashMap, HashSet};
use reading::json_object::Object;
use reading::source::{Content, FileId, Span, path};
use reading::text::{Encoding, Text};
use reading::yaml;

/// Larger files are data.
const LARGEST: usize = 64 * 1024;

/// How many files are read for a worker.
const MOST: usize = 500;

/// Finds the connectors in each application with a worker.
pub(crate) fn find(reader: &mut Reader<'_>, model: &mut Model) {
    let workers = model.neighbours.iter().filter(|n| connect::is_worker(n.program));
    // With several workers, it is unknown which of them runs a connector.
    let mut homes: HashMap<&str, Option<ProcessRef>> = HashMap::default();
    for worker in workers.clone().filter(|worker| worker.process.is_some()) {
        homes.entry(home(&worker.folder)).and_modify(|only| *only = None).or_insert(worker.process);
    }
    for worker in workers {
        homes.entry(home(&worker.folder)).or_insert(None);
    }
    if homes.is_empty() {
        return;
    }
    let used: HashSet<String> = model
        .clients
        .iter()
        .flat_map(|c| &c.files)
        .map(|file| reader.sources.name(*file).to_owned())
        .collect();
    let is_other = |name: &str| {
        name.starts_with("package") || name.starts_with("tsconfig") || name.starts_with("appsettings")
    };
    let may_have = |name: &str| (name.ends_with(".json") || name.ends_with(".sh")) && !is_other(name);
    let files = reader.files.listed(&may_have);
    let files = files
        .iter()
        .filter_map(|name| Some((name, *path::upwards(name).find_map(|folder| homes.get(folder))?)));
    for (name, worker) in files.take(MOST * homes.len()) {
        let Ok(file) = reader.open(name) else { continue };
        let content = reader.sources.file(file).content();
        let Content::Text(text) = content else { continue };
        if text.len() > LARGEST || !text.contains("connector.class") {
            continue;
        }
        if name.ends_with(".json") {
            model.connector_files.push(file);
        }
        let Some(worker) = worker.filter(|_| !is_archived(reader.names.below_root(name))) else {
            model.connectors.extend(connectors(file, text, None));
            continue;
        };
        // In another folder, it may be for a worker elsewhere, and only the usual names count.
        let Some(deployment) = model.deployments.get(worker.deployment) else { continue };
        let is_linked = || {
            path::upwards(name)
                .take(3)
                .any(|f| ["connect", "debezium"].iter().any(|word| path::file_name(f).contains(word)))
        };
        if !path::is_below(name, &deployment.folder) && !is_linked() {
            continue;
        }
        let is_read = |key: &Text| !key.as_str().contains(".history.") || has_history(text);
        if text.contains("io.debezium.") {
            let old = old_settings(file, text).filter(|(key, _)| is_read(key)).map(|(key, now)| OldSetting {
                key,
                now,
                worker,
            });
            model.old_settings.extend(old);
        }
        model.connectors.extend(connectors(file, text, Some(worker)));
        let servers = values(file, text, "bootstrap.servers")
            .filter(|(key, value)| is_read(key) && !value.as_str().contains(['$', '{', '<', '\'']));
        let mut bootstrap: Vec<(Text, Text)> = servers.collect();
        if bootstrap.is_empty() || used.contains(name) {
            continue;
        }
        if name.ends_with(".json") {
            with_whole_paths(&mut bootstrap, &yaml::parse(file, content, false));
        }
        let inside = Inside { bootstrap, parts: Vec::new() };
        let client = standalone::program(file, reader.names.below_root(name), path::parent(name), inside);
        model.clients.push(Client { process: Some(worker), versions: VersionSet::NONE, ..client });
    }
}

/// In a JSON file, findings and baselines know a key by its whole path, such as `config.bootstrap.servers`.
fn with_whole_paths(settings: &mut [(Text, Text)], tree: &yaml::Tree) {
    let mut keys: HashMap<Span, Text> =
        framework::common(tree).into_iter().map(|entry| (entry.value.span(), entry.key)).collect();
    for (key, value) in settings {
        if let Some(whole) = keys.remove(&value.span()) {
            *key = whole;
        }
    }
}

/// Debezium's connectors for PostgreSQL and MongoDB keep no history of schemas.
fn has_history(connectors: &str) -> bool {
    let mut kinds = connectors.split("io.debezium.connector.").skip(1).peekable();
    kinds.peek().is_none()
        || kinds.any(|kind| !kind.starts_with("postgresql.") && !kind.starts_with("mongodb."))
}

fn old_settings(file: FileId, text: &str) -> impl Iterator<Item = (Text, &'static str)> {
    connect::RENAMED_IN_DEBEZIUM_2.iter().filter_map(move |(old, now)| {
        let start = text.find(&format!("\"{old}\"")).filter(|_| !text.contains(&format!("\"{now}\"")))? + 1;
        let place = Span::new(file, start..start + old.len());
        Some((Text::literal(*old, place, Encoding::default()), *now))
    })
}

fn connectors(file: FileId, text: &str, worker: Option<ProcessRef>) -> impl Iterator<Item = Connector> {
    values(file, text, "connector.class").take(MOST).filter_map(move |(key, class)| {
        let settings = Object::around(file, text, key.span().range().start)?;
        // Otherwise, the braces belong to something else, such as a function.
        let is_its_own = settings.get("connector.class")?.span() == class.span();
        is_its_own.then_some(Connector { class, settings, worker })
    })
}

/// The keys with this end and their values in a JSON text, which may be a part of a script: `"connector.class": "…"`.
fn values(file: FileId, text: &str, end: &'static str) -> impl Iterator<Item = (Text, Text)> {
    let part = move |from: usize, to: usize| {
        Some(Text::literal(text.get(from..to)?, Span::new(file, from..to), Encoding::default()))
    };
    text.match_indices(end).filter_map(move |(start, _)| {
        let (before, rest) = text.split_at_checked(start + end.len())?;
        if before.rsplit('\n').next()?.trim_start().starts_with('#') {
            return None;
        }
        let key = before
            .trim_end_matches(|c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-'))
            .len();
        let value = rest
            .trim_start_matches(['"', '\\', ' '])
            .strip_prefix(':')?
            .trim_start()
            .trim_start_matches('\\')
            .strip_prefix('"')?;
        let at = text.len() - value.len();
        part(key, before.len()).zip(part(at, at + value.find(['"', '\\', '\n'])?))
    })
}

/// Is the file in a folder for what is no longer used?
fn is_archived(file: &str) -> bool {
    const WORDS: [&str; 5] = ["archive", "archived", "backup", "deprecated", "old"];
    path::parent(file).split('/').any(|folder| WORDS.contains(&folder))
}
