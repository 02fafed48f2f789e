//! An overlay that repeats `image` is a whole project too. Baselines and settings may know its nodes that way, as `compose.yml:kafka`.

use crate::base::prelude::*;
use model::stage::Stages;

/// The whole compose files that are stacked with another one.
pub(super) struct FormerNames(HashSet<FileId>);

impl FormerNames {
    pub(super) fn new(model: &Model) -> FormerNames {
        let stacked = Stages::of(model).starts.values().filter(|starts| starts.independent.len() > 1);
        FormerNames(stacked.flat_map(|starts| &starts.independent).copied().collect())
    }

    pub(super) fn owner(&self, cx: &Context<'_>, finding: &Finding) -> Option<(String, FileId)> {
        let process = cx.process_of(cx.model.node(*finding.nodes.first()?)?)?;
        let place = finding.fingerprint_file.unwrap_or(finding.primary.span.file);
        let file = [place, process.file].into_iter().find(|file| self.0.contains(file))?;
        Some((format!("{}:{}", path::file_name(cx.sources.name(file)), process.name), place))
    }
}
