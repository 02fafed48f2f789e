//! The values of Jinja variables and expressions. Each scalar records its place in the user's files.

use std::borrow::Cow;
use std::rc::Rc;

use indexmap::IndexMap;

use super::traced::{TEXT_BYTES_PER_UNIT, TracedText};
use crate::source::Span;
use crate::text::{HOLE, Text};
use crate::words::contains_any;

/// The approximate memory that one unit of [`JinjaValue::size`] takes.
pub(super) const MEMORY_BYTES_PER_UNIT: usize = 32;

/// The value of a variable or expression. Cloning is cheap, because strings and collections are reference-counted.
#[derive(Debug, Clone)]
pub enum JinjaValue {
    /// A value that could not be determined, and that may even be undefined.
    Unknown,
    /// The value of a variable or key that does not exist.
    Undefined,
    /// The result of `a if false`, which prints nothing. Whether it is defined depends on the release of Ansible.
    Omitted,
    /// Jinja's `none`.
    Null,
    /// `true` or `false`.
    Bool(bool, Span),
    /// A whole number.
    Integer(i64, Span),
    /// A floating-point number.
    Float(f64, Span),
    /// A string, which may have holes.
    Text(Rc<TracedText>),
    /// A list or a tuple.
    List(Rc<JinjaCollection<Vec<JinjaValue>>>),
    /// A dictionary.
    Map(Rc<JinjaCollection<Entries>>),
    /// The variables of the host with this index, as in `hostvars[name]`.
    Host(usize),
    /// A string with tags, which is rendered when it is used.
    Template(Rc<Text>),
}

/// The key and value of each entry, in insertion order and indexed by [`JinjaValue::dictionary_key`].
type Entries = IndexMap<String, (JinjaValue, JinjaValue), foldhash::fast::RandomState>;

/// The contents of a list or a dictionary, with their cached metrics.
#[derive(Debug)]
pub struct JinjaCollection<T> {
    contents: T,
    metrics: Metrics,
}

/// Totals over a value and everything in it. Collections cache them, so that no query has to traverse a value.
#[derive(Debug, Clone, Copy, Default)]
struct Metrics {
    /// See [`JinjaValue::size`].
    size: usize,
    /// See [`JinjaValue::depth`].
    depth: usize,
    has_templates: bool,
    has_undefined: bool,
}

impl Metrics {
    /// Returns the metrics of a collection that contains `items`.
    fn for_collection<'v>(items: impl Iterator<Item = &'v JinjaValue>) -> Metrics {
        let mut total = Metrics { size: 1, depth: 1, ..Metrics::default() };
        for item in items.map(JinjaValue::metrics) {
            total.size = total.size.saturating_add(item.size);
            total.depth = total.depth.max(item.depth + 1);
            total.has_templates |= item.has_templates;
            total.has_undefined |= item.has_undefined;
        }
        total
    }
}

impl From<TracedText> for JinjaValue {
    fn from(text: TracedText) -> JinjaValue {
        JinjaValue::Text(Rc::new(text))
    }
}

impl JinjaValue {
    /// Creates a string that is written or computed at `place`.
    pub fn string(string: impl Into<String>, place: Span) -> JinjaValue {
        TracedText::new(string, place).into()
    }

    /// Wraps a string from a file of variables or tasks. A string with a tag becomes a template.
    pub fn string_or_template(text: Text) -> JinjaValue {
        if contains_any(text.as_str(), &["{{", "{%", "{#"]) {
            JinjaValue::Template(Rc::new(text))
        } else {
            JinjaValue::string(text.as_str(), text.span())
        }
    }

    /// Creates a list.
    pub fn list(items: impl IntoIterator<Item = JinjaValue>) -> JinjaValue {
        let contents = Vec::from_iter(items);
        let metrics = Metrics::for_collection(contents.iter());
        JinjaValue::List(Rc::new(JinjaCollection { contents, metrics }))
    }

    /// Creates a dictionary, or an unknown value if a key is unknown. Of two entries with the same key, the later one wins.
    pub fn map(entries: impl IntoIterator<Item = (JinjaValue, JinjaValue)>) -> JinjaValue {
        let mut contents = Entries::default();
        for (key, value) in entries {
            let Some(name) = key.dictionary_key().map(Cow::into_owned) else { return JinjaValue::Unknown };
            contents.insert(name, (key, value));
        }

        let mut metrics = Metrics::for_collection(contents.values().map(|(_, value)| value));
        let keys_size = contents.keys().map(|key| 1 + key.len() / TEXT_BYTES_PER_UNIT).sum();
        metrics.size = metrics.size.saturating_add(keys_size);
        JinjaValue::Map(Rc::new(JinjaCollection { contents, metrics }))
    }

