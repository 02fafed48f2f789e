//! Quick fixes, and comments that ignore a finding.

use super::check::EditorCheck;
use super::editor::Editor;
use super::findings::finding;
use crate::output::{capital, plain};
use gen_lsp_types::{CodeAction, CodeActionKind, CodeActionParams, Range, WorkspaceEdit};
use kraftlint_checks::diagnostic::{Diagnostic, Edit, Fix, Safety, Severity};
use kraftlint_checks::report::Report;
use kraftlint_reading::source::{FileId, Span};
use serde_json::{Value, json};

/// The kind of the action that applies all safe fixes; a part of `source.fixAll`.
pub(super) const FIX_ALL: &str = "source.fixAll.kraftlint";

/// Each fix takes checks of its own, so a large selection only gets the first few.
const MOST_TRIALS: usize = 8;

/// The actions that `params` ask for.
pub(super) fn find(editor: &Editor, check: &EditorCheck, params: &CodeActionParams) -> Vec<CodeAction> {
    let sources = &check.report.sources;
    let name = editor.name(&params.text_document.uri);
    let Some(file) = name.and_then(|name| sources.find(&name)) else { return Vec::new() };
    let is_wanted = |kind: &str| {
        let is_part = |wanted: &str| {
            kind.strip_prefix(wanted).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
        };
        params.context.only.as_ref().is_none_or(|all| all.iter().any(|wanted| is_part(wanted.as_str())))
    };
    let mut actions = Vec::new();
    if is_wanted(CodeActionKind::QuickFix.as_str()) {
        actions = for_findings(editor, check, file, params.range);
    }
    if is_wanted(FIX_ALL) {
        actions.extend(fix_all(editor, check, file));
    }
    actions
}

/// Every action for the findings with a label in `range` of the file.
fn for_findings(editor: &Editor, check: &EditorCheck, file: FileId, range: Range) -> Vec<CodeAction> {
    let sources = &check.report.sources;
    let text = sources.file(file);
    let start = editor.encoding.offset(text, range.start);
    let end = editor.encoding.offset(text, range.end);
    let touches = |span: Span| span.file == file && span.start <= end && start <= span.end;
    let here = |d: &&Diagnostic| d.labels().any(|(label, _)| touches(label.span));
    let mut actions = Vec::new();
    let findings: Vec<&Diagnostic> = check.report.diagnostics.iter().filter(here).collect();
    let mut trials = 0..MOST_TRIALS;
    for d in &findings {
        for fix in &d.fixes {
            if trials.next().is_none() {
                break;
            }
            actions.extend(for_fix(editor, check, d, fix));
        }
    }
    for d in findings {
        let mut action = CodeAction {
            title: format!("Ignore {} ({}) here", d.code.id(), d.code.name()),
            data: Some(json!({ "file": sources.name(file), "ignore": format!("{:016x}", d.fingerprint) })),
            ..quick_fix(d, editor, check)
        };
        // It takes several checks, so the editor should only ask when the user chooses it.
        if !editor.resolves_actions {
            action.edit = ignore(editor, check, d);
        }
        if editor.resolves_actions || action.edit.is_some() {
            actions.push(action);
        }
    }
    actions
}

/// A fix for one node can set it apart from the others. Then it is offered for all that have the same fault.
fn for_fix(editor: &Editor, check: &EditorCheck, d: &Diagnostic, fix: &Fix) -> Option<CodeAction> {
    let action = |places: &str, edits: &[Edit], review: &Report| {
        let risk = risk(review, fix.safety);
        CodeAction {
            title: format!("{}{places}{risk}", capital(&plain(&fix.message))),
            is_preferred: Some(risk.is_empty()),
            edit: Some(editor.changes(&check.report.sources, edits)),
            ..quick_fix(d, editor, check)
        }
    };
    if let Some(tried) = check.try_fix(editor, &[d], fix.safety) {
        return Some(action("", &fix.edits, &tried.review));
    }

    let is_alike = |other: &&Diagnostic| {
        let has_fix = other.fixes.first().is_some_and(|own| own.message == fix.message);
        has_fix && other.code == d.code && other.cluster == d.cluster
    };
    let alike = Vec::from_iter(check.report.diagnostics.iter().filter(is_alike));
    if alike.len() < 2 {
        return None;
    }
    let tried = check.try_fix(editor, &alike, fix.safety)?;
    Some(action(&format!(" in {} places", alike.len()), &tried.edits, &tried.review))
}

/// The end of the title of a fix, which is all that editors show before they apply it.
fn risk(review: &Report, safety: Safety) -> String {
    let serious = review.diagnostics.iter().filter(|d| d.severity > Severity::Info);
    let warnings = Vec::from_iter(serious.map(|d| format!("{} {}", d.code.id(), plain(&d.message))));
    if !warnings.is_empty() {
        return format!(" (if the cluster already runs: {})", warnings.join("; "));
    }
    if safety == Safety::Safe { String::new() } else { " (may change how the cluster behaves)".to_owned() }
}

fn quick_fix(d: &Diagnostic, editor: &Editor, check: &EditorCheck) -> CodeAction {
    CodeAction {
        kind: Some(CodeActionKind::QuickFix),
        diagnostics: Some(vec![finding(d, &check.report.sources, editor)]),
        ..CodeAction::default()
    }
}

/// Adds the changes to an action that the user chose.
pub(super) fn resolve<'c>(
    editor: &Editor,
    check_of: impl Fn(&str) -> Option<&'c EditorCheck>,
    mut action: CodeAction,
) -> CodeAction {
    let field = |name| action.data.as_ref().and_then(|data| data.get(name)).and_then(Value::as_str);
    let check = field("file").and_then(check_of);
    let is_it = |d: &&Diagnostic| Some(format!("{:016x}", d.fingerprint).as_str()) == field("ignore");
    let edit = check.and_then(|check| ignore(editor, check, check.report.diagnostics.iter().find(is_it)?));
    action.edit = action.edit.or(edit);
    action
}

/// A comment that ignores `d`, if one works.
fn ignore(editor: &Editor, check: &EditorCheck, d: &Diagnostic) -> Option<WorkspaceEdit> {
    Some(editor.changes(&check.report.sources, &check.ignore(editor, d)?))
}

/// All safe fixes of a file at once, which editors can apply when they save it.
fn fix_all(editor: &Editor, check: &EditorCheck, file: FileId) -> Option<CodeAction> {
    let is_own =
        |d: &Diagnostic| d.fixes.iter().flat_map(|fix| &fix.edits).all(|edit| edit.span.file == file);
    let plan = kraftlint_engine::fixes::plan_for(&check.report, false, is_own);
    let edits: Vec<_> = plan.files.into_iter().flat_map(|(_, edits)| edits).collect();
    (!edits.is_empty()).then(|| CodeAction {
        title: "Apply all safe kraftlint fixes".to_owned(),
        kind: Some(CodeActionKind::Custom(FIX_ALL.into())),
        edit: Some(editor.changes(&check.report.sources, &edits)),
        ..CodeAction::default()
    })
}
