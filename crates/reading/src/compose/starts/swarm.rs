//! Decides which starts handle env files as `docker stack deploy` does, which skips `.env` and takes each `env_file` literally.
//!
//! Files that Compose also starts are read as Compose reads them.

use super::families::FileFamily;
use super::{ComposeStart, CreatedContainers, StartEvidence};
use crate::hash::HashSet;
use crate::source::{FileId, Sources};

/// Sets `skips_dotenv` and `has_raw_env_files` to the same values in all commands that have the same files.
pub(super) fn unify_env_handling(family: &mut FileFamily, sources: &Sources) {
    if !family.commands.iter().any(is_parsed_stack_deploy) {
        return;
    }
    let skipping_dotenv = file_lists_where(family, |start| start.skips_dotenv);
    let reading_dotenv = file_lists_where(family, |start| !start.skips_dotenv && !is_weak_text_match(start));
    let started_by_swarm = file_lists_where(family, is_parsed_stack_deploy);
    let started_by_compose =
        file_lists_where(family, |start| !start.is_stack_deploy && start.evidence.is_proved());

    let mentions_env_file =
        |file: &FileId| memchr::memmem::find(sources.file(*file).bytes(), b"env_file").is_some();
    for start in &mut family.commands {
        let files = &start.files;
        start.skips_dotenv = skipping_dotenv.contains(files) && !reading_dotenv.contains(files);
        start.has_raw_env_files = started_by_swarm.contains(files)
            && !started_by_compose.contains(files)
            && files.iter().any(mentions_env_file);
    }
}

fn is_parsed_stack_deploy(start: &ComposeStart) -> bool {
    start.is_stack_deploy && start.verb_span.is_some()
}

/// Returns `true` for a result of the text search that says nothing about `.env`: a mere mention, as in a comment, or a
/// `docker stack deploy`, which may repeat a parsed one.
fn is_weak_text_match(start: &ComposeStart) -> bool {
    start.verb_span.is_none() && (start.is_stack_deploy || start.evidence == StartEvidence::Mentioned)
}

/// Returns the list of files of each start that creates containers and satisfies `predicate`.
fn file_lists_where(family: &FileFamily, predicate: fn(&ComposeStart) -> bool) -> HashSet<Vec<FileId>> {
    let chosen_by_dotenv = family.projects().flat_map(|stack| &stack.starts.all);
    let starts = family.commands.iter().chain(chosen_by_dotenv);
    let matching =
        starts.filter(|start| start.created_containers != CreatedContainers::Nothing && predicate(start));
    matching.map(|start| start.files.clone()).collect()
}
