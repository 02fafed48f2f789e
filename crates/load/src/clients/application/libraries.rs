//! The Kafka clients that applications have as libraries, according to the files beside their source code.

use std::sync::LazyLock;

use super::features;
use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::list;
use kraftlint_knowledge::neighbour::{SchemeHandling, library};
use kraftlint_model::{ApplicationCode, UsedLibrary};
use kraftlint_reading::compose::ServiceBuild;
use regex::Regex;

/// What the files with dependencies, and the code with the brokers' address, say about each client.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model) -> Vec<ApplicationCode> {
    let builds = builds_by_folder(model);
    let application = |client: &Client| {
        let built = builders(model, &builds, client).into_iter().find_map(|build| {
            folder_of(reader, build)
                .filter(|folder| client.process.is_some() || path::is_below(&client.folder, folder))
        });
        let is_built = built.is_some();
        let folder = built.or_else(|| spring_folder(client));
        let mut libraries = folder.map_or_else(Vec::new, |folder| in_folder(reader, client, &folder));
        libraries.retain(|used| is_built || used.facts.name == library::SPRING_BOOT);
        let (old_protocol, features) = (old_protocol(reader, client), features::of(reader, client));
        ApplicationCode { libraries, is_built, misnamed: None, old_protocol, features }
    };
    model.clients.iter().map(application).collect()
}

fn in_folder(reader: &mut Reader<'_>, client: &Client, folder: &str) -> Vec<UsedLibrary> {
    let mut found = Vec::new();
    for name in by_name::DEPENDENCY_FILES {
        let Some(code) = reader.code_at(&path::child(folder, name)) else { continue };
        for (facts, range, is_exact) in library::find(name, code.as_str()) {
            found.push(UsedLibrary {
                facts,
                text: code.slice().range(range).to_text(),
                is_exact,
                is_patient: !facts.gives_up.is_empty() && tries_again(reader, folder),
                refused_scheme: (facts.scheme == SchemeHandling::Invalid)
                    .then(|| scheme(reader, client))
                    .flatten(),
            });
        }
    }
    found
}

/// The first protocol before one of its addresses, with the key of that address.
fn scheme(reader: &Reader<'_>, client: &Client) -> Option<(Text, Text)> {
    const KNOWN: [&str; 4] = ["SASL_PLAINTEXT://", "SASL_SSL://", "PLAINTEXT://", "SSL://"];
    let scheme = |entry: Slice<'_>| {
        if let Some((name, _)) = address::split_scheme(entry.as_str()) {
            let scheme = entry.range(0..name.len() + "://".len());
            return KNOWN
                .iter()
                .any(|known| known.eq_ignore_ascii_case(scheme.as_str()))
                .then(|| scheme.to_text());
        }
        // An address that was found inside a longer text begins behind it.
        let (code, end) = (reader.code(entry.span().file), entry.span().start as usize);
        let before = code.as_str().get(..end)?;
        let known = KNOWN.into_iter().find(|known| before.ends_with(known))?;
        Some(code.slice().range(end - known.len()..end).to_text())
    };
    client
        .bootstrap
        .iter()
        .find_map(|(key, value)| Some((key.clone(), list::filled(value.slice()).find_map(scheme)?)))
}

/// Code that tells kafka-python or sarama to speak as Kafka before 0.11 did.
fn old_protocol(reader: &Reader<'_>, client: &Client) -> Option<Span> {
    static OLD: LazyLock<Option<Regex>> = LazyLock::new(|| {
        Regex::new(
            r"\bapi_version ?= ?\( ?0, ?(?:8|9|10)\b[, 0-9]*\)|\.Version = sarama\.V0_(?:8|9|10)_[0-9_]+",
        )
        .ok()
    });
    let counts = |file: &FileId| {
        ends_with_any(reader.sources.name(*file), &[".py", ".go"])
            && reader.mentions(*file, &["api_version", "sarama.V0_"])
    };
    let mut files = client.bootstrap.iter().map(|(_, servers)| servers.file()).filter(counts);
    files.find_map(|file| Some(Span::new(file, OLD.as_ref()?.find(reader.code(file).as_str())?.range())))
}

