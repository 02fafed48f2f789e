//! [`Files`] at an earlier revision, read with the `git` program, to find out what is new since then.
//!
//! Only objects in this clone are used: nothing is fetched, and no hooks or filters run. Files that git ignores
//! have no history, so they (a `.env`, a key store) are read as they are now.

use crate::hash::{HashMap, HashSet};
use std::collections::BTreeMap;
use std::fmt;
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::path::Path;
use std::process::{Child, ChildStdin, ChildStdout, Command, Stdio};
use std::sync::{Mutex, OnceLock, PoisonError};

use super::discovery::{self, Candidate};
use super::{DiskFiles, Files, Kind, ReadError, SIZE_LIMIT, path, walk};

/// The number of links to follow before treating them as a cycle.
const MOST_LINKS: usize = 40;

/// So many ids fit into any pipe, so writing them never waits for git, which may be waiting for us to read.
const IDS_AT_ONCE: usize = 60;

/// The files of one commit.
#[derive(Debug)]
pub struct GitFiles {
    disk: DiskFiles,
    /// The working directory and the top of the work tree, both as absolute real paths.
    here: String,
    top: String,
    tree: BTreeMap<String, Object>,
    /// The files that git tracks now.
    tracked: HashSet<String>,
    /// The files and folders that git ignores now. Few runs ask for them.
    ignored: OnceLock<HashSet<String>>,
    /// The files of the commit that discovery would list, but that are no longer on the disk.
    deleted: Mutex<Vec<String>>,
    reader: Mutex<CatFile>,
}

/// One file or link of the commit.
#[derive(Debug)]
struct Object {
    id: String,
    is_link: bool,
    is_executable: bool,
}

/// `git cat-file --batch`: ids in, contents out.
struct CatFile {
    child: Child,
    ask: ChildStdin,
    answer: BufReader<ChildStdout>,
    /// The contents that were read ahead, until they are asked for.
    ready: HashMap<String, Vec<u8>>,
    /// The number of missing contents.
    missing: usize,
}

impl fmt::Debug for CatFile {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("CatFile").field("missing", &self.missing).finish_non_exhaustive()
    }
}

impl Drop for CatFile {
    fn drop(&mut self) {
        // It may already have exited, which is fine.
        _ = self.child.kill();
        _ = self.child.wait();
    }
}

/// The target of a path in the commit.
enum Found<'t> {
    File(&'t Object),
    Directory,
    Missing,
    Outside,
}

impl GitFiles {
    /// The files at `revision` in the work tree that contains `folder`. `disk` has the files that git ignores.
    /// Before the first commit, `HEAD` has no files.
    ///
    /// # Errors
    /// The reason in one line: git is missing, there is no work tree, or this clone does not have the revision.
    pub fn at(revision: &str, folder: &str, disk: DiskFiles) -> Result<GitFiles, String> {
        let here = std::env::current_dir().and_then(std::fs::canonicalize).map_err(|e| e.to_string())?;
        let here = slashes(&here);
        let top = git(folder, &["rev-parse", "--show-toplevel"])
            .map_err(|e| format!("{}: {e}", if folder.is_empty() { "." } else { folder }))?;
        let top = slashes(&std::fs::canonicalize(line(&top)).map_err(|e| e.to_string())?);
        let list = match commit(&top, revision)? {
            Some(commit) => git(&top, &["ls-tree", "-r", "-z", "--full-tree", &commit])?,
            None => Vec::new(),
        };
        let tracked = git(&top, &["ls-files", "-z"])?;
        Ok(GitFiles {
            disk,
            here,
            tree: records(&list).filter_map(entry).collect(),
            tracked: records(&tracked).map(str::to_owned).collect(),
            ignored: OnceLock::new(),
            deleted: Mutex::default(),
            reader: Mutex::new(reader(&top)?),
            top,
        })
    }

    /// How many requested contents this clone does not have, as in a partial clone. If there are any, the
    /// result is incomplete.
    pub fn missing(&self) -> usize {
        self.reader.lock().unwrap_or_else(PoisonError::into_inner).missing
    }

    /// `name` relative to the top of the work tree; `None` if it is outside.
    fn in_tree(&self, name: &str) -> Option<String> {
        let whole = path::join(&self.here, name);
        if whole == self.top {
            return Some(String::new());
        }
        Some(whole.strip_prefix(&self.top)?.strip_prefix('/')?.to_owned())
    }

