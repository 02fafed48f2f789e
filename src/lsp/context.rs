//! What is being typed: a key or a value, in what kind of file. Only the text counts, because a file with half a word is often not valid.

use kraftlint_knowledge::kafka::catalog::ConfigScope;
use kraftlint_reading::source::{File, Role, role_of_named_file};

/// See the module's documentation.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct CompletionContext {
    pub(super) form: EntrySyntax,
    /// The service of a compose file whose environment it is.
    pub(super) service: Option<String>,
    /// The key, if its value is being typed.
    pub(super) key: Option<String>,
    /// The part of the word before the cursor, in bytes of the file.
    pub(super) start: usize,
    /// Nothing follows on the line.
    pub(super) is_at_end: bool,
}

/// How keys and values are written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum EntrySyntax {
    /// `KEY: value`
    Mapping,
    /// `- KEY=value`
    List,
    /// `- name: KEY` and `value: value` in a manifest of Kubernetes.
    Manifest,
    /// `KEY=value` of an env file.
    EnvFile,
    /// `key=value` of a property file.
    Properties,
    /// `key: value` in a resource of Strimzi, or in the values of Bitnami's chart.
    Config(ConfigScope),
}

impl EntrySyntax {
    /// What is between key and value.
    pub(super) fn separator(self) -> &'static str {
        match self {
            EntrySyntax::Mapping | EntrySyntax::Config(_) => ": ",
            EntrySyntax::Manifest => "",
            EntrySyntax::List | EntrySyntax::EnvFile | EntrySyntax::Properties => "=",
        }
    }
}

/// The context of byte `offset`; `None` where no setting of Kafka can be.
pub(super) fn at(file: &File, offset: usize) -> Option<CompletionContext> {
    let line = file.line_of(u32::try_from(offset).ok()?);
    let line_start = *file.lines().get(line)? as usize;
    let before = file.text(file.line_start(line)..offset).into_owned();
    let line_end = file.lines().get(line + 1).map_or(file.bytes().len(), |next| *next as usize);
    let is_at_end = file.text(offset..line_end).trim().is_empty();
    if before.trim_start().starts_with('#') {
        return None;
    }
    let (form, service) = match role_of_named_file(file.name(), file.bytes()) {
        Role::Yaml => {
            let above = file.text(0..line_start);
            let lines: Vec<&str> = above.lines().collect();
            if let Some((key, word)) = variable_of_container(&lines, &before) {
                let (key, start) = (key.map(str::to_owned), offset - last_word(word).len());
                return Some(CompletionContext {
                    form: EntrySyntax::Manifest,
                    service: None,
                    key,
                    start,
                    is_at_end,
                });
            }
            match config(&lines, &before) {
                Some(scope) => (EntrySyntax::Config(scope), None),
                None if before.trim_start().starts_with('-') => {
                    (EntrySyntax::List, environment(&lines, &before)?)
                }
                None => (EntrySyntax::Mapping, environment(&lines, &before)?),
            }
        }
        _ if is_env_file(file.name()) => (EntrySyntax::EnvFile, None),
        Role::Properties if !is_for_ansible(file.name()) => (EntrySyntax::Properties, None),
        _ => return None,
    };
    let typed = before.trim_start();
    let typed = if form == EntrySyntax::List { typed.trim_start_matches('-').trim_start() } else { typed };
    let typed = typed.trim_start_matches(['"', '\'']);
    let (key, word) = match typed.split_once(form.separator().trim_end()) {
        Some((key, value)) => (Some(key.trim().trim_matches(['"', '\''])), value),
        None => (None, typed),
    };
    let start = offset - last_word(word).len();
    Some(CompletionContext { form, service, key: key.map(str::to_owned), start, is_at_end })
}

/// Of a list, the last element.
fn last_word(typed: &str) -> &str {
    typed.rsplit([',', ' ', '"', '\'']).next().unwrap_or("")
}

/// If the line that starts with `before` is a `name` or a `value` in the `env` of a container: for a value its variable, and what is typed.
fn variable_of_container<'t>(above: &[&'t str], before: &'t str) -> Option<(Option<&'t str>, &'t str)> {
    let field = |line: &'t str| line.trim_start_matches([' ', '-']).split_once(':');
    let (name, typed) = field(before).filter(|(_, typed)| !typed.is_empty())?;
    match (name, parents(above, before).as_slice()) {
        ("name", ["env", ..]) => Some((None, typed)),
        ("value", ["- name", "env", ..]) => {
            let (_, variable) =
                above.iter().rev().filter_map(|line| field(line)).find(|(name, _)| *name == "name")?;
            Some((variable.split_whitespace().next().map(|name| name.trim_matches(['"', '\''])), typed))
        }
        _ => None,
    }
}

