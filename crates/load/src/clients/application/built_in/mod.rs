//! Applications that look for a broker or a registry on `localhost` because the settings in their image say so: right on the developer's
//! machine, but in a container it is the container itself. The settings are in the folder from which Compose builds the image.

mod settings;

use std::cell::OnceCell;

use super::broker_addresses::{leads_to_broker, looks_at_itself};
use super::proxies::passes_on;
use super::{clients, code};
use crate::shared::prelude::*;
use crate::shared::search::addresses::addresses;
use settings::ProgramSettings;

/// What the settings in images say.
#[derive(Default)]
pub(super) struct BuiltIn {
    /// The containers that ask brokers there.
    pub(super) clients: Vec<Client>,
    /// The addresses of Schema Registry, each with its key.
    pub(super) registries: Vec<(ProcessRef, Vec<(Text, Text)>)>,
}

/// `unknown`: the containers that were no known client, with their names.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model, unknown: &[(ProcessRef, String)]) -> BuiltIn {
    let mut found = BuiltIn::default();
    let (listed, files) = (OnceCell::new(), OnceCell::new());
    for (at, process) in model.processes() {
        let Some(folder) = process.build.as_ref().and_then(|build| build.folder.as_deref()) else { continue };
        if process.workload().is_template
            || model.node_of(at).is_some()
            || !model.has_own_container(at)
            || passes_on(reader, process)
        {
            continue;
        }
        let files =
            files.get_or_init(|| reader.files.listed(&|name| by_name::APPLICATION_SETTINGS.contains(&name)));
        let Some(settings) =
            only_below(files, folder).and_then(|file| ProgramSettings::read(reader, process, file))
        else {
            continue;
        };

        let mut code = Code { all: &listed, folder, texts: None };
        let has_own = |line: &str| line.contains("\"http") && line.to_ascii_lowercase().contains("registry");
        let mut registries: Vec<_> =
            settings.registries().map(|entry| (entry.key.clone(), entry.value.clone())).collect();
        if !registries.is_empty() && code.lines(reader).any(has_own) {
            registries.clear();
        }
        found.registries.push((at, registries));

        let default = settings.by_default().filter(|(_, address)| looks_at_itself(model, at, address));
        let asks_default = default.is_some();
        let bootstrap = match default {
            Some(default) => Vec::from_iter(leaves_it_to_spring(reader, &mut code).then_some(default)),
            None => asked(reader, model, at, &settings, &mut code),
        };
        let name = unknown.iter().find(|(other, _)| *other == at).map(|(_, name)| name);
        let name =
            name.or_else(|| Some(&model.clients.iter().find(|client| client.process == Some(at))?.name));
        let client = name.and_then(|name| clients::of_process(model, at, name, bootstrap));
        found.clients.extend(client.map(|client| Client { asks_default, ..client }));
    }
    found
}

/// The only settings file below a folder. With several, it is unclear which program is in the image.
fn only_below<'f>(files: &'f [String], folder: &str) -> Option<&'f str> {
    let is_other = |file: &str| {
        !by_name::is_own(file, folder)
            || by_name::folders_between(folder, file).split('/').any(by_name::is_build_output)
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
            let is_code = |name: &str| ends_with_any(name, &by_name::FRAMEWORK_CODE);
            let all = self.all.get_or_init(|| reader.files.listed(&is_code));
            let own = path::all_below(all, self.folder).filter(|file| by_name::is_own(file, self.folder));
            own.filter_map(|file| code::read(reader, file)).collect()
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
    settings: &ProgramSettings,
    code: &mut Code<'_>,
) -> Vec<(Text, Text)> {
    let servers = settings.servers(model, at);
    let is_right = |address: &Text| leads_to_broker(model, at, address);
    let has_right = |text: &Text| {
        // In `${key:default}`, the settings win.
        let lines = text.slice().split(b'\n').filter(|line| !line.as_str().contains("${"));
        lines.flat_map(|line| addresses(line)).any(|address| is_right(&address.to_text()))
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
