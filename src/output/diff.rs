//! What fixes change, as a unified diff: `--diff`.
//!
//! Its context ends before the first line that is not known to be harmless. Unlike stars, that leaves a patch which applies.

use std::ops::Range;

use similar::algorithms::{Capture, Compact, Replace, myers};
use similar::udiff::UnifiedHunkHeader;
use similar::{DiffOp, DiffTag};

use super::text::{OutputAudience, tame};
use super::{View, Views, plain};
use kraftlint_checks::diagnostic::mask;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::{Sources, Span};

/// The most lines before and after a change.
const CONTEXT: usize = 3;

/// A unified diff without secrets.
#[derive(Default)]
pub(crate) struct MaskedPatch {
    pub(crate) text: String,
    has_stars: bool,
    lacks_context: bool,
}

impl MaskedPatch {
    /// Of files before and after. The files that were `checked` know which of their values end up in a secret.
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
            if let (Some(old), Some(new)) = (Views::new(&before).get(old), Views::new(&after).get(new)) {
                patch.file(&plain(name), &Side::new(old), &Side::new(new));
            }
        }
        patch.text = tame(&patch.text, OutputAudience::People).into_owned();
        patch
    }

    /// What to know before applying it.
    pub(crate) fn note(&self) -> Option<&'static str> {
        if self.has_stars {
            return Some(
                "kraftlint: possible secrets are masked with asterisks, so this diff cannot be applied \
                         as a patch; use --fix",
            );
        }
        self.lacks_context.then_some(
            "kraftlint: lines that may contain secrets are omitted, so `git apply` needs --unidiff-zero",
        )
    }

    fn file(&mut self, name: &str, old: &Side<'_>, new: &Side<'_>) {
        let changes = changes(old, new);
        if !changes.is_empty() {
            // Without a tab behind it, `patch` ends the name at its first space.
            let end = if name.contains(' ') { "\t" } else { "" };
            self.text.push_str(&format!("--- a/{name}{end}\n+++ b/{name}{end}\n"));
        }
        // A script only gets the one line after a change without which `git apply` refuses it.
        let (before, after) = if mask::is_configuration(old.view.file) { (CONTEXT, CONTEXT) } else { (0, 1) };
        let is_harmless = |line: &usize| old.view.is_harmless(old.bytes(*line..line + 1));
        let are_close = |a: &DiffOp, b: &DiffOp| {
            let mut between = a.old_range().end..b.old_range().start;
            between.len() <= before + after && between.all(|line| is_harmless(&line))
        };
        for hunk in changes.chunk_by(are_close) {
            let (Some(first), Some(last)) = (hunk.first(), hunk.last()) else { continue };
            let (start, end) = (first.old_range().start, last.old_range().end);
            let after = (end..old.len()).take(after).take_while(is_harmless).count();
            let is_at_end = end + after == old.len();
            // With less context after a change than before it, `patch` looks at the end of the file.
            let before = if is_at_end { before } else { before.min(after) };
            let before = (0..start).rev().take(before).take_while(is_harmless).count();
            self.lacks_context |=
                after == 0 && !is_at_end || before == 0 && start == 1 && end + after == start;
            let ends = [
                DiffOp::Equal {
                    old_index: start - before,
                    new_index: first.new_range().start - before,
                    len: before,
                },
                DiffOp::Equal { old_index: end, new_index: last.new_range().end, len: after },
            ];
            self.text.push_str(&format!("{}\n", UnifiedHunkHeader::new(&ends)));
            let mut next = start - before;
            for change in hunk {
                let (gone, come) = (change.old_range(), change.new_range());
                self.lines(' ', old, next..gone.start, &[]);
                self.lines('-', old, gone.clone(), &old.hidden(&gone, new, &come));
                self.lines('+', new, come.clone(), &new.hidden(&come, old, &gone));
                next = gone.end;
            }
            self.lines(' ', old, end..end + after, &[]);
        }
    }

    fn lines(&mut self, sign: char, side: &Side<'_>, lines: Range<usize>, hidden: &[Range<usize>]) {
        self.has_stars |= !hidden.is_empty();
        for line in lines {
            let text = side.text(side.bytes(line..line + 1), hidden);
            // Tabs may be the reason for a fix.
            let parts: Vec<_> = text.trim_end_matches(['\n', '\r']).split('\t').map(plain).collect();
            // Without its CR, a line does not match that of the file.
            let end = if text.ends_with("\r\n") { "\r\n" } else { "\n" };
            self.text.push_str(&format!("{sign}{}{end}", parts.join("\t")));
            if !text.ends_with('\n') {
                self.text.push_str("\\ No newline at end of file\n");
            }
        }
    }
}

