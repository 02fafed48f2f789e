//! Connectors that a request gives to a Connect worker, in JSON files and scripts: their settings, and the brokers that they name. The worker
//! runs them, so such an address holds in its container.

use std::cell::LazyCell;

use super::clients;
use crate::shared::files::reader::has_any;
use crate::shared::prelude::*;
use crate::shared::programs::framework;
use crate::shared::search::name_uses::NameSearch;
use kraftlint_knowledge::kafka::provider;
use kraftlint_knowledge::neighbour::{KSQLDB, connect};
use kraftlint_knowledge::script::{ConnectorJsonShape, ScriptEdit};
use kraftlint_model::{Connector, ScriptFile};
use kraftlint_reading::budget::{Budget, BudgetLimit, beyond};
use kraftlint_reading::json_object::JsonObject;
use kraftlint_reading::yaml;

/// The connectors in each application with a worker, and a client for each file in which they name brokers.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model) -> (Vec<Client>, Vec<Connector>) {
    let (mut clients, mut all) = (Vec::new(), Vec::new());
    let workers = model.neighbours.iter().filter(|n| connect::is_worker(n.program));
    // With several workers, it is unknown which of them runs a connector.
    let mut homes: HashMap<&str, Option<ProcessRef>> = HashMap::default();
    for worker in workers.clone().filter(|worker| worker.process.is_some()) {
        homes.entry(by_name::home(&worker.folder)).and_modify(|only| *only = None).or_insert(worker.process);
    }
    for worker in workers {
        homes.entry(by_name::home(&worker.folder)).or_insert(None);
    }
    if homes.is_empty() {
        return (clients, all);
    }

    let used: HashSet<FileId> =
        model.clients.iter().flat_map(|client| client.files.iter().copied()).collect();
    let editing =
        LazyCell::new(|| Vec::from_iter(model.scripts.iter().map(|script| (script, edits(&script.actions)))));
    let is_other = |name: &str| {
        name.starts_with("package") || name.starts_with("tsconfig") || name.starts_with("appsettings")
    };
    let may_have = |name: &str| (name.ends_with(".json") || by_name::is_sh(name)) && !is_other(name);
    let files = reader.files.listed(&may_have);
    let files = files
        .iter()
        .filter_map(|name| Some((name, *path::upwards(name).find_map(|folder| homes.get(folder))?)));
    for (name, worker) in files {
        // Most JSON is data, which need not stay in memory.
        if !reader.content(name).is_ok_and(|content| has_any(content.bytes(), &["connector.class"])) {
            continue;
        }
        let Ok(file) = reader.open(name) else { continue };
        let (code, is_json) = (reader.code(file), name.ends_with(".json"));
        if let Err(limit) = afford(&code) {
            let what = "the connectors in this file were not checked";
            reader.log.left_out.push(beyond(limit, Span::new(file, 0..0), what));
            continue;
        }
        let sending = editing
            .iter()
            .filter(|(script, edits)| !edits.is_empty() && may_send(reader, model, script, file));
        let edits: Vec<&ScriptEdit> = sending.flat_map(|(_, edits)| edits).collect();
        let worker = match worker {
            Some(worker) if !by_name::is_retired(path::parent(reader.names.below_root(name))) => worker,
            _ => {
                all.extend(connectors(&code, is_json, &edits, None));
                continue;
            }
        };

        // In another folder, it may be for a worker elsewhere, and only the usual names count.
        let Some(deployment) = model.deployment_of(worker) else { continue };
        let is_linked = || {
            path::upwards(name).take(3).any(|f| contains_any(path::file_name(f), &["connect", "debezium"]))
        };
        if !path::is_below(name, &deployment.folder) && !is_linked() {
            continue;
        }

        let own = connectors(&code, is_json, &edits, Some(worker));
        let is_read =
            |key: &Text| own.is_empty() || own.iter().any(|connector| connector.reads(key.as_str()));
        let mut bootstrap: Vec<(Text, Text)> = values(&code, "bootstrap.servers").collect();
        bootstrap.retain(|(key, value)| is_read(key) && !value.as_str().contains(['$', '{', '<', '\'']));
        all.extend(own);
        if bootstrap.is_empty() || used.contains(&file) || !code.as_str().contains("connector.class") {
            continue;
        }
        if is_json {
            with_whole_paths(&mut bootstrap, &reader.yaml(file));
        }
        clients.push(Client { process: Some(worker), ..clients::of_file(reader, file, bootstrap) });
    }
    (clients, all)
}

/// The search for the braces around each connector may go through the whole file.
fn afford(code: &Text) -> Result<(), BudgetLimit> {
    let (budget, text) = (Budget::default(), code.as_str());
    budget.part(|| budget.spend(text.matches("connector.class").count().saturating_mul(text.len()))).map(drop)
}

