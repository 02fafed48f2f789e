//! What holds for each of several versions of the chart.

use super::super::installs::tree::scalar;
use super::layered_properties;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;

/// What two values have in common, with holes for the rest.
pub(super) fn common(one: &YamlValue, other: &YamlValue) -> YamlValue {
    match (one, other) {
        (YamlValue::Missing, YamlValue::Missing) => YamlValue::Missing,
        (YamlValue::Missing, _) => common(other, one),
        (YamlValue::Scalar(a, _), YamlValue::Scalar(b, _)) if a.as_str() == b.as_str() => one.clone(),
        (YamlValue::Scalar(a, _), YamlValue::Scalar(b, _)) if a.as_str().contains('\n') => {
            scalar(layered_properties::common(a, b))
        }
        (YamlValue::Scalar(a, _), YamlValue::Scalar(b, _)) if a.as_str().contains(':') => {
            // The name of an image stays when its tag differs.
            let name = |text: &'_ Text| text.as_str().rsplit_once(':').map(|(name, _)| format!("{name}:"));
            let mut text = Text::decoded(
                name(a).filter(|own| Some(own) == name(b).as_ref()).unwrap_or_default(),
                a.span(),
            );
            text.push_hole(a.span());
            scalar(text)
        }
        (YamlValue::Scalar(a, _), _) => scalar(Text::hole(a.span())),
        (YamlValue::List(a, place), YamlValue::List(b, _)) if a.len() == b.len() => {
            YamlValue::List(a.iter().zip(b).map(|(a, b)| common(a, b)).collect(), *place)
        }
        (YamlValue::Map(entries, place), _) => {
            let more = other.entries().iter().filter(|(key, _)| one.get(key.as_str()).place().is_none());
            let both = |(key, _): &(Text, YamlValue)| {
                (key.clone(), common(one.get(key.as_str()), other.get(key.as_str())))
            };
            YamlValue::Map(entries.iter().chain(more).map(both).collect(), *place)
        }
        (YamlValue::List(_, place) | YamlValue::Unknown(place), _) => YamlValue::Unknown(*place),
    }
}
