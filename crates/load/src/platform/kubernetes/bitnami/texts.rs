//! Builds the texts that the chart's templates print, with spans that point into the user's values.

use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::schema::KubernetesType;
use kraftlint_reading::text::HOLE;

/// The smallest number that Go's templates print with an exponent, if it is a float.
const FIRST_NUMBER_WITH_EXPONENT: u64 = 1_000_000;

/// Returns `content` as a text that corresponds to `span` as a whole. Each [`HOLE`] character becomes a hole.
pub(super) fn generated_text(content: &str, span: Span) -> Text {
    let mut text = Text::empty_at(span);
    for (index, part) in content.split(HOLE).enumerate() {
        if index > 0 {
            text.push_hole(span);
        }
        text.push_decoded(part, span);
    }
    text
}

/// Returns `text` in upper case, with the same span.
pub(super) fn uppercase(text: &Text) -> Text {
    generated_text(&text.as_str().to_uppercase(), text.span())
}

/// Joins `entries` with commas. Returns `None` if there are no entries.
pub(super) fn join_with_commas(entries: impl IntoIterator<Item = Text>) -> Option<Text> {
    entries.into_iter().reduce(|mut joined, entry| {
        joined.push_decoded(",", entry.span());
        joined.push(entry.slice());
        joined
    })
}

/// Joins the scalar items of a YAML list with commas. Returns `None` if there are no such items.
pub(super) fn join_list_items(list: &YamlValue) -> Option<Text> {
    join_with_commas(list.list().iter().filter_map(YamlValue::scalar).cloned())
}

/// Returns a scalar as a template prints it.
///
/// Helm reads each number in a values file as a float, so an unquoted `1048576` is printed as `1.048576e+06`.
pub(super) fn as_helm_prints(value: &YamlValue) -> Option<Text> {
    let text = value.canonical_scalar()?;
    if let Some(number) = text.number::<u64>()
        && number >= FIRST_NUMBER_WITH_EXPONENT
        && value.kind() != Some(KubernetesType::Text)
    {
        let scientific = format!("{number:e}");
        let (mantissa, exponent) = scientific.split_once('e')?;
        return Some(Text::decoded(format!("{mantissa}e+{exponent:0>2}"), text.span()));
    }
    Some(text)
}
