//! KL952: a deploy gives Compose another project name, in a command with which the project is not read again.
//!
//! `options` compares the disks of the commands whose options are fully known. This covers a name with an unknown variable, which has
//! the same value in both revisions, and the commands in shell functions, Jenkinsfiles and task runners.

use crate::base::changes::view::NodePair;
use crate::base::prelude::*;
use crate::rules::changes::advice::TO_MOVE;
use crate::rules::changes::undo::accept_if_new_place_has;
use kraftlint_model::scripts::deploy_routines::{NodeStartCommand, ProjectArgument};
use kraftlint_model::storage::disks::Disk;

/// The name of a project, and the unknown variables in it.
#[derive(PartialEq, Eq, Hash)]
struct Name<'m> {
    text: &'m str,
    variables: &'m [String],
}

pub(super) fn judge(cx: &OneChange<'_>, NodePair { old, new }: NodePair<'_>) -> Option<Finding> {
    let before = &cx.before.model;
    let key = volume_of_project(before, old)?;
    volume_of_project(cx.model, new)?;

    let deploys = &new.deploy_effects.deploys;
    let all_starts = deploys.iter().flat_map(|deploy| &deploy.starts);
    let still_started: HashSet<Name<'_>> =
        all_starts.filter_map(|start| name(cx.model, new, start)).collect();
    let earlier: HashMap<&str, &[NodeStartCommand]> =
        old.deploy_effects.deploys.iter().map(|one| (one.routine.as_str(), one.starts.as_slice())).collect();

    for deploy in deploys.iter().filter(|deploy| !deploy.is_trial) {
        let old_starts =
            earlier.get(deploy.routine.as_str()).filter(|starts| starts.len() == deploy.starts.len());
        for (was, is) in old_starts.into_iter().flat_map(|starts| starts.iter()).zip(&deploy.starts) {
            if let (Some(from), Some(to)) = (name(before, old, was), name(cx.model, new, is))
                && was.project != is.project
                && from.variables == to.variables
                && !still_started.contains(&from)
            {
                return Some(finding(new, is.place, from.text, to.text, key));
            }
        }
    }
    None
}

/// The key of a data volume whose name begins with that of the project.
fn volume_of_project<'m>(model: &'m Model, node: &'m Node) -> Option<&'m str> {
    let project = model.deployment_of(node.process)?;
    model.data_dirs(node).into_iter().find_map(|dir| {
        let (Disk::Volume(_), MountSource::Volume(key)) = (&dir.disk, &dir.mount?.source) else {
            return None;
        };
        key.known_str().filter(|_| project.volume(key).is_some_and(|volume| volume.fixed_name.is_none()))
    })
}

fn name<'m>(model: &'m Model, node: &Node, start: &'m NodeStartCommand) -> Option<Name<'m>> {
    match start.project.as_ref()? {
        ProjectArgument::Named { name, variables } => Some(Name { text: name, variables }),
        ProjectArgument::Default => {
            let project = model.project_name(node).filter(|project| !project.is_guess())?;
            Some(Name { text: project.name.as_deref()?, variables: &[] })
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
        .advise(TO_MOVE)
        .node(node)
        .key("log.dirs")
}
