//! Finds producer limits that are set under a key which the producer's library does not have, and so refuses or ignores.
//! To do so, this module recognises the library that a file uses, and knows the key of each library.
//!
//! Sources: runs of librdkafka 2.16.0; the options of kafka-python 3.0, aiokafka 0.15 and kafkajs 2.2.4.

use super::mention::LimitMention;
use super::mentions;
use super::outline::FileOutline;
use super::owner::LimitOwner;
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::LimitName;
use kraftlint_knowledge::neighbour::variables::relaxed_name;
use kraftlint_model::clients::size_limits::ForeignKey;
use kraftlint_reading::comments;

/// A Kafka client library.
struct Library {
    /// The name in messages.
    name: &'static str,
    /// Lower-case text that reveals the library in code, a dependency manifest, a command or settings.
    patterns: &'static [&'static str],
    /// The library's name for the producer's size limit, if it has such a limit.
    limit_key: Option<&'static str>,
    /// The help text for a limit under the wrong key.
    advice: &'static str,
}

impl Library {
    /// Returns `true` if `name` is the library's key for the limit, with any prefix.
    fn accepts_key(&self, name: &str) -> bool {
        self.limit_key.is_some_and(|key| name.ends_with(key))
    }

    /// Describes the limit at `place` as one that this library does not have.
    fn foreign_key(&self, place: Span) -> ForeignKey {
        ForeignKey {
            place,
            library: self.name,
            effect: MAY_BE_IGNORED,
            ignored_bytes: None,
            advice: self.advice,
        }
    }
}

static JAVA: Library = Library {
    name: "Kafka's Java producer",
    patterns: &["org.apache.kafka", "spring.kafka", "spring:", "pyspark", "pyflink", "console-producer"],
    limit_key: Some("max.request.size"),
    advice: "Set max.request.size instead.",
};

static NON_JAVA_LIBRARIES: [Library; 6] = [
    Library {
        name: "librdkafka",
        patterns: &[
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
        limit_key: Some("message.max.bytes"),
        advice: "Set message.max.bytes instead.",
    },
    Library {
        name: "this Python client",
        patterns: &["from kafka import", "from kafka.", "kafka.kafkaproducer(", "kafka-python", "aiokafka"],
        limit_key: Some("max_request_size"),
        advice: "Set max_request_size instead.",
    },
    Library {
        name: "kafkajs",
        patterns: &["kafkajs"],
        limit_key: None,
        advice: "Remove it: kafkajs has no such limit, so only those of the brokers and topics apply.",
    },
    Library {
        name: "sarama",
        patterns: &["sarama"],
        limit_key: Some("MaxMessageBytes"),
        advice: "Set Producer.MaxMessageBytes instead.",
    },
    Library {
        name: "kafka-go",
        patterns: &["segmentio/kafka-go"],
        limit_key: Some("BatchBytes"),
        advice: "Set BatchBytes instead.",
    },
    Library {
        name: "franz-go",
        patterns: &["franz-go"],
        limit_key: Some("ProducerBatchMaxBytes"),
        advice: "Make sure that the value reaches the library as ProducerBatchMaxBytes.",
    },
];

/// The keys that a program passes to its library unchanged. A program may translate any other name.
const VERBATIM_KEYS: [&str; 2] = ["max.request.size", "message.max.bytes"];

/// The [`ForeignKey::effect`] of a key that is not proven to be ignored.
pub(super) const MAY_BE_IGNORED: &str = "it may have no effect";

type Libraries = Vec<&'static Library>;

/// A limit under a key that its producer does not read.
pub(super) struct ForeignLimit {
    pub(super) mention: LimitMention,
    pub(super) key: ForeignKey,
}

/// Returns the first limit in each file whose key the producer's library does not have. Files that are mounted into nodes are skipped.
pub(super) fn foreign_limits(
    reader: &Reader<'_>,
    model: &Model,
    names_by_file: &[(FileId, Vec<LimitName>)],
) -> Vec<ForeignLimit> {
    let mut finder = ForeignLimitFinder::new(reader, model, names_by_file);
    let node_files: HashSet<&FileId> = model.nodes.iter().flat_map(|node| &node.mounted_files).collect();
    let client_files = names_by_file.iter().filter(|(file, _)| !node_files.contains(file));
    client_files.filter_map(|(file, names)| finder.find_in_file(*file, names)).collect()
}

/// The name of a limit, as the code of one setup in one language uses it.
#[derive(PartialEq, Eq, Hash)]
struct NameInCode<'m> {
    setup: &'m str,
    extension: &'m str,
    stem: &'m str,
}

impl<'m> NameInCode<'m> {
    fn new(model: &Model, file: &'m str, stem: &'m str) -> NameInCode<'m> {
        NameInCode { setup: model.setup(file), extension: by_name::extension(file), stem }
    }
}

struct ForeignLimitFinder<'m> {
    reader: &'m Reader<'m>,
    model: &'m Model,
    names_in_code: HashSet<NameInCode<'m>>,
    /// A cache of the libraries in each dependency manifest, by path. The value is `None` if the file cannot be read.
    manifests: HashMap<String, Option<Libraries>>,
}

