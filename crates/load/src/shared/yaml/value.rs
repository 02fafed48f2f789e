//! An owned YAML or JSON value, typed as kubectl and Helm read it.
//!
//! Each scalar carries its own span, so one value can combine parts from different files.

use kraftlint_knowledge::kafka::mention::contains_kafka;
use kraftlint_knowledge::schema::{self, KubernetesType};
use kraftlint_reading::container::CommandWords;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;
use kraftlint_reading::yaml::{NodeId, ScalarType, YamlKind, YamlStyle, YamlTree};

/// Lists and mappings that are nested deeper than this become [`YamlValue::Unknown`].
const MAX_DEPTH: usize = 64;

/// A YAML or JSON value.
///
/// Methods with a `path` parameter take dot-separated keys, such as `spec.replicas`. Lookups never fail: a key that does not exist
/// gives [`YamlValue::Missing`].
#[derive(Debug, Clone)]
pub(crate) enum YamlValue {
    Missing,
    /// A value that could not be read, such as an unquoted `{{ .Values.port }}`.
    Unknown(Span),
    /// A scalar and its type, which is `None` for null.
    Scalar(Text, Option<KubernetesType>),
    List(Vec<YamlValue>, Span),
    Map(Vec<(Text, YamlValue)>, Span),
}

/// The result of a lookup that finds nothing.
pub(crate) static MISSING: YamlValue = YamlValue::Missing;

impl YamlValue {
    /// Converts each document of a file.
    pub(crate) fn documents(tree: &YamlTree) -> Vec<YamlValue> {
        tree.documents().iter().map(|root| YamlValue::from_node(tree, *root, MAX_DEPTH)).collect()
    }

    fn from_node(tree: &YamlTree, node: NodeId, depth_left: usize) -> YamlValue {
        let span = tree.span(node);
        match tree.resolve(node).map(|node| tree.kind(node)) {
            Some(YamlKind::Sequence(items)) if depth_left > 0 => {
                let items = items.iter().map(|item| YamlValue::from_node(tree, *item, depth_left - 1));
                YamlValue::List(items.collect(), span)
            }
            Some(YamlKind::Mapping(_)) if depth_left > 0 => {
                let mut entries = Vec::new();
                for entry in tree.entries(node) {
                    // `{{ .Values.port }}` parses as a mapping whose key is another mapping.
                    let Some(key) = tree.text(entry.key) else { return YamlValue::Unknown(span) };
                    entries.push((key, YamlValue::from_node(tree, entry.value, depth_left - 1)));
                }
                YamlValue::Map(entries, span)
            }
            _ => match tree.text(node) {
                Some(text) => YamlValue::Scalar(text, scalar_type(tree, node)),
                None => YamlValue::Unknown(span),
            },
        }
    }

    /// Returns the value of a single key, which may contain dots.
    pub(crate) fn get(&self, key: &str) -> &YamlValue {
        self.entries().iter().find(|(name, _)| name.as_str() == key).map_or(&MISSING, |(_, value)| value)
    }

    /// Returns the value at `path`.
    pub(crate) fn lookup(&self, path: &str) -> &YamlValue {
        path.split('.').fold(self, YamlValue::get)
    }

    pub(crate) fn has(&self, path: &str) -> bool {
        self.span(path).is_some()
    }

    pub(crate) fn span(&self, path: &str) -> Option<Span> {
        self.lookup(path).place()
    }

    pub(crate) fn text(&self, path: &str) -> Option<Text> {
        self.lookup(path).scalar().cloned()
    }

    /// Returns the scalar at `path`, or an empty string if there is none.
    pub(crate) fn str(&self, path: &str) -> &str {
        self.lookup(path).as_str()
    }

    pub(crate) fn port(&self, path: &str) -> Option<u16> {
        self.str(path).parse().ok()
    }

    /// Returns `true` if the scalar at `path` is true in YAML 1.1, which also has `yes` and `on`.
    pub(crate) fn is_true(&self, path: &str) -> bool {
        schema::parse_yaml_boolean(self.str(path)) == Some(true)
    }

    pub(crate) fn items(&self, path: &str) -> &[YamlValue] {
        self.lookup(path).list()
    }

    /// Returns the scalars in the list at `path`.
    pub(crate) fn texts(&self, path: &str) -> Vec<Text> {
        self.items(path).iter().filter_map(YamlValue::scalar).cloned().collect()
    }

    /// Returns the list at `path` as the words of a command, or `None` if it has no scalars.
    pub(crate) fn command_words(&self, path: &str) -> Option<CommandWords> {
        let words = self.texts(path);
        if words.is_empty() {
            return None;
        }
        Some(CommandWords { words, span: self.span(path)? })
    }

    /// Returns the entries of the mapping at `path` whose values are scalars.
    pub(crate) fn pairs(&self, path: &str) -> Vec<(Text, Text)> {
        let entries = self.lookup(path).entries().iter();
        entries.filter_map(|(key, value)| Some((key.clone(), value.scalar()?.clone()))).collect()
    }

    /// Like [`YamlValue::pairs`], but without spans.
    pub(crate) fn string_pairs(&self, path: &str) -> Vec<(String, String)> {
        self.pairs(path).iter().map(|(key, value)| (key.as_str().into(), value.as_str().into())).collect()
    }

