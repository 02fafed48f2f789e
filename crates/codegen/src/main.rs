//! `cargo run -p codegen` writes the table of rules from the front matter and the log lines of their pages.
//!
//! A build script would do the same, but then each change to the prose of a page would compile all checks again.

use std::fmt::Write as _;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::exit;

use serde_yaml::Value;

const KEYS: [&str; 16] = [
    "code",
    "name",
    "summary",
    "fault",
    "severity",
    "effect",
    "refused-by",
    "about",
    "fix",
    "since",
    "harm",
    "breaks",
    "precaution",
    "signs",
    "follows-from",
    "hidden-by",
];

/// How near a finding must be to hide another one, as pages put it.
const NEAR: [(&str, &str); 5] = [
    (" about the same node", "Subject"),
    (" on the same node", "Node"),
    (" for the same key", "Key"),
    (" in the same cluster", "Cluster"),
    (" on the same line", "Line"),
];

/// Paths are relative to the folder of this package.
const TABLE: &str = "../checks/src/base/diagnostic/code_table.rs";

fn main() {
    let package = Path::new(env!("CARGO_MANIFEST_DIR"));
    let (file, table) = (package.join(TABLE), table(package));
    if !fs::read_to_string(&file).is_ok_and(|old| old == table) {
        fs::write(&file, table).unwrap_or_else(|e| fail(&file, 0, &e.to_string()));
    }
}

/// One line for each of `rules/KL*.md`, for the macro in `code.rs`.
fn table(package: &Path) -> String {
    let folder = package.join("../../rules");
    let mut pages: Vec<_> = match fs::read_dir(&folder) {
        Ok(entries) => entries.filter_map(|e| e.ok().map(|e| e.path())).collect(),
        Err(e) => fail(&folder, 0, &e.to_string()),
    };
    pages.retain(|p| p.extension().is_some_and(|e| e == "md") && stem(p).starts_with("KL"));
    pages.sort();
    let mut rows = String::new();
    for page in &pages {
        let text = fs::read_to_string(page).unwrap_or_else(|e| fail(page, 0, &e.to_string()));
        let matter = text.strip_prefix("---\n").and_then(|rest| rest.split_once("\n---\n"));
        let Some((matter, body)) = matter else {
            fail(page, 1, "front matter between two `---` lines is missing")
        };
        let value: Value = serde_yaml::from_str(matter).unwrap_or_else(|e| fail(page, 2, &e.to_string()));
        let Value::Mapping(map) = value else { fail(page, 2, "front matter must be `key: value` lines") };
        for key in map.keys() {
            if !key.as_str().is_some_and(|k| KEYS.contains(&k)) {
                fail(page, line_of(&text, key.as_str().unwrap_or("")), &format!("unknown key {key:?}"));
            }
        }
        let optional = |key: &str| map.get(key).and_then(Value::as_str);
        let get = |key: &str| {
            optional(key).unwrap_or_else(|| fail(page, 2, &format!("`{key}` is missing or not a string")))
        };
        let (code, name) = (get("code"), get("name"));
        if stem(page) != format!("{code}-{name}") {
            fail(page, 2, "code and name must be those of the file name");
        }
        let choose = |key: &str, value: &str, choices: &[(&str, &str)]| -> String {
            match choices.iter().find(|(text, _)| *text == value) {
                Some((_, variant)) => (*variant).to_owned(),
                None => fail(page, line_of(&text, key), &format!("`{value}` is not a valid {key}")),
            }
        };
        let severity = choose(
            "severity",
            get("severity"),
            &[("error", "Error"), ("warning", "Warning"), ("info", "Info")],
        );
        let effect = choose(
            "effect",
            get("effect"),
            &[
                ("refuses-start", "RefusesStart"),
                ("cannot-join", "CannotJoin"),
                ("data-at-risk", "DataAtRisk"),
                ("misbehaves", "Misbehaves"),
                ("hygiene", "Hygiene"),
            ],
        );
        let refused_by = match optional("refused-by") {
            None if effect == "RefusesStart" => fail(page, 2, "`refused-by` is missing"),
            None => "None".to_owned(),
            Some(who) => {
                let choices = [
                    ("compose", "Compose"),
                    ("image", "Image"),
                    ("config", "Config"),
                    ("format", "Format"),
                    ("broker", "Broker"),
                    ("client", "Client"),
                    ("kubernetes", "Kubernetes"),
                ];
                format!("Some(RefusedBy::{})", choose("refused-by", who, &choices))
            }
        };
        let fix = choose(
            "fix",
            get("fix"),
            &[("none", "None"), ("safe", "Some(Safety::Safe)"), ("unsafe", "Some(Safety::Unsafe)")],
        );
        let harm = match optional("harm") {
            None if ["RefusesStart", "CannotJoin"].contains(&effect.as_str()) => {
                fail(page, 2, "`harm` is missing: say what this rule does to the cluster")
            }
            harm => variant(harm.unwrap_or("none")),
        };
        let precaution = variant(optional("precaution").unwrap_or("none"));
        let words = |key: &str| words(page, &text, key, map.get(key));
        let [about, breaks, follows_from] = ["about", "breaks", "follows-from"]
            .map(|key| Vec::from_iter(words(key).into_iter().map(variant)).join(" "));
        let signs = words("signs");
        let fault = optional("fault").map(|fault| format!(" fault {fault:?}")).unwrap_or_default();
        let (summary, since) = (get("summary"), get("since"));
        let hidden_by = causes(page, &text, map.get("hidden-by"), &pages);
        let log = log_lines(page, &text, body);
        _ = writeln!(
            rows,
            "    {code} {name:?} {summary:?} {severity} {effect} ({refused_by}) ({fix}) {since:?} \
             harm {harm} precaution {precaution} about [{about}] breaks [{breaks}] \
             follows_from [{follows_from}] signs {signs:?} log {log:?} hidden_by [{hidden_by}]{fault};"
        );
    }
    format!("// @generated by `cargo run -p codegen` from the pages in rules/.\nrules! {{\n{rows}}}\n")
}

