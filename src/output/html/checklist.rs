//! The summary on a page: the list of the clusters, the checklist of each, and the notes.

use std::ops::Range;

use super::{prose, text};
use crate::output::summary::{Checklist, Grade, Notes, Row, Summary};
use engine::cluster::Ref as _;
use engine::diagnostic::Code;
use reading::source::Span;

/// A line for each cluster, with a link to it. One cluster needs none.
pub(super) fn contents(summary: &Summary<'_>) -> String {
    if summary.clusters.len() + summary.rest.len() < 2 {
        return String::new();
    }

    let mut html = "<ul class=\"contents\">\n".to_owned();
    for list in &summary.clusters {
        let link = |name: &str| format!("<a href=\"#c{}\">{}</a>", list.at.position(), text(name));
        html += &format!("<li>{} {}</li>\n", sign(list.grade), list.entry(&link, &prose));
    }
    for row in &summary.rest {
        html += &format!("<li>{} {}</li>\n", sign(row.grade), prose(&row.with_rules()));
    }
    html + "</ul>\n"
}

pub(super) fn verdict(list: &Checklist) -> String {
    let (tone, headline) = (list.grade.tone(), prose(&list.headline()));
    let mut html = format!("<div class=\"verdict {tone}\">\n<p>{} <b>{headline}</b></p>\n", sign(list.grade));
    html.extend(list.tolerance.iter().map(|line| format!("<div>{}</div>\n", text(line))));
    html + "</div>\n"
}

/// `rule` and `place` write what may be a link.
pub(super) fn rows(rows: &[Row], rule: &dyn Fn(Code) -> String, place: &dyn Fn(Span) -> String) -> String {
    if rows.is_empty() {
        return String::new();
    }

    let mut html = "<table class=\"checks\">\n".to_owned();
    for row in rows {
        let title = if row.title.is_empty() { "other" } else { &row.title };
        let rules = Vec::from_iter(row.rules.iter().copied().map(rule)).join(", ");
        let rules = if rules.is_empty() { rules } else { format!(" ({rules})") };
        let place = row.place.map(place).unwrap_or_default();
        html += &format!(
            "<tr><th scope=\"row\">{} {title}</th><td>{}{rules}</td><td>{place}</td></tr>\n",
            sign(row.grade),
            prose(&row.text)
        );
    }
    html + "</table>\n"
}

pub(super) fn notes(notes: &Notes<'_>, range: Range<usize>) -> String {
    if range.is_empty() {
        return String::new();
    }
    let items = notes.items(range.clone());
    let items = items.iter().map(|(title, note)| format!("<p><b>{title}</b> {}</p>\n", prose(note)));
    items
        .chain(notes.afterword(range).iter().map(|sentence| format!("<p>{}</p>\n", prose(sentence))))
        .collect()
}

fn sign(grade: Grade) -> String {
    format!("<b class=\"sign {}\">{}</b>", grade.tone(), grade.sign(true))
}
