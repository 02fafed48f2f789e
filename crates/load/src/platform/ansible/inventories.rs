//! Finds the inventories. One may have any name, so its contents decide.

use std::ops::Range;

use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::{self, says_kafka};
use crate::shared::yaml::yaml_mistakes;
use kraftlint_knowledge::spelling;
use kraftlint_reading::budget::{BudgetLimit, beyond};

/// The folders in which people keep their inventories.
pub(crate) const FOLDERS: [&str; 3] = ["inventory", "inventories", "environments"];

pub(super) const KEYS_OF_GROUP: &str = "children hosts vars";

/// A file with hosts.
#[derive(Clone, Copy)]
pub(super) struct InventoryFile {
    /// Its group for Kafka, or else its first one.
    pub(super) sign: Span,
    pub(super) is_yaml: bool,
}

/// All files that look like an inventory, by path.
pub(super) fn find(reader: &mut Reader<'_>, candidates: &[(Candidate, FileId)]) -> Vec<InventoryFile> {
    let (files, mut found) = (reader.files, Vec::new());
    let names = files.listed(&|name| matches!(by_name::extension(name), "" | "cfg") || has_name_of_ini(name));
    let named =
        candidates.iter().filter(|(candidate, _)| candidate.named).map(|(candidate, _)| &candidate.path);
    let named = named.filter(|name| has_name_of_ini(path::file_name(name)));

    for name in distinct(names.iter().chain(named).filter(|name| may_be_ini(name))) {
        if let Ok(content) = reader.content(name)
            && let Some(sign) = group_in_ini(name, content.bytes())
            && !files.is_ignored(name)
            && let Ok(file) = reader.open(name)
        {
            found.push(InventoryFile { sign: Span::new(file, sign), is_yaml: false });
        }
    }

    for (_, file) in
        candidates.iter().filter(|(c, file)| c.role == Role::Yaml && has_key_for_hosts(reader, *file))
    {
        let tree = reader.yaml(*file);
        let sign = group_in_yaml(&tree).or_else(|| start_of_broken(reader.sources.name(*file), &tree));
        found.extend(sign.map(|sign| InventoryFile { sign, is_yaml: true }));
    }

    found.order_by_key(|one| reader.sources.name(one.sign.file));
    found
}

/// Names the limit that the work on the inventory at `place` has met, if any.
pub(super) fn left_out<T>(
    outcome: &Result<(T, Option<BudgetLimit>), BudgetLimit>,
    place: Span,
) -> Option<InputGap> {
    Some(match outcome {
        Ok((_, noted)) => beyond((*noted)?, place, "this Ansible inventory was only checked in part"),
        Err(limit) => beyond(limit, place, "this Ansible inventory was not checked"),
    })
}

/// A quick look that rules out nearly all compose files, which may have `extra_hosts`.
pub(super) fn has_key_for_hosts(reader: &Reader<'_>, file: FileId) -> bool {
    let bytes = reader.sources.file(file).bytes();
    memchr::memmem::find_iter(bytes, b"hosts:")
        .any(|at| !bytes.get(..at).is_some_and(|before| before.ends_with(b"_")))
}

fn has_name_of_ini(name: &str) -> bool {
    matches!(by_name::extension(name), "ini" | "inv" | "inventory" | "hosts")
        || (name.starts_with("hosts.") || name.starts_with("inventory."))
            && !matches!(by_name::extension(name), "yml" | "yaml" | "sh" | "py" | "md")
}

fn may_be_ini(file: &str) -> bool {
    has_name_of_ini(path::file_name(file)) || has_usual_path(file)
}

pub(super) fn has_usual_path(file: &str) -> bool {
    by_name::is_stage(path::file_name(file).trim_end_matches(".ini"))
        || contains_any(file, &["inventor", "hosts", "prod", "stag"])
}

/// The `[group]` for Kafka, or else the first one. A host follows it, where other programs have `key = value`. A file that is named
/// like an inventory needs no group.
fn group_in_ini(file: &str, text: &[u8]) -> Option<Range<usize>> {
    let is_named = is_named(file);
    let may_be_broken = is_named && kafka_signs::lines(text).any(|line| line.text.starts_with('['));
    let is_host = |line: &str| {
        let mut words = line.split_whitespace();
        words.next().is_some_and(|host| !host.contains('=') && !host.starts_with('[') && !host.ends_with(':'))
            && words.next().is_none_or(|variable| variable.find('=').map_or(may_be_broken, |at| at > 0))
    };
    let groups = kafka_signs::lines(text).zip(kafka_signs::lines(text).skip(1));
    let groups = groups.filter(|(line, next)| {
        line.text.starts_with('[') && (is_named || line.text.ends_with(']')) && is_host(next.text)
    });
    let group = groups.min_by_key(|(line, _)| !says_kafka(line.text)).map(|(line, _)| line.place(line.text));
    let first = || {
        kafka_signs::lines(text)
            .next()
            .filter(|line| is_named && is_host(line.text) && line.text != "localhost")
    };
    group.or_else(|| first().and_then(|line| Some(line.place(line.text.split_whitespace().next()?))))
}

fn is_named(file: &str) -> bool {
    matches!(path::file_name(file).split('.').next(), Some("hosts" | "inventory"))
}

/// The first line of an inventory in YAML that breaks before its first host.
fn start_of_broken(file: &str, tree: &YamlTree) -> Option<Span> {
    let line = kafka_signs::lines(tree.source().as_bytes()).find(|line| line.text != "---")?;
    let is_it = is_named(file) && line.text.ends_with(':') && yaml_mistakes::syntax_error(tree).is_some();
    is_it.then(|| Span::new(tree.file(), line.place(line.text)))
}

/// The group for Kafka in YAML, where a group has nothing but `hosts`, `children` and `vars`.
fn group_in_yaml(tree: &YamlTree) -> Option<Span> {
    let groups = tree.entries(*tree.documents().first()?).into_iter().filter(|group| {
        let parts = tree.entries(group.value);
        let key = |node| tree.str(node).unwrap_or_default();
        let has_members = |key: &str| matches!(key, "hosts" | "children");
        let is_known =
            |key| has_members(key) || key == "vars" || spelling::meant(key, KEYS_OF_GROUP).is_some();
        parts.iter().all(|part| is_known(key(part.key)))
            && parts.iter().any(|part| has_members(key(part.key)) && tree.is_mapping(part.value))
    });
    groups.min_by_key(|group| !tree.str(group.key).is_some_and(says_kafka)).map(|group| tree.span(group.key))
}