/// The entries of a list such as `[id, listener-port]`.
fn words<'v>(page: &Path, text: &str, key: &str, value: Option<&'v Value>) -> Vec<&'v str> {
    let Some(value) = value else { return Vec::new() };
    let words = value.as_sequence().and_then(|all| all.iter().map(Value::as_str).collect());
    words.unwrap_or_else(|| fail(page, line_of(text, key), &format!("`{key}` must be a list of words")))
}

/// `listener-port` as `ListenerPort`. The compiler knows which words are valid.
fn variant(word: &str) -> String {
    let parts = word.split('-').filter_map(|part| part.split_at_checked(1));
    parts.map(|(first, rest)| first.to_uppercase() + rest).collect()
}

/// What hides the rule: `KL105 on the same node: 'the reason'` on each line.
fn causes(page: &Path, text: &str, value: Option<&Value>, pages: &[PathBuf]) -> String {
    let mut causes = Vec::new();
    let Some(value) = value else { return String::new() };
    let Value::Mapping(lines) = value else {
        fail(page, line_of(text, "hidden-by"), "`hidden-by` must have `cause: reason` lines")
    };
    for (cause, reason) in lines {
        let (cause, reason) = (cause.as_str().unwrap_or(""), reason.as_str().unwrap_or(""));
        let line = line_of(text, &format!("  {cause}"));
        let near = NEAR.iter().find_map(|(words, near)| Some((cause.strip_suffix(words)?, near)));
        let is_rule = |code: &str| pages.iter().any(|p| stem(p).split('-').next() == Some(code));
        let Some((code, near)) = near.filter(|(code, _)| is_rule(code)) else {
            let known = NEAR.map(|(words, _)| words.trim()).join("`, `");
            fail(page, line, &format!("`{cause}` must be a rule and `{known}`"))
        };
        if reason.is_empty() {
            fail(page, line, "the reason is missing");
        }
        let why = format!("{cause}: {reason}");
        causes.push(format!("{code} {near} {why:?}"));
    }
    causes.join(", ")
}

/// What a log shows, from `Why it matters`: all text in double backticks, and the lines of `text` blocks.
fn log_lines(page: &Path, text: &str, prose: &str) -> Vec<String> {
    const SECTION: &str = "## Why it matters";
    let section = prose.split_once(SECTION).and_then(|(_, rest)| rest.split("\n## ").next());
    let (mut found, mut sentences, mut block) = (Vec::new(), String::new(), None);
    for line in section.unwrap_or("").lines() {
        match (line.strip_prefix("```"), block) {
            (Some(_), Some(_)) => block = None,
            (Some(language), None) => block = Some(language.trim()),
            (None, Some("text")) => found.push(line.to_owned()),
            (None, Some(_)) => {}
            (None, None) => sentences.extend([line.trim(), " "]),
        }
    }
    found.extend(sentences.split("``").skip(1).step_by(2).map(str::to_owned));
    for line in &found {
        if line.chars().filter(char::is_ascii_alphabetic).count() < 10 {
            fail(page, line_of(text, SECTION), &format!("`{line}` is too short for a line of a log"));
        }
    }
    found
}

fn stem(path: &Path) -> &str {
    path.file_stem().and_then(|s| s.to_str()).unwrap_or("")
}

fn line_of(text: &str, key: &str) -> usize {
    text.lines().position(|l| l.starts_with(key)).map_or(0, |i| i + 1)
}

#[expect(clippy::exit, reason = "it says what is wrong and stops")]
fn fail(path: &Path, line: usize, message: &str) -> ! {
    eprintln!("{}:{line}: {message}", path.display());
    exit(1)
}

#[test]
fn the_table_follows_the_pages() {
    let is_current = fs::read_to_string(TABLE).is_ok_and(|old| old == table(Path::new(".")));
    assert!(is_current, "a page has changed: run `cargo run -p codegen`");
}
