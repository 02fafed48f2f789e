//! Tells findings apart, and joins them, by their topics and clients.
//! These are no methods of `Diagnostic`, because the library would export them.
//!
//! A *party* is a topic or client that a finding is about. Baselines and `--since` tell findings apart by their parties.

use super::concerned::{Kind, Party, SharedCause};
use super::{Diagnostic, HelpPart, Label, layout};
use crate::base::english::join_all;
use reading::hash::HashSet;
use reading::source::{Span, path};

/// Further names in a message are counted.
const MOST_NAMED: usize = 30;

pub(super) fn of(d: &Diagnostic) -> &[Party] {
    &d.help_layout.parties.all
}

/// Their names, without folders.
pub fn names(d: &Diagnostic) -> Vec<&str> {
    of(d).iter().map(|party| path::file_name(&party.name)).collect()
}

/// Like the fingerprint, but it stays if the findings of other topics or clients come and go.
pub fn identity(d: &Diagnostic) -> (u64, Vec<&str>) {
    (d.help_layout.series.unwrap_or(d.fingerprint), of(d).iter().map(|party| party.name.as_str()).collect())
}

/// Where a comment hides `d`, but not the findings of other topics or clients.
pub fn own_place(d: &Diagnostic) -> Span {
    of(d).first().and_then(|party| party.place).unwrap_or(d.primary.span)
}

/// What the findings of a rule have in common if one mistake causes them.
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct Cause<'d>(Basis<'d>);

#[derive(Clone, PartialEq, Eq, Hash)]
enum Basis<'d> {
    Shared(&'d SharedCause),
    Label(Span, &'d str),
}

/// `None` unless `d` is about a topic or a client.
pub fn cause(d: &Diagnostic) -> Option<Cause<'_>> {
    of(d).first()?;
    let shared = d.help_layout.parties.cause.as_deref();
    Some(Cause(shared.map_or(Basis::Label(d.primary.span, &d.primary.message), Basis::Shared)))
}

/// One finding for `first` and the `others` with its [`cause`].
pub fn together(first: &Diagnostic, others: &[&Diagnostic]) -> Diagnostic {
    let mut all = first.clone();
    let mut seen = HashSet::from_iter(of(first).iter().map(|party| &party.name));
    let further =
        Vec::from_iter(others.iter().flat_map(|other| of(other)).filter(|party| seen.insert(&party.name)));

    let cause = first.help_layout.parties.cause.as_deref();
    all.message = match cause {
        Some(cause) => format!("{} {}", cause.message, listed(of(first).iter().chain(further))),
        None if further.is_empty() => first.message.clone(),
        None => format!("{}; the same applies to {}", layout::marked(first, &first.message), listed(further)),
    };
    if let Some((place, help)) = cause.and_then(|cause| cause.setting.as_ref()) {
        all.primary = Label { span: *place, message: "these topics inherit it".into() };
        all.related = vec![first.primary.clone()];
        layout::set_advice(&mut all, vec![HelpPart::Text(help.clone())]);
    }

    let mut shown = HashSet::from_iter(all.labels().map(|(label, _)| label.span));
    for other in others {
        let place = own_place(other);
        if let Some((label, _)) = other.labels().find(|(label, _)| label.span == place)
            && shown.insert(place)
        {
            let message = layout::marked(other, &label.message).to_owned().into();
            all.related.push(Label { span: place, message });
        }
    }
    layout::set_marks_aside(&mut all);
    all
}

/// Takes the `known` topics out of a finding that lists several, unless none would be left.
pub(super) fn leave_out(d: &mut Diagnostic, known: &HashSet<String>) {
    let Some(cause) = &d.help_layout.parties.cause else { return };
    let (old, new): (Vec<_>, Vec<_>) = of(d).iter().cloned().partition(|party| known.contains(&party.name));
    let Some(place) = new.first().and_then(|party| party.place).filter(|_| !old.is_empty()) else { return };

    let mut old_places = HashSet::from_iter(old.iter().filter_map(|party| party.place));
    new.iter().flat_map(|party| &party.place).for_each(|shared| _ = old_places.remove(shared));
    d.message = format!("{} {}", cause.message, listed(&new));
    d.help_layout.found_at.get_or_insert(d.primary.span);
    d.primary.span = place;
    d.related.retain(|label| label.span != place && !old_places.contains(&label.span));
    for fix in &mut d.fixes {
        fix.edits.retain(|edit| !old_places.contains(&edit.span));
    }
    d.help_layout.parties.all = new;
}

/// `the topics a and b`; clients need no such word.
fn listed<'p>(parties: impl IntoIterator<Item = &'p Party>) -> String {
    let parties = Vec::from_iter(parties);
    let mut names = Vec::from_iter(
        parties.iter().take(MOST_NAMED).map(|party| party.name.trim_start_matches("../").to_owned()),
    );
    if parties.len() > MOST_NAMED {
        names.push(format!("{} more", parties.len() - MOST_NAMED));
    }

    let what = match parties.as_slice() {
        [Party { kind: Kind::Topic, .. }] => "the topic ",
        [Party { kind: Kind::Topic, .. }, ..] => "the topics ",
        _ => "",
    };
    format!("{what}{}", join_all(&names))
}
