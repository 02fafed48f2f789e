//! Walks a folder tree, skipping what `.ignore` excludes, and the untracked files that git ignores. Each folder is listed once, and the
//! lists are kept, so that later lookups of missing files need no disk access.

use std::io;
use std::ops::ControlFlow;
use std::path::{Path, PathBuf};
use std::rc::Rc;

use gix_glob::Pattern;

use super::fs::{self, FileType};
use super::generated::{is_generated, is_ignored_output};
use super::ignore::{self, IgnoredRoot};
use super::names::{self, local};
use super::native;
use super::path;
use super::tracked::Tracked;
use crate::sort::Order as _;

/// The contents of one folder, sorted by name.
#[derive(Debug, Default)]
pub(super) struct Listing(Vec<Listed>);

#[derive(Debug)]
struct Listed {
    name: Box<str>,
    kind: FileType,
    /// `.ignore` matches it.
    is_excluded: bool,
}

impl Listing {
    /// The type of the entry `name`, without following links; `None` if there is no such entry.
    pub(super) fn get(&self, name: &str) -> Option<FileType> {
        let at = self.0.binary_search_by(|entry| (*entry.name).cmp(name)).ok()?;
        self.0.get(at).map(|entry| entry.kind)
    }

    /// The names of its files and links, without those that `.ignore` matches.
    pub(super) fn files(&self) -> impl Iterator<Item = &str> {
        self.0.iter().filter(|entry| !entry.kind.is_dir() && !entry.is_excluded).map(|entry| &*entry.name)
    }

    fn is_file(&self, name: &str) -> bool {
        self.get(name).is_some_and(|kind| kind.is_file())
    }
}

/// A file or folder that is not known to be ignored.
pub(super) struct Entry<'a> {
    /// Its path, normalised.
    pub(super) path: &'a str,
    pub(super) kind: FileType,
    /// It is ignored unless git tracks it, and git gives no answer. The walk does not enter such a folder.
    pub(super) is_undecided: bool,
}

/// Walks everything below the folder `root` that is not `excluded`: `visit` gets each entry, `listed` each folder with its list, and
/// `failed` what could not be opened. `listed` may end the walk.
///
/// The patterns that hide all of `ignored_root` do not count.
pub(super) fn walk(
    root: &str,
    ignored_root: Option<&IgnoredRoot>,
    tracked: &Tracked,
    excluded: impl Fn(&str, bool) -> bool,
    mut visit: impl FnMut(Entry<'_>),
    mut listed: impl FnMut(&str, Listing) -> ControlFlow<()>,
    mut failed: impl FnMut(&str, io::Error),
) {
    let real = fs::canonicalize(local(root)).unwrap_or_default();
    let real_root = native::from_system(&real);
    // The real path of the current entry, for matching patterns.
    let mut place = String::new();
    let mut folders = vec![(root.to_owned(), above(&real, ignored_root), Ignored::No)];
    while let Some((folder, rules, inherited)) = folders.pop() {
        let mut listing = match list(&folder) {
            Ok(listing) => listing,
            Err(e) => {
                failed(&folder, e);
                continue;
            }
        };
        // The real path is only needed if there are patterns to match.
        let below = folder.strip_prefix(root).unwrap_or(&folder).trim_start_matches('/');
        let real_path = || if below.is_empty() { real.clone() } else { real.join(below) };
        let rules = Rules::of(&listing, real_path, ignored_root, rules);
        let real_folder = if below.is_empty() { real_root.clone() } else { path::child(&real_root, below) };
        // A submodule has its own patterns.
        let inherited = if listing.get(".git").is_some() { Ignored::No } else { inherited };

        for Listed { name, kind, is_excluded } in &mut listing.0 {
            let path = path::child(&folder, name);
            if kind.is_dir() && is_generated(&path, &exists) {
                continue;
            }

            let mut ignored = Ignored::No;
            if let Some(rules) = &rules {
                place.clear();
                place.extend([real_folder.trim_end_matches('/'), "/", &**name]);
                ignored = rules.ignore(&place, kind.is_dir()).max(inherited);
            }
            *is_excluded = ignored == Ignored::Always;
            if *is_excluded || excluded(&path, kind.is_dir()) {
                continue;
            }
            if ignored == Ignored::UnlessTracked && kind.is_dir() && is_ignored_output(&path, &exists) {
                continue;
            }
            if ignored == Ignored::UnlessTracked && !tracked.has(&place) {
                if tracked.is_unknown(&place) {
                    visit(Entry { path: &path, kind: *kind, is_undecided: true });
                }
                continue;
            }

            visit(Entry { path: &path, kind: *kind, is_undecided: false });
            if kind.is_dir() {
                folders.push((path, rules.clone(), ignored));
            }
        }
        if listed(&folder, listing).is_break() {
            return;
        }
    }
}

fn list(folder: &str) -> io::Result<Listing> {
    let mut all = Vec::new();
    for entry in fs::read_dir(local(folder))? {
        let entry = entry?;
        let name = names::to_text(entry.file_name()).into_boxed_str();
        all.push(Listed { name, kind: entry.file_type()?, is_excluded: false });
    }
    all.order_by(|a, b| a.name.cmp(&b.name));
    Ok(Listing(all))
}

pub(super) fn exists(name: &str) -> bool {
    fs::exists(local(name))
}

/// What the ignore files say about an entry.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Ignored {
    No,
    /// By one of git's files.
    UnlessTracked,
    /// By `.ignore`.
    Always,
}

