//! Recognises the configuration of a Kafka client among the files that a playbook has rendered.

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
    if by_name::is_env_file(path)
        || !matches!(
            owner::detect_owner(path, &parsed)?,
            PropertyFileOwner::Client(_) | PropertyFileOwner::Program(_)
        )
        || !ends_with_any(path, &by_name::KEY_VALUE_EXTENSIONS)
    {
        return None;
    }
    // A file with blocks, such as `kafka {` in Logstash, is not a property file.
    if kafka_signs::lines(text.as_bytes()).any(|line| line.text.ends_with('{')) {
        return None;
    }

    // An edit may have the key in a regular expression, as in `^max\.request\.size`.
    let is_edited = |key: &str| edits.iter().any(|edit| edit.as_str().replace('\\', "").contains(key));
    Some(mask_uncertain_values(contents, &parsed, is_edited))
}

/// Returns the lines of a client's configuration that all of its instances are expected to share.
pub(super) fn without_per_instance_lines(text: &str) -> String {
    let mut shared = String::new();
    for line in kafka_signs::lines(text.as_bytes()) {
        if !line.key_and_value().is_some_and(|(key, _)| contains_any_word(key.as_bytes(), &PER_INSTANCE_KEYS))
        {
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
