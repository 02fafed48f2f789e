//! The shell scripts that are mounted into a container.

use crate::rules::prelude::*;
use model::ScriptFile;

/// The shell script that `word` names, if it is mounted from an available file.
pub(crate) fn mounted_script<'m>(cx: &Context<'m>, process: &Process, word: &Text) -> Option<&'m ScriptFile> {
    let file = cx.sources.find(&on_host(process, word)?)?;
    cx.model.scripts.get(file).filter(|_| cx.sources.name(file).ends_with(".sh"))
}

/// The path on the host of what is mounted at the path `word`.
pub(super) fn on_host(process: &Process, word: &Text) -> Option<String> {
    let name = word.known()?;
    let mount = process.mounts.iter().find(|m| path::is_below(name, m.target.as_str()))?;
    let MountSource::Bind(_, Some(source)) = &mount.source else { return None };
    let below = name.strip_prefix(mount.target.as_str().trim_end_matches('/'))?.trim_start_matches('/');
    Some(path::join(source, below))
}
