//! Which fixes of a report can be applied together, and what the files contain afterwards.

use std::collections::BTreeMap;

use kraftlint_checks::diagnostic::{Diagnostic, Edit, Fix, Safety};
use kraftlint_checks::report::Report;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{File, FileId, Sources};

/// The fixes to apply.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Plan {
    /// The changed files in the order in which they were read. The edits of each file are sorted and do not
    /// overlap.
    pub files: Vec<(FileId, Vec<Edit>)>,
    /// The number of findings that are fixed.
    pub applied: usize,
    /// The number of findings whose fix was skipped, because it is not allowed or overlaps another one.
    pub skipped: usize,
}

impl Plan {
    /// The new contents of the changed files, by name.
    pub fn texts(&self, sources: &Sources) -> HashMap<String, Vec<u8>> {
        let files = self.files.iter().map(|(id, edits)| (sources.file(*id), edits));
        files.map(|(file, edits)| (file.name().to_owned(), apply(file, edits))).collect()
    }
}

/// Collects the first allowed fix of each finding. If fixes overlap, the first one in the order of the report
/// is applied; the others may fit when the files have been read again.
pub fn plan(report: &Report, allow_unsafe: bool) -> Plan {
    plan_for(report, allow_unsafe, |_| true)
}

/// The same for the findings that are `wanted`.
pub fn plan_for(report: &Report, allow_unsafe: bool, wanted: impl Fn(&Diagnostic) -> bool) -> Plan {
    let mut plan = Plan::default();
    let mut taken: BTreeMap<FileId, BTreeMap<u32, Edit>> = BTreeMap::new();
    for d in report.diagnostics.iter().filter(|d| wanted(d)) {
        let Some(fix) = d.fixes.iter().find(|f| allow_unsafe || f.safety == Safety::Safe) else {
            plan.skipped += usize::from(!d.fixes.is_empty());
            continue;
        };
        match fitting(fix, &taken, &report.sources) {
            Some(edits) => {
                for edit in edits {
                    taken.entry(edit.span.file).or_default().insert(edit.span.start, edit);
                }
                plan.applied += 1;
            }
            None => plan.skipped += 1,
        }
    }
    plan.files = taken.into_iter().map(|(id, edits)| (id, edits.into_values().collect())).collect();
    plan
}

/// The edits that `fix` adds to those already `taken`; `None` if one of them does not fit.
fn fitting(fix: &Fix, taken: &BTreeMap<FileId, BTreeMap<u32, Edit>>, sources: &Sources) -> Option<Vec<Edit>> {
    let mut new: Vec<Edit> = Vec::new();
    for edit in &fix.edits {
        let file = sources.file(edit.span.file);
        let edit = Edit { span: edit.span, replacement: with_line_ends_of(file, &edit.replacement) };
        if !fits_file(file, &edit) {
            return None;
        }
        let same_file = taken.get(&edit.span.file);
        let before = same_file.and_then(|edits| edits.range(..=edit.span.start).next_back());
        let after = same_file.and_then(|edits| edits.range(edit.span.start..).next());
        // Two findings may need exactly the same change.
        if before.is_some_and(|(_, other)| *other == edit) {
            continue;
        }
        if before.is_some_and(|(_, other)| collide(other, &edit))
            || after.is_some_and(|(_, e)| collide(e, &edit))
        {
            return None;
        }
        new.push(edit);
    }
    new.order_by_key(|edit| edit.span);
    let is_apart = new.iter().zip(new.iter().skip(1)).all(|(a, b)| !collide(a, b));
    (is_apart && !fix.edits.is_empty()).then_some(new)
}

/// True if the two overlap or start at the same place, because their order would then matter.
fn collide(a: &Edit, b: &Edit) -> bool {
    a.span.file == b.span.file
        && (a.span.start == b.span.start || a.span.start < b.span.end && b.span.start < a.span.end)
}

fn fits_file(file: &File, edit: &Edit) -> bool {
    file.as_str().get(edit.span.range()).is_some() && file.content().encode(&edit.replacement).is_some()
}

/// A new line gets the same line end as the others in the file.
pub fn with_line_ends_of(file: &File, replacement: &str) -> String {
    let first = || file.bytes().iter().position(|b| *b == b'\n').and_then(|i| i.checked_sub(1));
    let crlf = || first().is_some_and(|i| file.bytes().get(i) == Some(&b'\r'));
    if replacement.contains('\n') && !replacement.contains('\r') && crlf() {
        replacement.replace('\n', "\r\n")
    } else {
        replacement.to_owned()
    }
}

/// The new contents on disk of `file` after `edits`, which are sorted and do not overlap.
pub fn apply(file: &File, edits: &[Edit]) -> Vec<u8> {
    let text = file.as_str();
    let mut out = String::with_capacity(text.len());
    let mut at = 0;
    for edit in edits {
        let range = edit.span.range();
        out.extend([text.get(at..range.start).unwrap_or_default(), &edit.replacement]);
        at = range.end;
    }
    out.push_str(text.get(at..).unwrap_or_default());
    // A file stays as it is if its encoding lacks a new character.
    file.content().encode(&out).unwrap_or_else(|| file.content().to_disk_bytes())
}
