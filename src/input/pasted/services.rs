//! Puts the services that a later step adds into the compose file above them.

use std::ops::Range;

use super::caption::hosts_in;
use super::lines::{PastedLine, dedent, filled};
use super::pattern::LazyPattern;
use super::piece::{PastedPiece, PieceKind, places};
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtedClaim};
use kraftlint_model::uncertainty::partial_input::FileCoverage;
use kraftlint_reading::hash::HashSet;

/// Is the `piece` some more services for that `file`?
pub(super) fn are_for(file: &PastedPiece<'_>, piece: &PastedPiece<'_>) -> bool {
    if piece.kind != PieceKind::Compose || piece.level > 1 || !piece.is_node() {
        return false;
    }
    let (old, new) = (host_names(file), host_names(piece));
    let is_service = |host: &str| old.contains(host) || new.contains(host);
    let is_elsewhere = piece.host != file.host && !piece.host.as_deref().is_none_or(is_service)
        || piece.file.zip(file.file).is_some_and(|(one, other)| one != other)
        || piece.lines.iter().any(|line| ["extra_hosts", "network_mode", "external"].contains(&line.key()));
    if is_elsewhere || !old.is_disjoint(&new) {
        return false;
    }

    let Some(quorum) = piece.quorum() else { return uses_anchor(file, piece) };
    let mut voters = quorum.split(',').filter_map(|voter| hosts_in(voter).next().or(voter.split(':').next()));
    match piece.caveat.extent {
        // It may as well be the file of another host.
        FileCoverage::Whole => piece.is_framed && !piece.is_printed && voters.all(|host| old.contains(host)),
        _ => voters.any(|host| old.contains(host)),
    }
}

pub(super) fn add<'t>(file: &mut PastedPiece<'t>, piece: &PastedPiece<'t>) {
    let guess =
        format!("kraftlint assumes that {} belong to the compose file above.", places(&[piece.bounds()]));
    let doubts = names(piece)
        .map(|name| Doubt::assumed(DoubtedClaim::NodeGetsFiles, &guess).with_workload(Some(name)));
    file.caveat.guesses.extend(doubts);
    // Their volumes and networks may not be declared.
    file.caveat.extent =
        if file.is_excerpt() || piece.is_excerpt() { FileCoverage::Excerpt } else { FileCoverage::Services };
    file.is_framed = true;

    let (padding, end) = (filled(lines(file)).next().map_or(0, depth), section(file).end);
    file.lines.splice(end..end, dedent(lines(piece)).into_iter().map(|line| PastedLine { padding, ..line }));
    file.note_settings(lines(piece));
}

fn uses_anchor(file: &PastedPiece<'_>, piece: &PastedPiece<'_>) -> bool {
    static ALIAS: LazyPattern = LazyPattern::new(r"<<: \*([\w-]+)");
    let alias = piece.lines.iter().find_map(|line| ALIAS.group(line.text));
    alias.is_some_and(|name| file.lines.iter().any(|line| line.value().strip_prefix('&') == Some(name)))
}

/// Where the lines below `services` are.
fn section(piece: &PastedPiece<'_>) -> Range<usize> {
    if piece.level > 0 {
        return 0..piece.lines.len();
    }
    let outer =
        piece.lines.iter().enumerate().filter(|(_, line)| !line.shape.is_filler() && depth(line) == 0);
    let mut borders = outer.skip_while(|(_, line)| line.key() != "services").map(|(at, _)| at);
    let Some(header) = borders.next() else { return 0..0 };
    header + 1..borders.next().unwrap_or(piece.lines.len())
}

fn lines<'p, 't>(piece: &'p PastedPiece<'t>) -> &'p [PastedLine<'t>] {
    piece.lines.get(section(piece)).unwrap_or_default()
}

fn depth(line: &PastedLine<'_>) -> usize {
    line.padding + line.indent()
}

fn names<'t>(piece: &PastedPiece<'t>) -> impl Iterator<Item = &'t str> {
    let outermost = filled(lines(piece)).next().map(depth);
    filled(lines(piece)).filter(move |line| Some(depth(line)) == outermost).map(PastedLine::key)
}

fn host_names<'t>(piece: &PastedPiece<'t>) -> HashSet<&'t str> {
    let given = lines(piece).iter().filter(|line| ["hostname", "container_name"].contains(&line.key()));
    given.map(|line| line.value().trim_matches(['"', '\''])).chain(names(piece)).collect()
}
