//! What loading has assumed where the files leave it open.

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

pub(super) fn find(notes: &mut DoubtCollector<'_>) {
    values::find(notes);
    commands::find(notes.search, notes.budget, &mut notes.doubts);
    for find in
        [projects::find, addresses::find, settings::find, brokers::find, placement::find, provisional::find]
    {
        find(notes.search, notes.clusters, &mut notes.doubts);
    }
}
