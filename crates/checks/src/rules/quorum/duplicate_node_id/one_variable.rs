//! Services that take their ids from one variable, whose value is unknown.

use super::finding::WHY;
use crate::base::lookups::one_start::is_one_start;
use crate::base::prelude::*;

/// One finding for each variable that gives several nodes their id.
pub(super) fn report_shared_variables(cx: &OneCluster<'_>) -> Vec<Finding> {
    let mut by_variable = Groups::default();
    for node in cx.members() {
        let Some(setting) = node.id_setting().filter(|id| id.value.slice().is_all_hole()) else { continue };
        if let Some(variable) = cx.model.compose.unknown_variables.get(&setting.value.span()) {
            by_variable.add(variable, (node, setting));
        }
    }

    let shared = by_variable.into_iter().filter(|(_, users)| users.len() > 1 && is_one_start(cx));
    shared.filter_map(|(variable, users)| finding(&variable.name, &users)).collect()
}

fn finding(variable: &str, users: &[(&Node, &Setting)]) -> Option<Finding> {
    let ((last, setting), others) = users.split_last()?;
    let names = join_nodes(users.iter().map(|(node, _)| *node));
    let message = format!("{names} take their node id from the same variable, {variable}");

    let mut finding = Finding::at(Code::KL101, setting.place(), message)
        // Someone may start the services one by one, each with another value.
        .severity(Severity::Warning)
        .key(setting.key())
        .label(format!("the id of {last}"))
        .help(WHY)
        .advise("Compose gives all services the same value, so set a different id for each node here.")
        .node(last);
    for (node, setting) in others {
        finding = finding.related(setting.value.span(), format!("the id of {node}")).node(node);
    }
    Some(finding)
}
