//! Which nodes form a cluster, and what belongs to it.

mod assign;
mod grouping;
mod members;
mod migrations;
mod scopes;
mod strays;
mod view;

use crate::shared::commands::ScriptFile;
use crate::shared::prelude::*;
use model::Clusters;

/// Groups the nodes into clusters, and gives each cluster its clients, topics and the format commands of `scripts`.
pub(crate) fn clusters(reader: &Reader<'_>, model: &mut Model, scripts: &[ScriptFile]) -> Clusters {
    let root_name = path::file_name(reader.names.root);
    let root_name = if matches!(root_name, "" | "." | "..") { "cluster" } else { root_name };
    let mut clusters = grouping::group(model, &reader.sources, &reader.options, root_name);
    assign::assign(model, &mut clusters, reader.files, &reader.sources, scripts);
    clusters
}
