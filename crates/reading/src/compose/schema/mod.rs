//! The form of values: what Compose's schema allows in a field, and how Compose decodes strings there.
//!
//! Before Compose checks a value against the schema, it converts certain strings (`loader/interpolate.go`);
//! some strings must also be a duration or a size (`types/duration.go`, `types/bytes.go`). Compose validates
//! the merged files, whereas this code sees one layer at a time, so the caller says when another layer may
//! complete a mapping. References between resources are checked in `consistency`.

mod table;
mod units;

use super::scalar;
use super::values::InterpolatedFile;
use crate::duration;
use crate::hash::HashSet;
use crate::size;
use crate::yaml::{MappingEntry, NodeId, ScalarType, YamlKind};
use smallvec::{SmallVec, smallvec};
use table::{CastRow, CastTarget, CastTime, JsonType, Schema, casts_of, definition, service, takes_dates};

pub(super) use units::{is_host_name, is_name};

/// Where something is wrong, and what.
pub(super) type SchemaViolation = (NodeId, String);

/// What is wrong with the value of a service's field.
/// `said_elsewhere`: another layer has a key at a path, and so completes the mapping there.
/// `said_later`: a later layer has a value at that path and overrides this one, or overrides that entry of a
/// list.
/// `skip`: entries that others override.
/// `is_over`: an earlier layer has a value at that path, so duplicates in a list there are dropped
/// (`override/merge.go`, `appendWithoutDuplicates`).
pub(super) fn field(
    values: &InterpolatedFile,
    name: &str,
    node: NodeId,
    said_elsewhere: &dyn Fn(&[&str], &str) -> bool,
    said_later: &dyn Fn(&[&str], Option<NodeId>) -> bool,
    skip: Option<&HashSet<NodeId>>,
    is_over: &dyn Fn(&[&str]) -> bool,
) -> Option<SchemaViolation> {
    let schema = service().property(name)?;
    let path = smallvec![name];
    Check {
        values,
        of: "service",
        said_elsewhere,
        until: CastTime::Late,
        said_later,
        skip,
        is_over,
        entry: None,
        path,
        casts: casts_of(name),
    }
    .node(schema, node)
    .err()
}

/// A string in a field that Compose must convert to a number or boolean at once, but cannot.
pub(super) fn cast_fault(values: &InterpolatedFile, name: &str, node: NodeId) -> Option<SchemaViolation> {
    let casts = casts_of(name);
    if casts.iter().all(|row| row.moment == CastTime::Late) {
        return None;
    }
    let (path, until, said_later) = (smallvec![name], CastTime::AtOnce, &|_: &[&str], _| false);
    let mut check = Check {
        values,
        of: "service",
        said_elsewhere: &|_, _| true,
        until,
        said_later,
        skip: None,
        is_over: &|_| false,
        entry: None,
        path,
        casts,
    };
    check.casts(node).err()
}

/// What is wrong with an item of a top-level section, such as a `network`. `is_over`: an earlier layer has a
/// value at that path; `is_last`: no later layer overrides anything.
pub(super) fn resource(
    values: &InterpolatedFile,
    kind: &str,
    node: NodeId,
    is_over: &dyn Fn(&[&str]) -> bool,
    is_last: bool,
) -> Option<SchemaViolation> {
    let schema = definition(kind)?;
    let said_elsewhere = |path: &[&str], key: &str| {
        let path: SmallVec<[&str; 8]> = path.iter().copied().chain([key]).collect();
        is_over(&path)
    };
    let (path, said_elsewhere) = (SmallVec::new(), &said_elsewhere);
    let (until, said_later) = (CastTime::Late, &|_: &[&str], _| !is_last);
    let (skip, entry, casts) = (None, None, Default::default());
    let of = kind;
    Check { values, of, said_elsewhere, until, said_later, skip, is_over, entry, path, casts }
        .node(schema, node)
        .err()
}

