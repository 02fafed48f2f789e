//! Which nodes form a cluster, and what belongs to it.

mod assign;
mod grouping;
mod members;
mod migrations;
mod scopes;
mod side_by_side;
mod strays;
mod view;

use crate::select::Selected;
use crate::shared::commands::ScriptFile;
use crate::shared::prelude::*;
use model::Clusters;
use model::inferred::Inferred;

/// Groups the nodes into clusters, and gives each cluster its clients, topics and the format commands of `scripts`.
pub(crate) fn clusters(
    reader: &Reader<'_>,
    model: &mut Model,
    scripts: &[ScriptFile],
    selected: &Selected,
) -> Clusters {
    let root_name = path::file_name(reader.names.root);
    let root_name = if matches!(root_name, "" | "." | "..") { "cluster" } else { root_name };
    let (mut clusters, assumptions) =
        grouping::group(model, &reader.sources, &reader.options, selected, root_name);
    Inferred::of_mut(model).assumptions = assumptions;
    assign::assign(reader, model, &mut clusters, scripts);
    clusters
}
