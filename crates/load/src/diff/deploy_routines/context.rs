//! What all parts of the search for deploys share.

use super::branches::CallsInBlocks;
use super::catalog::RoutineCatalog;
use super::nodes::NodeIndex;
use crate::shared::prelude::*;
use crate::shared::shell::resolved::variables::VariableResolver;
use kraftlint_reading::budget::Budget;

pub(super) struct DeployContext<'c> {
    pub(super) reader: &'c Reader<'c>,
    pub(super) model: &'c Model,
    pub(super) catalog: &'c RoutineCatalog,
    pub(super) nodes: NodeIndex<'c>,
    pub(super) in_blocks: CallsInBlocks<'c>,
    pub(super) loader: VariableResolver<'c>,
    pub(super) budget: &'c Budget,
}
