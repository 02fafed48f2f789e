//! Which of the format commands in a text are run on the nodes that are checked.
//!
//! One with neither an id nor a file only counts if it follows a prompt, and the text has no whole command.

use super::lines::PastedLine;
use super::pattern::LazyPattern;
use super::piece::{PastedPiece, PieceKind};
use super::placeholders::{ID_OPTION, stands_for_id};
use super::steps::EARLIER;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtedClaim};
use kraftlint_reading::sort::distinct;

static FORMAT: LazyPattern = LazyPattern::new(r#"kafka-storage(?:\.sh|\.bat)?"?[\s\\]+format\b(.*)"#);

struct Format {
    line: usize,
    options: String,
    /// It stands behind a prompt, or in another margin.
    is_typed: bool,
}

impl Format {
    fn read(command: &[PastedLine<'_>]) -> Option<Format> {
        let first = command.first()?;
        let text = String::from_iter(command.iter().flat_map(|line| [line.text, " "]));
        let options =
            FORMAT.group(&text).filter(|_| !first.shape.is_filler() && !text.contains("LISTENERS"))?;
        let options = options.split(" #").next()?.to_owned();
        Some(Format { line: first.number, options, is_typed: first.has_margin })
    }

    /// Has it neither an id nor a file?
    fn is_bare(&self) -> bool {
        static NEEDED: LazyPattern = LazyPattern::new(r"\s(?:-t|-c|--c)|\$");
        !NEEDED.is_match(&self.options)
    }

    fn is_shortened(&self) -> bool {
        self.options.split_whitespace().any(|word| ["...", "…", "[...]"].contains(&word))
    }

    fn id(&self) -> Option<String> {
        let command = format!("format {}", self.options);
        ID_OPTION
            .group(&command)
            .filter(|id| !stands_for_id(id) && !id.starts_with(['<', '{']))
            .map(str::to_owned)
    }

    fn file(&self) -> Option<&str> {
        super::caption::FILE.group(&self.options)
    }
}

pub(super) fn choose(pieces: &mut Vec<PastedPiece<'_>>) {
    let whole = pieces.iter().flat_map(formats).filter(|format| !format.is_bare() && !format.is_shortened());
    let last_whole = whole.map(|format| format.line).max();
    leave_out(pieces, "only a part of a command", |format| {
        format.is_shortened() || format.is_bare() && (last_whole.is_some() || !format.is_typed)
    });

    if let Some(start) = start_of_last_step(pieces).filter(|start| last_whole > Some(*start)) {
        leave_out(pieces, EARLIER, |format| format.line < start);
    }

    let nodes = pieces.iter().filter(|piece| piece.is_node()).count();
    for script in pieces.iter_mut().filter(|piece| may_format_again(piece, nodes)) {
        let guess = "kraftlint assumes that no format command replaces an earlier one.";
        script
            .caveat
            .guesses
            .push(Doubt::assumed(DoubtedClaim::NodeGetsFiles, guess).with_subject(Some("cluster.id")));
    }
}

fn commands<'p, 't>(piece: &'p PastedPiece<'t>) -> impl Iterator<Item = &'p [PastedLine<'t>]> {
    let is_script = piece.kind == PieceKind::Script && piece.left_out.is_none();
    piece.lines.chunk_by(|above, _| above.is_continued()).take_while(move |_| is_script)
}

fn formats(piece: &PastedPiece<'_>) -> Vec<Format> {
    commands(piece).filter_map(Format::read).collect()
}

/// Moves the commands that are not run to a piece of their own, so that the note names them.
fn leave_out(pieces: &mut Vec<PastedPiece<'_>>, why: &str, is_not_run: impl Fn(&Format) -> bool) {
    let mut moved = Vec::new();
    for piece in pieces.iter_mut() {
        let (gone, kept): (Vec<_>, Vec<_>) =
            commands(piece).partition(|command| Format::read(command).as_ref().is_some_and(&is_not_run));
        if !gone.is_empty() {
            moved.push(PastedPiece { lines: gone.concat(), left_out: Some(why.to_owned()), ..piece.clone() });
            piece.lines = kept.concat();
        }
    }
    pieces.retain(|piece| !piece.lines.is_empty());
    pieces.extend(moved);
}

/// The line of the first node that is checked, if it follows an earlier step.
fn start_of_last_step(pieces: &[PastedPiece<'_>]) -> Option<usize> {
    let (above, rest) = pieces.split_at(pieces.iter().position(PastedPiece::is_node)?);
    let follows_step = above.iter().any(|piece| piece.left_out.as_deref() == Some(EARLIER));
    follows_step.then_some(rest.first()?.bounds().0)
}

/// Does it format one file with several ids, and not just once for each node?
fn may_format_again(script: &PastedPiece<'_>, nodes: usize) -> bool {
    let formats = formats(script);
    !script.is_node()
        && formats.len() != nodes
        && distinct(formats.iter().map(Format::file)).len() == 1
        && distinct(formats.iter().filter_map(Format::id)).len() > 1
}
