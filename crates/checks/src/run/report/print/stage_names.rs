//! The names by which a baseline knows the stages of a finding. They do not depend on the PATH.

use std::collections::BTreeSet;

use crate::base::diagnostic::{PLAIN_START, is_plain_start};
use crate::base::platform::containers::project_with_overlays;
use crate::base::prelude::*;
use crate::run::variants::stages::stage_of;
use model::Variant;
use model::stage::Stage;
use reading::compose::Basis;

/// The names under which a baseline stores the stages or variants of a finding. `None` if its platform has none.
pub(super) fn stage_names(
    cx: &Context<'_>,
    finding: &Finding,
    variants: &[&Variant],
) -> Option<BTreeSet<String>> {
    if !variants.is_empty() {
        return Some(variants.iter().map(|variant| way_to(cx, variant, finding)).collect());
    }
    if let Some(stage) = stage_of(cx, finding) {
        return Some(BTreeSet::from([stored_name(stage).to_owned()]));
    }
    let node = cx.model.node(*finding.nodes.first()?)?;
    project_with_overlays(cx.model, node.process).map(|_| BTreeSet::new())
}

/// Whether the stage is a plain `docker compose up` that a script or the user runs.
pub(super) fn is_proven_plain_start(stage: &Stage) -> bool {
    is_plain_start(stored_name(stage)) && stage.basis <= Basis::Command
}

fn stored_name(stage: &Stage) -> &str {
    if stage.name.is_empty() { PLAIN_START } else { &stage.name }
}

/// The path from the file of a finding to the file of a variant.
fn way_to(cx: &Context<'_>, variant: &Variant, finding: &Finding) -> String {
    let whole = |file| path::join(&cx.settings.path_base.working_directory, cx.sources.name(file));
    let home = finding.fingerprint_file.unwrap_or(cx.sources.origin(finding.primary.span).file);
    path::relative(&whole(variant.file), path::parent(&whole(home)))
}
