//! Findings that compare nodes which are only assumed to be in one cluster.

use crate::rules::prelude::*;
use model::selection::{Assumption, Selection};

/// Makes them warnings at most, and says what is assumed.
pub(super) fn lower(found: &mut [Finding], cx: &Context<'_>) {
    let assumptions = &Selection::of(cx.model).assumptions;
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
