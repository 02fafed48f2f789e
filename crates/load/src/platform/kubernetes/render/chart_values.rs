//! The values of a chart as its templates see them: which scalars print as a given text, and which values are true in an `if`.

use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::schema::KubernetesType;

/// A text that occurs more often than this in the values is not traced to any of them.
const MAX_EQUAL_LEAVES: usize = 256;

/// The booleans and numbers that a template's `if` treats as false, in lower case.
const FALSY_SCALARS: [&str; 6] = ["false", "no", "off", "n", "0", "0.0"];

/// The values of one chart, with an index from printed text to the scalars that it may come from.
pub(super) struct ChartValues<'v> {
    pub(super) root: &'v YamlValue,
    leaves_by_text: HashMap<String, Vec<ValuesLeaf<'v>>>,
}

impl<'v> ChartValues<'v> {
    pub(super) fn new(root: &'v YamlValue) -> ChartValues<'v> {
        let mut leaves_by_text: HashMap<String, Vec<ValuesLeaf<'v>>> = HashMap::default();
        let mut pending = vec![(root, ValuePosition::default())];
        while let Some((value, position)) = pending.pop() {
            pending.extend(value.list().iter().map(|item| (item, position.enter_item(item))));
            pending.extend(value.entries().iter().map(|(key, value)| (value, position.enter_key(key))));
            if let Some(text) = value.scalar() {
                leaves_by_text
                    .entry(normalize(text.as_str()))
                    .or_default()
                    .push(ValuesLeaf { position, text });
            }
        }
        ChartValues { root, leaves_by_text }
    }

    /// Returns the scalars that a template would print as `text`. Returns none if `text` is empty or too common.
    pub(super) fn leaves_equal_to(&self, text: &str) -> &[ValuesLeaf<'v>] {
        match self.leaves_by_text.get(&normalize(text)) {
            Some(leaves) if leaves.len() <= MAX_EQUAL_LEAVES && !text.is_empty() => leaves,
            _ => &[],
        }
    }

    /// Returns the multi-line scalars at or below `path`.
    pub(super) fn multiline_texts(&self, path: &str) -> impl Iterator<Item = &'v Text> {
        self.root.lookup(path).scalars_containing("\n")
    }

    /// Returns whether a template's `if` treats the value at `path` as true, or `None` if the value is unknown.
    pub(super) fn is_truthy(&self, path: &str) -> Option<bool> {
        match self.root.lookup(path) {
            YamlValue::Unknown(_) => None,
            YamlValue::Missing | YamlValue::Scalar(_, None) => Some(false),
            YamlValue::List(items, _) => Some(!items.is_empty()),
            YamlValue::Map(entries, _) => Some(!entries.is_empty()),
            YamlValue::Scalar(text, Some(KubernetesType::Text)) => Some(!text.as_str().is_empty()),
            YamlValue::Scalar(text, _) => {
                Some(!FALSY_SCALARS.contains(&text.as_str().to_ascii_lowercase().as_str()))
            }
        }
    }
}

/// A scalar in the values.
pub(super) struct ValuesLeaf<'v> {
    pub(super) position: ValuePosition<'v>,
    pub(super) text: &'v Text,
}

/// The position of a value within a chart's values.
#[derive(Default)]
pub(super) struct ValuePosition<'v> {
    /// The keys that lead to the value, joined with dots. List indices are omitted.
    path: String,
    /// The key of the value, or `None` for a list item.
    pub(super) key: Option<&'v Text>,
    /// The `name` of the nearest enclosing list item that has one.
    pub(super) item_name: Option<&'v str>,
}

impl<'v> ValuePosition<'v> {
    fn enter_item(&self, item: &'v YamlValue) -> ValuePosition<'v> {
        let item_name = item.get("name").scalar().map(Text::as_str).or(self.item_name);
        ValuePosition { path: self.path.clone(), key: None, item_name }
    }

    fn enter_key(&self, key: &'v Text) -> ValuePosition<'v> {
        let path = if self.path.is_empty() { key.to_string() } else { format!("{}.{key}", self.path) };
        ValuePosition { path, key: Some(key), item_name: self.item_name }
    }

    /// Returns `true` for the value of the key at `path`, but not for an item of a list there.
    pub(super) fn is_at(&self, path: &str) -> bool {
        self.path == path && self.key.is_some()
    }

    /// Returns `true` for the value at `path` and for everything inside it.
    pub(super) fn is_within(&self, path: &str) -> bool {
        self.path.strip_prefix(path).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
    }

    pub(super) fn key_name(&self) -> Option<&'v str> {
        self.key.map(Text::as_str)
    }
}

/// Normalizes a value, so that `8388608` equals `8.388608e+06`, which is how Helm prints that number.
fn normalize(text: &str) -> String {
    match text.parse::<f64>() {
        Ok(number) if text.contains("e+") => number.to_string(),
        _ => text.trim().to_owned(),
    }
}
