//! The output of `--diff`: the changes made by fixes, as a unified diff without secrets.
//!
//! The context of a hunk ends before the first line that may hold a secret. Masking that line instead would produce a
//! patch that does not apply. Changed lines cannot be omitted, so their secrets are masked with asterisks.
//!
//! The user, path and query of an address are only printed where the patch would not apply without them.

use std::ops::Range;

use similar::algorithms::{Capture, Compact, Replace, myers};
use similar::udiff::UnifiedHunkHeader;
use similar::{DiffOp, DiffTag};

use super::text::{OutputAudience, defuse_ci_commands};
use super::{SourceView, SourceViews, plain};
use kraftlint_checks::diagnostic::mask;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::{Sources, Span};

/// The number of context lines before and after a change.
#[derive(Clone, Copy)]
struct ContextSize {
    before: usize,
    after: usize,
}

const CONFIGURATION_CONTEXT: ContextSize = ContextSize { before: 3, after: 3 };

/// Secrets are harder to recognise in scripts, so they only get the one trailing line that `git apply` requires.
const SCRIPT_CONTEXT: ContextSize = ContextSize { before: 0, after: 1 };

/// A unified diff without secrets.
#[derive(Default)]
pub(crate) struct MaskedPatch {
    pub(crate) text: String,
    /// Whether a changed line was masked, so that the patch cannot be used.
    is_masked: bool,
    /// Whether a hunk has too little context for `git apply` without `--unidiff-zero`.
    lacks_context: bool,
}

impl MaskedPatch {
    /// Creates the patch for `changes`, each of which is a file name with the old and the new content.
    ///
    /// `checked` holds the files as they were linted. Values that the linter marked as secret there are masked too.
    pub(crate) fn new<'c>(
        changes: impl IntoIterator<Item = (&'c str, &'c [u8], &'c [u8])>,
        checked: &Sources,
    ) -> MaskedPatch {
        let mut patch = MaskedPatch::default();
        for (name, old, new) in changes {
            let (mut before, mut after) = (Sources::default(), Sources::default());
            let (old, new) = (before.add(name, old), after.add(name, new));
            for secret in checked.find(name).iter().flat_map(|id| checked.file(*id).hidden()) {
                before.hide(Span::new(old, secret.clone()));
            }
            if let (Some(old), Some(new)) =
                (SourceViews::new(&before).get(old), SourceViews::new(&after).get(new))
            {
                patch.push_file(&plain(name), &Side::new(old), &Side::new(new));
            }
        }
        patch.text = defuse_ci_commands(&patch.text, OutputAudience::People).into_owned();
        patch
    }

    /// Returns a note for the user if masking prevents the patch from being applied in the usual way.
    pub(crate) fn note(&self) -> Option<&'static str> {
        if self.is_masked {
            return Some(
                "kraftlint: possible secrets are masked with asterisks, so this diff cannot be applied \
                         as a patch; use --fix",
            );
        }
        self.lacks_context.then_some(
            "kraftlint: lines that may contain secrets are omitted, so `git apply` needs --unidiff-zero",
        )
    }

    /// Appends the header and the hunks for one file, or nothing if the file is unchanged.
    fn push_file(&mut self, name: &str, old: &Side<'_>, new: &Side<'_>) {
        let changes = changed_lines(old, new);
        if !changes.is_empty() {
            // Without a trailing tab, `patch` ends the name at its first space.
            let end = if name.contains(' ') { "\t" } else { "" };
            self.text.push_str(&format!("--- a/{name}{end}\n+++ b/{name}{end}\n"));
        }
        let limit =
            if mask::is_configuration(old.view.file) { CONFIGURATION_CONTEXT } else { SCRIPT_CONTEXT };
        let share_hunk = |a: &DiffOp, b: &DiffOp| {
            let mut between = a.old_range().end..b.old_range().start;
            between.len() <= limit.before + limit.after && between.all(|line| old.is_harmless_line(line))
        };
        for hunk in changes.chunk_by(share_hunk) {
            self.push_hunk(hunk, limit, old, new);
        }
    }

    /// Appends one hunk with at most `limit` lines of context, and records whether it lacks context.
    fn push_hunk(&mut self, hunk: &[DiffOp], limit: ContextSize, old: &Side<'_>, new: &Side<'_>) {
        let (Some(first), Some(last)) = (hunk.first(), hunk.last()) else { return };
        let (start, end) = (first.old_range().start, last.old_range().end);
        let ContextSize { before, after } = old.harmless_context(start..end, limit);

        // `git apply` anchors a hunk without trailing context at the end of the file. It anchors a hunk with the header
        // `@@ -1,0` at the start, although that hunk inserts after the first line.
        let is_misplaced_at_end = after == 0 && end != old.line_count();
        let is_misplaced_at_start = before == 0 && start == 1 && end + after == start;
        self.lacks_context |= is_misplaced_at_end || is_misplaced_at_start;

        let context = [
            DiffOp::Equal {
                old_index: start - before,
                new_index: first.new_range().start - before,
                len: before,
            },
            DiffOp::Equal { old_index: end, new_index: last.new_range().end, len: after },
        ];
        self.text.push_str(&format!("{}\n", UnifiedHunkHeader::new(&context)));
        let mut next_line = start - before;
        for change in hunk {
            let (removed, added) = (change.old_range(), change.new_range());
            self.push_lines(' ', old, next_line..removed.start, &[]);
            self.push_lines('-', old, removed.clone(), &old.ranges_to_mask(&removed, new, &added));
            self.push_lines('+', new, added.clone(), &new.ranges_to_mask(&added, old, &removed));
            next_line = removed.end;
        }
        self.push_lines(' ', old, end..end + after, &[]);
    }

    /// Appends `lines` with the prefix `sign`, masks the byte ranges `hidden`, and records whether there were any.
    fn push_lines(&mut self, sign: char, side: &Side<'_>, lines: Range<usize>, hidden: &[Range<usize>]) {
        self.is_masked |= !hidden.is_empty();
        for line in lines {
            let text = side.masked_text(side.byte_range(line..line + 1), hidden);
            // `plain` would turn tabs into spaces, but a tab may be what the fix removes.
            let parts: Vec<_> = text.trim_end_matches(['\n', '\r']).split('\t').map(plain).collect();
            // The CR is kept, or the line would not match the file.
            let end = if text.ends_with("\r\n") { "\r\n" } else { "\n" };
            self.text.push_str(&format!("{sign}{}{end}", parts.join("\t")));
            if !text.ends_with('\n') {
                self.text.push_str("\\ No newline at end of file\n");
            }
        }
    }
}

