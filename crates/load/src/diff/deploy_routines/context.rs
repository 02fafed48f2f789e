//! The context that is passed through the search for the routines that deploy a node.

use super::blocks::CallsInBlocks;
use super::catalog::RoutineCatalog;
use super::nodes::NodeIndex;
use crate::shared::prelude::*;
use crate::shared::shell::resolved::variables::VariableResolver;
use kraftlint_reading::budget::Budget;

/// The model, the indexes and the budget that all parts of the search share.
pub(super) struct DeployContext<'c> {
    pub(super) reader: &'c Reader<'c>,
    pub(super) model: &'c Model,
    pub(super) catalog: &'c RoutineCatalog,
    pub(super) nodes: NodeIndex<'c>,
    pub(super) calls_in_blocks: CallsInBlocks<'c>,
    /// Whether a routine that started a node in the earlier revision is gone, so that a new one may be its successor.
    pub(super) has_lost_routine: bool,
    pub(super) variable_resolver: VariableResolver<'c>,
    /// Limits the work of the whole search. If it runs out, the search has no result.
    pub(super) budget: &'c Budget,
}
