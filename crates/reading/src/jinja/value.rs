//! The values of variables and expressions. Each scalar knows its place.

use std::borrow::Cow;
use std::rc::Rc;

use indexmap::IndexMap;

use super::traced::TracedText;
use crate::source::Span;
use crate::text::{HOLE, Text};

/// About the memory that one unit of [`JinjaValue::size`] takes.
pub(super) const BYTES_OF_UNIT: usize = 32;

/// A copy costs nearly nothing.
#[derive(Debug, Clone)]
pub enum JinjaValue {
    /// Anything, or nothing at all.
    Unknown,
    /// No variable or key has this name.
    Undefined,
    /// The result of `a if false`: it prints as nothing. Whether it is defined depends on the release of Ansible.
    Omitted,
    /// `none`
    Null,
    /// `true` or `false`.
    Bool(bool, Span),
    /// A whole number.
    Integer(i64, Span),
    /// Any other number.
    Float(f64, Span),
    /// A string, which may have holes.
    Text(Rc<TracedText>),
    /// A list or a tuple.
    List(Rc<JinjaCollection<Vec<JinjaValue>>>),
    /// A dictionary.
    Map(Rc<JinjaCollection<Entries>>),
    /// The variables of the host with this number, as in `hostvars`.
    Host(usize),
    /// A string with tags, which is filled in when it is used.
    Template(Rc<Text>),
}

/// Keys and values, by the name of the key.
type Entries = IndexMap<String, (JinjaValue, JinjaValue), foldhash::fast::RandomState>;

/// The contents of a list or a dictionary.
#[derive(Debug)]
pub struct JinjaCollection<T> {
    contents: T,
    measure: Measure,
}

#[derive(Debug, Clone, Copy, Default)]
struct Measure {
    size: usize,
    depth: usize,
    has_templates: bool,
    has_undefined: bool,
}

impl Measure {
    /// That of a list of `values`.
    fn around<'v>(values: impl Iterator<Item = &'v JinjaValue>) -> Measure {
        let mut all = Measure { size: 1, depth: 1, ..Measure::default() };
        for one in values.map(JinjaValue::measure) {
            all.size = all.size.saturating_add(one.size);
            all.depth = all.depth.max(one.depth + 1);
            all.has_templates |= one.has_templates;
            all.has_undefined |= one.has_undefined;
        }
        all
    }
}

impl From<TracedText> for JinjaValue {
    fn from(text: TracedText) -> JinjaValue {
        JinjaValue::Text(Rc::new(text))
    }
}

impl JinjaValue {
    /// A string at `place`.
    pub fn string(string: impl Into<String>, place: Span) -> JinjaValue {
        TracedText::new(string, place).into()
    }

    /// A string in a file of variables or tasks, which may be a template.
    pub fn written(text: Text) -> JinjaValue {
        match ["{{", "{%", "{#"].iter().any(|tag| text.as_str().contains(tag)) {
            true => JinjaValue::Template(Rc::new(text)),
            false => JinjaValue::string(text.as_str(), text.span()),
        }
    }

    /// A list.
    pub fn list(items: impl IntoIterator<Item = JinjaValue>) -> JinjaValue {
        let contents = Vec::from_iter(items);
        let measure = Measure::around(contents.iter());
        JinjaValue::List(Rc::new(JinjaCollection { contents, measure }))
    }

    /// A dictionary. Of two entries with one key, the later one counts.
    pub fn map(entries: impl IntoIterator<Item = (JinjaValue, JinjaValue)>) -> JinjaValue {
        let named = entries.into_iter().map(|entry| Some((entry.0.key()?.into_owned(), entry)));
        let Some(contents) = named.collect::<Option<Entries>>() else { return JinjaValue::Unknown };
        let mut measure = Measure::around(contents.values().map(|(_, value)| value));
        measure.size = measure.size.saturating_add(contents.keys().map(|key| 1 + key.len() / 16).sum());
        JinjaValue::Map(Rc::new(JinjaCollection { contents, measure }))
    }

    /// A truth value, or an unknown one.
    pub(super) fn of_truth(truth: Option<bool>, place: Span) -> JinjaValue {
        truth.map_or(JinjaValue::Unknown, |truth| JinjaValue::Bool(truth, place))
    }

    /// A number of things.
    pub fn count(count: usize, place: Span) -> JinjaValue {
        i64::try_from(count).map_or(JinjaValue::Unknown, |count| JinjaValue::Integer(count, place))
    }

