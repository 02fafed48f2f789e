//! Compose's schema and its conversions of strings, as tables.
//!
//! `schema.json` is compose-go's `schema/compose-spec.json` (v2.16.2, Apache-2.0) without its descriptions,
//! written by `oracle/compose/regenerate`; `casts.tsv` is maintained by hand. `build.rs` turns both into rows,
//! and fails on words or patterns that this module does not know. The module above uses the tables to check
//! values.

use std::cmp::Ordering;

use super::units::is_pull_policy;

/// A schema: a row of the table.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Schema(u16);

/// The contents of a schema, with its references resolved. Everything is an index into a table, because
/// pointers would have to be relocated each time the program starts.
#[derive(Debug)]
pub(super) struct SchemaNode {
    /// The allowed types; none if all are allowed.
    pub(super) types: JsonTypes,
    one_of: Rows,
    all_of: Rows,
    /// Sorted by [`Word::compare`].
    properties: Rows,
    patterns: Rows,
    /// Other keys are not allowed.
    pub(super) closed: bool,
    required: Rows,
    /// The schema of a list's items.
    pub(super) items: Option<Schema>,
    /// The items of a list must differ.
    pub(super) unique: bool,
    words: Rows,
    /// The pattern that a string must match.
    pub(super) pattern: Option<SchemaPattern>,
    /// The smallest allowed number; [`i64::MIN`] if there is no limit.
    minimum: i64,
    /// The largest allowed number; [`i64::MAX`] if there is no limit.
    maximum: i64,
}

/// A range of rows in another table: the first, and the one after the last.
#[derive(Debug, Clone, Copy)]
struct Rows(u16, u16);

impl Rows {
    fn of<T>(self, all: &'static [T]) -> &'static [T] {
        all.get(usize::from(self.0)..usize::from(self.1)).unwrap_or_default()
    }
}

/// A piece of `NAMES`: where it starts, and its length.
#[derive(Debug, Clone, Copy)]
struct Word(u16, u8);

impl Word {
    fn text(self) -> &'static str {
        let from = usize::from(self.0);
        NAMES.get(from..from + usize::from(self.1)).unwrap_or_default()
    }

    /// The order of names: shorter ones first, which makes lookups quick.
    #[inline]
    fn compare(self, other: &str) -> Ordering {
        usize::from(self.1).cmp(&other.len()).then_with(|| self.bytes().cmp(other.as_bytes()))
    }

    /// As bytes, because comparing does not need character boundaries.
    #[inline]
    fn bytes(self) -> &'static [u8] {
        let from = usize::from(self.0);
        NAMES.as_bytes().get(from..from + usize::from(self.1)).unwrap_or_default()
    }
}

include!(concat!(env!("OUT_DIR"), "/schema.rs"));

/// The schema of a service.
pub(super) fn service() -> Schema {
    SERVICE
}

/// The schema of a service, a network or another kind of item.
pub(super) fn definition(name: &str) -> Option<Schema> {
    find(&DEFINITIONS, name)
}

/// The schema for a name in a list that is sorted by [`Word::compare`].
fn find(list: &[(Word, Schema)], name: &str) -> Option<Schema> {
    let at = list.binary_search_by(|(known, _)| known.compare(name)).ok()?;
    list.get(at).map(|found| found.1)
}

impl SchemaNode {
    /// `oneOf`. No type is allowed by two of them.
    pub(super) fn one_of(&self) -> &'static [Schema] {
        self.one_of.of(&SCHEMAS)
    }

    /// The required keys.
    pub(super) fn required(&self) -> impl Iterator<Item = &'static str> {
        self.required.of(&WORDS).iter().map(|word| word.text())
    }

    /// `enum`: is the string allowed?
    pub(super) fn has_word(&self, text: &str) -> bool {
        let words = self.words.of(&WORDS);
        words.is_empty() || words.iter().any(|word| word.bytes() == text.as_bytes())
    }

    /// Is the number allowed?
    #[expect(clippy::cast_precision_loss, reason = "the bounds are small numbers")]
    pub(super) fn has_number(&self, n: f64) -> bool {
        (self.minimum == i64::MIN || n >= self.minimum as f64)
            && (self.maximum == i64::MAX || n <= self.maximum as f64)
    }

    /// True if any number is allowed.
    pub(super) fn takes_any_number(&self) -> bool {
        self.minimum == i64::MIN && self.maximum == i64::MAX
    }

    /// True if any string is allowed.
    pub(super) fn takes_any_text(&self) -> bool {
        self.words.of(&WORDS).is_empty() && self.pattern.is_none()
    }
}

