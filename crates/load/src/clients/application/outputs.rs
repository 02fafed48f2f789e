//! The topics that clients write to, as far as their settings name them.

use crate::shared::prelude::*;
use kraftlint_knowledge::neighbour::topic_keys::{TopicKey, is_topic_name, topic_of_connector};
use kraftlint_knowledge::neighbour::variables::{bare, is_message_size_limit};
use kraftlint_knowledge::neighbour::{PropertiesParser, connect};
use kraftlint_model::{Connector, ProducerOutput};

/// One for each client, or none if no check will ask for them.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model) -> Vec<ProducerOutput> {
    let mut producers = model.clients.iter().flat_map(Client::producer_settings);
    if reader.options.states.is_empty() && !producers.any(|own| own.get("max.request.size").is_some()) {
        return Vec::new();
    }

    let index = Index::of(model);
    model.clients.iter().map(|client| index.output(reader, model, client)).collect()
}

#[derive(Default)]
struct Index<'m> {
    programs: HashMap<FileId, &'m Neighbour>,
    /// The files of frameworks by folder, because a profile adds to the file beside it.
    profiles: HashMap<&'m str, Vec<&'m Neighbour>>,
    /// The connectors that may write, by worker.
    connectors: HashMap<Option<ProcessRef>, Vec<&'m Connector>>,
}

impl<'m> Index<'m> {
    fn of(model: &'m Model) -> Index<'m> {
        let mut index = Index::default();
        for program in model.neighbours.iter().filter(|program| program.process.is_none()) {
            index.programs.insert(program.anchor.file, program);
            if program.program.parser == PropertiesParser::Framework {
                index.profiles.entry(&program.folder).or_default().push(program);
            }
        }
        for connector in model.connectors.iter().filter(|connector| !connector.is_sink()) {
            index.connectors.entry(connector.worker).or_default().push(connector);
        }
        index
    }

    fn output(&self, reader: &mut Reader<'_>, model: &Model, client: &Client) -> ProducerOutput {
        let mut files = client.files.clone();
        files.extend(client.bootstrap.iter().map(|(key, _)| key.file()));
        files.dedup();

        let mut programs = Vec::from_iter(client.process.and_then(|at| model.neighbour_of(at)));
        programs.extend(files.iter().flat_map(|file| self.programs_of(*file)));
        if programs.iter().any(|program| connect::is_worker(program.program)) {
            return of_connectors(self.connectors.get(&client.process).map_or(&[], Vec::as_slice));
        }

        files.retain(|file| reader.sources.name(*file).ends_with(".properties"));
        let parsed = Vec::from_iter(files.iter().map(|file| reader.parse(*file)));
        let lines = parsed.iter().flat_map(|file| &file.properties);
        let mut entries = Vec::from_iter(lines.map(|line| (line.key.as_str(), &line.value)));

        let settings = programs.iter().flat_map(|program| program.settings.iter());
        entries.extend(settings.chain(client.settings.iter()).map(|setting| (setting.key(), &setting.value)));
        if let Some(process) = client.process.and_then(|at| model.process(at)) {
            for variable in process.environment.iter() {
                entries.extend(variable.value.as_ref().map(|value| (variable.name.as_str(), value)));
            }
        }
        of_entries(&entries)
    }

    fn programs_of(&self, file: FileId) -> Vec<&'m Neighbour> {
        let Some(&program) = self.programs.get(&file) else { return Vec::new() };
        match self.profiles.get(program.folder.as_str()) {
            Some(all) if program.program.parser == PropertiesParser::Framework => all.clone(),
            _ => vec![program],
        }
    }
}

fn of_entries(entries: &[(&str, &Text)]) -> ProducerOutput {
    let by_key: HashMap<&str, &Text> = entries.iter().copied().collect();
    let mut output = ProducerOutput::default();

    for (key, value) in entries {
        output.names_limit |= is_message_size_limit(key);
        output.has_java_producer |= bare(key).starts_with("springkafkaproducer");

        let Some(kind) = TopicKey::of(key) else { continue };
        output.has_java_producer |= kind != TopicKey::Used;
        match kind {
            TopicKey::Channel(name) => {
                if !by_key.contains_key(format!("mp.messaging.outgoing.{name}.topic").as_str()) {
                    output.topics.push(Text::decoded(name, value.span()));
                }
            }
            _ if matches!(value.as_str(), "true" | "false") => {}
            _ => output.topics.push(topic(value, &by_key)),
        }
    }
    output
}

/// Frameworks replace `${key}` and `${key:default}`.
fn topic(value: &Text, by_key: &HashMap<&str, &Text>) -> Text {
    let mut name = value.as_str().trim();
    if let Some(reference) = name.strip_prefix("${").and_then(|rest| rest.strip_suffix('}')) {
        let (key, default) = reference.split_once(':').unwrap_or((reference, ""));
        name = by_key.get(key).map_or(default, |value| value.as_str().trim());
    }
    if is_topic_name(name) { Text::decoded(name, value.span()) } else { Text::hole(value.span()) }
}

fn of_connectors(connectors: &[&Connector]) -> ProducerOutput {
    let mut output = ProducerOutput::default();
    for connector in connectors {
        let settings = &connector.settings.members;
        output.has_java_producer |= connector.is_source();
        output.names_limit |= settings.iter().any(|(key, _)| is_message_size_limit(key.as_str()));
        output.topics.push(topic_of_connector(settings).unwrap_or(Text::hole(connector.class.span())));
    }
    output
}