/// A string in such an item that Compose must convert to a boolean at once, but cannot. In an extended file,
/// nothing else is checked.
pub(super) fn resource_cast_fault(values: &InterpolatedFile, node: NodeId) -> Option<SchemaViolation> {
    let said_later = &|_: &[&str], _| true;
    values.tree().entries(node).iter().find_map(|entry| {
        let key = values.tree().str(entry.key)?;
        let mut check = Check {
            values,
            of: "resource",
            said_elsewhere: &|_, _| true,
            until: CastTime::AtOnce,
            said_later,
            skip: None,
            is_over: &|_| false,
            entry: None,
            path: smallvec![key],
            casts: casts_of(key),
        };
        if check.casts.is_empty() { None } else { check.casts(entry.value).err() }
    })
}

/// What is wrong with an entry of `include`: its paths must be strings (`loader/include.go`,
/// `loadIncludeConfig`).
pub(super) fn include(values: &InterpolatedFile, item: NodeId) -> Option<SchemaViolation> {
    let tree = values.tree();
    if tree.is_sequence(item) {
        return Some((item, "an entry of `include` is neither a string nor a mapping".to_owned()));
    }
    ["path", "env_file"].into_iter().find_map(|key| {
        let node = tree.get(item, key)?.value;
        let fine = |n: &NodeId| {
            matches!(values.plain(*n), Some(ScalarType::String | ScalarType::Null)) || values.is_template(*n)
        };
        let items = if tree.is_sequence(node) { tree.items(node) } else { &[node] };
        let wrong = items.iter().find(|n| !fine(n))?;
        Some((*wrong, format!("`{key}` is not a string")))
    })
}

struct Check<'v> {
    values: &'v InterpolatedFile,
    /// What the value belongs to: a service or another kind of item.
    of: &'v str,
    said_elsewhere: &'v dyn Fn(&[&str], &str) -> bool,
    /// Strings that Compose converts up to this moment are checked.
    until: CastTime,
    said_later: &'v dyn Fn(&[&str], Option<NodeId>) -> bool,
    /// Entries that others override.
    skip: Option<&'v HashSet<NodeId>>,
    is_over: &'v dyn Fn(&[&str]) -> bool,
    /// The entry of the field's list that contains the value.
    entry: Option<NodeId>,
    /// The path to the value, starting with the field's name.
    path: SmallVec<[&'v str; 8]>,
    /// The conversions in the field that the path starts with.
    casts: &'static [CastRow],
}

