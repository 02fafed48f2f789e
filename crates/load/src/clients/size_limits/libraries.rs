//! Limits under a name that the producer's library does not have. It refuses or ignores them.
//!
//! Sources: runs of librdkafka 2.16.0; the options of kafka-python 3.0, aiokafka 0.15 and kafkajs 2.2.4.

use super::mention::LimitMention;
use super::mentions;
use super::outline::FileOutline;
use super::owner::LimitOwner;
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::LimitName;
use kraftlint_knowledge::neighbour::variables::bare;
use kraftlint_model::clients::size_limits::ForeignKey;
use kraftlint_reading::comments;

struct Library {
    name: &'static str,
    /// What shows it in code, in a list of dependencies, in a command or in settings; in lower case.
    signs: &'static [&'static str],
    /// What it calls the limit; empty if it has none.
    key: &'static str,
    advice: &'static str,
}

static JAVA: Library = Library {
    name: "Kafka's Java producer",
    signs: &["org.apache.kafka", "spring.kafka", "spring:", "pyspark", "pyflink", "console-producer"],
    key: "max.request.size",
    advice: "Set max.request.size instead.",
};

static OTHERS: [Library; 6] = [
    Library {
        name: "librdkafka",
        signs: &[
            "rdkafka",
            "confluent_kafka",
            "confluent-kafka",
            "using confluent.kafka",
            "kafka-javascript",
            "kcat ",
            "kafkacat ",
            "queue.buffering.max.kbytes",
            "ssl.ca.location",
        ],
        key: "message.max.bytes",
        advice: "Set message.max.bytes instead.",
    },
    Library {
        name: "this Python client",
        signs: &["from kafka import", "from kafka.", "kafka.kafkaproducer(", "kafka-python", "aiokafka"],
        key: "max_request_size",
        advice: "Set max_request_size instead.",
    },
    Library {
        name: "kafkajs",
        signs: &["kafkajs"],
        key: "",
        advice: "Remove it: kafkajs has no such limit, so only those of the brokers and topics apply.",
    },
    Library {
        name: "sarama",
        signs: &["sarama"],
        key: "MaxMessageBytes",
        advice: "Set Producer.MaxMessageBytes instead.",
    },
    Library {
        name: "kafka-go",
        signs: &["segmentio/kafka-go"],
        key: "BatchBytes",
        advice: "Set BatchBytes instead.",
    },
    Library {
        name: "franz-go",
        signs: &["franz-go"],
        key: "ProducerBatchMaxBytes",
        advice: "Make sure that the value reaches the library as ProducerBatchMaxBytes.",
    },
];

/// These go to the library as they are written. Any other name may be the program's own.
const KEYS: [&str; 2] = ["max.request.size", "message.max.bytes"];

pub(super) const MAY_BE_IGNORED: &str = "it may have no effect";

type Libraries = Vec<&'static Library>;

struct Finder<'m> {
    reader: &'m Reader<'m>,
    model: &'m Model,
    /// The stems of the names in source code, by setup and extension.
    stems: HashSet<(&'m str, &'m str, &'m str)>,
    /// The libraries in each list of dependencies, as far as someone has asked. `None` if there is no such file.
    listed: HashMap<String, Option<Libraries>>,
}

/// The first such limit in each file.
pub(super) fn foreign_keys(
    reader: &Reader<'_>,
    model: &Model,
    named: &[(FileId, Vec<LimitName>)],
) -> Vec<(LimitMention, ForeignKey)> {
    let mut finder = Finder { reader, model, stems: HashSet::default(), listed: HashMap::default() };
    for (file, names) in named {
        let path = reader.sources.name(*file);
        if by_name::is_source(path) {
            let code = reader.code(*file);
            let in_code = names.iter().filter(|name| mentions::is_in_code(name, &code));
            finder.stems.extend(in_code.map(|name| (model.setup(path), by_name::extension(path), name.stem)));
        }
    }

    let of_servers: HashSet<&FileId> = model.nodes.iter().flat_map(|node| &node.mounted_files).collect();
    let others = named.iter().filter(|(file, _)| !of_servers.contains(file));
    others.filter_map(|(file, names)| finder.in_file(*file, names)).collect()
}

