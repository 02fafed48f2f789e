//! A file system in memory, without links, that replaces `std::fs` in the browser. Apart from [`mount`], the public items mirror `std::fs`.

#![expect(clippy::len_without_is_empty, reason = "the items are those of `std::fs`")]

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::ffi::OsString;
use std::io::{self, Cursor, ErrorKind};
use std::path::{Path, PathBuf};
use std::rc::Rc;

use crate::hash::HashMap;
use crate::source::path;

const WORKING_DIRECTORY: &str = "/playground";

/// The mounted files. All paths are absolute.
#[derive(Default)]
struct Disk {
    files: HashMap<String, Rc<[u8]>>,
    /// The paths of the entries in each folder.
    folders: HashMap<String, BTreeSet<String>>,
}

thread_local!(static DISK: RefCell<Disk> = RefCell::default());

/// Replaces the contents of the file system with `files`, given as paths with their bytes.
pub fn mount<'f>(files: impl IntoIterator<Item = (&'f str, &'f [u8])>) {
    let mut disk = Disk::default();
    disk.folders.entry(WORKING_DIRECTORY.to_owned()).or_default();
    for (name, bytes) in files {
        let name = absolute(name);
        for entry in path::upwards(&name).take_while(|entry| *entry != "/") {
            disk.folders.entry(path::parent(entry).to_owned()).or_default().insert(entry.to_owned());
        }
        disk.files.insert(name, bytes.into());
    }
    DISK.set(disk);
}

fn absolute(name: impl AsRef<Path>) -> String {
    path::join(WORKING_DIRECTORY, &name.as_ref().to_string_lossy())
}

pub fn metadata(name: impl AsRef<Path>) -> io::Result<Metadata> {
    let name = absolute(name);
    if DISK.with_borrow(|disk| disk.folders.contains_key(&name)) {
        return Ok(Metadata { length: None });
    }
    File::open(name)?.metadata()
}

pub fn canonicalize(name: impl AsRef<Path>) -> io::Result<PathBuf> {
    metadata(&name).map(|_| absolute(name).into())
}

pub fn read(name: impl AsRef<Path>) -> io::Result<Vec<u8>> {
    Ok(File::open(name)?.0.get_ref().to_vec())
}

pub fn read_to_string(name: impl AsRef<Path>) -> io::Result<String> {
    io::read_to_string(File::open(name)?)
}

pub fn read_dir(name: impl AsRef<Path>) -> io::Result<impl Iterator<Item = io::Result<DirEntry>>> {
    let entries = DISK.with_borrow(|disk| disk.folders.get(&absolute(name)).cloned());
    Ok(entries.ok_or(ErrorKind::NotFound)?.into_iter().map(DirEntry).map(Ok))
}

/// An entry of a folder, identified by its absolute path.
pub struct DirEntry(String);

impl DirEntry {
    pub fn file_name(&self) -> OsString {
        path::file_name(&self.0).into()
    }

    pub fn file_type(&self) -> io::Result<FileType> {
        metadata(&self.0)
    }
}

pub struct File(Cursor<Rc<[u8]>>);

impl File {
    pub fn open(name: impl AsRef<Path>) -> io::Result<File> {
        let bytes = DISK.with_borrow(|disk| disk.files.get(&absolute(name)).cloned());
        Ok(File(Cursor::new(bytes.ok_or(ErrorKind::NotFound)?)))
    }

    pub fn metadata(&self) -> io::Result<Metadata> {
        Ok(Metadata { length: Some(self.0.get_ref().len() as u64) })
    }
}

impl io::Read for File {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.0.read(buffer)
    }
}

pub type FileType = Metadata;

#[derive(Debug, Clone, Copy)]
pub struct Metadata {
    /// The size of a file in bytes, or `None` for a folder.
    length: Option<u64>,
}

impl Metadata {
    pub fn file_type(self) -> FileType {
        self
    }

    pub fn len(self) -> u64 {
        self.length.unwrap_or(0)
    }

    pub fn is_dir(self) -> bool {
        self.length.is_none()
    }

    pub fn is_file(self) -> bool {
        self.length.is_some()
    }

    pub fn is_symlink(self) -> bool {
        false
    }
}