/// In a JSON file, findings and baselines know a key by its whole path, such as `config.bootstrap.servers`.
fn with_whole_paths(settings: &mut [(Text, Text)], tree: &yaml::YamlTree) {
    let mut keys: HashMap<Span, Text> =
        framework::common(tree).into_iter().map(|entry| (entry.value.span(), entry.key)).collect();
    for (key, value) in settings {
        if let Some(whole) = keys.remove(&value.span()) {
            *key = whole;
        }
    }
}

/// For each neighbour: is it ksqlDB, with a statement about connectors in its setup?
pub(super) fn managers(reader: &Reader<'_>, model: &Model) -> Vec<bool> {
    const STATEMENTS: [&str; 4] =
        ["SOURCE CONNECTOR", "SINK CONNECTOR", "SHOW CONNECTORS", "LIST CONNECTORS"];
    let setups = LazyCell::new(|| {
        let files = NameSearch::new(reader, model).files(&STATEMENTS);
        files.into_iter().map(|file| model.setup(file)).collect::<HashSet<_>>()
    });
    let has_any = |folder: &str| path::upwards(folder).chain([""]).any(|above| setups.contains(above));
    model.neighbours.iter().map(|n| n.program.name == KSQLDB && has_any(&n.folder)).collect()
}

/// The connectors in a file, after the `edits` of scripts.
fn connectors(
    code: &Text,
    is_json: bool,
    edits: &[&ScriptEdit],
    worker: Option<ProcessRef>,
) -> Vec<Connector> {
    let envelope = is_json.then(|| ConnectorJsonShape::of(code.as_str())).flatten();
    let connector = |(key, class): (Text, Text)| {
        let mut settings = JsonObject::around(code.file(), code.as_str(), key.span().range().start)?;
        // Otherwise, the braces belong to something else, such as a function.
        settings.get("connector.class").filter(|own| own.span() == class.span())?;
        let mut providers = Vec::new();
        for (key, value) in &mut settings.members {
            let written = code.slice().range(value.span().range());
            if edits.iter().any(|edit| edit.speaks_of(key.as_str(), written.as_str())) {
                *value = Text::hole(value.span());
            } else if is_json {
                // In a script, the shell may replace such a reference.
                providers
                    .extend(provider::references(written).map(|(name, _)| (key.clone(), name.to_owned())));
            }
        }
        for key in edits.iter().flat_map(|edit| quoted_keys(edit)) {
            if settings.get(key.as_str()).is_none() {
                settings.members.push((key.to_text(), Text::hole(key.span())));
            }
        }
        Some(Connector { class, settings, worker, providers, envelope })
    };
    values(code, "connector.class").filter_map(connector).collect()
}

/// The commands of a script that change a text on its way.
fn edits(script: &Script) -> Vec<ScriptEdit> {
    let filters = script
        .commands
        .iter()
        .filter(|command| matches!(command.program(), "sed" | "jq" | "yq" | "perl" | "awk"));
    filters
        .map(|command| {
            ScriptEdit::new(
                Text::hole(command.span),
                command.words.iter().map(|word| word.text.clone()).collect(),
            )
        })
        .collect()
}

/// May a script send the connectors of a file? A loop or a variable may stand for any JSON file of its setup.
fn may_send(reader: &Reader<'_>, model: &Model, script: &ScriptFile, file: FileId) -> bool {
    let name = reader.sources.name(file);
    let mut words = script.actions.commands.iter().flat_map(|command| &command.words).map(|word| &word.text);
    let setup = model.setup(reader.sources.name(script.file));
    script.file == file
        || (setup.is_empty() || path::is_below(name, setup))
            && (script.actions.mentions_any(&[path::file_name(name), "*.json"])
                || words.any(|word| word.known().is_none() && word.as_str().ends_with(".json")))
}

/// The keys that a command may add: `jq '.config["value.converter"] = $class'`.
fn quoted_keys(edit: &ScriptEdit) -> impl Iterator<Item = Slice<'_>> {
    let quoted = edit.words.iter().flat_map(|word| word.slice().split(b'"').skip(1).step_by(2));
    quoted.filter(|key| {
        key.as_str().contains('.') && key.as_str().bytes().all(|b| b.is_ascii_lowercase() || b == b'.')
    })
}

/// The keys with this end and their values in a JSON text, which may be a part of a script: `"connector.class": "…"`.
fn values(code: &Text, end: &'static str) -> impl Iterator<Item = (Text, Text)> {
    let text = code.as_str();
    let part = move |from: usize, to: usize| code.slice().range(from..to).to_text();
    text.match_indices(end).filter_map(move |(start, _)| {
        let (before, rest) = text.split_at_checked(start + end.len())?;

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
        Some((part(key, before.len()), part(at, at + value.find(['"', '\\', '\n'])?)))
    })
}
