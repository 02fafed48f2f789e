//! Applications that look for a broker or a registry on `localhost` because the settings in their image say so: right on the developer's
//! machine, but in a container it is the container itself. The settings are in the folder from which Compose builds the image.

mod settings;

use std::cell::OnceCell;

use super::broker_addresses::{leads_to_broker, looks_at_itself};
use super::code;
use super::proxies::passes_on;
use crate::shared::addresses::addresses;
use crate::shared::code_files;
use crate::shared::reader::Reader;
use model::{Client, Model, ProcessRef};
use reading::hash::HashMap;
use reading::source::path;
use reading::text::Text;
use settings::{MAIN, Settings, is_of_others};

/// How many files with code are read for one program.
const MOST: usize = 1000;

/// Folders with copies, or with settings that only tests use.
const OTHERS: [&str; 6] = ["test", "target", "build", "bin", "obj", "node_modules"];

/// Adds the addresses to the clients that the services are, or adds new clients. `others`: the names of services that are no known client.
pub(crate) fn find(reader: &mut Reader<'_>, model: &mut Model, others: &[(ProcessRef, String)]) {
    let (mut found, mut urls) = (Vec::new(), Vec::new());
    let listed = OnceCell::new();
    let mut files: Option<Vec<String>> = None;
    for (deployment, p) in model.deployments.entries() {
        for (process, s) in p.processes.iter().enumerate() {
            let at = ProcessRef { deployment, process };
            let Some(folder) = s.build.as_ref().and_then(|build| build.folder.as_deref()) else { continue };
            if s.workload().is_template
                || model.node_of(at).is_some()
                || !model.has_own_container(at)
                || passes_on(reader, s)
            {
                continue;
            }
            let files = files.get_or_insert_with(|| reader.files.listed(&|name| MAIN.contains(&name)));
            let Some(file) = only_below(files, folder) else { continue };
            let Some(settings) = Settings::read(reader, s, file) else { continue };
            let mut code = Code { all: &listed, folder, texts: None };
            let registries = settings.registries().map(|entry| (at, entry.key.clone(), entry.value.clone()));
            let has_own =
                |line: &str| line.contains("\"http") && line.to_ascii_lowercase().contains("registry");
            urls.extend(registries.filter(|_| !code.lines(reader).any(has_own)));
            let default = settings.by_default().filter(|(_, address)| looks_at_itself(model, at, address));
            let asks_default = default.is_some();
            let bootstrap = match default {
                Some(default) => Vec::from_iter(leaves_it_to_spring(reader, &mut code).then_some(default)),
                None => asked(reader, model, at, &settings, &mut code),
            };
            if !bootstrap.is_empty() {
                let name = others.iter().find(|(other, _)| *other == at).map(|(_, name)| name.clone());
                let new = name.map(|name| Client::of_process(name, at, (p, s), Vec::new()));
                found.push((at, new, bootstrap, asks_default));
            }
        }
    }
    model.built_in_urls = urls;
    let known: HashMap<ProcessRef, usize> =
        model.clients.iter().enumerate().rev().filter_map(|(i, client)| Some((client.process?, i))).collect();
    for (at, new, bootstrap, asks_default) in found {
        match known.get(&at).and_then(|i| model.clients.get_mut(*i)) {
            Some(known) => {
                known.bootstrap.retain(|(name, _)| !asks_default || !is_of_others(name.as_str()));
                known.asks_default = asks_default && known.bootstrap.is_empty();
                known.bootstrap.extend(bootstrap);
            }
            None => model.clients.extend(new.map(|new| Client { bootstrap, asks_default, ..new })),
        }
    }
}

/// The only settings file below a folder. With several, it is unclear which program is in the image.
fn only_below<'f>(files: &'f [String], folder: &str) -> Option<&'f str> {
    let is_other = |file: &str| {
        let below = file.strip_prefix(folder).unwrap_or(file);
        below.split('/').any(|part| OTHERS.contains(&part))
    };
    let mut below = path::all_below(files, folder).filter(|file| !is_other(file));
    let first = below.next()?;
    below.next().is_none().then_some(first.as_str())
}

/// The code of one program, which is only read if a finding depends on it.
struct Code<'c> {
    /// The files of all programs.
    all: &'c OnceCell<Vec<String>>,
    folder: &'c str,
    texts: Option<Vec<Text>>,
}

impl Code<'_> {
    fn texts(&mut self, reader: &mut Reader<'_>) -> &[Text] {
        self.texts.get_or_insert_with(|| {
            // A start script may pass settings on.
            let is_code = |name: &str| [".java", ".kt", ".cs", ".sh"].iter().any(|end| name.ends_with(end));
            let all = self.all.get_or_init(|| reader.files.listed(&is_code));
            let own = path::all_below(all, self.folder).filter(|file| code_files::is_own(file, self.folder));
            own.take(MOST).filter_map(|file| code::read(reader, file)).collect()
        })
    }

    fn lines(&mut self, reader: &mut Reader<'_>) -> impl Iterator<Item = &str> {
        self.texts(reader).iter().flat_map(|text| text.as_str().lines())
    }
}

/// Does the code use Kafka, and leave it to Spring to find the brokers?
fn leaves_it_to_spring(reader: &mut Reader<'_>, code: &mut Code<'_>) -> bool {
    const OWN_WAYS: [&str; 10] = [
        "BOOTSTRAP_SERVERS",
        "KAFKA_BROKERS",
        "kafka.brokers",
        "ootstrap-servers",
        "ootstrap.servers",
        "ootstrapServers",
        "@PropertySource",
        "KafkaAutoConfiguration",
        "ProducerFactory",
        "ConsumerFactory",
    ];
    let mut says =
        |words: &[&str]| code.lines(reader).any(|line| words.iter().any(|word| line.contains(word)));
    says(&["@KafkaListener", "KafkaTemplate"]) && !says(&OWN_WAYS)
}

/// The brokers that the program asks, unless its code decides that.
fn asked(
    reader: &mut Reader<'_>,
    model: &Model,
    at: ProcessRef,
    settings: &Settings,
    code: &mut Code<'_>,
) -> Vec<(Text, Text)> {
    let servers = settings.servers(model, at);
    let is_right = |address: &Text| leads_to_broker(model, at, address);
    let has_right = |text: &Text| {
        // In `${key:default}`, the settings win.
        let lines = text.slice().split(b'\n').filter(|line| !line.as_str().contains("${"));
        lines.flat_map(|line| addresses(line, true)).any(|address| is_right(&address.to_text()))
    };
    let decides = |text: &Text| {
        has_right(text)
            || text.as_str().contains("@Profile(")
                && !text.as_str().contains("@Profile(\"!")
                && text.as_str().contains("BOOTSTRAP_SERVERS")
    };
    let is_replaced =
        !servers.iter().all(|(_, address)| is_right(address)) && code.texts(reader).iter().any(decides);
    if is_replaced { Vec::new() } else { servers }
}
