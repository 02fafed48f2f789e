//! Finds the topics that clients write to, as far as their settings name them, and whether those settings limit the message size.

use crate::shared::prelude::*;
use kraftlint_knowledge::neighbour::topic_keys::{TopicKey, is_topic_name, topic_of_connector};
use kraftlint_knowledge::neighbour::variables::{is_message_size_limit, relaxed_name};
use kraftlint_knowledge::neighbour::{PropertiesParser, connect};
use kraftlint_model::{Connector, ProducerOutput};

/// Returns the output of each of the model's clients. The list is empty if no check needs it, because there is no saved cluster state
/// and no producer sets `max.request.size`.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model) -> Vec<ProducerOutput> {
    let mut producers = model.clients.iter().flat_map(Client::producer_settings);
    if reader.options.states.is_empty()
        && !producers.any(|settings| settings.get("max.request.size").is_some())
    {
        return Vec::new();
    }

    let index = ProgramIndex::new(model);
    model.clients.iter().map(|client| index.read_output(reader, model, client)).collect()
}

/// The known programs and connectors whose settings may belong to a client.
#[derive(Default)]
struct ProgramIndex<'m> {
    /// The programs outside containers, by their configuration file.
    program_by_file: HashMap<FileId, &'m Neighbour>,
    /// The files of frameworks such as Spring, where the file of a profile adds to the main file in the same folder.
    framework_files_by_folder: HashMap<&'m str, Vec<&'m Neighbour>>,
    /// The connectors that are not known to be sinks, and so may write to Kafka.
    connectors_by_worker: HashMap<Option<ProcessRef>, Vec<&'m Connector>>,
}

impl<'m> ProgramIndex<'m> {
    fn new(model: &'m Model) -> Self {
        let mut index = Self::default();
        for neighbour in model.neighbours.iter().filter(|neighbour| neighbour.process.is_none()) {
            index.program_by_file.insert(neighbour.anchor.file, neighbour);
            if neighbour.program.parser == PropertiesParser::Framework {
                index.framework_files_by_folder.entry(&neighbour.folder).or_default().push(neighbour);
            }
        }
        for connector in model.connectors.iter().filter(|connector| !connector.is_sink()) {
            index.connectors_by_worker.entry(connector.worker).or_default().push(connector);
        }
        index
    }

    /// Returns the output of a Connect worker's connectors, or else the output that the client's files and variables name.
    fn read_output(&self, reader: &mut Reader<'_>, model: &Model, client: &Client) -> ProducerOutput {
        let mut files = client.files.clone();
        files.extend(client.bootstrap.iter().map(|(key, _)| key.file()));
        files.dedup();

        let mut neighbours =
            Vec::from_iter(client.process.and_then(|process_ref| model.neighbour_of(process_ref)));
        neighbours.extend(files.iter().flat_map(|file| self.programs_configured_with(*file)));
        if neighbours.iter().any(|neighbour| connect::is_worker(neighbour.program)) {
            let connectors = self.connectors_by_worker.get(&client.process);
            return output_of_connectors(connectors.map_or(&[], Vec::as_slice));
        }

        files.retain(|file| reader.sources.name(*file).ends_with(".properties"));
        let property_files = Vec::from_iter(files.iter().map(|file| reader.parse_properties(*file)));
        let properties = property_files.iter().flat_map(|file| &file.properties);
        let mut entries = Vec::from_iter(properties.map(|property| (property.key.as_str(), &property.value)));

        let settings = neighbours.iter().flat_map(|neighbour| neighbour.settings.iter());
        entries.extend(settings.chain(client.settings.iter()).map(|setting| (setting.key(), &setting.value)));

        if let Some(process) = client.process.and_then(|process_ref| model.process(process_ref)) {
            for variable in process.environment.iter() {
                entries.extend(variable.value.as_ref().map(|value| (variable.name.as_str(), value)));
            }
        }
        output_of_entries(&entries)
    }

    /// Returns the program that `file` configures. For a framework, returns a neighbour for each of the files in that folder.
    fn programs_configured_with(&self, file: FileId) -> Vec<&'m Neighbour> {
        let Some(&neighbour) = self.program_by_file.get(&file) else { return Vec::new() };
        match self.framework_files_by_folder.get(neighbour.folder.as_str()) {
            Some(in_folder) if neighbour.program.parser == PropertiesParser::Framework => in_folder.clone(),
            _ => vec![neighbour],
        }
    }
}

/// Returns the topics that a client's settings and variables name, whether they may set a size limit, and whether they show a Java
/// producer. Each entry is a key and its value.
fn output_of_entries(entries: &[(&str, &Text)]) -> ProducerOutput {
    let value_by_key: HashMap<&str, &Text> = entries.iter().copied().collect();

    let mut output = ProducerOutput::default();
    for (key, value) in entries {
        output.may_set_size_limit |= is_message_size_limit(key);
        output.has_java_producer |= relaxed_name(key).starts_with("springkafkaproducer");

        let Some(topic_key) = TopicKey::of(key) else { continue };
        output.has_java_producer |= topic_key != TopicKey::Used;
        match topic_key {
            // A MicroProfile channel writes to the topic of the same name, unless it has a `topic` setting.
            TopicKey::Channel(channel) => {
                if !value_by_key.contains_key(format!("mp.messaging.outgoing.{channel}.topic").as_str()) {
                    output.topics.push(Text::decoded(channel, value.span()));
                }
            }
            // A flag such as `CREATE_TOPIC=true` does not name a topic.
            _ if matches!(value.as_str(), "true" | "false") => {}
            _ => output.topics.push(resolve_topic(value, &value_by_key)),
        }
    }
    output
}

/// Returns the topic that `value` names, after resolving a placeholder `${key}` or `${key:default}`. The result is a hole if it is not
/// a valid topic name.
fn resolve_topic(value: &Text, value_by_key: &HashMap<&str, &Text>) -> Text {
    let mut name = value.as_str().trim();
    if let Some(placeholder) = name.strip_prefix("${").and_then(|rest| rest.strip_suffix('}')) {
        let (key, default) = placeholder.split_once(':').unwrap_or((placeholder, ""));
        name = value_by_key.get(key).map_or(default, |value| value.as_str().trim());
    }
    if is_topic_name(name) { Text::decoded(name, value.span()) } else { Text::hole(value.span()) }
}

fn output_of_connectors(connectors: &[&Connector]) -> ProducerOutput {
    let mut output = ProducerOutput::default();
    for connector in connectors {
        let settings = &connector.settings.members;
        output.has_java_producer |= connector.is_source();
        output.may_set_size_limit |= settings.iter().any(|(key, _)| is_message_size_limit(key.as_str()));
        output.topics.push(topic_of_connector(settings).unwrap_or(Text::hole(connector.class.span())));
    }
    output
}
