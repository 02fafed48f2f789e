//! Client libraries that applications use, by the files that name them.

use super::SchemeHandling;
use kraftlint_reading::by_name;
use kraftlint_reading::words::starts_with_any;

/// A library.
#[derive(Debug, PartialEq, Eq)]
pub struct ClientLibrary {
    /// Its name, for messages.
    pub name: &'static str,
    /// The files that name it.
    file: &'static str,
    /// Its name in that file.
    mark: &'static str,
    /// What is between the name and the release, apart from blanks.
    between: &'static [&'static str],
    /// The first release that works with Kafka 4 (KIP-896); empty if that is unknown.
    pub for_kafka_4: &'static [u32],
    /// The first release whose consumer groups work with Kafka 4.0.0, if that is a later one. Kafka 4.0.1 answers the old requests again
    /// (KAFKA-19444).
    pub for_groups_of_4_0_0: &'static [u32],
    /// It contains librdkafka, and has the same release.
    pub is_librdkafka: bool,
    /// What a program says when it ends because Kafka does not answer yet; empty if the library keeps trying.
    pub gives_up: &'static str,
    /// What it does with a scheme before a broker's address.
    pub scheme: SchemeHandling,
}

const fn known(
    name: &'static str,
    (file, mark, between): (&'static str, &'static str, &'static [&'static str]),
    for_kafka_4: &'static [u32],
) -> ClientLibrary {
    ClientLibrary {
        name,
        file,
        mark,
        between,
        for_kafka_4,
        for_groups_of_4_0_0: &[],
        is_librdkafka: false,
        gives_up: "",
        scheme: SchemeHandling::Unknown,
    }
}

const fn kafka_python(file: &'static str) -> ClientLibrary {
    let plain = known("kafka-python", (file, "kafka-python", &["=="]), &[2, 0, 2]);
    ClientLibrary { gives_up: "NoBrokersAvailable", ..plain }
}

const fn on_librdkafka(
    name: &'static str,
    named: (&'static str, &'static str, &'static [&'static str]),
) -> ClientLibrary {
    ClientLibrary { is_librdkafka: true, ..known(name, named, &[1, 8, 2]) }
}

const fn aiokafka(file: &'static str) -> ClientLibrary {
    let plain = known("aiokafka", (file, "aiokafka", &["=="]), &[]);
    ClientLibrary { gives_up: "KafkaConnectionError: Unable to bootstrap", ..plain }
}

/// The name of Spring Boot in [`LIBRARIES`].
pub const SPRING_BOOT: &str = "Spring Boot";

const IN_POM: &[&str] = &["</artifactId>", "<version>"];

/// The table of libraries.
pub static LIBRARIES: [ClientLibrary; 21] = [
    known("kafka-python", ("pyproject.toml", "kafka-python", &["=="]), &[2, 0, 2]),
    // Spark 2.4 has the client of Kafka 2.0.
    known("PySpark", ("requirements.txt", "pyspark", &["=="]), &[3]),
    kafka_python("requirements.txt"),
    kafka_python(by_name::DOCKERFILE),
    aiokafka("requirements.txt"),
    aiokafka(by_name::DOCKERFILE),
    on_librdkafka("confluent-kafka", ("requirements.txt", "confluent-kafka", &["=="])),
    // Up to 1.40 it commits with a request that Kafka 4 no longer answers. Its old name ended before.
    ClientLibrary {
        scheme: SchemeHandling::Invalid,
        ..known("sarama", ("go.mod", "github.com/Shopify/sarama", &["v"]), &[1, 41])
    },
    ClientLibrary {
        scheme: SchemeHandling::Invalid,
        ..known("sarama", ("go.mod", "github.com/IBM/sarama", &["v"]), &[1, 41])
    },
    ClientLibrary {
        for_groups_of_4_0_0: &[0, 4, 48],
        scheme: SchemeHandling::Invalid,
        ..known("kafka-go", ("go.mod", "github.com/segmentio/kafka-go", &["v"]), &[])
    },
    on_librdkafka("confluent-kafka-go", ("go.mod", "github.com/confluentinc/confluent-kafka-go", &["v"])),
    on_librdkafka("confluent-kafka-go", ("go.mod", "github.com/confluentinc/confluent-kafka-go/v2", &["v"])),
    ClientLibrary {
        scheme: SchemeHandling::Invalid,
        ..known("kafkajs", ("package.json", "\"kafkajs\"", &[":", "\""]), &[1, 15])
    },
    known("kafka-clients", ("pom.xml", "<artifactId>kafka-clients", IN_POM), &[2, 1]),
    known("kafka-clients", ("build.gradle", "org.apache.kafka:kafka-clients", &[":"]), &[2, 1]),
    known("kafka-clients", ("build.gradle.kts", "org.apache.kafka:kafka-clients", &[":"]), &[2, 1]),
    // 2.2 is the first with kafka-clients 2.3.
    known(SPRING_BOOT, ("pom.xml", "<artifactId>spring-boot-starter-parent", IN_POM), &[2, 2]),
    known(SPRING_BOOT, ("build.gradle", "'org.springframework.boot'", &["version", "'"]), &[2, 2]),
    known(SPRING_BOOT, ("build.gradle", "\"org.springframework.boot\"", &["version", "\""]), &[2, 2]),
    known(
        SPRING_BOOT,
        ("build.gradle.kts", "\"org.springframework.boot\"", &[")", "version", "\""]),
        &[2, 2],
    ),
    known(SPRING_BOOT, ("pom.xml", "<artifactId>spring-boot-dependencies", IN_POM), &[2, 2]),
];

