//! Kafka client libraries, and how to find them and their releases in dependency files such as `go.mod`.

mod misplaced_settings;

pub use misplaced_settings::{
    MisplacedClientSetting, find_misplaced_settings, foreign_to_librdkafka, uses_librdkafka,
};

use super::SchemeHandling;
use kraftlint_reading::by_name;
use kraftlint_reading::words::starts_with_any;
use std::ops::Range;

/// A client library, as one kind of dependency file declares it.
#[derive(Debug, PartialEq, Eq)]
pub struct ClientLibrary {
    /// The name to use in messages.
    pub name: &'static str,
    declaration: Declaration,
    /// The first release that works with Kafka 4 (KIP-896); empty if that is unknown.
    pub first_release_for_kafka_4: &'static [u32],
    /// The first release whose consumer groups work with Kafka 4.0.0, if that is later than the one above; else empty.
    /// Kafka 4.0.1 supports the old requests again (KAFKA-19444).
    pub first_release_for_groups_in_4_0_0: &'static [u32],
    /// Whether the library bundles the librdkafka release of the same number.
    pub is_librdkafka: bool,
    /// The error with which a client exits if Kafka is not up yet; empty if the library retries.
    pub startup_error: &'static str,
    pub scheme: SchemeHandling,
}

/// How a dependency file declares a library.
#[derive(Debug, PartialEq, Eq)]
struct Declaration {
    /// The name of the dependency file.
    file: &'static str,
    /// The text that identifies the library in the file.
    package: &'static str,
    /// The tokens between `package` and the release, apart from whitespace.
    separators: &'static [&'static str],
}

impl Declaration {
    /// Returns the range of the package's first occurrence in `text`, unless that is an indirect dependency.
    fn find_package(&self, text: &str) -> Option<Range<usize>> {
        let start = text.find(self.package)?;
        let end = start + self.package.len();
        // In `go.mod`, `// indirect` marks a module that only another dependency needs.
        if text.get(end..)?.lines().next().is_some_and(|line| line.ends_with("// indirect")) {
            return None;
        }
        Some(start..end)
    }

    /// Returns the range of an exact release, such as `1.4.7`, after the package. Returns `None` for a version range or a variable.
    fn find_release(&self, text: &str, package_end: usize) -> Option<Range<usize>> {
        let mut rest = skip_extras(text.get(package_end..)?).trim_start();
        for separator in self.separators {
            rest = rest.strip_prefix(separator)?.trim_start();
        }
        let start = text.len() - rest.len();
        let length = rest.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(rest.len());
        rest.get(..length)?.contains('.').then_some(start..start + length)
    }
}

const fn declared(
    file: &'static str,
    package: &'static str,
    separators: &'static [&'static str],
) -> Declaration {
    Declaration { file, package, separators }
}

/// The first release for Kafka 4 of a library for which that is unknown.
const UNKNOWN_RELEASE: &[u32] = &[];

/// A library that works with Kafka 4 from the release `for_kafka_4` on.
const fn client_library(
    name: &'static str,
    declaration: Declaration,
    for_kafka_4: &'static [u32],
) -> ClientLibrary {
    ClientLibrary {
        name,
        declaration,
        first_release_for_kafka_4: for_kafka_4,
        first_release_for_groups_in_4_0_0: &[],
        is_librdkafka: false,
        startup_error: "",
        scheme: SchemeHandling::Unknown,
    }
}

const fn kafka_python(file: &'static str) -> ClientLibrary {
    let defaults = client_library("kafka-python", declared(file, "kafka-python", &["=="]), &[2, 0, 2]);
    ClientLibrary { startup_error: "NoBrokersAvailable", ..defaults }
}

const fn on_librdkafka(name: &'static str, declaration: Declaration) -> ClientLibrary {
    ClientLibrary { is_librdkafka: true, ..client_library(name, declaration, &[1, 8, 2]) }
}

const fn aiokafka(file: &'static str) -> ClientLibrary {
    let defaults = client_library("aiokafka", declared(file, "aiokafka", &["=="]), UNKNOWN_RELEASE);
    ClientLibrary { startup_error: "KafkaConnectionError: Unable to bootstrap", ..defaults }
}

/// The name of Spring Boot in [`LIBRARIES`].
pub const SPRING_BOOT: &str = "Spring Boot";

/// The tokens between an artifact and its release in `pom.xml`.
const IN_POM: &[&str] = &["</artifactId>", "<version>"];

