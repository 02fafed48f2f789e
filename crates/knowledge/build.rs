//! Turns catalog/* into `$OUT_DIR/catalog.rs`: static tables, so that the program parses nothing when it starts.
//!
//! `src/kafka/catalog/mod.rs` includes the result and defines its types.
//! A line that cannot be read stops the build with its file and number.

#![allow(
    clippy::exit,
    clippy::print_stdout,
    clippy::indexing_slicing,
    reason = "a build script talks to cargo and may stop"
)]

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::fs;
use std::path::Path;

#[path = "src/kafka/catalog/letter_bag.rs"]
mod letter_bag;

use letter_bag::letter_bag;

// These tables pair a word in the catalog with the name of its Rust variant.
const SCOPES: [(&str, &str); 5] = [
    ("server", "Server"),
    ("topic", "Topic"),
    ("producer", "Producer"),
    ("consumer", "Consumer"),
    ("admin", "Admin"),
];

const TYPES: [(&str, &str); 9] = [
    ("BOOLEAN", "Boolean"),
    ("INT", "Int"),
    ("SHORT", "Short"),
    ("LONG", "Long"),
    ("DOUBLE", "Double"),
    ("STRING", "String"),
    ("LIST", "List"),
    ("CLASS", "Class"),
    ("PASSWORD", "Password"),
];

const IMPORTANCES: [(&str, &str); 3] = [("HIGH", "High"), ("MEDIUM", "Medium"), ("LOW", "Low")];

fn main() {
    let Some(out_dir) = std::env::var_os("OUT_DIR") else { return };
    let out_dir = Path::new(&out_dir);
    // With relative paths, cargo watches the files of the checkout that it builds, even if two checkouts share a target folder.
    let folder = Path::new("catalog");
    let releases = read_releases(&folder.join("releases.txt"));

    let mut texts = Texts::default();
    let mut out = String::from("// Written by build.rs out of catalog.\n\n");
    write_releases(&releases, &mut out);
    write_configs(&folder.join("configs.tsv"), &releases, &mut texts, &mut out);
    write_classes(&folder.join("classes.tsv"), &releases, &mut texts, &mut out);
    write_dynamic(&folder.join("dynamic.tsv"), &releases, &mut texts, &mut out);
    write_extra(&folder.join("extra.tsv"), &mut out);
    write_key_changes(&folder.join("key-changes.tsv"), &releases, &mut out);
    let _ =
        writeln!(out, "\n/// What every [`TableStr`] is a piece of.\nstatic TEXTS: &str = {:?};", texts.all);

    write(&out_dir.join("catalog.rs"), &out);
    write(&out_dir.join("levels.rs"), &levels_source(&folder.join("levels.tsv"), &releases));
}

/// One line of a table, for error messages.
#[derive(Clone, Copy)]
struct Line<'a> {
    path: &'a Path,
    number: usize,
    text: &'a str,
}

impl Line<'_> {
    fn reject(&self, why: &str) -> ! {
        fail(&format!("{}:{}: {why}: {:?}", self.path.display(), self.number, self.text))
    }
}

/// Stops the build with this message.
fn fail(message: &str) -> ! {
    println!("cargo::error={message}");
    std::process::exit(1)
}

fn write_releases(releases: &[String], out: &mut String) {
    let _ = writeln!(out, "/// The releases that the catalog knows, oldest first.");
    let _ = writeln!(out, "pub const RELEASES: &[&str] = &{releases:?};\n");
    let numbers: Vec<String> =
        releases.iter().map(|release| format!("({})", release.replace('.', ", "))).collect();
    let _ = writeln!(out, "/// Their major, minor and patch numbers.");
    let _ = writeln!(out, "pub const NUMBERS: &[(u32, u32, u32)] = &[{}];\n", numbers.join(", "));
}

/// One line of configs.tsv: one definition of one key.
struct Row {
    name: String,
    first_release: usize,
    /// The definition as Rust source.
    source: String,
}

/// The bit mask of the releases that have a key in each scope, by the key's lower-case name and then its exact name.
type ReleasesByKey = BTreeMap<(String, String), [u64; SCOPES.len()]>;

