//! Decides which parts of a source line are masked or cut off, for every output that prints source lines.
//!
//! Known secrets are always masked. So are *suspect words*, which are not known to be harmless, unless the finding is
//! about them or prints them anyway. *Private parts*, such as the path of a URL, are masked unless a label points into
//! them.

use std::ops::Range;

use super::SourceView;
use kraftlint_checks::diagnostic::{Diagnostic, HelpPart, mask};
use kraftlint_reading::comments;

/// Limits the work per line: only this many suspect words are compared with this many labels. Later words are masked.
const MAX_COMPARED: usize = 64;

/// The longest line that is checked on its own. A longer line may have many findings, so it is cheaper to scan the
/// whole file once and cache the result.
const MAX_FAST_PATH_LINE_LEN: usize = 400;

/// The part of a line that is shown.
pub(super) struct ShownLine {
    pub(super) range: Range<usize>,
    /// Whether the line is cut inside a comment, so that an ellipsis should follow.
    pub(super) is_cut: bool,
}

/// A comment at the end of a line.
struct TrailingComment {
    /// The byte offset in the file at which the comment starts.
    start: usize,
    /// Whether the file format reads the comment as part of the value, as in `a=1 # note` in a properties file.
    is_in_value: bool,
}

impl SourceView<'_> {
    /// Returns the known secrets that overlap `range`.
    pub(super) fn secrets(&self, range: Range<usize>) -> &[Range<usize>] {
        self.secrets.overlapping(self.id, range)
    }

    /// Returns the suspect words that overlap `range`.
    pub(super) fn suspect_words(&self, range: Range<usize>) -> &[Range<usize>] {
        if self.suspect_words.get().is_none() && self.is_in_harmless_line(&range) {
            return &[];
        }
        mask::overlapping(self.suspect_words.get_or_init(|| mask::suspect_words(self.file)), range)
    }

    /// Returns `true` if `range` is within one line that is harmless in any file. Most findings are on such a line,
    /// so this fast path avoids scanning the rest of the file.
    fn is_in_harmless_line(&self, range: &Range<usize>) -> bool {
        let line = self.line_range(self.file.line_of(u32::try_from(range.start).unwrap_or(u32::MAX)));
        range.end <= line.end
            && line.len() <= MAX_FAST_PATH_LINE_LEN
            && self.file.bytes().get(line).is_some_and(mask::is_harmless_alone)
    }

    /// Returns `true` if `range` overlaps neither a secret nor a suspect word.
    pub(super) fn is_harmless(&self, range: Range<usize>) -> bool {
        self.secrets(range.clone()).is_empty() && self.suspect_words(range).is_empty()
    }

    /// Returns the private parts that overlap `range`.
    pub(super) fn private_parts(&self, range: Range<usize>) -> &[Range<usize>] {
        mask::overlapping(self.private_parts.get_or_init(|| mask::private_parts(self.file.as_str())), range)
    }

    /// Returns the part of the 0-based `line` to show for `finding`. A trailing comment with masked words is cut off,
    /// because it would be mostly asterisks. If a label points to the comment, a part of it stays.
    pub(super) fn shown_line(&self, line: usize, finding: &Diagnostic) -> ShownLine {
        let whole = self.line_range(line);
        let up_to = |end, is_cut| ShownLine { range: whole.start..end, is_cut };
        let Some(TrailingComment { start, is_in_value }) = self.find_comment(whole.clone()) else {
            return up_to(whole.end, false);
        };
        let hidden = self.masked_ranges(start..whole.end, finding);
        if hidden.is_empty() {
            return up_to(whole.end, false);
        }

        let bytes = self.file.bytes();
        let trimmed_end =
            |end| whole.start + bytes.get(whole.start..end).unwrap_or_default().trim_ascii_end().len();
        let Some(label_start) = self.last_label_start(start..whole.end, finding) else {
            // No label points to the comment, so it is dropped.
            return up_to(trimmed_end(start), false);
        };
        // The finding is about the comment as a whole, as in `node.id=1 # note`. Showing the `#` is enough.
        let is_prose = bytes.get(start) == Some(&b'#') && !self.is_kraftlint_directive(start..whole.end);
        if is_prose && (label_start <= start || is_in_value) {
            return up_to(start + 1, true);
        }
        // The labelled text stays visible, such as the code in `# kraftlint: ignore[KL101] reason`.
        match hidden.iter().find(|word| word.start > label_start.max(start)) {
            Some(word) => up_to(trimmed_end(word.start), true),
            None => up_to(whole.end, false),
        }
    }

    /// Returns the start of the last label of `finding` that overlaps `range` or starts directly after it.
    fn last_label_start(&self, range: Range<usize>, finding: &Diagnostic) -> Option<usize> {
        let spans = finding.labels().map(|(label, _)| label.span).filter(|span| span.file == self.id);
        spans
            .map(|span| span.range())
            .filter(|labelled| labelled.start <= range.end && range.start < labelled.end)
            .map(|labelled| labelled.start)
            .max()
    }

    /// Returns the trailing comment of `line`. Returns `None` if there is none, if the line has nothing to mask, or if
    /// the comment character is part of a secret, as in `password=abc #def`.
    fn find_comment(&self, line: Range<usize>) -> Option<TrailingComment> {
        if self.is_harmless(line.clone()) {
            return None;
        }

        // Each non-ASCII byte becomes `?`, so that offsets in `text` are byte offsets in any encoding.
        let bytes = self.file.bytes().get(line.clone())?;
        let text =
            String::from_iter(bytes.iter().map(|byte| if byte.is_ascii() { char::from(*byte) } else { '?' }));
        let code_end = comments::blank_comments(self.file.name(), &text).trim_end().len();
        let comment = match text.get(code_end..)?.find(|c: char| !c.is_whitespace()) {
            Some(offset) => TrailingComment { start: line.start + code_end + offset, is_in_value: false },
            None => TrailingComment { start: line.start + mask::comment_in_value(&text)?, is_in_value: true },
        };
        self.secrets(comment.start..comment.start + 1).is_empty().then_some(comment)
    }

    fn is_kraftlint_directive(&self, comment: Range<usize>) -> bool {
        self.file.text(comment).trim_start_matches(['#', ' ']).starts_with("kraftlint")
    }

    /// Returns the sorted byte ranges to mask in `range`, which is on a line of `finding`: the secrets, and the private
    /// parts and suspect words that the finding is not about.
    pub(super) fn masked_ranges(&self, range: Range<usize>, finding: &Diagnostic) -> Vec<Range<usize>> {
        let mut hidden = self.secrets(range.clone()).to_vec();
        for part in self.private_parts(range.clone()) {
            let mut labels = finding.labels().take(MAX_COMPARED).map(|(label, _)| label.span);
            if !labels.any(|span| span.file == self.id && part.contains(&span.range().start)) {
                hidden.push(part.clone());
            }
        }
        for (i, word) in self.suspect_words(range).iter().enumerate() {
            if i >= MAX_COMPARED {
                hidden.push(word.clone());
            } else if !self.is_subject(word, finding) {
                hidden.extend(self.unprinted_parts(word, finding));
            }
        }
        mask::merge_ranges(hidden)
    }

    /// Returns the parts of the suspect `word` that the texts of `finding` do not reveal anyway.
    ///
    /// A match in the finding's prose only counts for text that a label points to, because a password such as
    /// `broker` may appear in the prose by chance.
    fn unprinted_parts(&self, word: &Range<usize>, finding: &Diagnostic) -> Vec<Range<usize>> {
        let text = |part: &Range<usize>| self.file.text(part.clone());
        let is_printed = |word: &str| printed_texts(finding).any(|printed| has_word(printed, word));
        if quoted_texts(finding).iter().any(|quote| has_word(quote, &text(word))) {
            return Vec::new();
        }

        for (label, _) in finding.labels().take(MAX_COMPARED).filter(|(label, _)| label.span.file == self.id)
        {
            let marked = label.span.range().start.max(word.start)..label.span.range().end.min(word.end);
            if !marked.is_empty() && is_printed(&text(&marked)) {
                // The marked part may be one entry of a list, such as `b:9092` in `a:9092,b:9092`.
                let mut rest = vec![word.start..marked.start, marked.end..word.end];
                rest.retain(|part| {
                    text(part).split([',', ':']).any(|entry| !entry.is_empty() && !is_printed(entry))
                });
                return rest;
            }
        }
        vec![word.clone()]
    }

    /// Returns `true` if `finding` is about `word`: the message names the word, or a label points to it and either
    /// names it or covers just one ordinary word (see [`mask::is_ordinary`]).
    fn is_subject(&self, word: &Range<usize>, finding: &Diagnostic) -> bool {
        let text = self.file.text(word.clone());
        let is_named = |message: &str| {
            let mut words = message.split([' ', '`', '"']);
            words.any(|named| named.trim_end_matches([',', ':', ';', '?']) == text)
        };
        is_named(&finding.message)
            || finding.labels().take(MAX_COMPARED).any(|(label, _)| {
                let marked = label.span.range();
                let is_marked =
                    label.span.file == self.id && marked.start < word.end && word.start < marked.end;
                let is_one_word = || !self.file.text(marked).trim().contains([' ', '\t', '\n', '=']);
                is_marked && (is_named(&label.message) || mask::is_ordinary(&text) && is_one_word())
            })
    }
}

