//! Finds the parts that differ between two revisions. What nodes share is compared once.

use std::cell::RefCell;
use std::rc::Rc;

use super::difference::{BeforeAndAfter, DifferenceKind, PlanDifference, PlanLocation, PrintableValue};
use super::document::ComparedDocument;
use super::holes;
use super::side::IndexedRevision;
use kraftlint_checks::diagnostic::mask;
use kraftlint_model::diff::node_inputs::{
    CONTAINER_DEFINITION_PART, InputContent, InputPart, InputParts, TakesEffect,
};
use kraftlint_model::diff::subject::{FileRoute, InputSubject};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::sort::distinct;
use kraftlint_reading::source::Sources;
use kraftlint_reading::text::Text;

pub(super) static NO_PARTS: InputParts = InputParts::new();

/// A part that differs, comes or goes.
#[derive(Clone)]
pub(super) struct ChangedPart<'r> {
    /// Its own name, without those of the objects around it.
    pub(super) name: &'r str,
    /// The outermost object, service or folder that it is in.
    pub(super) owner: Option<&'r InputPart>,
    pub(super) old: Option<&'r InputContent>,
    pub(super) new: Option<&'r InputContent>,
    pub(super) takes: TakesEffect,
    pub(super) difference: PlanDifference,
}

impl ChangedPart<'_> {
    fn is_in_definition(&self) -> bool {
        let is_value =
            |content: Option<&InputContent>| matches!(content, None | Some(InputContent::Values(_)));
        self.takes == TakesEffect::Restart && is_value(self.old) && is_value(self.new)
    }
}

type Changes<'r> = Vec<Rc<ChangedPart<'r>>>;

/// The two revisions, and the results so far.
pub(super) struct PartComparison<'s, 'r> {
    pub(super) old: &'s IndexedRevision<'r>,
    pub(super) new: &'s IndexedRevision<'r>,
    /// By the addresses of the parts.
    groups: RefCell<HashMap<[*const InputParts; 2], Changes<'r>>>,
    /// By the addresses of the bytes.
    files: RefCell<HashMap<[*const [u8]; 2], Option<PlanLocation>>>,
}

impl<'s, 'r> PartComparison<'s, 'r> {
    pub(super) fn new(old: &'s IndexedRevision<'r>, new: &'s IndexedRevision<'r>) -> PartComparison<'s, 'r> {
        PartComparison { old, new, groups: RefCell::default(), files: RefCell::default() }
    }

    pub(super) fn changes(&self, old: &'r InputParts, new: &'r InputParts) -> Changes<'r> {
        let key = [old, new].map(std::ptr::from_ref);
        if let Some(known) = self.groups.borrow().get(&key) {
            return known.clone();
        }

        let names = distinct(old.keys().chain(new.keys()));
        let mut changes =
            Vec::from_iter(names.into_iter().flat_map(|name| self.part(name, old.get(name), new.get(name))));
        if new.contains_key(CONTAINER_DEFINITION_PART)
            && !changes.iter().any(|changed| changed.name == CONTAINER_DEFINITION_PART)
        {
            changes.retain(|changed| !changed.is_in_definition());
        }

