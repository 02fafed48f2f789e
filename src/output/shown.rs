//! Decides what is shown of the lines of a file, for every output that prints some.

use std::ops::Range;

use super::View;
use kraftlint_checks::diagnostic::{Diagnostic, HelpPart, mask};
use kraftlint_reading::comments;

/// A finding is compared with this many words of a line. The others stay hidden.
const MOST_WORDS: usize = 64;

/// A longer line may have many findings, so it is searched once, with its file.
const LONGEST_LINE_ALONE: usize = 400;

/// The part of a line that is shown.
pub(super) struct ShownLine {
    pub(super) range: Range<usize>,
    /// It ends in a comment whose words must stay hidden, so an ellipsis follows.
    pub(super) is_cut: bool,
}

impl View<'_> {
    /// The known secrets that share a byte with `range`.
    pub(super) fn secrets(&self, range: Range<usize>) -> &[Range<usize>] {
        self.secrets.touching(self.id, range)
    }

    /// The words that share a byte with `range` and are not known to be harmless.
    pub(super) fn unknown(&self, range: Range<usize>) -> &[Range<usize>] {
        if self.unknown.get().is_none() && self.is_in_harmless_line(&range) {
            return &[];
        }
        mask::touching(self.unknown.get_or_init(|| mask::unknown(self.file)), range)
    }

    /// Most findings are on such a line, so the rest of their file need not be searched.
    fn is_in_harmless_line(&self, range: &Range<usize>) -> bool {
        let line = self.line_range(self.file.line_of(u32::try_from(range.start).unwrap_or(u32::MAX)));
        range.end <= line.end
            && line.len() <= LONGEST_LINE_ALONE
            && self.file.bytes().get(line).is_some_and(mask::is_harmless_alone)
    }

    /// Is all of `range` known to be harmless?
    pub(super) fn is_harmless(&self, range: Range<usize>) -> bool {
        self.secrets(range.clone()).is_empty() && self.unknown(range).is_empty()
    }

    /// May the 0-based `line` be shown beside a finding?
    pub(super) fn is_context(&self, line: usize) -> bool {
        mask::is_configuration(self.file) && self.is_harmless(self.line_range(line))
    }

    /// The 0-based `line` of the finding `d`, without a comment at its end that would only be stars.
    pub(super) fn shown_line(&self, line: usize, d: &Diagnostic) -> ShownLine {
        let whole = self.line_range(line);
        let up_to = |end, is_cut| ShownLine { range: whole.start..end, is_cut };
        let Some((start, is_in_value)) = self.comment_in(whole.clone()) else {
            return up_to(whole.end, false);
        };
        let hidden = self.hidden(start..whole.end, d);

        let labels =
            d.labels().filter(|(label, _)| label.span.file == self.id).map(|(label, _)| label.span.range());
        let last_mark = labels
            .filter(|marked| marked.start <= whole.end && start < marked.end)
            .map(|marked| marked.start)
            .max();
        let bytes = self.file.bytes();
        let without_blanks =
            |end| whole.start + bytes.get(whole.start..end).unwrap_or_default().trim_ascii_end().len();

        let is_prose = bytes.get(start) == Some(&b'#') && !self.is_directive(start..whole.end);
        match last_mark {
            _ if hidden.is_empty() => up_to(whole.end, false),
            None => up_to(without_blanks(start), false),
            Some(mark) if is_prose && (mark <= start || is_in_value) => up_to(start + 1, true),
            // What the finding points to stays in sight.
            Some(mark) => match hidden.iter().find(|word| word.start > mark.max(start)) {
                Some(word) => up_to(without_blanks(word.start), true),
                None => up_to(whole.end, false),
            },
        }
    }

    /// Where a comment starts in a line that has something to hide, and whether its format takes it for a part of the value.
    fn comment_in(&self, line: Range<usize>) -> Option<(usize, bool)> {
        if self.is_harmless(line.clone()) {
            return None;
        }

        // One byte for each byte, so that the offsets fit any encoding.
        let bytes = self.file.bytes().get(line.clone())?;
        let text =
            String::from_iter(bytes.iter().map(|byte| if byte.is_ascii() { char::from(*byte) } else { '?' }));
        let code = comments::blank_comments(self.file.name(), &text).trim_end().len();
        let real = text.get(code..)?.find(|c: char| !c.is_whitespace()).map(|at| code + at);

        let start = line.start + real.or_else(|| mask::comment_in_value(&text))?;
        self.secrets(start..start + 1).is_empty().then_some((start, real.is_none()))
    }

    fn is_directive(&self, comment: Range<usize>) -> bool {
        self.file.text(comment).trim_start_matches(['#', ' ']).starts_with("kraftlint")
    }

    /// What to hide in `range`, which is on a line of the finding `d`: secrets, and unknown words that it is not about. Sorted.
    pub(super) fn hidden(&self, range: Range<usize>, d: &Diagnostic) -> Vec<Range<usize>> {
        let mut hidden = self.secrets(range.clone()).to_vec();
        for (i, word) in self.unknown(range).iter().enumerate() {
            if i >= MOST_WORDS {
                hidden.push(word.clone());
            } else if !self.is_subject(word, d) {
                hidden.extend(self.not_printed(word, d));
            }
        }
        mask::merge(hidden)
    }

    /// The parts of `word` that `d` does not print anyway. Its prose only counts for what it marks: a password may be any word of that.
    fn not_printed(&self, word: &Range<usize>, d: &Diagnostic) -> Vec<Range<usize>> {
        let text = |part: &Range<usize>| self.file.text(part.clone());
        let is_printed = |word: &str| texts(d).any(|said| has_word(said, word));
        if quotes(d).iter().any(|quote| has_word(quote, &text(word))) {
            return Vec::new();
        }

        for (label, _) in d.labels().take(MOST_WORDS).filter(|(label, _)| label.span.file == self.id) {
            let marked = label.span.range().start.max(word.start)..label.span.range().end.min(word.end);
            if !marked.is_empty() && is_printed(&text(&marked)) {
                // The marked part may be one entry of a list.
                let mut rest = vec![word.start..marked.start, marked.end..word.end];
                rest.retain(|part| {
                    text(part).split([',', ':']).any(|entry| !entry.is_empty() && !is_printed(entry))
                });
                return rest;
            }
        }
        vec![word.clone()]
    }

    /// Is `d` about this `word`? Then it names the word, or the word is an ordinary one at which it points.
    fn is_subject(&self, word: &Range<usize>, d: &Diagnostic) -> bool {
        let text = self.file.text(word.clone());
        let is_named = |message: &str| {
            let mut words = message.split([' ', '`', '"']);
            words.any(|named| named.trim_end_matches([',', ':', ';', '?']) == text)
        };
        is_named(&d.message)
            || d.labels().take(MOST_WORDS).any(|(label, _)| {
                let marked = label.span.range();
                let is_marked =
                    label.span.file == self.id && marked.start < word.end && word.start < marked.end;
                let is_one_word = || !self.file.text(marked).trim().contains([' ', '\t', '\n', '=']);
                is_marked && (is_named(&label.message) || mask::is_ordinary(&text) && is_one_word())
            })
    }
}

