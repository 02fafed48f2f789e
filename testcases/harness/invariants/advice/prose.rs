//! Follows the sentences that name an exact edit on the line of their finding.

use kraftlint_checks::diagnostic::Diagnostic;
use kraftlint_reading::source::{MemoryFiles, Sources};

/// The files after the edit, if the help has such a sentence.
pub(super) fn follow(finding: &Diagnostic, files: &MemoryFiles, sources: &Sources) -> Option<MemoryFiles> {
    let file = sources.file(finding.primary.span.file);
    let mut lines = Vec::from_iter(str::from_utf8(file.bytes()).ok()?.split_inclusive('\n'));
    let line = lines.get_mut(file.line_of(finding.primary.span.start))?;
    let new = edited(line, &finding.help)?;
    *line = &new;

    let mut files = files.clone();
    files.insert(file.name(), lines.concat().into_bytes());
    Some(files)
}

fn edited(line: &str, help: &str) -> Option<String> {
    let quoted_after = |words: &str| help.split_once(words)?.1.split('`').next();

    if help.contains("Add an empty line after this tag") {
        return Some(format!("{line}\n"));
    }
    if let Some(sign) = quoted_after("Remove the minus from `") {
        return Some(line.replacen(sign, &sign.replace('-', ""), 1));
    }
    Some(line.replacen(quoted_after("Replace `")?, quoted_after("` with `")?, 1))
}