/// Returns the message, the help text and the label messages of `finding`.
fn printed_texts(finding: &Diagnostic) -> impl Iterator<Item = &str> {
    let labels = finding.labels().take(MAX_COMPARED).map(|(label, _)| label.message.as_ref());
    [finding.message.as_str(), &finding.help].into_iter().chain(labels)
}

/// Returns the code spans in the texts of `finding`, and the lines that its help text offers for pasting.
fn quoted_texts(finding: &Diagnostic) -> Vec<String> {
    let mut quotes = Vec::from_iter(
        printed_texts(finding).flat_map(|text| text.split('`').skip(1).step_by(2)).map(str::to_owned),
    );
    for part in finding.advice() {
        if let HelpPart::Lines(lines) = part {
            quotes.extend(lines);
        }
    }
    quotes
}

/// Returns `true` if `text` contains `word` as a whole word. `daemon` is a word of `-daemon`, but `kafka` is not a word
/// of `kafka-storage` or `apache/kafka`.
fn has_word(text: &str, word: &str) -> bool {
    let separates = |c: char| c.is_whitespace() || "`\"',;=()[]{}".contains(c);
    text.match_indices(word).any(|(offset, _)| {
        let before = text.get(..offset).and_then(|before| before.trim_end_matches('-').chars().next_back());
        let after = text
            .get(offset + word.len()..)
            .and_then(|after| after.trim_start_matches(['.', ':', '?']).chars().next());
        before.is_none_or(separates) && after.is_none_or(separates)
    })
}
