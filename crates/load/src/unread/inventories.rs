//! Inventories of Ansible with hosts for Kafka.

use std::ops::Range;

use super::{extension, open_where};
use crate::shared::prelude::*;
use crate::shared::signs::{self, says_kafka};
use model::{Form, Unread};

/// An inventory counts if it says Kafka, or if one of `files` near it is a Jinja template with the settings of a server.
pub(super) fn find(
    reader: &mut Reader<'_>,
    candidates: &[(Candidate, FileId)],
    files: &[FileId],
) -> Vec<Unread> {
    let sources = files.iter().map(|file| reader.sources.file(*file));
    let templates = sources
        .filter(|file| extension(file.name()) == "j2" && signs::server_settings(file.bytes()).is_some());
    let homes: HashSet<String> =
        templates.map(|file| above(file.name(), &["roles", "playbooks", "templates"]).to_owned()).collect();
    let is_for_kafka = |name: &str, text: &[u8]| {
        homes.contains(above(name, &["inventory", "inventories", "environments"]))
            || signs::lines(text).any(|line| says_kafka(line.text))
    };
    let in_ini =
        open_where(reader, may_be_ini, |name, text| group_in_ini(text).is_some() && is_for_kafka(name, text));
    let in_ini = in_ini
        .into_iter()
        .filter_map(|file| Some(Span::new(file, group_in_ini(reader.sources.file(file).bytes())?)));
    let in_yaml = candidates.iter().filter(|(c, file)| {
        c.role == Role::Yaml
            && reader.says(*file, &["hosts:"])
            && is_for_kafka(&c.path, reader.sources.file(*file).bytes())
    });
    let in_yaml = in_yaml.filter_map(|(_, file)| group_in_yaml(&reader.yaml(*file)));
    in_ini.chain(in_yaml).map(|span| Unread { span, form: Form::Inventory }).collect()
}

/// The folder of a file, or that above the outermost one with one of these `names`.
fn above<'f>(file: &'f str, names: &[&str]) -> &'f str {
    path::parent(
        path::upwards(file).filter(|folder| names.contains(&path::file_name(folder))).last().unwrap_or(file),
    )
}

fn may_be_ini(file: &str) -> bool {
    let says_so = || ["inventor", "hosts", "prod", "stag"].iter().any(|word| file.contains(word));
    match extension(file) {
        "ini" | "inv" | "inventory" | "hosts" => true,
        "" | "cfg" => says_so(),
        _ => path::file_name(file).starts_with("hosts.") || path::file_name(file).starts_with("inventory."),
    }
}

/// The `[group]` for Kafka, or else the first one. A host follows it, where other programs have `key = value`.
fn group_in_ini(text: &[u8]) -> Option<Range<usize>> {
    let is_host = |line: &str| {
        let mut words = line.split_whitespace();
        words.next().is_some_and(|host| !host.contains('=') && !host.starts_with('[') && !host.ends_with(':'))
            && words.next().is_none_or(|variable| variable.find('=').is_some_and(|at| at > 0))
    };
    let groups = signs::lines(text).zip(signs::lines(text).skip(1));
    let groups = groups
        .filter(|(line, next)| line.text.starts_with('[') && line.text.ends_with(']') && is_host(next.text));
    groups.min_by_key(|(line, _)| !says_kafka(line.text)).map(|(line, _)| line.place(line.text))
}

/// The same in YAML, where a group has nothing but `hosts`, `children` and `vars`.
fn group_in_yaml(tree: &Tree) -> Option<Span> {
    let groups = tree.entries(*tree.documents().first()?).into_iter().filter(|group| {
        let parts = tree.entries(group.value);
        parts.iter().all(|part| matches!(tree.str(part.key), Some("hosts" | "children" | "vars")))
            && parts.iter().any(|part| tree.str(part.key) != Some("vars") && tree.is_mapping(part.value))
    });
    groups.min_by_key(|group| !tree.str(group.key).is_some_and(says_kafka)).map(|group| tree.span(group.key))
}