    /// Returns the span of the whole value, including any quotes.
    pub(crate) fn place(&self) -> Option<Span> {
        match self {
            YamlValue::Missing => None,
            YamlValue::Scalar(text, _) => Some(text.place()),
            YamlValue::Unknown(span) | YamlValue::List(_, span) | YamlValue::Map(_, span) => Some(*span),
        }
    }

    /// Returns the value's type, or `None` if the value is missing, null or unknown.
    pub(crate) fn kind(&self) -> Option<KubernetesType> {
        match self {
            YamlValue::Missing | YamlValue::Unknown(_) => None,
            YamlValue::Scalar(_, kind) => *kind,
            YamlValue::List(..) => Some(KubernetesType::List),
            YamlValue::Map(..) => Some(KubernetesType::Mapping),
        }
    }

    pub(crate) fn scalar(&self) -> Option<&Text> {
        if let YamlValue::Scalar(text, _) = self { Some(text) } else { None }
    }

    /// Returns the scalar as kubectl and Helm pass it on. They read YAML 1.1, so `off` becomes `false`, and `1_000` becomes `1000`.
    pub(crate) fn canonical_scalar(&self) -> Option<Text> {
        let text = self.scalar()?;
        let canonical = match self.kind() {
            Some(KubernetesType::Boolean) => {
                schema::parse_yaml_boolean(text.as_str()).map(|value| value.to_string())
            }
            Some(KubernetesType::Number) => to_decimal(text.as_str()),
            _ => None,
        };
        Some(match canonical {
            Some(canonical) if canonical != text.as_str() => Text::decoded(canonical, text.span()),
            _ => text.clone(),
        })
    }

    /// Returns the scalar, or an empty string for any other value.
    pub(crate) fn as_str(&self) -> &str {
        self.scalar().map_or("", Text::as_str)
    }

    pub(crate) fn list(&self) -> &[YamlValue] {
        if let YamlValue::List(items, _) = self { items } else { &[] }
    }

    pub(crate) fn entries(&self) -> &[(Text, YamlValue)] {
        if let YamlValue::Map(entries, _) = self { entries } else { &[] }
    }

    /// Visits this value and all nested values in document order, each with its nearest enclosing key, or `""` if it has none.
    pub(crate) fn walk(&self) -> impl Iterator<Item = (&str, &YamlValue)> {
        let mut stack = vec![("", self)];
        std::iter::from_fn(move || {
            let (key, value) = stack.pop()?;
            stack.extend(value.list().iter().rev().map(|item| (key, item)));
            stack.extend(value.entries().iter().rev().map(|(key, value)| (key.as_str(), value)));
            Some((key, value))
        })
    }

    /// Returns the scalars at any depth that contain `part`.
    pub(crate) fn scalars_containing(&self, part: &str) -> impl Iterator<Item = &Text> {
        self.walk().filter_map(|(_, value)| value.scalar()).filter(move |text| text.as_str().contains(part))
    }

    /// Returns `true` if a key or a scalar at any depth contains "kafka", ignoring case.
    pub(crate) fn mentions_kafka(&self) -> bool {
        self.walk().any(|(key, value)| contains_kafka(key) || contains_kafka(value.as_str()))
    }
}

/// Converts a YAML 1.1 number such as `1_000`, `0x10`, `010` or `1e3` to decimal notation.
fn to_decimal(written: &str) -> Option<String> {
    const RADIX_BY_PREFIX: [(&str, u32); 5] = [("0x", 16), ("0o", 8), ("0b", 2), ("0", 8), ("", 10)];

    let number = written.replace('_', "").to_ascii_lowercase();
    let unsigned = number.trim_start_matches(['+', '-']);
    for (prefix, radix) in RADIX_BY_PREFIX {
        if let Some(digits) = unsigned.strip_prefix(prefix)
            && let Ok(integer) = i128::from_str_radix(digits, radix)
        {
            return Some(if number.starts_with('-') { format!("-{integer}") } else { integer.to_string() });
        }
    }
    number.parse::<f64>().ok().map(|float| float.to_string())
}

/// Returns the type that kubectl and Helm give a scalar, or `None` for null.
fn scalar_type(tree: &YamlTree, node: NodeId) -> Option<KubernetesType> {
    match tree.scalar_type(node)? {
        ScalarType::Null => None,
        ScalarType::Bool => Some(KubernetesType::Boolean),
        ScalarType::Integer | ScalarType::Float => Some(KubernetesType::Number),
        _ if is_yaml_1_1_boolean(tree, node) => Some(KubernetesType::Boolean),
        _ => Some(KubernetesType::Text),
    }
}

/// Returns `true` for a word such as `yes` or `off` that has neither quotes nor a tag.
fn is_yaml_1_1_boolean(tree: &YamlTree, node: NodeId) -> bool {
    tree.str(node).and_then(schema::parse_yaml_boolean).is_some()
        && tree.style(node) == Some(YamlStyle::Plain)
        && tree.resolve(node).and_then(|resolved| tree.tag(resolved)).is_none()
}

#[cfg(test)]
mod tests {
    use super::to_decimal;

    #[test]
    fn converts_numbers_to_decimal() {
        for (written, decimal) in [("1_000", "1000"), ("-0x10", "-16"), ("010", "8"), ("1e3", "1000")] {
            assert_eq!(to_decimal(written).as_deref(), Some(decimal));
        }
    }
}
