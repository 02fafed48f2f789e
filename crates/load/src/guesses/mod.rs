//! Says what loading has assumed, with one file for each kind of guess. `group` adds its own, about who belongs to a cluster.

mod addresses;
mod brokers;
mod commands;
mod placement;
mod projects;
mod settings;
mod values;

use crate::shared::prelude::*;
use crate::shared::search::Search;
use model::Clusters;
use model::guess::Guesses;
use model::inferred::Inferred;

/// Each finder adds the guesses of its kind.
const FINDERS: &[fn(&Search<'_>, &Clusters, &mut Guesses)] = &[
    values::find,
    commands::find,
    projects::find,
    addresses::find,
    settings::find,
    brokers::find,
    placement::find,
];

pub(crate) fn add(reader: &Reader<'_>, model: &mut Model, clusters: &Clusters) {
    let mut guesses = std::mem::take(&mut Inferred::of_mut(model).guesses);
    let search = Search::new(reader, model);
    for finder in FINDERS {
        finder(&search, clusters, &mut guesses);
    }
    Inferred::of_mut(model).guesses = guesses;
}
