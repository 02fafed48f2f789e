//! Lowers the findings that the values of an example remove, such as one about the default in `${NODE_ID:-1}`.

use super::counterparts::FindingIndex;
use super::examples::{ExampleNames, Examples, lines_with_variables};
use crate::base::prelude::*;
use kraftlint_model::compose::projects::FreshCheckout;

/// Lowers each finding to the severity that it has with the examples, or to a hint, and drops its fixes.
///
/// Returns the indexes of the findings that were errors or warnings, or that break one of the six checks.
pub(super) fn lower(
    findings: &mut [Finding],
    cx: &Context<'_>,
    with_examples: &FindingIndex,
    examples: &Examples,
) -> HashSet<usize> {
    let mut serious = HashSet::default();
    for (index, finding) in findings.iter_mut().enumerate() {
        if !finding.is_error_or_warning() && !finding.breaks_founding_check() {
            continue;
        }
        serious.insert(index);
        let severity_with =
            with_examples.counterpart(finding, cx.sources).map(|counterpart| counterpart.severity);
        if severity_with >= Some(finding.current_severity()) {
            continue;
        }

        let lines = lines_with_variables(finding, cx.model, cx.sources);
        // An unknown value makes the rules less sure, but removes no problem in a line that has no variable.
        let is_only_less_sure =
            examples.has_unknown_values && lines.is_empty() && severity_with <= Some(Severity::Info);
        if is_only_less_sure && finding.is_error_or_warning() {
            continue;
        }
        match fresh_checkout(finding, &lines, cx.model) {
            Some(checkout) => {
                finding.push_related(checkout.command, "starts a fresh checkout, which has no .env")
            }
            None => assume_example(finding, severity_with, examples.nearest(finding, cx.sources), cx),
        }
    }
    serious
}

/// Lowers `finding` to its `severity_with` the example. With `--strict` and in a plan, only extends its help text: the
/// real file of a running cluster may be older than the example.
fn assume_example(
    finding: &mut Finding,
    severity_with: Option<Severity>,
    names: ExampleNames<'_>,
    cx: &Context<'_>,
) {
    let ExampleNames { real, example } = names;
    if cx.settings.run.is_for_plan || cx.settings_of_finding(finding).strict {
        let advice = format!(
            "A value in {real} may correct this, but that file is missing. Create it from {example}. If the \
             cluster has data, keep its cluster id and node ids."
        );
        finding.advice.push(advice.into());
        return;
    }

    let reason = match severity_with {
        Some(_) => names.assumption(),
        None => format!(
            "This is only a hint, because kraftlint assumes that {real}, which is missing, corrects it as {example} \
             suggests."
        ),
    };
    finding.lower(severity_with.unwrap_or(Severity::Info), reason);
    finding.fixes.clear();
}

/// Returns a job that starts the finding's project without `.env`, unless something in that job may supply a
/// variable in one of the finding's `lines`.
fn fresh_checkout<'m>(
    finding: &Finding,
    lines: &[(FileId, usize)],
    model: &'m Model,
) -> Option<&'m FreshCheckout> {
    let nodes = finding.nodes.iter().filter_map(|node| model.node(*node)?.process);
    let projects = Vec::from_iter(nodes.map(|process| process.deployment));
    let has_finding = |checkout: &&FreshCheckout| {
        let has_file = |project: &Deployment| project.files.contains(&finding.primary.span.file);
        projects.contains(&checkout.project)
            || (projects.is_empty() && model.deployments.get(checkout.project).is_some_and(has_file))
    };
    let checkouts = Vec::from_iter(model.compose.fresh_checkouts.iter().filter(has_finding));
    let lacks_values =
        lines.iter().all(|line| checkouts.iter().any(|checkout| checkout.lines.contains(line)));
    checkouts.first().copied().filter(|_| lacks_values)
}