impl Finder<'_> {
    fn in_file(&mut self, file: FileId, names: &[LimitName]) -> Option<(LimitMention, ForeignKey)> {
        let path = self.reader.sources.name(file);
        let is_source = by_name::is_source(path);
        if !is_source && !self.reader.mentions(file, &KEYS) {
            return None;
        }

        let code = self.reader.code(file);
        let of_file = if is_source { self.used_by(path, code.as_str()) } else { shown_by(code.as_str()) };
        if of_file.is_empty() {
            return None;
        }

        let outline = FileOutline::of(&code);
        for name in names.iter().filter(|name| mentions::is_in_code(name, &code)) {
            let Some(mention) = mentions::read(name.clone(), &code, &outline, path) else { continue };
            let is_one_program = is_source || path.ends_with(".properties");
            let libraries = if is_one_program { of_file.clone() } else { around(name, &outline) };

            if let Some(library) = libraries.first()
                && mention.owner == LimitOwner::Producer
                && !libraries.iter().any(|library| self.may_get(library, &mention, path))
            {
                let (place, advice) = (mention.place, library.advice);
                let key = ForeignKey {
                    place,
                    library: library.name,
                    effect: MAY_BE_IGNORED,
                    ignored_bytes: None,
                    advice,
                };
                return Some((mention, key));
            }
        }
        None
    }

    /// May the limit reach the library under the right name?
    fn may_get(&self, library: &Library, mention: &LimitMention, path: &str) -> bool {
        let written = mention.name.written.as_str();
        if !by_name::is_source(path) {
            return !ends_with_any(written, &KEYS) || ends_with_key(written, library);
        }
        if KEYS.contains(&written) && mention.size.is_some() {
            return ends_with_key(written, library);
        }
        self.stems.contains(&(self.model.setup(path), by_name::extension(path), bare(library.key).as_str()))
    }

    /// The libraries that a source file imports, or else those that its program depends on.
    fn used_by(&mut self, file: &str, code: &str) -> Libraries {
        let lists: &[&str] = match by_name::extension(file) {
            _ if is_for_jvm(file) => return vec![&JAVA],
            "py" => &["requirements.txt", "pyproject.toml"],
            "js" | "mjs" | "cjs" | "ts" => &["package.json"],
            "go" => &["go.mod"],
            "rs" => &["Cargo.toml"],
            _ => &[],
        };
        let imported = shown_by(code);
        if !imported.is_empty() {
            return imported;
        }

        let top = self.reader.names.top(self.model, file).len();
        for folder in path::folders_above(file).take_while(|folder| folder.len() >= top) {
            if let Some(found) = lists.iter().find_map(|list| self.listed_in(path::child(folder, list))) {
                return found;
            }
        }
        Vec::new()
    }

    fn listed_in(&mut self, list: String) -> Option<Libraries> {
        let read = |name: &String| {
            let content = self.reader.content(name).ok()?;
            Some(shown_by(&comments::blank(name, content.as_str())))
        };
        self.listed.entry(list).or_insert_with_key(read).clone()
    }
}

/// What the library of this code calls its limit, if it has one.
pub(super) fn key_in(code: &str, file: &str) -> Option<&'static str> {
    let key = if is_for_jvm(file) { JAVA.key } else { shown_by(code).first()?.key };
    (!key.is_empty()).then_some(key)
}

pub(super) fn is_for_jvm(file: &str) -> bool {
    matches!(by_name::extension(file), "java" | "kt" | "scala" | "groovy")
}

fn ends_with_key(written: &str, library: &Library) -> bool {
    !library.key.is_empty() && written.ends_with(library.key)
}

/// A script or YAML may be for several programs, so only the statement and its headings count.
fn around(name: &LimitName, outline: &FileOutline<'_>) -> Libraries {
    let at = name.range.start;
    let own = [name.written.as_str(), outline.before(at)].into_iter().flat_map(shown_by);
    own.chain(outline.headings(at).flat_map(shown_by)).collect()
}

fn shown_by(text: &str) -> Libraries {
    let lower = text.to_ascii_lowercase();
    OTHERS.iter().chain([&JAVA]).filter(|library| contains_any(&lower, library.signs)).collect()
}
