//! Whether advice can single out one node.

use crate::base::prelude::*;
use crate::base::wording::config_form::ConfigForm;

/// Can it be changed and stopped by itself? The pods of a workload or an operator only do that together.
pub(crate) fn stands_alone(model: &Model, node: &Node) -> bool {
    node.operator_member.is_none() && model.siblings(node).len() == 1
}

/// Does a command of Docker stop and start it?
pub(crate) fn is_container(model: &Model, node: &Node) -> bool {
    node.process.is_some() && !model.is_pod(node)
}

/// Returns `true` for a service of a CI job, which starts without any data in each run.
pub(crate) fn is_new_in_each_run(model: &Model, node: &Node) -> bool {
    ConfigForm::in_revision(model, node) == ConfigForm::Workflow
}