    fn measure(&self) -> Measure {
        match self {
            JinjaValue::List(list) => list.measure,
            JinjaValue::Map(map) => map.measure,
            JinjaValue::Text(text) => Measure { size: text.size(), ..Measure::default() },
            JinjaValue::Template(text) => {
                Measure { size: 1 + text.as_str().len() / 16, has_templates: true, ..Measure::default() }
            }
            _ => Measure {
                size: 1,
                has_undefined: matches!(self, JinjaValue::Undefined),
                ..Measure::default()
            },
        }
    }

    /// What it takes to go through all of it. Each scalar counts as one, and so do 16 bytes of text.
    pub fn size(&self) -> usize {
        self.measure().size
    }

    /// About the memory that it takes if it shares none with other values.
    pub fn bytes(&self) -> usize {
        self.size().saturating_mul(BYTES_OF_UNIT)
    }

    /// How many lists and dictionaries are inside each other.
    pub(super) fn depth(&self) -> usize {
        self.measure().depth
    }

    /// Was it just made? A copy of another value takes no memory.
    pub(super) fn is_new(&self) -> bool {
        match self {
            JinjaValue::Text(text) => Rc::strong_count(text) == 1,
            JinjaValue::List(list) => Rc::strong_count(list) == 1,
            JinjaValue::Map(map) => Rc::strong_count(map) == 1,
            _ => false,
        }
    }

    pub(super) fn has_templates(&self) -> bool {
        self.measure().has_templates
    }

    pub(super) fn has_undefined(&self) -> bool {
        self.measure().has_undefined
    }

