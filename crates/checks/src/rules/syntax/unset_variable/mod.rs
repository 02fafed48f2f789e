//! KL008: a variable in a compose file that has neither a value nor a default.
//!
//! Compose replaces such a variable with an empty string. The shell, script or CI job that starts Compose may set it,
//! so the finding is only a hint, unless the files suggest a mistake, such as a literal `$` or a [`Cause`].

mod cause;
mod cluster_id;
mod container_variable;
pub(super) mod hyphens;
mod other_hosts;
mod uses;

use std::collections::BTreeMap;

use crate::base::prelude::*;
use cause::{Cause, UnsetVariable};
use cluster_id::MissingClusterId;
pub(super) use other_hosts::check_required;

/// The most uses that get a related label in the file of the primary label.
const MAX_LABELS_IN_SAME_FILE: usize = 3;

/// Parts of a setting's name that suggest that its value is a secret.
const SECRET_WORDS: [&str; 6] = ["pass", "secret", "token", "jaas", "credential", "pwd"];

/// Returns the findings for the unset variables of a project. `uses_by_name` has the locations of each variable.
pub(super) fn check(
    cx: &WholeRun<'_>,
    project: DeploymentRef,
    deployment: &Deployment,
    uses_by_name: BTreeMap<&str, Vec<Span>>,
) -> Sink {
    let mut findings = Sink::new();
    for (name, spans) in uses_by_name {
        // A name without a value in `.env` says that the value comes from the shell.
        if deployment.env_entries.iter().any(|entry| entry.name.as_str() == name) {
            continue;
        }
        let (literal_dollars, uses): (Vec<Span>, Vec<Span>) = spans.into_iter().partition(|span| {
            is_literal_dollar(cx, *span, name)
                && container_variable::find_definition(deployment, &[*span], name).is_none()
        });
        findings.extend(literal_dollar_finding(&literal_dollars, name));
        findings.extend(check_variable(cx, &UnsetVariable { name, uses: &uses, project, deployment }));
    }
    uses::classify(cx, project, deployment, &mut findings);
    findings
}

/// Returns the finding for `variable`, explained by its likely cause. Returns `None` if the variable has no uses.
fn check_variable(cx: &WholeRun<'_>, variable: &UnsetVariable<'_>) -> Option<Finding> {
    let mut finding = unset_variable_hint(variable.uses, variable.name)?;
    let missing_id = MissingClusterId::find(cx, variable.project, variable.uses, variable.name);
    if let Some(cause) = Cause::find(cx, variable) {
        finding = cause.explain(cx, variable.name, finding);
    } else if let Some(missing_id) = &missing_id {
        finding = missing_id.explain(cx, finding);
    }

    if let Some(missing_id) = missing_id
        && finding.is_error_or_warning()
    {
        finding = missing_id.break_cluster_id_check(cx, finding);
    }
    Some(finding)
}

/// Returns `true` for a `$` without braces that was probably not meant as a variable: one before a name with lowercase
/// letters, as in `pa$word`, or one in the middle of a secret, as in `PASSWORD: X1$ABC`.
fn is_literal_dollar(cx: &WholeRun<'_>, span: Span, name: &str) -> bool {
    let file = cx.sources.file(span.file);
    if file.bytes().get(span.start as usize + 1) == Some(&b'{') {
        return false;
    }
    let line_start = file.lines().get(file.line_of(span.start)).copied().unwrap_or(0);
    let before = file.text(line_start as usize..span.start as usize).to_ascii_lowercase();
    let is_secret = contains_any(&before, &SECRET_WORDS);
    let is_inside_word = before.ends_with(|c: char| c.is_ascii_alphanumeric() || "!#%&*+^~".contains(c));
    name.contains(|c: char| c.is_ascii_lowercase()) || (is_secret && is_inside_word)
}

/// Returns the hint that the variable `name` is empty at `uses`, or `None` if there are no uses.
fn unset_variable_hint(uses: &[Span], name: &str) -> Option<Finding> {
    let (first, others) = uses.split_first()?;
    let help = match name {
        "UID" | "GID" | "EUID" | "HOSTNAME" => format!(
            "bash sets {name} but does not pass it to Compose. Run `export {name}` before you start Compose, or set \
             it in .env."
        ),
        _ => format!(
            "Set {name} in .env, or write a default: ${{{name}:-value}}. Until then, checks that depend on it are \
             skipped."
        ),
    };
    let message = format!("{name} has no value and no default, so it becomes empty");
    let finding = Finding::new(Code::KL008, *first, message)
        .label("empty, unless the shell that starts Compose sets it")
        .help(help)
        .severity(Severity::Info)
        .key(name);
    let mut finding = with_other_uses(finding, first.file, others);
    finding.variable_use = Some(UnsetVariableUse::Setting);
    Some(finding)
}

/// Returns the finding for the dollar signs at `spans`, with a fix that doubles them, or `None` if there are none.
///
/// The message does not quote `name`, which may be part of a password.
fn literal_dollar_finding(spans: &[Span], name: &str) -> Option<Finding> {
    let (first, others) = spans.split_first()?;
    let insert_dollar = |span: &Span| Edit {
        span: Span::new(span.file, span.range().start..span.range().start),
        replacement: "$".to_owned(),
    };
    let message = "the `$` in this value starts a variable that has no value, so this part is lost";
    let finding = Finding::new(Code::KL008, *first, message)
        .label("becomes empty")
        .help("Write `$$` for a dollar sign that is part of the value.")
        .key(name)
        .fix(Fix {
            safety: Safety::Unsafe,
            message: "write `$$`".to_owned(),
            edits: spans.iter().map(insert_dollar).collect(),
        });
    Some(with_other_uses(finding, first.file, others))
}

/// Adds related labels for `uses`: the first few in `primary_file`, and all in other files.
fn with_other_uses(mut finding: Finding, primary_file: FileId, uses: &[Span]) -> Finding {
    let in_same_file = uses.iter().filter(|span| span.file == primary_file).take(MAX_LABELS_IN_SAME_FILE);
    let in_other_files = uses.iter().filter(|span| span.file != primary_file);
    for span in in_same_file.chain(in_other_files) {
        finding = finding.related(*span, "and here");
    }
    finding
}
