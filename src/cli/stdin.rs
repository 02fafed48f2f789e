//! Reads standard input, if the arguments ask for it.

use std::io::{self, Read as _};

use super::CommandError;
use super::args::ReadingArgs;
use crate::input::StdinFile;
use crate::paths;
use kraftlint_reading::source::{FileContent, SIZE_LIMIT, native, path};

/// The PATH that means standard input. A file of that name is `./-`.
pub(super) const PATH: &str = "-";

/// The name of standard input in findings if it does not replace a file.
const NAME: &str = "stdin";

/// Reads standard input if `args` ask for it, and puts the name of its file into `roots`.
pub(super) fn read(args: &ReadingArgs, roots: &mut Vec<String>) -> Result<Option<StdinFile>, CommandError> {
    if args.stdin_filename.is_none() && !roots.iter().any(|root| root == PATH) {
        return Ok(None);
    }
    // --stdin-filename alone means `-`, not the default `.`.
    if args.paths.is_empty() {
        roots.clear();
    }
    roots.retain(|root| root != PATH);
    let name = match &args.stdin_filename {
        Some(name) => named(name, roots)?,
        None => NAME.to_owned(),
    };
    let mut text = Vec::new();
    let read = io::stdin().lock().take(SIZE_LIMIT + 1).read_to_end(&mut text);
    read.map_err(|e| CommandError(format!("cannot read standard input: {e}")))?;
    let size = u64::try_from(text.len()).unwrap_or(u64::MAX);
    if size > SIZE_LIMIT {
        return Err(CommandError(format!("standard input has more than {SIZE_LIMIT} bytes")));
    }
    let content = FileContent::decode(&text);
    if args.stdin_filename.is_none() && content.looks_like_unmarked_utf16() {
        let why = "standard input contains NUL bytes; probably UTF-16 without a byte order mark";
        return Err(CommandError(why.to_owned()));
    }
    // PowerShell makes UTF-16 of what it saves, so without a name that says nothing about the file of a node.
    if args.stdin_filename.is_none() && content.encoding().is_utf16() {
        text = content.body().into();
    }
    if args.stdin_filename.is_none() && text.trim_ascii().is_empty() {
        return Err(CommandError("standard input is empty".to_owned()));
    }
    roots.push(name.clone());
    Ok(Some(StdinFile { name, text }))
}

/// `--stdin-filename` as the other `roots` would name the file: discovery may find it there too.
fn named(name: &str, roots: &[String]) -> Result<String, CommandError> {
    let name = path::normalise(name);
    if name.is_empty() || std::fs::metadata(&name).is_ok_and(|meta| meta.is_dir()) {
        return Err(CommandError(format!("--stdin-filename: `{name}` is a folder; name a file")));
    }
    let Some(here) = paths::working_directory().map(|here| native::from_system(&here)) else {
        return Ok(name);
    };
    Ok(match roots.first() {
        Some(root) if path::is_absolute(root) && !path::is_absolute(&name) => path::join(&here, &name),
        Some(root) if !path::is_absolute(root) && path::is_below(&name, &here) => {
            path::relative(&name, &here)
        }
        _ => name,
    })
}
