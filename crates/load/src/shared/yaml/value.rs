//! A YAML or JSON value that owns its parts. Each scalar knows its own place, so the parts may come from different files.

use kraftlint_knowledge::kafka::mention::says_kafka;
use kraftlint_knowledge::schema::{self, Type};
use kraftlint_reading::container::Words;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;
use kraftlint_reading::yaml::{Kind, NodeId, Plain, Style, Tree};

/// Anything that is nested deeper is unknown.
const MAX_DEPTH: usize = 64;

/// Lookups never fail: what is not there is [`Value::Missing`].
#[derive(Debug, Clone)]
pub(crate) enum Value {
    Missing,
    /// Such as `{{ .Values.port }}` without quotes.
    Unknown(Span),
    /// Without a type, it is null.
    Scalar(Text, Option<Type>),
    List(Vec<Value>, Span),
    Map(Vec<(Text, Value)>, Span),
}

pub(crate) static MISSING: Value = Value::Missing;

impl Value {
    /// The documents of a file.
    pub(crate) fn documents(tree: &Tree) -> Vec<Value> {
        tree.documents().iter().map(|root| Value::of(tree, *root, MAX_DEPTH)).collect()
    }

    fn of(tree: &Tree, node: NodeId, depth: usize) -> Value {
        let (span, below) = (tree.span(node), |node| Value::of(tree, node, depth - 1));
        let value = match tree.resolve(node).map(|node| tree.kind(node)) {
            Some(Kind::Sequence(items)) if depth > 0 => {
                Some(Value::List(items.iter().copied().map(below).collect(), span))
            }
            Some(Kind::Mapping(_)) if depth > 0 => {
                let entries =
                    tree.entries(node).into_iter().map(|e| Some((tree.text(e.key)?, below(e.value))));
                entries.collect::<Option<_>>().map(|entries| Value::Map(entries, span))
            }
            _ => tree.text(node).map(|text| Value::Scalar(text, type_of(tree, node))),
        };
        value.unwrap_or(Value::Unknown(span))
    }

    /// The value of one key, which may have dots.
    pub(crate) fn get(&self, key: &str) -> &Value {
        self.entries().iter().find(|(own, _)| own.as_str() == key).map_or(&MISSING, |(_, value)| value)
    }

    /// The value at a path such as `spec.replicas`.
    pub(crate) fn at(&self, path: &str) -> &Value {
        path.split('.').fold(self, Value::get)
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

    pub(crate) fn items(&self, path: &str) -> &[Value] {
        self.at(path).list()
    }

    /// The scalars in a list.
    pub(crate) fn texts(&self, path: &str) -> Vec<Text> {
        self.items(path).iter().filter_map(Value::scalar).cloned().collect()
    }

    /// A command.
    pub(crate) fn words(&self, path: &str) -> Option<Words> {
        Some(Words { words: self.texts(path), span: self.span(path)? }).filter(|all| !all.words.is_empty())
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
            Value::Missing => None,
            Value::Scalar(text, _) => Some(text.place()),
            Value::Unknown(span) | Value::List(_, span) | Value::Map(_, span) => Some(*span),
        }
    }

    /// `None` if it is missing, null or unknown.
    pub(crate) fn kind(&self) -> Option<Type> {
        match self {
            Value::Missing | Value::Unknown(_) => None,
            Value::Scalar(_, kind) => *kind,
            Value::List(..) => Some(Type::List),
            Value::Map(..) => Some(Type::Mapping),
        }
    }

    pub(crate) fn scalar(&self) -> Option<&Text> {
        if let Value::Scalar(text, _) = self { Some(text) } else { None }
    }

    /// A scalar as kubectl and Helm pass it on. They read YAML 1.1: `off` is `false`, and `1_000` is `1000`.
    pub(crate) fn parsed(&self) -> Option<Text> {
        let text = self.scalar()?;
        let usual = match self.kind() {
            Some(Type::Boolean) => schema::boolean(text.as_str()).map(|is| is.to_string()),
            Some(Type::Number) => decimal(text.as_str()),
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

    pub(crate) fn list(&self) -> &[Value] {
        if let Value::List(items, _) = self { items } else { &[] }
    }

    pub(crate) fn entries(&self) -> &[(Text, Value)] {
        if let Value::Map(entries, _) = self { entries } else { &[] }
    }

    /// Itself and all values below it, in their order, each with the nearest key above it.
    pub(crate) fn walk(&self) -> impl Iterator<Item = (&str, &Value)> {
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
fn type_of(tree: &Tree, node: NodeId) -> Option<Type> {
    let is_bare = || {
        tree.style(node) == Some(Style::Plain) && tree.resolve(node).and_then(|own| tree.tag(own)).is_none()
    };
    match tree.plain(node)? {
        Plain::Null => None,
        Plain::Bool => Some(Type::Boolean),
        Plain::Integer | Plain::Float => Some(Type::Number),
        _ if tree.str(node).and_then(schema::boolean).is_some() && is_bare() => Some(Type::Boolean),
        _ => Some(Type::Text),
    }
}
