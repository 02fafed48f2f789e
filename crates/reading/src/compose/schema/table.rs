//! Compose's schema and its *casts* (conversions of strings to other types), as tables, with the types and lookups for them.
//!
//! `schema.json` is compose-go's `schema/compose-spec.json` (v2.16.2, Apache-2.0) without its descriptions,
//! written by `oracle/compose/regenerate`; `casts.tsv` is maintained by hand. `build.rs` turns both into rows,
//! and fails on keywords or patterns that this module does not know. This file defines the types of the rows and
//! includes the generated tables: `NODES`, `SCHEMAS`, `PROPERTIES`, `PATTERNS`, `DEFINITIONS`, `CASTS`, `STRINGS` and `STRING_POOL`.

use std::cmp::Ordering;

use super::strings::{is_pull_policy, is_valid_name};

/// The step in a path that stands for any item of a list.
pub(super) const LIST_ITEM: &str = "[]";

/// A schema, as an index into `NODES`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Schema(u16);

/// The contents of a schema, with its references resolved. Everything is an index into a table, because
/// pointers would have to be relocated each time the program starts.
#[derive(Debug)]
pub(super) struct SchemaNode {
    /// The allowed types. An empty set allows all types.
    pub(super) types: JsonTypes,
    /// The `oneOf` alternatives, in `SCHEMAS`.
    one_of: Rows,
    /// The `allOf` parts, in `SCHEMAS`.
    all_of: Rows,
    /// The schemas of keys by name, in `PROPERTIES`, sorted by [`PooledStr::compare`].
    properties: Rows,
    /// The schemas of keys by pattern, in `PATTERNS`.
    patterns: Rows,
    /// Whether keys that the schema does not mention are rejected.
    pub(super) rejects_unknown_keys: bool,
    /// The required keys, in `STRINGS`.
    required: Rows,
    /// The schema of a list's items.
    pub(super) items: Option<Schema>,
    /// Whether the items of a list must be distinct.
    pub(super) needs_unique_items: bool,
    /// The values of `enum`, in `STRINGS`.
    enum_values: Rows,
    /// The pattern that a string must match.
    pub(super) pattern: Option<SchemaPattern>,
    /// The smallest allowed number; [`i64::MIN`] if there is no limit.
    minimum: i64,
    /// The largest allowed number; [`i64::MAX`] if there is no limit.
    maximum: i64,
}

/// A range of rows in another table, as start and exclusive end.
#[derive(Debug, Clone, Copy)]
struct Rows(u16, u16);

impl Rows {
    fn slice<T>(self, table: &'static [T]) -> &'static [T] {
        table.get(usize::from(self.0)..usize::from(self.1)).unwrap_or_default()
    }
}

/// A substring of `STRING_POOL`, such as the name of a key.
#[derive(Debug, Clone, Copy)]
struct PooledStr {
    offset: u16,
    length: u8,
}

impl PooledStr {
    fn text(self) -> &'static str {
        let from = usize::from(self.offset);
        STRING_POOL.get(from..from + usize::from(self.length)).unwrap_or_default()
    }

    /// Compares by length first, so that most comparisons need not look at the bytes.
    #[inline]
    fn compare(self, other: &str) -> Ordering {
        usize::from(self.length).cmp(&other.len()).then_with(|| self.bytes().cmp(other.as_bytes()))
    }

    /// Like [`PooledStr::text`], but skips the checks for character boundaries.
    #[inline]
    fn bytes(self) -> &'static [u8] {
        let from = usize::from(self.offset);
        STRING_POOL.as_bytes().get(from..from + usize::from(self.length)).unwrap_or_default()
    }
}

include!(concat!(env!("OUT_DIR"), "/schema.rs"));

/// Returns the schema of a service.
pub(super) fn service() -> Schema {
    SERVICE
}

/// Returns the schema with this name in `$defs`, such as `network`.
pub(super) fn definition(name: &str) -> Option<Schema> {
    find(&DEFINITIONS, name)
}

/// Looks up a name in a list that is sorted by [`PooledStr::compare`].
fn find(list: &[(PooledStr, Schema)], name: &str) -> Option<Schema> {
    let position = list.binary_search_by(|(key, _)| key.compare(name)).ok()?;
    list.get(position).map(|(_, schema)| *schema)
}