impl<'m> ForeignLimitFinder<'m> {
    fn new(
        reader: &'m Reader<'m>,
        model: &'m Model,
        names_by_file: &[(FileId, Vec<LimitName>)],
    ) -> ForeignLimitFinder<'m> {
        let mut names_in_code = HashSet::default();
        for (file, names) in names_by_file {
            let path = reader.sources.name(*file);
            if by_name::is_source_code(path) {
                let code = reader.code(*file);
                let in_code = names.iter().filter(|name| mentions::is_in_code(name, &code));
                names_in_code.extend(in_code.map(|name| NameInCode::new(model, path, name.stem)));
            }
        }
        ForeignLimitFinder { reader, model, names_in_code, manifests: HashMap::default() }
    }

    /// Returns the first producer's limit among the `names` in `file` that reaches none of the libraries that it may be for.
    fn find_in_file(&mut self, file: FileId, names: &[LimitName]) -> Option<ForeignLimit> {
        let path = self.reader.sources.name(file);
        let is_source = by_name::is_source_code(path);
        if !is_source && !self.reader.mentions(file, &VERBATIM_KEYS) {
            return None;
        }

        let code = self.reader.code(file);
        let file_libraries = if is_source {
            self.libraries_for_source(path, code.as_str())
        } else {
            libraries_in_text(code.as_str())
        };
        if file_libraries.is_empty() {
            return None;
        }

        let outline = FileOutline::new(&code);
        let is_single_program = is_source || path.ends_with(".properties");
        for name in names.iter().filter(|name| mentions::is_in_code(name, &code)) {
            let Some(mention) = mentions::read(name.clone(), &code, &outline, path) else { continue };
            let libraries =
                if is_single_program { file_libraries.clone() } else { libraries_near(name, &outline) };

            if let Some(library) = libraries.first()
                && mention.owner == LimitOwner::Producer
                && !libraries.iter().any(|library| self.may_reach_library(library, &mention, path))
            {
                return Some(ForeignLimit { key: library.foreign_key(mention.place), mention });
            }
        }
        None
    }

    /// Returns `true` if the limit may reach the library under the right key.
    fn may_reach_library(&self, library: &Library, mention: &LimitMention, path: &str) -> bool {
        let name = mention.name.written.as_str();
        if !by_name::is_source_code(path) {
            let may_be_translated = !ends_with_any(name, &VERBATIM_KEYS);
            return may_be_translated || library.accepts_key(name);
        }
        // Code such as `{"max.request.size": 5000000}` passes the key on as it is.
        if VERBATIM_KEYS.contains(&name) && mention.size.is_some() {
            return library.accepts_key(name);
        }

        // Any code in the same setup and language may pass the value on under the library's key.
        let Some(key) = library.limit_key else { return false };
        self.names_in_code.contains(&NameInCode::new(self.model, path, &relaxed_name(key)))
    }

    /// Returns the libraries that a source file imports, or else those in the nearest dependency manifest.
    fn libraries_for_source(&mut self, file: &str, code: &str) -> Libraries {
        if is_jvm_source(file) {
            return vec![&JAVA];
        }
        let imported = libraries_in_text(code);
        if !imported.is_empty() {
            return imported;
        }

        let manifests = manifest_names(file);
        let root = self.reader.names.setup_folder(self.model, file);
        for folder in path::folders_above(file).take_while(|folder| folder.len() >= root.len()) {
            for manifest in manifests {
                if let Some(libraries) = self.libraries_in_manifest(path::child(folder, manifest)) {
                    return libraries;
                }
            }
        }
        Vec::new()
    }

    /// Returns the libraries in a dependency manifest, or `None` if the file cannot be read.
    fn libraries_in_manifest(&mut self, manifest: String) -> Option<Libraries> {
        let read = |name: &String| {
            let content = self.reader.content(name).ok()?;
            Some(libraries_in_text(&comments::blank_comments(name, content.as_str())))
        };
        self.manifests.entry(manifest).or_insert_with_key(read).clone()
    }
}

/// Returns the names of the files that list dependencies in the language of `source_file`.
fn manifest_names(source_file: &str) -> &'static [&'static str] {
    match by_name::extension(source_file) {
        "py" => &["requirements.txt", "pyproject.toml"],
        "js" | "mjs" | "cjs" | "ts" => &["package.json"],
        "go" => &["go.mod"],
        "rs" => &["Cargo.toml"],
        _ => &[],
    }
}

/// Returns the key for the size limit in the library that `code` uses, or `None` if the library is unknown or has no limit.
pub(super) fn limit_key(code: &str, file: &str) -> Option<&'static str> {
    if is_jvm_source(file) { JAVA.limit_key } else { libraries_in_text(code).first()?.limit_key }
}

pub(super) fn is_jvm_source(file: &str) -> bool {
    matches!(by_name::extension(file), "java" | "kt" | "scala" | "groovy")
}

/// Returns the libraries that the name, the text before it or its headings reveal. A script or YAML file may be for several programs.
fn libraries_near(name: &LimitName, outline: &FileOutline<'_>) -> Libraries {
    let offset = name.range.start;
    let in_statement =
        [name.written.as_str(), outline.text_before(offset)].into_iter().flat_map(libraries_in_text);
    in_statement.chain(outline.headings(offset).flat_map(libraries_in_text)).collect()
}

fn libraries_in_text(text: &str) -> Libraries {
    let lower = text.to_ascii_lowercase();
    NON_JAVA_LIBRARIES
        .iter()
        .chain([&JAVA])
        .filter(|library| contains_any(&lower, library.patterns))
        .collect()
}
