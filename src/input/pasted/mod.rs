//! Splits a pasted text into files: a tutorial, a question in a forum, or what a terminal shows.
//!
//! `lines` removes the margins, and `blocks` cuts out the pieces. Within each of its `setups`, `interpret` decides what each stands for,
//! and `names` where it goes. `disk` shows them to the engine, and `trace` leads the findings back to the text.
//!
//! A fix edits the text, which is then split again.

mod blocks;
mod caption;
mod changes;
mod commands;
mod diffs;
mod disk;
mod excerpts;
mod file;
mod formats;
mod lines;
mod names;
mod node;
mod pattern;
mod piece;
mod placeholders;
mod release;
mod restarts;
mod root;
mod samples;
mod sentences;
mod services;
mod setups;
mod shape;
mod steps;
mod summary;
#[cfg(test)]
mod tests;
mod trace;
#[cfg(any(test, target_family = "wasm"))]
pub(crate) mod unnamed;
mod unread;
mod versions;
mod yaml;

use crate::failure::CommandError;
use caption::NamedHosts;
use file::PieceFile;
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{FileContent, Role, path, role_of, role_of_text};
use lines::PastedLine;
use piece::{PastedPiece, PieceKind};
use samples::NamedSamples;
use shape::LineShape;

pub(crate) use disk::SplitFiles;

const MOST_MEGABYTES: usize = 5;
const MOST_PIECES: usize = 500;

/// A text that was split.
#[derive(Debug, Clone)]
pub(crate) struct PastedText {
    pub(crate) name: String,
    content: FileContent,
    files: Vec<PieceFile>,
    /// What was made of it, in a line or two.
    pub(crate) summary: Vec<String>,
    pub(crate) logs: Vec<PastedLog>,
}

#[derive(Debug, Clone)]
pub(crate) struct PastedLog {
    /// `lines 50-61 of setup.md`
    pub(crate) place: String,
    pub(crate) text: String,
}

/// May a file of this name be a text for people? `compose.yml.txt` shows its format.
pub(crate) fn is_document(name: &str) -> bool {
    const ENDINGS: [&str; 11] =
        ["md", "markdown", "mdx", "txt", "text", "rst", "adoc", "org", "eml", "log", "out"];
    let name = path::file_name(name).to_lowercase();
    let (stem, ending) = name.rsplit_once('.').unwrap_or((&name, "txt"));
    ENDINGS.contains(&ending)
        && matches!(role_of(stem), None | Some(Role::Lookalike))
        && !stem.ends_with("erfile")
}

/// `None` if it is one plain file, or has nothing that could be checked.
fn split(name: &str, bytes: Vec<u8>) -> Result<Option<PastedText>, CommandError> {
    let content = FileContent::decode(&bytes);
    let text = readable(&content);
    let lines = read_lines(text);
    let hosts = NamedHosts::new(text);
    let blocks::FoundPieces { pieces, has_too_many } = blocks::find(&hosts, &lines);
    let pieces = assemble(pieces);
    let is_cut_off = text.len() < content.bytes().len();
    if is_one_file(text, &lines, &pieces) && (!is_cut_off || starts_as_one_file(name, text)) {
        return Ok(None);
    }

    let refusal = |limit| {
        CommandError(format!("{name} has more than {limit}; save its parts as files, and check their folder"))
    };
    if is_cut_off {
        return Err(refusal(format!("{MOST_MEGABYTES} MB")));
    }
    if has_too_many {
        return Err(refusal(format!("{MOST_PIECES} pieces")));
    }

    let mut setups = match setups::divide(&lines, &pieces).as_slice() {
        [] | [_] => vec![pieces],
        parts => parts.iter().map(|part| assemble(blocks::find(&hosts, part).pieces)).collect(),
    };
    let samples = NamedSamples::named_in(&lines);
    setups.iter_mut().for_each(|pieces| interpret(pieces, &samples));
    release::assign(&lines, &mut setups);

    let files = files(name, &setups);
    let pieces = Vec::from_iter(setups.into_iter().flatten());
    let summary = summary::write(name, &pieces, &unread::find(&lines, &pieces));
    let logs = pieces.iter().filter(|piece| piece.kind == PieceKind::Log && piece.left_out.is_none());
    let logs = logs.map(|log| PastedLog {
        place: format!("{} of {name}", piece::places(&[log.bounds()])),
        text: PieceFile::new(String::new(), log).text,
    });
    Ok(Some(PastedText {
        name: name.to_owned(),
        files,
        summary,
        logs: logs.collect(),
        content: content.clone(),
    }))
}

/// Decides what the pieces of one setup stand for.
fn interpret<'t>(pieces: &mut Vec<PastedPiece<'t>>, samples: &NamedSamples<'t>) {
    excerpts::measure(pieces);
    samples.give_ids(pieces);
    excerpts::leave_out_recaps(pieces);
    excerpts::borrow(pieces);
    steps::follow(pieces);
    versions::choose(pieces);
    changes::cast_doubt(pieces);
    samples.complete(pieces);
    formats::choose(pieces);
}

