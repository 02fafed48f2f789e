//! What to read before a fix is applied: all that `--diff` says, and what the rule's page says about its safety.

use serde_json::{Value, json};

use super::controls::Buttons;
use super::{File, pages};
use crate::failure::CommandError;
use crate::fix::mend::{mend, mend_only};
use crate::fix::review;
use crate::input::RunInput;
use crate::output::capital;
use crate::output::diff::MaskedPatch;
use crate::output::html::{HtmlPage, prose, written};
use crate::output::xml::{escape, text};
use kraftlint_checks::diagnostic::{Diagnostic, Safety};
use kraftlint_reading::sort::distinct;

pub(super) fn preview(input: &RunInput, fingerprints: &str, files: &[File]) -> Result<Value, CommandError> {
    let (report, model) = input.lint();
    let wanted: Vec<u64> = fingerprints.split(' ').flat_map(str::parse).collect();
    let is_wanted =
        |d: &&Diagnostic| !d.fixes.is_empty() && (wanted.is_empty() || wanted.contains(&d.fingerprint));
    let findings = Vec::from_iter(report.diagnostics.iter().filter(is_wanted));
    let Some(fix) = findings.iter().find_map(|d| d.fixes.first()) else {
        return Err(CommandError("The files have changed, and this fix no longer applies.".to_owned()));
    };

    let risky = distinct(findings.iter().filter(|d| !has_safe_fix(d)).map(|d| d.code));
    let (title, mended) = match wanted.is_empty() {
        true => ("all fixes", mend(input, !risky.is_empty())),
        false => (fix.message.as_str(), mend_only(input, &findings, !risky.is_empty())),
    };
    let notes = mended.notes((&model, &report.sources));
    if mended.fixed == 0 {
        let why = notes.into_iter().next();
        return Err(CommandError(why.unwrap_or_else(|| {
            "This fix cannot be applied. Follow the finding's help text instead.".to_owned()
        })));
    }

    let mut html = format!("<h2>{}</h2>", prose(&capital(title)));
    for code in risky {
        let warning = format!("The fix for {} may change how the cluster behaves.", code.id());
        let why = pages::fix_safety(code);
        html += &format!("<article class=\"warning\"><b>{warning}</b>{why}</article>");
    }
    html += &coloured(&MaskedPatch::new(mended.texts(), &report.sources).text);
    html += &format!("<pre>{}</pre>", escape(&notes.join("\n")));
    if let Some(review) = review::of(&mended, input)
        && !review.diagnostics.is_empty()
    {
        html += &format!("<h3>{}</h3>", review::HEADING);
        html += &written(|out| HtmlPage::new(&review, &Buttons::ONLY_RULES).only_findings(out));
    }

    let index = |name| files.iter().position(|file| file.name == name);
    let changes = mended.texts().map(|(name, _, new)| json!({ "index": index(name), "bytes": new }));
    Ok(json!({ "html": html, "changes": Vec::from_iter(changes) }))
}

pub(super) fn failed(failure: &CommandError) -> Value {
    json!({ "html": format!("<h2>No fix</h2><p>{}</p>", text(&failure.0)), "changes": [] })
}

fn has_safe_fix(finding: &Diagnostic) -> bool {
    finding.fixes.iter().any(|fix| fix.safety == Safety::Safe)
}

fn coloured(diff: &str) -> String {
    let mut html = String::new();
    for line in diff.lines() {
        let tag = match line.bytes().next() {
            _ if ["--- a/", "+++ b/", "@@"].iter().any(|start| line.starts_with(start)) => "i",
            Some(b'-') => "del",
            Some(b'+') => "ins",
            _ => "span",
        };
        html += &format!("<{tag}>{}</{tag}>\n", escape(line));
    }
    format!("<pre>{html}</pre>")
}
