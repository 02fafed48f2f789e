//! A release that is newer than the catalog may accept names that the catalog lacks: of features, protocols or classes.

use crate::base::prelude::*;
use knowledge::kafka::catalog::Type;
use knowledge::kafka::newer::NewerRelease;
use model::Clusters;

/// Lowers the errors about such names. Numbers and truth values keep their form, so their errors stay.
pub(crate) fn lower_unknown_names(found: &mut [Finding], cx: &Context<'_>, clusters: &Clusters) {
    for finding in found.iter_mut().filter(|finding| finding.code == Code::KL505 && finding.client.is_none())
    {
        let of_cluster = finding.cluster.and_then(|at| clusters.get(at)?.nodes.first());
        let node = finding.nodes.first().or(of_cluster).and_then(|at| cx.model.node(*at));
        let Some(release) = node.and_then(model::newer_series) else { continue };

        let ceiling = match finding.keys.first() {
            None if finding.refused_by == Some(RefusedBy::Format)
                && may_be_new(&cx.sources.text(finding.primary.span), release) =>
            {
                Severity::Info
            }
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

/// Whether an argument of `kafka-storage format` may be a release version or a feature that came with `release`.
fn may_be_new(argument: &str, release: NewerRelease) -> bool {
    // The text does not show a value that is put together from variables.
    if argument.contains('$') {
        return true;
    }
    if let Some((_feature, level)) = argument.split_once('=') {
        return level.parse::<i16>().is_ok();
    }
    let (major, minor, _) = release.judged_as.parts();
    series(argument).is_some_and(|series| ((major, minor)..=(release.major, release.minor)).contains(&series))
}

/// The first two numbers of a release version such as `4.5`, `4.5.0` or `4.5-IV1`.
fn series(version: &str) -> Option<(u32, u32)> {
    let mut numbers = version.split(['.', '-']);
    Some((numbers.next()?.parse().ok()?, numbers.next()?.parse().ok()?))
}

fn takes_names(key: &str) -> bool {
    catalog::defs(Scope::Server, key)
        .iter()
        .any(|def| matches!(def.ty, Type::String | Type::List | Type::Class))
}
