//! Findings that compare nodes, clients or topics which are only assumed to be of one cluster.

use crate::rules::prelude::*;
use model::inferred::{Assumption, Inferred};

/// Makes them warnings at most, and says what is assumed.
pub(super) fn lower(found: &mut [Finding], cx: &Context<'_>) {
    of_nodes(found, cx);
    of_clients_and_topics(found, cx);
}

fn of_nodes(found: &mut [Finding], cx: &Context<'_>) {
    let assumptions = &Inferred::of(cx.model).assumptions;
    for finding in found.iter_mut().filter(|finding| finding.nodes.len() > 1 && finding.code != Code::KL903) {
        let assumed = finding.nodes.iter().find_map(|at| cx.model.node(*at).zip(assumptions.get(at)));
        let Some((node, assumption)) = assumed else { continue };

        finding.severity = finding.severity.min(Severity::Warning);
        finding.advice.push(match assumption {
            Assumption::SideBySide => {
                "This assumes that the nodes are one cluster, because they are side by side. If they are not, give each \
                 cluster a [[cluster]] in kraftlint.toml."
                    .into()
            }
            Assumption::CopyRuns => {
                let file = path::file_name(cx.sources.name(node.anchor.file));
                format!("This assumes that {file} is for a node of its own. If it is only a backup, leave it out with --exclude.")
                    .into()
            }
        });
    }
}

fn of_clients_and_topics(found: &mut [Finding], cx: &Context<'_>) {
    let placed = &Inferred::of(cx.model).placed_by_folder;
    if placed.is_empty() {
        return;
    }

    for finding in found.iter_mut().filter(|finding| finding.severity > Severity::Info) {
        let mut files = Vec::from_iter(finding.labels().map(|(label, _)| label.span.file));
        files.dedup();
        let compares = finding.cluster.is_some() && (files.len() > 1 || !finding.nodes.is_empty());

        files.retain(|file| placed.contains(file));
        if !compares || files.is_empty() {
            continue;
        }

        let mut names = Vec::from_iter(files.iter().map(|file| path::file_name(cx.sources.name(*file))));
        names.order();
        names.dedup();
        let (is, it) = if names.len() == 1 { ("is", "it") } else { ("are", "them") };
        let assumption = format!(
            "This assumes that {} {is} for the only cluster beside {it}. If not, list {it} in the paths of \
             another [[cluster]] in kraftlint.toml.",
            join_names(&names)
        );
        finding.severity = Severity::Warning;
        finding.advice.push(assumption.into());
    }
}