impl Check<'_> {
    fn name(&self) -> String {
        self.path.join(".").replace(".[]", "[]")
    }

    fn cast(&self) -> Option<CastTarget> {
        let (field, below) = self.path.split_first()?;
        // Unlike those of a network, they are not converted to strings.
        if (self.of, *field, below.len()) == ("secret", "driver_opts", 1) {
            return self.counts_at_the_end().then_some(CastTarget::Word);
        }
        // In a service, they are checked where they are read.
        if (self.of, *field, below) == ("hook", "extra_hosts", ["[]"].as_slice()) {
            return self.counts_at_the_end().then_some(CastTarget::Host);
        }
        let row = self.casts.iter().find(|row| row.fits(below))?;
        (row.moment == CastTime::AtOnce || self.counts_at_the_end()).then_some(row.cast)
    }

    /// True if the value is checked in its final state, and no later layer overrides it.
    fn counts_at_the_end(&self) -> bool {
        let said_later = |way: &[&str], entry| (self.said_later)(way, entry);
        let joined = || self.path.split_last().map(|(_, before)| before).filter(|way| self.is_joined(way));
        self.until == CastTime::Late
            && !said_later(&self.path, self.entry)
            && joined().is_none_or(|way| !said_later(way, None))
    }

    /// The type of a value after conversion.
    fn type_of(&self, node: NodeId) -> Result<JsonType, SchemaViolation> {
        let values = self.values;
        if values.is_template(node) {
            return Ok(JsonType::Unknown);
        }
        let Some(plain) = values.plain(node) else {
            let tree = values.tree();
            let kind = tree.resolve(node).map(|id| tree.kind(id));
            return Ok(match kind {
                Some(YamlKind::Mapping(_)) => JsonType::Object,
                Some(YamlKind::Sequence(_)) => JsonType::Array,
                _ => JsonType::Unknown,
            });
        };
        let cast = self.cast();
        let text = || values.text(node).filter(|t| !t.slice().has_hole());
        let refuse = |what: &str| Err((node, format!("`{}` is {what}", self.name())));
        Ok(match plain {
            ScalarType::Null if cast == Some(CastTarget::Text) => return refuse("not a string"),
            ScalarType::Null => JsonType::Null,
            ScalarType::Bool if cast == Some(CastTarget::Text) => return refuse("not a string"),
            ScalarType::Bool => JsonType::Boolean,
            ScalarType::Integer => {
                let fits = || {
                    text().is_none_or(|t| scalar::int(t.as_str()).is_some_and(|n| i64::try_from(n).is_ok()))
                };
                // A number is not converted before the end.
                match cast {
                    Some(CastTarget::Count | CastTarget::Weight)
                        if self.counts_at_the_end()
                            && text().is_some_and(|t| t.as_str().starts_with('-')) =>
                    {
                        return refuse("negative");
                    }
                    Some(CastTarget::Limit | CastTarget::Whole | CastTarget::Word | CastTarget::Devices)
                        if !fits() =>
                    {
                        return refuse("too large");
                    }
                    Some(CastTarget::Text) => return refuse("not a string"),
                    _ => JsonType::Integer,
                }
            }
            ScalarType::Float
                if matches!(
                    cast,
                    Some(
                        CastTarget::Limit
                            | CastTarget::Whole
                            | CastTarget::Word
                            | CastTarget::Text
                            | CastTarget::Devices
                    )
                ) =>
            {
                return refuse("not a whole number");
            }
            ScalarType::Float => {
                let whole =
                    text().and_then(|t| t.as_str().parse::<f64>().ok()).is_some_and(|f| f.fract() == 0.0);
                if whole { JsonType::Integer } else { JsonType::Number }
            }
            // The schema accepts a date as a string, but the decoder does not.
            ScalarType::Timestamp if self.counts_at_the_end() && !takes_dates(&self.path) => {
                return refuse("a date, not a string; put it in quotes");
            }
            ScalarType::Timestamp | ScalarType::Merge => JsonType::String,
            ScalarType::String => {
                if cast.is_none() && values.is_fixed(node) {
                    return Ok(JsonType::String);
                }
                let Some(text) = text() else { return Ok(JsonType::Unknown) };
                let text = text.as_str();
                let wrong = |what: &str| Err((node, format!("`{}` is {what}: `{text}`", self.name())));
                match cast {
                    None => JsonType::String,
                    Some(CastTarget::Bool) if scalar::boolean(text).is_some() => JsonType::Boolean,
                    Some(CastTarget::Bool) => return wrong("not a boolean"),
                    Some(CastTarget::Int | CastTarget::Count | CastTarget::Limit) => match scalar::atoi(text)
                    {
                        Some(n) if n < 0 && cast == Some(CastTarget::Count) && self.counts_at_the_end() => {
                            return wrong("negative");
                        }
                        Some(_) => JsonType::Integer,
                        None => return wrong("not a whole number"),
                    },
                    Some(CastTarget::Umask)
                        if scalar::int(text).is_some_and(|n| u32::try_from(n).is_ok()) =>
                    {
                        JsonType::Integer
                    }
                    Some(CastTarget::Devices) if text == "all" || scalar::atoi(text).is_some() => {
                        JsonType::String
                    }
                    Some(CastTarget::Devices) => return wrong("neither a whole number nor `all`"),
                    Some(CastTarget::Umask | CastTarget::Whole | CastTarget::Weight) => {
                        return wrong("not a whole number");
                    }
                    Some(CastTarget::Host) if !units::is_host(text) => {
                        return wrong("not a host name with an address");
                    }
                    Some(CastTarget::NotEmpty) if text.is_empty() => return refuse("empty"),
                    Some(CastTarget::Text | CastTarget::NotEmpty | CastTarget::Word | CastTarget::Host) => {
                        JsonType::String
                    }
                    Some(CastTarget::Float) => match text.parse::<f64>() {
                        Ok(number) if number.fract() == 0.0 => JsonType::Integer,
                        Ok(_) => JsonType::Number,
                        Err(_) => return wrong("not a number"),
                    },
                    Some(CastTarget::Duration) if duration::seconds(text).is_some() => JsonType::String,
                    Some(CastTarget::Duration) => return wrong("not a duration such as `10s`"),
                    Some(CastTarget::Mode) if i64::from_str_radix(text, 8).is_ok() => JsonType::String,
                    Some(CastTarget::Mode) => return wrong("not a file mode such as `0440`"),
                    Some(CastTarget::Bytes) if size::docker(text).is_some() => JsonType::String,
                    Some(CastTarget::Bytes) => return wrong("not a size such as `512m`"),
                }
            }
        })
    }

    /// Checks all strings below a node that Compose converts at once.
    fn casts(&mut self, node: NodeId) -> Result<(), SchemaViolation> {
        let values = self.values;
        let tree = values.tree();
        match tree.resolve(node).map(|id| tree.kind(id)) {
            Some(YamlKind::Mapping(_)) => {
                for entry in tree.entries(node) {
                    self.path.push(tree.str(entry.key).unwrap_or(""));
                    self.casts(entry.value)?;
                    self.path.pop();
                }
            }
            Some(YamlKind::Sequence(items)) => {
                self.path.push("[]");
                for item in items {
                    self.casts(*item)?;
                }
                self.path.pop();
            }
            _ => {
                self.type_of(node)?;
            }
        }
        Ok(())
    }

    fn node(&mut self, schema: Schema, node: NodeId) -> Result<(), SchemaViolation> {
        if self.is_made_list() {
            let is_text = |n: &&NodeId| {
                matches!(self.values.plain(**n), Some(ScalarType::String)) || self.values.is_template(**n)
            };
            let odd = self.values.tree().items(node).iter().find(|n| !is_text(n));
            return odd
                .map_or(Ok(()), |n| Err((*n, format!("an entry of `{}` is not a string", self.name()))));
        }

        let kind = self.type_of(node)?;
        // Null has no effect over another value, or below one in a service that is extended
        // (`override/merge.go`, `MergeYaml`).
        let is_nothing = || {
            // Whole fields are handled elsewhere, and a `test` is not merged with another one.
            let is_whole = matches!(self.of, "hook")
                || self.of == "service" && self.path.len() < 2
                || matches!(self.path.as_slice(), ["healthcheck", "test"]);
            if kind != JsonType::Null || is_whole || self.path.contains(&"[]") {
                return false;
            }
            self.path.split_last().is_some_and(|(last, before)| (self.said_elsewhere)(before, last))
        };
        if kind == JsonType::Unknown || is_nothing() {
            return Ok(());
        }

        let choices = schema.node().one_of();
        if choices.is_empty() {
            return self.typed(schema, node, kind);
        }
        match choices.iter().find(|s| s.admits(kind)) {
            Some(choice) => self.typed(*choice, node, kind),
            None => Err(self.mistyped(node, choices.iter().flat_map(|s| s.node().types.all()))),
        }
    }

    fn mistyped(&self, node: NodeId, types: impl Iterator<Item = JsonType>) -> SchemaViolation {
        let word = |t: JsonType| {
            Some(match t {
                JsonType::Object => "mapping",
                JsonType::Array => "list",
                JsonType::Boolean => "boolean",
                JsonType::Integer => "whole number",
                JsonType::Number => "number",
                JsonType::String => "string",
                JsonType::Null | JsonType::Unknown => return None,
            })
        };
        let words: Vec<&str> = types.filter_map(word).collect();
        let name = self.name();
        (
            node,
            match words.as_slice() {
                [] => format!("`{name}` must have no value"),
                [one] => format!("`{name}` is not a {one}"),
                [first @ .., last] => format!("`{name}` is neither a {} nor a {last}", first.join(", a ")),
            },
        )
    }

    fn typed(&mut self, schema: Schema, node: NodeId, kind: JsonType) -> Result<(), SchemaViolation> {
        if !schema.admits(kind) {
            return Err(self.mistyped(node, schema.node().types.all()));
        }
        match kind {
            JsonType::Object => self.mapping(schema, node),
            JsonType::Array => self.sequence(schema, node),
            _ => self.scalar(schema, node, kind),
        }
    }

    fn scalar(&self, schema: Schema, node: NodeId, kind: JsonType) -> Result<(), SchemaViolation> {
        let schema = schema.node();
        if schema.takes_any_text() && (kind == JsonType::String || schema.takes_any_number()) {
            return Ok(());
        }
        let Some(text) = self.values.text(node) else { return Ok(()) };
        let text = text.as_str();
        let wrong = || Err((node, format!("`{}` cannot be `{text}`", self.name())));
        if !schema.has_word(text) {
            return wrong();
        }
        if kind == JsonType::String && schema.pattern.is_some_and(|p| !p.fits(text)) {
            return wrong();
        }
        if matches!(kind, JsonType::Integer | JsonType::Number)
            && let Ok(n) = text.parse::<f64>()
            && !schema.has_number(n)
        {
            return wrong();
        }
        Ok(())
    }

    fn mapping(&mut self, schema: Schema, node: NodeId) -> Result<(), SchemaViolation> {
        let values = self.values;
        let tree = values.tree();
        let entries = tree.entries(node);
        for entry in &entries {
            let Some(key) = tree.str(entry.key) else { continue };
            let key = self.new_name(key, &entries);
            let Some(inner) = schema.entry(key) else {
                if schema.node().closed {
                    let name = self.name();
                    let what = if name.is_empty() { "this".to_owned() } else { format!("`{name}`") };
                    return Err((entry.key, format!("{what} has no `{key}`")));
                }
                // Compose converts strings before it checks the schema, even those that the schema does not
                // mention.
                let until = std::mem::replace(&mut self.until, CastTime::AtOnce);
                self.path.push(key);
                self.casts(entry.value)?;
                self.path.pop();
                self.until = until;
                continue;
            };
            if self.path.is_empty() {
                self.casts = casts_of(key);
            }
            self.path.push(key);
            self.node(inner, entry.value)?;
            self.path.pop();
        }
        let has = |key: &str| entries.iter().any(|e| tree.str(e.key) == Some(key));
        if has("count")
            && has("device_ids")
            && self.counts_at_the_end()
            && matches!(
                self.path.as_slice(),
                ["gpus", "[]"] | ["deploy", "resources", "reservations", "devices", "[]"]
            )
        {
            return Err((node, format!("`{}` has both `count` and `device_ids`", self.name())));
        }
        // Items of lists are never merged.
        let elsewhere = |key: &str| !self.path.contains(&"[]") && (self.said_elsewhere)(&self.path, key);
        match schema.node().required().find(|key| !has(key) && !elsewhere(key)) {
            Some(key) => Err((node, format!("`{}` needs `{key}`", self.name()))),
            None => Ok(()),
        }
    }

    fn sequence(&mut self, schema: Schema, node: NodeId) -> Result<(), SchemaViolation> {
        let (values, schema) = (self.values, schema.node());
        let is_many = values.tree().items(node).len() > 1;
        let mut seen = (is_many && schema.unique && !self.is_made_unique()).then(HashSet::default);
        // The library treats a number as equal to an earlier string with the same digits, except in a long
        // list, where it compares hashes first (jsonschema v6 `util.go`, `duplicates`).
        let is_short = values.tree().items(node).len() <= 20;
        let mut numbers: Vec<f64> = Vec::new();

        self.path.push("[]");
        for item in values.tree().items(node) {
            if self.path.len() == 2 {
                self.entry = Some(*item);
            }
            if let Some(inner) = schema.items
                && !self.skip.is_some_and(|s| s.contains(item))
            {
                match self.path.as_slice() {
                    ["pre_start", "[]"] => self.hook(inner, *item)?,
                    _ => self.node(inner, *item)?,
                }
            }

            if let Some(seen) = &mut seen
                && let Some(text) = values.text(*item).filter(|t| !t.slice().has_hole())
            {
                let is_string = values.plain(*item) == Some(ScalarType::String);
                let number = if is_short { units::number(text.as_str()) } else { None };
                let is_new = seen.insert((is_string, text.as_str().to_owned()));
                if !is_new && self.path.split_last().is_some_and(|(_, list)| (self.is_over)(list)) {
                    continue;
                }
                let is_known = !is_string && number.is_some_and(|n| numbers.contains(&n));
                if is_known || !is_new {
                    self.path.pop();
                    return Err((*item, format!("`{text}` is repeated in `{}`", self.name())));
                }
                numbers.extend(number);
            }
        }

        self.path.pop();
        if self.path.len() == 1 {
            self.entry = None;
        }
        Ok(())
    }

    /// A container that runs before the service's own; it has the same fields as a service.
    fn hook(&mut self, schema: Schema, item: NodeId) -> Result<(), SchemaViolation> {
        let path = std::mem::take(&mut self.path);
        let casts = std::mem::take(&mut self.casts);
        let of = std::mem::replace(&mut self.of, "hook");
        let found = self.node(schema, item);
        (self.path, self.casts, self.of) = (path, casts, of);
        found
    }

    /// The current name of a key that was renamed (`loader/aliases.go`), unless that is also present.
    fn new_name<'k>(&self, key: &'k str, entries: &[MappingEntry]) -> &'k str {
        const NEW: &str = "initial_sync";
        let values = self.values;
        let has_new =
            || entries.iter().any(|e| values.tree().str(e.key) == Some(NEW) && !values.is_null(e.value));
        match self.path.as_slice() {
            ["develop", "watch", "[]"] if key == "x-initialSync" && !has_new() => NEW,
            _ => key,
        }
    }

    /// True for mappings that become lists of strings when they are merged, so any content is allowed
    /// (`override/merge.go`, `mergeKeyValueSequence`).
    fn is_made_list(&self) -> bool {
        let Some((last, before)) = self.path.split_last() else { return false };
        self.is_joined(&self.path) && (self.said_elsewhere)(before, last)
    }

    /// True for the path of such a mapping.
    fn is_joined(&self, way: &[&str]) -> bool {
        match way {
            ["labels"] => !matches!(self.of, "job" | "hook"),
            ["annotations" | "sysctls"]
            | ["build", "additional_contexts" | "args" | "labels"]
            | ["deploy", "labels"] => self.of == "service",
            _ => false,
        }
    }

    /// True for lists whose duplicates are removed before they are checked (`override/uncity.go`).
    fn is_made_unique(&self) -> bool {
        const LISTS: [&str; 24] = [
            "annotations",
            "build.additional_contexts",
            "build.args",
            "build.labels",
            "build.tags",
            "cap_add",
            "cap_drop",
            "configs",
            "deploy.labels",
            "devices",
            "dns",
            "dns_opt",
            "dns_search",
            "environment",
            "env_file",
            "expose",
            "labels",
            "links",
            "ports",
            "profiles",
            "secrets",
            "sysctls",
            "tmpfs",
            "volumes",
        ];
        if !matches!(self.of, "service" | "network") {
            return false;
        }
        let name = self.path.join(".");
        LISTS.contains(&name.as_str())
            || matches!(self.path.as_slice(), ["networks", _, "aliases" | "link_local_ips"])
    }
}
