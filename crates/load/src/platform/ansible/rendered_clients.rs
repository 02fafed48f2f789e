//! Recognises the configuration of a Kafka client among the files that a playbook has rendered, and compares it between hosts.

use super::rendered::{mask_uncertain_values, parse_properties};
use crate::shared::files::reader::contains_any_word;
use crate::shared::prelude::*;
use crate::shared::properties::owner::{self, PropertyFileOwner};
use crate::shared::search::kafka_signs;
use kraftlint_knowledge::neighbour::variables::may_hold_servers;
use kraftlint_reading::jinja::{RenderedTemplate, TracedText};
use kraftlint_reading::text::Holes as _;

/// A setting with one of these words in its key is expected to differ between the instances of a program.
const PER_INSTANCE_KEYS: [&str; 7] =
    ["advertised", "client.id", "host.name", "instance.id", "listeners", "location", "rack"];

/// Returns the text of the file at `path` if it may configure a client. The values that the tasks in `edits` mention become unknown.
///
/// The file must be a property file for a client, or a YAML file such as Spring's `application.yml` that no task edits.
pub(super) fn client_text(
    path: &str,
    contents: &RenderedTemplate,
    edits: &[TracedText],
) -> Option<TracedText> {
    if by_name::is_yaml(path) {
        // Edited values can only be masked in property files.
        let is_unedited_application = path::file_name(path).starts_with("application") && edits.is_empty();
        return is_unedited_application.then(|| contents.text.clone());
    }

    let text = contents.text.as_str();
    let parsed = parse_properties(text, contents.text.place().file);
    if !is_client_property_file(path, text, &parsed) {
        return None;
    }

    // An edit may have the key in a regular expression, as in `^max\.request\.size`.
    let is_edited = |key: &str| edits.iter().any(|edit| edit.as_str().replace('\\', "").contains(key));
    Some(mask_uncertain_values(contents, &parsed, is_edited))
}

/// Returns `true` if the file at `path` is a property file for a client, or for a program that has one, such as Kafka Connect.
fn is_client_property_file(path: &str, text: &str, parsed: &Properties) -> bool {
    // An env file also has `key=value` lines, but they are environment variables and not settings.
    if by_name::is_env_file(path) {
        return false;
    }

    let is_for_client = matches!(
        owner::detect_owner(path, parsed),
        Some(PropertyFileOwner::Client(_) | PropertyFileOwner::Program(_))
    );
    // Almost any text parses as properties, so the extension must confirm the format.
    if !is_for_client || !ends_with_any(path, &by_name::KEY_VALUE_EXTENSIONS) {
        return false;
    }

    // A file with blocks, such as `kafka {` in Logstash's `.conf` files, is not a property file.
    let has_blocks = kafka_signs::lines(text.as_bytes()).any(|line| line.text.ends_with('{'));
    !has_blocks
}

/// Returns the lines of a client's configuration that all of its instances are expected to share.
pub(super) fn without_per_instance_lines(text: &str) -> String {
    let mut shared = String::new();
    for line in kafka_signs::lines(text.as_bytes()) {
        let is_per_instance = line
            .key_and_value()
            .is_some_and(|(key, _)| contains_any_word(key.as_bytes(), &PER_INSTANCE_KEYS));
        if !is_per_instance {
            shared.extend([line.text, "\n"]);
        }
    }
    shared
}

/// Returns `true` if the bootstrap servers mean the same in every inventory, as `kafka.example.com:9092` and `localhost:9092` do.
pub(super) fn has_unambiguous_servers(text: &str) -> bool {
    let mut pairs = kafka_signs::lines(text.as_bytes()).filter_map(|line| line.key_and_value());
    pairs.any(|(key, value)| {
        may_hold_servers(key) && !value.has_hole() && (value.contains('.') || value.starts_with("localhost"))
    })
}
