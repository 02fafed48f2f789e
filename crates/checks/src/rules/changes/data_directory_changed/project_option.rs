//! KL952: a deploy command gives Compose another project name, so the node gets new, empty volumes.
//!
//! The `options` module compares commands whose options are fully known. This module covers the rest: a name with an
//! unknown variable, as in `-p kafka-$STAGE`, and commands in shell functions, Jenkinsfiles and task runners.

use crate::base::changes::view::NodePair;
use crate::base::prelude::*;
use crate::rules::changes::advice::SEE_HOW_TO_MOVE_DATA;
use crate::rules::changes::undo::accept_if_new_place_has;
use kraftlint_model::scripts::deploy_routines::{NodeStartCommand, ProjectArgument};
use kraftlint_model::storage::disks::Disk;

/// The name of a Compose project, and the unknown variables in it. A variable is assumed to keep its value.
#[derive(PartialEq, Eq, Hash)]
struct ProjectName<'m> {
    text: &'m str,
    variables: &'m [String],
}

/// Returns a finding at the first start command that changes its project name, unless another command still starts the
/// project under the old name.
pub(super) fn check_node(cx: &OneChange<'_>, NodePair { old, new }: NodePair<'_>) -> Option<Finding> {
    let before = &cx.before.model;
    let volume_key = volume_of_project(before, old)?;
    volume_of_project(cx.model, new)?;

    let deploys = &new.deploy_effects.deploys;
    let all_starts = deploys.iter().flat_map(|deploy| &deploy.starts);
    let still_started: HashSet<ProjectName<'_>> =
        all_starts.filter_map(|start| started_project(cx.model, new, start)).collect();
    let old_starts_by_routine: HashMap<&str, &[NodeStartCommand]> = old
        .deploy_effects
        .deploys
        .iter()
        .map(|old_deploy| (old_deploy.routine.as_str(), old_deploy.starts.as_slice()))
        .collect();

    for deploy in deploys.iter().filter(|deploy| deploy.is_deployment) {
        let Some(old_starts) = old_starts_by_routine.get(deploy.routine.as_str()) else { continue };
        // Commands are paired by position, which is only reliable if none was added or removed.
        if old_starts.len() != deploy.starts.len() {
            continue;
        }
        for (old_start, new_start) in old_starts.iter().zip(&deploy.starts) {
            if let (Some(from), Some(to)) =
                (started_project(before, old, old_start), started_project(cx.model, new, new_start))
                && old_start.project != new_start.project
                && from.variables == to.variables
                && !still_started.contains(&from)
            {
                return Some(finding(new, new_start.place, from.text, to.text, volume_key));
            }
        }
    }
    None
}

/// Returns the key of a data volume that Compose prefixes with the project name, or `None` if the node has none.
fn volume_of_project<'m>(model: &'m Model, node: &'m Node) -> Option<&'m str> {
    let project = model.deployment_of(node.process)?;
    model.data_dirs(node).into_iter().find_map(|dir| {
        let (Disk::Volume(_), MountSource::Volume(key)) = (&dir.disk, &dir.mount?.source) else {
            return None;
        };
        key.known_str().filter(|_| project.volume(key).is_some_and(|volume| volume.fixed_name.is_none()))
    })
}

/// Returns the name of the project that the command starts, or `None` if it is unknown or only a guess.
fn started_project<'m>(
    model: &'m Model,
    node: &Node,
    start: &'m NodeStartCommand,
) -> Option<ProjectName<'m>> {
    match start.project.as_ref()? {
        ProjectArgument::Named { name, variables } => Some(ProjectName { text: name, variables }),
        ProjectArgument::Default => {
            let project = model.project_name(node).filter(|project| !project.is_guess())?;
            Some(ProjectName { text: project.name.as_deref()?, variables: &[] })
        }
    }
}

fn finding(node: &Node, place: Span, from: &str, to: &str, key: &str) -> Finding {
    let message = format!(
        "with this project name, the data directory of {node} changes from the volume {from}_{key} to the volume {to}_{key}"
    );
    Finding::new(Code::KL952, place, message)
        .label(format!("started the project {from} before"))
        .help("Nothing moves the files, so the nodes start without their data.")
        .advise(accept_if_new_place_has("data"))
        .advise(format!("Otherwise, to keep the old disks, keep the project name {from}."))
        .advise(SEE_HOW_TO_MOVE_DATA)
        .node(node)
        .key("log.dirs")
}
