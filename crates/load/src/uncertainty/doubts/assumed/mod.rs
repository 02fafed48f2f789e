//! Records the assumptions that loading has made where the files allow several interpretations.

mod addresses;
mod brokers;
mod commands;
mod placement;
mod projects;
mod provisional;
mod settings;
mod start_variables;
mod values;

use super::collector::DoubtCollector;

pub(super) fn find(collector: &mut DoubtCollector<'_>) {
    values::find(collector);

    let DoubtCollector { search, clusters, budget, .. } = *collector;
    let doubts = &mut collector.doubts;
    commands::find(search, budget, doubts);
    projects::find(search, doubts);
    addresses::find(search, clusters, doubts);
    settings::find(search, clusters, doubts);
    brokers::find(search, clusters, doubts);
    placement::find(search, doubts);
    provisional::find(search, doubts);
}
