//! The mistakes that one file shows by itself.

use super::{ini, keywords};
use crate::platform::ansible::inventories::{self, InventoryFile};
use crate::platform::ansible::repository::AnsibleRepository;
use crate::platform::ansible::{data, words};
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use crate::shared::yaml::yaml_mistakes;
use kraftlint_model::deployments::template_mistakes::{TemplateMistake, TemplateMistakeKind};

/// Those in the files of an inventory.
pub(in super::super) fn of_inventory(reader: &mut Reader<'_>, found: &InventoryFile) -> Vec<TemplateMistake> {
    let file = found.sign.file;
    let source = reader.sources.file(file);
    let is_template = kafka_signs::lines(source.bytes()).any(|line| line.text.starts_with(['{', '%', '$']));
    if is_template
        || by_name::is_sample(source.name())
        || !found.is_yaml && source.content().is_full_of_nuls()
    {
        return Vec::new();
    }

    if !found.is_yaml {
        if let Some(slip) = utf16(&reader.sources, file) {
            return vec![slip];
        }
        // Ansible takes the mark and the group behind it for the name of a host.
        if source.content().mark_len() > 0 && source.content().body().starts_with('[') {
            let mistake =
                TemplateMistakeKind::Ini("it starts with a byte order mark; save it as UTF-8 without one");
            let end = source.as_str().find(char::is_whitespace).unwrap_or(source.bytes().len());
            return vec![TemplateMistake { span: Span::new(file, 0..end), mistake }];
        }
        return ini::find(&script::text_of(file, source.as_str()));
    }
    let mut slips = in_yaml(reader, file);
    keywords::in_groups(&data::read(reader, file), &mut slips);
    slips
}

/// Is a file that gave no node meant as an inventory for Kafka? Other programs have INI files, too.
pub(in super::super) fn is_for_kafka(reader: &Reader<'_>, found: &InventoryFile, is_only: bool) -> bool {
    let source = reader.sources.file(found.sign.file);
    let name = reader.names.below_root(source.name());
    let has_nodes = |text: &str| kafka_signs::says_kafka(text) || text.contains("broker");
    let is_payload = name.split('/').any(|part| matches!(part, "files" | "templates"));

    !is_payload
        && inventories::has_usual_path(name)
        && (is_only || kafka_signs::lines(source.bytes()).any(|line| has_nodes(line.text)))
}

/// Those in a file of plays, tasks or variables.
pub(super) fn of_yaml(repository: &mut AnsibleRepository<'_, '_>, file: FileId) -> Vec<TemplateMistake> {
    if let Some(known) = repository.slips.get(&file) {
        return known.clone();
    }

    let mut slips = in_yaml(repository.reader, file);
    let name = repository.reader.sources.name(file).to_owned();
    keywords::in_list(&repository.value(&name), &mut slips);
    repository.slips.insert(file, slips.clone());
    slips
}

fn in_yaml(reader: &Reader<'_>, file: FileId) -> Vec<TemplateMistake> {
    if let Some(slip) =
        utf16(&reader.sources, file).or_else(|| yaml_mistakes::invalid_byte(&reader.sources, file))
    {
        return vec![slip];
    }

    let tree = reader.yaml(file);
    match yaml_mistakes::syntax_error(&tree).or_else(|| second_document(&tree)) {
        Some(slip) => vec![slip],
        None => yaml_mistakes::repeated_keys(&tree),
    }
}

/// Ansible decodes each file as UTF-8, whatever its byte order mark says.
fn utf16(sources: &Sources, file: FileId) -> Option<TemplateMistake> {
    let content = sources.file(file).content();
    let span = Span::new(file, 0..content.mark_len());
    content
        .encoding()
        .is_utf16()
        .then(|| TemplateMistake { span, mistake: TemplateMistakeKind::Encoding(content.encoding()) })
}

fn second_document(tree: &YamlTree) -> Option<TemplateMistake> {
    let root = tree.span(*tree.documents().get(1)?);
    let start = tree.source().get(..root.range().start)?.rfind("\n---")? + 1;
    let mistake =
        TemplateMistakeKind::Yaml("a file may only have one document; remove this `---`".to_owned());
    Some(TemplateMistake { span: Span::new(tree.file(), start..start + "---".len()), mistake })
}

/// Hides the secrets in the files with slips. Reading has not come to those in a broken file or a lost key.
pub(in super::super) fn hide_secrets(sources: &mut Sources, slips: &[TemplateMistake]) {
    let files: HashSet<FileId> = slips.iter().map(|slip| slip.span.file).collect();
    for file in files {
        let is_vault = data::is_vault(sources.name(file));
        let text = script::text_of(file, sources.file(file).as_str());
        for line in words::lines(&text) {
            let end = line.as_str().find([':', '=']);
            let key = line.range(0..end.unwrap_or(0)).trim();
            let value = line.range(end.map_or(0, |end| end + 1)..usize::MAX).trim();
            let is_reference = value.as_str().contains("{{");
            if (is_vault || data::is_secret(key.as_str())) && !value.is_empty() && !is_reference {
                sources.hide(value.span());
            }
        }
    }
}
