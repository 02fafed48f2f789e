//! Recognises a known program by its image, its keys or its variables.

use super::key_pattern::{ARROW, matched_prefix, matches};
use super::{KnownProgram, PROGRAMS, ProgramConnection, PropertiesParser};
use crate::image::reference::ImageReference;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::path;
use std::sync::LazyLock;

struct ProgramImage {
    /// The namespace that the image must have, if any.
    namespace: Option<&'static str>,
    program: &'static KnownProgram,
}

/// The images of all known programs by the last part of their name, in the order of [`PROGRAMS`].
static IMAGES_BY_NAME: LazyLock<HashMap<&str, Vec<ProgramImage>>> = LazyLock::new(|| {
    let mut by_name: HashMap<_, Vec<_>> = HashMap::default();
    for program in PROGRAMS {
        for image in program.images {
            let namespace = Some(path::parent(image)).filter(|namespace| !namespace.is_empty());
            by_name.entry(path::file_name(image)).or_default().push(ProgramImage { namespace, program });
        }
    }
    by_name
});

/// Returns the program that an image runs.
pub fn of_image(reference: &str) -> Option<&'static KnownProgram> {
    let image = ImageReference::parse(reference);
    let candidates = IMAGES_BY_NAME.get(without_release(image.name))?;
    let matching = candidates
        .iter()
        .find(|candidate| candidate.namespace.is_none_or(|namespace| namespace == image.namespace))?;
    Some(matching.program)
}

/// Removes a release from the end of an image name: `cmak-3.0.0.5` becomes `cmak`.
fn without_release(name: &str) -> &str {
    match name.rsplit_once('-') {
        Some((stem, end)) if end.contains('.') && end.starts_with(|c: char| c.is_ascii_digit()) => stem,
        _ => name,
    }
}

/// Returns the program that a property file with these keys is for: the first with an identifying key and no excluding key.
pub fn of_keys(keys: &[&str]) -> Option<&'static KnownProgram> {
    // Fast path: the first two bytes rule out most patterns, apart from `ARROW`, which matches anywhere in a key.
    let starts = HashSet::from_iter(keys.iter().map(|key| key.as_bytes().first_chunk::<2>()));
    let matches_any_key = |pattern: &&str| {
        (*pattern == ARROW || starts.contains(&pattern.as_bytes().first_chunk()))
            && keys.iter().any(|key| matches(key, pattern))
    };
    PROGRAMS.into_iter().find(|program| {
        program.identifying_keys.iter().any(matches_any_key)
            && !program.excluding_keys.iter().any(matches_any_key)
    })
}

/// Returns `true` if a YAML file with the top-level key `top` may configure an application framework, such as Spring Boot.
pub fn may_be_for_framework(top: &str) -> bool {
    let frameworks = PROGRAMS.into_iter().filter(|program| program.parser == PropertiesParser::Framework);
    frameworks
        .flat_map(|program| program.identifying_keys)
        .any(|key| key.starts_with(top) || top.starts_with(key))
}

/// Returns `true` if a file with this name and text may configure a known program. Unlike [`of_servers`], it needs no parsing.
pub fn may_configure_program(file: &str, text: &str) -> bool {
    // The first segment of a key occurs literally in YAML and TOML, but a `.conf` file may spell it differently.
    let may_have_servers = |connection: &ProgramConnection| {
        file.ends_with(".conf")
            || connection.servers_key.split('.').next().is_some_and(|segment| text.contains(segment))
    };
    PROGRAMS
        .into_iter()
        .any(|program| program.may_read_file(file) && program.connections.iter().any(may_have_servers))
}

/// Returns the program that a configuration file is for, judging by its format and by the key with the bootstrap servers.
pub fn of_servers(file: &str, keys: &[&str]) -> Option<&'static KnownProgram> {
    let has_servers = |connection: &ProgramConnection| {
        keys.iter().any(|key| matched_prefix(connection.servers_key, key).is_some())
    };
    PROGRAMS
        .into_iter()
        .find(|program| program.may_read_file(file) && program.connections.iter().any(has_servers))
}

/// Returns the first program that one of the variable `names` identifies.
pub fn of_variables<'v>(mut names: impl Iterator<Item = &'v str>) -> Option<&'static KnownProgram> {
    names.find_map(|name| PROGRAMS.into_iter().find(|program| is_identified_by(program, name)))
}

fn is_identified_by(program: &KnownProgram, variable: &str) -> bool {
    let mut patterns = program.identifying_variables.iter();
    patterns.any(|pattern| *pattern == variable || (pattern.ends_with('_') && variable.starts_with(pattern)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recognises_programs_by_image() {
        for (image, name) in [
            ("confluentinc/cp-kafka-connect:7.6.1", "Kafka Connect"),
            ("quay.io/debezium/connect:3.0", "Debezium's Kafka Connect"),
            ("docker.redpanda.com/redpandadata/console:v2.7.2", "Redpanda Console"),
            ("telegraf", "Telegraf"),
        ] {
            assert_eq!(of_image(image).map(|p| p.name), Some(name), "{image}");
        }
        for image in ["corp/console:1", "apache/kafka", "grafana/grafana"] {
            assert!(of_image(image).is_none(), "{image}");
        }
    }

    #[test]
    fn recognises_mirror_maker_by_an_arrow() {
        assert_eq!(of_keys(&["clusters", "a->b.enabled"]).map(|p| p.name), Some("MirrorMaker"));
    }
}
