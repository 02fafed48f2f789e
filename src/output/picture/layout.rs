//! Places the cards of a picture in bands from top to bottom: clients, brokers and the quorum. All bands have the same columns, and lines
//! run in the gaps between rows and columns, so that they never cross a card.

use std::ops::Range;

use super::{Card, Kind, Picture};

/// From the border of a card to its text, and from one line of it to the next.
pub(super) const PADDING: i32 = 8;
pub(super) const LINE: i32 = 15;
/// Between two columns, and from the cards to the border of their band.
pub(super) const GAP: i32 = 20;
/// Between two rows, and between two with a line.
const ROW_GAP: i32 = 12;
const LINE_GAP: i32 = 24;
/// Above the first row of a band, for its name.
const HEAD: i32 = 32;
const BAND_GAP: i32 = 20;
/// The lines of a client run in one of a few lanes, this far from each other.
const LANES: usize = 3;
const LANE: i32 = 4;

/// For which screen a picture is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::output) enum PictureSize {
    /// Cards say everything.
    Wide,
    /// For a phone: cards only say who they are, and what is wrong.
    Narrow,
}

impl PictureSize {
    /// The most that a picture and a card may measure.
    fn widest(self) -> (i32, i32) {
        match self {
            PictureSize::Wide => (1120, 340),
            PictureSize::Narrow => (390, 165),
        }
    }

    /// What a card says between its title and its mark.
    pub(super) fn lines(self, card: &Card) -> &[String] {
        match self {
            PictureSize::Wide => &card.lines,
            PictureSize::Narrow => std::slice::from_ref(&card.brief),
        }
    }
}

/// The corners of a line.
pub(super) type Polyline = Vec<(i32, i32)>;

#[derive(Default)]
pub(super) struct PictureLayout {
    pub(super) width: i32,
    pub(super) height: i32,
    /// One for each card.
    pub(super) cards: Vec<Rect>,
    /// With the kind of their first card.
    pub(super) bands: Vec<(Kind, Rect)>,
    /// One for each link.
    pub(super) links: Vec<Polyline>,
    /// The line that joins the controllers.
    pub(super) bus: Vec<Polyline>,
    /// From each card of the quorum, by its index, to that line.
    pub(super) stubs: Vec<(usize, Polyline)>,
    /// From the brokers to the quorum.
    pub(super) registration: Option<Polyline>,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Rect {
    pub(super) x: i32,
    pub(super) y: i32,
    pub(super) width: i32,
    pub(super) height: i32,
}

impl Rect {
    fn middle(self) -> i32 {
        self.x + self.width / 2
    }

    fn bottom(self) -> i32 {
        self.y + self.height
    }
}

/// About how wide `text` is in a font of `pixels`. No font is at hand, so this errs on the wide side.
pub(super) fn text_width(text: &str, pixels: i32) -> i32 {
    let percent = |c: char| match c {
        'i' | 'j' | 'l' | '.' | ',' | ':' | '/' | '(' | ')' | ' ' | '-' => 35,
        'f' | 'r' | 't' | 'I' => 42,
        'm' | 'w' | 'M' | 'W' | '@' => 98,
        'A'..='Z' => 70,
        c if c.is_ascii() => 64,
        _ => 100,
    };
    text.chars().map(percent).fold(0, i32::saturating_add).saturating_mul(pixels) / 100
}

/// Font sizes, as in `picture.css`; bold text counts as larger.
pub(super) const TITLE_FONT: i32 = 15;
pub(super) const LINE_FONT: i32 = 11;
pub(super) const MARK_FONT: i32 = 12;

fn int(n: usize) -> i32 {
    i32::try_from(n).unwrap_or(0)
}

pub(super) fn layout(picture: &Picture, size: PictureSize) -> PictureLayout {
    let bands = bands(picture);
    let (columns, card_width) = columns(picture, &bands, size);
    let width = GAP + (card_width + GAP) * int(columns);
    let mut layout = PictureLayout { width, ..PictureLayout::default() };
    let mut y = 0;
    for band in bands {
        let cards = picture.cards.get(band.clone()).unwrap_or_default();
        let kind = cards.first().map(|card| card.kind).unwrap_or_default();
        let top = y;
        y += HEAD + picture.shared(kind).map_or(0, |_| LINE);
        for row in cards.chunks(columns) {
            let lines =
                row.iter().map(|card| size.lines(card).len() + usize::from(card.mark.is_some())).max();
            let height = 30 + LINE * int(lines.unwrap_or(0));
            let place =
                |column| Rect { x: GAP + (card_width + GAP) * int(column), y, width: card_width, height };
            layout.cards.extend((0..row.len()).map(place));
            y += height + if kind == Kind::Broker { ROW_GAP } else { LINE_GAP };
        }
        if kind.is_in_quorum() {
            if let Some((Kind::Broker, brokers)) = layout.bands.last() {
                let x = GAP + card_width / 2;
                layout.registration = Some(vec![(x, brokers.bottom()), (x, top)]);
            }
            layout.join(band, columns);
        }
        layout.bands.push((kind, Rect { x: 0, y: top, width, height: y - top }));
        y += BAND_GAP;
    }
    layout.height = (y - BAND_GAP).max(0);
    layout.links = picture.links.iter().map(|link| layout.route(link.from, link.to)).collect();
    layout
}

/// The indexes of the cards in each band.
fn bands(picture: &Picture) -> Vec<Range<usize>> {
    let mut start = 0;
    let bands = picture.cards.chunk_by(|a, b| a.kind.min(Kind::Controller) == b.kind.min(Kind::Controller));
    let range = |cards: &[Card]| {
        start += cards.len();
        start - cards.len()..start
    };
    bands.map(range).collect()
}

/// How many columns there are, and how wide: as many as fit, but no more than it takes for that number of rows.
fn columns(picture: &Picture, bands: &[Range<usize>], size: PictureSize) -> (usize, i32) {
    let (most, widest_card) = size.widest();
    let wanted = picture.cards.iter().map(|card| {
        let lines = size.lines(card).iter().map(|line| text_width(line, LINE_FONT));
        lines.fold(text_width(&card.title, TITLE_FONT), i32::max)
    });
    let wanted = wanted.max().unwrap_or(0).saturating_add(2 * PADDING).clamp(80, widest_card);
    let fit = usize::try_from((most - GAP) / (wanted + GAP)).unwrap_or(1).max(1);
    let largest = bands.iter().map(Range::len).max().unwrap_or(1);
    let columns = largest.div_ceil(largest.div_ceil(fit));
    // The name of a band and the legend need about as much room as a phone has.
    let (least, _) = PictureSize::Narrow.widest();
    (columns, wanted.max((least - GAP) / int(columns) - GAP))
}

impl PictureLayout {
    /// Joins the cards of the quorum: a line below each row, and one at the right from row to row.
    fn join(&mut self, band: Range<usize>, columns: usize) {
        let cards = self.cards.get(band.clone()).unwrap_or_default();
        let (Some(first), Some(last), true) = (cards.first(), cards.last(), cards.len() > 1) else { return };
        let below = |card: &Rect| card.bottom() + LINE_GAP * 3 / 5;
        let end = if cards.len() > columns { self.width - GAP / 2 } else { last.middle() };
        for card in cards.iter().step_by(columns) {
            self.bus.push(vec![(card.middle(), below(card)), (end, below(card))]);
        }
        if cards.len() > columns {
            self.bus.push(vec![(end, below(first)), (end, below(last))]);
        }
        let stub = |card: &Rect| vec![(card.middle(), card.bottom()), (card.middle(), below(card))];
        self.stubs = band.zip(cards.iter().map(stub)).collect();
    }

