//! Recognises excerpts: a few lines of a server's settings in a file such as `notes.txt`.
//!
//! An excerpt is not a whole node, so no setting is reported as missing from it.

use super::servers::{FileVerdict, ServerFile, ServerFiles};
use crate::shared::prelude::*;
use crate::shared::properties::same_node;

/// The keys that a complete file for a KRaft node nearly always has.
const EXPECTED_KEYS: [&str; 3] = ["listeners", "controller.listener.names", "log.dirs"];

/// Marks each excerpt as such, or sets it aside if the file that it was taken from is nearby.
pub(super) fn assign_verdicts(servers: &mut ServerFiles) {
    servers.assign_verdicts(|servers, file| is_excerpt(file).then(|| excerpt_verdict(servers, file)));
}

/// Returns `true` for an incomplete file of a KRaft node that has no verdict yet, no known use and no name of a configuration file.
///
/// A file is incomplete if it lacks two of the [`EXPECTED_KEYS`], or one of them and the list of controllers.
fn is_excerpt(file: &ServerFile) -> bool {
    let is_undecided =
        matches!(file.verdict, FileVerdict::Runs) && !file.is_compose && !file.is_known_to_run();
    let missing_keys = EXPECTED_KEYS.iter().filter(|key| file.node.settings.get(key).is_none());
    let is_incomplete = match missing_keys.count() {
        0 => false,
        1 => file.node.quorum_list().is_none(),
        _ => true,
    };
    is_undecided && !is_named_like_config_file(&file.path) && file.node.is_kraft() && is_incomplete
}

/// Returns `true` for `server.properties.2` and `kafka.conf`, but not for `notes.txt`.
fn is_named_like_config_file(file: &str) -> bool {
    let name = path::file_name(file).to_ascii_lowercase();
    name.contains(".properties")
        || (by_name::has_generic_extension(&name) && by_name::extension(&name) != "txt")
}

/// Sets `excerpt` aside if it was taken from a whole file in the same application, and marks it as an excerpt otherwise.
fn excerpt_verdict(servers: &ServerFiles, excerpt: &ServerFile) -> FileVerdict {
    let mut whole_files =
        servers.files_below(by_name::application_root(excerpt.folder())).filter(|other| !is_excerpt(other));
    match whole_files.find(|other| other.runs() && is_taken_from(excerpt, other)) {
        Some(original) => {
            let description = format!("an excerpt of {}", path::file_name(&original.path));
            FileVerdict::SetAside { description, is_guess: true }
        }
        None => FileVerdict::Excerpt,
    }
}

/// Returns `true` if both files have the same node id and quorum, and do not name different hosts.
fn is_taken_from(excerpt: &ServerFile, original: &ServerFile) -> bool {
    original.has_id_of(excerpt)
        && same_node::share_quorum(&excerpt.node, &original.node)
        && !same_node::have_disjoint_hosts(&excerpt.node, &original.node)
}
