//! Collects the differences between the two revisions of one node.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use super::difference::{BeforeAndAfter, DifferenceKind, PlanDifference};
use super::holes;
use super::parts::ChangedPart;
use super::side::{NodeInRevision, holds_secret};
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
    /// The parts behind those differences that come from its inputs.
    pub(super) parts: BTreeMap<PlanDifference, Rc<ChangedPart<'r>>>,
    /// Why it may have more differences.
    pub(super) doubts: BTreeSet<String>,
    /// The most that a change of its container or of its inputs takes.
    pub(super) takes: TakesEffect,
    /// The places of the earlier values in the `differences`.
    pub(super) listed_old: Vec<Span>,
    /// The same for the later values.
    pub(super) listed_new: Vec<Span>,
    /// The keys that get their values from another place outside the files.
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
            takes: TakesEffect::NoRestart,
            listed_old: Vec::new(),
            listed_new: Vec::new(),
            unknown_keys: BTreeSet::new(),
        }
    }

    /// Records the values of a subject, unless `normalise` shows that they mean the same.
    pub(super) fn compare(
        &mut self,
        kind: DifferenceKind,
        subject: InputSubject,
        old: &EffectiveValue,
        new: &EffectiveValue,
        normalise: impl Fn(&str) -> String,
    ) {
        let key = &subject.to_string();
        let is_same = old.text() == new.text() || old.text().map(&normalise) == new.text().map(&normalise);
        let has_same_source = source_of(self.old, key, old) == source_of(self.new, key, new);
        if is_same && has_same_source {
            return;
        }

        self.add(kind, subject, if is_same { None } else { self.shown(kind, key, old, new) });
        if kind != DifferenceKind::Count {
            self.listed_old.extend(places_of(self.old, key, old));
            self.listed_new.extend(places_of(self.new, key, new));
        }

        // No rule about a change would judge these, even if they were known.
        let is_new_secret = old.text().is_none() && holds_secret(key);
        if !has_same_source && kind != DifferenceKind::Variable && !is_new_secret {
            self.unknown_keys.insert(self.printable(key));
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
        self.differences.push(PlanDifference { key: self.printable(&difference.key), ..difference });
    }

    /// Asks the platform what it does with each difference, and gives the result for the node.
    pub(super) fn apply(&mut self) -> ApplyEffect {
        let (model, old, new) = (self.new.model(), self.old.node, self.new.node);
        let mut most = ApplyEffect::ChangesLive;
        for difference in self.differences.iter_mut().filter(|difference| difference.needs_restart) {
            let setting = (difference.kind == DifferenceKind::Setting).then_some(difference.key.as_str());
            let applying = StaticUpdate { model, old, new, setting, takes: self.takes }.applying();
            difference.needs_restart = applying != ApplyEffect::ChangesLive;
            most = most.max(applying);
        }
        most
    }

    /// Why the node may have more differences.
    pub(super) fn gaps(&self) -> BTreeSet<String> {
        let unknown_values = match Vec::from_iter(&self.unknown_keys).as_slice() {
            [] => None,
            [key] => Some(format!("the value of {key} is not in the files")),
            keys => Some(format!("the values of {} are not in the files", join_names(keys))),
        };

        self.doubts.iter().cloned().chain(unknown_values).collect()
    }

    fn shown(
        &self,
        kind: DifferenceKind,
        key: &str,
        old: &EffectiveValue,
        new: &EffectiveValue,
    ) -> Option<BeforeAndAfter> {
        Some(BeforeAndAfter { old: self.old.shown(kind, key, old)?, new: self.new.shown(kind, key, new)? })
    }

    fn printable(&self, key: &str) -> String {
        if !mask::is_ordinary(key) || self.old.is_inside_secret(key) || self.new.is_inside_secret(key) {
            return mask::HIDDEN.to_owned();
        }
        key.to_owned()
    }
}

/// What the unknown parts of a value refer to. `None` if it has none, or if the platform chooses them.
fn source_of(side: NodeInRevision<'_, '_>, key: &str, value: &EffectiveValue) -> Option<BTreeSet<String>> {
    let EffectiveValue::Set(text, span) = value else { return None };
    if side.node.provider_settings.iter().any(|setting| setting.key() == key) {
        return Some([text.clone()].into());
    }
    if !text.contains(HOLE)
        || side.node.settings.get(key).is_some_and(|setting| setting.origin == SettingOrigin::Image)
    {
        return None;
    }
    Some(BTreeSet::from_iter(match side.written_value(key) {
        Some(written) => holes::sources_of(side.sources(), written),
        None => holes::references_at(side.sources(), *span),
    }))
}

fn places_of(side: NodeInRevision<'_, '_>, key: &str, value: &EffectiveValue) -> Vec<Span> {
    let EffectiveValue::Set(_, span) = value else { return Vec::new() };
    side.written_value(key).map_or_else(|| vec![*span], |written| written.slice().spans())
}
