//! Decides which starts read their env files as `docker stack deploy` does. Files that Compose also starts are read as Compose does.

use super::search::FileFamily;
use super::{ComposeStart, CreatedContainers, StartEvidence};
use crate::hash::HashSet;
use crate::source::{FileId, Sources};

/// Gives all commands for the same files the same rules.
pub(super) fn agree_on_rules(family: &mut FileFamily, sources: &Sources) {
    if !family.commands.iter().any(is_parsed_deploy) {
        return;
    }
    let skipping = files_of(family, |start| start.skips_dotenv);
    let reading = files_of(family, |start| !start.skips_dotenv && !is_only_text(start));
    let deployed = files_of(family, is_parsed_deploy);
    let for_compose = files_of(family, |start| !start.is_stack && start.basis.is_proved());

    let has_env_file =
        |file: &FileId| memchr::memmem::find(sources.file(*file).bytes(), b"env_file").is_some();
    for start in &mut family.commands {
        let files = &start.files;
        start.skips_dotenv = skipping.contains(files) && !reading.contains(files);
        start.has_raw_env_files =
            deployed.contains(files) && !for_compose.contains(files) && files.iter().any(has_env_file);
    }
}

fn is_parsed_deploy(start: &ComposeStart) -> bool {
    start.is_stack && start.place.is_some()
}

/// Whether the search in text has only found a comment or a message of a script, or has repeated a `docker stack deploy`.
fn is_only_text(start: &ComposeStart) -> bool {
    start.place.is_none() && (start.is_stack || start.basis == StartEvidence::Mentioned)
}

/// The files of each start that creates containers and `is_wanted`.
fn files_of(family: &FileFamily, is_wanted: fn(&ComposeStart) -> bool) -> HashSet<Vec<FileId>> {
    let chosen_by_dotenv = family.stacks.iter().flat_map(|(stack, _)| &stack.starts.all);
    let starts = family.commands.iter().chain(chosen_by_dotenv);
    let wanted = starts.filter(|start| start.creates != CreatedContainers::Nothing && is_wanted(start));
    wanted.map(|start| start.files.clone()).collect()
}
