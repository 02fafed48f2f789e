//! A few lines of a server's settings in a file such as `notes.txt`. They are no whole node, so nothing is missing from them.

use super::servers::{FileVerdict, ServerFile, ServerFiles};
use crate::shared::prelude::*;
use crate::shared::properties::same_node;

/// What a file that starts a node nearly always has.
const NEEDED: [&str; 3] = ["listeners", "controller.listener.names", "log.dirs"];

pub(super) fn decide(servers: &mut ServerFiles) {
    servers.decide(|servers, file| is_excerpt(file).then(|| verdict(servers, file)));
}

fn is_excerpt(file: &ServerFile) -> bool {
    let may_run = matches!(file.verdict, FileVerdict::Runs) && !file.is_compose && !file.is_known_to_run();
    let missing = NEEDED.iter().filter(|key| file.node.settings.get(key).is_none());
    let is_incomplete = match missing.count() {
        0 => false,
        1 => file.node.quorum_list().is_none(),
        _ => true,
    };
    may_run && !is_called_like_settings(&file.path) && file.node.is_kraft() && is_incomplete
}

fn is_called_like_settings(file: &str) -> bool {
    let name = path::file_name(file).to_ascii_lowercase();
    name.contains(".properties") || by_name::has_plain_extension(&name) && by_name::extension(&name) != "txt"
}

fn verdict(servers: &ServerFiles, excerpt: &ServerFile) -> FileVerdict {
    let mut whole_files = servers.below(by_name::home(excerpt.folder())).filter(|other| !is_excerpt(other));
    match whole_files.find(|other| other.runs() && is_taken_from(excerpt, other)) {
        Some(original) => {
            let what = format!("an excerpt of {}", path::file_name(&original.path));
            FileVerdict::SetAside { what, is_guess: true }
        }
        None => FileVerdict::Excerpt,
    }
}

fn is_taken_from(excerpt: &ServerFile, original: &ServerFile) -> bool {
    original.has_id_of(excerpt)
        && same_node::share_quorum(&excerpt.node, &original.node)
        && !same_node::have_own_hosts(&excerpt.node, &original.node)
}
