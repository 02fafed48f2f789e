//! Collects the `kraftlint:` comments that no reader has found, because a finding may point into a file in any language.

use crate::shared::files::ignore_comments::directives;
use crate::shared::prelude::*;
use kraftlint_reading::comments::{directive, template};
use kraftlint_reading::compose::ComposeProblem;
use kraftlint_reading::source::role_of;

/// Collects the comments in the files that have a gap or an unread deployment, unless a reader has already found comments there.
pub(crate) fn collect_from_files_with_gaps(reader: &mut Reader<'_>, model: &Model) {
    let node_gaps = model.nodes.iter().filter_map(|node| node.settings_gap.as_ref());
    let compose_gaps = model.problems.iter().filter_map(|problem| match problem {
        ComposeProblem::UnreadInput(gap) => Some(gap),
        _ => None,
    });
    let gaps = node_gaps.chain(&model.skipped_input).chain(compose_gaps);
    let places = gaps.map(|gap| gap.span).chain(model.unread_deployments.iter().map(|unread| unread.span));

    let mut searched_files: HashSet<FileId> =
        reader.log.comments.iter().map(|comment| comment.file).collect();
    for file in places.map(|place| reader.sources.origin(place).file) {
        if reader.sources.file(file).may_have_directive() && searched_files.insert(file) {
            reader.log.comments.extend(directives(&reader.sources, file));
        }
    }
}

/// Collects the comments in all open files that were not rendered. This must run after the last file has been opened.
///
/// Source code that sets a producer's size limit is treated as checked. The comments in the other files go to
/// [`Model::comments_in_searched_files`].
pub(crate) fn collect_from_all_files(reader: &mut Reader<'_>, model: &mut Model) {
    let producers = model.size_limits.producers.values().flatten();
    let files_with_limit = HashSet::from_iter(producers.map(|producer| producer.value.file()));

    for file in reader.sources.ids() {
        let source = reader.sources.file(file);
        if source.rendering().is_some() || !source.may_have_directive() {
            continue;
        }

        let mut comments = find_comments(reader, file);
        comments.extend(template::find(file, source));
        if files_with_limit.contains(&file) && by_name::is_source_code_or_sql(source.name()) {
            reader.log.comments.extend(comments);
        } else {
            model.comments_in_searched_files.extend(comments);
        }
    }
}

/// Returns the comments that may be directives. Scripts and valid YAML are parsed, and other files are only scanned.
fn find_comments(reader: &Reader<'_>, file: FileId) -> Vec<Span> {
    let source = reader.sources.file(file);
    if by_name::is_read_as_script(source) {
        return reader.script_with_messages(file).comments.clone();
    }

    if role_of(source.name()) == Some(Role::Yaml) && reader.yaml(file).problems().is_empty() {
        // To the YAML parser, the comments of a script or a file that is embedded in a literal block are part of a value.
        let mut comments = directives(&reader.sources, file);
        comments.retain(|comment| directive::is_in_literal_block(source, *comment));
        comments.extend(reader.yaml(file).comments());
        return comments;
    }

    directive::find(file, source)
}
