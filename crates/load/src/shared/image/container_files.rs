//! Works out where a file in a container comes from: a mount, an init container, or a `COPY` of its Dockerfile.

use super::build_context::BuildContext;
use crate::shared::prelude::*;
use kraftlint_model::storage::mounts::{is_at_or_below, providing_mount};
use kraftlint_reading::text::HOLE;

/// The files that the user adds to a container, on top of those of its base image.
#[derive(Clone, Copy)]
pub(crate) struct AddedFiles<'c> {
    /// The files of the project.
    pub(crate) files: &'c dyn Files,
    pub(crate) mounts: &'c [Mount],
    /// The files that init containers have written.
    pub(crate) from_init_containers: &'c [Mount],
    /// What the Dockerfile copies, in reverse order.
    pub(crate) copies: &'c [Mount],
    /// The folder from which the Dockerfile copies.
    pub(crate) context: Option<&'c BuildContext>,
}

impl<'c> AddedFiles<'c> {
    /// Returns the mounts, the files from init containers and the Dockerfile's copies, in that order.
    pub(crate) fn all(self) -> impl Iterator<Item = &'c Mount> {
        self.mounts.iter().chain(self.from_init_containers).chain(self.copies)
    }

    /// Returns the files that the `RUN` instruction at `place` sees, which are those of the earlier `COPY` instructions.
    pub(crate) fn visible_to_run(self, place: Span) -> AddedFiles<'c> {
        let later_count = self.copies.partition_point(|copy| copy.target.span().start > place.start);
        AddedFiles {
            mounts: &[],
            from_init_containers: &[],
            copies: self.copies.get(later_count..).unwrap_or_default(),
            ..self
        }
    }

    /// Returns the absolute path in the container that `name` most likely refers to.
    ///
    /// The working directory is unknown, so a relative name matches any added file whose path ends with it. If there is none, the name
    /// is resolved against `/`.
    pub(crate) fn absolute_path(self, name: &str) -> String {
        if name.starts_with('/') {
            return path::normalise(name);
        }
        let suffix = format!("/{}", path::normalise(name));
        if let Some(mount) = self.all().find(|mount| mount.path().ends_with(&suffix)) {
            return mount.path().to_owned();
        }

        let folders = self.all().flat_map(|mount| path::upwards(mount.path()));
        let mut paths = folders.map(|folder| path::join(folder, name));
        paths.find(|path| self.project_file_at(path).is_some()).unwrap_or(suffix)
    }

    /// Returns the mount or `COPY` that provides the absolute `path`.
    pub(crate) fn mount_at(self, path: &str) -> Option<Mount> {
        let mounted =
            providing_mount(self.from_init_containers.iter().chain(self.mounts), path, |mount| &mount.target);
        let copied = || self.copies.iter().find_map(|copy| self.resolve_copy(copy, path));

        // Docker fills a new volume with the files of the image. Any other mount hides them.
        match mounted.map(|mount| &mount.source) {
            None => copied(),
            Some(MountSource::Volume(_) | MountSource::Anonymous) => {
                copied().filter(|copy| copy.path() == path).or_else(|| mounted.cloned())
            }
            Some(_) => mounted.cloned(),
        }
    }

    /// Returns the path of the project file that is mounted or copied to the absolute `path`, if that file exists.
    pub(crate) fn project_file_at(self, path: &str) -> Option<String> {
        self.mount_at(path)?.host_path(path).filter(|source| self.files.kind(source) == Kind::File)
    }

    /// Returns `true` if the user may have put a file at `path`. A volume, or a folder that is not in the project, may hold any file.
    pub(crate) fn may_have(self, path: &str) -> bool {
        let Some(mount) = self.mount_at(path) else { return false };
        match &mount.source {
            MountSource::Bind(_, Some(source))
                if matches!(self.files.kind(source), Kind::Directory | Kind::File) =>
            {
                self.project_file_at(path).is_some()
            }
            MountSource::Content(_) => mount.path() == path,
            _ => true,
        }
    }

    /// Returns `true` if the file at `path` comes from another mount or `COPY` than it did in `earlier`.
    pub(crate) fn replaces(self, earlier: AddedFiles<'_>, path: &str) -> bool {
        let target_span = |mount: Mount| mount.target.span();
        self.mount_at(path).map(target_span) != earlier.mount_at(path).map(target_span)
    }

    /// Returns the content of the file `name` before any command runs.
    pub(crate) fn text_at(self, reader: &mut Reader<'_>, name: &str) -> Option<Text> {
        let path = self.absolute_path(name);
        let mount = self.mount_at(&path)?;
        match mount.source {
            MountSource::Content(text) => Some(text),
            _ => reader.read_text(&mount.host_path(&path)?),
        }
    }

    /// Returns the mount by which `copy` provides `path`, or `None` if it puts nothing there.
    ///
    /// Unlike a mount, a copied folder or glob only adds its own files, and does not hide others.
    fn resolve_copy(self, copy: &Mount, path: &str) -> Option<Mount> {
        let target = copy.path();
        let name = path::file_name(path);
        let matches_glob = target.contains(['*', '?', '[', HOLE])
            && path::parent(target) == path::parent(path)
            && script::may_expand_to(path::file_name(target), name);
        if !matches_glob && !is_at_or_below(path, target) {
            return None;
        }

        let MountSource::Bind(written, source) = &copy.source else { return Some(copy.clone()) };
        let file = match source {
            // `COPY conf /etc/kafka` only provides the files that are in `conf` and not ignored.
            Some(folder) if self.files.kind(folder) == Kind::Directory => {
                return self.is_in_context(&copy.host_path(path)?).then(|| copy.clone());
            }
            // In `COPY start.sh /opt`, the target turns out to be a folder if `path` is `/opt/start.sh`.
            Some(file) if path != target && self.files.kind(file) == Kind::File => {
                if path::file_name(file) != copy.relative_path(path) {
                    return None;
                }
                file.clone()
            }
            // `COPY conf/*.sh /opt/` can be traced to one file, but `COPY */*.sh /opt/` cannot.
            None if matches_glob && !path::parent(written.as_str()).contains('*') => {
                self.file_next_to_glob(written.as_str(), name)?
            }
            _ => return Some(copy.clone()),
        };

        let target = Text::decoded(path, copy.target.span());
        Some(Mount { target, source: MountSource::Bind(written.clone(), Some(file)), ..copy.clone() })
    }

    /// Returns the project path of the file `name` in the folder of `glob`, such as `conf/a.sh` for `conf/*.sh`.
    ///
    /// Returns `None` if the folder exists, but the file is missing or ignored.
    fn file_next_to_glob(self, glob: &str, name: &str) -> Option<String> {
        let folder = path::join(&self.context?.folder, path::parent(glob).trim_start_matches('/'));
        let file = path::child(&folder, name);
        if self.files.kind(&folder) == Kind::Directory && !self.is_in_context(&file) {
            return None;
        }
        Some(file)
    }

    /// Returns `true` if `file` is a folder, or exists and is not excluded by `.dockerignore`.
    fn is_in_context(self, file: &str) -> bool {
        match self.files.kind(file) {
            Kind::Missing => false,
            Kind::Directory => true,
            _ => !self.context.is_some_and(|context| context.ignores(self.files, file)),
        }
    }
}
