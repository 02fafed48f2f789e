//! Prepares the output of a template for the other readers: masks the values that are uncertain, and adds the text to the sources.
//!
//! Also gives such a file its path in the model, and describes the lines that could not be evaluated.

use crate::shared::prelude::*;
use crate::shared::properties::owner;
use kraftlint_model::Host;
use kraftlint_reading::jinja::{ANY_LINES, RenderedTemplate, TracedText};
use kraftlint_reading::properties;
use kraftlint_reading::text::{HOLE, ValueEncoding};

/// Adds a rendered file to the sources, and returns its text.
///
/// A comparison of two revisions must know whether old and new nodes accept each other's credentials, so there the returned text
/// has the passwords of login modules. The file itself, which snippets show, keeps holes in their place.
pub(super) fn add_rendered_file(reader: &mut Reader<'_>, text: &TracedText) -> Text {
    let place = Span::new(text.add_as_rendered_file(&mut reader.sources), 0..text.as_str().len());
    let text = Text::literal(text.as_str(), place, ValueEncoding::default());
    if reader.options.is_compared { with_passwords(&reader.sources, &text, place) } else { text }
}

/// Returns the `text` of the whole file at `place`, with the passwords of login modules in place of their holes.
fn with_passwords(sources: &Sources, text: &Text, place: Span) -> Text {
    let (mut result, mut copied_end) = (Text::empty_at(place), 0);
    for (start, hole) in text.as_str().match_indices(HOLE) {
        let (before, end) = (text.slice().range(copied_end..start), start + hole.len());
        let hole = Span::new(place.file, start..end);
        if let Some(password) = hidden_password(sources, before.as_str(), hole) {
            result.push(before);
            result.push_decoded(&password, hole);
            copied_end = end;
        }
    }
    result.push(text.slice().range(copied_end..text.as_str().len()));
    result
}

/// Returns the secret that a `hole` hides, if the text `before` it introduces a password or a whole login module.
fn hidden_password(sources: &Sources, before: &str, hole: Span) -> Option<String> {
    let word = before.rsplit([' ', '\t', '\n', HOLE]).next()?;
    let is_login_module = word.ends_with("sasl.jaas.config=");
    let is_password = word == "password=\"" || (word.starts_with("user_") && word.ends_with("=\""));
    if !is_login_module && !is_password {
        return None;
    }

    let origin = sources.origin(hole);
    let written = sources.text(origin);
    // Text with escapes or quotes would need decoding, and an encrypted value has several lines.
    let is_literal = !written.contains(['\\', '\n', '\'']) && (is_login_module || !written.contains('"'));
    if !is_literal || !sources.file(origin.file).hidden().contains(&origin.range()) {
        return None;
    }
    Some(written.into_owned())
}

/// Returns the text of a rendered property file with its uncertain values masked, if it configures a broker or a controller.
pub(super) fn server_text(contents: &RenderedTemplate) -> Option<TracedText> {
    let parsed = parse_properties(contents.text.as_str(), contents.text.place().file);
    owner::is_server(&parsed).then(|| mask_uncertain_values(contents, &parsed, |_| false))
}

/// Parses a text that is not in the sources yet. The spans of the result are positions in `text`, although they name `template`.
pub(super) fn parse_properties(text: &str, template: FileId) -> Properties {
    properties::parse_text(
        Text::literal(text, Span::new(template, 0..text.len()), ValueEncoding::default()).slice(),
    )
}

/// Replaces a value with a hole if its key `is_edited`, or if a statement with an unknown condition may extend it or set it again.
pub(super) fn mask_uncertain_values(
    contents: &RenderedTemplate,
    parsed: &Properties,
    is_edited: impl Fn(&str) -> bool,
) -> TracedText {
    let template = contents.text.place().file;
    let uncertain_lines =
        contents.conditional_texts.iter().flat_map(|text| parse_properties(text, template).properties);
    let uncertain_keys: HashSet<String> = uncertain_lines.map(|line| line.key.as_str().to_owned()).collect();

    let mut ranges = Vec::new();
    for line in &parsed.properties {
        let Some(key) = line.key.known_str() else { continue };
        if uncertain_keys.contains(key) || is_edited(key) || line.value.as_str().contains(ANY_LINES) {
            ranges.push(line.value.span().range());
        }
    }
    contents.text.replace(&ranges, &HOLE.to_string())
}

/// Returns the gap for a line of a rendered file that could not be evaluated.
pub(super) fn unknown_lines_gap(place: Span) -> InputGap {
    let reason = "a part of the template depends on a value that is only known when Ansible runs";
    InputGap::new(place, GapCause::UnknownLines, reason)
}

/// Returns the name under which the model knows the file at `path` on a host, which is below the host's folder.
pub(super) fn path_in_model(host: &Host, path: &str) -> String {
    path::join(&host.folder, path.replace(HOLE, "_").trim_start_matches(['/', '~']).trim_start_matches('/'))
}
