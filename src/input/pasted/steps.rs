//! A tutorial may set up a small cluster, and then a larger one. Their nodes do not run at the same time.

use super::node::{PieceIdentity, nodes};
use super::piece::{PastedPiece, PieceKind};
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtedClaim};
use kraftlint_model::uncertainty::partial_input::FileCoverage;

pub(super) const EARLIER: &str = "an earlier step";

pub(super) fn follow(pieces: &mut [PastedPiece<'_>]) {
    let mut nodes = nodes(pieces);
    nodes.retain(|node| node.kind != PieceKind::Script && !node.ids.is_empty() && !node.is_migrating);
    let steps =
        Vec::from_iter(nodes.chunk_by(|one, next| one.kind == next.kind && one.voters == next.voters));
    for (earlier, later) in steps.iter().zip(steps.iter().skip(1)) {
        if grows(earlier, later) {
            earlier.iter().for_each(|node| carry_over(node, later, pieces));
        }
    }

    for (file, next) in nodes.iter().zip(nodes.iter().skip(1)) {
        if gains_services(file, next)
            && pieces.get(next.at).is_some_and(|piece| piece.caveat.extent == FileCoverage::Whole)
            && let Some(piece) = pieces.get_mut(file.at)
        {
            piece.left_out = Some(EARLIER.to_owned());
        }
    }
}

/// Are the `earlier` nodes a cluster by themselves, and do the `later` ones have more voters?
fn grows(earlier: &[PieceIdentity<'_>], later: &[PieceIdentity<'_>]) -> bool {
    let (Some(old), Some(new)) = (earlier.first(), later.first()) else { return false };
    // An example of one node does not replace a file that works.
    let is_example = later.len() == 1 && new.is_excerpt && !old.shares_voter(new);
    old.kind == new.kind
        && old.voters.len() < new.voters.len()
        && !old.has_other_quorum(new)
        && has_all_voters(earlier)
        && !is_example
}

fn has_all_voters(step: &[PieceIdentity<'_>]) -> bool {
    let count = step.iter().map(|node| node.ids.len()).sum();
    step.first().is_some_and(|node| (1..=count).contains(&node.voters.len()))
}

fn gains_services(file: &PieceIdentity<'_>, next: &PieceIdentity<'_>) -> bool {
    file.is_part_of(next) && file.shares_voter(next) && !file.is_elsewhere(next)
}

/// Decides what becomes of a `node` of the smaller cluster.
fn carry_over(node: &PieceIdentity<'_>, later: &[PieceIdentity<'_>], pieces: &mut [PastedPiece<'_>]) {
    let again = later.iter().find(|other| node.ids.iter().all(|id| other.ids.contains(id)));
    let only_changes =
        later.iter().all(|other| pieces.get(other.at).is_some_and(PastedPiece::is_picked_by_hand));
    let new_voters = new_voters(node, later, pieces);
    let Some(piece) = pieces.get_mut(node.at) else { return };

    let is_replaced = again.is_some_and(|again| {
        !node.is_elsewhere(again) || has_all_voters(later) && (only_changes || node.shares_voter(again))
    });
    if is_replaced {
        piece.left_out = Some(EARLIER.to_owned());
    } else if again.is_some() && has_all_voters(later) {
        piece.caveat.setup = node.voters.join(",");
    } else if let Some(Ok([piece, change])) = new_voters.map(|at| pieces.get_disjoint_mut([node.at, at])) {
        piece.apply(change);
        change.left_out = Some(format!("except as a change to {}", node.place));
    } else if let Some(piece) = pieces.get_mut(node.at).filter(|_| only_changes) {
        let guess = format!(
            "kraftlint assumes that the node in {} runs at the same time as those below.",
            node.place
        );
        piece.caveat.guesses.push(Doubt::assumed(DoubtedClaim::OneCluster, guess));
    }
}

/// The piece that gives a `node` the voters of the `later` ones. Below those, it may be a recap, unless it names its host.
fn new_voters(
    node: &PieceIdentity<'_>,
    later: &[PieceIdentity<'_>],
    pieces: &[PastedPiece<'_>],
) -> Option<usize> {
    let first = pieces.get(later.first()?.at).filter(|first| first.is_server())?;
    let is_for_node = |piece: &PastedPiece<'_>| match piece.host.as_deref() {
        Some(host) => node.is_on(host),
        None => piece.bounds() < first.bounds(),
    };
    let is_change = |piece: &PastedPiece<'_>| {
        piece.is_server()
            && piece.is_picked_by_hand()
            && piece.ids().is_empty()
            && piece.quorum() == first.quorum()
    };
    pieces.iter().rposition(|piece| is_change(piece) && is_for_node(piece)).filter(|at| *at > node.at)
}