/// The libraries that a file with this name and text (without comments) has, each with the place of its exact release, or of its name if the release is open.
pub fn find<'t>(
    file: &'t str,
    text: &'t str,
) -> impl Iterator<Item = (&'static ClientLibrary, std::ops::Range<usize>, bool)> + 't {
    LIBRARIES.iter().filter(move |row| row.file == file).filter_map(move |library| {
        let start = text.find(library.mark)?;
        let end = start + library.mark.len();
        // Only another module needs it.
        if text.get(end..)?.lines().next().is_some_and(|line| line.ends_with("// indirect")) {
            return None;
        }
        // `confluent-kafka[avro]`
        let extras = text
            .get(end..)?
            .lines()
            .next()
            .filter(|rest| rest.starts_with('['))
            .and_then(|rest| rest.find(']'));
        Some(match release(text, extras.map_or(end, |last| end + last + 1), library.between) {
            Some(range) => (library, range, true),
            None => (library, start..end, false),
        })
    })
}

/// Is the text before `start` on its line no comment?
pub fn is_line(text: &str, start: usize) -> bool {
    let before = text.get(..start).unwrap_or("").rsplit('\n').next().unwrap_or("").trim_start();
    !starts_with_any(before, &["#", "//", "/*", "*"])
}

/// The place of a release such as `1.4.7`; `None` for a range, a variable or nothing.
fn release(text: &str, mut at: usize, between: &[&str]) -> Option<std::ops::Range<usize>> {
    let skip = |at: usize| {
        let rest = text.get(at..)?;
        Some(at + rest.len() - rest.trim_start().len())
    };
    for part in between {
        at = skip(at)?;
        at += text.get(at..)?.strip_prefix(part).map(|_| part.len())?;
    }
    at = skip(at)?;
    let rest = text.get(at..)?;
    let end = rest.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(rest.len());
    (end > 0 && rest.get(..end)?.contains('.')).then_some(at..at + end)
}

/// A setting that a client in the code does not know, because it belongs to another one.
#[derive(Debug)]
pub struct MisplacedClientSetting {
    /// The client.
    pub client: &'static str,
    /// Texts of which a file with this client has one.
    signs: &'static [&'static str],
    /// Texts that show that the setting is for another client in the same file.
    unless: &'static [&'static str],
    /// The setting.
    key: &'static str,
    /// What to write, as a sentence.
    pub instead: &'static str,
    /// The error message.
    pub says: &'static str,
}

const LIBRDKAFKA: &[&str] =
    &["confluent_kafka", "confluent-kafka", "node-rdkafka", "RdKafka", "Confluent.Kafka"];

const fn unknown_to_librdkafka(key: &'static str, instead: &'static str) -> MisplacedClientSetting {
    MisplacedClientSetting {
        client: "librdkafka",
        signs: LIBRDKAFKA,
        unless: &["KafkaProducer(", "KafkaConsumer(", "KafkaAdminClient("],
        key,
        instead,
        says: "No such configuration property",
    }
}

/// The name in kafka-python.
const UNDERSCORED: &str = "bootstrap_servers";

const NO_JAAS: &str = "Java JAAS configuration is not supported";

/// What librdkafka says is from kcat 1.7.1 with librdkafka 2.0.2.
static MISPLACED: [MisplacedClientSetting; 8] = [
    unknown_to_librdkafka(UNDERSCORED, "Write bootstrap.servers: in librdkafka, all names have dots."),
    MisplacedClientSetting {
        says: NO_JAAS,
        ..unknown_to_librdkafka("sasl.jaas.config", "Use sasl.username and sasl.password.")
    },
    MisplacedClientSetting {
        says: "Java TrustStores are not supported",
        ..unknown_to_librdkafka("ssl.truststore.location", "Use ssl.ca.location, with a file in PEM format.")
    },
    // Seen with librdkafka 2.16.0.
    unknown_to_librdkafka("max.request.size", "Write message.max.bytes."),
    // confluent-kafka 2.14.0 for Python refuses it, and 2.15.0 accepts it.
    MisplacedClientSetting {
        client: "librdkafka before 2.15",
        unless: &["KafkaProducer(", "KafkaConsumer(", "KafkaAdminClient(", "ShareConsumer"],
        ..unknown_to_librdkafka(
            "max.poll.records",
            "Pass the number of messages to the call that reads them.",
        )
    },
    MisplacedClientSetting {
        client: "ClickHouse",
        signs: &["<kafka>"],
        unless: &[],
        key: "sasl_jaas_config",
        instead: "Remove it: sasl_username and sasl_password are enough.",
        says: NO_JAAS,
    },
    MisplacedClientSetting {
        client: "Spark",
        signs: &["format(\"kafka\")", "format('kafka')"],
        unless: &["kafka.bootstrap.servers", "confluent_kafka"],
        key: "bootstrap.servers",
        instead: "Write kafka.bootstrap.servers: Kafka client options need this prefix.",
        says: "Option 'kafka.bootstrap.servers' must be specified",
    },
    MisplacedClientSetting {
        client: "Flink SQL",
        signs: &["'connector' = 'kafka'", "'connector'='kafka'"],
        unless: &["properties.bootstrap.servers", "confluent_kafka"],
        key: "bootstrap.servers",
        instead: "Write properties.bootstrap.servers: Kafka client options need this prefix.",
        says: "Unsupported options found for 'kafka'",
    },
];

