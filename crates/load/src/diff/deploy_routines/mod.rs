//! Finds the routines that deploy each node, and the commands in them that delete its data.
//!
//! 1. `catalog` lists the routines of all scripts, units, task runners and pipelines.
//! 2. `commands` reduces each routine to the steps that start, stop or delete something.
//! 3. `sequence` inserts the steps of the routines that it calls.
//! 4. `removals` decides which of these steps delete the data of a node that is then started.
//!
//! This phase only runs if two revisions are compared. It only records what it can follow; `node_inputs/unfollowed` asks for a
//! review of all other edits.

mod branches;
mod calls;
mod catalog;
mod commands;
mod context;
mod docker;
mod expand;
mod folders;
mod host_path;
mod jenkinsfile;
mod job_order;
mod nodes;
mod removals;
mod sequence;
mod services;
mod step;
mod task_files;
mod topics;
mod trials;
mod variables;

use crate::shared::prelude::*;
use crate::shared::shell::resolved::variables::VariableResolver;
use crate::shared::shell::routines::RoutinePurpose;
use branches::CallsInBlocks;
use catalog::RoutineCatalog;
use context::DeployContext;
use kraftlint_model::scripts::deploy_routines::DeployRoutine;
use kraftlint_reading::budget::{Budget, beyond};
use nodes::NodeIndex;
use removals::NodeSteps;
use sequence::StepSequences;

/// Gives each node its deploys. `on_hosts` has, by its verb, the first files of the projects that a call of Compose runs on a host.
pub(crate) fn add(
    reader: &mut Reader<'_>,
    model: &mut Model,
    candidates: &[(Candidate, FileId)],
    on_hosts: &HashMap<Span, Vec<FileId>>,
) {
    let Some(any_file) = model.nodes.first().map(|node| node.anchor.file) else { return };
    let catalog = RoutineCatalog::read(reader, model, candidates);

    let (budget, mut found) = (Budget::default(), services::deleting_topics(&reader.sources, model));
    let search = budget.part(|| {
        let loader = VariableResolver::new(reader.files, &reader.sources, &reader.full_of_nuls);
        let nodes = NodeIndex::new(&reader.sources, model, on_hosts, &budget);
        let in_blocks = CallsInBlocks::new(reader);
        of_routines(&DeployContext {
            reader,
            model,
            catalog: &catalog,
            nodes,
            in_blocks,
            loader,
            budget: &budget,
        })
    });
    match search {
        Ok((deploys, _)) => found.extend(deploys),
        Err(limit) => {
            let what = "not all commands that deploy Kafka were analysed";
            reader.log.left_out.push(beyond(limit, Span::new(any_file, 0..0), what));
        }
    }
    model.update_nodes(found, |node, deploy| node.handling.deploys.push(deploy));
}

fn of_routines(cx: &DeployContext<'_>) -> Vec<(NodeRef, DeployRoutine)> {
    let (mut sequences, mut found) = (StepSequences::new(cx), Vec::new());
    for (at, routine) in cx.catalog.routines().enumerate() {
        // Whoever runs a reset wants the data gone. Its commands still count for a deploy that calls it.
        if routine.purpose == RoutinePurpose::Reset {
            continue;
        }
        let steps = sequences.of(at);
        let deployed = distinct(steps.iter().flat_map(|step| step.deployed_nodes()).copied());
        for node in deployed.into_iter().filter_map(|node| cx.model.node(node)) {
            if !cx.budget.spend(steps.len()) {
                return Vec::new();
            }
            found.extend(
                NodeSteps { cx, node, steps: &steps }.deploy(routine).map(|deploy| (node.at, deploy)),
            );
        }
    }
    found
}
