//! The parts of a help that people read better as a list, and the way to say that the steps of a change are done.

use super::commands::{Block, blocks};
use super::plain;
use crate::invocation::Invocation;
use engine::diagnostic::{Code, Diagnostic, HelpPart, Severity};
use reading::sort::distinct;

/// The help of a finding, without control characters.
pub(super) fn help_parts(finding: &Diagnostic) -> Vec<HelpPart> {
    let mut parts = finding.help_parts();
    for text in parts.iter_mut().flat_map(HelpPart::texts_mut) {
        *text = plain(text).into_owned();
    }
    parts
}

/// `parts` as HTML: `escape` writes the lines and commands to paste, and `prose` the rest.
pub(super) fn as_html(
    parts: &[HelpPart],
    line_break: &str,
    escape: impl Fn(&str) -> String,
    prose: impl Fn(&str) -> String,
) -> String {
    let block = |block: Block<'_>| match block {
        Block::Prose(text) => prose(&text),
        Block::Command(command) => format!("<pre>{}</pre>", escape(command)),
    };
    let advice = |text: &str| String::from_iter(blocks(text).into_iter().map(block));

    let mut html = String::new();
    for part in parts {
        html += &match part {
            HelpPart::Lines(lines) => {
                format!(
                    "<pre>{}</pre>",
                    Vec::from_iter(lines.iter().map(|line| escape(line))).join(line_break)
                )
            }
            HelpPart::Steps(steps) => {
                let steps = Vec::from_iter(steps.iter().map(|step| advice(step)));
                format!("<ol><li>{}</li></ol>", steps.join("</li><li>"))
            }
            other => advice(&HelpPart::join(std::slice::from_ref(other))),
        };
    }
    html
}

/// How to accept a change or a gap, if one of `findings` needs that.
pub(super) fn how_to_accept<'d>(
    findings: impl IntoIterator<Item = &'d Diagnostic>,
    invocation: &Invocation,
) -> Option<String> {
    let failing = Vec::from_iter(findings.into_iter().filter(|d| d.severity > Severity::Info));
    let open = failing.iter().filter(|d| d.code.is_about_change());
    let (deletions, others): (Vec<&&Diagnostic>, Vec<_>) =
        open.partition(|finding| finding.deletion.is_some());

    let mut sentences = Vec::new();
    if let Some(first) = others.first() {
        let comment = format!("# kraftlint: ignore[{}] REASON", first.code.id());
        sentences.push(format!("Once a change is safe, write `{comment}` above its line."));
    }
    if let Some(first) = deletions.first().and_then(|finding| finding.deletion.as_ref()) {
        let (line, list) = (first.line("REASON"), plain(&first.list));
        sentences
            .push(format!("Once a deletion is safe, add the line `{}` to the file {list}.", plain(&line)));
    }
    if deletions.len() > 1 {
        let rules = distinct(deletions.iter().map(|finding| finding.code.id())).join(",");
        sentences.push(format!("To write a line for each, run {}.", invocation.accept(&rules)));
    }
    if failing.iter().any(|d| d.code == Code::KL903 && d.severity == Severity::Error) {
        sentences.push(how_to_accept_gap(invocation));
    }
    (!sentences.is_empty()).then(|| sentences.join(" "))
}

fn how_to_accept_gap(invocation: &Invocation) -> String {
    let action = if invocation.has_baseline { "update" } else { "create" };
    format!(
        "To accept a gap, write `# kraftlint: ignore[KL903] REASON` above its line. \
         If its file has no such comments, use {}.",
        invocation.command(&["baseline", action, "--strict"])
    )
}
