//! A placeholder in `.env` asks each user for a value. What it breaks until then is one finding, at the placeholder.

use crate::base::prelude::*;
use kraftlint_knowledge::kafka::placeholder;

const FILL_IN: &str = "Replace this placeholder with your own value before you start the cluster.";
const WHY_HINT: &str = "This is only a hint because each user is expected to fill it in; with `--deployment prod`, it is an error.";

/// Keeps one of the errors of each placeholder, with the nodes of all.
pub(crate) fn gather(found: &mut Sink, cx: &Context<'_>) {
    if found.iter().all(|finding| finding.unfilled_parts.is_empty()) {
        return;
    }
    let env_files = cx.model.deployments.iter().flat_map(|deployment| &deployment.env_files);
    let env_files: HashSet<FileId> = env_files.copied().collect();

    let mut errors = Groups::default();
    for finding in std::mem::take(found) {
        match placeholder_of(&finding, cx, &env_files) {
            Some(place) => errors.add(place, finding),
            None => found.push(finding),
        }
    }
    found.extend(errors.into_iter().filter_map(|(place, all)| united(cx, place, all)));
}

/// The placeholder for which a program refuses to start.
fn placeholder_of(finding: &Finding, cx: &Context<'_>, env_files: &HashSet<FileId>) -> Option<Span> {
    if finding.current_severity() != Severity::Error
        || finding.impact.effect != Effect::RefusesStart
        || cx.is_hidden(finding)
    {
        return None;
    }
    let mut parts = finding.unfilled_parts.iter().copied();
    parts.find(|part| env_files.contains(&part.file) && placeholder::has_placeholder(&cx.sources.text(*part)))
}

fn united(cx: &Context<'_>, place: Span, all: Vec<Finding>) -> Option<Finding> {
    let mut all = all.into_iter();
    let mut finding = all.next()?.label("a placeholder").help(FILL_IN);
    // Baselines know it by the file that uses the variable.
    finding.identity.fingerprint_file = finding.identity.fingerprint_file.or(Some(finding.primary.span.file));
    finding.primary.span = place;
    finding.fixes.clear();
    finding.assessment.blame = None;
    for other in all {
        other.nodes.iter().for_each(|node| finding.add_node(*node));
    }

    if !cx.settings_for(&finding).production {
        finding.lower(Severity::Info, WHY_HINT);
        finding.options.push(ProgramOption::Deployment);
    }
    Some(finding)
}
