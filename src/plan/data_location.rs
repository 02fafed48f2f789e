//! Asks for a review if unknown variables decide whether a node keeps its data directory.

use super::node_differences::NodeDifferences;
use kraftlint_model::storage::disks::DataDir;

pub(super) fn compare(pair: &mut NodeDifferences<'_, '_>) {
    let [old_dirs, new_dirs] = [pair.old, pair.new].map(|side| side.model().data_dirs(side.node));
    for was in old_dirs.iter().filter(|dir| dir.may_be_persistent()) {
        if new_dirs.iter().any(|is| was.holds_same_files(is) == Some(true)) {
            continue;
        }
        let is_open = |is: &&DataDir<'_>| {
            was.holds_same_files(is).is_none() && (was.has_unknown_part() || is.has_unknown_part())
        };
        if let Some(is) = new_dirs.iter().find(is_open) {
            pair.doubts.insert(doubt(was, is).to_owned());
        }
    }
}

fn doubt(was: &DataDir<'_>, is: &DataDir<'_>) -> &'static str {
    if was.references == is.references {
        return "the data directory depends on the folder in which Compose runs (${PWD}); if that folder differs, a \
                node starts without its data";
    }
    "the location of the data depends on other variables than before, and their values are not in the files; check \
     that it is still the same place, or a node starts without its data"
}
