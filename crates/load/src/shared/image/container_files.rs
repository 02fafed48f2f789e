//! Where a file in a container comes from: a mount, an init container, or a `COPY` of its Dockerfile.

use super::build_context::BuildContext;
use crate::shared::prelude::*;
use kraftlint_model::storage::mounts::{is_at_or_below, provider};
use kraftlint_reading::text::HOLE;

/// The files that the user adds to an image.
#[derive(Clone, Copy)]
pub(crate) struct AddedFiles<'c> {
    pub(crate) files: &'c dyn Files,
    pub(crate) mounts: &'c [Mount],
    /// The files that init containers have written.
    pub(crate) prepared: &'c [Mount],
    /// What the Dockerfile copies, the last one first.
    pub(crate) copies: &'c [Mount],
    /// The folder from which it copies.
    pub(crate) context: Option<&'c BuildContext>,
}

impl<'c> AddedFiles<'c> {
    pub(crate) fn all(self) -> impl Iterator<Item = &'c Mount> {
        self.mounts.iter().chain(self.prepared).chain(self.copies)
    }

    /// Those that a `RUN` at this place sees.
    pub(crate) fn in_build(self, place: Span) -> AddedFiles<'c> {
        let later = self.copies.partition_point(|copy| copy.target.span().start > place.start);
        AddedFiles {
            mounts: &[],
            prepared: &[],
            copies: self.copies.get(later..).unwrap_or_default(),
            ..self
        }
    }

    /// The whole path of a file. A relative one starts at an unknown folder, so any file that ends with it counts.
    pub(crate) fn whole_path(self, name: &str) -> String {
        if name.starts_with('/') {
            return path::normalise(name);
        }
        let end = format!("/{}", path::normalise(name));
        if let Some(mount) = self.all().find(|mount| mount.path().ends_with(&end)) {
            return mount.path().to_owned();
        }
        let folders = self.all().flat_map(|mount| path::upwards(mount.path()));
        let mut paths = folders.map(|folder| path::join(folder, name));
        paths.find(|path| self.source_of(path).is_some()).unwrap_or(end)
    }

    /// What provides a whole `path`.
    pub(crate) fn mount_at(self, path: &str) -> Option<Mount> {
        let mounted = provider(self.prepared.iter().chain(self.mounts), path, |mount| &mount.target);
        let copied = || self.copies.iter().find_map(|copy| self.copied_by(copy, path));

        // Docker fills a new volume with the files of the image. Any other mount hides them.
        match mounted.map(|mount| &mount.source) {
            None => copied(),
            Some(MountSource::Volume(_) | MountSource::Anonymous) => {
                copied().filter(|copy| copy.path() == path).or_else(|| mounted.cloned())
            }
            Some(_) => mounted.cloned(),
        }
    }

    /// The user's file that is at a whole `path`, if it exists.
    pub(crate) fn source_of(self, path: &str) -> Option<String> {
        self.mount_at(path)?.on_host(path).filter(|source| self.files.kind(source) == Kind::File)
    }

    /// May there be a file of the user's at `path`? A volume or a folder that is not here may hold any.
    pub(crate) fn may_have(self, path: &str) -> bool {
        let Some(mount) = self.mount_at(path) else { return false };
        match &mount.source {
            MountSource::Bind(_, Some(source))
                if matches!(self.files.kind(source), Kind::Directory | Kind::File) =>
            {
                self.source_of(path).is_some()
            }
            MountSource::Content(_) => mount.path() == path,
            _ => true,
        }
    }

    /// Does the file at `path` come from another mount or `COPY` than it did `earlier`?
    pub(crate) fn replaces(self, earlier: AddedFiles<'_>, path: &str) -> bool {
        let place = |mount: Mount| mount.target.span();
        self.mount_at(path).map(place) != earlier.mount_at(path).map(place)
    }

    fn is_in_context(self, file: &str) -> bool {
        match self.files.kind(file) {
            Kind::Missing => false,
            Kind::Directory => true,
            _ => !self.context.is_some_and(|context| context.ignores(self.files, file)),
        }
    }

    /// A copied folder or pattern adds its files to those that are there.
    fn copied_by(self, copy: &Mount, path: &str) -> Option<Mount> {
        let (target, name) = (copy.path(), path::file_name(path));
        let fits = target.contains(['*', '?', '[', HOLE])
            && path::parent(target) == path::parent(path)
            && script::fits(path::file_name(target), name);
        if !fits && !is_at_or_below(path, target) {
            return None;
        }

        let MountSource::Bind(written, source) = &copy.source else { return Some(copy.clone()) };
        let file = match source {
            Some(folder) if self.files.kind(folder) == Kind::Directory => {
                return self.is_in_context(&copy.on_host(path)?).then(|| copy.clone());
            }
            // The target was a folder.
            Some(file) if path != target && self.files.kind(file) == Kind::File => {
                Some(file.clone()).filter(|file| path::file_name(file) == copy.below(path))?
            }
            None if fits && !path::parent(written.as_str()).contains('*') => {
                let folder =
                    path::join(&self.context?.folder, path::parent(written.as_str()).trim_start_matches('/'));
                let file = path::child(&folder, name);
                let is_left_out = self.files.kind(&folder) == Kind::Directory && !self.is_in_context(&file);
                (!is_left_out).then_some(file)?
            }
            _ => return Some(copy.clone()),
        };
        let (target, source) =
            (Text::decoded(path, copy.target.span()), MountSource::Bind(written.clone(), Some(file)));
        Some(Mount { target, source, ..copy.clone() })
    }

    /// What is in a file before any command runs.
    pub(crate) fn text_at(self, reader: &mut Reader<'_>, name: &str) -> Option<Text> {
        let path = self.whole_path(name);
        let mount = self.mount_at(&path)?;
        match mount.source {
            MountSource::Content(text) => Some(text),
            _ => reader.text(&mount.on_host(&path)?),
        }
    }
}
