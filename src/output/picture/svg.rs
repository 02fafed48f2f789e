//! Draws pictures as SVG, in the colours that the reader prefers.

use std::io;

use super::layout::{
    GAP, LINE, LINE_FONT, MARK_FONT, PADDING, PictureLayout, PictureSize, Rect, TITLE_FONT, layout,
    text_width,
};
use super::{Card, Kind, Picture};
use crate::output::marks::FindingMark;
use crate::output::wrap::wrap;
use crate::output::xml::{escape, text};
use kraftlint_checks::diagnostic::Severity;
use kraftlint_reading::sort::StableSort as _;

/// The style for [`inline`].
pub(in crate::output) const STYLE: &str = include_str!("picture.css");

/// Around the pictures of a file.
const MARGIN: i32 = 16;
/// A line of the legend, or of the text above a picture.
const ROW: i32 = 22;

/// An SVG file with all `pictures`, one below the other, each with its title and its verdict.
pub(super) fn file(pictures: &[Picture], out: &mut dyn io::Write) -> io::Result<()> {
    let (mut body, mut width, mut y) = (Vec::new(), 0, 0);
    for picture in pictures {
        let drawing = Drawing::new(picture, PictureSize::Wide);
        y += MARGIN + ROW - 6;
        let room = drawing.layout.width;
        line(&mut body, "title", (MARGIN, y), &cut(&picture.title, 18, room))?;
        if let Some((verdict, grade)) = &picture.verdict {
            for part in wrap(verdict, usize::try_from(room / 9).unwrap_or(0)) {
                y += ROW;
                line(&mut body, &format!("verdict {}", grade.tone()), (MARGIN, y), &part)?;
            }
        }
        y += MARGIN - 2;
        let body: &mut dyn io::Write = &mut body;
        writeln!(body, "<g transform=\"translate({MARGIN} {y})\">")?;
        drawing.draw(&|_| None, body)?;
        writeln!(body, "</g>")?;
        (width, y) = (width.max(room + 2 * MARGIN), y + drawing.height() + MARGIN / 2);
    }
    write!(out, "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"picture\" ")?;
    writeln!(out, "width=\"{width}\" height=\"{y}\" viewBox=\"0 0 {width} {y}\">")?;
    writeln!(out, "<style>{STYLE}</style>\n<rect class=\"page\" width=\"100%\" height=\"100%\"/>")?;
    out.write_all(&body)?;
    writeln!(out, "</svg>")
}

/// A picture inside a page, which has [`STYLE`], the title and the verdict. `link` says where the card with a name leads.
pub(in crate::output) fn inline(
    picture: &Picture,
    size: PictureSize,
    link: &dyn Fn(&str) -> Option<String>,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    let drawing = Drawing::new(picture, size);
    // The borders of the bands reach over the edge.
    let (width, height) = (drawing.layout.width + 2, drawing.height() + 2);
    let class = if size == PictureSize::Wide { "wide" } else { "narrow" };
    write!(out, "<svg class=\"picture {class}\" role=\"group\" aria-label=\"{}\" ", text(&picture.title))?;
    writeln!(out, "width=\"{width}\" height=\"{height}\" viewBox=\"-1 -1 {width} {height}\">")?;
    drawing.draw(link, out)?;
    writeln!(out, "</svg>")
}

