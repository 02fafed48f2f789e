//! A YAML or JSON value that owns its parts. Each scalar knows its own place, so the parts may come from different files.

use kraftlint_knowledge::kafka::mention::says_kafka;
use kraftlint_knowledge::schema::{self, KubernetesType};
use kraftlint_reading::container::CommandWords;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;
use kraftlint_reading::yaml::{NodeId, ScalarType, YamlKind, YamlStyle, YamlTree};

/// Anything that is nested deeper is unknown.
const MAX_DEPTH: usize = 64;

/// Lookups never fail: what is not there is [`YamlValue::Missing`].
#[derive(Debug, Clone)]
pub(crate) enum YamlValue {
    Missing,
    /// Such as `{{ .Values.port }}` without quotes.
    Unknown(Span),
    /// Without a type, it is null.
    Scalar(Text, Option<KubernetesType>),
    List(Vec<YamlValue>, Span),
    Map(Vec<(Text, YamlValue)>, Span),
}

pub(crate) static MISSING: YamlValue = YamlValue::Missing;

impl YamlValue {
    /// The documents of a file.
    pub(crate) fn documents(tree: &YamlTree) -> Vec<YamlValue> {
        tree.documents().iter().map(|root| YamlValue::of(tree, *root, MAX_DEPTH)).collect()
    }

    fn of(tree: &YamlTree, node: NodeId, depth: usize) -> YamlValue {
        let (span, below) = (tree.span(node), |node| YamlValue::of(tree, node, depth - 1));
        let value = match tree.resolve(node).map(|node| tree.kind(node)) {
            Some(YamlKind::Sequence(items)) if depth > 0 => {
                Some(YamlValue::List(items.iter().copied().map(below).collect(), span))
            }
            Some(YamlKind::Mapping(_)) if depth > 0 => {
                let entries =
                    tree.entries(node).into_iter().map(|e| Some((tree.text(e.key)?, below(e.value))));
                entries.collect::<Option<_>>().map(|entries| YamlValue::Map(entries, span))
            }
            _ => tree.text(node).map(|text| YamlValue::Scalar(text, type_of(tree, node))),
        };
        value.unwrap_or(YamlValue::Unknown(span))
    }

    /// The value of one key, which may have dots.
    pub(crate) fn get(&self, key: &str) -> &YamlValue {
        self.entries().iter().find(|(own, _)| own.as_str() == key).map_or(&MISSING, |(_, value)| value)
    }

    /// The value at a path such as `spec.replicas`.
    pub(crate) fn at(&self, path: &str) -> &YamlValue {
        path.split('.').fold(self, YamlValue::get)
    }

    pub(crate) fn has(&self, path: &str) -> bool {
        self.span(path).is_some()
    }

    pub(crate) fn span(&self, path: &str) -> Option<Span> {
        self.at(path).place()
    }

    pub(crate) fn text(&self, path: &str) -> Option<Text> {
        self.at(path).scalar().cloned()
    }

    /// Empty unless there is a scalar.
    pub(crate) fn str(&self, path: &str) -> &str {
        self.at(path).as_str()
    }

    pub(crate) fn port(&self, path: &str) -> Option<u16> {
        self.str(path).parse().ok()
    }

    /// kubectl reads YAML 1.1, which has several words for it.
    pub(crate) fn is_true(&self, path: &str) -> bool {
        schema::boolean(self.str(path)) == Some(true)
    }

    pub(crate) fn items(&self, path: &str) -> &[YamlValue] {
        self.at(path).list()
    }

    /// The scalars in a list.
    pub(crate) fn texts(&self, path: &str) -> Vec<Text> {
        self.items(path).iter().filter_map(YamlValue::scalar).cloned().collect()
    }

    /// A command.
    pub(crate) fn words(&self, path: &str) -> Option<CommandWords> {
        Some(CommandWords { words: self.texts(path), span: self.span(path)? })
            .filter(|all| !all.words.is_empty())
    }

    /// The scalars in a mapping, with their keys.
    pub(crate) fn pairs(&self, path: &str) -> Vec<(Text, Text)> {
        let entries = self.at(path).entries().iter();
        entries.filter_map(|(key, value)| Some((key.clone(), value.scalar()?.clone()))).collect()
    }

