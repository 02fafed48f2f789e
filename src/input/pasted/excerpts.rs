//! Which pieces are parts of one file, and which are all of their file.

use super::lines::filled;
use super::piece::{PastedPiece, PieceKind, places};
use super::services;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtedClaim};
use kraftlint_model::uncertainty::partial_input::FileCoverage;

pub(super) const RECAP: &str = "a recap";

/// Nobody picks this many lines out of a file.
const MANY_KEYS: usize = 15;
const FEW_KEYS: usize = 7;

/// Kafka's samples set it, so a piece without it is not all of one.
const KEY_OF_SAMPLES: &str = "offsets.topic.replication.factor";

/// The bytes that a piece may borrow. This keeps the files in proportion to the text.
const MOST_BORROWED: usize = 8 << 10;

/// What each node has for itself.
const OWN_KEYS: [&str; 8] = [
    "node.id",
    "broker.id",
    "broker.rack",
    "listeners",
    "advertised.listeners",
    "log.dirs",
    "log.dir",
    "metadata.log.dir",
];

/// Joins the parts of a file that has prose between them.
pub(super) fn join(pieces: Vec<PastedPiece<'_>>) -> Vec<PastedPiece<'_>> {
    let mut joined: Vec<PastedPiece<'_>> = Vec::new();
    for piece in pieces {
        let compose_file = joined.iter_mut().rfind(|file| file.kind == PieceKind::Compose && file.level == 0);
        if let Some(file) = compose_file.filter(|file| services::are_for(file, &piece)) {
            services::add(file, &piece);
            continue;
        }
        let Some(above) = continued(&joined, &piece).and_then(|at| joined.get_mut(at)) else {
            joined.push(piece);
            continue;
        };
        if piece.is_excerpt() || piece.is_framed && piece.kind == PieceKind::Properties {
            above.caveat.extent = FileCoverage::Excerpt;
        }
        above.has_gaps |= piece.has_gaps;
        above.is_framed |= piece.is_framed;
        above.note_settings(&piece.lines);
        above.lines.extend(piece.lines);
    }
    joined
}

/// A tutorial may also go key by key, and give the value for each node.
fn continued(above: &[PastedPiece<'_>], piece: &PastedPiece<'_>) -> Option<usize> {
    let number =
        piece.host.as_ref().and_then(|host| host.strip_prefix("node").or(host.strip_prefix("broker")));
    let is_on_host = |other: &PastedPiece<'_>| {
        piece.host.is_some() && other.host == piece.host || number.is_some_and(|id| other.ids() == [id])
    };
    if let Some(at) = above.iter().rposition(|other| is_on_host(other) && continues(other, piece)) {
        return Some(at);
    }

    let (last, earlier) = above.split_last()?;
    let ends_list = earlier.last().is_some_and(|other| {
        other.is_server() && other.is_framed && other.settings.keys().eq(last.settings.keys())
    });
    let is_elsewhere = piece.host.is_some() && piece.kind == PieceKind::Properties;
    (!ends_list && !is_elsewhere && continues(last, piece)).then_some(earlier.len())
}

fn continues(above: &PastedPiece<'_>, piece: &PastedPiece<'_>) -> bool {
    if above.level == 1 && piece.level == 1 {
        let service = filled(&piece.lines).next().map_or("", |line| line.key());
        let is_new = filled(&above.lines).all(|line| line.text.strip_suffix(':') != Some(service));
        let first = filled(&above.lines).next().map_or("", |line| line.key());
        return is_new && piece.quorum().is_some_and(|voters| voters.contains(&format!("@{first}:")));
    }

    let is_elsewhere = piece.file.is_some() && piece.file != above.file;
    let is_finished = above.is_framed && missing_basics(above) == 0;
    let repeats =
        piece.settings.keys().any(|key| above.has(key)) || !above.ids().is_empty() && !piece.ids().is_empty();
    above.is_server() && piece.is_server() && !is_elsewhere && !is_finished && !repeats
}

/// How many it lacks of the keys that nearly every file of a server has.
fn missing_basics(piece: &PastedPiece<'_>) -> usize {
    let for_kraft = |key| piece.has(key) || piece.has("zookeeper.connect");
    let has_folder = !piece.values(&["log.dirs", "log.dir", "metadata.log.dir"]).is_empty();
    let (has_id, has_quorum) = (!piece.ids().is_empty(), piece.quorum().is_some());

    let basics = ["process.roles", "listeners", "controller.listener.names"].map(for_kraft);
    basics.into_iter().chain([has_id, has_quorum, has_folder]).filter(|has| !has).count()
}

/// A tutorial often shows only the lines to change in Kafka's sample, without any dots.
pub(super) fn measure(pieces: &mut [PastedPiece<'_>]) {
    let complete = pieces.iter().filter(|piece| piece.is_server() && missing_basics(piece) == 0).count();
    let is_alone = pieces.iter().filter(|piece| piece.is_node()).count() == 1;
    for piece in pieces {
        if piece.kind != PieceKind::Properties || piece.is_printed || piece.is_excerpt() || piece.is_meta() {
            continue;
        }
        piece.caveat.extent = match (missing_basics(piece), piece.settings.len()) {
            (_, 3..) if piece.is_client() && piece.file.is_some() => FileCoverage::Whole,
            _ if piece.is_for_sample && !piece.has(KEY_OF_SAMPLES) && complete <= 1 => FileCoverage::Excerpt,
            (0..=2, MANY_KEYS..) => FileCoverage::Whole,
            (0, _) if complete > 1 => FileCoverage::Whole,
            (0, _) => FileCoverage::Unsure,
            (1, keys) if complete > 1 || keys > FEW_KEYS && (is_alone || !piece.has("log.dirs")) => {
                FileCoverage::Unsure
            }
            _ => FileCoverage::Excerpt,
        };
    }
}

/// Leaves out each excerpt that only repeats some lines of a longer piece, above or below it.
pub(super) fn leave_out_recaps(pieces: &mut [PastedPiece<'_>]) {
    let is_recap =
        |piece: &PastedPiece<'_>| piece.is_picked_by_hand() && pieces.iter().any(|file| repeats(piece, file));
    let recaps = Vec::from_iter(pieces.iter().map(is_recap));
    for (piece, _) in pieces.iter_mut().zip(recaps).filter(|(_, is_recap)| *is_recap) {
        piece.left_out = Some(RECAP.to_owned());
    }
}

fn repeats(piece: &PastedPiece<'_>, file: &PastedPiece<'_>) -> bool {
    let is_named_apart =
        piece.host.is_some() && piece.host != file.host || piece.file.is_some() && piece.file != file.file;
    let may_be_other_node = !piece.ids().is_empty() && (is_named_apart || file.is_excerpt());
    (piece.is_server() || piece.level > 1)
        && file.is_node()
        && !may_be_other_node
        && (1..file.settings.len()).contains(&piece.settings.len())
        && piece.settings.keys().all(|key| file.agrees_on(key, piece))
}

/// Completes each piece that only shows how its node differs from the nearest one that names the controllers.
pub(super) fn borrow(pieces: &mut [PastedPiece<'_>]) {
    let servers = pieces.iter_mut().filter(|piece| piece.is_server() && piece.left_out.is_none());
    let (mut bases, others): (Vec<_>, Vec<_>) = servers.partition(|piece| piece.quorum().is_some());
    for piece in others.into_iter().filter(|piece| piece.is_picked_by_hand() && piece.is_node()) {
        let above = bases.iter().rposition(|base| base.bounds() < piece.bounds());
        let Some(base) = bases.get_mut(above.unwrap_or(0)) else { return };

        let is_common = base.ids().iter().all(|id| id.starts_with(['<', '$', '{']));
        let is_shared = |key: &str| {
            !key.is_empty() && !piece.has(key) && (is_common && above.is_some() || !OWN_KEYS.contains(&key))
        };
        let mut size = 0;
        let lines = filled(&base.lines).take_while(|line| {
            size += line.text.len();
            size <= MOST_BORROWED
        });
        let lines =
            Vec::from_iter(lines.filter(|line| is_shared(line.key()) && !line.is_continued()).copied());

        let guess = format!(
            "kraftlint assumes that the node in {} has its other settings from {}.",
            places(&[piece.bounds()]),
            places(&[base.bounds()])
        );
        piece.caveat.guesses.push(Doubt::assumed(DoubtedClaim::NodeGetsFiles, guess));
        piece.note_settings(&lines);
        piece.borrowed = lines;
        if is_common {
            base.left_out = Some("except what all nodes share".to_owned());
        }
    }
}