    /// Creates the list `[first, second]`.
    pub(super) fn pair(first: &JinjaValue, second: &JinjaValue) -> JinjaValue {
        JinjaValue::list([first.clone(), second.clone()])
    }

    /// Creates an integer from a length or an index.
    pub fn from_count(count: usize, place: Span) -> JinjaValue {
        i64::try_from(count).map_or(JinjaValue::Unknown, |count| JinjaValue::Integer(count, place))
    }

    fn metrics(&self) -> Metrics {
        match self {
            JinjaValue::List(list) => list.metrics,
            JinjaValue::Map(map) => map.metrics,
            JinjaValue::Text(text) => Metrics { size: text.size(), ..Metrics::default() },
            JinjaValue::Template(text) => Metrics {
                size: 1 + text.as_str().len() / TEXT_BYTES_PER_UNIT,
                has_templates: true,
                ..Metrics::default()
            },
            _ => Metrics {
                size: 1,
                has_undefined: matches!(self, JinjaValue::Undefined),
                ..Metrics::default()
            },
        }
    }

    /// Returns the cost of traversing the value, in units: one for each nested value, and one for every 16 bytes of text.
    pub fn size(&self) -> usize {
        self.metrics().size
    }

    /// Returns the approximate memory that the value takes if it shares none with other values.
    pub fn estimated_bytes(&self) -> usize {
        self.size().saturating_mul(MEMORY_BYTES_PER_UNIT)
    }

    /// Returns how deeply lists and dictionaries are nested in the value. A scalar has the depth 0.
    pub(super) fn depth(&self) -> usize {
        self.metrics().depth
    }

    /// Returns `true` for a string or collection to which nothing else refers, which means that it was just created.
    pub(super) fn is_unshared(&self) -> bool {
        match self {
            JinjaValue::Text(text) => Rc::strong_count(text) == 1,
            JinjaValue::List(list) => Rc::strong_count(list) == 1,
            JinjaValue::Map(map) => Rc::strong_count(map) == 1,
            _ => false,
        }
    }

    /// Returns `true` if the value is or contains a template that has not been rendered.
    pub(super) fn has_templates(&self) -> bool {
        self.metrics().has_templates
    }

    /// Returns `true` if the value is or contains an undefined value.
    pub(super) fn has_undefined(&self) -> bool {
        self.metrics().has_undefined
    }

