//! A place that names a size limit.

use std::rc::Rc;

use super::clues::Clues;
use super::owner::Owner;
use crate::shared::limit_names::Name;
use crate::shared::prelude::*;

pub(super) struct Mention {
    pub(super) name: Name,
    pub(super) place: Span,
    pub(super) owner: Owner,
    pub(super) size: Option<Size>,
    /// The variable for which `size` is only the default.
    pub(super) default_of: Option<String>,
    /// The limit whose value it only hands on.
    pub(super) refers_to: Option<Name>,
    /// Its key together with those above it, as `bare` gives them.
    pub(super) whole_key: String,
    /// The profile in its key, as in Quarkus's `%prod.`.
    pub(super) profile: Option<String>,
    /// Those of its own part of the file, then those that all parts share.
    pub(super) clues: Vec<Rc<Clues>>,
}

#[derive(Clone)]
pub(super) struct Size {
    pub(super) bytes: i64,
    pub(super) written: Text,
}

impl Size {
    /// The value that the model has for a name.
    pub(super) fn of(name: &Name, value: &Text) -> Option<Size> {
        Some(Size { bytes: value.number::<i64>()?.checked_mul(name.unit?)?, written: value.clone() })
    }
}
