//! KL001 for the files whose NUL bytes make them unusable: UTF-16 without a byte order mark, and Ansible templates in UTF-16.

use std::cell::LazyCell;

use crate::base::prelude::*;
use kraftlint_knowledge::kafka::mention::{contains_kafka, mentions_kafka_or_its_settings};
use kraftlint_reading::jinja;
use kraftlint_reading::source::{File, Role, role_of};

/// Names each such file, unless a finding in `out` already does. Those that have nothing to do with Kafka only get a hint.
pub(super) fn find(cx: &WholeRun<'_>, out: &mut Sink) {
    let kafka = LazyCell::new(|| KafkaFiles::new(cx));
    for id in cx.sources.ids() {
        let file = cx.sources.file(id);
        let is_named = || out.iter().any(|finding| finding.primary.span.file == id);
        let (message, help) = if is_template_in_utf16(file) {
            (
                "this template is saved as UTF-16",
                "Ansible copies it without filling it in, and Kafka cannot read the result. Save it as UTF-8.",
            )
        } else if file.content().looks_like_unmarked_utf16() && !is_named() {
            (
                "this file contains NUL bytes; probably UTF-16 without a byte order mark",
                "kraftlint could not check it, and Kafka and the usual tools cannot read it. Save it as UTF-8.",
            )
        } else {
            continue;
        };

        let finding = Finding::new(Code::KL001, Span::new(id, 0..0), message).help(help);
        if is_kafka_configuration(file) {
            out.push(finding.effect(Effect::RefusesStart, None));
        } else if !kafka.names.is_empty() {
            let severity = if kafka.may_use(file) { Severity::Warning } else { Severity::Info };
            out.push(finding.severity(severity).effect(Effect::Misbehaves, None));
        }
    }
}

/// A template without placeholders, such as the XML of a Windows task, may be meant to stay UTF-16.
fn is_template_in_utf16(file: &File) -> bool {
    file.is_ansible_template()
        && file.content().encoding().is_utf16()
        && (jinja::has_tags(file.as_str()) || mentions_kafka_or_its_settings(file.as_str()))
}

fn is_kafka_configuration(file: &File) -> bool {
    (is_template_in_utf16(file)
        || matches!(role_of(file.name()), Some(Role::Properties | Role::Yaml | Role::Script)))
        && !by_name::is_sample(file.name().trim_end_matches(".j2"))
        && mentions_kafka_or_its_settings(file.as_str())
}

/// The files that are about Kafka, and those that name one of them. Words decide, since an unreadable file breaks the links of the
/// model.
#[derive(Default)]
struct KafkaFiles<'s> {
    names: HashSet<&'s str>,
    folders: HashSet<&'s str>,
    words: HashSet<String>,
}

impl<'s> KafkaFiles<'s> {
    fn new(cx: &'s WholeRun<'_>) -> KafkaFiles<'s> {
        let files = || cx.sources.ids().map(|id| cx.sources.file(id));
        let direct = HashSet::from_iter(files().filter(|file| is_about_kafka(file)).flat_map(names_of));
        let names_one = |file: &File| words_of(file).iter().any(|word| direct.contains(word.as_str()));

        let mut found = KafkaFiles::default();
        for file in files().filter(|file| is_about_kafka(file) || names_one(file)) {
            found.names.extend(names_of(file));
            found.folders.insert(path::parent(file.name()));
            found.words.extend(words_of(file));
        }
        found
    }

    /// Whether a Kafka deployment may depend on `file`.
    fn may_use(&self, file: &File) -> bool {
        const DEPLOYING: [&str; 10] = [
            "ansible",
            "compose",
            "docker",
            "helm",
            "hosts",
            "kind",
            "kubectl",
            "kustomize",
            "podman",
            "services",
        ];
        let (name, text) = (file.name(), file.as_str().replace('\0', ""));
        let is_beside = self.folders.contains(path::parent(name));
        let builds_client = by_name::BUILD_FILES.contains(&path::file_name(name))
            && self
                .folders
                .iter()
                .any(|folder| path::upwards(folder).any(|above| above == path::parent(name)));
        let is_prose = matches!(by_name::extension(name), "txt" | "md" | "log");
        let is_inventory = name.split('/').any(|part| starts_with_any(part, &["inventor", "hosts"]));

        is_about_kafka(file)
            || names_of(file).any(|name| self.words.contains(name))
            || words_of(file).iter().any(|word| self.names.contains(word.as_str()))
            || is_beside && (by_name::is_env_file(name) || !is_prose && contains_any(&text, &DEPLOYING))
            || builds_client
            || is_inventory
            || name.split('/').any(|part| matches!(part, "group_vars" | "host_vars"))
            || kraftlint_knowledge::script::unit_of_drop_in(name)
                .is_some_and(|unit| self.names.contains(path::file_name(unit)))
    }
}

fn is_about_kafka(file: &File) -> bool {
    contains_kafka(file.name()) || mentions_kafka_or_its_settings(file.as_str())
}

/// The names by which other files refer to `file`: its own, and that of its Ansible role or else of its folder.
fn names_of(file: &File) -> impl Iterator<Item = &str> {
    let role = file.name().split('/').skip_while(|part| *part != "roles").nth(1);
    let folder = role.unwrap_or_else(|| path::file_name(path::parent(file.name())));
    [path::file_name(file.name()), folder].into_iter().filter(|name| !matches!(*name, "" | "." | ".."))
}

/// The words of `file` that may be a part of a path. Keys of YAML are not.
fn words_of(file: &File) -> HashSet<String> {
    let text = file.as_str().replace('\0', "");
    let values = text.split_whitespace().filter(|word| !word.ends_with(':'));
    let words = values.flat_map(|value| value.split(|c: char| !c.is_alphanumeric() && !"._-".contains(c)));
    words.map(|word| word.trim_start_matches('-').to_owned()).collect()
}
