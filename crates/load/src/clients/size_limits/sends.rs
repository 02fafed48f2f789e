//! Finds the topics that a size limit applies to: those that its file sends to, or else those that its JVM module sends to.
//!
//! The module is only used for a file below `src/main` that sends nothing itself or uses Kafka Streams, and only if each call
//! in the module's Java, Kotlin, Scala and Groovy files names its topic. A producer's topics may also come from the settings
//! of Spring, Quarkus, source connectors and Logstash, from `--topic`, and from keys that end in `topic`.

use super::libraries::is_jvm_source;
use super::topics;
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::contains_limit_name;

/// The folder in which Maven and Gradle keep the code and resources of a module.
const MAIN_SOURCE_FOLDER: &str = "src/main/";

/// Code that uses a producer, which a class may also have inherited.
const PRODUCER_PATTERNS: [&str; 9] = [
    "KafkaOperations",
    "KafkaTemplate",
    "Producer<",
    "ProducerRecord",
    "ProducerTemplate",
    "Producer.send(",
    "kafka.send(",
    "producer.send(",
    // This matches both `template` and `kafkaTemplate`.
    "emplate.send(",
];

/// Code that writes to topics without naming them in a `send` call.
const INDIRECT_SEND_PATTERNS: [&str; 16] = [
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

/// The source files of JVM modules that may send messages.
#[derive(Default)]
pub(super) struct SendingFiles {
    files: Vec<FileId>,
    /// The folders of the modules that have a main class or settings of their own. Any other module may be a library.
    applications: HashSet<String>,
}

impl SendingFiles {
    /// Opens the source files that may send messages. Opens nothing unless an open file of some module names a limit.
    pub(super) fn open(reader: &mut Reader<'_>) -> SendingFiles {
        let mut senders = SendingFiles::default();
        if !any_module_has_limit(&reader.sources) {
            return senders;
        }

        let settings_files = reader.files.listed(&|name| by_name::APPLICATION_SETTINGS.contains(&name));
        senders
            .applications
            .extend(settings_files.iter().filter_map(|file| module_folder(file)).map(str::to_owned));

        for name in &reader.files.listed(&is_jvm_source) {
            let Some(module) = module_folder(name) else { continue };
            let Ok(content) = reader.content(name) else { continue };
            let text = content.as_str();
            if text.contains("@SpringBootApplication") {
                senders.applications.insert(module.to_owned());
            }
            let may_send = contains_any(text, &PRODUCER_PATTERNS)
                || contains_any(text, &INDIRECT_SEND_PATTERNS)
                || topics::builds_streams(text);
            if may_send && !reader.files.is_ignored(name) {
                senders.files.extend(reader.open(name).ok());
            }
        }
        senders
    }

    /// Returns the topics that each of the `files` sends to, or its module's topics if it sends nothing. An unknown topic is a hole.
    pub(super) fn topics_by_file(
        &self,
        reader: &Reader<'_>,
        files: impl Iterator<Item = FileId>,
    ) -> HashMap<FileId, Vec<Text>> {
        let by_module = self.topics_by_module(reader);
        let mut by_file = HashMap::default();
        for file in distinct(files) {
            let name = reader.sources.name(file);
            let code = by_name::is_source_code(name).then(|| reader.code(file));
            let mut sent_to = code.as_ref().map(topics::sent_to).unwrap_or_default();
            // A limit for Kafka Streams also applies to the topologies in the module's other files.
            let builds_streams = code.is_some_and(|code| topics::builds_streams(code.as_str()));
            if (sent_to.is_empty() || builds_streams)
                && let Some(in_module) = module_folder(name).and_then(|module| by_module.get(module))
            {
                sent_to.clone_from(in_module);
            }
            by_file.insert(file, sent_to);
        }
        by_file
    }

    /// Returns the topics that each module sends to, by the module's folder. Returns no modules if a shared library may send for others.
    fn topics_by_module<'r>(&self, reader: &'r Reader<'_>) -> HashMap<&'r str, Vec<Text>> {
        let mut by_module = HashMap::<&str, Vec<Text>>::default();
        for &file in &self.files {
            let Some(module) = module_folder(reader.sources.name(file)) else { continue };
            let code = reader.code(file);
            let sent_to = by_module.entry(module).or_default();
            sent_to.extend(topics::sent_to(&code));
            if contains_any(code.as_str(), &INDIRECT_SEND_PATTERNS) {
                sent_to.push(Text::hole(code.span()));
            }
        }

        // A library may send on behalf of any other module.
        let has_sending_library = by_module
            .iter()
            .any(|(module, sent_to)| !self.applications.contains(*module) && !sent_to.is_empty());
        if has_sending_library && by_module.len() > 1 {
            by_module.clear();
        }
        by_module
    }
}

fn any_module_has_limit(sources: &Sources) -> bool {
    let mut files = sources.ids().map(|id| sources.file(id));
    files.any(|file| module_folder(file.name()).is_some() && contains_limit_name(file.bytes()))
}

/// Returns the folder of the JVM module that contains `file`, such as `orders/` for `orders/src/main/java/App.java`.
fn module_folder(file: &str) -> Option<&str> {
    file.rsplit_once(MAIN_SOURCE_FOLDER).map(|(module, _)| module)
}
