//! KL903: input that kraftlint could not read or evaluate, so that checks were skipped.
//!
//! Such input is called a *gap*, and an unknown part of a value, such as an unset `${VARIABLE}`, is called a *hole*.
//! Gaps are reported so that a run without errors does not suggest that everything was checked. With `--strict`, most
//! of them fail the run.
//!
//! This file reports the gaps that belong to a deployment or a file, and [`nodes`] reports those of single nodes.

mod nodes;
pub(super) mod not_compared;
pub(crate) mod reported;
pub(super) mod saved_node;
pub(super) mod saved_output;
pub(super) mod set_aside;
mod values;

use crate::base::prelude::*;
use crate::base::wording::gap_kinds;
use kraftlint_reading::compose::ComposeProblem;
use kraftlint_reading::gap::GapCause;
use kraftlint_reading::source::ReadError;

/// Reports the gaps of nodes, then those of deployments, and then those in files that belong to no deployment.
pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let relevant_deployments = deployments_with_unconfirmed_nodes(cx);
    let mut reported_spans = spans_reported_as_missing_files(cx, &relevant_deployments);
    nodes::check_nodes(cx, &mut reported_spans, out);

    for (deployment_ref, deployment) in cx.model.deployments.entries() {
        for problem in &deployment.problems {
            if relevant_deployments.contains(&deployment_ref) || may_hide_node(problem, deployment) {
                out.extend(deployment_gap_finding(problem, &reported_spans));
            }
        }
    }
    out.extend(cx.model.problems.iter().filter_map(|problem| file_gap_finding(cx, problem)));
}

/// Returns a KL903 finding for a gap at `span`. `kind` adds the advice on how to supply the missing input.
pub(crate) fn skipped_checks_finding(span: Span, message: String, kind: GapKind) -> Finding {
    Finding::new(Code::KL903, span, message)
        .label("not fully checked")
        .help("Some checks were skipped.")
        .gap(kind)
}

/// Returns the deployments with a node whose settings may depend on unread input. That is any node, except one for
/// which the user has saved the properties file of the running node.
fn deployments_with_unconfirmed_nodes(cx: &WholeRun<'_>) -> HashSet<DeploymentRef> {
    let nodes = cx.model.nodes.iter().filter(|node| !node.is_completed_by_snapshot);
    nodes.filter_map(|node| node.process).map(|process| process.deployment).collect()
}

/// Returns the references to missing files in `deployments` that need no KL903, because KL009 reports them. KL009 may
/// only be a hint, so references in files that are checked with `--strict` are not included.
fn spans_reported_as_missing_files(cx: &WholeRun<'_>, deployments: &HashSet<DeploymentRef>) -> HashSet<Span> {
    let mut spans = HashSet::default();
    for (deployment_ref, deployment) in cx.model.deployments.entries() {
        // KL009 skips a fragment, which only works together with other compose files.
        if !deployments.contains(&deployment_ref) || deployment.is_fragment {
            continue;
        }
        for problem in &deployment.problems {
            let span = match problem {
                ComposeProblem::MissingReference { span, .. } => *span,
                ComposeProblem::WindowsPath(path) => path.span,
                _ => continue,
            };
            if !cx.settings_of_file(span.file).strict {
                spans.insert(span);
            }
        }
    }
    spans
}

/// Returns `true` if `problem` is unread input that may define further services, and thus a Kafka node. In a deployment
/// without any known service, any unread input may do so, such as a remote file.
fn may_hide_node(problem: &ComposeProblem, deployment: &Deployment) -> bool {
    let ComposeProblem::UnreadInput(gap) = problem else { return false };
    gap.hides_compose_files() || deployment.processes.is_empty()
}

/// Returns the finding for a `problem` of a deployment, or `None` if it is not a gap or is already reported.
fn deployment_gap_finding(problem: &ComposeProblem, reported_spans: &HashSet<Span>) -> Option<Finding> {
    Some(match problem {
        ComposeProblem::UnreadInput(gap) if !reported_spans.contains(&gap.span) => skipped_checks_finding(
            gap.span,
            format!("not checked: {}", gap.reason),
            gap_kinds::for_input_gap(gap),
        ),
        ComposeProblem::Unreadable {
            referenced_at: Some(span),
            path,
            reason: reason @ (ReadError::Outside | ReadError::NotRegular),
        } => skipped_checks_finding(
            *span,
            format!("{path} was not read: {reason}"),
            GapKind::SettingsElsewhere,
        ),
        ComposeProblem::MissingReference { span, path, referring_key } if !reported_spans.contains(span) => {
            let message = format!("the {referring_key} {path} does not exist, so its settings are unknown");
            skipped_checks_finding(*span, message, gap_kinds::for_missing_file(path))
        }
        _ => return None,
    })
}

/// Returns the finding for a `problem` in a file outside all deployments, or `None` if it is not a gap. The file may be
/// for a client as well as for a node, so the advice assumes neither unless the cause is known.
fn file_gap_finding(cx: &WholeRun<'_>, problem: &ComposeProblem) -> Option<Finding> {
    let start_of_file = |path| Some(Span::new(cx.sources.find(path)?, 0..0));
    Some(match problem {
        ComposeProblem::UnreadInput(gap) => {
            let kind = match gap.cause {
                GapCause::StartScript | GapCause::ClientOfPlaybook => gap_kinds::for_input_gap(gap),
                _ => GapKind::UnreadFile(gap.reason.clone()),
            };
            skipped_checks_finding(gap.span, format!("not checked: {}", gap.reason), kind)
        }
        ComposeProblem::Unreadable { path, reason: ReadError::Outside, .. } => {
            let message =
                "this file was not read: it is a symbolic link that points outside the folder being checked";
            skipped_checks_finding(start_of_file(path)?, message.to_owned(), GapKind::OutsideFolder)
        }
        ComposeProblem::Unreadable { path, reason: reason @ ReadError::NotRegular, .. } => {
            let message = format!("{path} was not read: {reason}");
            skipped_checks_finding(start_of_file(path)?, message.clone(), GapKind::UnreadFile(message))
        }
        _ => return None,
    })
}
