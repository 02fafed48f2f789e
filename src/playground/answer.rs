//! The result of a check: the report, what the logs say, and the marks for the editor.

use serde_json::{Value, json};

use super::controls::{Buttons, advice, place};
use super::{File, logs, options};
use crate::failure::CommandError;
use crate::input::RunInput;
use crate::output::html::{HtmlPage, prose, written};
use crate::output::xml::text;
use crate::output::{self, Format, Options, count, plain};
use kraftlint_checks::report::Report;

pub(super) fn of(input: &RunInput, files: &[File]) -> Value {
    let (report, _) = input.lint();
    let buttons = Buttons::new(&report.sources);
    let page = HtmlPage::new(&report, &buttons);
    let logs = logs::explain(input, &report, files);

    let mut html = String::new();
    html.extend(input.notes.iter().map(|note| advice(&format!("<p class=\"note\">{}</p>", prose(note)))));
    html += &options::notes(&report);
    html.extend(logs.iter().map(|log| log.html(&report, &buttons)));
    html += &unused(input, &report, files);
    // Without a node, the hints say why, so they must not be folded.
    html += &written(|out| if report.nothing_found() { page.only_findings(out) } else { page.clusters(out) });

    let summary = match report.nothing_found() {
        true if logs.is_empty() => "No Kafka configuration found that could be checked".to_owned(),
        true => "Checked only the log. Add your Kafka configuration to check it too".to_owned(),
        false => page.summary(),
    };
    let has_fixes = report.diagnostics.iter().any(|finding| !finding.fixes.is_empty());
    answer(&summary, &html, &marks(&report), files, has_fixes)
}

/// The report for a forum, followed by the explanations of the logs. If there are only logs, the empty report is left out.
pub(super) fn markdown(input: &RunInput, files: &[File]) -> String {
    let (report, _) = input.lint();
    let logs = logs::explain(input, &report, files);
    let has_only_logs = !logs.is_empty() && report.nothing_found() && report.diagnostics.is_empty();

    let mut markdown = match has_only_logs {
        true => "### kraftlint\n".to_owned(),
        false => written(|out| output::write(&report, Format::Markdown, &Options::default(), out)),
    };
    markdown.extend(logs.iter().map(logs::LogExplanation::markdown));
    markdown
}

pub(super) fn failed(failure: &CommandError, files: &[File]) -> Value {
    let html = advice(&format!("<article class=\"error\">{}</article>", prose(&failure.0)));
    answer("Could not check the files", &html, &[], files, false)
}

fn answer(summary: &str, html: &str, marks: &[Value], files: &[File], has_fixes: bool) -> Value {
    let names = Vec::from_iter(files.iter().map(|file| &file.name));
    json!({ "summary": summary, "html": html, "marks": marks, "names": names, "hasFixes": has_fixes })
}

fn marks(report: &Report) -> Vec<Value> {
    let mut marks = Vec::new();
    for finding in &report.diagnostics {
        for (label, is_primary) in finding.labels() {
            let (severity, message) = match is_primary {
                true => (finding.severity.name(), plain(&finding.message)),
                false => ("hint", plain(&label.message)),
            };
            let place = place(&report.sources, label.span);
            marks.push(
                json!({ "place": place, "severity": severity, "message": message, "source": finding.rule() }),
            );
        }
    }
    marks
}

/// People expect the files that they add to count. In a repository most do not, so a long list is folded.
fn unused(input: &RunInput, report: &Report, files: &[File]) -> String {
    const MOST_UNFOLDED: usize = 3;

    let mut items = Vec::new();
    for File { name, .. } in files.iter().filter(|file| file.is_checked()) {
        let why = match report.files.iter().find(|note| note.path == *name) {
            Some(note) if !note.is_used => &note.description,
            None if report.sources.find(name).is_none() && !is_for_kraftlint(name, input) => {
                "it is ignored, or neither its name nor another file links it to Kafka"
            }
            _ => continue,
        };
        items.push(format!("<li>{}: {}</li>", text(name), prose(why)));
    }
    if items.is_empty() {
        return String::new();
    }

    let open = if items.len() <= MOST_UNFOLDED { " open" } else { "" };
    let list = advice(&format!("<ul>{}</ul>", items.concat()));
    format!("<details{open}><summary>Not used: {}</summary>{list}</details>", count(items.len(), "file"))
}

/// Settings, baselines and ignore files count, but the report does not list them.
fn is_for_kraftlint(name: &str, input: &RunInput) -> bool {
    let settings = input.settings.with_nested().filter_map(|one| Some(&one.file.as_ref()?.name));
    let baselines = input.settings.run.folders.values().iter().flat_map(|one| &one.baseline_file);
    let mut own = settings.chain(baselines).chain(&input.baseline_file);
    name.ends_with(".gitignore") || name.ends_with(".ignore") || own.any(|own| own == name)
}
