//! Turns Compose's `schema.json` and `casts.tsv` into static tables in `$OUT_DIR/schema.rs`, so that kraftlint parses no JSON at startup.
//!
//! `src/compose/schema/table.rs` includes the result and defines its types. An unknown keyword, type or pattern stops the build.

use std::collections::{BTreeMap, HashMap};
use std::fmt::Write as _;
use std::fs;
use std::path::Path;
use std::process::exit;

use serde_json::{Map, Value};

const SCHEMA_FILE: &str = "src/compose/schema/schema.json";
const CASTS_FILE: &str = "src/compose/schema/casts.tsv";

/// The regular expressions in the schema, each with the variant of `SchemaPattern` that implements it.
const PATTERNS: [(&str, &str); 7] = [
    ("^x-", "Extension"),
    ("^.+$", "NotEmpty"),
    (".+", "NotEmpty"),
    ("^[a-z]+$", "Lowercase"),
    ("^[a-zA-Z0-9._-]+$", "Name"),
    (
        "^(always|never|build|if_not_present|missing|refresh|daily|weekly|every_([0-9]+[wdhms])+)$",
        "PullPolicy",
    ),
    // `service/mod.rs` checks this only for the final value, with its own message.
    ("[a-zA-Z0-9][a-zA-Z0-9_.-]+", "ContainerName"),
];

/// The JSON Schema keywords that may occur. `anyOf`, which only the `triggers` of a job have, is accepted but not enforced.
const KEYWORDS: [&str; 17] = [
    "type",
    "properties",
    "patternProperties",
    "additionalProperties",
    "unevaluatedProperties",
    "items",
    "oneOf",
    "allOf",
    "uniqueItems",
    "required",
    "enum",
    "minimum",
    "maximum",
    "pattern",
    "$ref",
    "$defs",
    "anyOf",
];

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rerun-if-changed={SCHEMA_FILE}");
    println!("cargo::rerun-if-changed={CASTS_FILE}");
    let (Some(package_dir), Some(out_dir)) =
        (std::env::var_os("CARGO_MANIFEST_DIR"), std::env::var_os("OUT_DIR"))
    else {
        fail("cargo did not set CARGO_MANIFEST_DIR and OUT_DIR")
    };
    let read = |file: &str| {
        fs::read_to_string(Path::new(&package_dir).join(file))
            .unwrap_or_else(|error| fail(&error.to_string()))
    };

    let schema: Value =
        serde_json::from_str(&read(SCHEMA_FILE)).unwrap_or_else(|error| fail(&error.to_string()));
    let Some(Value::Object(definitions)) = schema.get("$defs") else { fail("it has no `$defs`") };

    let mut tables = Tables::default();
    tables.add_definitions(definitions);
    tables.add_casts(&read(CASTS_FILE));
    if let Err(error) = fs::write(Path::new(&out_dir).join("schema.rs"), tables.into_code()) {
        fail(&error.to_string());
    }
}

/// The tables that are being generated. Each row is a Rust expression.
#[derive(Default)]
struct Tables<'s> {
    /// A `SchemaNode` for each schema. The definitions in `$defs` come first.
    nodes: Vec<String>,
    node_by_definition: BTreeMap<&'s str, usize>,
    /// The index of each node other than a definition, so that fields with equal schemas share a node.
    node_by_code: HashMap<String, usize>,
    casts: Vec<String>,
    /// The concatenation of all keys and other strings that the rows refer to.
    names: String,
    schemas: ListTable,
    properties: ListTable,
    patterns: ListTable,
    strings: ListTable,
}

impl<'s> Tables<'s> {
    /// Adds a node for each schema in `$defs`, and for the schemas nested in them.
    fn add_definitions(&mut self, definitions: &'s Map<String, Value>) {
        // Definitions refer to each other, so all of them need an index before the first is converted.
        for (index, name) in definitions.keys().enumerate() {
            self.nodes.push(String::new());
            self.node_by_definition.insert(name, index);
        }
        for (index, schema) in definitions.values().enumerate() {
            let code = self.node_code(schema);
            if let Some(reserved) = self.nodes.get_mut(index) {
                *reserved = code;
            }
        }
    }