    /// The file of the commit at `path`, following links.
    fn find(&self, path: &str) -> Found<'_> {
        let mut path = path.to_owned();
        for _ in 0..MOST_LINKS {
            let link = prefixes(&path).find_map(|(prefix, rest)| {
                self.tree.get(prefix).filter(|o| o.is_link).map(|o| (prefix, rest, o))
            });
            let Some((prefix, rest, object)) = link else {
                return match self.tree.get(&path) {
                    Some(object) => Found::File(object),
                    None if self.holds(&path) => Found::Directory,
                    None => Found::Missing,
                };
            };
            let Ok(target) = self.content(&object.id) else { return Found::Missing };
            let Ok(target) = String::from_utf8(target) else { return Found::Missing };
            if target.starts_with('/') {
                return Found::Outside;
            }
            let joined = path::join(&path::join(path::parent(prefix), &target), rest);
            if joined.starts_with("..") {
                return Found::Outside;
            }
            path = joined;
        }
        Found::Missing
    }

    /// Does the commit have a file below `folder`?
    fn holds(&self, folder: &str) -> bool {
        let below = if folder.is_empty() { String::new() } else { format!("{folder}/") };
        let first = self.tree.range(below.clone()..).next();
        first.is_some_and(|(path, _)| path.starts_with(&below))
    }

    /// True for a file that git ignores. It is not in any commit, so it is read as it is now.
    fn has_no_past(&self, name: &str) -> bool {
        let Some(path) = self.in_tree(name) else { return true };
        !self.tree.contains_key(&path)
            && !self.tracked.contains(&path)
            && self.disk.kind(name) == Kind::File
            && prefixes(&path).any(|(prefix, _)| self.ignored().contains(prefix))
    }

    fn ignored(&self) -> &HashSet<String> {
        self.ignored.get_or_init(|| {
            let arguments = ["ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory"];
            let list = git(&self.top, &arguments).unwrap_or_default();
            records(&list).map(|path| path.trim_end_matches('/').to_owned()).collect()
        })
    }

    fn content(&self, id: &str) -> Result<Vec<u8>, ReadError> {
        let mut reader = self.reader.lock().unwrap_or_else(PoisonError::into_inner);
        let answer = reader.read(id).map_err(|e| ReadError::Other(e.to_string()))?;
        match answer {
            Some(content) => content,
            None => {
                reader.missing += 1;
                Err(ReadError::Other("this clone does not have it".to_owned()))
            }
        }
    }
}

impl CatFile {
    /// The content of the object `id`; `None` if the clone does not have it.
    fn read(&mut self, id: &str) -> std::io::Result<Option<Result<Vec<u8>, ReadError>>> {
        if let Some(content) = self.ready.remove(id) {
            return Ok(Some(Ok(content)));
        }
        self.ask.write_all(format!("{id}\n").as_bytes())?;
        self.next_answer()
    }

    /// Asks for many objects at once, which is quicker than waiting for each.
    fn read_ahead(&mut self, ids: &[&str]) -> std::io::Result<()> {
        for ids in ids.chunks(IDS_AT_ONCE) {
            self.ask.write_all((ids.join("\n") + "\n").as_bytes())?;
            for id in ids {
                if let Some(Ok(content)) = self.next_answer()? {
                    self.ready.insert((*id).to_owned(), content);
                }
            }
        }
        Ok(())
    }

    fn next_answer(&mut self) -> std::io::Result<Option<Result<Vec<u8>, ReadError>>> {
        let mut head = String::new();
        self.answer.read_line(&mut head)?;
        // `ID blob SIZE`, or `ID missing`.
        let Some(size) = head.trim_end().rsplit_once(' ').and_then(|(_, size)| size.parse::<u64>().ok())
        else {
            return Ok(None);
        };
        let mut content = Vec::new();
        let kept = (&mut self.answer).take(size.min(SIZE_LIMIT)).read_to_end(&mut content)?;
        let rest = size.saturating_sub(u64::try_from(kept).unwrap_or(size)) + 1;
        std::io::copy(&mut (&mut self.answer).take(rest), &mut std::io::sink())?;
        Ok(Some(if size > SIZE_LIMIT { Err(ReadError::TooLarge(size)) } else { Ok(content) }))
    }
}

impl Files for GitFiles {
    fn read(&self, name: &str) -> Result<Vec<u8>, ReadError> {
        if self.has_no_past(name) {
            return self.disk.read(name);
        }
        match self.find(&self.in_tree(name).unwrap_or_default()) {
            Found::File(object) => self.content(&object.id),
            Found::Directory => Err(ReadError::Directory),
            Found::Missing => Err(ReadError::Missing),
            Found::Outside => Err(ReadError::Outside),
        }
    }