/// Writes a table of definitions for each scope, and the table of all key names.
fn write_configs(path: &Path, releases: &[String], texts: &mut Texts, out: &mut String) {
    let mut rows: [Vec<Row>; SCOPES.len()] = Default::default();
    let mut names = ReleasesByKey::new();
    read_table(path, |line, [scope, name, ranges, properties @ ..]: [&str; 8]| {
        let scope = position(&SCOPES, scope, line, "unknown scope");
        let name = unescape(name, line);
        let mask = release_mask(ranges, releases, line);
        let masks = names.entry((name.to_ascii_lowercase(), name.clone())).or_default();
        if masks[scope] & mask != 0 {
            line.reject("two definitions of one key in one release");
        }
        masks[scope] |= mask;
        rows[scope].push(Row {
            first_release: mask.trailing_zeros() as usize,
            source: definition_source(scope, &name, mask, properties, line, texts),
            name,
        });
    });

    for ((_, variant), rows) in SCOPES.iter().zip(&mut rows) {
        rows.sort_by(|a, b| (a.name.as_bytes(), a.first_release).cmp(&(b.name.as_bytes(), b.first_release)));
        let _ = writeln!(out, "static {}: &[ConfigDef] = &[", variant.to_uppercase());
        for row in rows {
            let _ = writeln!(out, "    {},", row.source);
        }
        let _ = writeln!(out, "];\n");
    }
    write_names(&names, texts, out);
}

fn write_names(names: &ReleasesByKey, texts: &mut Texts, out: &mut String) {
    let _ = writeln!(out, "static NAMES: &[PreparedKey] = &[");
    for ((lower, name), masks) in names {
        let releases = masks.map(|mask| format!("{mask:#x}")).join(", ");
        let bag = letter_bag(lower.as_bytes());
        let (name, lower) = (texts.add(name), texts.add(lower));
        let _ = writeln!(
            out,
            "    PreparedKey {{ name: {name}, lower: {lower}, bag: {bag:#x}, releases: [{releases}] }},"
        );
    }
    let _ = writeln!(out, "];\n");
}

fn write(target: &Path, text: &str) {
    fs::write(target, text).unwrap_or_else(|error| fail(&format!("{}: {error}", target.display())));
}

/// Returns the table of feature levels, as `src/kafka/storage_tool/levels.rs` includes it.
fn levels_source(path: &Path, releases: &[String]) -> String {
    let mut out = String::from("// Written by build.rs out of catalog.\n\nstatic LEVELS: &[Level] = &[\n");
    read_table(path, |line, [feature, number, name, since, needs, stable, unstable]| {
        let level = |text: &str| -> i16 {
            text.parse().unwrap_or_else(|_| line.reject("a level that is not a number"))
        };
        let text_or_empty = |text: &str| if text == "-" { String::new() } else { text.to_owned() };
        let mask = |text: &str| if text == "-" { 0 } else { release_mask(text, releases, line) };
        let since = if since == "-" { 0 } else { level(since) };
        let needs: Vec<(String, i16)> = text_or_empty(needs)
            .split(',')
            .filter(|need| !need.is_empty())
            .map(|need| match need.split_once('=') {
                Some((feature, wanted)) => (feature.to_owned(), level(wanted)),
                None => line.reject("a need without a level"),
            })
            .collect();
        let _ = writeln!(
            out,
            "    Level {{ feature: {:?}, level: {}, name: {:?}, since: {since}, needs: &{needs:?}, stable: {:#x}, unstable: {:#x} }},",
            feature,
            level(number),
            text_or_empty(name),
            mask(stable),
            mask(unstable),
        );
    });
    out.push_str("];\n");
    out
}

/// All texts of the tables one after the other, each once.
#[derive(Default)]
struct Texts {
    all: String,
    /// The source of the `TableStr` for each text in `all`.
    sources: BTreeMap<String, String>,
}

impl Texts {
    /// Stores `text` unless it is already there, and returns the source of its `TableStr`.
    fn add(&mut self, text: &str) -> String {
        if let Some(known) = self.sources.get(text) {
            return known.clone();
        }
        let source = format!("TableStr {{ start: {}, length: {} }}", self.all.len(), text.len());
        self.all.push_str(text);
        self.sources.insert(text.to_owned(), source.clone());
        source
    }
}

fn read(path: &Path) -> String {
    println!("cargo::rerun-if-changed={}", path.display());
    fs::read_to_string(path).unwrap_or_else(|error| fail(&format!("{}: {error}", path.display())))
}