    /// Adds a row for each line of `casts.tsv`, which has a dotted path, a target type and the time of the conversion.
    fn add_casts(&mut self, tsv: &str) {
        let mut lines: Vec<&str> = tsv.lines().filter(|line| !line.starts_with('#')).collect();
        // Lookups compare the first part of the path by its length, and then by its bytes.
        lines.sort_by_key(|line| line.find(['.', '\t']).map(|end| (end, line.get(..end))));

        for line in lines {
            let [path, target, time] = line.split('\t').collect::<Vec<_>>()[..] else {
                fail(&format!("not a row of casts: {line:?}"))
            };
            let mut parts = path.split('.').map(|part| self.add_name(part));
            let field = parts.next().unwrap_or_default();
            let later_parts = parts.collect();
            let below = self.strings.add(later_parts);
            self.casts.push(format!(
                "CastRow {{ field: {field}, path_below_field: {below}, cast: CastTarget::{target}, time: CastTime::{time} }}"
            ));
        }
    }

    /// Returns the contents of `schema.rs`.
    fn into_code(mut self) -> String {
        let Some(&service) = self.node_by_definition.get("service") else { fail("it has no `service`") };
        let mut definitions = Vec::from_iter(self.node_by_definition.clone());
        definitions.sort_by_key(|(name, _)| name.len());
        let definitions = self.named_schema_rows(definitions);

        let mut code = format!(
            "static STRING_POOL: &str = {:?};\n\nconst SERVICE: Schema = Schema({service});\n",
            self.names
        );
        let statics = [
            ("NODES", "SchemaNode", &self.nodes),
            ("CASTS", "CastRow", &self.casts),
            ("DEFINITIONS", "(PooledStr, Schema)", &definitions),
            ("SCHEMAS", "Schema", &self.schemas.rows),
            ("PROPERTIES", "(PooledStr, Schema)", &self.properties.rows),
            ("PATTERNS", "(SchemaPattern, Schema)", &self.patterns.rows),
            ("STRINGS", "PooledStr", &self.strings.rows),
        ];
        for (name, row_type, rows) in statics {
            let body = rows.join(",\n    ");
            _ = writeln!(code, "\nstatic {name}: [{row_type}; {}] = [\n    {body},\n];", rows.len());
        }
        code
    }

    /// Returns the index of the node for `schema`, and adds the node if it is new. A `$ref` gives the node of its definition.
    fn add_node(&mut self, schema: &'s Value) -> usize {
        if let Some(reference) = schema.get("$ref").and_then(Value::as_str) {
            let name = reference.strip_prefix("#/$defs/").unwrap_or(reference);
            let Some(&index) = self.node_by_definition.get(name) else {
                fail(&format!("unknown reference {reference}"))
            };
            return index;
        }

        let code = self.node_code(schema);
        *self.node_by_code.entry(code).or_insert_with_key(|code| {
            self.nodes.push(code.clone());
            self.nodes.len() - 1
        })
    }

    /// Returns the `SchemaNode` expression for `schema`, and adds the nodes, lists and names that it refers to.
    fn node_code(&mut self, schema: &'s Value) -> String {
        let Value::Object(schema) = schema else { fail(&format!("not a schema: {schema}")) };
        if let Some(keyword) = schema.keys().find(|key| !KEYWORDS.contains(&key.as_str())) {
            fail(&format!("unknown word {keyword:?}"));
        }

        let one_of = self.add_schema_list(schema, "oneOf");
        let all_of = self.add_schema_list(schema, "allOf");
        let property_nodes = self.add_schema_map(schema, "properties");
        let property_rows = self.named_schema_rows(property_nodes);
        let pattern_rows = self
            .add_schema_map(schema, "patternProperties")
            .into_iter()
            .map(|(pattern, index)| format!("(SchemaPattern::{}, Schema({index}))", pattern_name(pattern)))
            .collect();
        let items = schema
            .get("items")
            .map_or("None".to_owned(), |item| format!("Some(Schema({}))", self.add_node(item)));
        let required = self.add_string_list(schema, "required");
        let enum_values = self.add_string_list(schema, "enum");
        let properties = self.properties.add(property_rows);
        let patterns = self.patterns.add(pattern_rows);

        let types = type_bits(schema);
        let is_false = |keyword: &str| schema.get(keyword) == Some(&Value::Bool(false));
        let is_closed = is_false("additionalProperties") || is_false("unevaluatedProperties");
        let is_unique = schema.get("uniqueItems") == Some(&Value::Bool(true));
        let pattern = match schema.get("pattern").and_then(Value::as_str) {
            Some(pattern) => format!("Some(SchemaPattern::{})", pattern_name(pattern)),
            None => "None".to_owned(),
        };
        let minimum = schema.get("minimum").map_or("i64::MIN".to_owned(), integer_code);
        let maximum = schema.get("maximum").map_or("i64::MAX".to_owned(), integer_code);
        format!(
            "SchemaNode {{ types: JsonTypes({types}), one_of: {one_of}, all_of: {all_of}, properties: {properties}, \
             patterns: {patterns}, rejects_unknown_keys: {is_closed}, required: {required}, items: {items}, \
             needs_unique_items: {is_unique}, enum_values: {enum_values}, pattern: {pattern}, \
             minimum: {minimum}, maximum: {maximum} }}"
        )
    }

