//! Finds the mistakes that can be seen in a single Ansible file without evaluating a playbook, and hides the secrets in such files.

use super::{ini, keywords};
use crate::platform::ansible::inventories::{self, InventoryFile};
use crate::platform::ansible::repository::AnsibleRepository;
use crate::platform::ansible::{data, words};
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use crate::shared::yaml::yaml_mistakes;
use kraftlint_model::deployments::template_mistakes::{TemplateMistake, TemplateMistakeKind};

/// Returns the mistakes in an inventory file. Samples, and templates from which an inventory is generated, are not checked.
pub(in super::super) fn mistakes_in_inventory(
    reader: &mut Reader<'_>,
    inventory: &InventoryFile,
) -> Vec<TemplateMistake> {
    let file = inventory.anchor.file;
    let source = reader.sources.file(file);
    // A line such as `{% for … %}`, `%{ for … }` or `${hosts}` belongs to Jinja or Terraform.
    let is_template = kafka_signs::lines(source.bytes()).any(|line| line.text.starts_with(['{', '%', '$']));
    if is_template || by_name::is_sample(source.name()) {
        return Vec::new();
    }
    if !inventory.is_yaml {
        return ini_file_mistakes(&reader.sources, file);
    }

    let mut mistakes = yaml_syntax_mistakes(reader, file);
    keywords::check_groups(&data::read_yaml(reader, file), &mut mistakes);
    mistakes
}

/// Returns `true` if a file from which no node was read is probably meant as an inventory for Kafka. Other programs have INI files, too.
pub(in super::super) fn is_meant_as_kafka_inventory(
    reader: &Reader<'_>,
    inventory: &InventoryFile,
    is_only_inventory: bool,
) -> bool {
    let source = reader.sources.file(inventory.anchor.file);
    let name = reader.names.below_root(source.name());
    let is_copied_to_hosts = name.split('/').any(|folder| matches!(folder, "files" | "templates"));
    if is_copied_to_hosts || !inventories::has_typical_path(name) {
        return false;
    }

    let mentions_nodes = |text: &str| kafka_signs::mentions_kafka_or_kraft(text) || text.contains("broker");
    is_only_inventory || kafka_signs::lines(source.bytes()).any(|line| mentions_nodes(line.text))
}

/// Returns the mistakes in a file of plays, tasks or variables. The result is cached in `repository`.
pub(super) fn mistakes_in_yaml_file(
    repository: &mut AnsibleRepository<'_, '_>,
    file: FileId,
) -> Vec<TemplateMistake> {
    if let Some(cached) = repository.caches.mistakes.get(&file) {
        return cached.clone();
    }

    let mut mistakes = yaml_syntax_mistakes(repository.reader, file);
    let name = repository.reader.sources.name(file).to_owned();
    keywords::check_plays_or_tasks(&repository.read_yaml(&name), &mut mistakes);
    repository.caches.mistakes.insert(file, mistakes.clone());
    mistakes
}

/// Returns the mistake in the encoding of an INI inventory, or else the mistakes in its lines.
fn ini_file_mistakes(sources: &Sources, file: FileId) -> Vec<TemplateMistake> {
    let source = sources.file(file);
    // Without a byte order mark, UTF-16 is only a guess, and nothing is reported.
    if source.content().looks_like_unmarked_utf16() {
        return Vec::new();
    }
    if let Some(mistake) = utf16_mistake(sources, file) {
        return vec![mistake];
    }

    // Ansible reads a byte order mark and the `[group]` after it as the name of a host.
    if source.content().byte_order_mark_len() > 0 && source.content().body().starts_with('[') {
        let kind = TemplateMistakeKind::Ini("it starts with a byte order mark; save it as UTF-8 without one");
        let end = source.as_str().find(char::is_whitespace).unwrap_or(source.bytes().len());
        return vec![TemplateMistake { span: Span::new(file, 0..end), kind }];
    }
    ini::find_mistakes(&script::text_of(file, source.as_str()))
}

/// Returns the first mistake that keeps Ansible from parsing a YAML file, or else the repeated keys in the file.
fn yaml_syntax_mistakes(reader: &Reader<'_>, file: FileId) -> Vec<TemplateMistake> {
    let sources = &reader.sources;
    if let Some(mistake) = utf16_mistake(sources, file).or_else(|| yaml_mistakes::invalid_byte(sources, file))
    {
        return vec![mistake];
    }

    let tree = reader.yaml(file);
    match yaml_mistakes::syntax_error(&tree).or_else(|| second_document_mistake(&tree)) {
        Some(mistake) => vec![mistake],
        None => yaml_mistakes::repeated_keys(&tree),
    }
}

/// Returns a mistake if `file` is in UTF-16. Ansible decodes each file as UTF-8, whatever its byte order mark says.
fn utf16_mistake(sources: &Sources, file: FileId) -> Option<TemplateMistake> {
    let content = sources.file(file).content();
    if !content.encoding().is_utf16() {
        return None;
    }
    let span = Span::new(file, 0..content.byte_order_mark_len());
    Some(TemplateMistake { span, kind: TemplateMistakeKind::Encoding(content.encoding()) })
}

/// Returns a mistake at the `---` that starts a second document, which Ansible rejects.
fn second_document_mistake(tree: &YamlTree) -> Option<TemplateMistake> {
    let second_document = tree.span(*tree.documents().get(1)?);
    let start = tree.source().get(..second_document.range().start)?.rfind("\n---")? + 1;
    let kind = TemplateMistakeKind::Yaml("a file may only have one document; remove this `---`".to_owned());
    Some(TemplateMistake { span: Span::new(tree.file(), start..start + "---".len()), kind })
}

/// Hides the secrets in the files that have `mistakes`, line by line.
///
/// Secrets are normally hidden while a file is decoded, but that misses files with a syntax error and the values of overridden keys.
pub(in super::super) fn hide_secrets(sources: &mut Sources, mistakes: &[TemplateMistake]) {
    let files: HashSet<FileId> = mistakes.iter().map(|mistake| mistake.span.file).collect();
    for file in files {
        let has_only_secrets = data::is_secrets_file(sources.name(file));
        let text = script::text_of(file, sources.file(file).as_str());
        for line in words::lines(&text) {
            let (key, value) = split_key_and_value(line);
            let is_secret = has_only_secrets || data::is_secret_name(key.as_str());
            let is_reference = value.as_str().contains("{{");
            if is_secret && !value.is_empty() && !is_reference {
                sources.hide(value.span());
            }
        }
    }
}

/// Splits `line` at its first `:` or `=`. Without either, the key is empty and the whole line is the value.
fn split_key_and_value(line: Slice<'_>) -> (Slice<'_>, Slice<'_>) {
    let (key_end, value_start) = match line.as_str().find([':', '=']) {
        Some(separator) => (separator, separator + 1),
        None => (0, 0),
    };
    (line.range(0..key_end).trim(), line.range(value_start..usize::MAX).trim())
}
