//! Extracts the literal settings from templates and scripts that could not be read completely.
//!
//! These settings do not make a node of the model, but two of them may still contradict each other.

mod parts;
mod sections;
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

/// Returns the excerpts of all partly read files, and collects the `kraftlint:` comments in those files.
pub(crate) fn find(reader: &mut Reader<'_>, model: &Model) -> Vec<Excerpt> {
    let files = partly_read_files(reader, model);
    let context = ExcerptContext::new(reader, model);

    let mut excerpts = Vec::new();
    for (file, part_of) in &files {
        excerpts.extend(excerpts_in_file(reader, &context, *file, *part_of));
    }

    let files_with_comments: HashSet<FileId> =
        reader.log.comments.iter().map(|comment| comment.file).collect();
    for file in files.into_keys().filter(|file| !files_with_comments.contains(file)) {
        let source = reader.sources.file(file);
        if source.may_have_directive() {
            reader.log.comments.extend(script::comment_lines(file, source.as_str()));
        }
    }
    excerpts
}

/// Returns the files that have unread settings, each with the node that was read from it, if any. Rendered files and tests are left out.
fn partly_read_files(reader: &Reader<'_>, model: &Model) -> BTreeMap<FileId, Option<NodeRef>> {
    let sources = &reader.sources;
    let mut files = BTreeMap::new();
    for unread in &model.unread_deployments {
        if matches!(
            unread.kind,
            UnreadKind::Template | UnreadKind::Settings | UnreadKind::Pod | UnreadKind::BrokenManifest(..)
        ) {
            files.insert(unread.span.file, None);
        }
    }

    // A file from which nodes were read is only kept if it has exactly one node, and that node is a template.
    let mut first_node_by_file = HashMap::default();
    for node in &model.nodes {
        let file = node.anchor.file;
        let is_first_in_file = *first_node_by_file.entry(file).or_insert(node.node_ref) == node.node_ref;
        if is_first_in_file && is_unfilled_template(reader, node) {
            files.insert(file, Some(node.node_ref));
        } else {
            files.remove(&file);
        }
    }

    for file in unread_chart_templates(sources, model) {
        files.insert(file, first_node_by_file.get(&file).copied());
    }

    files.retain(|file, _| {
        sources.file(*file).rendering().is_none()
            && !by_name::is_for_tests(reader.names.below_root(sources.name(*file)))
    });
    files
}

/// Returns the templates with server settings in the charts that were not read.
fn unread_chart_templates(sources: &Sources, model: &Model) -> Vec<FileId> {
    let charts = model.unread_deployments.iter().filter(|unread| matches!(unread.kind, UnreadKind::Chart(_)));
    let template_folders: HashSet<String> =
        charts.map(|chart| path::child(path::parent(sources.name(chart.span.file)), "templates")).collect();
    if template_folders.is_empty() {
        return Vec::new();
    }

    sources
        .ids()
        .filter(|file| {
            path::folders_above(sources.name(*file)).any(|folder| template_folders.contains(folder))
        })
        .filter(|file| kafka_signs::first_server_setting(sources.file(*file).bytes()).is_some())
        .collect()
}

/// Returns `true` if `node` has no container or host, and was read from a Jinja template or from a file with unfilled placeholders.
fn is_unfilled_template(reader: &Reader<'_>, node: &Node) -> bool {
    if node.process.is_some() || node.host.is_some() {
        return false;
    }

    let file = node.anchor.file;
    let has_unknown_values = node.settings.iter().any(|setting| setting.value.known_str().is_none());
    jinja::has_jinja_extension(reader.sources.name(file))
        || (has_unknown_values && reader.code_contains(file, &["$", "{{"]))
}

/// Returns an excerpt for each group of settings in `file` that take effect together. `part_of` is the node that was read from the file.
fn excerpts_in_file(
    reader: &Reader<'_>,
    context: &ExcerptContext<'_>,
    file: FileId,
    part_of: Option<NodeRef>,
) -> Vec<Excerpt> {
    let text = searchable_text(reader, file);
    let has_line =
        |prefix: &str| kafka_signs::lines(text.as_str().as_bytes()).any(|line| line.text.starts_with(prefix));
    // With profiles, the services of a compose file need not run together.
    let services_run_together = has_line("services:") && !has_line("profiles:");

    let mut excerpts = Vec::new();
    for part in parts::split(&text) {
        let node = incomplete_node(reader, file, part.settings);
        excerpts.push(Excerpt {
            part_of,
            is_branch: part.is_branch,
            is_service: services_run_together && part.is_unconditional,
            is_shared_by_hosts: !part.is_branch && context.is_shared_by_hosts(&node),
            may_forward: context.may_forward_to_controller_port(&node),
            node,
        });
    }
    excerpts
}

/// Returns the text of `file`. Only a script loses its comments and messages, because `#}` and `//` do not start comments in a template.
fn searchable_text(reader: &Reader<'_>, file: FileId) -> Text {
    let source = reader.sources.file(file);
    if by_name::is_read_as_script(source) {
        return reader.code(file);
    }
    Text::literal(source.as_str(), Span::new(file, 0..source.bytes().len()), ValueEncoding::default())
}

/// Creates a node that has these `settings`, and whose other settings are unknown.
fn incomplete_node(reader: &Reader<'_>, file: FileId, settings: KafkaSettings) -> Node {
    let name = reader.sources.name(file);
    let anchor = Span::new(file, 0..0);
    Node {
        settings,
        settings_gap: Some(InputGap::new(
            anchor,
            GapCause::Placeholder,
            "only its literal settings are known",
        )),
        ..Node::new(
            reader.names.below_root(name),
            anchor,
            path::parent(name),
            reader.options_of_file(file).default_versions(),
        )
    }
}