/// Returns the insertions, deletions and replacements of lines. `similar::TextDiff` would be simpler, but would link
/// all of the crate's diff algorithms into the binary.
fn changed_lines(old: &Side<'_>, new: &Side<'_>) -> Vec<DiffOp> {
    let (old, new): (Vec<_>, Vec<_>) = (lines(old.view).collect(), lines(new.view).collect());
    let mut changes = Compact::new(Replace::new(Capture::new()), &old, &new);
    let Ok(()) = myers::diff(&mut changes, &old, 0..old.len(), &new, 0..new.len());
    let mut changes = changes.into_inner().into_inner().into_ops();
    changes.retain(|change| change.tag() != DiffTag::Equal);
    changes
}

fn lines<'r>(view: &SourceView<'r>) -> impl Iterator<Item = &'r [u8]> {
    view.file.bytes().split_inclusive(|b| *b == b'\n')
}

/// A file before or after the fixes.
struct Side<'v> {
    view: &'v SourceView<'v>,
    /// The byte offset of each line, followed by the length of the file.
    line_starts: Vec<usize>,
}

impl<'v> Side<'v> {
    fn new(view: &'v SourceView<'v>) -> Side<'v> {
        let mut line_starts = vec![0];
        lines(view).for_each(|line| line_starts.push(line_starts.last().unwrap_or(&0) + line.len()));
        Side { view, line_starts }
    }

    fn line_count(&self) -> usize {
        self.line_starts.len() - 1
    }

    /// Returns the byte range of the 0-based `lines`, including their line endings.
    fn byte_range(&self, lines: Range<usize>) -> Range<usize> {
        let start = |line: usize| self.line_starts.get(line).copied().unwrap_or(0);
        start(lines.start)..start(lines.end)
    }

    fn is_harmless_line(&self, line: usize) -> bool {
        let range = self.byte_range(line..line + 1);
        self.view.is_harmless(range.clone()) && self.view.private_parts(range).is_empty()
    }

    /// Returns how many lines around the `changed` lines can be shown without reaching a possible secret.
    fn harmless_context(&self, changed: Range<usize>, limit: ContextSize) -> ContextSize {
        let is_harmless = |line: &usize| self.is_harmless_line(*line);
        // A line that `git apply` needs may have private parts.
        let needed = |line: usize| {
            usize::from(line < self.line_count() && self.view.is_harmless(self.byte_range(line..line + 1)))
        };
        let after = (changed.end..self.line_count())
            .take(limit.after)
            .take_while(is_harmless)
            .count()
            .max(needed(changed.end));
        // `patch` anchors a hunk with less trailing than leading context at the end of the file.
        let is_at_end = changed.end + after == self.line_count();
        let max_before = if is_at_end { limit.before } else { limit.before.min(after) };
        let mut before = (0..changed.start).rev().take(max_before).take_while(is_harmless).count();
        if changed == (1..1) && after == 0 {
            before = needed(0).min(max_before);
        }
        ContextSize { before, after }
    }

    /// Returns the text of `range`, with asterisks for the characters in `hidden`.
    fn masked_text(&self, range: Range<usize>, hidden: &[Range<usize>]) -> String {
        let (mut text, mut offset) = (String::new(), range.start);
        for secret in mask::overlapping(hidden, range.clone()) {
            let secret = secret.start.max(offset)..secret.end.min(range.end);
            text.push_str(&self.view.file.text(offset..secret.start));
            offset = secret.end;
            text.extend(self.view.file.text(secret).chars().map(|c| if c == '\n' { c } else { '*' }));
        }
        text + &self.view.file.text(offset..range.end)
    }

    /// Returns the tokens in `range` with their byte ranges. A token is a run of letters, digits and non-ASCII bytes.
    fn tokens(&self, range: Range<usize>) -> impl Iterator<Item = (Range<usize>, &'v [u8])> {
        let mut offset = range.start;
        let bytes = self.view.file.bytes().get(range).unwrap_or_default();
        bytes.split(|b| b.is_ascii() && !b.is_ascii_alphanumeric()).filter_map(move |token| {
            let range = offset..offset + token.len();
            offset = range.end + 1;
            (!token.is_empty()).then_some((range, token))
        })
    }

    /// Returns `true` if `word` is in a comment after the value on its line.
    fn is_in_comment(&self, word: &Range<usize>) -> bool {
        let line = self.line_starts.partition_point(|start| *start <= word.start).saturating_sub(1);
        mask::ends_in_remark(&self.view.file.text(self.byte_range(line..line).start..word.end))
    }

    /// Groups the tokens in `lines` by whether they may be secret.
    fn classify_tokens(&self, lines: Range<usize>) -> TokenClasses<'v> {
        let mut classes = TokenClasses::default();
        for (range, token) in self.tokens(self.byte_range(lines)) {
            match (self.view.secrets(range.clone()), self.view.suspect_words(range)) {
                ([], []) => classes.harmless.insert(token),
                ([], _) => classes.suspect.insert(token),
                _ => classes.secret.insert(token),
            };
        }
        classes
    }

    /// Returns the byte ranges to mask in the changed `lines`, which correspond to `other_lines` on the `other` side.
    ///
    /// What one side knows about a token applies to both, because a fix may correct a key. When `tokn=1234` becomes
    /// `token=1234`, the value is masked twice, and when `grop=shop` becomes `group=shop`, it is shown twice.
    fn ranges_to_mask(
        &self,
        lines: &Range<usize>,
        other: &Side<'_>,
        other_lines: &Range<usize>,
    ) -> Vec<Range<usize>> {
        let TokenClasses { harmless, suspect, secret } = other.classify_tokens(other_lines.clone());
        let is_shown = |word: &Range<usize>| {
            // An ordinary word that the fix replaces, such as a misspelt value, is what the finding is about.
            let may_differ = lines.len() == other_lines.len()
                && mask::is_ordinary(&self.view.file.text(word.clone()))
                && !self.is_in_comment(word);
            self.tokens(word.clone())
                .all(|(_, token)| !suspect.contains(token) && (may_differ || harmless.contains(token)))
        };
        let bytes = self.byte_range(lines.clone());
        let mut hidden = self.view.secrets(bytes.clone()).to_vec();
        hidden.extend(self.view.suspect_words(bytes.clone()).iter().filter(|word| !is_shown(word)).cloned());
        for (range, token) in self.tokens(bytes) {
            if secret.contains(token) && !harmless.contains(token) {
                hidden.push(range);
            }
        }
        mask::merge_ranges(hidden)
    }
}