/// The settings in code (without comments) that its client does not know, each with its place between quotes.
pub fn misplaced(
    text: &str,
) -> impl Iterator<Item = (&'static MisplacedClientSetting, std::ops::Range<usize>)> + '_ {
    let has = |words: &[&str]| words.iter().any(|word| text.contains(word));
    let used = MISPLACED.iter().filter(move |row| has(row.signs) && !has(row.unless));
    used.filter_map(|row| {
        let is_quoted = |start: usize| {
            let around =
                (text.get(..start)?.chars().next_back()?, text.get(start + row.key.len()..)?.chars().next()?);
            Some(matches!(around, ('"', '"') | ('\'', '\'') | ('<', '>')))
        };
        // Programs call a setting of their own so, and pass it on.
        let is_own = |start: usize| {
            let after = text.get(start + row.key.len() + 1..).unwrap_or_default().trim_start();
            let line = text.get(..start).and_then(|before| before.rsplit('\n').next()).unwrap_or_default();
            !after.starts_with(':')
                || line.contains("extra=")
                || text.contains("bootstrap.servers")
                || text.contains("metadata.broker.list")
        };
        let places = text.match_indices(row.key).map(|(start, _)| start);
        let mut places = places.filter(|start| row.key != UNDERSCORED || !is_own(*start));
        let start =
            places.find(|start| is_quoted(*start) == Some(true) && is_given_value(text, *start, row.key))?;
        Some((row, start..start + row.key.len()))
    })
}

/// Does the code give a value to the quoted `key` at `start`? It may also look it up, remove it, or offer a setter for it.
fn is_given_value(code: &str, start: usize, key: &str) -> bool {
    const READERS: [&str; 7] = ["get", "tryget", "pop", "remove", "delete", "contains", "has"];
    let before = code.get(..start.saturating_sub(1)).unwrap_or_default().trim_end();
    let after = code.get(start + key.len() + 1..).unwrap_or_default().trim_start();

    if let Some(rest) = after.strip_prefix(']').map(str::trim_start) {
        return rest.starts_with('=') && !rest.starts_with("==");
    }
    if before.ends_with("==") || starts_with_any(after, &[")", "==", "!=", "in ", "not in "]) {
        return false;
    }

    let Some(call) = before.strip_suffix('(') else { return true };
    let function = call.rsplit(|c: char| !c.is_alphanumeric()).next().unwrap_or_default().to_lowercase();
    let is_setter = after.trim_start_matches([',', ' ']).starts_with("value)");
    !is_setter && !starts_with_any(&function, &READERS)
}

/// Does this code use librdkafka? It then often passes on all settings of a file.
pub fn uses_librdkafka(code: &str) -> bool {
    LIBRDKAFKA.iter().any(|sign| code.contains(sign))
}

/// The facts about a key that librdkafka does not know.
pub fn foreign_to_librdkafka(key: &str) -> Option<&'static MisplacedClientSetting> {
    MISPLACED.iter().find(|row| row.signs == LIBRDKAFKA && row.key == key)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_libraries() {
        let all = |file: &str, text: &str| -> String {
            let text = &kraftlint_reading::comments::blank(file, text);
            let found = find(file, text).map(|(l, at, exact)| format!("{} {} {exact}", l.name, &text[at]));
            found.collect::<Vec<_>>().join(", ")
        };
        assert_eq!(
            all("requirements.txt", "# kafka-python==1\nkafka-python == 1.4.7\n"),
            "kafka-python 1.4.7 true"
        );
        assert_eq!(all("requirements.txt", "kafka-python>=1.4\n"), "kafka-python kafka-python false");
        assert_eq!(all("go.mod", "require (\n\tgithub.com/IBM/sarama v1.45.1\n)"), "sarama 1.45.1 true");
        assert_eq!(all("go.mod", "require github.com/IBM/sarama v1.40.0 // indirect\n"), "");
        assert_eq!(all("package.json", "{\"kafkajs\": \"^2.2.4\"}"), "kafkajs \"kafkajs\" false");
        let pom = "<artifactId>kafka-clients</artifactId>\n  <version>2.0.1</version>";
        assert_eq!(all("pom.xml", pom), "kafka-clients 2.0.1 true");
        assert_eq!(
            all("build.gradle", "id 'org.springframework.boot' version '3.3.1'"),
            "Spring Boot 3.3.1 true"
        );
    }
}
