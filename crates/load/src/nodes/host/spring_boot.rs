//! Infers the release of an application's Kafka client from the Spring Boot version in its build file.

use crate::shared::prelude::*;
use kraftlint_knowledge::neighbour::library;
use kraftlint_knowledge::version_number;

type MajorMinor = (u32, u32);

/// Spring Boot releases, each with the release of its Kafka client (`kafka.version` in spring-boot-dependencies).
const KAFKA_CLIENT_BY_BOOT_RELEASE: [(MajorMinor, MajorMinor); 9] = [
    ((2, 6), (3, 0)),
    ((2, 7), (3, 1)),
    ((3, 0), (3, 3)),
    ((3, 1), (3, 4)),
    ((3, 2), (3, 6)),
    ((3, 3), (3, 7)),
    ((3, 4), (3, 8)),
    ((3, 5), (3, 9)),
    ((4, 0), (4, 1)),
];

/// Returns the Kafka client releases that Spring Boot selects for the application whose settings are in `folder`.
///
/// The nearest build file that names Spring Boot decides. Returns `None` if its version is not exact, or if the build may
/// choose the Kafka client itself.
pub(super) fn client_versions(reader: &mut Reader<'_>, folder: &str) -> Option<VersionSet> {
    for ancestor in path::upwards(folder) {
        for name in by_name::JVM_BUILD_FILES {
            let Some(text) = reader.code_at(&path::child(ancestor, name)) else { continue };
            if contains_any(text.as_str(), &["kafka-clients", "kafka.version"]) {
                return None;
            }

            let mut libraries = library::find(name, text.as_str());
            let spring_boot = libraries.find(|(facts, ..)| facts.name == library::SPRING_BOOT);
            let Some((_, version_range, is_exact)) = spring_boot else { continue };
            if !is_exact {
                return None;
            }
            return version_number::major_minor(text.as_str().get(version_range)?).map(bundled_client);
        }
    }
    None
}

/// Returns the Kafka client releases that the Spring Boot release `boot` may come with.
fn bundled_client(boot: MajorMinor) -> VersionSet {
    let (boot_major, _) = boot;
    match KAFKA_CLIENT_BY_BOOT_RELEASE.iter().find(|(release, _)| *release == boot) {
        Some((_, (major, minor))) => VersionSet::minor(*major, *minor),
        // Spring Boot 4.0 moved from Kafka 3.9 to 4.1.
        None if boot_major < 4 => VersionSet::before((4, 0, 0)),
        None => VersionSet::since((4, 1, 0)),
    }
}