    /// Its name as a key. That of a number differs from that of a string.
    pub(super) fn key(&self) -> Option<Cow<'_, str>> {
        match self {
            JinjaValue::Integer(number, _) => Some(format!("\0{number}").into()),
            JinjaValue::Bool(truth, _) => Some(format!("\0{}", u8::from(*truth)).into()),
            other => other.as_str().map(Cow::Borrowed),
        }
    }

    /// The string, if it is a known one.
    pub fn as_str(&self) -> Option<&str> {
        if let JinjaValue::Text(text) = self { text.known() } else { None }
    }

    /// The string as it is written, with its tags and holes. Empty for other values.
    pub fn source(&self) -> &str {
        match self {
            JinjaValue::Text(text) => text.as_str(),
            JinjaValue::Template(text) => text.as_str(),
            _ => "",
        }
    }

    /// The whole number, if it is one.
    pub fn as_integer(&self) -> Option<i64> {
        if let JinjaValue::Integer(number, _) = self { Some(*number) } else { None }
    }

    /// The place of a scalar.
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

    /// The items of a list; for any other value but `none`, the value itself.
    pub fn listed(&self) -> &[JinjaValue] {
        match self {
            JinjaValue::List(list) => &list.contents,
            JinjaValue::Null => &[],
            other => std::slice::from_ref(other),
        }
    }

    /// The keys and values of a dictionary; none for other values.
    pub fn entries(&self) -> impl DoubleEndedIterator<Item = &(JinjaValue, JinjaValue)> {
        let map = if let JinjaValue::Map(map) = self { Some(map) } else { None };
        map.into_iter().flat_map(|map| map.contents.values())
    }

    /// The value of a key in a dictionary.
    pub fn get(&self, key: &str) -> Option<&JinjaValue> {
        if let JinjaValue::Map(map) = self { map.contents.get(key).map(|(_, value)| value) } else { None }
    }

    /// What a loop over it gets, if that is known.
    pub fn items(&self) -> Option<Cow<'_, [JinjaValue]>> {
        match self {
            JinjaValue::List(list) => Some(Cow::Borrowed(&list.contents)),
            JinjaValue::Map(_) => Some(self.entries().map(|(key, _)| key.clone()).collect()),
            _ => None,
        }
    }

    /// This dictionary with the entries of `other`. With `deep`, dictionaries in both are combined, too.
    pub fn combine(&self, other: &JinjaValue, deep: bool) -> JinjaValue {
        let (JinjaValue::Map(_), JinjaValue::Map(_)) = (self, other) else { return JinjaValue::Unknown };
        let later = other.entries().map(|(key, new)| match key.key().and_then(|key| self.get(&key)) {
            Some(old @ (JinjaValue::Map(_) | JinjaValue::Unknown))
                if deep && matches!(new, JinjaValue::Map(_)) =>
            {
                (key.clone(), old.combine(new, deep))
            }
            _ => (key.clone(), new.clone()),
        });
        JinjaValue::map(self.entries().cloned().chain(later))
    }

    /// Is it a string of which nothing is known? It may also stand for a value of another type.
    pub(super) fn is_all_hole(&self) -> bool {
        !self.source().is_empty() && self.source().chars().all(|c| c == HOLE)
    }

    /// Whether it is defined, if that is known.
    pub fn is_defined(&self) -> Option<bool> {
        match self {
            JinjaValue::Unknown | JinjaValue::Omitted => None,
            other => Some(!matches!(other, JinjaValue::Undefined)),
        }
    }

    /// Whether a condition takes it as true, if that is known.
    pub fn truth(&self) -> Option<bool> {
        match self {
            JinjaValue::Unknown | JinjaValue::Undefined | JinjaValue::Template(_) => None,
            JinjaValue::Omitted | JinjaValue::Null => Some(false),
            JinjaValue::Bool(truth, _) => Some(*truth),
            JinjaValue::Integer(number, _) => Some(*number != 0),
            JinjaValue::Float(number, _) => Some(*number != 0.0),
            JinjaValue::Text(text) => (!self.is_all_hole()).then(|| !text.as_str().is_empty()),
            JinjaValue::List(list) => Some(!list.contents.is_empty()),
            JinjaValue::Map(map) => Some(!map.contents.is_empty()),
            JinjaValue::Host(_) => Some(true),
        }
    }

    /// What Python's `str` makes of it. `place` is that of the expression.
    pub fn text(&self, place: Span) -> Cow<'_, TracedText> {
        match self {
            JinjaValue::Text(text) => Cow::Borrowed(text),
            JinjaValue::Omitted => Cow::Owned(TracedText::new("", place)),
            other => {
                let place = other.place().unwrap_or(place);
                Cow::Owned(
                    other
                        .python()
                        .map_or_else(|| TracedText::hole(place), |text| TracedText::new(text, place)),
                )
            }
        }
    }

    /// Python's `repr`, unless that needs escapes or an exponent.
    fn python(&self) -> Option<String> {
        let joined = |parts: Option<Vec<String>>| Some(parts?.join(", "));
        Some(match self {
            JinjaValue::Null => "None".to_owned(),
            JinjaValue::Bool(truth, _) => if *truth { "True" } else { "False" }.to_owned(),
            JinjaValue::Integer(number, _) => number.to_string(),
            JinjaValue::Float(number, _) => {
                Some(format!("{number:?}")).filter(|text| !text.contains(['e', 'N', 'i']))?
            }
            JinjaValue::Text(text) => {
                format!("'{}'", text.known().filter(|text| !text.contains(['\'', '\\', '\n', '\t']))?)
            }
            JinjaValue::List(_) => {
                format!("[{}]", joined(self.listed().iter().map(JinjaValue::python).collect())?)
            }
            JinjaValue::Map(_) => {
                let entry = |(key, value): &(JinjaValue, JinjaValue)| {
                    Some(format!("{}: {}", key.python()?, value.python()?))
                };
                format!("{{{}}}", joined(self.entries().map(entry).collect())?)
            }
            _ => return None,
        })
    }

    /// It as JSON, which is also YAML. Unknown values become strings with a hole.
    pub fn json(&self, place: Span) -> TracedText {
        let mut out = TracedText::new("", place);
        self.write_json(&mut out);
        out
    }

    fn write_json(&self, out: &mut TracedText) {
        let place = out.place();
        match self {
            JinjaValue::Null => out.push_str("null"),
            JinjaValue::Bool(truth, own) => out.push(&TracedText::new(truth.to_string(), *own), None),
            JinjaValue::Integer(..) | JinjaValue::Float(..) => out.push(&self.text(place), None),
            JinjaValue::List(_) => {
                out.push_str("[");
                for (at, item) in self.listed().iter().enumerate() {
                    out.push_str(if at == 0 { "" } else { ", " });
                    item.write_json(out);
                }
                out.push_str("]");
            }
            JinjaValue::Map(_) => {
                out.push_str("{");
                for (at, (key, value)) in self.entries().enumerate() {
                    out.push_str(if at == 0 { "" } else { ", " });
                    JinjaValue::from(key.text(place).into_owned()).write_json(out);
                    out.push_str(": ");
                    value.write_json(out);
                }
                out.push_str("}");
            }
            _ => {
                let mut text = self.text(place).into_owned();
                for (sign, escape) in
                    [('\\', "\\\\"), ('"', "\\\""), ('\n', "\\n"), ('\r', "\\r"), ('\t', "\\t")]
                {
                    let signs = Vec::from_iter(text.as_str().match_indices(sign).map(|(at, _)| at..at + 1));
                    text = text.replace(&signs, escape);
                }
                out.push_str("\"");
                out.push(&text, None);
                out.push_str("\"");
            }
        }
    }
}
