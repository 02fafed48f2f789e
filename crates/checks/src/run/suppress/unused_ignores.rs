//! KL901, KL902: comments that ignore nothing, and unknown rules in comments or settings.
//!
//! This runs after all other rules, when it is known which comments were used.

use super::inline_ignores::{Suppression, Suppressions};
use crate::base::diagnostic::code::Code;
use crate::base::prelude::*;
use crate::base::settings::SettingsFile;
use kraftlint_reading::source::{File, Sources};

/// Longer names are shortened in messages.
const LONGEST_SHOWN: usize = 60;

/// The number of unknown names that get a suggestion. A search for each of a million would take too long.
const MOST_SEARCHES: usize = 200;

/// Reports unknown rules in the settings file, whatever is selected, because the selection itself may be misspelt.
pub(crate) fn unknown_in_settings(file: FileId, settings: &SettingsFile, out: &mut Sink) {
    for (range, name) in settings.unknown_rules.iter().take(MOST_SEARCHES) {
        let message = format!("the settings contain an unknown rule: `{}`", shown(name));
        out.push(no_rule(message, Span::new(file, range.clone()), Code::nearest(name)));
    }
}

pub(crate) fn check(suppressions: &Suppressions, cx: &Context<'_>, out: &mut Sink) {
    let sources = cx.sources;
    let mut searches = MOST_SEARCHES;
    for suppression in suppressions.iter() {
        let settings = cx.settings_in(suppression.comment.file);
        let mut add = |finding: Finding| {
            if settings.wants(finding.code) {
                out.push(finding);
            }
        };
        if suppression.is_malformed {
            add(malformed(suppression, sources));
            continue;
        }
        if settings.require_reason && !suppression.has_reason {
            add(unreasoned(suppression));
            continue;
        }

        // A comment is only known to be unused if its rules ran. One that has accepted a change may stay as a record.
        let is_idle = |i: usize| {
            suppression.rules.get(i).is_some_and(|n| {
                let codes = n.rules.codes();
                // Some gaps are only reported with `--strict`. In a script, it may record the review of an edit.
                let may_be_review =
                    kraftlint_reading::by_name::has_commands(sources.name(suppression.comment.file));
                if codes == [Code::KL903] && (!settings.strict || may_be_review) {
                    return false;
                }
                let ran = settings.policies.iter().any(|p| p.is_enabled && n.rules.names(&p.name));
                !n.is_used
                    && suppression.is_in_checked_file
                    && (ran
                        || !codes.is_empty()
                            && codes.iter().all(|c| settings.wants(*c))
                            && !codes.iter().all(|c| c.is_about_change()))
            })
        };

        let whole = (0..suppression.rules.len()).all(is_idle);
        for (i, named) in suppression.rules.iter().enumerate() {
            let name = sources.text(named.span).into_owned();
            // A file at the top may be shared by folders that have rules of their own.
            if named.rules.codes().is_empty() && !settings.with_nested().any(|one| one.has_policy(&name)) {
                let near = if searches > 0 { Code::nearest(&name) } else { None };
                searches = searches.saturating_sub(1);
                add(unknown(&name, named.span, near));
            } else if is_idle(i) {
                let file = sources.file(named.span.file);
                let edit = if !whole {
                    Some(entry(suppression, i))
                } else if i == 0 {
                    // One edit removes the whole comment.
                    Some(comment(file, suppression.comment))
                } else {
                    None
                };
                add(unused(&name, named.span, edit));
            }
        }
    }
}

fn malformed(suppression: &Suppression, sources: &Sources) -> Finding {
    let names = Vec::from_iter(suppression.rules.iter().map(|named| sources.text(named.span))).join(", ");
    let names = if names.is_empty() { "<rule>" } else { &names };

    let message = format!("this comment has no effect: kraftlint only reads `kraftlint: ignore[{names}]`");
    Finding::new(Code::KL901, suppression.comment, message)
        .label("not understood")
        .help(format!("Write `ignore[{names}]` after `kraftlint:`, and then the reason."))
}

fn unreasoned(suppression: &Suppression) -> Finding {
    let message = "this comment has no effect: it gives no reason, and your kraftlint settings require one";
    Finding::new(Code::KL901, suppression.comment, message)
        .label("no reason after the bracket")
        .severity(Severity::Warning)
        .help("After the closing bracket, write why the finding can be ignored.")
}

fn unknown(name: &str, span: Span, near: Option<&str>) -> Finding {
    let message = match name {
        "" => "this comment contains an empty entry between its brackets".to_owned(),
        name => format!("this comment ignores an unknown rule: `{}`", shown(name)),
    };
    no_rule(message, span, near)
}

fn no_rule(message: String, span: Span, near: Option<&str>) -> Finding {
    let advice = near
        .map_or_else(|| "`kraftlint rules` lists the rules.".to_owned(), |n| format!("Did you mean {n}?"));
    Finding::new(Code::KL902, span, message)
        .label("unknown rule")
        .help(format!("The entry has no effect. {advice}"))
}

fn shown(name: &str) -> String {
    name.chars().take(LONGEST_SHOWN).collect()
}

fn unused(name: &str, span: Span, edit: Option<Span>) -> Finding {
    let finding = Finding::new(
        Code::KL901,
        span,
        format!("this comment ignores `{name}`, but that rule reports nothing here"),
    )
    .label("unused ignore comment")
    .help(
        "Remove the comment if the problem has been fixed. If the finding is still reported, move the comment to a line \
         that the finding points to. Keep it if a run on other paths or with other options needs it.",
    );
    let Some(span) = edit else { return finding };
    let edits = vec![Edit { span, replacement: String::new() }];
    // No run can tell that the rule also finds nothing in a larger folder, in another Kafka release or with other options.
    finding.fix(Fix { safety: Safety::Unsafe, message: "remove it".to_owned(), edits })
}

/// A comment with the spaces before it, or its whole line if that contains nothing else.
fn comment(file: &File, comment: Span) -> Span {
    let line = file.line_of(comment.start);
    let start = |n: usize| file.lines().get(n).copied();
    let from = start(line).unwrap_or(comment.start);
    let before = file.bytes().get(from as usize..comment.start as usize).unwrap_or_default();
    let kept = u32::try_from(before.trim_ascii_end().len()).unwrap_or(0);
    match start(line + 1) {
        Some(next) if kept == 0 => Span { start: from, end: next, ..comment },
        _ => Span { start: from + kept, ..comment },
    }
}

/// An entry with its comma.
fn entry(suppression: &Suppression, i: usize) -> Span {
    let at = |i: usize| suppression.rules.get(i).map(|n| n.span);
    let own = at(i).unwrap_or(suppression.comment);
    match (at(i + 1), i.checked_sub(1).and_then(at)) {
        (Some(next), _) => Span { end: next.start, ..own },
        (None, Some(last)) => Span { start: last.end, ..own },
        (None, None) => own,
    }
}
