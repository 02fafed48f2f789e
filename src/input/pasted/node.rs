//! A first look at the pieces that are nodes, to compare them.

use super::caption::hosts_in;
use super::lines::filled;
use super::piece::{PastedPiece, PieceKind, places};
use kraftlint_reading::sort::distinct;

/// Only the start of a longer list is compared.
const MOST_ENTRIES: usize = 16;

/// What tells a piece from the others.
pub(super) struct PieceIdentity<'t> {
    pub(super) at: usize,
    pub(super) kind: PieceKind,
    pub(super) place: String,
    pub(super) ids: Vec<&'t str>,
    pub(super) voters: Vec<&'t str>,
    pub(super) advertised: Vec<&'t str>,
    pub(super) addresses: Vec<&'t str>,
    pub(super) host: Option<String>,
    pub(super) file: Option<&'t str>,
    pub(super) listeners: Option<&'t str>,
    pub(super) log_dirs: Option<&'t str>,
    pub(super) text: String,
    pub(super) is_controller: bool,
    pub(super) is_excerpt: bool,
    pub(super) is_migrating: bool,
}

impl<'t> PieceIdentity<'t> {
    pub(super) fn new(at: usize, piece: &PastedPiece<'t>) -> PieceIdentity<'t> {
        let listeners = piece.values(&["advertised.listeners", "listeners"]).iter();
        let voters = piece.quorum().into_iter().flat_map(|list| list.split(','));
        PieceIdentity {
            at,
            kind: piece.kind,
            place: places(&[piece.bounds()]),
            ids: distinct(piece.ids().iter().copied().take(MOST_ENTRIES)),
            voters: distinct(voters.map(str::trim).take(MOST_ENTRIES)),
            advertised: listeners.clone().copied().collect(),
            addresses: distinct(listeners.flat_map(|list| hosts_in(list)).take(MOST_ENTRIES)),
            host: piece.host.clone(),
            file: piece.file,
            listeners: piece.values(&["listeners"]).last().copied(),
            log_dirs: piece.values(&["log.dirs"]).last().copied(),
            text: filled(&piece.lines).map(|line| line.text.trim()).collect(),
            is_controller: piece.values(&["process.roles"]).iter().all(|roles| roles.contains("controller")),
            is_excerpt: piece.is_excerpt(),
            is_migrating: piece.values(&["zookeeper.metadata.migration.enable"]).contains(&"true"),
        }
    }

    pub(super) fn shares_voter(&self, other: &PieceIdentity<'_>) -> bool {
        self.voters.iter().any(|voter| other.voters.contains(voter))
    }

    /// Has it no voter's id in common with the other, as before and after a migration?
    pub(super) fn has_other_quorum(&self, other: &PieceIdentity<'_>) -> bool {
        let id = |voter: &&str| voter.split_once('@').map(|(id, _)| id.to_owned());
        let theirs = Vec::from_iter(other.voters.iter().map(id));
        !self.voters.is_empty()
            && !theirs.is_empty()
            && !self.voters.iter().any(|voter| theirs.contains(&id(voter)))
    }

    pub(super) fn is_on(&self, host: &str) -> bool {
        self.host.as_deref() == Some(host) || self.addresses.contains(&host)
    }

    /// Has the other one all of its nodes, and more?
    pub(super) fn is_part_of(&self, other: &PieceIdentity<'_>) -> bool {
        self.kind == other.kind
            && self.ids.len() < other.ids.len()
            && other.ids.len() > 1
            && self.ids.iter().all(|id| other.ids.contains(id))
    }

    /// Do their captions name different hosts or files?
    pub(super) fn is_named_apart(&self, other: &PieceIdentity<'_>) -> bool {
        let is_same_path = |(one, other): (&str, &str)| one.ends_with(other) || other.ends_with(one);
        differ(self.host.as_deref(), other.host.as_deref())
            || !self.file.zip(other.file).is_none_or(is_same_path)
    }

    pub(super) fn is_elsewhere(&self, other: &PieceIdentity<'_>) -> bool {
        if self.is_named_apart(other) {
            return true;
        }
        if self.host.is_some() && self.host == other.host {
            return false;
        }

        let has_own = |one: &PieceIdentity<'_>, other: &PieceIdentity<'_>| {
            one.addresses.iter().any(|host| !other.addresses.contains(host))
        };
        let are_side_by_side =
            differ(self.listeners, other.listeners) && differ(self.log_dirs, other.log_dirs);
        are_side_by_side || has_own(self, other) && has_own(other, self)
    }
}

fn differ(one: Option<&str>, other: Option<&str>) -> bool {
    one.is_some() && other.is_some() && one != other
}

pub(super) fn nodes<'t>(pieces: &[PastedPiece<'t>]) -> Vec<PieceIdentity<'t>> {
    pieces
        .iter()
        .enumerate()
        .filter(|(_, piece)| piece.is_node())
        .map(|(at, piece)| PieceIdentity::new(at, piece))
        .collect()
}
