//! Writes standard output, files of findings and fixed files. Several files are written together or not at all.
//!
//! Files are overwritten in place, not replaced: so a file keeps its owner, group, mode, attributes and hard links, and may be
//! mounted into a container by itself.

use std::fs::{self, File, OpenOptions};
use std::io::{self, Read as _, Write as _};

use super::{CommandError, signals};

/// Writes to standard output. A closed pipe is not an error: the reader has seen enough.
pub(super) fn stdout(text: &[u8]) -> Result<(), CommandError> {
    stream(&mut io::stdout().lock(), "standard output", text)
}

/// The same to standard error.
pub(super) fn stderr(text: &[u8]) -> Result<(), CommandError> {
    stream(&mut io::stderr().lock(), "standard error", text)
}

fn stream(out: &mut dyn io::Write, name: &str, text: &[u8]) -> Result<(), CommandError> {
    match out.write_all(text).and_then(|()| out.flush()) {
        Err(e) if e.kind() != io::ErrorKind::BrokenPipe => {
            Err(CommandError(format!("cannot write to {name}: {e}")))
        }
        _ => Ok(()),
    }
}

/// New contents for a file.
pub(super) struct FileUpdate<'a> {
    pub(super) path: &'a str,
    /// The contents when it was read; `None` for a file that kraftlint creates.
    pub(super) old: Option<&'a [u8]>,
    pub(super) new: &'a [u8],
}

