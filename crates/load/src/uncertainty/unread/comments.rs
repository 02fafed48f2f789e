//! The comments for kraftlint that no reader has found. A finding may point into a file in any language.

use crate::shared::files::ignore_comments::directives;
use crate::shared::prelude::*;
use kraftlint_reading::comments::{directive, template};
use kraftlint_reading::compose::ComposeProblem;
use kraftlint_reading::source::role_of;

/// Adds the comments for kraftlint in the files with a gap, unless a reader has found those already.
pub(crate) fn add(reader: &mut Reader<'_>, model: &Model) {
    let problems = model.problems.iter().filter_map(|problem| match problem {
        ComposeProblem::NotSeen(gap) => Some(gap),
        _ => None,
    });
    let gaps = model.nodes.iter().filter_map(|node| node.incomplete.as_ref()).chain(&model.left_out);
    let places = gaps.chain(problems).map(|gap| gap.span).chain(model.unread.iter().map(|one| one.span));

    let mut done: HashSet<FileId> = reader.log.comments.iter().map(|comment| comment.file).collect();
    for file in places.map(|place| reader.sources.origin(place).file) {
        if reader.sources.file(file).may_have_directive() && done.insert(file) {
            reader.log.comments.extend(directives(&reader.sources, file));
        }
    }
}

/// Adds those of all other files, once the last one is read.
pub(crate) fn add_rest(reader: &mut Reader<'_>, model: &mut Model) {
    let producers = model.size_limits.producers.values().flatten();
    let with_limit = HashSet::from_iter(producers.map(|producer| producer.value.file()));

    for file in reader.sources.ids() {
        let source = reader.sources.file(file);
        if source.rendering().is_some() || !source.may_have_directive() {
            continue;
        }

        let mut comments = in_file(reader, file);
        comments.extend(template::find(file, source));
        if with_limit.contains(&file) && by_name::is_program(source.name()) {
            reader.log.comments.extend(comments);
        } else {
            model.other_comments.extend(comments);
        }
    }
}

fn in_file(reader: &Reader<'_>, file: FileId) -> Vec<Span> {
    let source = reader.sources.file(file);
    if by_name::is_script(source) {
        return reader.whole_script(file).comments.clone();
    }
    if role_of(source.name()) == Some(Role::Yaml) && reader.yaml(file).problems().is_empty() {
        let mut all = directives(&reader.sources, file);
        all.retain(|comment| directive::is_in_literal_block(source, *comment));
        all.extend(reader.yaml(file).comments());
        return all;
    }
    directive::find(file, source)
}
