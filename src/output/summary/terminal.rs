//! Lays out checklists and entries for a terminal.

use super::{Checklist, ChecklistRow, GapEntry, Grade};
use crate::output::screen::{Screen, padded};
use crate::output::wrap::width;
use crate::output::{BOLD, DIM, GOOD, Views, paint};
use kraftlint_checks::diagnostic::Severity;

/// A column of text is never narrower.
const NARROWEST_COLUMN: usize = 36;

/// If the names of the clusters that share a verdict are longer, they would hide the verb of the sentence.
const LONGEST_SUBJECT: usize = 90;

/// The sign of `grade` in its colour.
pub(in crate::output) fn sign(grade: Grade, screen: &Screen) -> String {
    let style = match grade {
        Grade::Error => paint(Severity::Error),
        Grade::Warning => paint(Severity::Warning),
        Grade::Note | Grade::Unknown => paint(Severity::Info),
        Grade::Good => GOOD,
        Grade::Skipped => DIM,
    };
    screen.painted(style, grade.sign(screen.is_unicode))
}

/// The same, in a column that has room for each sign.
pub(super) fn mark(grade: Grade, screen: &Screen) -> String {
    padded(&sign(grade, screen), width(Grade::Error.sign(screen.is_unicode)) + 1)
}

/// A headline, and the rows below it. With `views`, each row has its place.
pub(in crate::output) fn checklist(list: &Checklist, views: Option<&Views<'_>>, screen: &mut Screen) {
    if has_long_subject(list) {
        names_below(list, screen);
        return rows(&list.rows, views, screen);
    }
    let headline = list.headline_with(&|name| screen.painted(BOLD, name), &str::to_owned);
    screen.beside(&mark(list.grade, screen), &headline);
    rows(&list.rows, views, screen);
}

/// A line for each cluster, with its rows below it. The lines are in columns if none of them would wrap.
pub(super) fn table(lists: &[Checklist], screen: &mut Screen) {
    let widest = |text: fn(&Checklist) -> &str| lists.iter().map(|list| width(text(list))).max().unwrap_or(0);
    let (names, sizes) = (widest(|list| &list.name), widest(|list| &list.size));
    let columns_width = width(&mark(Grade::Error, screen)) + names + sizes + 4 + widest(Checklist::verdict);
    let has_columns = columns_width <= screen.width && lists.iter().all(|list| list.others.is_empty());

    for list in lists {
        let mark = mark(list.grade, screen);
        if has_columns {
            let name = padded(&screen.painted(BOLD, &list.name), names);
            screen.verbatim(&format!("{mark}{name}  {}  {}", padded(&list.size, sizes), list.verdict()));
        } else if has_long_subject(list) {
            names_below(list, screen);
        } else {
            screen.beside(&mark, &list.item(&|name| screen.painted(BOLD, name), &str::to_owned));
        }
        rows(&list.rows, None, screen);
    }
}

fn has_long_subject(list: &Checklist) -> bool {
    !list.others.is_empty() && list.names().map(|name| width(name)).sum::<usize>() > LONGEST_SUBJECT
}

/// The verdict that several clusters share, followed by a line with the name of each.
fn names_below(list: &Checklist, screen: &mut Screen) {
    let mark = mark(list.grade, screen);
    screen.beside(&mark, &list.item_without_names());
    let indent = " ".repeat(width(&mark) + 2);
    for name in list.names() {
        screen.beside(&indent, &screen.painted(BOLD, name));
    }
}

fn rows(rows: &[ChecklistRow], views: Option<&Views<'_>>, screen: &mut Screen) {
    let titles = rows.iter().map(|row| width(&row.title)).max().unwrap_or(0);
    let indent = if screen.is_unicode { "  " } else { "     " };
    for row in rows {
        let text = match views.zip(row.place) {
            Some((views, place)) => {
                let brackets = row.brackets(None, &|code| code.id().to_owned());
                format!("{}{brackets}  {}", row.text, screen.painted(DIM, &views.line(place)))
            }
            None => row.in_full(),
        };

        let mark = [indent, &mark(row.grade, screen)].concat();
        let longest_word = row.text.split(' ').map(width).max().unwrap_or(0);
        if row.title.is_empty() {
            screen.beside(&mark, &text);
        } else if width(&mark) + titles + NARROWEST_COLUMN.max(longest_word + 1) < screen.width {
            screen.beside(&format!("{mark}{}  ", padded(&row.title, titles)), &text);
        } else {
            screen.beside(&mark, &format!("{}: {text}", row.title));
        }
    }
}

/// Each entry with its action below it, in a block of their own.
pub(in crate::output) fn entries(entries: &[GapEntry], screen: &mut Screen) {
    if entries.is_empty() {
        return;
    }

    screen.gap();
    for entry in entries {
        screen.hanging("  ", &format!("{} {}", screen.painted(BOLD, &entry.title), entry.text));
        screen.beside("  help: ", &entry.action);
        entry.line.iter().for_each(|line| screen.verbatim(&format!("          {line}")));
    }
    screen.gap();
}
