//! An unknown image. If its variables follow the naming convention of a known image, they are converted in the same way.
//! Its Kafka release and its family are guessed from its tag, mounts and variables.

use super::facts::ImageFacts;
use super::reference::ImageReference;
use super::start::{EntrypointRun, PropertyWriter};
use super::{Family, apache, bitnami_keys, style};
use crate::kafka::newer::NewerRelease;
use crate::kafka::version::NamedReleases;

pub(super) const UNKNOWN: ImageFacts =
    ImageFacts { release_of_tag: guess_release, simulate_entrypoint: start, ..ImageFacts::NONE };

/// Reads the cluster id, and converts the variables if they follow a known convention and no file is mounted.
fn start(run: &mut EntrypointRun<'_>) {
    run.read_cluster_id();
    let names = run.received().filter(|v| v.value.is_some()).map(|v| v.name.as_str());
    if run.has_file || style::of_container(&ImageFacts::NONE, names).is_none() {
        return;
    }
    // The image's prefix is unknown, so each name is converted according to its own prefix.
    run.write(PropertyWriter::Lines, |name, versions| {
        if name.starts_with("KAFKA_CFG_") {
            bitnami_keys::property_for_variable(name, versions)
        } else {
            apache::property_for_variable(name, versions)
        }
    });
    run.note_variables_gap();
}

/// Guesses the release from the tag. A private Kafka image nearly always uses Kafka's version numbers; Confluent's start at 5.
fn guess_release(image: &ImageReference<'_>) -> Option<NamedReleases> {
    if !image.name.contains("kafka") {
        return None;
    }

    let number = image.version();
    // A number far beyond the catalog is more likely the image's own version, but 5.x is an old Confluent release.
    let newer = NewerRelease::parse(number).or_else(|| NewerRelease::parse_confluent(number));
    let is_far_beyond_catalog = newer.is_some_and(|newer| !newer.directly_follows_catalog());
    if is_far_beyond_catalog && !number.starts_with('5') {
        return None;
    }
    match NamedReleases::guess(number) {
        None if number.starts_with(['5', '6', '7', '8']) => NamedReleases::parse_confluent(number),
        guessed => guessed,
    }
}

/// Guesses the family of an unknown image, judging by where files are mounted, and by the names of its variables.
pub fn guess_family<'a>(
    mut mounts: impl Iterator<Item = &'a str>,
    mut variables: impl Iterator<Item = &'a str>,
) -> Option<Family> {
    // Only apache/kafka reads this folder.
    if mounts.any(|target| target.starts_with("/mnt/shared/config")) {
        return Some(Family::Apache);
    }
    // Only Bitnami's scripts read these variables. The prefix KAFKA_CFG_ proves nothing, because other images use it as well.
    let is_bitnami_variable =
        |name| matches!(name, "ALLOW_PLAINTEXT_LISTENER" | "KAFKA_ENABLE_KRAFT" | "KAFKA_KRAFT_CLUSTER_ID");
    variables.any(is_bitnami_variable).then_some(Family::Bitnami)
}