        self.groups.borrow_mut().insert(key, changes.clone());
        changes
    }

    fn part(&self, name: &'r str, old: Option<&'r InputPart>, new: Option<&'r InputPart>) -> Changes<'r> {
        let Some(part) = new.or(old) else { return Vec::new() };
        let takes =
            old.iter().chain(&new).map(|part| part.takes_effect).max().unwrap_or(TakesEffect::Restart);
        let (old, new) = (old.map(|part| &part.content), new.map(|part| &part.content));

        let place = match (old, new) {
            (Some(InputContent::Shared(_)), _) | (_, Some(InputContent::Shared(_))) => {
                return self.changes(shared(old), shared(new));
            }
            (Some(InputContent::Object(old, _)), Some(InputContent::Object(new, _))) => {
                return self.changes(old, new).iter().map(|changed| inside(name, part, changed)).collect();
            }
            (Some(InputContent::BeyondLimit(_)), _)
            | (_, Some(InputContent::BeyondLimit(_)))
            | (None, None) => None,
            (Some(old), Some(new)) => match self.first_difference(name, old, new) {
                None => return Vec::new(),
                place => place,
            },
            (Some(old), None) => place_of(self.old.sources(), old).map(PlanLocation::earlier),
            (None, Some(new)) => place_of(self.new.sources(), new),
        };

        let values = shown(self.old, name, old).zip(shown(self.new, name, new));
        let plain = PlanDifference::new(
            DifferenceKind::Runtime,
            part.subject.clone(),
            values.map(|(old, new)| BeforeAndAfter { old, new }),
        );
        let difference = PlanDifference {
            key: printable(name),
            place,
            needs_restart: takes != TakesEffect::NoRestart,
            ..plain
        };
        vec![Rc::new(ChangedPart { name, owner: None, old, new, takes, difference })]
    }

    fn first_difference(&self, name: &str, old: &InputContent, new: &InputContent) -> Option<PlanLocation> {
        let (before, after) = (self.old.sources(), self.new.sources());
        match (old, new) {
            (InputContent::Values(old), InputContent::Values(new)) => {
                first_other_value(before, &Vec::from_iter(old), after, &Vec::from_iter(new))
            }
            (InputContent::Text(was), InputContent::Text(is))
                if holes::sources_of(before, was) != holes::sources_of(after, is) =>
            {
                place_of(after, new)
            }
            _ => match ComparedDocument::of(before, name, old).zip(ComparedDocument::of(after, name, new)) {
                Some((old, new)) => self.in_files(old, new),
                None => place_of(after, new),
            },
        }
    }

    /// The bytes of both must last as long as the revisions.
    pub(super) fn in_files(
        &self,
        old: ComparedDocument<'_>,
        new: ComparedDocument<'_>,
    ) -> Option<PlanLocation> {
        let key = [old.bytes(), new.bytes()].map(std::ptr::from_ref);
        self.files.borrow_mut().entry(key).or_insert_with(|| new.difference_from(old)).clone()
    }
}

/// The first place at which two lists of values differ.
pub(super) fn first_other_value(
    before: &Sources,
    old: &[&Text],
    after: &Sources,
    new: &[&Text],
) -> Option<PlanLocation> {
    let is_same = |(old, new): &(&&Text, &&Text)| {
        old.as_str() == new.as_str() && holes::sources_of(before, old) == holes::sources_of(after, new)
    };
    let same = old.iter().zip(new).take_while(is_same).count();
    match new.get(same) {
        Some(text) => Some(PlanLocation::of(after, text.span())),
        None => Some(PlanLocation::of(before, old.get(same)?.span()).earlier()),
    }
}

fn shared(content: Option<&InputContent>) -> &InputParts {
    if let Some(InputContent::Shared(parts)) = content { parts } else { &NO_PARTS }
}

/// The same change, named as a part of `object`.
fn inside<'r>(title: &str, object: &'r InputPart, changed: &ChangedPart<'r>) -> Rc<ChangedPart<'r>> {
    let is_folder = matches!(&object.subject, InputSubject::File(FileRoute::Mount | FileRoute::Copy, _));
    let separator = if is_folder { '/' } else { ' ' };

    let mut changed = ChangedPart { owner: Some(object), ..changed.clone() };
    changed.difference.key =
        format!("{}{separator}{}", printable(title.trim_end_matches('/')), changed.difference.key);
    Rc::new(changed)
}

fn place_of(sources: &Sources, content: &InputContent) -> Option<PlanLocation> {
    let span = match content {
        InputContent::Values(values) => values.first()?.span(),
        InputContent::Text(text) => text.span(),
        InputContent::Object(_, place) => *place,
        InputContent::File(file) => {
            return Some(PlanLocation { file: file.name.clone(), line: None, is_earlier: false });
        }
        InputContent::Shared(_) | InputContent::BeyondLimit(_) => return None,
    };
    Some(PlanLocation::of(sources, span))
}

fn shown(
    revision: &IndexedRevision<'_>,
    name: &str,
    content: Option<&InputContent>,
) -> Option<PrintableValue> {
    match content {
        None => Some(PrintableValue::Unset),
        Some(InputContent::Object(..)) => Some(PrintableValue::Set("defined".to_owned())),
        Some(InputContent::Values(values)) if values.iter().all(|value| revision.may_show(name, value)) => {
            Some(PrintableValue::Set(Vec::from_iter(values.iter().map(Text::as_str)).join(", ")))
        }
        Some(_) => None,
    }
}

/// A name without the words that may be tokens.
fn printable(name: &str) -> String {
    let mut printable = String::new();
    for piece in name.split_inclusive(|c: char| !c.is_ascii_alphanumeric()) {
        let word = piece.trim_end_matches(|c: char| !c.is_ascii_alphanumeric());
        printable.push_str(if mask::is_ordinary(word) { word } else { mask::HIDDEN });
        printable.push_str(piece.strip_prefix(word).unwrap_or_default());
    }
    printable
}
