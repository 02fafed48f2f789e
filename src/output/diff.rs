//! What fixes change, as a unified diff: `--diff`.

use similar::algorithms::{Capture, Compact, Replace, myers};
use similar::udiff::UnifiedHunkHeader;
use similar::{ChangeTag, group_diff_ops};

use crate::output::plain;
use crate::output::text::{Reader, tame};
use engine::diagnostic::mask;
use reading::source::Sources;

/// Files before and after as a unified diff with masked secrets. It is for reading: because of the stars, it
/// cannot be applied as a patch.
#[must_use]
pub fn diff<'c>(changes: impl IntoIterator<Item = (&'c str, &'c [u8], &'c [u8])>) -> String {
    let mut out = String::new();
    for (name, old, new) in changes {
        let text = |bytes: &[u8]| {
            let mut sources = Sources::default();
            let file = sources.add(name, bytes);
            let file = sources.file(file);
            mask::mask_lines(&file.text(0..file.bytes().len())).into_owned()
        };
        unified(&plain(name), &text(old), &text(new), &mut out);
    }
    tame(&out, Reader::People).into_owned()
}

/// Writes the changed lines of one file with three lines of context. `TextDiff` could do it in one call, but
/// would add five algorithms in all their variants to the program.
fn unified(name: &str, old: &str, new: &str, out: &mut String) {
    let old: Vec<&str> = old.split_inclusive('\n').collect();
    let new: Vec<&str> = new.split_inclusive('\n').collect();
    let mut changes = Compact::new(Replace::new(Capture::new()), &old, &new);
    let Ok(()) = myers::diff(&mut changes, &old, 0..old.len(), &new, 0..new.len());
    let hunks = group_diff_ops(changes.into_inner().into_inner().into_ops(), 3);
    if !hunks.is_empty() {
        out.push_str(&format!("--- a/{name}\n+++ b/{name}\n"));
    }
    for hunk in hunks {
        out.push_str(&format!("{}\n", UnifiedHunkHeader::new(&hunk)));
        for change in hunk.iter().flat_map(|op| op.iter_changes(&old, &new)) {
            out.push(match change.tag() {
                ChangeTag::Equal => ' ',
                ChangeTag::Delete => '-',
                ChangeTag::Insert => '+',
            });
            let line = change.value().trim_end_matches('\n').trim_end_matches('\r');
            // Tabs may be the reason for a fix.
            let parts: Vec<_> = line.split('\t').map(plain).collect();
            out.push_str(&parts.join("\t"));
            out.push('\n');
            if !change.value().ends_with('\n') {
                out.push_str("\\ No newline at end of file\n");
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_diff_hides_secrets() {
        let diff = diff([("a", &b"password=hush\na=1\n"[..], &b"password=hush\na=2\n"[..])]);
        assert_eq!(diff, "--- a/a\n+++ b/a\n@@ -1,2 +1,2 @@\n password=****\n-a=1\n+a=2\n");
    }
}
