//! The parts of a help that people read better as a list, and the way to say that the steps of a change are done.

use super::commands::{TextBlock, blocks};
use super::plain;
use crate::invocation::Invocation;
use kraftlint_checks::diagnostic::{Code, Diagnostic, HelpPart, Severity};
use kraftlint_reading::comments::template;
use kraftlint_reading::sort::distinct;
use kraftlint_reading::source::Sources;

/// `parts` as HTML: `escape` writes the lines and commands to paste, and `prose` the rest.
pub(super) fn as_html(
    parts: &[HelpPart],
    line_break: &str,
    escape: impl Fn(&str) -> String,
    prose: impl Fn(&str) -> String,
) -> String {
    let block = |block: TextBlock<'_>| match block {
        TextBlock::Prose(text) => prose(&text),
        TextBlock::Command(command) => format!("<pre>{}</pre>", escape(command)),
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
    sources: &Sources,
    invocation: &Invocation,
) -> Option<String> {
    if invocation.disregards_comments() {
        return None;
    }
    let failing = Vec::from_iter(findings.into_iter().filter(|d| d.severity > Severity::Info));
    let open = failing.iter().filter(|d| d.code.is_about_change());
    let (deletions, others): (Vec<&&Diagnostic>, Vec<_>) =
        open.partition(|finding| finding.deletion.is_some());

    let mut sentences = Vec::new();
    if let Some(first) = others.first() {
        sentences
            .push(format!("To accept a change after making it safe, {}.", write_comment(first, sources)));
    }
    if let Some(first) = deletions.first().and_then(|finding| finding.deletion.as_ref()) {
        let (line, list) = (first.line("REASON"), plain(&first.list));
        sentences.push(format!(
            "To accept a deletion after making it safe, add the line `{}` to the file {list}.",
            plain(&line)
        ));
    }
    if deletions.len() > 1 {
        let rules = distinct(deletions.iter().map(|finding| finding.code.id())).join(",");
        sentences.push(format!("To add a line for each deletion, run {}.", invocation.accept(&rules)));
    }
    if let Some(gap) = failing.iter().find(|d| d.code == Code::KL903 && d.severity == Severity::Error) {
        sentences.push(how_to_accept_gap(gap, sources, invocation));
    }
    (!sentences.is_empty()).then(|| sentences.join(" "))
}

/// In a template, `#` or an indent would change the rendered file.
fn write_comment(finding: &Diagnostic, sources: &Sources) -> String {
    let words = format!("kraftlint: ignore[{}] REASON", finding.code.id());
    if template::is_jinja(sources.file(finding.primary.span.file)) {
        return format!("write `{{# {words} #}}` above the reported line, without indentation");
    }
    format!("write `# {words}` above the reported line")
}

fn how_to_accept_gap(gap: &Diagnostic, sources: &Sources, invocation: &Invocation) -> String {
    let action = if invocation.has_baseline { "update" } else { "create" };
    format!(
        "To accept a skipped check, {}. If the file does not support comments, use {}.",
        write_comment(gap, sources),
        invocation.command(&["baseline", action, "--strict"])
    )
}