impl Schema {
    /// Its contents.
    pub(super) fn node(self) -> &'static SchemaNode {
        const NONE: Rows = Rows(0, 0);
        static ANY: SchemaNode = SchemaNode {
            types: JsonTypes(0),
            one_of: NONE,
            all_of: NONE,
            properties: NONE,
            patterns: NONE,
            closed: false,
            required: NONE,
            items: None,
            unique: false,
            words: NONE,
            pattern: None,
            minimum: i64::MIN,
            maximum: i64::MAX,
        };
        NODES.get(usize::from(self.0)).unwrap_or(&ANY)
    }

    /// The schema of a key, by name.
    pub(super) fn property(self, key: &str) -> Option<Schema> {
        let node = self.node();
        let own = find(node.properties.of(&PROPERTIES), key);
        own.or_else(|| node.all_of.of(&SCHEMAS).iter().find_map(|s| s.property(key)))
    }

    /// The schema of a key, by name or pattern.
    pub(super) fn entry(self, key: &str) -> Option<Schema> {
        let patterns = self.node().patterns.of(&PATTERNS);
        self.property(key).or_else(|| patterns.iter().find(|p| p.0.fits(key)).map(|p| p.1))
    }

    /// Are values of that type allowed?
    pub(super) fn admits(self, kind: JsonType) -> bool {
        let mut types = self.node().types.all().peekable();
        types.peek().is_none() || types.any(|t| kind.is(t))
    }
}

/// The types of JSON, and unknown ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum JsonType {
    Null,
    Boolean,
    Integer,
    Number,
    String,
    Object,
    Array,
    /// A template, or a string with a hole.
    Unknown,
}

/// A set of types, with one bit for each.
#[derive(Debug, Clone, Copy)]
pub(super) struct JsonTypes(u8);

impl JsonTypes {
    /// Each type in the set.
    pub(super) fn all(self) -> impl Iterator<Item = JsonType> {
        use JsonType::{Array, Boolean, Integer, Null, Number, Object, String};
        let all = [Null, Boolean, Integer, Number, String, Object, Array];
        all.into_iter().filter(move |t| self.0 & 1 << *t as u8 != 0)
    }
}

impl JsonType {
    fn is(self, admitted: JsonType) -> bool {
        self == admitted
            || self == JsonType::Unknown
            || self == JsonType::Integer && admitted == JsonType::Number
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
    /// The pattern of `container_name`, which `service` only checks in the last layer, not here.
    ContainerName,
}

impl SchemaPattern {
    /// Does `text` match the pattern?
    pub(super) fn fits(self, text: &str) -> bool {
        let all = |fine: fn(u8) -> bool| !text.is_empty() && text.bytes().all(fine);
        match self {
            SchemaPattern::Extension => text.starts_with("x-"),
            SchemaPattern::NotEmpty => !text.is_empty(),
            SchemaPattern::Lowercase => all(|b| b.is_ascii_lowercase()),
            SchemaPattern::Name => all(|b| b.is_ascii_alphanumeric() || b"._-".contains(&b)),
            SchemaPattern::PullPolicy => is_pull_policy(text),
            SchemaPattern::ContainerName => true,
        }
    }
}

/// The types to which Compose converts strings.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum CastTarget {
    Bool,
    Int,
    Float,
    /// It stays a string, but must be a duration.
    Duration,
    /// It stays a string, but must be a size.
    Bytes,
    /// A number that is not negative.
    Count,
    /// It stays a string, but must be a file mode in octal digits.
    Mode,
    /// A non-negative whole number in Go's notation, which may have a base prefix.
    Umask,
    /// `all`, or a whole number.
    Devices,
    /// A whole number; `1.0` is not one.
    Limit,
    /// The same, but not a string.
    Whole,
    /// A non-negative number; not a string.
    Weight,
    /// Only a string.
    Text,
    /// A non-empty string.
    NotEmpty,
    /// A string or a whole number.
    Word,
    /// `name=address`, or with a `:`.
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
    field: Word,
    below: Rows,
    pub(super) cast: CastTarget,
    pub(super) moment: CastTime,
}

