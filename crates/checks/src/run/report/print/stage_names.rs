//! The names by which a baseline knows the stages of a finding. They do not depend on the PATH.

use std::collections::BTreeSet;

use crate::base::diagnostic::{AddedStages, PLAIN_START, is_plain_start};
use crate::base::platform::containers::project_with_overlays;
use crate::base::prelude::*;
use crate::run::report::variants::stages::stage_of;
use kraftlint_model::compose::stage::{Stage, StageKind};
use kraftlint_model::{DeploymentRef, Variant};
use kraftlint_reading::by_name;
use kraftlint_reading::compose::StartEvidence;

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
    is_plain_start(stored_name(stage)) && stage.evidence <= StartEvidence::Command
}

/// The projects with a stage that older baselines do not cover, each by its first stage.
pub(super) struct ProjectsWithAddedStages(HashSet<DeploymentRef>);

impl ProjectsWithAddedStages {
    pub(super) fn new(cx: &Context<'_>) -> ProjectsWithAddedStages {
        let added = cx.model.compose.stages.by_project.values().filter(|stage| is_added(cx, stage));
        ProjectsWithAddedStages(added.map(|stage| stage.first_project).collect())
    }

    pub(super) fn for_finding_in(&self, cx: &Context<'_>, stage: &Stage) -> AddedStages {
        let has_assumed = stage.kind != StageKind::Ordinary;
        AddedStages {
            names: BTreeSet::from_iter(is_added(cx, stage).then(|| stored_name(stage).to_owned())),
            is_in_assumed: stage.kind == StageKind::Assumed,
            has_any: has_assumed || self.0.contains(&stage.first_project),
            has_assumed,
        }
    }
}

/// Older baselines cover neither an assumed stage, nor one whose overlay is in a sibling folder and in no command.
fn is_added(cx: &Context<'_>, stage: &Stage) -> bool {
    stage.kind == StageKind::Assumed || stage.evidence.is_guess() && has_overlay_in_sibling_folder(cx, stage)
}

fn has_overlay_in_sibling_folder(cx: &Context<'_>, stage: &Stage) -> bool {
    let Some((overlay, base)) = stage.distinguishing_file.zip(cx.model.deployments.get(stage.first_project))
    else {
        return false;
    };
    let folder = path::parent(cx.sources.name(overlay));
    !path::is_below(folder, &base.folder) && !path::is_below(&base.folder, folder)
}

/// The nodes that only repeat a fault of the base with an overlay for development or tests. Hosts with env files have no stages, so one
/// finding has the nodes with and without that overlay.
pub(super) fn repeats_on_hosts(cx: &Context<'_>, finding: &Finding) -> Vec<NodeRef> {
    let has_trial_overlay = |at: &NodeRef| {
        let node = cx.model.node(*at).filter(|node| node.host.is_some());
        let Some(project) = node.and_then(|node| project_with_overlays(cx.model, node.process)) else {
            return false;
        };
        let mut overlays = project.files.iter().skip(1).map(|file| cx.sources.name(*file));
        overlays.any(|name| by_name::is_for_non_production(&path::relative(name, &project.folder)))
    };
    let (repeats, others): (Vec<NodeRef>, Vec<NodeRef>) =
        finding.nodes.iter().copied().partition(has_trial_overlay);
    if others.is_empty() { Vec::new() } else { repeats }
}

fn stored_name(stage: &Stage) -> &str {
    if stage.name.is_empty() { PLAIN_START } else { &stage.name }
}

/// The path from the file of a finding to the file of a variant.
fn way_to(cx: &Context<'_>, variant: &Variant, finding: &Finding) -> String {
    let whole = |file| path::join(&cx.settings.path_base.working_directory, cx.sources.name(file));
    let home = finding.identity.fingerprint_file.unwrap_or(cx.sources.origin(finding.primary.span).file);
    path::relative(&whole(variant.file), path::parent(&whole(home)))
}
