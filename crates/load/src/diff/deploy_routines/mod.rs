//! Finds the routines that deploy each node, and the commands in them that delete its data.
//!
//! 1. `catalog` lists the routines of all scripts, units, task runners and pipelines.
//! 2. `commands` reduces each routine to the steps that start, stop or delete something.
//! 3. `sequence` inserts the steps of the routines that it calls.
//! 4. `deploys` and `removals` decide which of these steps delete the data of a node, and `deployments` whether that matters.
//!
//! This phase only runs if two revisions are compared. It only records what it can follow; `node_inputs/unfollowed` asks for a
//! review of all other edits.

mod blocks;
mod branches;
mod calls;
mod catalog;
mod claims;
mod commands;
mod compose;
mod context;
mod deployments;
mod deploys;
mod docker;
mod docker_arguments;
mod effects;
mod expand;
mod folders;
mod guards;
mod host_path;
mod jenkinsfile;
mod job_order;
mod node_steps;
mod nodes;
mod playbooks;
mod questions;
mod removals;
mod sequence;
mod services;
mod step;
mod task_files;
mod topics;
mod variables;

use crate::shared::prelude::*;
use crate::shared::shell::resolved::variables::VariableResolver;
use blocks::CallsInBlocks;
use catalog::RoutineCatalog;
use context::DeployContext;
use kraftlint_model::scripts::deploy_routines::DeployRoutine;
use kraftlint_reading::budget::{Budget, over_limit_gap};
use node_steps::NodeSteps;
use nodes::NodeIndex;
use sequence::StepSequences;

/// Records in each node the routines that deploy it, and the containers that delete its messages.
///
/// If the budget runs out, no routines are recorded, and the log notes that the analysis is incomplete.
///
/// `projects_on_hosts` maps the span of a Compose command's verb to the first files of the projects that it runs on a host.
pub(crate) fn add(
    reader: &mut Reader<'_>,
    model: &mut Model,
    candidates: &[(Candidate, FileId)],
    projects_on_hosts: &HashMap<Span, Vec<FileId>>,
) {
    let Some(first_node_file) = model.nodes.first().map(|node| node.anchor.file) else { return };
    let catalog = RoutineCatalog::read(reader, model, candidates);
    model.routines = catalog.routines().map(|(_, routine)| routine.key(&reader.sources)).collect();
    let mut deploys = services::deploys_that_delete_messages(&reader.sources, model);

    let budget = Budget::default();
    let search_result = budget.run_part(|| {
        let variable_resolver = VariableResolver::new(reader.files, &reader.sources, &reader.full_of_nuls);
        let nodes = NodeIndex::new(&reader.sources, model, projects_on_hosts, &budget);
        let calls_in_blocks = CallsInBlocks::new(reader);
        find_deploys(&DeployContext {
            reader,
            model,
            catalog: &catalog,
            nodes,
            calls_in_blocks,
            has_lost_routine: deployments::has_lost_routine(reader, model),
            variable_resolver,
            budget: &budget,
        })
    });
    match search_result {
        Ok((routine_deploys, _)) => deploys.extend(routine_deploys),
        Err(limit) => {
            let message = "not all commands that deploy Kafka were analysed";
            reader.log.left_out.push(over_limit_gap(limit, Span::new(first_node_file, 0..0), message));
        }
    }

    model.update_nodes(deploys, |node, deploy| node.deploy_effects.deploys.push(deploy));
}

/// Returns a deploy for each pair of a routine in the catalog and a node that it deploys. Resets are skipped.
fn find_deploys(cx: &DeployContext<'_>) -> Vec<(NodeRef, DeployRoutine)> {
    let mut sequences = StepSequences::new(cx);
    let mut deploys = Vec::new();
    for (routine_ref, routine) in cx.catalog.routines() {
        // The commands of a reset still count for a deploy that calls it.
        if routine.is_reset() {
            continue;
        }

        let steps = sequences.deploy_steps(routine_ref);
        let deployed_nodes = distinct(steps.iter().flat_map(|step| step.deployed_nodes()).copied());
        for node in deployed_nodes.into_iter().filter_map(|node| cx.model.node(node)) {
            if !cx.budget.spend_steps(steps.len()) {
                return Vec::new();
            }
            if let Some(deploy) = deploys::summarise_deploy(&NodeSteps { cx, node, steps: &steps }, routine) {
                deploys.push((node.node_ref, deploy));
            }
        }
    }
    deploys
}
