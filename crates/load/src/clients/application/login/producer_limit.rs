//! Reads the message size limit of an unknown program from the settings file that has its bootstrap address.

use std::ops::Range;

use super::client_files::ClientFiles;
use crate::clients::application::mounted_settings::is_settings_file;
use crate::shared::prelude::*;

/// The keys for the limit in Kafka's Java producer and in librdkafka.
const LIMIT_KEYS: [&str; 2] = ["max.request.size", "message.max.bytes"];

/// Words that show that the limit may be for a consumer, for a pod that is read elsewhere, or for messages before compression.
const AMBIGUITY_MARKERS: [&str; 5] = ["group.id", "consumer", "fetch.", "apiVersion", "compression"];

/// Returns producer settings with the size limit of a container that runs no known program. Property files are not searched.
pub(super) fn mounted_producer_settings(
    files: &ClientFiles<'_, '_>,
    model: &Model,
    client: &Client,
) -> Option<KafkaSettings> {
    if model.neighbour_of(client.process?).is_some() {
        return None;
    }

    let (_, servers) = client.bootstrap.first()?;
    let file = servers.file();
    if files.is_server_file(file) {
        return None;
    }
    let path = files.reader.sources.name(file);
    if !is_settings_file(path) || path.ends_with(".properties") {
        return None;
    }

    let mut settings = KafkaSettings::default();
    settings.set(find_limit(&files.reader.code(file))?);
    Some(settings)
}

/// Returns the only size limit in a file of any format that has `bootstrap.servers`, as a `max.request.size` setting.
fn find_limit(file: &Text) -> Option<Setting> {
    let content = file.as_str();
    if !content.contains("bootstrap.servers") || contains_any(content, &AMBIGUITY_MARKERS) {
        return None;
    }

    let mut keys = LIMIT_KEYS.into_iter().flat_map(|key| content.match_indices(key));
    let ((key_start, key), None) = (keys.next()?, keys.next()) else { return None };
    let key_end = key_start + key.len();
    let number = number_after_key(content, key_end)?;

    Some(Setting {
        name: file.slice().range(key_start..key_end).to_text(),
        mapped_key: Some("max.request.size".into()),
        value: file.slice().range(number).to_text(),
        origin: SettingOrigin::File,
        overridden: Vec::new(),
    })
}

/// Returns the bytes of the number that follows a key on the same line, as in `key: 5000000` or `{name: "key", value: 5000000}`.
fn number_after_key(content: &str, key_end: usize) -> Option<Range<usize>> {
    let rest_of_line = content.get(key_end..)?.lines().next()?;
    let from_number = rest_of_line
        .trim_start_matches(['"', '\'', ',', ' '])
        .trim_start_matches("value")
        .trim_start_matches(['"', '\'', ':', '=', '>', ' ']);
    let number = from_number.split(['"', '\'', ',', '}', ' ', '\r']).next()?;

    let start = key_end + rest_of_line.len() - from_number.len();
    number.parse::<u32>().is_ok().then_some(start..start + number.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_the_number_after_a_key() {
        assert_eq!(number_after_key("key: 500", 3), Some(5..8));
        assert_eq!(number_after_key("key: ${LIMIT}", 3), None);
    }
}