    fn is_executable(&self, name: &str) -> bool {
        if self.has_no_past(name) {
            return self.disk.is_executable(name);
        }
        !matches!(self.find(&self.in_tree(name).unwrap_or_default()), Found::File(file) if !file.is_executable)
    }

    fn kind(&self, name: &str) -> Kind {
        if self.has_no_past(name) {
            return self.disk.kind(name);
        }
        match self.find(&self.in_tree(name).unwrap_or_default()) {
            Found::File(_) => Kind::File,
            Found::Directory => Kind::Directory,
            Found::Missing => Kind::Missing,
            Found::Outside => Kind::Other,
        }
    }

    fn target(&self, path: &str) -> Option<String> {
        self.disk.target(path)
    }

    fn is_ignored(&self, path: &str) -> bool {
        self.disk.is_ignored(path)
    }

    /// The current list without the new files, and with the deleted ones.
    fn listed(&self, wanted: &dyn Fn(&str) -> bool) -> Vec<String> {
        let mut found = self.disk.listed(wanted);
        found.retain(|name| self.kind(name) != Kind::Missing);
        let deleted = self.deleted.lock().unwrap_or_else(PoisonError::into_inner);
        found.extend(deleted.iter().filter(|name| wanted(path::file_name(name))).cloned());
        found.sort();
        found.dedup();
        found
    }

    /// Skips what discovery skips now, because ignore files have no history either.
    fn discover(&self, root: &str) -> (Vec<Candidate>, Vec<(String, ReadError)>) {
        let root = path::normalise(root);
        let Some(folder) = self.in_tree(&root) else { return self.disk.discover(&root) };
        if let Found::File(_) = self.find(&folder) {
            return (discovery::candidate(&root, true).into_iter().collect(), Vec::new());
        }
        let (now, _) = self.disk.discover(&root);
        let now: HashSet<&str> = now.iter().map(|c| c.path.as_str()).collect();
        let below = if folder.is_empty() { folder } else { folder + "/" };
        let (mut found, mut failed) = (Vec::new(), Vec::new());
        for tree_path in self.tree.range(below.clone()..).map(|(path, _)| path) {
            let Some(rest) = tree_path.strip_prefix(&below) else { break };
            let name = path::join(&root, rest);
            if path::parent(rest).split('/').any(walk::is_foreign)
                || self.disk.excluded().covers(&root, &name)
            {
                continue;
            }
            let skipped_now = (!now.contains(name.as_str())).then(|| self.disk.kind(&name));
            if skipped_now == Some(Kind::Missing) {
                self.deleted.lock().unwrap_or_else(PoisonError::into_inner).push(name.clone());
            }
            let Some(candidate) = discovery::candidate(&name, false) else { continue };
            if skipped_now == Some(Kind::File) {
                continue;
            }
            match self.kind(&name) {
                Kind::File => found.push(candidate),
                Kind::Directory => {}
                // A link whose target is missing or outside.
                Kind::Missing | Kind::Other => failed.push((name, ReadError::Outside)),
            }
        }
        found.sort();
        let ids = found.iter().filter_map(|one| Some(self.tree.get(&self.in_tree(&one.path)?)?.id.as_str()));
        // If this fails, so does the next read, which reports it.
        _ = self.reader.lock().unwrap_or_else(PoisonError::into_inner).read_ahead(&Vec::from_iter(ids));
        (found, failed)
    }
}

/// The id of the commit that `revision` names; `None` for `HEAD` before the first commit.
fn commit(top: &str, revision: &str) -> Result<Option<String>, String> {
    let wanted = format!("{revision}^{{commit}}");
    if let Ok(commit) = git(top, &["rev-parse", "--verify", "--quiet", "--end-of-options", &wanted]) {
        return Ok(Some(line(&commit)));
    }
    let is_unborn = git(top, &["rev-parse", "--verify", "--quiet", "HEAD"]).is_err();
    let is_shallow =
        || git(top, &["rev-parse", "--is-shallow-repository"]).is_ok_and(|is| line(&is) == "true");
    let hint = match revision {
        "HEAD" if is_unborn => return Ok(None),
        _ if is_unborn => "it has no commit yet",
        _ if revision.contains("..") => {
            "name one revision, not a range: the other side is the files as they are now"
        }
        _ if is_shallow() => {
            "this clone is shallow, so fetch it first: for example, `git fetch --depth=1 origin main`, then `--since FETCH_HEAD`"
        }
        _ => "name a commit, a branch or a tag, such as HEAD~1 or origin/main",
    };
    Err(format!("this clone has no revision `{revision}`; {hint}"))
}

