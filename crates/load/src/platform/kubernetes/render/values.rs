//! The values of a release, and which of them a rendered word is.

use serde_json::Value as Json;

use super::plain_yaml;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::schema::KubernetesType;
use kraftlint_reading::text::HOLE;

/// With more equal values than this, none is looked for.
const MOST_EQUAL: usize = 256;

pub(super) fn read(reader: &Reader<'_>, file: FileId) -> YamlValue {
    YamlValue::documents(&reader.yaml(file)).into_iter().next().unwrap_or(YamlValue::Missing)
}

pub(super) fn name_in_copy(number: usize) -> String {
    format!("values-{number}.yaml")
}

/// A values file for Helm. An unknown text is another word in each `draw`, so it comes back as a hole.
pub(super) fn as_file(values: &YamlValue, draw: usize) -> Vec<u8> {
    plain_yaml::write(&json(values, if draw == 0 { "abcdefgh" } else { "stuvwxyz" })).into_bytes()
}

fn json(value: &YamlValue, unknown: &str) -> Json {
    match value {
        YamlValue::Missing | YamlValue::Scalar(_, None) => Json::Null,
        YamlValue::Unknown(_) => unknown.into(),
        YamlValue::Scalar(text, kind) => plain_yaml::scalar(&text.as_str().replace(HOLE, unknown), *kind),
        YamlValue::List(items, _) => items.iter().map(|item| json(item, unknown)).collect(),
        YamlValue::Map(entries, _) => {
            entries.iter().map(|(key, value)| (key.as_str(), json(value, unknown))).collect()
        }
    }
}

/// As Helm merges: mappings key by key, and anything else as a whole.
pub(super) fn merge(base: YamlValue, over: YamlValue) -> YamlValue {
    match (base, over) {
        (base, YamlValue::Missing) => base,
        (YamlValue::Map(base, _), YamlValue::Map(over, span)) => {
            let mut below: HashMap<String, (Text, YamlValue)> =
                base.into_iter().map(|entry| (entry.0.to_string(), entry)).collect();
            let mut merged = |(key, value): (Text, YamlValue)| {
                let base = below.remove(key.as_str()).map_or(YamlValue::Missing, |entry| entry.1);
                (key, merge(base, value))
            };
            let mut entries: Vec<_> = over.into_iter().map(&mut merged).collect();
            entries.extend(below.into_values());
            YamlValue::Map(entries, span)
        }
        (_, over) => over,
    }
}

/// A scalar in the values.
pub(super) struct ValuesLeaf<'v> {
    /// Its keys, with dots between them.
    path: String,
    /// `None` in a list.
    pub(super) key: Option<&'v Text>,
    pub(super) text: &'v Text,
    /// The `name` of the item of a list that it is in.
    pub(super) item: Option<&'v str>,
    pub(super) is_in_list: bool,
}

impl ValuesLeaf<'_> {
    pub(super) fn is_at(&self, path: &str) -> bool {
        self.path == path && self.key.is_some()
    }

    pub(super) fn is_below(&self, path: &str) -> bool {
        self.path.strip_prefix(path).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
    }
}

/// The values of one chart, by what a template prints for them.
pub(super) struct ChartValues<'v> {
    pub(super) root: &'v YamlValue,
    leaves: HashMap<String, Vec<ValuesLeaf<'v>>>,
}

impl<'v> ChartValues<'v> {
    pub(super) fn new(root: &'v YamlValue) -> ChartValues<'v> {
        let mut leaves: HashMap<String, Vec<ValuesLeaf<'v>>> = HashMap::default();
        let mut open = vec![(String::new(), None, root, None, false)];
        while let Some((path, key, value, item, is_in_list)) = open.pop() {
            for one in value.list() {
                open.push((
                    path.clone(),
                    None,
                    one,
                    one.get("name").scalar().map(Text::as_str).or(item),
                    true,
                ));
            }
            for (key, one) in value.entries() {
                let below = if path.is_empty() { key.to_string() } else { format!("{path}.{key}") };
                open.push((below, Some(key), one, item, is_in_list));
            }
            if let Some(text) = value.scalar() {
                leaves.entry(printed(text.as_str())).or_default().push(ValuesLeaf {
                    path,
                    key,
                    text,
                    item,
                    is_in_list,
                });
            }
        }
        ChartValues { root, leaves }
    }

    pub(super) fn equal_to(&self, word: &str) -> &[ValuesLeaf<'v>] {
        self.leaves
            .get(&printed(word))
            .filter(|all| all.len() <= MOST_EQUAL && !word.is_empty())
            .map_or(&[], Vec::as_slice)
    }

    /// The scalars below a path, if they have several lines.
    pub(super) fn texts(&self, path: &str) -> impl Iterator<Item = &'v Text> {
        self.root.at(path).texts_with("\n")
    }

    /// Does `if` take the value at a path for true? `None` if that is not sure.
    pub(super) fn truth(&self, path: &str) -> Option<bool> {
        match self.root.at(path) {
            YamlValue::Missing => Some(false),
            YamlValue::Unknown(_) => None,
            YamlValue::List(items, _) => Some(!items.is_empty()),
            YamlValue::Map(entries, _) => Some(!entries.is_empty()),
            YamlValue::Scalar(_, None) => Some(false),
            YamlValue::Scalar(text, Some(KubernetesType::Text)) => Some(!text.as_str().is_empty()),
            YamlValue::Scalar(text, _) => Some(
                !["false", "no", "off", "n", "0", "0.0"]
                    .contains(&text.as_str().to_ascii_lowercase().as_str()),
            ),
        }
    }
}

/// Normalizes a value, so that `8388608` and `8.388608e+06` compare equal.
fn printed(text: &str) -> String {
    match text.parse::<f64>() {
        Ok(number) if text.contains("e+") => number.to_string(),
        _ => text.trim().to_owned(),
    }
}
