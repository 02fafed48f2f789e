//! Lines that are left out may still change a file above them. That casts doubt on the findings about their keys.

use super::excerpts::RECAP;
use super::node::{PieceIdentity, nodes};
use super::piece::{PastedPiece, places};
use super::versions::FOREIGN;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtedClaim};

/// For each file. This keeps the work in proportion to the text.
const MOST_KEYS: usize = 200;

pub(super) fn cast_doubt(pieces: &mut [PastedPiece<'_>]) {
    let nodes = nodes(pieces);
    for node in &nodes {
        let Some([file, below @ ..]) = pieces.get_mut(node.at..) else { continue };
        let is_alone = nodes.len() == 1 && node.ids.len() == 1;
        let changes = below.iter().filter(|piece| may_change(piece, node));
        let keys = changes.flat_map(|change| change.settings.keys().map(move |key| (change, key)));

        for (change, key) in keys.take(MOST_KEYS) {
            let names_node = change.ids() == node.ids || change.host.is_some();
            let about = match file.has(key) {
                false => DoubtedClaim::AsWritten,
                true if file.agrees_on(key, change) => continue,
                true if names_node => DoubtedClaim::AsWritten,
                true if is_alone => DoubtedClaim::NodeGetsFiles,
                true => continue,
            };
            let guess = format!(
                "kraftlint assumes that the node does not get {key} from {}.",
                places(&[change.bounds()])
            );
            file.caveat.guesses.push(Doubt::assumed(about, guess).with_subject(Some(key)));
        }
    }
}

fn may_change(piece: &PastedPiece<'_>, node: &PieceIdentity<'_>) -> bool {
    piece.left_out.as_deref().is_some_and(|why| ![RECAP, FOREIGN].contains(&why))
        && piece.kind == node.kind
        && piece.is_picked_by_hand()
        && piece.ids().iter().all(|id| node.ids.contains(id))
        && piece.host.as_deref().is_none_or(|host| node.is_on(host))
}
