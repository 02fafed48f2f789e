//! The shell scripts that are mounted into a container.

use crate::base::prelude::*;
use model::ScriptFile;

/// The shell script that `word` names, if it is mounted from an available file.
pub(crate) fn mounted_script<'m>(cx: &Context<'m>, process: &Process, word: &Text) -> Option<&'m ScriptFile> {
    let file = cx.sources.find(&process.file_at(word.known()?)?)?;
    if !by_name::is_for_shell(cx.sources.name(file)) {
        return None;
    }

    cx.model.scripts.get(file)
}
