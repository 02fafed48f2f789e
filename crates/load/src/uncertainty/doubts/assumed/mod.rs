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
    commands::find(collector.search, collector.budget, &mut collector.doubts);
    for find in
        [projects::find, addresses::find, settings::find, brokers::find, placement::find, provisional::find]
    {
        find(collector.search, collector.clusters, &mut collector.doubts);
    }
}
