//! The earlier files that a run compares with: a revision of git, or a copy.

use std::path::Path;
use std::sync::Arc;

use super::remarks::SinceRevision;
use super::{RunInput, first_folder, step};
use kraftlint_checks::diagnostic::Baseline;
use kraftlint_reading::by_name;
use kraftlint_reading::source::{
    DiskFiles, Files, GitFiles, Kind, ReadError, RelocatedFiles, commit_hash, is_unchanged, native, path,
    recording_reads_in, unreadable_paths_on, with_named_paths,
};

impl RunInput {
    /// From now on, compares with the files at `revision`, and leaves out the findings that they had.
    pub(crate) fn since(&mut self, revision: &str) -> Result<(), String> {
        let folder = first_folder(&self.roots);
        let mut files = GitFiles::at_revision(revision, &folder, self.only_disk()).map_err(|why| {
            let other_way = if why.contains("not a git repository") || why.starts_with("cannot run git") {
                "; without git, use --before DIR"
            } else {
                ""
            };
            format!("--since: {why}{other_way}")
        })?;
        let now = self.given(self.only_disk());
        let is_missing = |root: &String| !Path::new(root).exists() && now.kind(root) == Kind::Missing;
        self.known.deleted_roots = self.roots.iter().filter(|root| is_missing(root)).cloned().collect();
        if let Some(root) = self.known.deleted_roots.iter().find(|root| files.kind(root) == Kind::Missing) {
            // `git diff` takes a revision there.
            let may_be_revision = revision == "HEAD" && self.roots.first() == Some(root);
            let other_way =
                may_be_revision.then(|| format!("; if it is a git revision, write `--since {root}`"));
            return Err(format!("{root}: {}{}", ReadError::Missing, other_way.unwrap_or_default()));
        }
        if !self.known.deleted_roots.is_empty() {
            // The list that accepts the deletion is in a folder that is left.
            self.allowed.push(folder);
            self.forget_walked();
        }
        let roots = files.follow_moved_roots(&self.roots);
        self.find_unchanged(&files);
        let files = Arc::new(files);
        self.known.git = Some(Arc::clone(&files));
        self.compare_with(&*files, &roots);
        self.known.since = Some(SinceRevision { revision: revision.to_owned(), files });
        Ok(())
    }

    /// The same for a `copy` of the root as it was.
    pub(crate) fn before(&mut self, copy: &str) -> Result<(), String> {
        let [root] = self.roots.as_slice() else {
            return Err("it can only be compared with one PATH, but several were given".to_owned());
        };
        let is_folder = Path::new(root).is_dir();
        if !if is_folder { Path::new(copy).is_dir() } else { Path::new(copy).is_file() } {
            let kind = if is_folder { "folder" } else { "file" };
            return Err(format!("there is no {kind} {copy} to compare {root} with"));
        }
        if inside(copy, root).is_some() {
            return Err(format!("{copy} contains {root}; pass a copy of only that folder"));
        }
        let allowed: Vec<&str> = self.allowed.iter().map(String::as_str).chain([copy]).collect();
        let (disk, excluded) = (DiskFiles::below(&allowed).counted(&self.reads), self.excluded.clone());
        let disk = with_named_paths(recording_reads_in(disk, &self.opened), &[root.clone(), copy.to_owned()]);
        let files = RelocatedFiles::new(&disk, copy, root, &excluded);
        if let Some(folder) = inside(root, copy) {
            self.excluded.add_folder(&folder);
            self.forget_walked();
        }
        self.compare_with(&files, &self.roots.clone());
        self.known.unreadable_in_copy = unreadable_paths_on(&disk);
        Ok(())
    }

    /// The hash of the commit that `--since` names. `None` before the first commit.
    pub(crate) fn earlier_commit(&self) -> Option<&str> {
        commit_hash(&self.known.since.as_ref()?.files)
    }

    /// Tells the engine which source files it need not search in both revisions.
    fn find_unchanged(&mut self, earlier: &GitFiles) {
        let disk = self.disk().disk;
        self.roots.iter().for_each(|root| _ = disk.discover(root));
        let mut names = disk.listed(&by_name::is_source_code_or_sql);
        self.keep_walked(disk);

        let replaced = self.stdin.as_ref().map(|stdin| &stdin.name);
        names.retain(|name| Some(name) != replaced && is_unchanged(earlier, name));
        self.settings.run.unchanged = Arc::new(names.into_iter().collect());
    }

    fn compare_with(&mut self, files: &dyn Files, roots: &[String]) {
        self.follow_releases(files, roots);
        let mut before = step::earlier(&self.texts, files, roots, &mut self.settings);
        if let Some((revision, settings)) = step::with_plain_starts(&before, self, files, roots) {
            (before, self.settings) = (revision, settings);
        }
        self.known.old =
            Baseline::of(&before.report.diagnostics, &before.report.sources, &self.settings.path_base);
        self.known.before = Some(before);
    }
}

/// The name that `inner` has below `outer`, if it really is there.
fn inside(outer: &str, inner: &str) -> Option<String> {
    let real = |name: &str| Path::new(name).canonicalize().ok();
    let below = native::from_system(real(inner)?.strip_prefix(real(outer)?).ok()?);
    (!below.is_empty()).then(|| path::join(outer, &below))
}