fn read_releases(path: &Path) -> Vec<String> {
    let mut releases = Vec::new();
    for (index, text) in read(path).lines().enumerate() {
        let line = Line { path, number: index + 1, text };
        let mut numbers = text.split('.');
        let well_formed = numbers.by_ref().take(3).filter(|part| part.parse::<u8>().is_ok()).count() == 3;
        if !well_formed || numbers.next().is_some() {
            line.reject("not a release");
        }
        if releases.iter().any(|known| known == text) {
            line.reject("a release twice");
        }
        releases.push(text.to_owned());
    }
    // Releases are the bits of a u64.
    if !(1..=64).contains(&releases.len()) {
        fail(&format!("{}: {} releases, where 1 to 64 fit", path.display(), releases.len()));
    }
    releases
}

/// Calls `row` with each line that is not a comment, split at tabs into exactly `COLUMNS` columns.
fn read_table<const COLUMNS: usize>(path: &Path, mut row: impl FnMut(Line, [&str; COLUMNS])) {
    for (index, text) in read(path).lines().enumerate() {
        if text.starts_with('#') {
            continue;
        }
        let line = Line { path, number: index + 1, text };
        let cells: Vec<&str> = text.split('\t').collect();
        let Ok(columns) = cells.as_slice().try_into() else {
            line.reject(&format!("{} columns instead of {COLUMNS}", cells.len()));
        };
        row(line, columns);
    }
}

/// Returns the index of `word` in `table`, or stops the build with the message `why`.
fn position(table: &[(&str, &str)], word: &str, line: Line, why: &str) -> usize {
    table.iter().position(|(name, _)| *name == word).unwrap_or_else(|| line.reject(why))
}

/// Decodes the escapes `\t`, `\n`, `\r` and `\\`.
fn unescape(cell: &str, line: Line) -> String {
    let mut text = String::new();
    let mut characters = cell.chars();
    while let Some(character) = characters.next() {
        text.push(match character {
            '\\' => match characters.next() {
                Some('t') => '\t',
                Some('n') => '\n',
                Some('r') => '\r',
                Some('\\') => '\\',
                _ => line.reject("unknown escape"),
            },
            other => other,
        });
    }
    text
}

/// Converts ranges such as `3.0.0-3.2.3,3.9.2,4.0.0-` to a bit mask, where bit i is for `releases[i]`.
fn release_mask(cell: &str, releases: &[String], line: Line) -> u64 {
    let index = |release: &str| -> usize {
        releases.iter().position(|known| known == release).unwrap_or_else(|| line.reject("unknown release"))
    };
    let mut mask = 0;
    for range in cell.split(',') {
        let (first, last) = match range.split_once('-') {
            None => (index(range), index(range)),
            Some((first, "")) => (index(first), releases.len() - 1),
            Some((first, last)) => (index(first), index(last)),
        };
        if first > last {
            line.reject("a range that runs backwards");
        }
        for release in first..=last {
            mask |= 1 << release;
        }
    }
    mask
}

fn definition_source(
    scope: usize,
    name: &str,
    mask: u64,
    [ty, default, validator, importance, flags]: [&str; 5],
    line: Line,
    texts: &mut Texts,
) -> String {
    let ty = TYPES[position(&TYPES, ty, line, "unknown type")].1;
    let default = match default {
        "<required>" => "Required".to_owned(),
        "<null>" => "Null".to_owned(),
        text => format!("Value({})", texts.add(&unescape(text, line))),
    };
    let importance = IMPORTANCES[position(&IMPORTANCES, importance, line, "unknown importance")].1;
    let (internal, deprecated) = match flags {
        "-" => (false, false),
        "internal" => (true, false),
        "deprecated" => (false, true),
        "internal,deprecated" => (true, true),
        _ => line.reject("unknown flags"),
    };
    format!(
        "ConfigDef {{ name: {}, scope: ConfigScope::{}, ty: ConfigType::{ty}, default: DefaultValue::{default}, validator: {}, \
         importance: ConfigImportance::{importance}, internal: {internal}, deprecated: {deprecated}, releases: {mask:#x} }}",
        texts.add(name),
        SCOPES[scope].1,
        texts.add(&unescape(validator, line)),
    )
}

