//! Moves the findings of a report from the files of a text to the text itself.

use super::PastedText;
use super::file::PieceFile;
use kraftlint_checks::diagnostic::{Diagnostic, Edit, mask};
use kraftlint_checks::report::Report;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::render::{self, RenderedOrigin};
use kraftlint_reading::source::{FileId, Sources, Span};

struct Trace<'p> {
    text: FileId,
    files: HashMap<FileId, &'p PieceFile>,
}

pub(super) fn back(paste: &PastedText, report: &mut Report) {
    let sources = &mut report.sources;
    let files = paste.files.iter().filter_map(|file| Some((sources.find(&file.name)?, file))).collect();
    let trace = Trace { files, text: sources.share(&paste.name, paste.content.clone()) };
    for (id, file) in &trace.files {
        // A margin may keep a secret from being recognised in the text.
        for secret in mask::of_file(sources.file(*id)) {
            sources.hide(trace.span(Span::new(*id, secret)));
        }
        render::record_extracted_file(sources, *id, trace.text, trace.origins(*id, file));
    }

    for findings in [&mut report.diagnostics, &mut report.unread] {
        trace.drop_repeats(findings);
        findings.iter_mut().for_each(|finding| trace.finding(finding, sources));
        for same_file in findings
            .chunk_by_mut(|a, b| a.primary.span.file == trace.text && b.primary.span.file == trace.text)
        {
            same_file.order_by_key(|finding| finding.primary.span.start);
        }
    }
    for cluster in report.clusters.iter_mut() {
        cluster.move_places(&|span| trace.span(span));
    }
}

impl Trace<'_> {
    fn span(&self, span: Span) -> Span {
        self.files.get(&span.file).map_or(span, |file| Span::new(self.text, file.in_text(span.range())))
    }

    fn origins(&self, id: FileId, file: &PieceFile) -> Vec<RenderedOrigin> {
        let rows = file.rows.iter().map(|row| Span::new(id, row.own.clone()));
        rows.map(|rendered| RenderedOrigin { rendered, source: self.span(rendered), use_in_template: None })
            .collect()
    }

    /// A line that several files borrow is only reported once.
    fn drop_repeats(&self, findings: &mut Vec<Diagnostic>) {
        let is_borrowed =
            |span: Span| self.files.get(&span.file).is_some_and(|file| span.range().start >= file.own_end);
        let fault = |finding: &Diagnostic| (finding.code, self.span(finding.primary.span));

        let own = findings.iter().filter(|finding| !is_borrowed(finding.primary.span));
        let mut seen = kraftlint_reading::hash::HashSet::from_iter(own.map(fault));
        findings.retain(|finding| !is_borrowed(finding.primary.span) || seen.insert(fault(finding)));
    }

    fn finding(&self, finding: &mut Diagnostic, sources: &Sources) {
        let had_fix = !finding.fixes.is_empty();
        finding.fixes.retain_mut(|fix| fix.edits.iter_mut().all(|edit| self.edit(edit, sources)));
        if had_fix && finding.fixes.is_empty() {
            finding.is_fix_withheld = true;
        }
        finding.pin_fingerprint_file();
        finding.move_places(&|span| self.span(span));
    }

    /// Returns false if the edit would not do the same in the text.
    fn edit(&self, edit: &mut Edit, sources: &Sources) -> bool {
        let Some(file) = self.files.get(&edit.span.file) else { return true };
        let (old, range) = (sources.text(edit.span), edit.span.range());
        edit.span = self.span(edit.span);

        let changes_lines = old.contains('\n') || edit.replacement.contains('\n');
        if range.end == file.text.len() {
            let rest = sources.file(self.text).bytes().get(edit.span.range().end..).unwrap_or_default();
            edit.span.end += match rest {
                [b'\r', b'\n', ..] => 2,
                [b'\n', ..] => 1,
                _ => return false,
            };
            edit.span.start = if range.is_empty() { edit.span.end } else { edit.span.start };
        }
        range.end <= file.own_end
            && !file.may_have_sentence_at(&range)
            && !(changes_lines && file.has_margins)
            && sources.text(edit.span).replace('\r', "") == old
    }
}
