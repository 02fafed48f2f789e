//! Values that Helm cannot parse, or that have a key twice.

use super::install::ChartInstall;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use crate::shared::yaml::yaml_mistakes;
use kraftlint_model::deployments::template_mistakes::{
    TemplateMistake, TemplateMistakeKind, TemplateMistakes,
};
use kraftlint_reading::source::{FileContent, role_of};
use kraftlint_reading::yaml;

/// Another program fills in a text with one of these, before Helm reads it.
const TAGS: [&str; 5] = ["{{", "{%", "${", "%{", "<%"];

/// Notes the slips in all values of an installation.
pub(crate) fn of_install(reader: &mut Reader<'_>, install: &ChartInstall) {
    of_files(reader, &install.value_files);
    let found = install.inline_parts.iter().flat_map(|values| inline(reader, values)).collect();
    note(reader, found);
}

/// The same for some values files.
pub(crate) fn of_files(reader: &mut Reader<'_>, files: &[FileId]) {
    let found = files.iter().flat_map(|file| in_file(reader, *file)).collect();
    note(reader, found);
}

fn note(reader: &mut Reader<'_>, all: Vec<TemplateMistake>) {
    if !all.is_empty() {
        reader.log.slips.push(TemplateMistakes { program: "Helm", inventory: None, all });
    }
}

fn in_file(reader: &Reader<'_>, file: FileId) -> Vec<TemplateMistake> {
    let content = reader.sources.file(file).content();
    match content.first_invalid() {
        // git-crypt has encrypted it.
        Some(_) if content.is_binary() => Vec::new(),
        Some(invalid) => {
            let mistake = TemplateMistakeKind::Yaml("this is not UTF-8 text; save it as UTF-8".to_owned());
            vec![TemplateMistake { span: Span::new(file, invalid), mistake }]
        }
        None => in_tree(&reader.yaml(file)),
    }
}

fn in_tree(tree: &YamlTree) -> Vec<TemplateMistake> {
    let Some(error) = yaml_mistakes::syntax_error(tree) else {
        return if tree.source().contains("{%") { Vec::new() } else { yaml_mistakes::repeated_keys(tree) };
    };

    // A tag may break its own line, and the next one.
    let (source, at) = (tree.source(), error.span.range().start);
    let end = source.get(at..).and_then(|rest| rest.find('\n')).map_or(source.len(), |length| at + length);
    let before = source.get(..end).unwrap_or(source);
    let mut near = before.rsplit('\n').take(2);
    let has_tag = |line: &str| contains_any(line, &TAGS);
    let starts_with_tag = |line: &str| starts_with_any(line.trim_start(), &TAGS);
    if near.any(has_tag) || before.lines().any(starts_with_tag) { Vec::new() } else { vec![error] }
}

/// `values` is a mapping in a resource, or a text with YAML.
fn inline(reader: &Reader<'_>, values: &YamlValue) -> Vec<TemplateMistake> {
    match values {
        YamlValue::Map(_, place) if role_of(reader.sources.name(place.file)) == Some(Role::Yaml) => {
            let all = yaml_mistakes::repeated_keys(&reader.yaml(place.file));
            all.into_iter().filter(|slip| place.contains(slip.span)).collect()
        }
        YamlValue::Scalar(text, _) if text.known().is_some() => in_text(text),
        _ => Vec::new(),
    }
}

fn in_text(text: &Text) -> Vec<TemplateMistake> {
    let mut found = in_tree(&yaml::parse(text.file(), &FileContent::utf8(text.as_str()), false));
    let outside = |span: Span| text.slice().range(span.range()).span();
    for slip in &mut found {
        slip.span = outside(slip.span);
        if let TemplateMistakeKind::Repeated { first, .. } = &mut slip.mistake {
            *first = outside(*first);
        }
    }
    found
}