/// The tokens of some lines. A token that occurs several times may be in several sets.
#[derive(Default)]
struct TokenClasses<'v> {
    harmless: HashSet<&'v [u8]>,
    /// Tokens that are neither known secrets nor known to be harmless.
    suspect: HashSet<&'v [u8]>,
    secret: HashSet<&'v [u8]>,
}

#[cfg(test)]
mod tests {
    use super::*;

    fn hunks(old: &str, from: &str, to: &str) -> String {
        let new = old.replace(from, to);
        let diff = MaskedPatch::new([("a.env", old.as_bytes(), new.as_bytes())], &Sources::default()).text;
        diff.replace("--- a/a.env\n+++ b/a.env\n", "")
    }

    #[test]
    fn context_ends_before_what_may_be_secret() {
        assert_eq!(hunks("salt=hush\na=1\nb=1\n", "a=1", "a=2"), "@@ -2,2 +2,2 @@\n-a=1\n+a=2\n b=1\n");
        assert_eq!(hunks("b=1\na=1\nsalt=hush\n", "a=1", "a=2"), "@@ -2 +2 @@\n-a=1\n+a=2\n");
    }

    #[test]
    fn the_path_of_a_url_is_only_context_if_the_patch_needs_it() {
        let ping = "PING=https://ping.example.org/tulip\n";
        assert_eq!(
            hunks(&format!("{ping}a=1\nb=1\n{ping}"), "a=1", "a=2"),
            "@@ -2,2 +2,2 @@\n-a=1\n+a=2\n b=1\n"
        );
        assert_eq!(
            hunks(&format!("a=1\n{ping}"), "a=1", "a=2"),
            format!("@@ -1,2 +1,2 @@\n-a=1\n+a=2\n {ping}")
        );
    }

    #[test]
    fn the_repaired_key_tells_what_its_value_is() {
        assert_eq!(hunks("grop=shop\n", "grop", "group"), "@@ -1 +1 @@\n-grop=shop\n+group=shop\n");
        assert_eq!(hunks("tokn=1234\n", "tokn", "token"), "@@ -1 +1 @@\n-tokn=****\n+token=****\n");
    }
}