    /// The same without places.
    pub(crate) fn labels(&self, path: &str) -> Vec<(String, String)> {
        self.pairs(path).iter().map(|(key, value)| (key.as_str().into(), value.as_str().into())).collect()
    }

    pub(crate) fn place(&self) -> Option<Span> {
        match self {
            YamlValue::Missing => None,
            YamlValue::Scalar(text, _) => Some(text.place()),
            YamlValue::Unknown(span) | YamlValue::List(_, span) | YamlValue::Map(_, span) => Some(*span),
        }
    }

    /// `None` if it is missing, null or unknown.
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

    /// A scalar as kubectl and Helm pass it on. They read YAML 1.1: `off` is `false`, and `1_000` is `1000`.
    pub(crate) fn parsed(&self) -> Option<Text> {
        let text = self.scalar()?;
        let usual = match self.kind() {
            Some(KubernetesType::Boolean) => schema::boolean(text.as_str()).map(|is| is.to_string()),
            Some(KubernetesType::Number) => decimal(text.as_str()),
            _ => None,
        };
        Some(match usual {
            Some(usual) if usual != text.as_str() => Text::decoded(usual, text.span()),
            _ => text.clone(),
        })
    }

    pub(crate) fn as_str(&self) -> &str {
        self.scalar().map_or("", Text::as_str)
    }

    pub(crate) fn list(&self) -> &[YamlValue] {
        if let YamlValue::List(items, _) = self { items } else { &[] }
    }

    pub(crate) fn entries(&self) -> &[(Text, YamlValue)] {
        if let YamlValue::Map(entries, _) = self { entries } else { &[] }
    }

    /// Itself and all values below it, in their order, each with the nearest key above it.
    pub(crate) fn walk(&self) -> impl Iterator<Item = (&str, &YamlValue)> {
        let mut open = vec![("", self)];
        std::iter::from_fn(move || {
            let (key, value) = open.pop()?;
            open.extend(value.list().iter().rev().map(|item| (key, item)));
            open.extend(value.entries().iter().rev().map(|(key, value)| (key.as_str(), value)));
            Some((key, value))
        })
    }

    /// All scalars below it that contain `part`.
    pub(crate) fn texts_with(&self, part: &str) -> impl Iterator<Item = &Text> {
        self.walk().filter_map(|(_, value)| value.scalar()).filter(move |text| text.as_str().contains(part))
    }

    /// Does a key or a scalar below it speak of Kafka?
    pub(crate) fn says_kafka(&self) -> bool {
        self.walk().any(|(key, value)| says_kafka(key) || says_kafka(value.as_str()))
    }
}

/// `1_000`, `0x10`, `010` and `1e3` in decimal digits.
fn decimal(written: &str) -> Option<String> {
    const BASES: [(&str, u32); 5] = [("0x", 16), ("0o", 8), ("0b", 2), ("0", 8), ("", 10)];
    let number = written.replace('_', "").to_ascii_lowercase();
    let digits = number.trim_start_matches(['+', '-']);
    let in_base = |(prefix, base): (&str, u32)| i128::from_str_radix(digits.strip_prefix(prefix)?, base).ok();
    match BASES.into_iter().find_map(in_base) {
        Some(whole) if number.starts_with('-') => Some(format!("-{whole}")),
        Some(whole) => Some(whole.to_string()),
        None => number.parse::<f64>().ok().map(|float| float.to_string()),
    }
}

/// The type of a scalar for kubectl and Helm.
fn type_of(tree: &YamlTree, node: NodeId) -> Option<KubernetesType> {
    let is_bare = || {
        tree.style(node) == Some(YamlStyle::Plain)
            && tree.resolve(node).and_then(|own| tree.tag(own)).is_none()
    };
    match tree.plain(node)? {
        ScalarType::Null => None,
        ScalarType::Bool => Some(KubernetesType::Boolean),
        ScalarType::Integer | ScalarType::Float => Some(KubernetesType::Number),
        _ if tree.str(node).and_then(schema::boolean).is_some() && is_bare() => Some(KubernetesType::Boolean),
        _ => Some(KubernetesType::Text),
    }
}
