//! Finds the runs of lines that are written in one syntax.

use super::caption::{self, Caption, NamedHosts, PrintedExtent};
use super::lines::{PastedLine, filled};
use super::pattern::LazyPattern;
use super::piece::{PastedPiece, PieceKind};
use super::shape::{LineShape, PROMPT};
use super::{MOST_PIECES, commands, restarts, yaml};
use kraftlint_checks::logs::faults_in;
use kraftlint_checks::report::Report;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtedClaim};

const GUESS: &str =
    "kraftlint assumes that each file starts where its keys repeat. Put an empty line between the files.";

/// The pieces of a text, before it is known which of them belong together.
pub(super) struct FoundPieces<'t> {
    pub(super) pieces: Vec<PastedPiece<'t>>,
    /// The rest of the text was not read.
    pub(super) has_too_many: bool,
}

pub(super) fn find<'t>(hosts: &NamedHosts<'t>, lines: &[PastedLine<'t>]) -> FoundPieces<'t> {
    let (above, pieces, scripts) = Default::default();
    let mut scanner = Scanner { hosts, is_fenced: false, above, pieces, scripts, host: None };

    let (mut rest, mut has_too_many) = (lines, false);
    while !rest.is_empty() && !has_too_many {
        rest = rest.get(scanner.take(rest).max(1)..).unwrap_or_default();
        has_too_many = scanner.pieces.len() + scanner.scripts.len() > MOST_PIECES;
    }
    scanner.pieces.extend(scanner.scripts.finish());
    FoundPieces { pieces: scanner.pieces, has_too_many }
}

struct Scanner<'h, 't> {
    hosts: &'h NamedHosts<'t>,
    is_fenced: bool,
    /// The lines since the last file.
    above: Vec<PastedLine<'t>>,
    /// Where commands run, if the last sentence or comment says so.
    host: Option<String>,
    pieces: Vec<PastedPiece<'t>>,
    scripts: commands::PastedScripts<'t>,
}

impl<'t> Scanner<'_, 't> {
    /// Reads the block at the start of `lines`, and returns its length.
    fn take(&mut self, lines: &[PastedLine<'t>]) -> usize {
        let Some(first) = lines.first() else { return 0 };
        let (kind, length) = match first.shape {
            LineShape::Setting => (PieceKind::Properties, self.properties(lines)),
            LineShape::Yaml if yaml::starts(lines) => (PieceKind::Yaml, yaml::length(lines, self.is_fenced)),
            LineShape::Variable => {
                (PieceKind::Variables, run(lines, |line| line.shape == LineShape::Variable))
            }
            LineShape::Section => (
                PieceKind::Unit,
                run(lines, |line| matches!(line.shape, LineShape::Section | LineShape::Variable)),
            ),
            LineShape::Shebang => (PieceKind::Script, self.script(lines)),
            LineShape::Log => (PieceKind::Log, self.log(lines)),
            LineShape::Prose if self.is_known_message(first) => (PieceKind::Log, self.log(lines)),
            LineShape::Command | LineShape::Prompt => return self.command(lines),
            _ => return self.prose(first),
        };

        let block = lines.get(..length).unwrap_or(lines);
        if kind == PieceKind::Variables {
            self.scripts.assign(block, self.host.clone());
        }

        // A text that ends inside a fence was cut off, perhaps in the middle of a line.
        let mut block = block.to_vec();
        let is_cut_off =
            self.is_fenced && lines.iter().skip(length).all(|line| line.shape == LineShape::Blank);
        if let Some(last) =
            block.last_mut().filter(|last| is_cut_off && kind != PieceKind::Log && !last.closes_fence)
        {
            last.shape = LineShape::Ellipsis;
        }
        self.is_fenced &= !block.iter().any(|line| line.closes_fence);
        self.add(kind, &block);
        length
    }

    fn prose(&mut self, line: &PastedLine<'t>) -> usize {
        match line.shape {
            LineShape::Fence => self.is_fenced = line.leaves_fence_open(self.is_fenced),
            LineShape::Diff => return 1,
            LineShape::Blank => {}
            _ => self.host = caption::only(self.hosts.named_in(line)),
        }
        self.above.push(*line);
        1
    }

    fn properties(&self, lines: &[PastedLine<'t>]) -> usize {
        // In a fence or a terminal, a stray line between settings is in the file.
        let is_verbatim =
            self.is_fenced || filled(&self.above).next_back().is_some_and(|line| line.shape.is_border());
        let mut rest = lines;
        loop {
            let length = run(rest, |line| line.shape == LineShape::Setting || is_odd_setting(line));
            rest = rest.get(length..).unwrap_or_default();

            let mut next = rest.iter().enumerate().filter(|(_, line)| !line.shape.is_filler());
            let is_stray = next.next().is_some_and(|(_, line)| {
                matches!(line.shape, LineShape::Prose | LineShape::Yaml | LineShape::Variable)
                    && !caption::FILE.is_match(line.text)
            });
            match next.next() {
                Some((at, line))
                    if is_verbatim
                        && is_stray
                        && line.shape == LineShape::Setting
                        && line.source.is_empty() =>
                {
                    rest = rest.get(at..).unwrap_or_default();
                }
                _ => return lines.len() - rest.len(),
            }
        }
    }

    fn script(&self, lines: &[PastedLine<'t>]) -> usize {
        let goes_on = |line: &&PastedLine<'_>| {
            let is_prose = line.is_sentence()
                && !line.text.starts_with(|sign: char| sign.is_ascii() && !sign.is_uppercase());
            !line.shape.is_border() && (self.is_fenced || !is_prose || line.text.trim() == "EOF")
        };
        lines.iter().take_while(goes_on).count()
    }

    /// People often cut off the time and the level.
    fn is_known_message(&self, line: &PastedLine<'_>) -> bool {
        const SHORTEST: usize = 30;
        let opens_fence =
            self.is_fenced && self.above.last().is_some_and(|above| above.shape == LineShape::Fence);
        opens_fence
            && line.text.len() >= SHORTEST
            && faults_in(line.text, &Report::default()).is_some_and(|faults| !faults.is_empty())
    }

    /// Kafka logs its settings, too, but indents them.
    fn log(&self, lines: &[PastedLine<'t>]) -> usize {
        static CONTAINER: LazyPattern = LazyPattern::new(r"^\s*[\w.-]+ +(?:\||exited with)");
        let indent = lines.first().map_or(0, PastedLine::indent);
        run(lines, |line| match line.shape {
            LineShape::Log => true,
            LineShape::Setting => line.text.contains(" ="),
            LineShape::Prose => self.is_fenced || line.indent() > indent || CONTAINER.is_match(line.text),
            _ => false,
        })
    }

    fn command(&mut self, lines: &[PastedLine<'t>]) -> usize {
        let Some((typed, rest)) = lines.split_first() else { return 0 };
        self.above.push(*typed);
        let first = typed.after(PROMPT.find(typed.text).map_or(0, |prompt| prompt.end()));
        let Some(command) = commands::read(first, rest) else { return 1 };

        match command.written_file() {
            Some((kind, file, body)) => {
                let host = PROMPT.group(typed.text).map(str::to_owned).or(self.host.clone());
                let caption = Caption {
                    host,
                    files: vec![file],
                    printed: Some(PrintedExtent::All),
                    ..Caption::default()
                };
                self.pieces.extend(PastedPiece::new(kind, body, caption, true));
            }
            None if command.is_cut_off => {
                let piece = PastedPiece::new(PieceKind::Script, &command.lines, Caption::default(), true);
                let left_out = Some("a command without an end".to_owned());
                self.pieces.extend(piece.map(|piece| PastedPiece { left_out, ..piece }));
            }
            None => self.scripts.add(&command, PROMPT.group(typed.text), self.host.clone()),
        }
        command.lines.len()
    }

    fn add(&mut self, kind: PieceKind, block: &[PastedLine<'t>]) {
        let Some(first) = block.first() else { return };
        let whole = self.hosts.caption(&self.above, first);
        let is_one_file = whole.printed == Some(PrintedExtent::All)
            && filled(&self.above).next_back().is_some_and(names_one_file);
        let starts = if is_one_file { Vec::new() } else { restarts::find(kind, block) };
        let guess =
            restarts::are_guessed(block, &starts).then(|| Doubt::assumed(DoubtedClaim::NodeGetsFiles, GUESS));

        let mut start = 0;
        for end in starts.into_iter().take(MOST_PIECES).chain([block.len()]) {
            let part = block.get(start..end).unwrap_or_default();
            let (own, between) =
                part.split_at(if end < block.len() { restarts::without_caption(part) } else { part.len() });
            let mut caption = self.hosts.caption(&self.above, own.first().unwrap_or(first));
            caption.printed = caption.printed.or(whole.printed);

            // A comment above the first key may be for kraftlint.
            let comments = self.above.iter().rev().take_while(|line| line.shape.is_filler()).count();
            let mut lines = self.above.split_off(self.above.len() - comments);
            lines.retain(|line| {
                line.shape != LineShape::Blank && !matches!(kind, PieceKind::Script | PieceKind::Log)
            });
            lines.extend(own);
            if let Some(mut piece) = PastedPiece::new(kind, &lines, caption, self.is_fenced) {
                piece.caveat.guesses.extend(guess.clone());
                self.pieces.push(piece);
            }
            (self.above, start) = (between.to_vec(), end);
        }
    }
}

fn names_one_file(line: &PastedLine<'_>) -> bool {
    line.shape.is_border()
        && caption::FILE.groups(line.text).count() == 1
        && !line.text.contains(['*', '{', '?', ';'])
}

/// `node.id: 1`, or a key without a dot.
fn is_odd_setting(line: &PastedLine<'_>) -> bool {
    match line.shape {
        LineShape::Yaml => {
            (line.key().contains('.') || line.key() == "listeners") && !line.value().is_empty()
        }
        LineShape::Variable => line.key().starts_with(char::is_lowercase),
        _ => false,
    }
}

/// The number of lines up to the last one that `fits`, with only blanks and comments between them.
fn run(lines: &[PastedLine<'_>], fits: impl Fn(&PastedLine<'_>) -> bool) -> usize {
    let (mut length, mut is_continued) = (1, false);
    let source = lines.first().map_or("", |first| first.source);
    for (at, line) in lines.iter().enumerate() {
        let is_other_file =
            line.source != source && line.shape != LineShape::Blank || caption::is_file_label(line);
        if line.shape.is_border() || is_other_file {
            break;
        }
        if is_continued || line.shape == LineShape::Ellipsis || fits(line) {
            length = at + 1;
        } else if !line.shape.is_filler() {
            break;
        }
        is_continued = line.is_continued();
    }
    length
}