/// The ignore files of one folder and of those above it.
struct Rules {
    /// The offset in a real path where the part below the folder starts.
    start: usize,
    own: Vec<Pattern>,
    git: Vec<Pattern>,
    /// True for the top of a git work tree: git's patterns in folders above it do not count.
    top: bool,
    up: Option<Rc<Rules>>,
}

impl Rules {
    /// The rules in a folder: its own take precedence over those of `up`.
    fn of(
        listing: &Listing,
        real: impl FnOnce() -> PathBuf,
        ignored_root: Option<&IgnoredRoot>,
        up: Option<Rc<Rules>>,
    ) -> Option<Rc<Rules>> {
        let (own, git) = (listing.is_file(".ignore"), listing.is_file(".gitignore"));
        let top = listing.get(".git").is_some();
        if !own && !git && !top {
            return up;
        }
        Some(Rc::new(Rules::read(real(), own, git, top, ignored_root, up)))
    }

    fn read(
        folder: PathBuf,
        own: bool,
        git: bool,
        top: bool,
        ignored_root: Option<&IgnoredRoot>,
        up: Option<Rc<Rules>>,
    ) -> Rules {
        // A file that cannot be read has no patterns, as in git.
        let patterns = |file: &str| ignore::patterns(&fs::read(folder.join(file)).unwrap_or_default());
        let own = if own { patterns(".ignore") } else { Vec::new() };
        // Later lines win: the files in the work tree take precedence over those of the clone.
        let exclude = top && fs::is_file(folder.join(".git/info/exclude"));
        let mut all = if exclude { patterns(".git/info/exclude") } else { Vec::new() };
        if git {
            all.extend(patterns(".gitignore"));
        }
        let folder = native::from_system(&folder);
        if let Some(root) = ignored_root {
            root.remove_catch_all(&mut all, &folder);
        }
        Rules { own, git: all, start: start_below(&folder), top, up }
    }

    /// Is the file or folder at the real path `path` ignored? The nearest rule decides, and `.ignore` takes
    /// precedence over git's files.
    fn ignore(&self, path: &str, is_dir: bool) -> Ignored {
        let (mut own, mut git, mut in_tree) = (None, None, true);
        let mut rules = Some(self);
        while let Some(at) = rules {
            let below = path.get(at.start..).unwrap_or_default();
            own = own.or_else(|| ignore::verdict(&at.own, below, is_dir));
            if in_tree {
                git = git.or_else(|| ignore::verdict(&at.git, below, is_dir));
            }
            in_tree &= !at.top;
            rules = at.up.as_deref();
        }
        match (own, git) {
            (Some(true), _) => Ignored::Always,
            (None, Some(true)) => Ignored::UnlessTracked,
            _ => Ignored::No,
        }
    }
}

/// The offset in a real path where paths below `folder` start.
fn start_below(folder: &str) -> usize {
    folder.len() + usize::from(!folder.ends_with('/'))
}

/// The rules of the folders above the real path `root`, up to the top of its git work tree.
fn above(root: &Path, ignored_root: Option<&IgnoredRoot>) -> Option<Rc<Rules>> {
    if fs::exists(root.join(".git")) {
        return None;
    }
    let top = root.ancestors().skip(1).find(|a| fs::exists(a.join(".git")))?;
    let mut folders: Vec<&Path> = root.ancestors().skip(1).take_while(|a| a.starts_with(top)).collect();
    folders.reverse();
    folders.into_iter().fold(None, |up, folder| {
        let is_file = |name: &str| fs::is_file(folder.join(name));
        Some(Rc::new(Rules::read(
            folder.to_owned(),
            is_file(".ignore"),
            is_file(".gitignore"),
            folder == top,
            ignored_root,
            up,
        )))
    })
}