impl SchemaNode {
    /// Returns the `oneOf` alternatives. No two of them allow the same type.
    pub(super) fn one_of(&self) -> &'static [Schema] {
        self.one_of.slice(&SCHEMAS)
    }

    /// Returns the required keys.
    pub(super) fn required(&self) -> impl Iterator<Item = &'static str> {
        self.required.slice(&STRINGS).iter().map(|key| key.text())
    }

    /// Returns `true` if the schema has no `enum`, or lists `text` in it.
    pub(super) fn enum_allows(&self, text: &str) -> bool {
        let values = self.enum_values.slice(&STRINGS);
        values.is_empty() || values.iter().any(|value| value.bytes() == text.as_bytes())
    }

    /// Returns `true` if `number` is within `minimum` and `maximum`.
    #[expect(clippy::cast_precision_loss, reason = "the bounds are small numbers")]
    pub(super) fn allows_number(&self, number: f64) -> bool {
        (self.minimum == i64::MIN || number >= self.minimum as f64)
            && (self.maximum == i64::MAX || number <= self.maximum as f64)
    }

    pub(super) fn allows_any_number(&self) -> bool {
        self.minimum == i64::MIN && self.maximum == i64::MAX
    }

    pub(super) fn allows_any_text(&self) -> bool {
        self.enum_values.slice(&STRINGS).is_empty() && self.pattern.is_none()
    }
}

impl Schema {
    /// Returns the contents of the schema. An invalid index gives a schema that allows everything.
    pub(super) fn node(self) -> &'static SchemaNode {
        const NONE: Rows = Rows(0, 0);
        static ANY: SchemaNode = SchemaNode {
            types: JsonTypes(0),
            one_of: NONE,
            all_of: NONE,
            properties: NONE,
            patterns: NONE,
            rejects_unknown_keys: false,
            required: NONE,
            items: None,
            needs_unique_items: false,
            enum_values: NONE,
            pattern: None,
            minimum: i64::MIN,
            maximum: i64::MAX,
        };
        NODES.get(usize::from(self.0)).unwrap_or(&ANY)
    }

    /// Returns the schema of a key that this schema, or one in its `allOf`, lists by name.
    pub(super) fn property(self, key: &str) -> Option<Schema> {
        let node = self.node();
        let direct = find(node.properties.slice(&PROPERTIES), key);
        direct.or_else(|| node.all_of.slice(&SCHEMAS).iter().find_map(|part| part.property(key)))
    }

    /// Returns the schema of a key that is listed by name, or matches a pattern.
    pub(super) fn for_key(self, key: &str) -> Option<Schema> {
        let patterns = self.node().patterns.slice(&PATTERNS);
        self.property(key)
            .or_else(|| patterns.iter().find(|(pattern, _)| pattern.matches(key)).map(|(_, schema)| *schema))
    }

    pub(super) fn allows_type(self, json_type: JsonType) -> bool {
        let mut types = self.node().types.iter().peekable();
        types.peek().is_none() || types.any(|allowed| json_type.satisfies(allowed))
    }
}

/// The type of a value, as JSON Schema sees it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum JsonType {
    Null,
    Boolean,
    Integer,
    Number,
    String,
    Object,
    Array,
    /// A template, or a string with an unknown part.
    Unknown,
}

impl JsonType {
    /// Returns what messages call a value of this type, or `None` if they never ask for one.
    pub(super) fn noun(self) -> Option<&'static str> {
        match self {
            JsonType::Object => Some("mapping"),
            JsonType::Array => Some("list"),
            JsonType::Boolean => Some("boolean"),
            JsonType::Integer => Some("whole number"),
            JsonType::Number => Some("number"),
            JsonType::String => Some("string"),
            JsonType::Null | JsonType::Unknown => None,
        }
    }

    /// Returns `true` if a value of this type is accepted where the schema asks for `allowed`.
    fn satisfies(self, allowed: JsonType) -> bool {
        self == allowed
            || self == JsonType::Unknown
            || (self == JsonType::Integer && allowed == JsonType::Number)
    }
}

/// A set of types, with one bit for each.
#[derive(Debug, Clone, Copy)]
pub(super) struct JsonTypes(u8);

impl JsonTypes {
    pub(super) fn iter(self) -> impl Iterator<Item = JsonType> {
        use JsonType::{Array, Boolean, Integer, Null, Number, Object, String};
        let all = [Null, Boolean, Integer, Number, String, Object, Array];
        all.into_iter().filter(move |json_type| self.0 & (1 << *json_type as u8) != 0)
    }
}