fn write_classes(path: &Path, releases: &[String], texts: &mut Texts, out: &mut String) {
    let mut classes: BTreeMap<String, String> = BTreeMap::new();
    read_table(path, |line, [class, kinds, ranges]| {
        let source = format!(
            "KafkaClass {{ name: {}, kinds: {}, releases: {:#x} }}",
            texts.add(class),
            texts.add(kinds),
            release_mask(ranges, releases, line)
        );
        if classes.insert(class.to_owned(), source).is_some() {
            line.reject("a class twice");
        }
    });
    let _ = writeln!(out, "static CLASSES: &[KafkaClass] = &[");
    for class in classes.values() {
        let _ = writeln!(out, "    {class},");
    }
    let _ = writeln!(out, "];\n");
}

fn write_dynamic(path: &Path, releases: &[String], texts: &mut Texts, out: &mut String) {
    let _ = writeln!(out, "static DYNAMIC: &[(TableStr, u64)] = &[");
    read_table(path, |line, [key, ranges]| {
        let mask = release_mask(ranges, releases, line);
        let _ = writeln!(out, "    ({}, {mask:#x}),", texts.add(key));
    });
    let _ = writeln!(out, "];\n");
}

fn write_extra(path: &Path, out: &mut String) {
    let kinds = [("key", "EXTRA_KEYS"), ("prefix", "EXTRA_PREFIXES"), ("suffix", "EXTRA_SUFFIXES")];
    let mut tables: [Vec<String>; 3] = Default::default();
    let mut whys = BTreeMap::new();
    read_table(path, |line, [kind, pattern, why]| {
        let table = &mut tables[position(&kinds, kind, line, "unknown kind")];
        let text = pattern.to_owned();
        if text.is_empty() || why.is_empty() {
            line.reject("an empty column");
        }
        if table.contains(&text) {
            line.reject("a text twice");
        }
        whys.insert(text.clone(), why.to_owned());
        table.push(text);
    });
    let whys: Vec<_> = whys.into_iter().collect();
    let _ = writeln!(out, "static EXTRA_WHYS: &[(&str, &str)] = &{whys:?};");
    for ((_, name), table) in kinds.iter().zip(&mut tables) {
        table.sort();
        let _ = writeln!(out, "static {name}: &[&str] = &{table:?};");
    }
}

fn write_key_changes(path: &Path, releases: &[String], out: &mut String) {
    let key_changes = [
        ("zookeeper", "ZooKeeper"),
        ("deprecated", "Deprecated"),
        ("deprecated-in-kraft", "DeprecatedInKraft"),
        ("gone", "Gone"),
        ("default", "Default"),
        ("fallback", "Fallback"),
    ];
    let mut rows: Vec<(String, usize, String)> = Vec::new();
    read_table(path, |line, [scope, key, kind, ranges, instead, why]| {
        let scope = SCOPES[position(&SCOPES, scope, line, "unknown scope")].1;
        let kind_index = position(&key_changes, kind, line, "unknown change");
        let mask = if ranges == "-" { 0 } else { release_mask(ranges, releases, line) };
        if key.is_empty() || instead.is_empty() || why.is_empty() {
            line.reject("an empty column");
        }
        let successor = successor_source(instead);
        let source = format!(
            "KeyChange {{ scope: ConfigScope::{scope}, key: {:?}, kind: ChangeKind::{}, releases: {mask:#x}, successor: KeySuccessor::{successor}, why: {:?} }}",
            key, key_changes[kind_index].1, why
        );
        rows.push((key.to_owned(), line.number, source));
    });
    rows.sort();
    let _ = writeln!(out, "static KEY_CHANGES: &[KeyChange] = &[");
    for (_, _, source) in rows.iter().filter(|(key, ..)| !key.ends_with('.')) {
        let _ = writeln!(out, "    {source},");
    }
    let _ = writeln!(out, "];\nstatic CHANGES_OF_PREFIXES: &[KeyChange] = &[");
    for (_, _, source) in rows.iter().filter(|(key, ..)| key.ends_with('.')) {
        let _ = writeln!(out, "    {source},");
    }
    let _ = writeln!(out, "];");
}

/// Returns the source of the `KeySuccessor` variant for a cell in the column `instead` of key-changes.tsv.
fn successor_source(cell: &str) -> String {
    match cell.strip_prefix('=') {
        Some("") => "EquivalentDefault".to_owned(),
        Some(key) => format!("NewName({key:?})"),
        None if cell == "-" => "Keys(&[])".to_owned(),
        None => format!("Keys(&{:?})", Vec::from_iter(cell.split_ascii_whitespace())),
    }
}
