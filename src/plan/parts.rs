//! Finds the parts that differ between two revisions. What nodes share is compared once.

use std::cell::RefCell;
use std::rc::Rc;

use super::difference::{Difference, Kind, Place, Shown, Values};
use super::document::Document;
use super::holes;
use super::side::Snapshot;
use kraftlint_checks::diagnostic::mask;
use kraftlint_model::diff::node_inputs::{Content, DEFINITION, Part, Parts, Takes};
use kraftlint_model::diff::subject::{Route, Subject};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::sort::distinct;
use kraftlint_reading::source::Sources;
use kraftlint_reading::text::Text;

pub(super) static NO_PARTS: Parts = Parts::new();

/// A part that differs, comes or goes.
#[derive(Clone)]
pub(super) struct Changed<'r> {
    /// Its own name, without those of the objects around it.
    pub(super) name: &'r str,
    /// The outermost object, service or folder that it is in.
    pub(super) owner: Option<&'r Part>,
    pub(super) old: Option<&'r Content>,
    pub(super) new: Option<&'r Content>,
    pub(super) takes: Takes,
    pub(super) difference: Difference,
}

impl Changed<'_> {
    fn is_in_definition(&self) -> bool {
        let is_value = |content: Option<&Content>| matches!(content, None | Some(Content::Values(_)));
        self.takes == Takes::Restart && is_value(self.old) && is_value(self.new)
    }
}

type Changes<'r> = Vec<Rc<Changed<'r>>>;

/// The two revisions, and the results so far.
pub(super) struct Comparison<'s, 'r> {
    pub(super) old: &'s Snapshot<'r>,
    pub(super) new: &'s Snapshot<'r>,
    /// By the addresses of the parts.
    groups: RefCell<HashMap<[*const Parts; 2], Changes<'r>>>,
    /// By the addresses of the bytes.
    files: RefCell<HashMap<[*const [u8]; 2], Option<Place>>>,
}

impl<'s, 'r> Comparison<'s, 'r> {
    pub(super) fn new(old: &'s Snapshot<'r>, new: &'s Snapshot<'r>) -> Comparison<'s, 'r> {
        Comparison { old, new, groups: RefCell::default(), files: RefCell::default() }
    }

    pub(super) fn changes(&self, old: &'r Parts, new: &'r Parts) -> Changes<'r> {
        let key = [old, new].map(std::ptr::from_ref);
        if let Some(known) = self.groups.borrow().get(&key) {
            return known.clone();
        }

        let names = distinct(old.keys().chain(new.keys()));
        let mut changes =
            Vec::from_iter(names.into_iter().flat_map(|name| self.part(name, old.get(name), new.get(name))));
        if new.contains_key(DEFINITION) && !changes.iter().any(|changed| changed.name == DEFINITION) {
            changes.retain(|changed| !changed.is_in_definition());
        }

        self.groups.borrow_mut().insert(key, changes.clone());
        changes
    }

    fn part(&self, name: &'r str, old: Option<&'r Part>, new: Option<&'r Part>) -> Changes<'r> {
        let Some(part) = new.or(old) else { return Vec::new() };
        let takes = old.iter().chain(&new).map(|part| part.takes).max().unwrap_or(Takes::Restart);
        let (old, new) = (old.map(|part| &part.content), new.map(|part| &part.content));

        let place = match (old, new) {
            (Some(Content::Shared(_)), _) | (_, Some(Content::Shared(_))) => {
                return self.changes(shared(old), shared(new));
            }
            (Some(Content::Object(old, _)), Some(Content::Object(new, _))) => {
                return self.changes(old, new).iter().map(|changed| inside(name, part, changed)).collect();
            }
            (Some(Content::BeyondLimit(_)), _) | (_, Some(Content::BeyondLimit(_))) | (None, None) => None,
            (Some(old), Some(new)) => match self.first_difference(name, old, new) {
                None => return Vec::new(),
                place => place,
            },
            (Some(old), None) => place_of(self.old.sources(), old).map(Place::earlier),
            (None, Some(new)) => place_of(self.new.sources(), new),
        };

        let values = shown(self.old, name, old).zip(shown(self.new, name, new));
        let plain = Difference::new(
            Kind::Runtime,
            part.subject.clone(),
            values.map(|(old, new)| Values { old, new }),
        );
        let difference =
            Difference { key: printable(name), place, needs_restart: takes != Takes::NoRestart, ..plain };
        vec![Rc::new(Changed { name, owner: None, old, new, takes, difference })]
    }

    fn first_difference(&self, name: &str, old: &Content, new: &Content) -> Option<Place> {
        let (before, after) = (self.old.sources(), self.new.sources());
        match (old, new) {
            (Content::Values(old), Content::Values(new)) => {
                first_other_value(before, &Vec::from_iter(old), after, &Vec::from_iter(new))
            }
            (Content::Text(was), Content::Text(is))
                if holes::sources_of(before, was) != holes::sources_of(after, is) =>
            {
                place_of(after, new)
            }
            _ => match Document::of(before, name, old).zip(Document::of(after, name, new)) {
                Some((old, new)) => self.in_files(old, new),
                None => place_of(after, new),
            },
        }
    }

    /// The bytes of both must last as long as the revisions.
    pub(super) fn in_files(&self, old: Document<'_>, new: Document<'_>) -> Option<Place> {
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
) -> Option<Place> {
    let is_same = |(old, new): &(&&Text, &&Text)| {
        old.as_str() == new.as_str() && holes::sources_of(before, old) == holes::sources_of(after, new)
    };
    let same = old.iter().zip(new).take_while(is_same).count();
    match new.get(same) {
        Some(text) => Some(Place::of(after, text.span())),
        None => Some(Place::of(before, old.get(same)?.span()).earlier()),
    }
}

fn shared(content: Option<&Content>) -> &Parts {
    if let Some(Content::Shared(parts)) = content { parts } else { &NO_PARTS }
}

/// The same change, named as a part of `object`.
fn inside<'r>(title: &str, object: &'r Part, changed: &Changed<'r>) -> Rc<Changed<'r>> {
    let is_folder = matches!(&object.subject, Subject::File(Route::Mount | Route::Copy, _));
    let separator = if is_folder { '/' } else { ' ' };

    let mut changed = Changed { owner: Some(object), ..changed.clone() };
    changed.difference.key =
        format!("{}{separator}{}", printable(title.trim_end_matches('/')), changed.difference.key);
    Rc::new(changed)
}

fn place_of(sources: &Sources, content: &Content) -> Option<Place> {
    let span = match content {
        Content::Values(values) => values.first()?.span(),
        Content::Text(text) => text.span(),
        Content::Object(_, place) => *place,
        Content::File(file) => return Some(Place { file: file.name.clone(), line: None, is_earlier: false }),
        Content::Shared(_) | Content::BeyondLimit(_) => return None,
    };
    Some(Place::of(sources, span))
}

fn shown(revision: &Snapshot<'_>, name: &str, content: Option<&Content>) -> Option<Shown> {
    match content {
        None => Some(Shown::Unset),
        Some(Content::Object(..)) => Some(Shown::Set("defined".to_owned())),
        Some(Content::Values(values)) if values.iter().all(|value| revision.may_show(name, value)) => {
            Some(Shown::Set(Vec::from_iter(values.iter().map(Text::as_str)).join(", ")))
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
