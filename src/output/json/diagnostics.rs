//! Findings in JSON, with their labels and fixes.

use std::borrow::Cow;

use serde::Serialize;

use super::urn;
use crate::output::{Views, plain};
use kraftlint_checks::diagnostic::{Diagnostic, Fix, Label};
use kraftlint_checks::report::Report;
use kraftlint_reading::sort::distinct;
use kraftlint_reading::source::Span;

#[derive(Serialize)]
pub(in crate::output) struct JsonDiagnostic<'a> {
    code: &'static str,
    name: &'a str,
    severity: &'static str,
    effect: &'static str,
    refused_by: Option<&'static str>,
    message: Cow<'a, str>,
    help: Cow<'a, str>,
    url: String,
    cluster: Option<&'a str>,
    nodes: &'a [String],
    keys: &'a [String],
    fingerprint: String,
    labels: Vec<JsonLabel<'a>>,
    fixes: Vec<JsonFix<'a>>,
    folded: Vec<&'static str>,
}

#[derive(Serialize)]
struct JsonLabel<'a> {
    file: &'a str,
    start: u32,
    end: u32,
    line: usize,
    column: usize,
    end_line: usize,
    end_column: usize,
    message: Cow<'a, str>,
    primary: bool,
}

#[derive(Serialize)]
struct JsonFix<'a> {
    safety: &'static str,
    message: Cow<'a, str>,
    edits: Vec<JsonEdit<'a>>,
}

#[derive(Serialize)]
struct JsonEdit<'a> {
    file: &'a str,
    start: u32,
    end: u32,
    replacement: &'a str,
}

pub(in crate::output) fn diagnostic<'a>(
    d: &'a Diagnostic,
    report: &'a Report,
    views: &Views<'_>,
) -> JsonDiagnostic<'a> {
    let meta = d.code.meta();
    JsonDiagnostic {
        code: meta.id,
        name: d.rule_name(),
        severity: d.severity.name(),
        effect: d.effect.name(),
        refused_by: d.refused_by.map(kraftlint_checks::diagnostic::RefusedBy::name),
        message: plain(&d.message),
        help: plain(&d.help),
        url: urn(meta),
        cluster: d.cluster.and_then(|i| report.clusters.get(i)).map(|c| c.name.as_str()),
        nodes: &d.nodes,
        keys: &d.keys,
        fingerprint: format!("{:016x}", d.fingerprint),
        labels: d.labels().map(|(l, primary)| label(l, primary, report, views)).collect(),
        fixes: d.fixes.iter().filter(|f| views.may_tell(f, d)).map(|f| fix(f, report)).collect(),
        folded: distinct(d.notes.iter().map(|note| note.code.id()).filter(|code| *code != meta.id)),
    }
}

fn label<'a>(label: &'a Label, primary: bool, report: &'a Report, views: &Views<'_>) -> JsonLabel<'a> {
    let Span { file, start, end } = report.sources.reported(label.span);
    let (line, column) = views.position(label.span);
    let (end_line, end_column) = views.position(Span { start: label.span.end, ..label.span });
    let message = plain(&label.message);
    JsonLabel {
        file: report.sources.name(file),
        start,
        end,
        line,
        column,
        end_line,
        end_column,
        message,
        primary,
    }
}

fn fix<'a>(fix: &'a Fix, report: &'a Report) -> JsonFix<'a> {
    let edit = |e: &'a kraftlint_checks::diagnostic::Edit| JsonEdit {
        file: report.sources.name(e.span.file),
        start: report.sources.reported(e.span).start,
        end: report.sources.reported(e.span).end,
        replacement: &e.replacement,
    };
    JsonFix {
        safety: fix.safety.name(),
        message: plain(&fix.message),
        edits: fix.edits.iter().map(edit).collect(),
    }
}
