//! KL877: a file with a connector that is not JSON.
//!
//! Source: Jackson, with which Connect reads requests. By default, it allows neither comments nor a comma at the end.

use std::collections::BTreeSet;

use crate::rules::prelude::*;
use reading::source::Content;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let files: BTreeSet<FileId> =
        cx.model.connectors.iter().map(|connector| connector.class.file()).collect();
    for file in files.into_iter().filter(|file| cx.sources.name(*file).ends_with(".json")) {
        if let Content::Text(text) = cx.sources.file(file).content() {
            out.extend(first_mistake(file, text));
        }
    }
}

fn first_mistake(file: FileId, text: &str) -> Option<Diagnostic> {
    // Anything else is a note or a template.
    if !text.trim_start().starts_with('{') || text.contains("{%") {
        return None;
    }
    let error = serde_json::from_str::<serde_json::Value>(text).err()?;
    let start: usize = text.split_inclusive('\n').take(error.line().saturating_sub(1)).map(str::len).sum();
    let at = start + error.column().saturating_sub(1);
    let (before, rest) = text.split_at_checked(at)?;
    let last = before.trim_end().len().checked_sub(1)?;
    let said = error.to_string();
    let (at, label, help) = match () {
        () if said.starts_with("trailing comma") => (last, "nothing follows this comma", "Remove the comma."),
        // Other errors may be gone by the time of the request: scripts fill in placeholders, and curl removes line breaks.
        () if !said.starts_with("expected `,`") && !said.starts_with("key must be a string") => return None,
        () if rest.starts_with(['/', '#']) => (at, "JSON has no comments", "Remove the comment."),
        () if rest.starts_with('"') && before.get(last..)?.contains('\n') => {
            (last, "no comma after this", "Add a comma.")
        }
        () => return None,
    };
    let finding =
        Diagnostic::new(Code::KL877, Span::new(file, at..at + 1), "this connector is not valid JSON")
            .label(label)
            .help(format!(
                "The worker refuses the request, and `curl` without --fail does not notice. {help}"
            ));
    Some(finding)
}
