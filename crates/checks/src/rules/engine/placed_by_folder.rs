//! A finding that compares a cluster with a file that is merely beside it rests on an assumption.

use crate::rules::prelude::*;
use reading::source::Sources;

/// Makes each such finding a warning at most, and lets it say what it assumes.
pub(super) fn admit(found: &mut Sink, model: &Model, sources: &Sources) {
    for finding in found.iter_mut().filter(|finding| finding.severity > Severity::Info) {
        let mut files = Vec::from_iter(finding.labels().map(|(label, _)| label.span.file));
        files.dedup();
        let compares = finding.cluster.is_some() && (files.len() > 1 || !finding.nodes.is_empty());

        files.retain(|file| model.placed_by_folder.contains(file));
        if !compares || files.is_empty() {
            continue;
        }

        let mut names = Vec::from_iter(files.iter().map(|file| path::file_name(sources.name(*file))));
        names.sort_unstable();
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
