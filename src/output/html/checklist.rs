//! The summary on a page: the list of the clusters, the checklist of each, and what could not be checked.

use super::{prose, text};
use crate::output::summary::{Checklist, ChecklistRow, GapEntry, Grade, Summary};
use kraftlint_checks::diagnostic::Code;
use kraftlint_model::RowRef as _;
use kraftlint_reading::source::Span;

/// A line for each cluster, with a link to it. One cluster needs none.
pub(super) fn contents(summary: &Summary<'_>) -> String {
    if summary.clusters.len() + summary.rest.len() < 2 {
        return String::new();
    }

    let mut html = "<ul class=\"contents\">\n".to_owned();
    for list in &summary.clusters {
        let link = |name: &str| format!("<a href=\"#c{}\">{}</a>", list.at.position(), text(name));
        html += &format!("<li>{} {}</li>\n", sign(list.grade), list.item(&link, &prose));
    }
    for row in &summary.rest {
        html += &format!("<li>{} {}</li>\n", sign(row.grade), prose(&row.in_full()));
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
pub(super) fn rows(
    rows: &[ChecklistRow],
    rule: &dyn Fn(Code) -> String,
    place: &dyn Fn(Span) -> String,
) -> String {
    if rows.is_empty() {
        return String::new();
    }

    let mut html = "<table class=\"checks\">\n".to_owned();
    for row in rows {
        let title = if row.title.is_empty() { "other" } else { &row.title };
        let rules = row.brackets(None, rule);
        let place = row.place.map(place).unwrap_or_default();
        html += &format!(
            "<tr><th scope=\"row\">{} {title}</th><td>{}{rules}</td><td>{place}</td></tr>\n",
            sign(row.grade),
            prose(&row.text)
        );
    }
    html + "</table>\n"
}

pub(super) fn entries(entries: &[GapEntry]) -> String {
    let html = |entry: &GapEntry| {
        format!("<p><b>{}</b> {}</p>\n<p>{}</p>\n", entry.title, prose(&entry.text), prose(&entry.help()))
    };
    entries.iter().map(html).collect()
}

fn sign(grade: Grade) -> String {
    format!("<b class=\"sign {}\">{}</b>", grade.tone(), grade.sign(true))
}
