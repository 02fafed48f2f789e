//! The release of Kafka's client that comes with Spring Boot.

use crate::shared::prelude::*;
use kraftlint_knowledge::neighbour::library;
use kraftlint_knowledge::version_number;

/// Releases of Spring Boot, and those of Kafka's client in them (`kafka.version` in spring-boot-dependencies).
const CLIENTS_OF_BOOT: [((u32, u32), (u32, u32)); 9] = [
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

/// The releases of Kafka's client that Spring Boot chooses for the application with settings in `folder`.
pub(super) fn client_versions(reader: &mut Reader<'_>, folder: &str) -> Option<VersionSet> {
    for (above, name) in
        path::upwards(folder).flat_map(|above| by_name::JVM_BUILD_FILES.map(|name| (above, name)))
    {
        let Some(text) = reader.code_at(&path::child(above, name)) else { continue };
        if contains_any(text.as_str(), &["kafka-clients", "kafka.version"]) {
            return None;
        }
        let mut found = library::find(name, text.as_str());
        if let Some((_, release, is_exact)) = found.find(|(facts, ..)| facts.name == library::SPRING_BOOT) {
            if !is_exact {
                return None;
            }

            let boot = version_number::major_minor(text.as_str().get(release)?)?;
            return Some(match CLIENTS_OF_BOOT.iter().find(|(own, _)| *own == boot) {
                Some((_, (major, minor))) => VersionSet::minor(*major, *minor),
                None if boot.0 < 4 => VersionSet::before((4, 0, 0)),
                None => VersionSet::since((4, 1, 0)),
            });
        }
    }
    None
}
