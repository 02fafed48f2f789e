//! Finds mistakes in Helm values: text that is not UTF-8, YAML that does not parse, and duplicate keys.

use super::install::ChartInstall;
use super::tree;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use crate::shared::yaml::yaml_mistakes;
use kraftlint_model::deployments::template_mistakes::{
    TemplateMistake, TemplateMistakeKind, TemplateMistakes,
};
use kraftlint_reading::source::role_of;

/// The opening tags of template languages. Another program fills in a text with one of these before Helm reads it.
const TEMPLATE_TAGS: [&str; 5] = ["{{", "{%", "${", "%{", "<%"];

/// Records the mistakes in the values files and the inline values of `install`.
pub(crate) fn record_for_install(reader: &mut Reader<'_>, install: &ChartInstall) {
    record_for_files(reader, &install.value_files);
    let mistakes =
        install.inline_parts.iter().flat_map(|values| mistakes_in_inline_values(reader, values)).collect();
    record(reader, mistakes);
}

/// Records the mistakes in the values `files`.
pub(crate) fn record_for_files(reader: &mut Reader<'_>, files: &[FileId]) {
    let mistakes = files.iter().flat_map(|file| mistakes_in_file(reader, *file)).collect();
    record(reader, mistakes);
}

fn record(reader: &mut Reader<'_>, mistakes: Vec<TemplateMistake>) {
    if !mistakes.is_empty() {
        reader.log.template_mistakes.push(TemplateMistakes { program: "Helm", inventory: None, mistakes });
    }
}

fn mistakes_in_file(reader: &Reader<'_>, file: FileId) -> Vec<TemplateMistake> {
    let content = reader.sources.file(file).content();
    match content.first_invalid_byte() {
        // A binary file is probably encrypted, for example by git-crypt.
        Some(_) if content.is_binary() => Vec::new(),
        Some(invalid) => {
            let kind = TemplateMistakeKind::Yaml("this is not UTF-8 text; save it as UTF-8".to_owned());
            vec![TemplateMistake { span: Span::new(file, invalid), kind }]
        }
        None => mistakes_in_tree(&reader.yaml(file)),
    }
}

/// Returns the syntax error of `tree` or, if it has none, its duplicate keys. Mistakes that a template may explain are left out.
fn mistakes_in_tree(tree: &YamlTree) -> Vec<TemplateMistake> {
    match yaml_mistakes::syntax_error(tree) {
        Some(error) if may_be_caused_by_template(tree.source(), error.span.range().start) => Vec::new(),
        Some(error) => vec![error],
        // The branches of `{% if %}` may each have the same key.
        None if tree.source().contains("{%") => Vec::new(),
        None => yaml_mistakes::repeated_keys(tree),
    }
}

/// Returns `true` if a template tag is on the line of the error, is on the line before it, or starts any earlier line.
fn may_be_caused_by_template(source: &str, error_offset: usize) -> bool {
    let rest_of_line = source.get(error_offset..).and_then(|rest| rest.find('\n'));
    let line_end = rest_of_line.map_or(source.len(), |length| error_offset + length);
    let up_to_error = source.get(..line_end).unwrap_or(source);

    let has_tag_nearby = up_to_error.rsplit('\n').take(2).any(|line| contains_any(line, &TEMPLATE_TAGS));
    has_tag_nearby || up_to_error.lines().any(|line| starts_with_any(line.trim_start(), &TEMPLATE_TAGS))
}

/// Returns the mistakes in `values`, which is a mapping in a resource, or a string that contains YAML.
fn mistakes_in_inline_values(reader: &Reader<'_>, values: &YamlValue) -> Vec<TemplateMistake> {
    match values {
        YamlValue::Map(_, place) if role_of(reader.sources.name(place.file)) == Some(Role::Yaml) => {
            let in_whole_file = yaml_mistakes::repeated_keys(&reader.yaml(place.file));
            in_whole_file.into_iter().filter(|mistake| place.contains(mistake.span)).collect()
        }
        YamlValue::Scalar(text, _) if text.known_str().is_some() => mistakes_in_text(text),
        _ => Vec::new(),
    }
}

/// Returns the mistakes in a string that contains YAML, with spans that point into the file around it.
fn mistakes_in_text(text: &Text) -> Vec<TemplateMistake> {
    let mut mistakes = mistakes_in_tree(&tree::parse_string(text));
    let span_in_file = |span: Span| text.slice().range(span.range()).span();
    for mistake in &mut mistakes {
        mistake.span = span_in_file(mistake.span);
        if let TemplateMistakeKind::DuplicateKey { first, .. } = &mut mistake.kind {
            *first = span_in_file(*first);
        }
    }
    mistakes
}
