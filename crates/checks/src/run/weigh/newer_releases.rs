//! A release that is newer than the catalog may accept names that the catalog lacks: of features, protocols or classes.

use crate::base::prelude::*;
use knowledge::kafka::catalog::Type;
use model::Clusters;

/// Lowers the errors about such names. Numbers and truth values keep their form, so their errors stay.
pub(crate) fn lower_unknown_names(found: &mut [Finding], model: &Model, clusters: &Clusters) {
    for finding in found.iter_mut().filter(|finding| finding.code == Code::KL505 && finding.client.is_none())
    {
        let of_cluster = finding.cluster.and_then(|at| clusters.get(at)?.nodes.first());
        let node = finding.nodes.first().or(of_cluster).and_then(|at| model.node(*at));
        let Some(release) = node.and_then(model::newer_series) else { continue };

        let ceiling = match finding.keys.first() {
            // Every release brings a new value for `--release-version`.
            None if finding.refused_by == Some(RefusedBy::Format) => Severity::Info,
            Some(key) if takes_names(key) => Severity::Warning,
            _ => continue,
        };
        finding.severity = finding.severity.min(ceiling);
        finding.fixes.iter_mut().for_each(|fix| fix.safety = Safety::Unsafe);
        let last = release.judged_as.name();
        finding.advice.push(
            format!(
                "If Kafka {release} accepts this value, keep it: kraftlint only knows those up to {last}."
            )
            .into(),
        );
    }
}

fn takes_names(key: &str) -> bool {
    catalog::defs(Scope::Server, key)
        .iter()
        .any(|def| matches!(def.ty, Type::String | Type::List | Type::Class))
}
