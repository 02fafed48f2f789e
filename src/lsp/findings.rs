//! Findings as the editor shows them.

use gen_lsp_types::{
    Code, Diagnostic, DiagnosticRelatedInformation, DiagnosticSeverity, DiagnosticTag, Message,
};

use super::editor::Editor;
use crate::output::{self, plain};
use kraftlint_checks::diagnostic::{self, Severity};
use kraftlint_checks::report::Report;
use kraftlint_reading::source::Sources;

/// How many other places are shown: an editor draws each of them.
const MOST_RELATED: usize = 20;

/// Every finding with the name of its file.
pub(super) fn of<'r>(report: &'r Report, editor: &Editor) -> impl Iterator<Item = (&'r str, Diagnostic)> {
    let sources = &report.sources;
    report.diagnostics.iter().map(|d| (sources.name(d.primary.span.file), finding(d, sources, editor)))
}

pub(super) fn finding(d: &diagnostic::Diagnostic, sources: &Sources, editor: &Editor) -> Diagnostic {
    let related = d.related.iter().take(MOST_RELATED);
    let seen = related.clone().map(|label| {
        let file = sources.file(label.span.file);
        let text = plain(&label.message);
        format!("{}:{}: {text}", plain(file.name()), file.position(label.span.start).0)
    });
    let others: Vec<String> = if editor.shows_related { Vec::new() } else { seen.collect() };
    let related = related.map(|label| DiagnosticRelatedInformation {
        location: editor.location(sources, label.span),
        message: plain(&label.message).into_owned(),
    });
    Diagnostic {
        range: editor.encoding.range(sources, d.primary.span),
        severity: Some(match d.severity {
            Severity::Error => DiagnosticSeverity::Error,
            Severity::Warning => DiagnosticSeverity::Warning,
            Severity::Info => DiagnosticSeverity::Hint,
        }),
        code: Some(Code::String(d.code.id().to_owned())),
        source: Some("kraftlint".to_owned()),
        message: Message::String(output::lines(d, others)),
        tags: (d.code == diagnostic::Code::KL901).then(|| vec![DiagnosticTag::Unnecessary]),
        related_information: editor.shows_related.then(|| related.collect()),
        ..Diagnostic::default()
    }
}
