//! Which pieces are nodes, and which only show a node again.
//!
//! Files with one id are separate nodes if they are identical, or as many as the voters. Otherwise the last whole version is
//! checked, and one with the voters of the other nodes is preferred.

use super::caption::hosts_in;
use super::node::{PieceIdentity, nodes};
use super::piece::PastedPiece;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtedClaim};
use kraftlint_model::uncertainty::partial_input::FileCoverage;
use kraftlint_reading::sort::{Groups, distinct};

pub(super) const FOREIGN: &str = "an excerpt of another cluster";

/// What a piece is to another one with the same id, the closest last.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Relation {
    OtherSetup,
    OtherNode,
    /// Probably the same file on another host.
    Copy,
    Version,
}

pub(super) fn choose(pieces: &mut [PastedPiece<'_>]) {
    leave_out_illustrations(pieces);

    let mut nodes = nodes(pieces);
    set_steps_apart(&mut nodes, pieces);
    // A prompt that all files have says nothing about them.
    if nodes.len() > 2 && distinct(nodes.iter().map(|node| &node.host)).len() == 1 {
        nodes.iter_mut().for_each(|node| node.host = None);
    }
    if let [before, after] = nodes.as_slice()
        && is_edit(before, after)
        && let Some(piece) = pieces.get_mut(before.at)
    {
        piece.left_out = Some(format!("another version of {}", after.place));
        return;
    }

    let mut by_id = Groups::default();
    for node in nodes.iter().filter(|node| node.ids.iter().all(|id| !id.contains('$'))) {
        by_id.add((node.kind, &node.ids), node);
    }
    for mut twins in by_id.into_values().filter(|twins| twins.len() > 1) {
        // The version that counts fits the other nodes, is whole, and comes last.
        let agreement = |node: &PieceIdentity<'_>| {
            nodes
                .iter()
                .filter(|peer| peer.ids != node.ids && !node.voters.is_empty() && peer.voters == node.voters)
                .count()
        };
        twins.sort_by_cached_key(|node| std::cmp::Reverse((agreement(node) > 1, !node.is_excerpt, node.at)));
        settle(&twins, &nodes, pieces);
    }
}

/// If a node is shown both during a migration and outside of it, the text has steps, and not what runs at one time.
fn set_steps_apart(nodes: &mut Vec<PieceIdentity<'_>>, pieces: &mut [PastedPiece<'_>]) {
    let (during, outside): (Vec<_>, Vec<_>) = nodes.iter().partition(|node| node.is_migrating);
    if !during.iter().any(|one| outside.iter().any(|other| one.ids == other.ids && !one.is_elsewhere(other)))
    {
        return;
    }
    for node in nodes.extract_if(.., |node| node.is_migrating) {
        if let Some(piece) = pieces.get_mut(node.at) {
            piece.caveat.setup = node.voters.join(",") + " during a migration";
        }
    }
}

/// Do the only two pieces show one file, before and after its id or its address was corrected?
fn is_edit(before: &PieceIdentity<'_>, after: &PieceIdentity<'_>) -> bool {
    let is_alike =
        before.kind == after.kind && before.voters == after.voters && before.log_dirs == after.log_dirs;
    if !is_alike
        || after.voters.len() == 2
        || after.is_excerpt
        || before.is_named_apart(after)
        || !after.is_controller
    {
        return false;
    }
    let is_at_voter = |node: &PieceIdentity<'_>| {
        node.voters.iter().flat_map(|voter| hosts_in(voter)).any(|host| node.addresses.contains(&host))
    };
    match before.ids == after.ids {
        true => after.voters.len() > 2 && is_at_voter(before) != is_at_voter(after),
        false => {
            !after.addresses.is_empty()
                && before.advertised == after.advertised
                && before.listeners == after.listeners
        }
    }
}

