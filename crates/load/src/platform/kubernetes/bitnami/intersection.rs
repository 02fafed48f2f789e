//! Computes what the objects from two versions of the chart have in common, for releases whose version is not pinned.

use super::super::installs::tree::scalar;
use super::layered_properties;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

/// Returns a value with the parts that are equal in `left` and `right`, and with holes for the rest.
pub(super) fn intersect(left: &YamlValue, right: &YamlValue) -> YamlValue {
    match (left, right) {
        (YamlValue::Missing, YamlValue::Missing) => YamlValue::Missing,
        // A missing value has no span for the hole, so the sides are swapped.
        (YamlValue::Missing, _) => intersect(right, left),
        (YamlValue::Scalar(left_text, _), YamlValue::Scalar(right_text, _)) => {
            if left_text.as_str() == right_text.as_str() {
                left.clone()
            } else {
                scalar(intersect_different_texts(left_text, right_text))
            }
        }
        (YamlValue::Scalar(text, _), _) => scalar(Text::hole(text.span())),
        (YamlValue::List(left_items, span), YamlValue::List(right_items, _))
            if left_items.len() == right_items.len() =>
        {
            let pairs = left_items.iter().zip(right_items);
            YamlValue::List(pairs.map(|(left, right)| intersect(left, right)).collect(), *span)
        }
        (YamlValue::Map(_, span), _) => YamlValue::Map(intersect_entries(left, right), *span),
        (YamlValue::List(_, span) | YamlValue::Unknown(span), _) => YamlValue::Unknown(*span),
    }
}

/// Returns the common part of two different scalars, which is a hole unless they look like property files or images.
fn intersect_different_texts(left: &Text, right: &Text) -> Text {
    // A text with several lines is taken for a property file.
    if left.as_str().contains('\n') {
        return layered_properties::intersect_files(left, right);
    }

    // The repository of an image stays known if only the tags differ, as in `bitnami/kafka:3.9.0` and `bitnami/kafka:4.0.0`.
    let Some((repository, _)) = left.as_str().rsplit_once(':') else { return Text::hole(left.span()) };
    let has_same_repository = right.as_str().rsplit_once(':').is_some_and(|(other, _)| other == repository);
    let prefix = if has_same_repository { format!("{repository}:") } else { String::new() };
    let mut text = Text::decoded(prefix, left.span());
    text.push_hole(left.span());
    text
}

/// Returns an entry for each key of either mapping, with the intersection of its two values.
fn intersect_entries(left: &YamlValue, right: &YamlValue) -> Vec<(Text, YamlValue)> {
    let only_in_right = right.entries().iter().filter(|(key, _)| left.get(key.as_str()).place().is_none());
    left.entries()
        .iter()
        .chain(only_in_right)
        .map(|(key, _)| (key.clone(), intersect(left.get(key.as_str()), right.get(key.as_str()))))
        .collect()
}