impl CastRow {
    /// Does the row apply to this path below the field? `*` is any key, but not an item of a list.
    pub(super) fn fits(&self, below: &[&str]) -> bool {
        let way = self.below.of(&WORDS);
        way.len() == below.len() && way.iter().zip(below).all(|(part, at)| fits(part.text(), at))
    }
}

/// The conversions in a field and below it.
pub(super) fn casts_of(field: &str) -> &'static [CastRow] {
    let from = CASTS.partition_point(|row| row.field.compare(field).is_lt());
    let own = CASTS.get(from..).unwrap_or_default();
    own.get(..own.iter().take_while(|row| row.field.compare(field).is_eq()).count()).unwrap_or_default()
}

/// Where dates become strings, unlike everywhere else: paths that start with a field's name, with `*` for any
/// key and `[]` for items of lists.
const DATES: &str = "\
    annotations.* \
    annotations.[] \
    blkio_config.device_read_bps.[].rate \
    blkio_config.device_read_iops.[].rate \
    blkio_config.device_write_bps.[].rate \
    blkio_config.device_write_iops.[].rate \
    build.args.* \
    build.extra_hosts.[] \
    build.extra_hosts.*.[] \
    build.labels.* \
    build.provenance \
    build.sbom \
    build.shm_size \
    build.ssh.* \
    command \
    deploy.labels.* \
    deploy.resources.limits.memory \
    deploy.resources.reservations.devices.[].options.* \
    deploy.resources.reservations.devices.[].options.[] \
    deploy.resources.reservations.memory \
    develop.watch.[].exec.command \
    develop.watch.[].exec.environment.* \
    develop.watch.[].exec.environment.[] \
    driver_opts.* \
    entrypoint \
    env_file.[] \
    environment.* \
    environment.[] \
    external.* \
    extra_hosts.[] \
    extra_hosts.*.[] \
    gpus.[].options.* \
    gpus.[].options.[] \
    ipam.config.[].aux_addresses.* \
    ipam.options.* \
    labels.* \
    labels.[] \
    logging.options.* \
    mem_limit \
    mem_reservation \
    mem_swappiness \
    memswap_limit \
    networks.*.driver_opts.* \
    shm_size \
    sysctls.* \
    volumes.[].volume.labels.* \
";

/// Does a date at this path become a string? Hooks have the same fields as an `exec`.
pub(super) fn takes_dates(way: &[&str]) -> bool {
    let is_hook = |at: &[&str]| matches!(at, ["[]", "command"] | ["[]", "environment", _]);
    let fits = |known: &str| {
        let parts = known.split('.');
        parts.clone().count() == way.len() && parts.zip(way).all(|(part, at)| fits(part, at))
    };
    match way {
        [] => true,
        ["post_start" | "pre_stop", below @ ..] => is_hook(below),
        ["provider", "options", ..] => true,
        _ => way.iter().any(|part| part.starts_with("x-")) || DATES.split(' ').any(fits),
    }
}

/// Does a part of a path match this key, with `*` for any key?
fn fits(part: &str, at: &str) -> bool {
    part == at || part == "*" && at != "[]"
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_field_of_a_service_is_in_the_schema() {
        let service = definition("service").unwrap();
        for name in super::super::super::field::OTHER_FIELDS {
            assert!(service.property(name).is_some(), "{name}");
        }
    }

    #[test]
    fn tables_are_sorted() {
        let is_sorted =
            |words: &mut dyn Iterator<Item = Word>| words.is_sorted_by(|a, b| a.compare(b.text()).is_le());
        assert!(is_sorted(&mut CASTS.iter().map(|c| c.field)));
        assert!(is_sorted(&mut DEFINITIONS.iter().map(|d| d.0)));
        assert!(NODES.iter().all(|n| is_sorted(&mut n.properties.of(&PROPERTIES).iter().map(|p| p.0))));
    }
}