/// The files below the `name` of the text. Each of several setups gets a folder.
fn files(name: &str, setups: &[Vec<PastedPiece<'_>>]) -> Vec<PieceFile> {
    let mut files = Vec::new();
    for (number, pieces) in (1..).zip(setups) {
        let folder = if setups.len() > 1 { format!("setup-{number}") } else { String::new() };
        let kept = Vec::from_iter(
            pieces.iter().filter(|piece| piece.left_out.is_none() && piece.kind != PieceKind::Log),
        );
        for (own, piece) in names::give(&kept).into_iter().zip(kept) {
            let mut file = PieceFile::new(path::child(name, &path::child(&folder, &own)), piece);
            file.caveat.setup += &folder;
            files.push(file);
        }
    }
    files
}

/// The text up to the limit.
fn readable(content: &FileContent) -> &str {
    let text = content.as_str();
    text.get(..text.floor_char_boundary(MOST_MEGABYTES * 1_000_000)).unwrap_or(text)
}

/// Each with the shape that it has among its neighbours.
fn read_lines(text: &str) -> Vec<PastedLine<'_>> {
    let mut lines = lines::read(text);
    diffs::mark(&mut lines);
    sentences::mark(&mut lines);
    root::remove_prompts(&mut lines);
    lines
}

/// Puts the pieces in order, each file in one.
fn assemble(mut pieces: Vec<PastedPiece<'_>>) -> Vec<PastedPiece<'_>> {
    static USES_ENV_FILE: pattern::LazyPattern = pattern::LazyPattern::new(r"\$\{?\w|env[-_]file");
    let reads_variables = pieces.iter().any(|piece| match piece.kind {
        PieceKind::Compose => piece.lines.iter().any(|line| USES_ENV_FILE.is_match(line.text)),
        _ => piece.lines.iter().any(|line| line.text.contains("--env-file")),
    });
    if !reads_variables {
        pieces.retain(|piece| piece.kind != PieceKind::Variables || !piece.ids().is_empty());
        let lone = pieces.iter().filter(|piece| piece.kind == PieceKind::Variables);
        pieces.extend(Vec::from_iter(lone.map(PastedPiece::container)));
    }

    let mut pieces = excerpts::join(pieces);
    pieces.order_by_key(PastedPiece::bounds);
    pieces
}

/// A file may have stray lines and repeated keys. They are faults, and splitting it would hide them.
fn is_one_file(text: &str, lines: &[PastedLine<'_>], pieces: &[PastedPiece<'_>]) -> bool {
    if lines.iter().any(|line| line.shape == LineShape::Diff) {
        return role_of_text(text.as_bytes()) == Some(Role::Script);
    }
    let (Some(first), Some(last)) = (pieces.first(), pieces.last()) else { return true };
    match role_of_text(text.as_bytes()) {
        None => return false,
        Some(Role::Script) => return true,
        Some(_) => {}
    }

    let is_apart = |piece: &PastedPiece<'_>| {
        let is_other_file = piece.file.is_some()
            && piece.file != first.file
            && (piece.is_client() || piece.is_meta() || first.file.is_some());
        piece.is_framed
            || piece.level > 0
            || piece.kind == PieceKind::Log
            || piece.kind != first.kind
            || is_other_file
    };
    let before = lines.iter().take(first.bounds().0.saturating_sub(1));
    let after = lines.iter().skip(last.bounds().1).skip_while(|line| line.shape != LineShape::Blank);
    let has_prose = before.chain(after).any(|line| line.indent() == 0 && line.is_sentence());
    let has_prompt = lines
        .iter()
        .any(|line| matches!(line.shape, LineShape::Prompt | LineShape::Banner) && line.indent() == 0);

    // What Helm prints has the name of a file above each object, and any text inside it.
    let opening = lines::filled(lines).find(|line| line.text != "---");
    let is_manifest = opening.is_some_and(|line| ["apiVersion", "kind"].contains(&line.key()));

    !has_prose && !has_prompt && (is_manifest || !pieces.iter().any(is_apart) && !has_several_nodes(pieces))
}

/// For the `start` of a text that is too long. It may all be one line, such as an embedded image, which shows nothing.
fn starts_as_one_file(name: &str, start: &str) -> bool {
    let (whole_lines, _) = start.rsplit_once('\n').unwrap_or_default();
    let may_be_plain = matches!(kraftlint_reading::by_name::extension(name), "" | "txt" | "out");
    may_be_plain && (start.starts_with('{') || role_of_text(whole_lines.as_bytes()).is_some())
}

/// People also append a few lines to Kafka's sample, to override its id and its addresses.
fn has_several_nodes(pieces: &[PastedPiece<'_>]) -> bool {
    match Vec::from_iter(pieces.iter().filter(|piece| piece.is_node() && piece.kind != PieceKind::Yaml))
        .as_slice()
    {
        [] | [_] => false,
        [first, second] => {
            let repeated = second.settings.keys().filter(|key| first.has(key)).count();
            second.host.is_some() && second.host != first.host
                || repeated > 2 && 2 * repeated > first.settings.len()
        }
        _ => true,
    }
}
