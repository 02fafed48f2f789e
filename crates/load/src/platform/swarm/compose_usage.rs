//! Decides whether a project is started with Compose, possibly in addition to being deployed as a stack.

use crate::shared::prelude::*;
use kraftlint_model::DeploymentRef;
use kraftlint_reading::compose::{ComposeStart, CreatedContainers, StartEvidence};

/// Returns `true` if a command, a guide or a `.env` shows that `project` is started with Compose.
pub(super) fn is_started_with_compose(model: &Model, project: DeploymentRef) -> bool {
    compose_starts(model, project)
        .any(|start| start.evidence.is_proved() && start.evidence != StartEvidence::User)
}

/// Returns `true` if a guide or a `.env` shows that `project` is started with Compose.
pub(super) fn is_described_with_compose(model: &Model, project: DeploymentRef) -> bool {
    compose_starts(model, project)
        .any(|start| matches!(start.evidence, StartEvidence::Described | StartEvidence::Dotenv))
}

/// Returns the starts of `project` that create containers with Compose.
fn compose_starts(model: &Model, project: DeploymentRef) -> impl Iterator<Item = &ComposeStart> {
    let starts = model.compose.stages.starts.get(&project).into_iter().flat_map(|starts| &starts.all);
    starts.filter(|start| !start.is_stack_deploy && start.created_containers != CreatedContainers::Nothing)
}
