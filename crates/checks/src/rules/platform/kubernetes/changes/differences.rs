//! The values of an object that differ between two revisions, and how a finding shows them.

use std::cmp::Ordering;

use crate::base::prelude::*;
use crate::base::wording::command;
use kraftlint_model::{ObjectField, ObjectName};
use kraftlint_reading::size::SizeNotation;

/// One change to an object.
pub(super) struct ObjectChange<'m> {
    pub(super) key: &'static str,
    /// Where it shows in the later revision.
    pub(super) place: &'m Text,
    /// A clause with the old and the new value.
    pub(super) text: String,
    pub(super) label: String,
}

impl<'m> ObjectChange<'m> {
    /// `None` if the values are the same, or one is unknown. `owner` follows the key, as in ` of volume 1`.
    pub(super) fn of(key: &'static str, owner: &str, old: &Text, new: &'m Text) -> Option<ObjectChange<'m>> {
        let (was, is) = old.known_str().zip(new.known_str()).filter(|(was, is)| was != is)?;
        let [was, is] = [was, is].map(|value| if value.is_empty() { "unset" } else { value });
        let text = format!("{key}{owner} changes from {was} to {is}");
        Some(ObjectChange { key, place: new, text, label: format!("was {was}") })
    }
}

pub(super) fn in_fields<'m>(
    owner: &str,
    old: &[ObjectField],
    new: &'m [ObjectField],
) -> Vec<ObjectChange<'m>> {
    old.iter().zip(new).filter_map(|((_, old), (key, new))| ObjectChange::of(key, owner, old, new)).collect()
}

/// How the new size compares with the old one, if both are known.
pub(super) fn growth(old: &Text, new: &Text) -> Option<Ordering> {
    let bytes = |size: &Text| SizeNotation::Kubernetes.parse_bytes(size.known_str()?);
    Some(bytes(new)?.cmp(&bytes(old)?))
}

/// One finding for all changes to an object, since they are accepted or refused together.
pub(super) fn report(code: Code, outcome: &str, all: &[ObjectChange<'_>]) -> Option<Finding> {
    let (first, others) = all.split_first()?;
    // A value that is no longer set has no place of its own, so the message has to name it.
    let texts: Vec<&str> = all.iter().map(|one| one.text.as_str()).collect();
    let finding = Finding::at(code, first.place.slice(), format!("{outcome}: {}", join_names(&texts)))
        .label(first.label.clone())
        .key(first.key);
    Some(others.iter().fold(finding, |finding, one| finding.related_text(one.place, one.label.clone())))
}

/// The start of a command for the namespace of an object.
pub(super) fn kubectl(object: &ObjectName) -> String {
    command::kubectl(object.namespace.as_ref().map(Text::as_str))
}
