//! The values that a program beside the brokers runs with, set or by default.

use crate::base::prelude::*;

/// The value of a key with a default; `None` if it is unknown.
pub(crate) fn value<'n>(
    neighbour: &'n Neighbour,
    (key, default): (&str, Option<&'n str>),
) -> Option<&'n str> {
    match neighbour.non_blank_setting(key) {
        Some(setting) => setting.value.known_str().map(str::trim),
        None if neighbour.is_complete => default,
        None => None,
    }
}
