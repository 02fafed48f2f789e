//! The number that a node works with before and after, whichever key and unit sets it.

use super::together::NodeFinding;
use crate::base::changes::view::NodePair;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::synonyms;

/// The number that is in effect for a key.
pub(crate) struct EffectiveNumber<'m> {
    /// In the unit of that key.
    pub(crate) value: i64,
    /// `None` for Kafka's default.
    setting: Option<&'m Setting>,
}

impl<'m> EffectiveNumber<'m> {
    /// `None` if it is unknown.
    pub(crate) fn of(node: &'m Node, key: &'static str) -> Option<EffectiveNumber<'m>> {
        let alone = [(key, 1)];
        let (synonyms, wanted_unit) = match synonyms::group_of(key) {
            Some((synonyms, unit)) if unit > 0 => (synonyms, unit),
            _ => (alone.as_slice(), 1),
        };

        // The first key that is set counts. Only the last has a default.
        let (key, unit) = match synonyms.iter().find(|(key, _)| node.settings.get(key).is_some()) {
            Some(first) => first,
            None if node.is_complete() => synonyms.last()?,
            None => return None,
        };

        let lookup = node.lookup(key);
        let value: i64 = lookup.known()?.parse().ok()?;
        Some(EffectiveNumber { value: value.saturating_mul(unit / wanted_unit), setting: lookup.set() })
    }
}

/// A number that differs between the revisions.
pub(super) struct ChangedNumber<'m> {
    pub(super) was: i64,
    pub(super) is: i64,
    /// The key that sets it now.
    key: &'m str,
    node: &'m Node,
    /// `None` if it is a default of Kafka or of the image now.
    line: Option<&'m Setting>,
}

/// What nodes must have in common to share a finding about a number.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct OldNumber {
    value: i64,
    still_has_line: bool,
}

impl<'m> ChangedNumber<'m> {
    /// `None` if the number stays the same, or is unknown in one revision.
    pub(super) fn of(NodePair { old, new }: NodePair<'m>, key: &'static str) -> Option<ChangedNumber<'m>> {
        let was = EffectiveNumber::of(old, key)?.value;
        let EffectiveNumber { value: is, setting } = EffectiveNumber::of(new, key)?;
        if was == is {
            return None;
        }

        let line = setting.filter(|setting| setting.origin != SettingOrigin::Image);
        Some(ChangedNumber { was, is, key: setting.map_or(key, Setting::key), node: new, line })
    }

    /// A finding at its line, or at the node if the line is gone. `was` is the old value for the label.
    pub(super) fn finding(&self, code: Code, message: String, was: impl std::fmt::Display) -> Finding {
        let finding = match self.line {
            Some(setting) => Finding::at(code, setting.place(), message).label(format!("was {was}")),
            None => Finding::new(code, self.node.anchor, message)
                .label(format!("now uses the default; was {was}")),
        };
        finding.key(self.key)
    }

    /// Prepares `finding` to be shared with the nodes that had the same number.
    pub(super) fn found(&self, finding: Finding) -> NodeFinding<OldNumber> {
        // All negative numbers mean that there is no limit.
        let was = OldNumber { value: self.was.max(-1), still_has_line: self.line.is_some() };
        NodeFinding { was, finding }
    }
}