fn texts(d: &Diagnostic) -> impl Iterator<Item = &str> {
    let labels = d.labels().take(MOST_WORDS).map(|(label, _)| label.message.as_ref());
    [d.message.as_str(), &d.help].into_iter().chain(labels)
}

/// What a finding has in backticks or as lines to paste.
fn quotes(d: &Diagnostic) -> Vec<String> {
    let mut quotes =
        Vec::from_iter(texts(d).flat_map(|text| text.split('`').skip(1).step_by(2)).map(str::to_owned));
    for part in d.advice() {
        if let HelpPart::Lines(lines) = part {
            quotes.extend(lines);
        }
    }
    quotes
}

/// `daemon` is a word of `-daemon`, but `kafka` is none of `kafka-storage` or `apache/kafka`.
fn has_word(text: &str, word: &str) -> bool {
    let separates = |c: char| c.is_whitespace() || "`\"',;=()[]{}".contains(c);
    text.match_indices(word).any(|(at, _)| {
        let before = text.get(..at).and_then(|before| before.trim_end_matches('-').chars().next_back());
        let after = text
            .get(at + word.len()..)
            .and_then(|after| after.trim_start_matches(['.', ':', '?']).chars().next());
        before.is_none_or(separates) && after.is_none_or(separates)
    })
}
