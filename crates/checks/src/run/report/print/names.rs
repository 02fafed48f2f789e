//! Whom a message names: one node, several, or their workload.

use crate::base::prelude::*;
use crate::run::report::merge::{MergedFindings, numbered_node};
use kraftlint_model::mention::{Mention, names_in, renamed, unmarked};

/// The message for the finding's own node.
pub(super) fn message(finding: &Finding) -> String {
    let message = finding.message.print();
    let Some(releases) = finding.assessment.only_in else { return message.to_owned() };
    format!(
        "{message} (this fails on Kafka {}; if you run another release, pass --kafka-version)",
        releases.describe()
    )
}

/// The message for `node` and its copies. If each pod has it in the same words, it speaks of the workload, and so
/// do the labels.
pub(super) fn for_all_copies(model: &Model, fault: &mut MergedFindings, node: &Node) -> String {
    let own = message(&fault.first);
    let copies = fault.copies.iter().filter_map(|copy| Some((numbered_node(model, copy)?, message(copy))));
    let copies = Vec::from_iter(copies);

    let general = |text: &str| {
        renamed(text, |one| match as_workload(model, one, node) {
            // The only pod keeps its id.
            workload if copies.is_empty() => Mention { id: one.id, ..workload },
            workload => workload,
        })
    };
    let for_all = general(&own);
    let reads_the_same = copies
        .iter()
        .all(|(copy, message)| unmarked(&for_workload(model, message, copy)) == unmarked(&for_all));
    if reads_the_same && is_whole_workload(model, node, copies.len() + 1) {
        let finding = &mut fault.first;
        for label in [&mut finding.primary].into_iter().chain(&mut finding.related) {
            label.message = general(&label.message).into();
        }
        for fix in &mut finding.fixes {
            fix.message = general(&fix.message);
        }
        return for_all;
    }

    let named: HashSet<&str> = names_in(&own).collect();
    let unnamed = copies.iter().map(|(copy, _)| copy).filter(|copy| !named.contains(copy.name.as_str()));
    let unnamed = Vec::from_iter(unnamed);
    if unnamed.is_empty() || copies.iter().all(|(_, message)| unmarked(message) == unmarked(&own)) {
        return own;
    }
    format!("{own}; the same applies to {}", join_nodes(unnamed))
}

fn is_whole_workload(model: &Model, node: &Node, pods: usize) -> bool {
    if node.operator_member.is_some() {
        return pods > 1;
    }
    // The name of a host says more than that of its template.
    node.host.is_none() && model.replicas(node) == u32::try_from(pods).ok()
}

/// `text` with the workload of `node` in place of its name and id.
pub(super) fn for_workload(model: &Model, text: &str, node: &Node) -> String {
    renamed(text, |one| as_workload(model, one, node))
}

fn as_workload<'t>(model: &Model, one: Mention<'t>, node: &'t Node) -> Mention<'t> {
    if one.name == node.name { Mention { name: model.workload_name(node), id: "" } } else { one }
}
