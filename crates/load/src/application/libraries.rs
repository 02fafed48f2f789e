//! The Kafka clients that applications have as libraries, according to the files beside their source code.

use crate::shared::reader::Reader;
use knowledge::neighbour::library;
use model::{Client, ClientKind, Model, Process, ProcessRef, UsedLibrary};
use reading::source::{Content, Kind, Span, path};
use reading::text::{Encoding, Text};

/// Files that name libraries, in the folder from which an image is built.
const FILES: [&str; 8] = [
    "pyproject.toml",
    "requirements.txt",
    "Dockerfile",
    "go.mod",
    "package.json",
    "pom.xml",
    "build.gradle",
    "build.gradle.kts",
];

/// With more files than this, the code is not read.
const MANY: usize = 64;

/// Reads these files for each service that connects to Kafka.
pub(crate) fn find(reader: &mut Reader<'_>, model: &mut Model) {
    let mut found = Vec::new();
    for client in &model.clients {
        let at = client.process.or_else(|| builder(model, client));
        let folders = folders(model, client, at);
        let has_any = |folder: &&String| {
            FILES.iter().any(|name| reader.files.kind(&path::child(folder, name)) == Kind::File)
        };
        let Some(folder) = folders.iter().find(has_any).cloned() else { continue };
        let mut is_patient = None;
        for name in FILES {
            let Ok(file) = reader.open(&path::child(&folder, name)) else { continue };
            let Content::Text(text) = reader.sources.file(file).content() else { continue };
            let known: Vec<_> = library::find(name, text)
                .filter(|(facts, ..)| at.is_some() || facts.name == library::SPRING_BOOT)
                .map(|(facts, range, is_exact)| {
                    let text = text.get(range.clone()).unwrap_or_default();
                    (facts, Text::literal(text, Span::new(file, range), Encoding::default()), is_exact)
                })
                .collect();
            for (facts, text, is_exact) in known {
                let asks = !facts.gives_up.is_empty();
                let is_patient = asks && *is_patient.get_or_insert_with(|| tries_again(reader, &folder));
                found.push(UsedLibrary { process: at, facts, text, is_exact, is_patient });
            }
        }
    }
    model.libraries = found;
}

/// Where the files of an application may be that `at` builds.
fn folders(model: &Model, client: &Client, at: Option<ProcessRef>) -> Vec<String> {
    let Some(at) = at else {
        let is_in_doubt =
            client.bootstrap.iter().any(|(key, _)| key.as_str().starts_with("spring.kafka.properties."));
        let top = client.folder.strip_suffix("src/main/resources").filter(|_| is_in_doubt);
        return Vec::from_iter(top.map(|top| top.trim_end_matches('/').to_owned()));
    };
    let Some(build) = model.process(at).and_then(|s| s.build.as_ref()) else { return Vec::new() };
    // With one context for several programs, the Dockerfile is in the folder of each.
    let beside = build.file().map(|file| path::parent(&file).to_owned());
    let mut folders: Vec<String> = beside.into_iter().chain(build.folder.clone()).collect();
    folders.dedup();
    folders
}

/// The only service that is built from a folder with the settings of this application.
fn builder(model: &Model, client: &Client) -> Option<ProcessRef> {
    let mut found = model.deployments.entries().flat_map(|(at, deployment)| {
        let processes = deployment.processes.iter().enumerate();
        let is_its = |process: &Process| {
            let folder = process.build.as_ref().and_then(|build| build.folder.as_deref());
            folder.is_some_and(|folder| path::is_below(&client.folder, folder))
        };
        processes
            .filter(move |(_, s)| is_its(s))
            .map(move |(process, _)| ProcessRef { deployment: at, process })
    });
    found.next().filter(|_| client.kind == ClientKind::Service && found.next().is_none())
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
    let mut files = reader.files.listed(&|name| name.ends_with(".py") || name.ends_with(".sh"));
    files.retain(|file| path::is_below(file, folder));
    if files.len() > MANY {
        return true;
    }
    let texts: Option<Vec<Text>> = files.iter().map(|name| reader.text(name)).collect();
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
    let is_outside =
        ![" ", "\t", "def ", "async ", "class ", "@", "#"].iter().any(|start| line.starts_with(start));
    is_outside
        && line.contains('(')
        && ["Kafka", "producer =", "consumer ="].iter().any(|word| line.contains(word))
}
