//! The literal settings in templates and scripts that were not followed to the end. They make no node, but
//! two of them may still contradict each other.

mod parts;
mod surroundings;
mod tags;
mod values;

use std::collections::BTreeMap;

use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use kraftlint_model::{Excerpt, UnreadKind};
use kraftlint_reading::jinja;
use kraftlint_reading::text::ValueEncoding;
use surroundings::ExcerptContext;

pub(crate) fn find(reader: &mut Reader<'_>, model: &Model) -> Vec<Excerpt> {
    let files = open_files(reader, model);
    let surroundings = ExcerptContext::new(reader, model);

    let mut found = Vec::new();
    for (file, part_of) in &files {
        found.extend(in_file(reader, &surroundings, *file, *part_of));
    }

    let with_comments: HashSet<FileId> = reader.log.comments.iter().map(|comment| comment.file).collect();
    for file in files.into_keys().filter(|file| !with_comments.contains(file)) {
        let source = reader.sources.file(file);
        if source.may_have_directive() {
            reader.log.comments.extend(script::comment_lines(file, source.as_str()));
        }
    }
    found
}

/// The files with unknown parts, each with its node if it has one.
fn open_files(reader: &Reader<'_>, model: &Model) -> BTreeMap<FileId, Option<NodeRef>> {
    let sources = &reader.sources;
    let (mut files, mut of_charts) = (BTreeMap::new(), HashSet::default());
    for unread in &model.unread {
        let file = unread.span.file;
        match unread.form {
            UnreadKind::Template
            | UnreadKind::Settings
            | UnreadKind::Pod
            | UnreadKind::BrokenManifest(..) => _ = files.insert(file, None),
            UnreadKind::Chart(_) => {
                _ = of_charts.insert(path::child(path::parent(sources.name(file)), "templates"))
            }
            _ => {}
        }
    }

    let mut first_nodes = HashMap::default();
    for node in &model.nodes {
        let file = node.anchor.file;
        if *first_nodes.entry(file).or_insert(node.at) == node.at && is_open(reader, node) {
            files.insert(file, Some(node.at));
        } else {
            files.remove(&file);
        }
    }

    if !of_charts.is_empty() {
        for file in sources.ids() {
            let is_of_chart =
                path::folders_above(sources.name(file)).any(|folder| of_charts.contains(folder));
            if is_of_chart && kafka_signs::server_settings(sources.file(file).bytes()).is_some() {
                files.insert(file, first_nodes.get(&file).copied());
            }
        }
    }

    files.retain(|file, _| {
        sources.file(*file).rendering().is_none()
            && !by_name::is_for_tests(reader.names.below_root(sources.name(*file)))
    });
    files
}

fn is_open(reader: &Reader<'_>, node: &Node) -> bool {
    if node.process.is_some() || node.host.is_some() {
        return false;
    }
    let file = node.anchor.file;
    let has_holes = node.settings.iter().any(|setting| setting.value.known().is_none());
    jinja::is_template(reader.sources.name(file)) || has_holes && reader.says(file, &["$", "{{"])
}

/// In a template, `#}` and `//` do not start comments, so only a script loses its comments and messages here.
fn text_of(reader: &Reader<'_>, file: FileId) -> Text {
    let source = reader.sources.file(file);
    if by_name::is_script(source) {
        return reader.code(file);
    }
    Text::literal(source.as_str(), Span::new(file, 0..source.bytes().len()), ValueEncoding::default())
}

fn in_file(
    reader: &Reader<'_>,
    surroundings: &ExcerptContext<'_>,
    file: FileId,
    part_of: Option<NodeRef>,
) -> Vec<Excerpt> {
    let (name, text) = (reader.sources.name(file), text_of(reader, file));
    let has_line =
        |start: &str| kafka_signs::lines(text.as_str().as_bytes()).any(|line| line.text.starts_with(start));
    let has_services = has_line("services:") && !has_line("profiles:");

    let mut found = Vec::new();
    for part in parts::of(&text) {
        let (shown, anchor) = (reader.names.below_root(name), Span::new(file, 0..0));
        let node = Node {
            settings: part.settings,
            incomplete: Some(InputGap::new(
                anchor,
                GapCause::Placeholder,
                "only its literal settings are known",
            )),
            ..Node::new(shown, anchor, path::parent(name), reader.options_in(file).versions())
        };
        found.push(Excerpt {
            part_of,
            is_branch: part.is_branch,
            is_service: has_services && part.is_unconditional,
            is_shared: !part.is_branch && surroundings.is_shared(&node),
            may_forward: surroundings.may_forward(&node),
            node,
        });
    }
    found
}
