//! The names by which a baseline knows the stages of a finding. They do not depend on the PATH.

use std::collections::BTreeSet;

use crate::base::diagnostic::PLAIN_START;
use crate::base::platform::containers::project_with_overlays;
use crate::base::prelude::*;
use crate::run::variants::stages::stage_of;
use model::Variant;

/// See `HelpLayout::stages`.
pub(super) fn stage_names(
    cx: &Context<'_>,
    finding: &Finding,
    variants: &[&Variant],
) -> Option<BTreeSet<String>> {
    if !variants.is_empty() {
        return Some(variants.iter().map(|variant| way_to(cx, variant, finding)).collect());
    }
    if let Some(stage) = stage_of(cx, finding) {
        let name = if stage.name.is_empty() { PLAIN_START } else { &stage.name };
        return Some(BTreeSet::from([name.to_owned()]));
    }
    let node = cx.model.node(*finding.nodes.first()?)?;
    project_with_overlays(cx.model, node.process).map(|_| BTreeSet::new())
}

/// The path from the file of a finding to the file of a variant.
fn way_to(cx: &Context<'_>, variant: &Variant, finding: &Finding) -> String {
    let whole = |file| path::join(&cx.settings.path_base.working_directory, cx.sources.name(file));
    let home = finding.fingerprint_file.unwrap_or(cx.sources.origin(finding.primary.span).file);
    path::relative(&whole(variant.file), path::parent(&whole(home)))
}