/// The known libraries, with an entry for each way to declare one.
pub static LIBRARIES: [ClientLibrary; 21] = [
    client_library("kafka-python", declared("pyproject.toml", "kafka-python", &["=="]), &[2, 0, 2]),
    // Spark 2.4 has the client of Kafka 2.0.
    client_library("PySpark", declared("requirements.txt", "pyspark", &["=="]), &[3]),
    kafka_python("requirements.txt"),
    kafka_python(by_name::DOCKERFILE),
    aiokafka("requirements.txt"),
    aiokafka(by_name::DOCKERFILE),
    on_librdkafka("confluent-kafka", declared("requirements.txt", "confluent-kafka", &["=="])),
    // Up to 1.40, sarama commits offsets with a request that Kafka 4 no longer supports. The Shopify module has no later release.
    ClientLibrary {
        scheme: SchemeHandling::Invalid,
        ..client_library("sarama", declared("go.mod", "github.com/Shopify/sarama", &["v"]), &[1, 41])
    },
    ClientLibrary {
        scheme: SchemeHandling::Invalid,
        ..client_library("sarama", declared("go.mod", "github.com/IBM/sarama", &["v"]), &[1, 41])
    },
    ClientLibrary {
        first_release_for_groups_in_4_0_0: &[0, 4, 48],
        scheme: SchemeHandling::Invalid,
        ..client_library(
            "kafka-go",
            declared("go.mod", "github.com/segmentio/kafka-go", &["v"]),
            UNKNOWN_RELEASE,
        )
    },
    on_librdkafka(
        "confluent-kafka-go",
        declared("go.mod", "github.com/confluentinc/confluent-kafka-go", &["v"]),
    ),
    on_librdkafka(
        "confluent-kafka-go",
        declared("go.mod", "github.com/confluentinc/confluent-kafka-go/v2", &["v"]),
    ),
    ClientLibrary {
        scheme: SchemeHandling::Invalid,
        ..client_library("kafkajs", declared("package.json", "\"kafkajs\"", &[":", "\""]), &[1, 15])
    },
    client_library("kafka-clients", declared("pom.xml", "<artifactId>kafka-clients", IN_POM), &[2, 1]),
    client_library(
        "kafka-clients",
        declared("build.gradle", "org.apache.kafka:kafka-clients", &[":"]),
        &[2, 1],
    ),
    client_library(
        "kafka-clients",
        declared("build.gradle.kts", "org.apache.kafka:kafka-clients", &[":"]),
        &[2, 1],
    ),
    // Spring Boot 2.2 is the first with kafka-clients 2.3.
    client_library(
        SPRING_BOOT,
        declared("pom.xml", "<artifactId>spring-boot-starter-parent", IN_POM),
        &[2, 2],
    ),
    client_library(
        SPRING_BOOT,
        declared("build.gradle", "'org.springframework.boot'", &["version", "'"]),
        &[2, 2],
    ),
    client_library(
        SPRING_BOOT,
        declared("build.gradle", "\"org.springframework.boot\"", &["version", "\""]),
        &[2, 2],
    ),
    client_library(
        SPRING_BOOT,
        declared("build.gradle.kts", "\"org.springframework.boot\"", &[")", "version", "\""]),
        &[2, 2],
    ),
    client_library(SPRING_BOOT, declared("pom.xml", "<artifactId>spring-boot-dependencies", IN_POM), &[2, 2]),
];

/// Returns the libraries that a dependency file declares. `text` must have no comments.
///
/// Each library comes with the range of its release and `true` if the release is exact, or else with the range of its name and `false`.
pub fn find<'t>(
    file: &'t str,
    text: &'t str,
) -> impl Iterator<Item = (&'static ClientLibrary, Range<usize>, bool)> + 't {
    LIBRARIES.iter().filter(move |library| library.declaration.file == file).filter_map(move |library| {
        let package = library.declaration.find_package(text)?;
        Some(match library.declaration.find_release(text, package.end) {
            Some(release) => (library, release, true),
            None => (library, package, false),
        })
    })
}

/// Skips the extras that follow the name of a Python package, such as `[avro]` in `confluent-kafka[avro]`.
fn skip_extras(text: &str) -> &str {
    if text.starts_with('[')
        && let Some((extras, rest)) = text.split_once(']')
        && !extras.contains('\n')
    {
        return rest;
    }
    text
}

/// Returns `true` unless the offset `start` is on a line that begins with a comment marker.
pub fn is_outside_comment(text: &str, start: usize) -> bool {
    let before = text.get(..start).unwrap_or("").rsplit('\n').next().unwrap_or("").trim_start();
    !starts_with_any(before, &["#", "//", "/*", "*"])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_libraries() {
        let describe_libraries = |file: &str, text: &str| -> String {
            let text = &kraftlint_reading::comments::blank_comments(file, text);
            let found = find(file, text).map(|(l, at, exact)| format!("{} {} {exact}", l.name, &text[at]));
            found.collect::<Vec<_>>().join(", ")
        };
        assert_eq!(
            describe_libraries("requirements.txt", "# kafka-python==1\nkafka-python == 1.4.7\n"),
            "kafka-python 1.4.7 true"
        );
        assert_eq!(
            describe_libraries("requirements.txt", "kafka-python>=1.4\n"),
            "kafka-python kafka-python false"
        );
        assert_eq!(
            describe_libraries("go.mod", "require (\n\tgithub.com/IBM/sarama v1.45.1\n)"),
            "sarama 1.45.1 true"
        );
        assert_eq!(describe_libraries("go.mod", "require github.com/IBM/sarama v1.40.0 // indirect\n"), "");
        assert_eq!(
            describe_libraries("package.json", "{\"kafkajs\": \"^2.2.4\"}"),
            "kafkajs \"kafkajs\" false"
        );
        let pom = "<artifactId>kafka-clients</artifactId>\n  <version>2.0.1</version>";
        assert_eq!(describe_libraries("pom.xml", pom), "kafka-clients 2.0.1 true");
        assert_eq!(
            describe_libraries("build.gradle", "id 'org.springframework.boot' version '3.3.1'"),
            "Spring Boot 3.3.1 true"
        );
    }
}
