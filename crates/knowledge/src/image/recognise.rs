//! Finds the facts for an image reference, and the Kafka releases that the image may contain.

use super::reference::{ImageReference, has_repository};
use super::{Family, IMAGES, ImageFacts, of_family};
use crate::kafka::version::{NamedReleases, VersionSet};
use kraftlint_reading::text::Text;

/// The image that a reference names, and its Kafka releases.
#[derive(Debug, Clone, Copy)]
pub struct RecognisedImage {
    /// What is known about the image.
    pub facts: &'static ImageFacts,
    /// The Kafka releases that the image may contain.
    pub versions: VersionSet,
    /// True if the tag gives the version.
    pub is_version_from_tag: bool,
    /// True for a Kafka before 3.0; `versions` then follows the rule in [`NamedReleases`].
    pub is_before_3_0: bool,
}

impl RecognisedImage {
    pub fn unknown() -> RecognisedImage {
        RecognisedImage {
            facts: of_family(Family::Unknown),
            versions: VersionSet::all(),
            is_version_from_tag: false,
            is_before_3_0: false,
        }
    }

    /// The family whose scripts the image runs.
    pub fn family(&self) -> Family {
        self.facts.family
    }
}

/// Recognises the image that `reference` names, and the Kafka releases that it may contain.
///
/// Only the last segments count, because private mirrors change registry hosts and namespaces.
/// `aliases` are repositories whose family the user gave, with or without the registry host.
pub fn recognise(reference: &Text, aliases: &[(String, Family)]) -> RecognisedImage {
    let reference = ImageReference::parse(reference.as_str());
    let facts = find_facts(&reference, aliases);
    match (facts.release_of_tag)(&reference) {
        Some(NamedReleases { versions, is_before_catalog }) => {
            RecognisedImage { facts, versions, is_version_from_tag: true, is_before_3_0: is_before_catalog }
        }
        None => RecognisedImage {
            facts,
            versions: (facts.releases_without_tag)(&reference),
            is_version_from_tag: false,
            is_before_3_0: false,
        },
    }
}

/// The facts about the image that [`recognise`] finds, for callers that do not need its Kafka release.
pub fn identify(reference: &Text, aliases: &[(String, Family)]) -> &'static ImageFacts {
    find_facts(&ImageReference::parse(reference.as_str()), aliases)
}

/// Looks `image` up in the user's aliases, then among the known tags, and then among the known repositories.
///
/// Any other image is classified by its name alone: as another broker, as a tool, or as unknown.
fn find_facts(image: &ImageReference<'_>, aliases: &[(String, Family)]) -> &'static ImageFacts {
    for (alias, family) in aliases {
        if has_repository(image, alias) {
            return of_family(*family);
        }
    }

    for facts in IMAGES {
        if facts.claims_tag.is_some_and(|claims| claims(image)) {
            return facts;
        }
    }

    for facts in IMAGES {
        for (namespace, name) in facts.official_repositories.iter().chain(facts.other_repositories) {
            if *name == image.name && (*namespace == "*" || *namespace == image.namespace) {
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
    const TOOL_NAMES: [&str; 14] = [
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
    const TOOL_NAME_PARTS: [&str; 13] = [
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
    TOOL_NAMES.contains(&name)
        || TOOL_NAME_PARTS.iter().any(|part| part.len() <= name.len() && name.contains(part))
}

#[cfg(test)]
mod tests {
    use super::*;
    use kraftlint_reading::source::{FileId, Span};

    fn family_and_versions(s: &str) -> (Family, String) {
        let aliases = [("corp/broker".to_owned(), Family::Bitnami)];
        let i = recognise(&Text::decoded(s, Span { file: FileId(0), start: 0, end: 1 }), &aliases);
        (i.family(), if i.is_before_3_0 { "before 3.0".to_owned() } else { i.versions.describe() })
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
            assert_eq!(family_and_versions(reference), (family, versions.to_owned()), "{reference}");
        }
    }
}