/// The lines that differ. `TextDiff` could find them in one call, but would add five algorithms in all their variants to the program.
fn changes(old: &Side<'_>, new: &Side<'_>) -> Vec<DiffOp> {
    let (old, new): (Vec<_>, Vec<_>) = (lines(old.view).collect(), lines(new.view).collect());
    let mut changes = Compact::new(Replace::new(Capture::new()), &old, &new);
    let Ok(()) = myers::diff(&mut changes, &old, 0..old.len(), &new, 0..new.len());
    let mut changes = changes.into_inner().into_inner().into_ops();
    changes.retain(|change| change.tag() != DiffTag::Equal);
    changes
}

fn lines<'r>(view: &View<'r>) -> impl Iterator<Item = &'r [u8]> {
    view.file.bytes().split_inclusive(|b| *b == b'\n')
}

/// A file before or after the fixes.
struct Side<'v> {
    view: &'v View<'v>,
    /// Where each line starts, and where the last one ends.
    starts: Vec<usize>,
}

impl<'v> Side<'v> {
    fn new(view: &'v View<'v>) -> Side<'v> {
        let mut starts = vec![0];
        lines(view).for_each(|line| starts.push(starts.last().unwrap_or(&0) + line.len()));
        Side { view, starts }
    }

    fn len(&self) -> usize {
        self.starts.len() - 1
    }

    fn bytes(&self, lines: Range<usize>) -> Range<usize> {
        let start = |line: usize| self.starts.get(line).copied().unwrap_or(0);
        start(lines.start)..start(lines.end)
    }

    /// The text of `range`, with stars for what is `hidden`.
    fn text(&self, range: Range<usize>, hidden: &[Range<usize>]) -> String {
        let (mut text, mut at) = (String::new(), range.start);
        for secret in mask::touching(hidden, range.clone()) {
            let secret = secret.start.max(at)..secret.end.min(range.end);
            text.push_str(&self.view.file.text(at..secret.start));
            at = secret.end;
            text.extend(self.view.file.text(secret).chars().map(|c| if c == '\n' { c } else { '*' }));
        }
        text + &self.view.file.text(at..range.end)
    }

    /// The runs of letters and digits in `range`.
    fn runs(&self, range: Range<usize>) -> impl Iterator<Item = (Range<usize>, &'v [u8])> {
        let mut at = range.start;
        let bytes = self.view.file.bytes().get(range).unwrap_or_default();
        bytes.split(|b| b.is_ascii() && !b.is_ascii_alphanumeric()).filter_map(move |run| {
            let range = at..at + run.len();
            at = range.end + 1;
            (!run.is_empty()).then_some((range, run))
        })
    }

    fn is_in_remark(&self, word: &Range<usize>) -> bool {
        let line = self.starts.partition_point(|start| *start <= word.start).saturating_sub(1);
        mask::ends_in_remark(&self.view.file.text(self.bytes(line..line).start..word.end))
    }

    /// What to hide in the changed `lines`, for which the `other` side has `theirs`. A fix may repair the key of a value, so what one side
    /// knows about a word holds for both.
    fn hidden(&self, lines: &Range<usize>, other: &Side<'_>, theirs: &Range<usize>) -> Vec<Range<usize>> {
        let (mut harmless, mut unknown, mut secret) =
            (HashSet::default(), HashSet::default(), HashSet::default());
        for (range, run) in other.runs(other.bytes(theirs.clone())) {
            match (other.view.secrets(range.clone()), other.view.unknown(range)) {
                ([], []) => harmless.insert(run),
                ([], _) => unknown.insert(run),
                _ => secret.insert(run),
            };
        }
        let is_shown = |word: &Range<usize>| {
            // An ordinary word that the fix replaces is what the finding is about.
            let may_differ = lines.len() == theirs.len()
                && mask::is_ordinary(&self.view.file.text(word.clone()))
                && !self.is_in_remark(word);
            self.runs(word.clone())
                .all(|(_, run)| !unknown.contains(run) && (may_differ || harmless.contains(run)))
        };
        let bytes = self.bytes(lines.clone());
        let mut hidden = self.view.secrets(bytes.clone()).to_vec();
        hidden.extend(self.view.unknown(bytes.clone()).iter().filter(|word| !is_shown(word)).cloned());
        let secrets = self.runs(bytes).filter(|(_, run)| secret.contains(run) && !harmless.contains(run));
        hidden.extend(secrets.map(|(range, _)| range));
        mask::merge(hidden)
    }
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
    fn the_repaired_key_tells_what_its_value_is() {
        assert_eq!(hunks("grop=shop\n", "grop", "group"), "@@ -1 +1 @@\n-grop=shop\n+group=shop\n");
        assert_eq!(hunks("tokn=1234\n", "tokn", "token"), "@@ -1 +1 @@\n-tokn=****\n+token=****\n");
    }
}
