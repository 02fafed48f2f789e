//! What holds for each of several versions of the chart.

use super::super::installs::tree::scalar;
use super::lines;
use crate::shared::prelude::*;
use crate::shared::yaml::value::Value;

/// What two values have in common, with holes for the rest.
pub(super) fn common(one: &Value, other: &Value) -> Value {
    match (one, other) {
        (Value::Missing, Value::Missing) => Value::Missing,
        (Value::Missing, _) => common(other, one),
        (Value::Scalar(a, _), Value::Scalar(b, _)) if a.as_str() == b.as_str() => one.clone(),
        (Value::Scalar(a, _), Value::Scalar(b, _)) if a.as_str().contains('\n') => {
            scalar(lines::common(a, b))
        }
        (Value::Scalar(a, _), Value::Scalar(b, _)) if a.as_str().contains(':') => {
            // The name of an image stays when its tag differs.
            let name = |text: &'_ Text| text.as_str().rsplit_once(':').map(|(name, _)| format!("{name}:"));
            let mut text = Text::decoded(
                name(a).filter(|own| Some(own) == name(b).as_ref()).unwrap_or_default(),
                a.span(),
            );
            text.push_hole(a.span());
            scalar(text)
        }
        (Value::Scalar(a, _), _) => scalar(Text::hole(a.span())),
        (Value::List(a, place), Value::List(b, _)) if a.len() == b.len() => {
            Value::List(a.iter().zip(b).map(|(a, b)| common(a, b)).collect(), *place)
        }
        (Value::Map(entries, place), _) => {
            let more = other.entries().iter().filter(|(key, _)| one.get(key.as_str()).place().is_none());
            let both = |(key, _): &(Text, Value)| {
                (key.clone(), common(one.get(key.as_str()), other.get(key.as_str())))
            };
            Value::Map(entries.iter().chain(more).map(both).collect(), *place)
        }
        (Value::List(_, place) | Value::Unknown(place), _) => Value::Unknown(*place),
    }
}