    /// Returns the name under which a dictionary stores this key, or `None` unless it is an integer, a boolean or a known string.
    ///
    /// As in Python, `1` and `true` are the same key, and `'1'` is another. A leading NUL sets numbers apart from strings.
    pub(super) fn dictionary_key(&self) -> Option<Cow<'_, str>> {
        match self {
            JinjaValue::Integer(number, _) => Some(format!("\0{number}").into()),
            JinjaValue::Bool(truth, _) => Some(format!("\0{}", u8::from(*truth)).into()),
            other => other.as_str().map(Cow::Borrowed),
        }
    }

    /// Returns the string, if the value is a string without holes.
    pub fn as_str(&self) -> Option<&str> {
        if let JinjaValue::Text(text) = self { text.known() } else { None }
    }

    /// Returns a string or template with its tags and holes, and an empty string for any other value.
    pub fn raw_text(&self) -> &str {
        match self {
            JinjaValue::Text(text) => text.as_str(),
            JinjaValue::Template(text) => text.as_str(),
            _ => "",
        }
    }

    /// Returns the number, if the value is an integer.
    pub fn as_integer(&self) -> Option<i64> {
        if let JinjaValue::Integer(number, _) = self { Some(*number) } else { None }
    }

    /// Returns the place of a boolean, number, string or template.
    pub fn place(&self) -> Option<Span> {
        match self {
            JinjaValue::Bool(_, place) | JinjaValue::Integer(_, place) | JinjaValue::Float(_, place) => {
                Some(*place)
            }
            JinjaValue::Text(text) => Some(text.place()),
            JinjaValue::Template(text) => Some(text.span()),
            _ => None,
        }
    }

    /// Returns the items of a list, nothing for `none`, and the value itself for anything else.
    pub fn as_list(&self) -> &[JinjaValue] {
        match self {
            JinjaValue::List(list) => &list.contents,
            JinjaValue::Null => &[],
            other => std::slice::from_ref(other),
        }
    }

    /// Returns the keys and values of a dictionary, and nothing for any other value.
    pub fn entries(&self) -> impl DoubleEndedIterator<Item = &(JinjaValue, JinjaValue)> {
        let map = if let JinjaValue::Map(map) = self { Some(map) } else { None };
        map.into_iter().flat_map(|map| map.contents.values())
    }

    /// Returns the entries of a dictionary as a list of `[key, value]` pairs, as Python's `items()` does.
    pub(super) fn entries_as_pairs(&self) -> JinjaValue {
        JinjaValue::list(self.entries().map(|(key, value)| JinjaValue::pair(key, value)))
    }

    /// Returns the value of `key`, if this is a dictionary that has the key.
    pub fn get(&self, key: &str) -> Option<&JinjaValue> {
        if let JinjaValue::Map(map) = self { map.contents.get(key).map(|(_, value)| value) } else { None }
    }

    /// Returns what a loop iterates over: the items of a list, or the keys of a dictionary.
    pub fn loop_items(&self) -> Option<Cow<'_, [JinjaValue]>> {
        match self {
            JinjaValue::List(list) => Some(Cow::Borrowed(&list.contents)),
            JinjaValue::Map(_) => Some(self.entries().map(|(key, _)| key.clone()).collect()),
            _ => None,
        }
    }

    /// Returns this dictionary with the entries of `other` added, or an unknown value unless both are dictionaries.
    ///
    /// The entries of `other` win. If `is_recursive` is set, nested dictionaries with the same key are combined too.
    pub fn combine(&self, other: &JinjaValue, is_recursive: bool) -> JinjaValue {
        let (JinjaValue::Map(_), JinjaValue::Map(_)) = (self, other) else { return JinjaValue::Unknown };
        let added = other.entries().map(|(key, new)| {
            let old = key.dictionary_key().and_then(|name| self.get(&name));
            let value = match (old, new) {
                // An unknown value may be a dictionary, so combining with it gives an unknown value.
                (Some(old @ (JinjaValue::Map(_) | JinjaValue::Unknown)), JinjaValue::Map(_))
                    if is_recursive =>
                {
                    old.combine(new, is_recursive)
                }
                _ => new.clone(),
            };
            (key.clone(), value)
        });
        JinjaValue::map(self.entries().cloned().chain(added))
    }

    /// Like [`JinjaValue::combine`] without recursion, which is what Python's `update` does.
    pub(super) fn updated_with(&self, other: &JinjaValue) -> JinjaValue {
        self.combine(other, false)
    }

    /// Returns `true` for a string that consists only of holes. Such a string may also stand for a value of another type.
    fn is_all_hole(&self) -> bool {
        !self.raw_text().is_empty() && self.raw_text().chars().all(|c| c == HOLE)
    }

    /// Returns `true` if the value is certainly defined, and is not a string that consists only of holes.
    pub(super) fn has_known_type(&self) -> bool {
        self.is_defined() == Some(true) && !self.is_all_hole()
    }

    /// Returns whether the value is defined, or `None` if that is unknown.
    pub fn is_defined(&self) -> Option<bool> {
        match self {
            JinjaValue::Unknown | JinjaValue::Omitted => None,
            other => Some(!matches!(other, JinjaValue::Undefined)),
        }
    }

    /// Returns whether a condition treats the value as true, or `None` if that is unknown.
    pub fn truthiness(&self) -> Option<bool> {
        match self {
            JinjaValue::Unknown | JinjaValue::Undefined | JinjaValue::Template(_) => None,
            JinjaValue::Omitted | JinjaValue::Null => Some(false),
            JinjaValue::Bool(truth, _) => Some(*truth),
            JinjaValue::Integer(number, _) => Some(*number != 0),
            JinjaValue::Float(number, _) => Some(*number != 0.0),
            JinjaValue::Text(_) if self.is_all_hole() => None,
            JinjaValue::Text(text) => Some(!text.as_str().is_empty()),
            JinjaValue::List(list) => Some(!list.contents.is_empty()),
            JinjaValue::Map(map) => Some(!map.contents.is_empty()),
            JinjaValue::Host(_) => Some(true),
        }
    }
}