/// Whose settings the line that starts with `before` has, if it is in a mapping of Kafka's own keys.
fn config(above: &[&str], before: &str) -> Option<ConfigScope> {
    let kind = above.iter().rev().find_map(|line| line.strip_prefix("kind:")).map(str::trim);
    match (parents(above, before).as_slice(), kind) {
        (["overrideConfiguration", ..], _) | (["config", "kafka", "spec"], Some("Kafka")) => {
            Some(ConfigScope::Server)
        }
        (["config", "spec"], Some("KafkaTopic")) => Some(ConfigScope::Topic),
        _ => None,
    }
}

/// An inventory, or a template of something else. Their lines look like properties.
fn is_for_ansible(name: &str) -> bool {
    let has_folder = name.split('/').any(|part| matches!(part, "inventory" | "inventories"));
    let has_end = [".ini", "hosts", ".j2", ".template"].iter().any(|end| name.ends_with(end));
    (has_folder || has_end) && !name.contains(".properties")
}

/// `.env`, `kafka.env`, `.env.prod`
pub(super) fn is_env_file(name: &str) -> bool {
    let name = kraftlint_reading::source::path::file_name(name);
    name.starts_with(".env") || name.ends_with(".env")
}

/// If the line that starts with `before` is in the `environment` of a service, that service; an inner `None` for a block that services share.
fn environment(above: &[&str], before: &str) -> Option<Option<String>> {
    let parents = parents(above, before);
    match parents.as_slice() {
        ["environment", service, "services"] => Some(Some((*service).to_owned())),
        ["environment", .., top] | [top] if top.starts_with("x-") => Some(None),
        _ => None,
    }
}

/// The keys around the line that starts with `before`, the nearest first.
fn parents<'t>(above: &[&'t str], before: &str) -> Vec<&'t str> {
    let indent = |line: &str| line.len() - line.trim_start().len();
    let is_item = |line: &str| line.trim_start().starts_with('-');

    let (mut depth, mut in_list) = (indent(before), is_item(before));
    let mut keys = Vec::new();
    for line in above.iter().rev() {
        let text = line.trim();
        if text.is_empty() || text.starts_with('#') {
            continue;
        }

        // A list may start in the column of its key.
        let is_parent = indent(line) < depth || indent(line) == depth && in_list && !is_item(line);
        if is_parent && let Some((key, _)) = text.split_once(':') {
            keys.push(key.trim_matches(['"', '\'']));
            (depth, in_list) = (indent(line), is_item(line));
        }
    }
    keys
}

#[cfg(test)]
mod tests {
    use super::*;
    use kraftlint_reading::source::Sources;

    /// The context at `|`.
    fn context(name: &str, text: &str) -> Option<(EntrySyntax, Option<String>, Option<String>, String)> {
        let offset = text.find('|').unwrap();
        let mut sources = Sources::default();
        let id = sources.add(name, text.replace('|', ""));
        let found = at(sources.file(id), offset)?;
        Some((found.form, found.service, found.key, text[found.start..offset].to_owned()))
    }

    #[test]
    fn tells_keys_from_values() {
        let compose =
            |line: &str| format!("services:\n  kafka:\n    image: x\n    environment:\n{line}\n  b:\n");
        let pod =
            |line: &str| format!("containers:\n- name: kafka\n  env:\n  - name: B\n    value: c\n  {line}");
        let kafka = || Some("kafka".to_owned());
        for (name, text, expected) in [
            ("c.yml", compose("      KAFKA_|"), Some((EntrySyntax::Mapping, kafka(), None, "KAFKA_"))),
            ("c.yml", compose("      A: 1\n\n      |"), Some((EntrySyntax::Mapping, kafka(), None, ""))),
            ("c.yml", compose("    - KAFKA_|"), Some((EntrySyntax::List, kafka(), None, "KAFKA_"))),
            ("c.yml", compose("      - A=b,c|"), Some((EntrySyntax::List, kafka(), Some("A"), "c"))),
            ("c.yml", compose("      A: \"b|"), Some((EntrySyntax::Mapping, kafka(), Some("A"), "b"))),
            ("c.yml", compose("      # KAFKA_|"), None),
            ("c.yml", compose("    KAFKA_|"), None),
            (
                "c.yml",
                "x-env: &env\n  KAFKA_|".to_owned(),
                Some((EntrySyntax::Mapping, None, None, "KAFKA_")),
            ),
            ("k.yml", pod("- name: KAFKA_|"), Some((EntrySyntax::Manifest, None, None, "KAFKA_"))),
            (
                "k.yml",
                pod("- name: A\n    value: \"b,c|"),
                Some((EntrySyntax::Manifest, None, Some("A"), "c")),
            ),
            ("k.yml", pod("ports:\n  - name: a|"), None),
            (
                "server.properties",
                "a=1\r\nlog.d|".to_owned(),
                Some((EntrySyntax::Properties, None, None, "log.d")),
            ),
            ("a/.env", "A=|".to_owned(), Some((EntrySyntax::EnvFile, None, Some("A"), ""))),
            ("start.sh", "A=|".to_owned(), None),
        ] {
            let expected = expected
                .map(|(form, service, key, word)| (form, service, key.map(str::to_owned), word.to_owned()));
            assert_eq!(context(name, &text), expected, "{text}");
        }
    }
}
