//! Finds the facts for an image reference, and the Kafka releases that the image may contain.

use super::reference::{ImageReference, has_repository};
use super::{Family, IMAGES, ImageFacts, of_family};
use crate::kafka::version::{NamedReleases, VersionSet};
use kraftlint_reading::text::Text;

/// What an image reference shows.
#[derive(Debug, Clone, Copy)]
pub struct RecognisedImage {
    /// What is known about the image.
    pub facts: &'static ImageFacts,
    /// The Kafka releases that the image may contain.
    pub versions: VersionSet,
    /// True if the tag gives the version.
    // RENAME is_version_from_tag
    pub tagged: bool,
    /// True for a Kafka before 3.0; `versions` then follows the rule in [`NamedReleases`].
    // RENAME is_before_3_0
    pub early: bool,
}

impl RecognisedImage {
    pub fn unknown() -> RecognisedImage {
        RecognisedImage {
            facts: of_family(Family::Unknown),
            versions: VersionSet::all(),
            tagged: false,
            early: false,
        }
    }

    /// The family whose scripts the image runs.
    pub fn family(&self) -> Family {
        self.facts.family
    }
}

/// Parses an image reference. Only the last segments count, because private mirrors change registry hosts and
/// namespaces. `aliases` are repositories whose family the user gave, with or without the registry host.
pub fn recognise(reference: &Text, aliases: &[(String, Family)]) -> RecognisedImage {
    let reference = ImageReference::parse(reference.as_str());
    let facts = find(&reference, aliases);
    match (facts.release)(&reference) {
        Some(NamedReleases { versions, early }) => RecognisedImage { facts, versions, tagged: true, early },
        None => RecognisedImage { facts, versions: (facts.unnamed)(&reference), tagged: false, early: false },
    }
}

/// The facts about the image that [`recognise`] finds, for callers that do not need its Kafka release.
pub fn identify(reference: &Text, aliases: &[(String, Family)]) -> &'static ImageFacts {
    find(&ImageReference::parse(reference.as_str()), aliases)
}

fn find(image: &ImageReference<'_>, aliases: &[(String, Family)]) -> &'static ImageFacts {
    for (alias, family) in aliases {
        if has_repository(image, alias) {
            return of_family(*family);
        }
    }

    for facts in IMAGES {
        if facts.claims.is_some_and(|claims| claims(image)) {
            return facts;
        }
    }

    for facts in IMAGES {
        for (space, name) in facts.official.iter().chain(facts.others) {
            if *name == image.name && (*space == "*" || *space == image.space) {
                return facts;
            }
        }
    }

    of_family(match image.name {
        "redpanda" | "redpanda-nightly" | "pulsar" | "pulsar-all" | "tansu" | "kafka-lite" => {
            Family::NotKafka
        }
        name if is_tool(name) => Family::Tool,
        _ => Family::Unknown,
    })
}

/// Returns `true` if `name`, the last segment of a repository, is that of a tool that runs next to Kafka.
fn is_tool(name: &str) -> bool {
    const EXACT: [&str; 14] = [
        "console",
        "akhq",
        "kafdrop",
        "kcat",
        "kafkacat",
        "cmak",
        "kafka-manager",
        "zookeeper",
        "cp-zookeeper",
        "kpow",
        "kpow-ce",
        "conduktor-platform",
        "kowl",
        "burrow",
    ];
    const PARTS: [&str; 13] = [
        "kafka-ui",
        "kafka-connect",
        "schema-registry",
        "cp-kafka-rest",
        "ksqldb",
        "control-center",
        "exporter",
        "cruise-control",
        "kafka-bridge",
        "kafka-topics-ui",
        "cp-kafka-mqtt",
        "mirrormaker",
        "mirror-maker",
    ];
    EXACT.contains(&name) || PARTS.iter().any(|part| part.len() <= name.len() && name.contains(part))
}

#[cfg(test)]
mod tests {
    use super::*;
    use kraftlint_reading::source::{FileId, Span};

    fn image(s: &str) -> (Family, String) {
        let aliases = [("corp/broker".to_owned(), Family::Bitnami)];
        let i = recognise(&Text::decoded(s, Span { file: FileId(0), start: 0, end: 1 }), &aliases);
        (i.family(), if i.early { "before 3.0".to_owned() } else { i.versions.describe() })
    }

    #[test]
    fn recognises_images() {
        for (reference, family, versions) in [
            ("apache/kafka:3.9.1", Family::Apache, "3.9.1"),
            ("docker.io/apache/kafka", Family::Apache, "4.0 and later"),
            ("confluentinc/cp-kafka@sha256:620734d9", Family::Confluent, "3.0 and later"),
            ("reg.corp:5000/hub/bitnami/kafka:3.4", Family::Bitnami, "3.4"),
            ("bitnamilegacy/kafka:3.6.2-debian-12-r3", Family::Bitnami, "3.6.2"),
            ("confluentinc/cp-kafka:7.6.1-1-ubi8", Family::Confluent, "3.6"),
            ("confluentinc/cp-kafka:6.2.0", Family::Confluent, "before 3.0"),
            ("bitnami/kafka:2.8.1", Family::Bitnami, "before 3.0"),
            ("bitnami/kafka:3", Family::Bitnami, "3.0–3.9"),
            ("confluentinc/cp-enterprise-kafka", Family::Confluent, "3.0 and later"),
            ("wurstmeister/kafka", Family::Wurstmeister, "before 3.0"),
            ("debezium/kafka:3.0", Family::Debezium, "3.9"),
            ("quay.io/strimzi/kafka:0.11.0", Family::FileOnly, "3.0 and later"),
            ("confluentinc/cp-server:8.0.x-latest", Family::ConfluentServer, "4.0"),
            ("confluentinc/cp-kafka-connect:7.6.1", Family::Tool, "3.0 and later"),
            ("\u{fdd0}/kafka:3.2.0", Family::Unknown, "3.2.0"),
            ("quay.io/strimzi/kafka:0.45.0-kafka-3.9.0", Family::FileOnly, "3.9.0"),
            ("apache/kafka:\u{fdd0}", Family::Apache, "3.7 and later"),
            ("hub.corp:5000/corp/broker:3.9.1", Family::Bitnami, "3.9.1"),
            ("\u{fdd0}/corp/broker", Family::Bitnami, "3.0 and later"),
            ("corp/kafka-mirrored", Family::Unknown, "3.0 and later"),
            ("othercorp/broker", Family::Unknown, "3.0 and later"),
            ("docker.redpanda.com/redpandadata/redpanda:v23", Family::NotKafka, "3.0 and later"),
        ] {
            assert_eq!(image(reference), (family, versions.to_owned()), "{reference}");
        }
    }
}
