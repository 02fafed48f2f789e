//! The other names by which baselines and settings may know a node.
//!
//! An overlay that repeats `image` is a whole project too, with nodes such as `compose.yml:kafka`. A container whose image is built
//! by hand may be known by its property file.

use crate::base::prelude::*;
use kraftlint_model::BuildSource;

/// The whole compose files that are stacked with another one.
pub(super) struct FormerNames(HashSet<FileId>);

impl FormerNames {
    pub(super) fn new(model: &Model) -> FormerNames {
        let stacked =
            model.compose.stages.starts.values().filter(|starts| starts.independent_files.len() > 1);
        FormerNames(stacked.flat_map(|starts| &starts.independent_files).copied().collect())
    }

    pub(super) fn owner(&self, cx: &Context<'_>, finding: &Finding) -> Option<(String, FileId)> {
        let node = cx.model.node(*finding.nodes.first()?)?;
        let process = cx.process_of(node)?;
        let place = finding.identity.fingerprint_file.unwrap_or(finding.primary.span.file);
        if process.build_source == BuildSource::Guessed {
            let file = *node.mounted_files.first()?;
            let name = path::file_name(cx.sources.name(file)).trim_end_matches(".properties");
            return Some((name.to_owned(), if place == process.file { file } else { place }));
        }

        let file = [place, process.file].into_iter().find(|file| self.0.contains(file))?;
        Some((format!("{}:{}", path::file_name(cx.sources.name(file)), process.name), place))
    }
}
