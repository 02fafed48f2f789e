//! Which nodes form a cluster, and what belongs to it.

pub(crate) mod assign;
mod copied_list;
mod founding_formats;
pub(crate) mod grouping;
mod members;
mod migrations;
mod misspelt;
mod scopes;
mod series;
mod side_by_side;
mod strays;
mod view;

use crate::select::Selected;
use crate::shared::commands::ScriptFile;
use crate::shared::prelude::*;
use model::Clusters;
use model::doubts::{About, Doubt, Target};
use model::inferred::Inferred;

const SIDE_BY_SIDE: &str = "This assumes that the nodes are one cluster, because they are side by side. If they are not, \
    give each cluster a [[cluster]] in kraftlint.toml.";

/// Groups the nodes into clusters, and gives each cluster its clients, topics and the format commands of `scripts`.
pub(crate) fn clusters(
    reader: &Reader<'_>,
    model: &mut Model,
    scripts: &[ScriptFile],
    selected: &Selected,
) -> Clusters {
    let (mut clusters, side_by_side) =
        grouping::group(model, &reader.sources, &reader.options, scripts, selected, reader.names.of_root());
    assume_copies_run(&reader.sources, model, selected);
    let guess = Doubt::assumed(About::OneCluster, SIDE_BY_SIDE);
    Inferred::of_mut(model).doubts.add(guess, side_by_side.into_iter().map(Target::Node));

    assign::assign(reader, model, &mut clusters, scripts);
    clusters
}

fn assume_copies_run(sources: &Sources, model: &mut Model, selected: &Selected) {
    let copies = model.nodes.iter().filter(|node| selected.assumed.contains(&node.anchor.file));
    for (node, file) in Vec::from_iter(copies.map(|node| (node.at, node.anchor.file))) {
        let text = format!(
            "This assumes that {} is for a node of its own. If it is only a backup, leave it out with --exclude.",
            path::file_name(sources.name(file))
        );
        let inferred = Inferred::of_mut(model);
        inferred.doubts.add(Doubt::assumed(About::OneCluster, text), [Target::Node(node)]);
        inferred.copies.insert(node);
    }
}
