//! KL874: a `KafkaMirrorMaker2` that uses the alias of a cluster which is not in its list.

use super::resources::all;
use crate::base::prelude::*;
use kraftlint_model::StrimziMirror;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    out.extend(all(cx, |strimzi| &strimzi.mirrors).filter(|mirror| mirror.is_unpatched).filter_map(finding));
}

fn finding(mirror: &StrimziMirror) -> Option<Finding> {
    let all: Vec<&str> = mirror.aliases.iter().map(|alias| alias.as_str()).collect();
    let unknown =
        mirror.used_aliases.iter().find(|alias| !all.is_empty() && !all.contains(&alias.as_str()))?;
    // Flux or envsubst fill these in.
    if unknown.as_str().contains('$') || all.iter().any(|alias| alias.contains('$')) {
        return None;
    }

    let message = format!("this KafkaMirrorMaker2 has no cluster with the alias {unknown}");
    let finding =
        Finding::at(Code::KL874, unknown.slice(), message).label("not in spec.clusters").help(format!(
            "Strimzi does not start MirrorMaker. Use an alias from spec.clusters, which has {}.",
            join_names(&all)
        ));
    Some(finding.severity(Severity::Error).key("alias"))
}