    /// From below a client to the left side of a node.
    fn route(&self, client: usize, node: usize) -> Polyline {
        let place = |card: usize| self.cards.get(card).copied().unwrap_or_default();
        let (from, to, lane) = (place(client), place(node), LANE * int(client % LANES));
        let (across, down, entry) = (from.bottom() + 8 + lane, to.x - 9 - lane, to.y + 12 + 2 * lane);
        vec![
            (from.middle(), from.bottom()),
            (from.middle(), across),
            (down, across),
            (down, entry),
            (to.x, entry),
        ]
    }
}

#[cfg(test)]
mod tests {
    use super::super::Link;
    use super::*;

    /// Clients that connect all over the cluster.
    fn picture(brokers: usize, controllers: usize, name: &str) -> Picture {
        let nodes = brokers + controllers;
        let clients = nodes / 4 + 1;
        let kinds = [(Kind::Client, clients), (Kind::Broker, brokers), (Kind::Controller, controllers)];
        let card =
            |kind| Card { kind, title: name.to_owned(), lines: vec![name.repeat(3); 3], ..Card::default() };
        let cards = kinds.into_iter().flat_map(|(kind, n)| (0..n).map(move |_| card(kind))).collect();
        let link = |i: usize| Link {
            from: i % clients,
            to: clients + i * 7 % nodes,
            text: String::new(),
            is_broken: false,
        };
        Picture { cards, links: (0..clients * 3).map(link).collect(), ..Picture::default() }
    }

    fn meets(a: &Rect, b: &Rect) -> bool {
        a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.bottom() && b.y < a.bottom()
    }

    #[test]
    fn everything_fits_and_nothing_covers_a_card() {
        for (brokers, controllers) in [(0, 1), (0, 3), (1, 0), (12, 3), (53, 7)] {
            for (name, size) in [
                ("k", PictureSize::Wide),
                ("broker11", PictureSize::Narrow),
                (&"long".repeat(30), PictureSize::Wide),
            ] {
                let layout = layout(&picture(brokers, controllers, name), size);
                let case = format!("{brokers} {controllers} {name} {size:?}");
                assert!(layout.width <= size.widest().0, "{case}");
                for (i, card) in layout.cards.iter().enumerate() {
                    assert!(
                        card.x + card.width < layout.width && card.bottom() < layout.height,
                        "{case}: {i}"
                    );
                    assert!(!layout.cards.iter().skip(i + 1).any(|other| meets(card, other)), "{case}: {i}");
                }
                let stubs = layout.stubs.iter().map(|(_, stub)| stub);
                for corners in layout.links.iter().chain(&layout.bus).chain(stubs) {
                    for ((x1, y1), (x2, y2)) in corners.iter().zip(corners.iter().skip(1)) {
                        // A line may end at a border.
                        let line = Rect {
                            x: *x1.min(x2),
                            y: *y1.min(y2),
                            width: (x1 - x2).abs(),
                            height: (y1 - y2).abs(),
                        };
                        assert!(
                            line.x > 0 && !layout.cards.iter().any(|card| meets(&line, card)),
                            "{case}: {corners:?}"
                        );
                    }
                }
            }
        }
    }

    #[test]
    fn fifteen_nodes_fit_on_the_screen_of_a_phone() {
        let layout = layout(&picture(12, 3, "broker11"), PictureSize::Narrow);
        assert!(layout.height < 640, "{}", layout.height);
    }
}
