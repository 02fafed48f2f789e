//! An image that is not known. If its variables have the style of a known one, they are read like that.

use super::facts::ImageFacts;
use super::reference::ImageReference;
use super::start::{EntrypointRun, PropertyWriter};
use super::{Family, apache, bitnami, style};
use crate::kafka::newer::NewerRelease;
use crate::kafka::version::NamedReleases;

pub(super) const UNKNOWN: ImageFacts = ImageFacts { release, start, ..ImageFacts::NONE };

fn start(s: &mut EntrypointRun<'_>) {
    s.cluster_id();
    let names = s.received().filter(|v| v.value.is_some()).map(|v| v.name.as_str());
    if s.has_file || style::of_container(&ImageFacts::NONE, names).is_none() {
        return;
    }
    // The meaning of the prefixes is unclear, so each name is converted on its own.
    s.write(PropertyWriter::Lines, |name, versions| match name.starts_with("KAFKA_CFG_") {
        true => bitnami::property(name, versions),
        false => apache::property(name, versions),
    });
    s.note_more_variables();
}

/// A private Kafka image nearly always uses Kafka's version numbers; Confluent's start at 5.
fn release(image: &ImageReference<'_>) -> Option<NamedReleases> {
    if !image.name.contains("kafka") {
        return None;
    }

    let number = image.version();
    // A number far beyond the catalog is more likely the image's own. One with a 5 is an old release of Confluent.
    let newer = NewerRelease::parse(number).or_else(|| NewerRelease::parse_confluent(number));
    if newer.is_some_and(|newer| !newer.is_next()) && !number.starts_with('5') {
        return None;
    }
    match NamedReleases::guess(number) {
        None if number.starts_with(['5', '6', '7', '8']) => NamedReleases::parse_confluent(number),
        guessed => guessed,
    }
}

/// The family of an unknown image, judging by where files are mounted, and by the names of its variables.
pub fn guess<'a>(
    mut mounts: impl Iterator<Item = &'a str>,
    mut variables: impl Iterator<Item = &'a str>,
) -> Option<Family> {
    // Only apache/kafka looks there.
    if mounts.any(|target| target.starts_with("/mnt/shared/config")) {
        return Some(Family::Apache);
    }
    // Only the scripts of Bitnami's image read these. The prefix KAFKA_CFG_ is not one of them, because others use it as well.
    let is_bitnamis =
        |name| matches!(name, "ALLOW_PLAINTEXT_LISTENER" | "KAFKA_ENABLE_KRAFT" | "KAFKA_KRAFT_CLUSTER_ID");
    variables.any(is_bitnamis).then_some(Family::Bitnami)
}
