//! The topics to which a module for the JVM sends, in whichever of its source files.

use super::libraries::is_for_jvm;
use super::topics;
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::has_limit;

const SOURCES: &str = "src/main/";

/// Code with one of these calls a producer, which it may have inherited.
const PRODUCERS: [&str; 9] = [
    "KafkaOperations",
    "KafkaTemplate",
    "Producer<",
    "ProducerRecord",
    "ProducerTemplate",
    "Producer.send(",
    "kafka.send(",
    "producer.send(",
    "emplate.send(",
];

/// With one of these, code writes to topics that no plain `send` names.
const OTHER_WAYS: [&str; 16] = [
    "::send",
    "@Externalized",
    "@Outgoing",
    "@RetryableTopic",
    "@SendTo",
    "DeadLetterPublishingRecoverer",
    "Kafka.outbound",
    "KafkaItemWriter",
    "KafkaProducerMessageHandler",
    "KafkaSender",
    "KafkaSink",
    "StreamBridge",
    "kafka.streams",
    "sendAndReceive",
    "sendDefault",
    "setDefaultTopic",
];

/// The source files that may send messages.
#[derive(Default)]
pub(super) struct SendingFiles(Vec<FileId>);

impl SendingFiles {
    /// Opens them, unless no module has a limit.
    pub(super) fn open(reader: &mut Reader<'_>) -> SendingFiles {
        let mut senders = SendingFiles::default();
        if !reader
            .sources
            .ids()
            .map(|id| reader.sources.file(id))
            .any(|file| module_of(file.name()).is_some() && has_limit(file.bytes()))
        {
            return senders;
        }
        for name in reader.files.listed(&is_for_jvm).iter().filter(|name| module_of(name).is_some()) {
            let Ok(content) = reader.content(name) else { continue };
            let text = content.as_str();
            if (contains_any(text, &PRODUCERS) || contains_any(text, &OTHER_WAYS))
                && !reader.files.is_ignored(name)
            {
                senders.0.extend(reader.open(name).ok());
            }
        }
        senders
    }

    /// The topics of each module, by its folder. An unknown topic is a hole.
    pub(super) fn topics<'r>(&self, reader: &'r Reader<'_>) -> HashMap<&'r str, Vec<Text>> {
        let mut by_module = HashMap::<&str, Vec<Text>>::default();
        for &file in &self.0 {
            let Some(module) = module_of(reader.sources.name(file)) else { continue };
            let (code, sent_to) = (reader.code(file), by_module.entry(module).or_default());
            sent_to.extend(topics::sent_to(&code));
            if contains_any(code.as_str(), &OTHER_WAYS) {
                sent_to.push(Text::hole(code.span()));
            }
        }

        // A module without settings of its own may be a library, whose sends belong to any of the others.
        let configured = reader.files.listed(&|file| file.contains("src/main/resources/application"));
        let applications: HashSet<&str> = configured.iter().filter_map(|file| module_of(file)).collect();
        let of_libraries = by_module.iter().filter(|(module, _)| !applications.contains(*module));
        if of_libraries.flat_map(|(_, sent_to)| sent_to).next().is_some() && by_module.len() > 1 {
            by_module.clear();
        }
        by_module
    }
}

/// The folder that has the `src/main` around this file.
pub(super) fn module_of(file: &str) -> Option<&str> {
    file.rsplit_once(SOURCES).map(|(module, _)| module)
}
