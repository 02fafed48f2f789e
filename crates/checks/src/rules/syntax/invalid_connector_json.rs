//! KL877: a file with a connector that is not JSON.
//!
//! Source: Jackson, with which Connect reads requests. By default, it allows neither comments nor a comma at the end.

use crate::base::prelude::*;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let files = distinct(cx.model.connectors.iter().map(|connector| connector.class.file()));
    for file in files.into_iter().filter(|file| cx.sources.name(*file).ends_with(".json")) {
        out.extend(first_mistake(file, cx.sources.file(file).as_str()));
    }
}

fn first_mistake(file: FileId, text: &str) -> Option<Finding> {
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
    let (at, label, help, right) = match () {
        () if said.starts_with("trailing comma") => {
            (last, "nothing follows this comma", "Remove the comma.", Some(String::new()))
        }
        // Other errors may be gone by the time of the request: scripts fill in placeholders, and curl removes line breaks.
        () if !said.starts_with("expected `,`") && !said.starts_with("key must be a string") => return None,
        () if rest.starts_with(['/', '#']) => (at, "JSON has no comments", "Remove the comment.", None),
        () if rest.starts_with('"') && before.get(last..)?.contains('\n') => {
            (last, "no comma after this", "Add a comma.", text.get(last..=last).map(|end| format!("{end},")))
        }
        () => return None,
    };
    let span = Span::new(file, at..at + 1);
    let message = help.trim_end_matches('.').to_lowercase();
    let fix = right.map(|replacement| Fix {
        safety: Safety::Unsafe,
        message,
        edits: vec![Edit { span, replacement }],
    });
    let finding = Finding::new(Code::KL877, span, "this connector is not valid JSON")
        .fix_if(fix)
        .label(label)
        .help(format!("The worker refuses the request, and `curl` without --fail does not notice. {help}"));
    Some(finding)
}
