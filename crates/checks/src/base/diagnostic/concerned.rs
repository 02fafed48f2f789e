//! The topics and clients that a finding is about, as data.

use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::Span;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum PartyKind {
    Topic,
    Client,
}

/// A topic or a client.
#[derive(Debug, Clone)]
pub(crate) struct ConcernedParty {
    pub(crate) kind: PartyKind,
    /// A client in another folder than the finding has the way there, too.
    pub(crate) name: String,
    /// Its own line, if the primary label may be elsewhere.
    pub(crate) place: Option<Span>,
    /// Where the parts of its name are written. A variable may bring a secret from another line.
    pub(crate) name_parts: Vec<Span>,
    /// Its name with such a secret, as older baselines have it. It is never printed or stored.
    pub(crate) unmasked_name: Option<String>,
}

impl ConcernedParty {
    pub(crate) fn new(kind: PartyKind, name: String, place: Option<Span>) -> ConcernedParty {
        ConcernedParty { kind, name, place, name_parts: Vec::new(), unmasked_name: None }
    }
}

/// Those of one finding.
#[derive(Debug, Clone, Default)]
pub(crate) struct ConcernedParties {
    pub(crate) all: Vec<ConcernedParty>,
    /// Older baselines know it as a part of the first finding at its place.
    pub(crate) is_split_off: bool,
    pub(crate) cause: Option<Box<SharedCause>>,
}

/// The fault in words that fit any number of topics. They are not masked, so they may have numbers, but no other values.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct SharedCause {
    /// It goes on with `the topics a and b`.
    pub(crate) message: String,
    /// The setting that spoils them all, and the help for it.
    pub(crate) setting: Option<(Span, String)>,
}

impl ConcernedParties {
    /// For two findings that become one.
    pub(crate) fn absorb(&mut self, other: &mut ConcernedParties) {
        self.is_split_off &= other.is_split_off;
        self.all.append(&mut other.all);
    }

    pub(super) fn drop_repeats(&mut self) {
        let mut seen = HashSet::default();
        self.all.retain(|party| seen.insert((party.kind, party.name.clone())));
    }

    pub(crate) fn move_places(&mut self, mut new: impl FnMut(Span) -> Span) {
        let own = self.all.iter_mut().flat_map(|party| &mut party.place);
        let shared = self.cause.iter_mut().flat_map(|cause| &mut cause.setting).map(|(place, _)| place);
        own.chain(shared).for_each(|place| *place = new(*place));
    }
}
