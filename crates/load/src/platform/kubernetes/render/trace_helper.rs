//! Where a value comes from that a helper computes, as in `value: {{ include "kafka.voters" . }}`.

use super::template::{NamedTemplates, TemplatePart};
use super::values::ChartValues;
use crate::shared::prelude::*;
use kraftlint_reading::source::render::RenderedOrigin;

/// No more helpers are followed for one action.
const MOST_HELPERS: usize = 8;

/// The origins in the `text` that an `action` has printed.
pub(super) fn origins(
    action: &TemplatePart<'_>,
    text: Slice<'_>,
    definitions: &NamedTemplates<'_, '_>,
    values: &ChartValues<'_>,
) -> Vec<RenderedOrigin> {
    let lines = lines_of_helpers(action, definitions);
    let paths: HashSet<&str> = lines.iter().copied().flatten().flat_map(TemplatePart::paths).collect();
    let origin = |part: Slice<'_>, source: Span| RenderedOrigin {
        rendered: part.span(),
        source,
        through: Some(action.span),
    };
    let from_value = |part: Slice<'_>| {
        let all = paths.iter().filter_map(|path| values.root.at(path).scalar());
        let mut equal = all.filter(|value| value.as_str() == part.as_str());
        let first = equal.next()?;
        equal.next().is_none().then(|| origin(part, first.span()))
    };

    // Names and images mean more where they are used.
    let name = included(action).unwrap_or("").to_ascii_lowercase();
    if lines.is_empty() || name.ends_with("name") || name.ends_with("image") {
        return Vec::new();
    }
    if let Some(whole) = from_value(text) {
        return vec![whole];
    }

    let ports = text.split(b',').filter_map(|entry| from_value(entry.rsplit_once(b':')?.1));
    let whole = printing_line(&lines, text.as_str()).map(|line| origin(text, line));
    whole.into_iter().chain(ports).collect()
}

fn included<'t>(action: &TemplatePart<'t>) -> Option<&'t str> {
    let mut rests = ["include \"", "template \""].into_iter().filter_map(|call| action.text.split_once(call));
    rests.next()?.1.split('"').next()
}

/// The lines of the helper that `action` includes, and of those that this includes.
fn lines_of_helpers<'l, 't>(
    action: &TemplatePart<'_>,
    definitions: &NamedTemplates<'l, 't>,
) -> Vec<&'l [TemplatePart<'t>]> {
    let (mut names, mut lines) = (Vec::from_iter(included(action)), Vec::new());
    for at in 0..MOST_HELPERS {
        let Some(body) = names.get(at).and_then(|name| definitions.get(*name)) else { continue };
        lines.extend(body.iter().map(Vec::as_slice));
        for name in body.iter().flatten().filter_map(included) {
            if names.len() < MOST_HELPERS && !names.contains(&name) {
                names.push(name);
            }
        }
    }
    lines
}

/// The one line whose fixed words make up most of `text`. The signs of an address count most.
fn printing_line(lines: &[&[TemplatePart<'_>]], text: &str) -> Option<Span> {
    let score = |line: &[TemplatePart<'_>]| {
        let words = Vec::from_iter(line.iter().flat_map(fixed_words));
        let found = words.iter().filter(|word| text.contains(**word));
        (found.clone().any(|word| word.contains([':', '@'])), found.map(|word| word.len()).sum::<usize>())
    };
    let best = lines.iter().map(|line| score(line)).max().filter(|(_, length)| *length > 1)?;
    let [line] = Vec::from_iter(lines.iter().filter(|line| score(line) == best))[..] else { return None };
    line.iter().filter(|part| !part.text.trim().is_empty()).map(|part| part.span).reduce(Span::cover)
}

/// Plain text, or what the format of a `printf` has around its verbs.
fn fixed_words<'t>(part: &TemplatePart<'t>) -> Vec<&'t str> {
    if !part.is_action {
        return vec![part.text.trim()];
    }
    let format = part.text.split_once("printf \"").and_then(|(_, rest)| rest.split('"').next());
    let mut pieces = format.unwrap_or("").split('%');
    pieces.next().into_iter().chain(pieces.filter_map(|piece| piece.get(1..))).collect()
}