/// For `a/b/c`: `a`, `a/b` and `a/b/c`, each with the rest.
fn prefixes(path: &str) -> impl Iterator<Item = (&str, &str)> {
    let ends = path.match_indices('/').map(|(i, _)| i).chain([path.len()]);
    ends.map(|end| (path.get(..end).unwrap_or(""), path.get(end..).unwrap_or("").trim_start_matches('/')))
}

/// A record of `ls-tree`: `MODE TYPE ID<TAB>PATH`. Submodules are not files of this repository.
fn entry(record: &str) -> Option<(String, Object)> {
    let (head, path) = record.split_once('\t')?;
    let mut words = head.split(' ');
    let (mode, kind, id) = (words.next()?, words.next()?, words.next()?);
    (kind == "blob").then(|| {
        (
            path.to_owned(),
            Object { id: id.to_owned(), is_executable: mode == "100755", is_link: mode == "120000" },
        )
    })
}

/// The records between NUL bytes. Names that are not UTF-8 are skipped, as on disk.
fn records(text: &[u8]) -> impl Iterator<Item = &str> {
    text.split(|b| *b == 0).filter_map(|record| std::str::from_utf8(record).ok()).filter(|r| !r.is_empty())
}

fn line(text: &[u8]) -> String {
    String::from_utf8_lossy(text).trim_end_matches(['\n', '\r']).to_owned()
}

fn slashes(path: &Path) -> String {
    let path = path.to_string_lossy();
    if cfg!(windows) { path.trim_start_matches(r"\\?\").replace('\\', "/") } else { path.into_owned() }
}

/// Variables that git sets for hooks, or that would select another repository (`git rev-parse
/// --local-env-vars`).
const LOCAL: [&str; 15] = [
    "GIT_ALTERNATE_OBJECT_DIRECTORIES",
    "GIT_COMMON_DIR",
    "GIT_CONFIG",
    "GIT_CONFIG_COUNT",
    "GIT_CONFIG_PARAMETERS",
    "GIT_DIR",
    "GIT_GRAFT_FILE",
    "GIT_IMPLICIT_WORK_TREE",
    "GIT_INDEX_FILE",
    "GIT_NO_REPLACE_OBJECTS",
    "GIT_OBJECT_DIRECTORY",
    "GIT_PREFIX",
    "GIT_REPLACE_REF_BASE",
    "GIT_SHALLOW_FILE",
    "GIT_WORK_TREE",
];

/// A git command that does not prompt, fetch, or start any program from a repository's settings.
fn command(folder: &str) -> Command {
    let mut command = Command::new("git");
    command
        .args(["-C", if folder.is_empty() { "." } else { folder }, "-c", "core.fsmonitor=false"])
        .env("GIT_NO_LAZY_FETCH", "1")
        .env("GIT_TERMINAL_PROMPT", "0")
        .env("GIT_OPTIONAL_LOCKS", "0")
        .stdin(Stdio::null());
    for name in LOCAL {
        command.env_remove(name);
    }
    command
}

/// The output of `git`; if it fails, its last line.
fn git(folder: &str, arguments: &[&str]) -> Result<Vec<u8>, String> {
    let output = command(folder).args(arguments).output().map_err(|e| format!("cannot run git: {e}"))?;
    if output.status.success() {
        return Ok(output.stdout);
    }
    let text = line(&output.stderr);
    let last = text.lines().next_back().unwrap_or("").trim_start_matches("fatal: ").to_owned();
    Err(if last.is_empty() { format!("git {} failed", arguments.first().unwrap_or(&"")) } else { last })
}

fn reader(folder: &str) -> Result<CatFile, String> {
    let fail = |e: std::io::Error| format!("cannot run git: {e}");
    let mut command = command(folder);
    command.args(["cat-file", "--batch"]).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null());
    let mut child = command.spawn().map_err(fail)?;
    match (child.stdin.take(), child.stdout.take()) {
        (Some(ask), Some(answer)) => {
            Ok(CatFile { child, ask, answer: BufReader::new(answer), ready: HashMap::default(), missing: 0 })
        }
        _ => Err("cannot run git".to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_a_record_of_a_tree() {
        let (path, object) = entry("120000 blob abc\ta b/c").unwrap();
        assert_eq!((path.as_str(), object.id.as_str(), object.is_link), ("a b/c", "abc", true));
        assert!(entry("160000 commit abc\tmodule").is_none());
    }

    #[test]
    fn a_path_has_prefixes() {
        let all: Vec<_> = prefixes("a/b/c").collect();
        assert_eq!(all, [("a", "b/c"), ("a/b", "c"), ("a/b/c", "")]);
    }
}