fn settle(twins: &[&PieceIdentity<'_>], all: &[PieceIdentity<'_>], pieces: &mut [PastedPiece<'_>]) {
    let mut kept: Vec<&PieceIdentity<'_>> = Vec::new();
    for node in twins {
        let Some(piece) = pieces.get_mut(node.at) else { continue };
        let peers = Vec::from_iter(
            all.iter().filter(|peer| peer.kind == node.kind && peer.is_controller && peer.shares_voter(node)),
        );
        let seats =
            Seats { pieces: peers.len(), ids: distinct(peers.iter().flat_map(|peer| &peer.ids)).len() };
        let relations = kept.iter().map(|other| (relation(node, other, &seats), other));

        match relations.max_by_key(|(relation, _)| *relation) {
            Some((Relation::Version, other)) => {
                piece.left_out = Some(format!("another version of {}", other.place));
                continue;
            }
            Some((Relation::Copy, other)) => {
                let guess = format!(
                    "kraftlint assumes that {} and {} are the files of two nodes.",
                    node.place, other.place
                );
                piece.caveat.guesses.push(Doubt::assumed(DoubtedClaim::OneCluster, guess));
            }
            Some((Relation::OtherSetup, _)) if seats.pieces <= 1 => {
                piece.caveat.setup = node.voters.join(",")
            }
            _ => {}
        }
        kept.push(node);
    }
}

/// What the text has for the voters of a node.
struct Seats {
    pieces: usize,
    ids: usize,
}

fn relation(node: &PieceIdentity<'_>, other: &PieceIdentity<'_>, seats: &Seats) -> Relation {
    if node.has_other_quorum(other) {
        return Relation::OtherSetup;
    }
    if node.is_elsewhere(other) {
        return Relation::OtherNode;
    }

    let is_voter = node.is_controller && node.voters.len() > 1;
    let is_on_same_host =
        node.host.is_some() && node.host == other.host && node.file.is_some() && node.file == other.file;
    if is_on_same_host || node.ids.len() > 1 || is_voter && seats.ids >= node.voters.len() {
        return Relation::Version;
    }
    if node.text == other.text || is_voter && seats.pieces == node.voters.len() {
        Relation::Copy
    } else {
        Relation::Version
    }
}

/// Beside whole files, an excerpt may only be there to explain a setting.
fn leave_out_illustrations(pieces: &mut [PastedPiece<'_>]) {
    let nodes = nodes(pieces);
    let whole = Vec::from_iter(nodes.iter().filter(|node| !node.is_excerpt));

    for (at, piece) in pieces.iter_mut().enumerate().filter(|(_, piece)| piece.left_out.is_none()) {
        let why = match nodes.iter().find(|node| node.at == at) {
            None if !nodes.is_empty() && (piece.is_server() && piece.is_excerpt() || piece.level > 1) => {
                "an excerpt without a node id"
            }
            Some(node) if piece.is_picked_by_hand() && !whole.is_empty() && is_nobody(node, &whole) => {
                "an excerpt without a node id"
            }
            Some(node) if nodes.len() > 1 && node.ids.iter().any(|id| id.starts_with('<')) => "a template",
            Some(node) if node.is_excerpt && whole.len() > 1 && is_foreign(node, &whole) => FOREIGN,
            Some(node)
                if piece.caveat.extent != FileCoverage::Whole
                    && whole.iter().any(|other| node.is_part_of(other)) =>
            {
                "an excerpt of another file"
            }
            _ => continue,
        };
        piece.left_out = Some(why.to_owned());
    }
}

/// Has it no id, and no host of its own?
fn is_nobody(node: &PieceIdentity<'_>, whole: &[&PieceIdentity<'_>]) -> bool {
    let mut hosts = node.addresses.iter().copied().chain(node.host.as_deref());
    node.ids.is_empty() && hosts.all(|host| whole.iter().any(|other| other.is_on(host)))
}

fn is_foreign(node: &PieceIdentity<'_>, whole: &[&PieceIdentity<'_>]) -> bool {
    whole.iter().any(|other| other.ids == node.ids)
        && !node.voters.is_empty()
        && !whole.iter().any(|other| other.shares_voter(node))
}
