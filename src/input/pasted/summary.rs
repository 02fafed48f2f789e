//! Says what was made of a text.

use super::file::NO_BREAK;
use super::piece::{PastedPiece, PieceKind, places};
use super::unread::UnreadLines;
use super::yaml::ONLY_VARIABLES;
use kraftlint_reading::sort::{Groups, StableSort as _};

/// Reasons for leaving out a piece that are given; the other pieces are only listed.
const MOST_REASONS: usize = 4;
const OTHER_REASONS: &str = "more versions and excerpts";

/// One line about what is read, and one about what is left out.
pub(super) fn write(name: &str, pieces: &[PastedPiece<'_>], unread: &[UnreadLines]) -> Vec<String> {
    let (mut read, mut left_out) = (Groups::default(), Groups::default());
    let mut reasons = Vec::new();
    for piece in pieces.iter().filter(|piece| piece.level != ONLY_VARIABLES) {
        let Some(why) = &piece.left_out else {
            read.add((piece.kind, noun(piece)), piece.bounds());
            continue;
        };
        if reasons.len() < MOST_REASONS && !reasons.contains(&why) {
            reasons.push(why);
        }
        left_out.add(if reasons.contains(&why) { why.as_str() } else { OTHER_REASONS }, piece.bounds());
    }
    for part in unread {
        left_out.add(part.what, part.bounds);
    }

    let read = read.into_iter().map(|((_, (one, several)), all)| match all.len() {
        count if count > 1 && one != several => format!("{count} {several} ({})", places(&all)),
        _ => format!("{one} ({})", places(&all)),
    });
    let mut indented =
        pieces.iter().filter(|piece| piece.kind == PieceKind::Compose).flat_map(|piece| &piece.lines);
    let spaces = if indented.any(|line| line.text.contains(NO_BREAK)) {
        ", with spaces for its no-break spaces"
    } else {
        ""
    };
    let mut lines = vec![format!("read {name} as {}{spaces}", list(read.collect()))];
    let mut left_out = Vec::from_iter(left_out);
    left_out.order_by_key(|(_, all)| all.first().copied());
    if !left_out.is_empty() {
        let parts = left_out.iter().map(|(why, all)| format!("{} ({why})", places(all)));
        lines.push(format!("left out {}", list(parts.collect())));
    }
    lines
}

fn noun(piece: &PastedPiece<'_>) -> (&'static str, &'static str) {
    match piece.kind {
        PieceKind::Properties if piece.is_meta() => ("a meta.properties", "meta.properties"),
        PieceKind::Properties if !piece.from_sample.is_empty() => {
            ("an edit of Kafka's sample file", "edits of Kafka's sample file")
        }
        PieceKind::Properties if piece.is_excerpt() => ("part of a property file", "parts of property files"),
        PieceKind::Properties => ("a property file", "property files"),
        PieceKind::Compose if piece.is_excerpt() || piece.level > 0 => {
            ("part of a compose file", "parts of compose files")
        }
        PieceKind::Compose => ("a compose file", "compose files"),
        PieceKind::Yaml => ("a YAML file", "YAML files"),
        PieceKind::Variables => ("an env file", "env files"),
        PieceKind::Unit => ("a systemd unit", "systemd units"),
        PieceKind::Script => ("commands", "commands"),
        PieceKind::Log => ("a log", "logs"),
    }
}

fn list(mut items: Vec<String>) -> String {
    let last = items.pop().unwrap_or_else(|| "prose".to_owned());
    if items.is_empty() { last } else { format!("{} and {last}", items.join(", ")) }
}
