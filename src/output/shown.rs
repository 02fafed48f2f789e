//! Decides what is shown of the lines of a file, for every output that prints some.

use std::ops::Range;

use super::View;
use engine::diagnostic::{Diagnostic, mask};
use reading::comments;

/// A finding is compared with this many words of a line. The others stay hidden.
const MOST_WORDS: usize = 64;

impl View<'_> {
    /// The known secrets that share a byte with `range`.
    pub(super) fn secrets(&self, range: Range<usize>) -> &[Range<usize>] {
        self.secrets.touching(self.id, range)
    }

    /// The words that share a byte with `range` and are not known to be harmless.
    pub(super) fn unknown(&self, range: Range<usize>) -> &[Range<usize>] {
        mask::touching(self.unknown.get_or_init(|| mask::unknown(self.file)), range)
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
    pub(super) fn shown_line(&self, line: usize, d: &Diagnostic) -> Range<usize> {
        let whole = self.line_range(line);
        if !self.file.is_utf8() || self.is_harmless(whole.clone()) {
            return whole;
        }

        let text = self.file.text(whole.clone());
        let end = whole.start + comments::blank(self.file.name(), &text).trim_end().len();
        let is_marked = d.labels().any(|(label, _)| {
            let marked = label.span.range();
            label.span.file == self.id && marked.start <= whole.end && end < marked.end
        });
        let stays = is_marked || end == whole.start || self.is_harmless(end..whole.end);
        if stays { whole } else { whole.start..end }
    }

    /// What to hide in `range`, which is on a line of the finding `d`: secrets, and unknown words that it is not about. Sorted.
    pub(super) fn hidden(&self, range: Range<usize>, d: &Diagnostic) -> Vec<Range<usize>> {
        let unknown = self.unknown(range.clone()).iter().enumerate();
        let others = unknown.filter(|(i, word)| *i >= MOST_WORDS || !self.is_subject(word, d));
        mask::merge(others.map(|(_, word)| word).chain(self.secrets(range)).cloned().collect())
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