/// Writes all of `changes`. If one fails, the others are restored; files that cannot be restored are named.
///
/// Ctrl-C waits until they are written, unless one is a pipe, whose reader may never come.
pub(super) fn files(changes: &[FileUpdate<'_>]) -> Result<(), CommandError> {
    let is_stream = |change: &FileUpdate<'_>| fs::metadata(change.path).is_ok_and(|meta| !meta.is_file());
    if changes.is_empty() || changes.iter().any(is_stream) {
        return all_or_none(changes);
    }
    signals::postponed(|| all_or_none(changes))
}

fn all_or_none(changes: &[FileUpdate<'_>]) -> Result<(), CommandError> {
    let mut opened = Vec::new();
    for change in changes {
        match Opened::new(change) {
            Ok(file) => opened.push(file),
            Err(why) => return Err(undone(&mut opened, change.path, &why, changes.len())),
        }
    }
    for i in 0..opened.len() {
        let (Some(file), Some(change)) = (opened.get_mut(i), changes.get(i)) else { continue };
        if let Err(e) = file.write(change.new) {
            opened.truncate(i + 1);
            return Err(undone(&mut opened, change.path, &e.to_string(), changes.len()));
        }
    }
    Ok(())
}

/// Restores the files, and says why `path` could not be written.
fn undone(opened: &mut [Opened<'_>], path: &str, why: &str, all: usize) -> CommandError {
    // In reverse, because two of them may be the same file.
    let changed: Vec<&str> = opened.iter_mut().rev().filter_map(|f| f.undo().err().map(|_| f.path)).collect();
    let others = if !changed.is_empty() {
        format!("; these files were changed and could not be restored: {}", changed.join(", "))
    } else if all > 1 {
        "; no file was changed".to_owned()
    } else {
        String::new()
    };
    CommandError(format!("cannot write {path}: {why}{others}"))
}

/// A file that can be written, with its contents before. It is closed in between, since a process may only have a few hundred open.
struct Opened<'a> {
    path: &'a str,
    before: Before,
}

enum Before {
    /// It did not exist.
    Missing,
    /// It existed and is not written yet.
    Untouched,
    Held(Vec<u8>),
    /// A pipe or a device (`/dev/stderr`), which cannot be restored.
    Stream(File),
}

impl<'a> Opened<'a> {
    /// Tries to open a file without changing it, or says why that is not possible.
    fn new(change: &FileUpdate<'a>) -> Result<Opened<'a>, String> {
        let path = change.path;
        let say = |e: io::Error| match e.kind() {
            io::ErrorKind::NotFound => "its folder does not exist".to_owned(),
            _ => e.to_string(),
        };
        let meta = match fs::metadata(path) {
            Ok(meta) => meta,
            Err(e) if e.kind() == io::ErrorKind::NotFound && change.old.is_none() => {
                OpenOptions::new().write(true).create_new(true).open(path).map_err(say)?;
                return Ok(Opened { path, before: Before::Missing });
            }
            Err(e) => return Err(e.to_string()),
        };
        if !meta.is_file() && !meta.is_dir() {
            let file = OpenOptions::new().write(true).open(path).map_err(say)?;
            return Ok(Opened { path, before: Before::Stream(file) });
        }
        // root could write it anyway.
        if meta.is_file() && meta.permissions().readonly() {
            return Err("it is read-only".to_owned());
        }
        let mut file = OpenOptions::new().read(true).write(true).open(path).map_err(say)?;
        if let Some(old) = change.old {
            let mut now = Vec::new();
            file.read_to_end(&mut now).map_err(say)?;
            if now != old {
                return Err("it has changed since it was read".to_owned());
            }
        }
        Ok(Opened { path, before: Before::Untouched })
    }

    fn write(&mut self, new: &[u8]) -> io::Result<()> {
        match &mut self.before {
            Before::Stream(stream) => return stream.write_all(new),
            Before::Untouched => self.before = Before::Held(fs::read(self.path)?),
            Before::Missing | Before::Held(_) => {}
        }
        fill(self.path, new)
    }

    fn undo(&mut self) -> io::Result<()> {
        match &self.before {
            Before::Missing => fs::remove_file(self.path),
            Before::Held(old) => fill(self.path, old),
            Before::Untouched | Before::Stream(_) => Ok(()),
        }
    }
}

/// Overwrites the contents, then cuts the file to length, so that it is never empty in between.
fn fill(path: &str, bytes: &[u8]) -> io::Result<()> {
    let mut file = OpenOptions::new().write(true).open(path)?;
    file.write_all(bytes)?;
    file.set_len(u64::try_from(bytes.len()).unwrap_or(u64::MAX))?;
    file.sync_all()
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::PathBuf;

    fn folder(name: &str) -> PathBuf {
        let folder = std::env::temp_dir().join(format!("kraftlint-{name}-{}", std::process::id()));
        fs::create_dir_all(&folder).unwrap();
        folder
    }

    #[test]
    fn a_file_that_changed_is_left_alone() {
        let folder = folder("write");
        let path = folder.join("a.properties");
        fs::write(&path, "older").unwrap();
        let path = path.to_str().unwrap();
        let change = |old| FileUpdate { path, old: Some(old), new: b"new" };
        assert!(files(&[change(b"other")]).unwrap_err().0.contains("changed"));
        files(&[change(b"older")]).unwrap();
        assert_eq!(fs::read(path).unwrap(), b"new");
        assert_eq!(fs::read_dir(&folder).unwrap().count(), 1);
        fs::remove_dir_all(&folder).unwrap();
    }

    #[test]
    fn all_files_or_none() {
        let folder = folder("write-all");
        let path = |name: &str| folder.join(name).to_str().unwrap().to_owned();
        fs::write(path("a"), "old").unwrap();
        let (a, b, no) = (path("a"), path("b"), path("no/such"));
        let new = |path, new| FileUpdate { path, old: None, new };
        let why = files(&[new(&a, b"new"), new(&b, b"new"), new(&no, b"new")]).unwrap_err().0;
        assert!(why.contains("no/such: its folder does not exist; no file was changed"), "{why}");
        assert_eq!((fs::read(&a).unwrap(), fs::read_dir(&folder).unwrap().count()), (b"old".to_vec(), 1));
        files(&[new(&a, b"new"), new(&b, b"newer")]).unwrap();
        assert_eq!((fs::read(&a).unwrap(), fs::read(&b).unwrap()), (b"new".to_vec(), b"newer".to_vec()));
        fs::remove_dir_all(&folder).unwrap();
    }

    #[test]
    fn what_was_written_is_written_back() {
        let folder = folder("write-back");
        let path = folder.join("a").to_str().unwrap().to_owned();
        fs::write(&path, "longer than new").unwrap();
        let mut file = Opened::new(&FileUpdate { path: &path, old: None, new: b"new" }).unwrap();
        file.write(b"new").unwrap();
        assert_eq!(fs::read(&path).unwrap(), b"new");
        file.undo().unwrap();
        assert_eq!(fs::read(&path).unwrap(), b"longer than new");
        fs::remove_dir_all(&folder).unwrap();
    }
}