/// What the legend explains.
#[derive(Clone, Copy)]
enum Sign {
    Line(&'static str),
    Badge(Severity),
}

struct Drawing<'p> {
    picture: &'p Picture,
    size: PictureSize,
    layout: PictureLayout,
    /// The signs that are in the picture, each with its meaning and its place.
    legend: Vec<(Sign, &'static str, (i32, i32))>,
}

impl<'p> Drawing<'p> {
    fn new(picture: &'p Picture, size: PictureSize) -> Drawing<'p> {
        let layout = layout(picture, size);
        let marks = || {
            picture
                .cards
                .iter()
                .flat_map(|card| &card.mark)
                .chain(picture.shared.iter().map(|(_, mark)| mark))
        };
        let has = |severity| marks().any(|mark| mark.severity() == severity);
        let has_stub = |class| layout.stubs.iter().any(|(card, _)| stub_class(picture, *card) == class);
        let links = || picture.links.iter().map(|link| link.is_broken);
        let signs = [
            (
                links().any(|is_broken| !is_broken) || layout.registration.is_some(),
                Sign::Line("link"),
                "connects to",
            ),
            (!layout.bus.is_empty(), Sign::Line("quorum"), "quorum"),
            (
                links().any(|is_broken| is_broken) || has_stub("broken"),
                Sign::Line("broken"),
                "broken connection",
            ),
            (has_stub("absent"), Sign::Line("absent"), "not in the files"),
            (has(Severity::Error), Sign::Badge(Severity::Error), "error"),
            (has(Severity::Warning), Sign::Badge(Severity::Warning), "warning"),
        ];
        let (mut x, mut y) = (0, layout.height + ROW - 4);
        let legend = signs.into_iter().filter(|(is_there, ..)| *is_there).map(|(_, sign, meaning)| {
            let width = 44 + text_width(meaning, LINE_FONT);
            if x + width > layout.width {
                (x, y) = (0, y + ROW);
            }
            x += width;
            (sign, meaning, (x - width, y))
        });
        Drawing { picture, size, legend: legend.collect(), layout }
    }

    fn height(&self) -> i32 {
        self.legend.last().map_or(self.layout.height, |(.., (_, y))| y + ROW / 2)
    }

    fn draw(&self, link: &dyn Fn(&str) -> Option<String>, out: &mut dyn io::Write) -> io::Result<()> {
        let Drawing { picture, layout, .. } = self;
        for (kind, band) in &layout.bands {
            let class = picture.shared(*kind).map_or("plain", |mark| mark.severity().name());
            writeln!(out, "<rect class=\"band {class}\" rx=\"8\" {}/>", place(band))?;
        }
        layout.bus.iter().try_for_each(|corners| polyline(out, "quorum", corners))?;
        layout
            .stubs
            .iter()
            .try_for_each(|(card, corners)| polyline(out, stub_class(picture, *card), corners))?;
        layout.registration.iter().try_for_each(|corners| arrow(out, "link", corners))?;
        // Broken links lie on top.
        let mut links: Vec<_> = picture.links.iter().map(|link| link.is_broken).zip(&layout.links).collect();
        links.order_by_key(|(is_broken, _)| *is_broken);
        for (is_broken, corners) in links {
            arrow(out, if is_broken { "broken" } else { "link" }, corners)?;
        }
        for (kind, band) in &layout.bands {
            let name = match kind {
                Kind::Client => "Clients",
                Kind::Broker => "Brokers",
                Kind::Controller | Kind::MissingVoter => &picture.quorum,
            };
            let (x, y) = (band.x + GAP, band.y + 20);
            line(out, "label", (x, y), name)?;
            if let Some(mark) = picture.shared(*kind) {
                let all = format!("All of them: {}", codes(mark, band.width / 2));
                line(out, &format!("label {}", mark.severity().name()), (x, y + LINE), &all)?;
                badge(out, mark.severity(), (band.x + band.width - 16, band.y + 16))?;
            }
        }
        for (card, rect) in picture.cards.iter().zip(&layout.cards) {
            self.card(card, rect, link(&card.name), out)?;
        }
        for (sign, meaning, (x, y)) in self.legend.iter().copied() {
            match sign {
                Sign::Line("link") => arrow(out, "link", &[(x, y), (x + 24, y)])?,
                Sign::Line(class) => polyline(out, class, &[(x, y), (x + 24, y)])?,
                Sign::Badge(severity) => badge(out, severity, (x + 16, y))?,
            }
            line(out, "small", (x + 30, y + 4), meaning)?;
        }
        Ok(())
    }

    fn card(
        &self,
        card: &Card,
        rect: &Rect,
        link: Option<String>,
        out: &mut dyn io::Write,
    ) -> io::Result<()> {
        let class = match &card.mark {
            Some(mark) => mark.severity().name(),
            None if card.kind == Kind::MissingVoter => "missing",
            None => "plain",
        };
        if let Some(link) = &link {
            write!(out, "<a href=\"{}\">", escape(link))?;
        }
        write!(out, "<g class=\"card {class}\"><title>{}", text(&card.title))?;
        let mark = card.mark.as_ref().map(FindingMark::to_string);
        card.lines.iter().chain(&mark).try_for_each(|line| write!(out, "\n{}", text(line)))?;
        writeln!(out, "</title><rect rx=\"6\" {}/>", place(rect))?;
        let (x, mut y, room) = (rect.x + PADDING, rect.y + 20, rect.width - 2 * PADDING);
        line(out, "name", (x, y), &cut(&card.title, TITLE_FONT, room))?;
        for said in self.size.lines(card) {
            y += LINE;
            line(out, "small", (x, y), &cut(said, LINE_FONT, room))?;
        }
        if let Some(mark) = &card.mark {
            line(out, "mark", (x, y + LINE), &codes(mark, room))?;
            badge(out, mark.severity(), (rect.x + rect.width - 4, rect.y + 2))?;
        }
        writeln!(out, "</g>{}", if link.is_some() { "</a>" } else { "" })
    }
}

/// How the line from a card to the quorum is drawn.
fn stub_class(picture: &Picture, card: usize) -> &'static str {
    match picture.cards.get(card) {
        Some(card) if card.is_out => "broken",
        Some(card) if card.kind == Kind::MissingVoter => "absent",
        _ => "quorum",
    }
}

fn line(out: &mut dyn io::Write, class: &str, (x, y): (i32, i32), said: &str) -> io::Result<()> {
    writeln!(out, "<text class=\"{class}\" x=\"{x}\" y=\"{y}\">{}</text>", text(said))
}

fn polyline(out: &mut dyn io::Write, class: &str, corners: &[(i32, i32)]) -> io::Result<()> {
    let points: Vec<String> = corners.iter().map(|(x, y)| format!("{x},{y}")).collect();
    writeln!(out, "<polyline class=\"{class}\" points=\"{}\"/>", points.join(" "))
}

/// A line that ends to the right or downwards.
fn arrow(out: &mut dyn io::Write, class: &str, corners: &[(i32, i32)]) -> io::Result<()> {
    polyline(out, class, corners)?;
    let [.., (before, _), (x, y)] = corners else { return Ok(()) };
    let tip = if before == x { "l-4 -7h8z" } else { "l-7 -4v8z" };
    writeln!(out, "<path class=\"{class}\" d=\"M{x} {y}{tip}\"/>")
}

/// Shows a severity to those who do not see colours, too.
fn badge(out: &mut dyn io::Write, severity: Severity, (x, y): (i32, i32)) -> io::Result<()> {
    let sign = if severity == Severity::Error { "m-3 -3l6 6m0 -6l-6 6" } else { "m0 -4v4m0 3.5v.5" };
    write!(out, "<g class=\"badge {}\"><circle cx=\"{x}\" cy=\"{y}\" r=\"8\"/>", severity.name())?;
    writeln!(out, "<path d=\"M{x} {y}{sign}\"/></g>")
}

fn place(rect: &Rect) -> String {
    let Rect { x, y, width, height } = rect;
    format!("x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\"")
}

/// As many of the codes as fit: `KL101 +2`.
fn codes(mark: &FindingMark, room: i32) -> String {
    let all = mark.codes();
    let first = |shown: usize| {
        let more = if shown < all.len() { format!(" +{}", all.len() - shown) } else { String::new() };
        all.get(..shown).unwrap_or_default().join(", ") + &more
    };
    (2..=all.len())
        .rev()
        .map(first)
        .find(|text| text_width(text, MARK_FONT) <= room)
        .unwrap_or_else(|| first(1))
}

/// The start and the end of a text that is wider than `room`: names often differ at the end.
fn cut(long: &str, font: i32, room: i32) -> String {
    let width = text_width(long, font);
    if width <= room {
        return long.to_owned();
    }
    let letters: Vec<char> = long.chars().collect();
    let part = |pixels: i32| usize::try_from(pixels).unwrap_or(1);
    let kept = letters.len() * part(room - font) / part(width);
    let (start, end) = (letters.iter().take(kept / 2), letters.iter().skip(letters.len() - kept.div_ceil(2)));
    start.chain(&['…']).chain(end).collect()
}
