//! Finishes the checklists: those with the same result become one, and each gap is explained once.

use super::notes::Notes;
use super::verdict::Verdict;
use super::{Checklist, Depth, Row};
use reading::hash::HashMap;

/// A checklist that has no words for its gaps yet. They depend on who else has them.
pub(super) struct Draft {
    pub(super) list: Checklist,
    pub(super) verdict: Verdict,
    /// Its name is too long to be listed with others.
    pub(super) has_own_line: bool,
}

impl Draft {
    fn has_same_result(&self, other: &Draft) -> bool {
        fn said(row: &Row) -> impl PartialEq {
            (row.grade, &row.title, &row.text, &row.rules, &row.gaps)
        }
        !self.has_own_line
            && !other.has_own_line
            && self.list.grade == other.list.grade
            && self.verdict == other.verdict
            && self.list.rows.iter().map(said).eq(other.list.rows.iter().map(said))
    }

    fn gaps(&self) -> impl Iterator<Item = usize> {
        let of_rows = self.list.rows.iter().flat_map(|row| &row.gaps).copied();
        self.verdict.gap.into_iter().chain(of_rows)
    }
}

/// Only for the few clusters of a glance, as it compares each with each.
pub(super) fn join_alike(drafts: Vec<Draft>) -> Vec<Draft> {
    let mut joined: Vec<Draft> = Vec::new();
    for draft in drafts {
        let Some(Draft { list, .. }) = joined.iter_mut().find(|one| one.has_same_result(&draft)) else {
            joined.push(draft);
            continue;
        };
        if list.size != draft.list.size {
            list.size.clear();
        }
        list.release.clear();
        list.others.push(draft.list.name);
    }
    joined
}

/// Also gives notes to `most_others` of the gaps that no checklist has.
pub(super) fn finish(mut drafts: Vec<Draft>, notes: &mut Notes<'_>, most_others: usize) -> Vec<Checklist> {
    let mut uses: HashMap<usize, usize> = HashMap::default();
    for gap in drafts.iter().flat_map(Draft::gaps) {
        *uses.entry(gap).or_default() += 1;
    }
    notes.plan_last_resort(uses.keys().copied());
    for draft in &mut drafts {
        let first = notes.all().end;
        for gap in draft.gaps() {
            notes.place(
                gap,
                uses.get(&gap) > Some(&1),
                draft.verdict.is_all && draft.verdict.gap == Some(gap),
            );
        }
        draft.list.notes = first..notes.all().end;
    }
    notes.add_others(most_others);
    drafts.into_iter().map(|draft| in_words(draft, notes)).collect()
}

fn in_words(Draft { mut list, verdict, .. }: Draft, notes: &Notes<'_>) -> Checklist {
    let is_shared = !list.others.is_empty();
    if is_shared && !list.size.is_empty() {
        list.size += " each";
    }

    list.lead = verdict.lead;
    list.verdict = if is_shared { verdict.for_several } else { verdict.for_one };
    list.gist = if verdict.unknown.is_empty() {
        list.verdict.clone()
    } else {
        format!("{}, because {}", list.verdict, verdict.unknown)
    };
    let cause = match verdict.gap {
        Some(gap) => notes
            .in_place(gap, true)
            .unwrap_or_else(|| format!("{} ({})", verdict.unknown, notes.refer_to(&[gap]))),
        None => verdict.unknown,
    };
    list.verdict += &as_reason(&cause);

    list.rows.iter_mut().for_each(|row| explain_gaps(row, notes));
    list
}

/// `cause`, to follow a verdict. If it gives a reason of its own, it is easier to read as a separate sentence.
fn as_reason(cause: &str) -> String {
    match cause.strip_prefix("some ") {
        _ if cause.is_empty() => String::new(),
        Some(rest) if rest.contains(": ") || rest.contains(", because ") => format!(". Some {rest}"),
        _ if cause.starts_with("kraftlint ") => format!(". {cause}"),
        _ if cause.contains(" due to ") => format!(". Reason: {cause}"),
        _ => format!(", because {cause}"),
    }
}

fn explain_gaps(row: &mut Row, notes: &Notes<'_>) {
    // Beyond a glance, the layouts print the place of each row.
    let needs_place = notes.reader.depth == Depth::Glance || row.place.is_none();
    let noted = Vec::from_iter(row.gaps.extract_if(.., |gap| !notes.is_in_place(*gap)));
    if !noted.is_empty() {
        row.text += &format!(" ({})", notes.refer_to(&noted));
    }
    for gap in &row.gaps {
        if let Some(text) = notes.as_row(*gap) {
            row.text = text;
        } else if let Some(text) = notes.in_place(*gap, needs_place) {
            row.text += if row.text.ends_with('.') { " Also, " } else { ": " };
            row.text += &text;
        }
    }
}
