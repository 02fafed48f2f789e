//! The shell scripts that a Dockerfile copies into an image, and that the build or the container starts.

use crate::base::prelude::*;
use knowledge::image::dockerfile::Built;

/// A script that is started by its path, and not by a shell before it.
pub(crate) struct Started {
    /// The script, before it was copied.
    pub(crate) file: FileId,
    /// Its path in the command.
    pub(crate) word: Text,
}

/// The scripts of each `RUN`.
pub(crate) fn in_build(cx: &Context<'_>, built: &Built) -> Vec<Started> {
    let runs = built.runs.iter().filter(|run| run.actions().mentions(".sh"));
    runs.flat_map(|run| started(cx, built, run.actions())).collect()
}

/// The scripts of the container's entrypoint and command.
pub(crate) fn at_start(cx: &Context<'_>, process: &Process, built: &Built) -> Vec<Started> {
    let mut found = started(cx, built, process.start_actions(built));
    found.retain(|script| process.mount_at(script.word.as_str()).is_none());
    found
}

fn started(cx: &Context<'_>, built: &Built, script: &Script) -> Vec<Started> {
    let programs = script.commands.iter().filter_map(|command| command.words.first());
    programs
        .filter_map(|word| {
            Some(Started { file: source(cx, &built.files, word.text.known()?)?, word: word.text.clone() })
        })
        .collect()
}

/// The file that is copied to `program`.
fn source(cx: &Context<'_>, copies: &[Mount], program: &str) -> Option<FileId> {
    if !program.ends_with(".sh") {
        return None;
    }

    let copy = copies.iter().find(|copy| path::is_below(program, copy.target.as_str()))?;
    let below = program.strip_prefix(copy.target.as_str().trim_end_matches('/'))?.trim_start_matches('/');
    cx.sources.find(&path::join(copy.beside()?, below))
}