/// The folder with the build files of an image. With one context for several programs, the Dockerfile is in the folder of each.
fn folder_of(reader: &Reader<'_>, build: &ServiceBuild) -> Option<String> {
    let beside = build.file().map(|file| path::parent(&file).to_owned());
    let has_any =
        |folder: &String| by_name::find_in(reader.files, folder, &by_name::DEPENDENCY_FILES).is_some();
    beside.into_iter().chain(build.folder.clone()).find(has_any)
}

/// The folder of a Spring application whose address only some releases read.
fn spring_folder(client: &Client) -> Option<String> {
    client.bootstrap.iter().find(|(key, _)| key.as_str().starts_with("spring.kafka.properties."))?;
    Some(client.folder.strip_suffix("src/main/resources")?.trim_end_matches('/').to_owned())
}

/// The builds that have each folder as their context, with their positions among all.
type Builds<'m> = HashMap<&'m str, Vec<(usize, &'m ServiceBuild)>>;

fn builds_by_folder(model: &Model) -> Builds<'_> {
    let mut by_folder = Builds::default();
    let builds = model.processes().filter_map(|(_, process)| process.build.as_deref());
    for (position, build) in builds.enumerate() {
        if let Some(folder) = &build.folder {
            by_folder.entry(folder).or_default().push((position, build));
        }
    }
    by_folder
}

/// How its container is built or, if it is a file, the containers that are built from a folder with it.
fn builders<'m>(model: &'m Model, builds: &Builds<'m>, client: &Client) -> Vec<&'m ServiceBuild> {
    if let Some(at) = client.process {
        return Vec::from_iter(model.process(at).and_then(|process| process.build.as_deref()));
    }

    // The working directory is not above `../shop`.
    let folders = path::upwards(&client.folder).filter(|folder| path::is_below(&client.folder, folder));
    let mut above = Vec::from_iter(folders.filter_map(|folder| builds.get(folder)).flatten());
    above.order_by_key(|(position, _)| position);
    above.into_iter().map(|(_, build)| *build).collect()
}

/// Does a program's code, or the script that starts it, try again, wait for Kafka, or not connect at its start? Also true if no code is here.
fn tries_again(reader: &mut Reader<'_>, folder: &str) -> bool {
    const WORDS: [&str; 9] = [
        "NoBrokersAvailable",
        "KafkaConnectionError",
        "KafkaError",
        "sleep",
        "retry",
        "retries",
        "tenacity",
        "backoff",
        "wait-for",
    ];
    let mut files = reader.files.listed(&|name| name.ends_with(".py") || by_name::is_sh(name));
    files.retain(|file| path::is_below(file, folder));
    let texts: Option<Vec<Text>> = files.iter().map(|name| reader.code_at(name)).collect();
    let Some(texts) = texts else { return true };
    let has = |words: &[&str]| texts.iter().any(|text| words.iter().any(|word| text.as_str().contains(word)));
    // Servers and schedulers run functions when somebody asks.
    let is_on_demand = has(&["flask", "fastapi", "django", "airflow", "streamlit"])
        && !has(&["startup", "lifespan"])
        && !texts.iter().flat_map(|text| text.as_str().lines()).any(connects_on_import);
    has(&WORDS) || is_on_demand || !has(&["from kafka", "import kafka", "aiokafka"])
}

/// `producer = make()`, outside of any function.
fn connects_on_import(line: &str) -> bool {
    let is_outside = !starts_with_any(line, &[" ", "\t", "def ", "async ", "class ", "@"]);
    is_outside && line.contains('(') && contains_any(line, &["Kafka", "producer =", "consumer ="])
}
