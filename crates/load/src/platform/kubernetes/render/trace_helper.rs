//! Traces text that a helper (a named template) computes, as in `value: {{ include "kafka.voters" . }}`.

use super::chart_values::ChartValues;
use super::template::{NamedTemplates, TemplatePart};
use super::trace_values::{exactly_one, origin_through};
use crate::shared::prelude::*;
use kraftlint_reading::source::render::RenderedOrigin;

/// The maximum number of helpers that are followed for one action.
const MAX_HELPERS: usize = 8;

/// Returns the origins of the `output` that `action` printed, if the action includes a helper.
pub(super) fn origins(
    action: &TemplatePart<'_>,
    output: Slice<'_>,
    named_templates: &NamedTemplates<'_, '_>,
    values: &ChartValues<'_>,
) -> Vec<RenderedOrigin> {
    let Some(helper) = included_name(action) else { return Vec::new() };
    // For helpers such as `kafka.fullname` and `kafka.image`, the line that includes them is the more useful location.
    if ends_with_any(&helper.to_ascii_lowercase(), &["name", "image"]) {
        return Vec::new();
    }

    let lines = helper_lines(helper, named_templates);
    let paths: HashSet<&str> = lines.iter().copied().flatten().flat_map(TemplatePart::value_paths).collect();
    let trace_to_value = |text: Slice<'_>| {
        let scalars = paths.iter().filter_map(|path| values.root.lookup(path).scalar());
        let source = exactly_one(scalars.filter(|scalar| scalar.as_str() == text.as_str()))?;
        Some(origin_through(action, text, source.span()))
    };
    if let Some(origin) = trace_to_value(output) {
        return vec![origin];
    }

    // In a list such as `0@kafka-0:9093,1@kafka-1:9093`, the ports may still come straight from the values.
    let ports = output.split(b',').filter_map(|address| trace_to_value(address.rsplit_once(b':')?.1));
    let line = best_matching_line(&lines, output.as_str()).map(|line| origin_through(action, output, line));
    line.into_iter().chain(ports).collect()
}

/// Returns the name of the helper that `action` calls with `include` or `template`.
fn included_name<'t>(action: &TemplatePart<'t>) -> Option<&'t str> {
    let (_, rest) =
        ["include \"", "template \""].into_iter().find_map(|call| action.text.split_once(call))?;
    rest.split('"').next()
}

/// Returns the lines of `helper` and of the helpers that it includes, directly or indirectly.
fn helper_lines<'l, 't>(
    helper: &str,
    named_templates: &NamedTemplates<'l, 't>,
) -> Vec<&'l [TemplatePart<'t>]> {
    let mut names = vec![helper];
    let mut lines = Vec::new();
    // `names` grows while it is visited.
    for index in 0..MAX_HELPERS {
        let Some(body) = names.get(index).and_then(|name| named_templates.get(*name)) else { continue };
        lines.extend(body.iter().map(Vec::as_slice));
        for name in body.iter().flatten().filter_map(included_name) {
            if names.len() < MAX_HELPERS && !names.contains(&name) {
                names.push(name);
            }
        }
    }
    lines
}

/// How well the literal text of a line matches an output. The fields are compared in order.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct MatchScore {
    /// Whether a matching fragment contains the `:` or `@` of an address.
    has_address_separator: bool,
    matched_bytes: usize,
}

/// Returns the line whose literal text matches `output` best, or `None` if there is a tie or at most one byte matches.
fn best_matching_line(lines: &[&[TemplatePart<'_>]], output: &str) -> Option<Span> {
    let best = lines.iter().map(|line| match_score(line, output)).max()?;
    if best.matched_bytes <= 1 {
        return None;
    }

    let line = exactly_one(lines.iter().filter(|line| match_score(line, output) == best))?;
    line.iter().filter(|part| !part.text.trim().is_empty()).map(|part| part.span).reduce(Span::cover)
}

fn match_score(line: &[TemplatePart<'_>], output: &str) -> MatchScore {
    let mut score = MatchScore { has_address_separator: false, matched_bytes: 0 };
    for fragment in line.iter().flat_map(literal_fragments).filter(|fragment| output.contains(fragment)) {
        score.has_address_separator |= fragment.contains([':', '@']);
        score.matched_bytes += fragment.len();
    }
    score
}

/// Returns the text that a part always prints: its literal text, or the text around the verbs (such as `%s`) of a `printf` format.
fn literal_fragments<'t>(part: &TemplatePart<'t>) -> Vec<&'t str> {
    if !part.is_action {
        return vec![part.text.trim()];
    }
    let format = part.text.split_once("printf \"").and_then(|(_, rest)| rest.split('"').next());
    let mut pieces = format.unwrap_or("").split('%');
    let before_first_verb = pieces.next();
    let after_verbs = pieces.filter_map(|piece| piece.get(1..));
    before_first_verb.into_iter().chain(after_verbs).collect()
}
