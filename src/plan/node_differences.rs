//! Collects the differences between the two revisions of one node.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use super::difference::{BeforeAndAfter, DifferenceKind, PlanDifference};
use super::parts::ChangedPart;
use super::revision::NodeInRevision;
use super::{holes, printable};
use kraftlint_checks::diagnostic::mask;
use kraftlint_checks::join_names;
use kraftlint_checks::rollout::{ApplyEffect, StaticUpdate};
use kraftlint_knowledge::kafka::setting::SettingOrigin;
use kraftlint_model::diff::effective::EffectiveValue;
use kraftlint_model::diff::node_inputs::TakesEffect;
use kraftlint_model::diff::subject::InputSubject;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::HOLE;

/// One node in both revisions, and the differences found so far.
pub(super) struct NodeDifferences<'s, 'r> {
    pub(super) old: NodeInRevision<'s, 'r>,
    pub(super) new: NodeInRevision<'s, 'r>,
    pub(super) differences: Vec<PlanDifference>,
    /// The changed input part behind each difference that has one.
    pub(super) parts: BTreeMap<PlanDifference, Rc<ChangedPart<'r>>>,
    /// The reasons why the node may have more differences, or why a difference needs a review.
    pub(super) doubts: BTreeSet<String>,
    /// The most disruptive action that a change to the node's container or inputs needs.
    pub(super) takes_effect: TakesEffect,
    /// Where the old values of the `differences` are written, so that the same edit is not listed again as an input.
    pub(super) listed_old_spans: Vec<Span>,
    /// Where the new values of the `differences` are written.
    pub(super) listed_new_spans: Vec<Span>,
    /// The keys whose unknown values come from other variables than before, as when `${A}` becomes `${B}`.
    unknown_keys: BTreeSet<String>,
}

impl<'s, 'r> NodeDifferences<'s, 'r> {
    pub(super) fn new(old: NodeInRevision<'s, 'r>, new: NodeInRevision<'s, 'r>) -> NodeDifferences<'s, 'r> {
        NodeDifferences {
            old,
            new,
            differences: Vec::new(),
            parts: BTreeMap::new(),
            doubts: BTreeSet::new(),
            takes_effect: TakesEffect::NoRestart,
            listed_old_spans: Vec::new(),
            listed_new_spans: Vec::new(),
            unknown_keys: BTreeSet::new(),
        }
    }

    /// Records a difference for `subject`, unless both values are equal after `normalise` and their unknown parts
    /// refer to the same variables. Also records where the values are written, and whether they are unknown.
    pub(super) fn compare(
        &mut self,
        kind: DifferenceKind,
        subject: InputSubject,
        old: &EffectiveValue,
        new: &EffectiveValue,
        normalise: impl Fn(&str) -> String,
    ) {
        let key = &subject.to_string();
        let has_same_text =
            old.text() == new.text() || old.text().map(&normalise) == new.text().map(&normalise);
        let has_same_references =
            unknown_references(self.old, key, old) == unknown_references(self.new, key, new);
        if has_same_text && has_same_references {
            return;
        }

        let values = if has_same_text { None } else { self.printable_values(kind, key, old, new) };
        self.add(kind, subject, values);
        if kind != DifferenceKind::Count {
            self.listed_old_spans.extend(value_spans(self.old, key, old));
            self.listed_new_spans.extend(value_spans(self.new, key, new));
        }

        // No rule about a change checks a plain variable or a new password, so knowing its value would not help.
        let is_new_secret = old.text().is_none() && printable::holds_secret(key);
        if !has_same_references && kind != DifferenceKind::Variable && !is_new_secret {
            self.unknown_keys.insert(self.printable_key(key));
        }
    }

    /// Records a difference. Without `values`, the plan only says that the subject has changed.
    pub(super) fn add(
        &mut self,
        kind: DifferenceKind,
        subject: InputSubject,
        values: Option<BeforeAndAfter>,
    ) {
        let difference = PlanDifference::new(kind, subject, values);
        self.differences.push(PlanDifference { key: self.printable_key(&difference.key), ..difference });
    }

    /// Returns the most disruptive effect that applying the differences has on the node.
    ///
    /// Also clears `needs_restart` on each difference that the platform applies to the running node.
    pub(super) fn resolve_apply_effect(&mut self) -> ApplyEffect {
        let (model, old, new) = (self.new.model(), self.old.node, self.new.node);
        let mut most_disruptive = ApplyEffect::ChangesLive;
        for difference in self.differences.iter_mut().filter(|difference| difference.needs_restart) {
            let setting = (difference.kind == DifferenceKind::Setting).then_some(difference.key.as_str());
            let effect =
                StaticUpdate { model, old, new, setting, takes_effect: self.takes_effect }.apply_effect();
            difference.needs_restart = effect != ApplyEffect::ChangesLive;
            most_disruptive = most_disruptive.max(effect);
        }
        most_disruptive
    }

    /// Returns the recorded doubts, and one more that names the keys with unknown values.
    pub(super) fn all_doubts(&self) -> BTreeSet<String> {
        let unknown_values = match Vec::from_iter(&self.unknown_keys).as_slice() {
            [] => None,
            [key] => Some(format!("the value of {key} is not in the files")),
            keys => Some(format!("the values of {} are not in the files", join_names(keys))),
        };

        self.doubts.iter().cloned().chain(unknown_values).collect()
    }

    /// Returns both values, or `None` if either may be a secret.
    fn printable_values(
        &self,
        kind: DifferenceKind,
        key: &str,
        old: &EffectiveValue,
        new: &EffectiveValue,
    ) -> Option<BeforeAndAfter> {
        Some(BeforeAndAfter {
            old: printable::node_value(self.old, kind, key, old)?,
            new: printable::node_value(self.new, kind, key, new)?,
        })
    }

    /// Returns `key`, or a mask if the key itself may be a secret.
    fn printable_key(&self, key: &str) -> String {
        if !mask::is_ordinary(key)
            || printable::is_inside_secret(self.old, key)
            || printable::is_inside_secret(self.new, key)
        {
            return mask::HIDDEN.to_owned();
        }
        mask::mask_key(key).into_owned()
    }
}

/// Returns the variables and expressions behind the unknown parts of `value`.
///
/// Returns `None` if the value is not set or is fully known, or if the image sets it. A reference to a config provider
/// counts as unknown.
fn unknown_references(
    side: NodeInRevision<'_, '_>,
    key: &str,
    value: &EffectiveValue,
) -> Option<BTreeSet<String>> {
    let EffectiveValue::Set(text, span) = value else { return None };
    // A reference to a config provider, such as `${file:/etc/secrets:password}`, is compared as it is written.
    if side.node.provider_settings.iter().any(|setting| setting.key() == key) {
        return Some([text.clone()].into());
    }
    if !text.contains(HOLE)
        || side.node.settings.get(key).is_some_and(|setting| setting.origin == SettingOrigin::Image)
    {
        return None;
    }
    Some(BTreeSet::from_iter(match side.written_value(key) {
        Some(written) => holes::references_in(side.sources(), written),
        None => holes::references_at(side.sources(), *span),
    }))
}

/// Returns the places that `value` is put together from. A default has none.
fn value_spans(side: NodeInRevision<'_, '_>, key: &str, value: &EffectiveValue) -> Vec<Span> {
    let EffectiveValue::Set(_, span) = value else { return Vec::new() };
    side.written_value(key).map_or_else(|| vec![*span], |written| written.slice().spans())
}
