//! `kraftlint example`: a small broken cluster to try kraftlint on.

use std::fs;

use clap::CommandFactory as _;

use super::args::{Args, Example};
use super::write::{self, Change};
use super::{Failure, Outcome, note};
use crate::example::THREE_HOSTS;
use reading::source::path;

pub(super) fn run(args: &Example) -> Result<Outcome, Failure> {
    let folder = path::normalise(&args.folder);
    let shown = if folder.is_empty() { "." } else { folder.as_str() };
    // An empty folder may be one that was made for this.
    if fs::symlink_metadata(shown).is_ok() && !fs::read_dir(shown).is_ok_and(|mut all| all.next().is_none()) {
        return Err(Failure(format!("{shown} exists already; name a new folder: `kraftlint example DIR`")));
    }
    let paths = THREE_HOSTS.map(|(name, text)| (path::child(&folder, name), text));
    for (file, _) in &paths {
        let parent = path::parent(file);
        fs::create_dir_all(if parent.is_empty() { "." } else { parent })
            .map_err(|e| Failure(format!("cannot create the folder {parent}: {e}")))?;
    }
    let changes = paths.each_ref().map(|(path, text)| Change { path, old: None, new: text.as_bytes() });
    write::files(&changes)?;
    note(&format!("Wrote a cluster of three hosts to {shown}. It has mistakes; to see them, run:"));
    note(&format!("  kraftlint {}", typed(shown)));
    Ok(Outcome::Clean)
}

/// `folder` as it is typed in a shell, so that it is neither an option, a command nor several words.
fn typed(folder: &str) -> String {
    let is_plain = |c: char| c.is_alphanumeric() || matches!(c, '/' | '.' | '-' | '_' | ':');
    let is_path = !folder.starts_with('-') && Args::command().find_subcommand(folder).is_none();
    let folder = if is_path { folder.to_owned() } else { format!("./{folder}") };
    if folder.chars().all(is_plain) { folder } else { format!("'{}'", folder.replace('\'', r"'\''")) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn folders_are_typed_as_paths() {
        for (folder, expected) in [
            ("three-hosts", "three-hosts"),
            (".", "."),
            ("show", "./show"),
            ("-x", "./-x"),
            ("/tmp/a b", "'/tmp/a b'"),
            ("it's", r"'it'\''s'"),
        ] {
            assert_eq!(typed(folder), expected);
        }
    }
}
