//! Makes a file of the run from what a template has given.

use crate::shared::prelude::*;
use kraftlint_reading::jinja::{ANY_LINES, RenderedTemplate, TracedText};
use kraftlint_reading::properties;
use kraftlint_reading::text::{HOLE, ValueEncoding};

/// Adds a rendered file, and gives its text.
///
/// A comparison must know whether old and new nodes accept each other, so there the text has the passwords of
/// login modules. The file, which frames show, keeps its holes.
pub(super) fn as_file(reader: &mut Reader<'_>, text: &TracedText) -> Text {
    let place = Span::new(text.to_file(&mut reader.sources), 0..text.as_str().len());
    let text = Text::literal(text.as_str(), place, ValueEncoding::default());
    if !reader.options.is_compared {
        return text;
    }

    let (mut filled, mut from) = (Text::at(place), 0);
    for (start, hole) in text.as_str().match_indices(HOLE) {
        let (before, end) = (text.slice().range(from..start), start + hole.len());
        let hole = Span::new(place.file, start..end);
        if let Some(password) = password(&reader.sources, before.as_str(), hole) {
            filled.push(before);
            filled.push_decoded(&password, hole);
            from = end;
        }
    }
    filled.push(text.slice().range(from..text.as_str().len()));
    filled
}

/// The properties in a text that is not a file of the run yet. Their spans are positions in that text.
pub(super) fn parse(text: &str, template: FileId) -> Properties {
    properties::parse_text(
        Text::literal(text, Span::new(template, 0..text.len()), ValueEncoding::default()).slice(),
    )
}

/// A value is unknown as a whole if a statement may have added to it or may set it again, or if it is edited.
pub(super) fn certain_text(
    filled: &RenderedTemplate,
    parsed: &Properties,
    is_edited: impl Fn(&str) -> bool,
) -> TracedText {
    let again = filled.uncertain.iter().flat_map(|text| parse(text, filled.text.place().file).properties);
    let again: HashSet<String> = again.map(|line| line.key.as_str().to_owned()).collect();
    let open = parsed.properties.iter().filter(|line| {
        line.key.known().is_some_and(|key| {
            again.contains(key) || is_edited(key) || line.value.as_str().contains(ANY_LINES)
        })
    });
    filled.text.replace(&Vec::from_iter(open.map(|line| line.value.span().range())), &HOLE.to_string())
}

/// The secret that a hole stands for, if it is a password or a whole login module, and is written as it reads.
fn password(sources: &Sources, before: &str, hole: Span) -> Option<String> {
    let word = before.rsplit([' ', '\t', '\n', HOLE]).next()?;
    let is_module = word.ends_with("sasl.jaas.config=");
    let is_password = word == "password=\"" || (word.starts_with("user_") && word.ends_with("=\""));
    if !is_module && !is_password {
        return None;
    }

    let origin = sources.origin(hole);
    let written = sources.text(origin);
    // An encrypted value has several lines.
    let is_plain = !written.contains(['\\', '\n', '\'']) && (is_module || !written.contains('"'));
    (is_plain && sources.file(origin.file).hidden().contains(&origin.range())).then(|| written.into_owned())
}
