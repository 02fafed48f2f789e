//! The shell scripts that are mounted into a container.

use crate::rules::Context;
use knowledge::script::Script;
use model::Process;
use reading::container::MountSource;
use reading::source::{FileId, path};
use reading::text::Text;

/// The shell script that `word` names, if it is mounted from an available file.
pub(in crate::rules) fn mounted_script(cx: &Context<'_>, process: &Process, word: &Text) -> Option<Script> {
    mounted_file(cx, process, word).map(|file| cx.script(file))
}

/// The shell script that is mounted at the path `word`.
pub(super) fn mounted_file(cx: &Context<'_>, process: &Process, word: &Text) -> Option<FileId> {
    let file = cx.sources.find(&on_host(process, word)?)?;
    Some(file).filter(|_| cx.sources.name(file).ends_with(".sh"))
}

/// The path on the host of what is mounted at the path `word`.
pub(super) fn on_host(process: &Process, word: &Text) -> Option<String> {
    let name = word.known()?;
    let mount = process.mounts.iter().find(|m| path::is_below(name, m.target.as_str()))?;
    let MountSource::Bind(_, Some(source)) = &mount.source else { return None };
    let below = name.strip_prefix(mount.target.as_str().trim_end_matches('/'))?.trim_start_matches('/');
    Some(path::join(source, below))
}
