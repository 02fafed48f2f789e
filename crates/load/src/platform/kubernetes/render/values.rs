//! Reads, merges and serializes Helm values.

use serde_json::Value as Json;

use super::plain_yaml;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_reading::text::HOLE;

/// One run of Helm for a release. A second run reveals the random and unknown values, because they differ from those of the first.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RenderPass {
    First,
    Second,
}

/// Returns the first YAML document of a file.
pub(super) fn read(reader: &Reader<'_>, file: FileId) -> YamlValue {
    YamlValue::documents(&reader.yaml(file)).into_iter().next().unwrap_or(YamlValue::Missing)
}

/// Returns the value that `keys` lead to, such as the values of a subchart.
pub(super) fn nested<'v>(values: &'v YamlValue, keys: &[String]) -> &'v YamlValue {
    keys.iter().fold(values, |value, key| value.get(key))
}

/// Returns the name under which Helm gets a release's values file. `number` starts at 1.
pub(super) fn name_in_copy(number: usize) -> String {
    format!("values-{number}.yaml")
}

/// Returns the contents of a values file for Helm.
///
/// Unknown text gets a different placeholder in each rendering `pass`, so that comparing the outputs turns it back into a hole.
pub(super) fn serialize(values: &YamlValue, pass: RenderPass) -> Vec<u8> {
    let placeholder = match pass {
        RenderPass::First => "abcdefgh",
        RenderPass::Second => "stuvwxyz",
    };
    plain_yaml::serialize(&to_json(values, placeholder)).into_bytes()
}

fn to_json(value: &YamlValue, placeholder: &str) -> Json {
    match value {
        YamlValue::Missing | YamlValue::Scalar(_, None) => Json::Null,
        YamlValue::Unknown(_) => placeholder.into(),
        YamlValue::Scalar(text, kind) => {
            plain_yaml::scalar_to_json(&text.as_str().replace(HOLE, placeholder), *kind)
        }
        YamlValue::List(items, _) => items.iter().map(|item| to_json(item, placeholder)).collect(),
        YamlValue::Map(entries, _) => {
            entries.iter().map(|(key, value)| (key.as_str(), to_json(value, placeholder))).collect()
        }
    }
}

/// Merges `overrides` into `base` as Helm does: mappings are merged key by key, and anything else is replaced.
pub(super) fn merge(base: YamlValue, overrides: YamlValue) -> YamlValue {
    match (base, overrides) {
        (base, YamlValue::Missing) => base,
        (YamlValue::Map(base, _), YamlValue::Map(overrides, span)) => {
            let mut base_entries: HashMap<String, (Text, YamlValue)> =
                base.into_iter().map(|(key, value)| (key.to_string(), (key, value))).collect();

            let mut entries = Vec::with_capacity(overrides.len());
            for (key, value) in overrides {
                let base_value =
                    base_entries.remove(key.as_str()).map_or(YamlValue::Missing, |(_, value)| value);
                entries.push((key, merge(base_value, value)));
            }
            entries.extend(base_entries.into_values());
            YamlValue::Map(entries, span)
        }
        (_, overrides) => overrides,
    }
}
