//! `kraftlint example`: a small broken cluster to try kraftlint on.

use std::fs;

use super::args::ExampleArgs;
use super::write::{self, FileUpdate};
use super::{CommandError, Outcome, note};
use crate::example::THREE_HOSTS;
use crate::invocation::Invocation;
use kraftlint_reading::source::path;

pub(super) fn run(args: &ExampleArgs) -> Result<Outcome, CommandError> {
    let folder = path::normalise(&args.folder);
    let shown = if folder.is_empty() { "." } else { folder.as_str() };
    // An empty folder may be one that was made for this.
    if fs::symlink_metadata(shown).is_ok() && !fs::read_dir(shown).is_ok_and(|mut all| all.next().is_none()) {
        return Err(CommandError(format!(
            "{shown} already exists; name a new folder: `kraftlint example DIR`"
        )));
    }
    let paths = THREE_HOSTS.map(|(name, text)| (path::child(&folder, name), text));
    for (file, _) in &paths {
        let parent = path::parent(file);
        fs::create_dir_all(if parent.is_empty() { "." } else { parent })
            .map_err(|e| CommandError(format!("cannot create the folder {parent}: {e}")))?;
    }
    let changes = paths.each_ref().map(|(path, text)| FileUpdate { path, old: None, new: text.as_bytes() });
    write::files(&changes)?;
    note(&format!("Created a misconfigured three-host cluster in {shown}. To see its problems, run:"));
    let check = Invocation::default().with_paths(&[shown.to_owned()]).command(&[]);
    note(&format!("  {}", check.line));
    Ok(Outcome::Clean)
}
