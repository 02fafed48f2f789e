//! Lays out checklists and notes for a terminal.

use std::ops::Range;

use super::notes::Notes;
use super::{Checklist, Grade, Row};
use crate::output::screen::{Screen, padded};
use crate::output::wrap::width;
use crate::output::{BOLD, DIM, GOOD, Views, paint};
use engine::diagnostic::Severity;

/// A column of text is never narrower.
const NARROWEST_COLUMN: usize = 36;

/// A verdict that would take more lines in its column gets the whole width.
const TALLEST_CELL: usize = 4;

/// If the names of the clusters that share a verdict are longer, they would hide the verb of the sentence.
const LONGEST_SUBJECT: usize = 90;

/// The sign of `grade` in its colour.
pub(in crate::output) fn sign(grade: Grade, screen: &Screen) -> String {
    let style = match grade {
        Grade::Error => paint(Severity::Error),
        Grade::Warning => paint(Severity::Warning),
        Grade::Unknown => paint(Severity::Info),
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

/// A row for each cluster, in columns if the names leave room for that.
pub(super) fn table(lists: &[Checklist], screen: &mut Screen) {
    let single = lists.iter().filter(|list| list.others.is_empty());
    let names = single.clone().map(|list| width(&list.name)).max().unwrap_or(0);
    let sizes = single.map(|list| width(&list.size)).max().unwrap_or(0);
    for list in lists {
        let (mark, name) = (mark(list.grade, screen), screen.painted(BOLD, &list.name));
        let columns = format!("{mark}{}  {}  ", padded(&name, names), padded(&list.size, sizes));
        let has_room =
            width(&columns) + NARROWEST_COLUMN <= screen.width && width(&columns) < screen.width / 2;
        let verdict = list.without_name();
        if has_room
            && list.others.is_empty()
            && width(&verdict) <= TALLEST_CELL * (screen.width - width(&columns))
        {
            screen.beside(&columns, &verdict);
        } else if has_long_subject(list) {
            names_below(list, screen);
        } else {
            screen.beside(&mark, &list.entry(&|name| screen.painted(BOLD, name), &str::to_owned));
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
    screen.beside(&mark, &list.entry_without_names());
    let indent = " ".repeat(width(&mark) + 2);
    for name in list.names() {
        screen.beside(&indent, &screen.painted(BOLD, name));
    }
}

fn rows(rows: &[Row], views: Option<&Views<'_>>, screen: &mut Screen) {
    let titles = rows.iter().map(|row| width(&row.title)).max().unwrap_or(0);
    let indent = if screen.is_unicode { "  " } else { "     " };
    for row in rows {
        let mut text = row.with_rules();
        if let Some((views, place)) = views.zip(row.place) {
            text.extend(["  ", &screen.painted(DIM, &views.line(place))]);
        }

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

pub(in crate::output) fn notes(notes: &Notes<'_>, range: Range<usize>, screen: &mut Screen) {
    if range.is_empty() {
        return;
    }

    screen.gap();
    let items = notes.items(range.clone());
    for (title, text) in &items {
        screen.beside(&format!("{} ", screen.painted(BOLD, title)), text);
    }
    // What follows a single note belongs to it.
    let margin =
        if let [(title, _)] = items.as_slice() { " ".repeat(title.len() + 1) } else { String::new() };
    notes.afterword(range).iter().for_each(|sentence| screen.beside(&margin, sentence));
    screen.gap();
}