    /// Adds the array of schemas under `keyword`, such as `oneOf`, and returns the expression for its range of rows.
    fn add_schema_list(&mut self, schema: &'s Map<String, Value>, keyword: &str) -> String {
        let children = schema.get(keyword).and_then(Value::as_array).into_iter().flatten();
        let rows = children.map(|child| format!("Schema({})", self.add_node(child))).collect();
        self.schemas.add(rows)
    }

    /// Adds the schemas in the object under `keyword`, and returns each key with the index of its node, sorted by length and then by bytes.
    fn add_schema_map(&mut self, schema: &'s Map<String, Value>, keyword: &str) -> Vec<(&'s str, usize)> {
        let mut children =
            Vec::from_iter(schema.get(keyword).and_then(Value::as_object).into_iter().flatten());
        children.sort_by_key(|&(key, _)| (key.len(), key));
        children.into_iter().map(|(key, child)| (key.as_str(), self.add_node(child))).collect()
    }

    /// Adds the array of strings under `keyword`, such as `required`, and returns the expression for its range of rows.
    fn add_string_list(&mut self, schema: &Map<String, Value>, keyword: &str) -> String {
        let mut rows = Vec::new();
        for item in schema.get(keyword).and_then(Value::as_array).into_iter().flatten() {
            let Some(text) = item.as_str() else {
                fail(&format!("`{keyword}` has an item that is not a string: {item}"))
            };
            rows.push(self.add_name(text));
        }
        self.strings.add(rows)
    }

    /// Returns a row for each pair of a name and the index of its node, and adds the names.
    fn named_schema_rows(&mut self, nodes: Vec<(&str, usize)>) -> Vec<String> {
        nodes.into_iter().map(|(name, index)| format!("({}, Schema({index}))", self.add_name(name))).collect()
    }

    /// Appends `name` to `names` unless it already occurs there, and returns the expression for its offset and length.
    fn add_name(&mut self, name: &str) -> String {
        let offset = self.names.find(name).unwrap_or_else(|| {
            self.names.push_str(name);
            self.names.len() - name.len()
        });
        format!("PooledStr {{ offset: {offset}, length: {} }}", name.len())
    }
}

/// A table that stores many lists one after another. Equal lists are stored once.
#[derive(Default)]
struct ListTable {
    rows: Vec<String>,
    start_by_list: HashMap<Vec<String>, usize>,
}

impl ListTable {
    /// Appends `list` unless it was added before, and returns the expression for its range, such as `Rows(4, 6)`.
    fn add(&mut self, list: Vec<String>) -> String {
        let length = list.len();
        let start = *self.start_by_list.entry(list).or_insert_with_key(|list| {
            self.rows.extend_from_slice(list);
            self.rows.len() - length
        });
        format!("Rows({start}, {})", start + length)
    }
}

/// Returns the expression for the bit set of the types that `schema` lists, which is `0` if it lists none.
fn type_bits(schema: &Map<String, Value>) -> String {
    let types = match schema.get("type") {
        Some(Value::Array(types)) => types.as_slice(),
        Some(single_type) => std::slice::from_ref(single_type),
        None => &[],
    };
    if types.is_empty() {
        return "0".to_owned();
    }
    Vec::from_iter(types.iter().map(|name| format!("1 << {} as u8", type_name(name)))).join(" | ")
}

fn integer_code(bound: &Value) -> String {
    bound.as_i64().unwrap_or_else(|| fail("a bound is not a whole number")).to_string()
}

/// Returns the name of the variant of `SchemaPattern` for a regular expression.
fn pattern_name(pattern: &str) -> &'static str {
    let entry = PATTERNS.iter().find(|(text, _)| *text == pattern);
    entry.map_or_else(|| fail(&format!("unknown pattern {pattern:?}")), |(_, name)| name)
}

fn type_name(name: &Value) -> &'static str {
    match name.as_str() {
        Some("null") => "JsonType::Null",
        Some("boolean") => "JsonType::Boolean",
        Some("integer") => "JsonType::Integer",
        Some("number") => "JsonType::Number",
        Some("string") => "JsonType::String",
        Some("object") => "JsonType::Object",
        Some("array") => "JsonType::Array",
        _ => fail(&format!("unknown type {name}")),
    }
}

#[expect(clippy::exit, reason = "a build script says what is wrong and stops")]
fn fail(message: &str) -> ! {
    println!("cargo::error={SCHEMA_FILE}: {message}");
    exit(1)
}
