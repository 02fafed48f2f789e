//! The lines of a text without their margins: the marks of a quote, line numbers, and the names that grep prints.

use super::pattern::LazyPattern;
use super::shape::LineShape;
use kraftlint_reading::source::without_byte_order_mark;

static QUOTE: LazyPattern = LazyPattern::new(r"^(?: {0,3}>)+ ?");
static NUMBER: LazyPattern = LazyPattern::new(r"^\s*(\d{1,6})(?:[\t:-]| *[|│] ?|\.? )?");
/// A file as grep prints it, or a host as pdsh does.
static SOURCE: LazyPattern = LazyPattern::new(
    r"^(?:([\w./~@-]*\.(?:properties|ya?ml|env|conf|cfg))[:-](?:\d+[:-])?|([\w.-]*\d[\w.-]*): )",
);
static INLINE_CODE: LazyPattern = LazyPattern::new(
    r"^\s*`+([^`]+)`*\s*$|^([^`]+?)(?:```|(?:</code>|</pre>)+)\s*$|^\s*(?:<(?:pre|code)[^>]*>)+([^<]+)",
);

#[derive(Debug, Clone, Copy)]
pub(super) struct PastedLine<'t> {
    /// From 1.
    pub(super) number: usize,
    /// The offset of `text` in the whole text.
    pub(super) start: usize,
    pub(super) text: &'t str,
    pub(super) shape: LineShape,
    /// The file or host that its margin names.
    pub(super) source: &'t str,
    pub(super) has_margin: bool,
    /// The blanks that it needs in front, to fit into the file that it was added to.
    pub(super) padding: usize,
    /// It had backticks at its end.
    pub(super) closes_fence: bool,
}

impl<'t> PastedLine<'t> {
    /// Without its first bytes.
    pub(super) fn after(self, margin: usize) -> PastedLine<'t> {
        let text = self.text.get(margin..).unwrap_or_default();
        let has_margin = self.has_margin || margin > 0;
        PastedLine { start: self.start + margin, text, shape: LineShape::of_line(text), has_margin, ..self }
    }

    pub(super) fn indent(&self) -> usize {
        self.text.chars().take_while(|sign| sign.is_whitespace()).count()
    }

    /// Empty if it has none.
    pub(super) fn key(&self) -> &'t str {
        self.entry().0.trim().trim_matches(['-', ' ', '"', '\''])
    }

    /// Without a comment.
    pub(super) fn value(&self) -> &'t str {
        self.entry().1.split(" #").next().unwrap_or_default().trim()
    }

    fn entry(&self) -> (&'t str, &'t str) {
        self.text.split_once(['=', ':']).filter(|_| self.shape.has_key()).unwrap_or_default()
    }

    pub(super) fn is_continued(&self) -> bool {
        self.shape != LineShape::Comment && self.text.trim_end().ends_with('\\')
    }

    /// Only an opening fence has a language, so one that was forgotten does not turn all others around.
    pub(super) fn leaves_fence_open(&self, was_open: bool) -> bool {
        match self.shape {
            LineShape::Fence => !was_open || self.text.ends_with(char::is_alphabetic),
            _ => was_open && !self.closes_fence,
        }
    }

    /// Is it written for people? `Note: it fails` has the shape of YAML.
    pub(super) fn is_sentence(&self) -> bool {
        let starts_so =
            self.text.starts_with(|sign: char| sign.is_alphabetic() && !sign.is_ascii_lowercase());
        match self.shape {
            LineShape::Prose => {
                !self.text.contains(['{', '}', '=']) && (starts_so || self.text.trim().contains(' '))
            }
            LineShape::Yaml => starts_so && !self.key().contains('_'),
            _ => false,
        }
    }
}

pub(super) fn read(text: &str) -> Vec<PastedLine<'_>> {
    let mut lines: Vec<PastedLine<'_>> = Vec::new();
    let mut rest = without_byte_order_mark(text);
    let mut number = 0;
    while !rest.is_empty() {
        let start = text.len() - rest.len();
        let (own, after) =
            rest.split_at(memchr::memchr2(b'\n', b'\r', rest.as_bytes()).unwrap_or(rest.len()));
        rest = after.strip_prefix("\r\n").or(after.get(1..)).unwrap_or_default();
        number += 1;

        let line = PastedLine {
            number,
            start,
            text: own,
            shape: LineShape::Blank,
            source: "",
            has_margin: false,
            padding: 0,
            closes_fence: false,
        };
        let line = line.after(QUOTE.find(own).map_or(0, |marks| marks.end()));
        lines.push(without_source(line, lines.last()).or_else(|| without_backticks(line)).unwrap_or(line));
    }
    remove_numbers(&mut lines);
    lines
}

fn without_source<'t>(line: PastedLine<'t>, above: Option<&PastedLine<'t>>) -> Option<PastedLine<'t>> {
    let margin = SOURCE.find(line.text)?.as_str();
    let rest = PastedLine { source: SOURCE.group(margin)?, ..line.after(margin.len()) };
    let is_host = margin.ends_with(' ');
    let fits = if is_host { rest.shape == LineShape::Setting } else { rest.shape.has_key() };
    (fits || above?.source == rest.source).then_some(rest)
}

fn without_backticks(line: PastedLine<'_>) -> Option<PastedLine<'_>> {
    let code = INLINE_CODE.captures(line.text)?.iter().skip(1).flatten().next()?;
    let inner =
        PastedLine { text: line.text.get(..code.end())?, closes_fence: line.text.ends_with("```"), ..line }
            .after(code.start());
    (inner.shape.has_key() || inner.shape == LineShape::Command).then_some(inner)
}

/// Numbers are a margin if they grow from line to line, and a key follows one of them.
fn remove_numbers(lines: &mut [PastedLine<'_>]) {
    let number = |line: &PastedLine<'_>| NUMBER.group(line.text)?.parse::<usize>().ok();
    let margin = |line: &PastedLine<'_>| NUMBER.find(line.text).map_or(0, |found| found.end());

    let filled = lines.iter_mut().filter(|line| line.shape != LineShape::Blank);
    let mut filled = Vec::from_iter(filled.map(|line| (number(line), line)));
    for run in filled.chunk_by_mut(|(above, _), (below, _)| above.is_some() && above < below) {
        if run.len() > 1 && run.iter().any(|(_, line)| line.after(margin(line)).shape.has_key()) {
            run.iter_mut().for_each(|(_, line)| **line = line.after(margin(line)));
        }
    }
}

/// Those that say something.
pub(super) fn filled<'l, 't>(
    lines: &'l [PastedLine<'t>],
) -> impl DoubleEndedIterator<Item = &'l PastedLine<'t>> + Clone {
    lines.iter().filter(|line| !line.shape.is_filler())
}

/// Without the indentation that all of them have.
pub(super) fn dedent<'t>(lines: &[PastedLine<'t>]) -> Vec<PastedLine<'t>> {
    let common = filled(lines).map(PastedLine::indent).min().unwrap_or(0);
    if common == 0 {
        return lines.to_vec();
    }
    let margin =
        |line: &PastedLine<'_>| line.text.chars().take(common.min(line.indent())).map(char::len_utf8).sum();
    lines.iter().map(|line| line.after(margin(line))).collect()
}