/// The patterns for strings that occur in the schema.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum SchemaPattern {
    /// `^x-`
    Extension,
    /// `.+`
    NotEmpty,
    /// `^[a-z]+$`
    Lowercase,
    /// `^[a-zA-Z0-9._-]+$`
    Name,
    /// See [`is_pull_policy`].
    PullPolicy,
    /// The pattern of `container_name`. It matches anything here, because the `service` module checks it.
    ContainerName,
}

impl SchemaPattern {
    pub(super) fn matches(self, text: &str) -> bool {
        match self {
            SchemaPattern::Extension => text.starts_with("x-"),
            SchemaPattern::NotEmpty => !text.is_empty(),
            SchemaPattern::Lowercase => !text.is_empty() && text.bytes().all(|b| b.is_ascii_lowercase()),
            SchemaPattern::Name => is_valid_name(text),
            SchemaPattern::PullPolicy => is_pull_policy(text),
            SchemaPattern::ContainerName => true,
        }
    }
}

/// The type to which Compose converts a value. `casts.tsv` refers to the variants by name.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum CastTarget {
    Bool,
    Int,
    Float,
    /// A string that is a duration, such as `10s`.
    Duration,
    /// A string that is a size, such as `512m`.
    Bytes,
    /// A number that is not negative.
    Count,
    /// A string that is a file mode in octal digits, such as `0440`.
    Mode,
    /// A non-negative whole number in Go's notation, which may have a base prefix.
    Umask,
    /// `all`, or a whole number.
    Devices,
    /// A whole number, or a string that contains one. `1.0` is rejected.
    Limit,
    /// A whole number. Strings and `1.0` are rejected.
    Whole,
    /// A number that is not negative. Strings are rejected.
    Weight,
    /// Only a string.
    Text,
    /// A non-empty string.
    NotEmpty,
    /// A string or a whole number.
    TextOrWhole,
    /// A host with its address: `name=address` or `name:address`.
    Host,
}

/// When a string is converted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum CastTime {
    /// In each file, when variables are replaced.
    AtOnce,
    /// At the very end, after later files are merged (`types/`).
    Late,
}

/// One kind of string that is converted: a row of `casts.tsv`.
#[derive(Debug)]
pub(super) struct CastRow {
    field: PooledStr,
    /// The pattern for the path below the field, in `STRINGS`.
    path_below_field: Rows,
    pub(super) cast: CastTarget,
    pub(super) time: CastTime,
}

impl CastRow {
    /// Returns `true` if the row applies to a path, which is given without the name of its field.
    pub(super) fn applies_to(&self, below_field: &[&str]) -> bool {
        let patterns = self.path_below_field.slice(&STRINGS);
        patterns.len() == below_field.len()
            && patterns.iter().zip(below_field).all(|(pattern, step)| step_matches(pattern.text(), step))
    }
}

/// Returns the rows for a field and for the values in it.
pub(super) fn casts_in_field(field: &str) -> &'static [CastRow] {
    let start = CASTS.partition_point(|row| row.field.compare(field).is_lt());
    let rest = CASTS.get(start..).unwrap_or_default();
    let count = rest.iter().take_while(|row| row.field.compare(field).is_eq()).count();
    rest.get(..count).unwrap_or_default()
}

/// Returns `true` if one step of a path pattern matches `step`. The pattern `*` matches any key, but no list item.
pub(super) fn step_matches(pattern: &str, step: &str) -> bool {
    pattern == step || (pattern == "*" && step != LIST_ITEM)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_field_of_a_service_is_in_the_schema() {
        let service = definition("service").unwrap();
        for name in crate::compose::field::OTHER_FIELDS {
            assert!(service.property(name).is_some(), "{name}");
        }
    }

    #[test]
    fn tables_are_sorted() {
        let is_sorted = |strings: &mut dyn Iterator<Item = PooledStr>| {
            strings.is_sorted_by(|a, b| a.compare(b.text()).is_le())
        };
        assert!(is_sorted(&mut CASTS.iter().map(|c| c.field)));
        assert!(is_sorted(&mut DEFINITIONS.iter().map(|d| d.0)));
        assert!(NODES.iter().all(|n| is_sorted(&mut n.properties.slice(&PROPERTIES).iter().map(|p| p.0))));
    }
}
