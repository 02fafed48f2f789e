//! Where the keys of a block start over for the next node.

use super::lines::PastedLine;
use super::piece::PieceKind;
use super::shape::LineShape;
use kraftlint_reading::hash::HashSet;

/// The length of a file without the lines that announce the next one.
pub(super) fn without_caption(lines: &[PastedLine<'_>]) -> usize {
    let indent = lines.first().map_or(0, PastedLine::indent);
    let is_content = |line: &PastedLine<'_>| match line.shape {
        LineShape::Setting | LineShape::Variable | LineShape::Ellipsis => true,
        LineShape::Blank | LineShape::Comment => false,
        _ => line.indent() > indent || !line.value().is_empty(),
    };
    lines.iter().rposition(is_content).map_or(1, |last| last + 1)
}

/// The first line of each further file. One file may repeat a key, so it takes one that says which node this is.
pub(super) fn find(kind: PieceKind, block: &[PastedLine<'_>]) -> Vec<usize> {
    let indent = block.first().map_or(0, PastedLine::indent);
    let keys = block.iter().enumerate().filter(|(_, line)| match kind {
        PieceKind::Properties => line.shape == LineShape::Setting,
        PieceKind::Variables | PieceKind::Yaml => !line.key().is_empty() && line.indent() <= indent,
        _ => false,
    });
    let keys = Vec::from_iter(keys.map(|(at, line)| (at, line.key())));
    let has = |wanted: &str| keys.iter().any(|(_, key)| *key == wanted);
    let first = keys.first().map_or("", |(_, key)| key);
    let anchors = match kind {
        PieceKind::Properties => ["node.id", "broker.id", "process.roles"],
        _ if has("services") => ["services"; 3],
        PieceKind::Yaml
            if has("apiVersion") || !block.iter().any(|line| line.key().starts_with("KAFKA_")) =>
        {
            [""; 3]
        }
        _ => [first; 3],
    };

    let (mut starts, mut seen) = (Vec::new(), HashSet::default());
    let (mut opening, mut repeated) = (first, Vec::new());
    for (at, key) in keys {
        // The file of a client has no key in common with that of a server.
        if key == "bootstrap.servers"
            && seen.contains("node.id")
            && block.get(at - 1).is_some_and(|above| above.shape.is_filler())
        {
            starts.push(at);
            seen.clear();
            repeated.clear();
        }
        if key == opening {
            repeated.clear();
        }
        if seen.insert(key) {
            continue;
        }
        repeated.push(at);
        if let Some(&start) = repeated.first().filter(|_| anchors.contains(&key)) {
            let start =
                start_of_paragraph(block, start, &anchors).max(starts.last().map_or(1, |last| last + 1));
            starts.push(start);
            (opening, seen) = (
                block.get(start).map_or(key, PastedLine::key),
                block.get(start..=at).unwrap_or_default().iter().map(PastedLine::key).collect(),
            );
            repeated.clear();
        }
    }
    starts
}

/// The next file may start with a few keys that the last one lacks.
fn start_of_paragraph(block: &[PastedLine<'_>], start: usize, anchors: &[&str]) -> usize {
    const MOST_NEW_KEYS: usize = 3;
    let mut above = block.get(..start).unwrap_or_default().iter().rev().take(MOST_NEW_KEYS + 1).enumerate();
    match above.find(|(_, line)| line.shape != LineShape::Setting || anchors.contains(&line.key())) {
        Some((keys, line)) if line.shape != LineShape::Setting && !is_spaced(block, start) => start - keys,
        _ => start,
    }
}

/// Do blanks or comments also follow this key, as they do inside Kafka's samples?
fn is_spaced(block: &[PastedLine<'_>], at: usize) -> bool {
    block.get(at + 1).is_some_and(|line| line.shape.is_filler())
}

/// With nothing between two files, a key that only some have may be the last of one or the first of the next.
pub(super) fn are_guessed(block: &[PastedLine<'_>], starts: &[usize]) -> bool {
    let of_nodes = block.iter().take_while(|line| line.key() != "bootstrap.servers");
    let last = of_nodes.filter(|line| line.shape == LineShape::Setting).last().map_or("", PastedLine::key);
    let mut above = starts.iter().filter_map(|start| block.get(start.checked_sub(1)?));
    above.any(|line| line.shape == LineShape::Setting && line.key() != last)
}
