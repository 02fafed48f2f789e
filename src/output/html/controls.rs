//! What the reader of a report can click on. All texts here are HTML.

use crate::output::xml::text;
use kraftlint_checks::diagnostic::Diagnostic;
use kraftlint_reading::source::Span;

pub(crate) trait HtmlControls {
    /// The `name` of a place in a file.
    fn place(&self, name: String, span: Span) -> String;

    /// Beside an editor, there is no room for the answers and the picture above the findings.
    fn starts_with_findings(&self) -> bool {
        false
    }

    /// Blocks that may name rules.
    fn advice(&self, blocks: String) -> String;

    /// The last line of a fault.
    fn footer(&self, first: &Diagnostic, others: &[&Diagnostic]) -> String;
}

/// For a page without scripts.
pub(super) struct NoControls;

impl HtmlControls for NoControls {
    fn place(&self, name: String, _: Span) -> String {
        name
    }

    fn advice(&self, blocks: String) -> String {
        blocks
    }

    fn footer(&self, first: &Diagnostic, _: &[&Diagnostic]) -> String {
        let (code, name) = (first.code.id(), text(first.rule_name()));
        format!("<p class=\"dim\">{code} {name}: <code>kraftlint explain {code}</code></p>")
    }
}
