//! Tells findings apart, and joins them, by their topics and clients.
//!
//! A *party* is a topic or client that a finding is about. Baselines and `--since` tell findings apart by their parties.

use super::concerned::{ConcernedParty, PartyKind, SharedCause};
use super::{Diagnostic, HelpPart, Label};
use crate::base::english::join_all;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::{Span, path};

/// Further names in a message are counted.
const MOST_NAMED: usize = 30;

/// What the findings of a rule have in common if one mistake causes them.
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct CommonFactor<'d>(Basis<'d>);

#[derive(Clone, PartialEq, Eq, Hash)]
enum Basis<'d> {
    Shared(&'d SharedCause),
    Label(Span, &'d str),
}

impl Diagnostic {
    /// The names of the topics and clients that the finding is about, without folders.
    pub fn party_names(&self) -> Vec<&str> {
        self.parties.all.iter().map(|party| path::file_name(&party.name)).collect()
    }

    /// Like the fingerprint, but it stays if the findings of other topics or clients come and go.
    pub fn stable_id(&self) -> (u64, Vec<&str>) {
        let names = self.parties.all.iter().map(|party| party.name.as_str());
        (self.identity.series.unwrap_or(self.fingerprint), names.collect())
    }

    /// Where a comment hides this finding, but not those of other topics or clients.
    pub fn own_place(&self) -> Span {
        self.parties.all.first().and_then(|party| party.place).unwrap_or(self.primary.span)
    }

    /// `None` unless the finding is about a topic or a client.
    pub fn shared_cause(&self) -> Option<CommonFactor<'_>> {
        self.parties.all.first()?;
        let shared = self.parties.cause.as_deref();
        Some(CommonFactor(
            shared.map_or(Basis::Label(self.primary.span, &self.primary.message), Basis::Shared),
        ))
    }

    /// One finding for this one and the `others` with the same [cause](Diagnostic::shared_cause).
    pub fn together_with(&self, others: &[&Diagnostic]) -> Diagnostic {
        let mut all = self.clone();
        let mut seen = HashSet::from_iter(self.parties.all.iter().map(|party| &party.name));
        let further = Vec::from_iter(
            others.iter().flat_map(|other| &other.parties.all).filter(|party| seen.insert(&party.name)),
        );

        let cause = self.parties.cause.as_deref();
        all.message = match cause {
            Some(cause) => format!("{} {}", cause.message, listed(self.parties.all.iter().chain(further))),
            None if further.is_empty() => self.message.clone(),
            None => format!("{}; the same applies to {}", self.marked(&self.message), listed(further)),
        };
        if let Some((place, help)) = cause.and_then(|cause| cause.setting.as_ref()) {
            all.primary = Label { span: *place, message: "these topics inherit it".into() };
            all.related = vec![self.primary.clone()];
            all.set_advice(vec![HelpPart::Text(help.clone())]);
        }

        let mut shown = HashSet::from_iter(all.labels().map(|(label, _)| label.span));
        for other in others {
            let place = other.own_place();
            if let Some((label, _)) = other.labels().find(|(label, _)| label.span == place)
                && shown.insert(place)
            {
                let message = other.marked(&label.message).to_owned().into();
                all.related.push(Label { span: place, message });
            }
        }
        all.set_marks_aside();
        all
    }

    /// Takes the `known` topics out of a finding that lists several, unless none would be left.
    pub(super) fn leave_out_topics(&mut self, known: &HashSet<String>) {
        let Some(cause) = &self.parties.cause else { return };
        let (old, new): (Vec<_>, Vec<_>) =
            self.parties.all.iter().cloned().partition(|party| known.contains(&party.name));
        let Some(place) = new.first().and_then(|party| party.place).filter(|_| !old.is_empty()) else {
            return;
        };

        let mut old_places = HashSet::from_iter(old.iter().filter_map(|party| party.place));
        new.iter().flat_map(|party| &party.place).for_each(|shared| _ = old_places.remove(shared));
        self.message = format!("{} {}", cause.message, listed(&new));
        self.identity.found_at.get_or_insert(self.primary.span);
        self.primary.span = place;
        self.related.retain(|label| label.span != place && !old_places.contains(&label.span));
        for fix in &mut self.fixes {
            fix.edits.retain(|edit| !old_places.contains(&edit.span));
        }
        self.parties.all = new;
    }
}

/// `the topics a and b`; clients need no such word.
fn listed<'p>(parties: impl IntoIterator<Item = &'p ConcernedParty>) -> String {
    let parties = Vec::from_iter(parties);
    let mut names = Vec::from_iter(
        parties.iter().take(MOST_NAMED).map(|party| party.name.trim_start_matches("../").to_owned()),
    );
    if parties.len() > MOST_NAMED {
        names.push(format!("{} more", parties.len() - MOST_NAMED));
    }

    let what = match parties.as_slice() {
        [ConcernedParty { kind: PartyKind::Topic, .. }] => "the topic ",
        [ConcernedParty { kind: PartyKind::Topic, .. }, ..] => "the topics ",
        _ => "",
    };
    format!("{what}{}", join_all(&names))
}
