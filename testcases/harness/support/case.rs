//! Cases: folders of real files with a `case.toml` that says which findings they must have.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use kraftlint_checks::diagnostic::{Code, Severity};
use kraftlint_checks::path_base::PathBase;
use kraftlint_checks::settings::{Choice, Pattern, Settings};
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_reading::source::{DiskFiles, Files as _, MemoryFiles, native};
use serde::Deserialize;
use serde::de::IgnoredAny;

use super::{links, scratch};

/// A folder with a `case.toml`.
#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Case {
    /// Its path below `testcases/rules/`, or else below `testcases/`: `systems/notes/correct`.
    #[serde(skip)]
    pub(crate) name: String,
    #[serde(skip)]
    pub(crate) folder: PathBuf,
    /// The rule that it belongs to, according to the name of the folder above.
    #[serde(skip)]
    pub(crate) rule: Option<Code>,
    pub(crate) about: String,
    #[serde(default)]
    pub(crate) args: Vec<String>,
    pub(crate) errors: BTreeSet<String>,
    pub(crate) warnings: Option<BTreeSet<String>>,
    pub(crate) infos: Option<BTreeSet<String>>,
    #[serde(default)]
    pub(crate) places: Vec<Place>,
    pub(crate) clusters: Option<u64>,
    pub(crate) nodes: Option<u64>,
    pub(crate) exit: Option<i32>,
    /// A near-miss: its rule must not report anything.
    #[serde(default)]
    pub(crate) clean: bool,
    /// The symbolic links that its copy gets, each with its target.
    #[serde(default)]
    links: BTreeMap<String, String>,
    #[serde(skip)]
    copy: OnceLock<PathBuf>,
    /// For whoever reads the case.
    #[serde(rename = "notes")]
    _notes: Option<IgnoredAny>,
}

/// `CODE path:line text`
#[derive(Clone, Deserialize)]
#[serde(try_from = "String")]
pub(crate) struct Place {
    pub(crate) code: String,
    pub(crate) path: String,
    pub(crate) line: u64,
    pub(crate) text: Option<String>,
}

/// The folder of the package.
pub(crate) fn root() -> PathBuf {
    // Cargo does not build again when a checkout moves, so the path of the build may be out of date.
    let folder = std::env::var_os("CARGO_MANIFEST_DIR").unwrap_or(env!("CARGO_MANIFEST_DIR").into());
    // A build for Wine has the path of Linux, without a drive.
    std::path::absolute(folder).unwrap()
}

/// A copy of a folder of the package, in which the program can run without seeing the rest.
pub(crate) fn copy_of(folder: &str) -> PathBuf {
    scratch::copy_of(&root().join(folder))
}

/// Every case, by name.
pub(crate) fn all() -> Vec<Case> {
    let top = root().join("testcases");
    let mut cases: Vec<Case> = files_named(&top, "case.toml").iter().map(|path| read(&top, path)).collect();
    cases.sort_by(|a, b| a.name.cmp(&b.name));
    cases
}

/// The files called `name` below `folder`.
pub(crate) fn files_named(folder: &Path, name: &str) -> Vec<PathBuf> {
    files_below(folder).into_iter().filter(|p| p.file_name().is_some_and(|n| n == name)).collect()
}

/// Every file below `folder`, sorted; links are not followed.
pub(crate) fn files_below(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).unwrap_or_else(|e| panic!("{}: {e}", folder.display()));
    let mut entries: Vec<_> = entries.map(Result::unwrap).collect();
    // The same order as that of whole paths, which are slow to compare.
    entries.sort_by_cached_key(fs::DirEntry::file_name);

    let mut found = Vec::new();
    for entry in entries {
        if entry.file_type().unwrap().is_dir() {
            found.extend(files_below(&entry.path()));
        } else {
            found.push(entry.path());
        }
    }
    found
}

fn read(top: &Path, path: &Path) -> Case {
    let text = fs::read_to_string(path).unwrap_or_else(|e| panic!("{}: {e}", path.display()));
    let case: Case = toml::from_str(&text).unwrap_or_else(|e| panic!("{}: {e}", path.display()));
    assert!(!case.about.trim().is_empty(), "{}: `about` is empty", path.display());
    let folder = path.parent().unwrap();
    let above = folder.parent().and_then(Path::file_name).unwrap_or_default();
    let name = folder.strip_prefix(top.join("rules")).or(folder.strip_prefix(top)).unwrap();
    Case {
        name: name.to_string_lossy().replace('\\', "/"),
        folder: folder.to_owned(),
        rule: rule_of(&above.to_string_lossy()),
        ..case
    }
}

/// The rule that a folder `KLnnn-name` belongs to. A name that matches no rule is a mistake.
fn rule_of(folder: &str) -> Option<Code> {
    let (id, name) = folder.split_once('-')?;
    if !id.starts_with("KL") || !id[2..].bytes().all(|b| b.is_ascii_digit()) {
        return None;
    }
    let rule = kraftlint_checks::diagnostic::code::META.iter().find(|m| m.id == id && m.name == name);
    Some(rule.unwrap_or_else(|| panic!("testcases/**/{folder}: there is no such rule")).code)
}

impl TryFrom<String> for Place {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Place, Self::Error> {
        let (code, rest) = text.split_once(' ').unwrap_or_default();
        // A path may contain spaces and colons; the line number is followed by a space.
        for (colon, _) in rest.match_indices(':') {
            let (path, tail) = (&rest[..colon], &rest[colon + 1..]);
            let digits = tail.bytes().take_while(u8::is_ascii_digit).count();
            let (line, text) = tail.split_at(digits);
            if digits > 0 && (text.is_empty() || text.starts_with(' ')) {
                return Ok(Place {
                    code: code.to_owned(),
                    path: path.to_owned(),
                    line: line.parse().unwrap(),
                    text: Some(text.trim_start()).filter(|t| !t.is_empty()).map(str::to_owned),
                });
            }
        }
        Err("a place is `CODE path:line text`")
    }
}

impl Case {
    /// Its files in memory, by path in its folder; `None` if some are links.
    pub(crate) fn files(&self) -> Option<MemoryFiles> {
        if !self.links.is_empty() {
            return None;
        }
        let mut files = MemoryFiles::default();
        for path in files_below(&self.folder) {
            let name = path.strip_prefix(&self.folder).unwrap().to_string_lossy().replace('\\', "/");
            let ours = name == "case.toml" || name.ends_with(".snap") || name.ends_with(".snap.new");
            if !ours {
                files.insert(&name, fs::read(&path).unwrap());
                if name.ends_with(".sh") && !DiskFiles::below(&["."]).is_executable(&path.to_string_lossy()) {
                    files.forbid_execution(&name);
                }
            }
        }
        Some(files)
    }

    /// The copy of the case in which the program runs, with its links. It lasts until the test ends.
    pub(crate) fn on_disk(&self) -> &Path {
        self.copy.get_or_init(|| {
            let copy = scratch::copy_of(&self.folder);
            for (link, target) in &self.links {
                links::symlink(target, &copy.join(link));
            }
            copy
        })
    }

    /// The case with a copy of its own, which is the only folder in a work tree.
    pub(crate) fn in_repository(&self) -> Case {
        let case = Case { copy: OnceLock::new(), ..self.clone() };
        fs::create_dir(case.on_disk().with_file_name(".git")).unwrap();
        case
    }

    /// True if the case uses a settings file, which only the program reads.
    pub(crate) fn has_settings(&self) -> bool {
        self.args.iter().any(|arg| arg == "--config")
    }

    /// True if the case has a saved state, which only the program reads.
    pub(crate) fn has_state(&self) -> bool {
        self.args.iter().any(|arg| arg == "--state")
    }

    /// True if the case compares two folders, which only the program does.
    pub(crate) fn is_change(&self) -> bool {
        self.args.iter().any(|arg| arg == "--before")
    }

    /// The folder that paths are relative to in the program.
    pub(crate) fn path_base(&self) -> PathBase {
        let folder = native::from_system(self.on_disk());
        PathBase { working_directory: folder.clone(), folder }
    }
}

/// The settings for command-line arguments, as far as cases need them, and the PATHs.
pub(crate) fn settings(args: &[String]) -> (Settings, Vec<String>) {
    let mut settings = Settings::new();
    let mut choice = Choice::default();
    let mut roots = Vec::new();
    let mut rest = args.iter();
    while let Some(arg) = rest.next() {
        let (name, glued) = match arg.split_once('=') {
            Some((name, value)) if name.starts_with("--") => (name, Some(value.to_owned())),
            _ => (arg.as_str(), None),
        };
        let mut value =
            || glued.clone().or_else(|| rest.next().cloned()).unwrap_or_else(|| panic!("{name}: no value"));
        let rules = |text: String| text.split(',').map(Pattern::new).collect::<Vec<_>>();
        match name {
            "--one-cluster" => settings.one_cluster = true,
            "--kafka-version" => settings.kafka_version = Some(VersionSet::parse_range(&value())),
            "--deployment" => {
                settings.production = value() == "prod";
                settings.development = !settings.production;
            }
            "--select" => choice.select.extend(rules(value())),
            "--ignore" => choice.ignore.extend(rules(value())),
            "--env" => {
                let value = value();
                let (k, v) = value.split_once('=').expect("--env K=V");
                settings.compose.env.push((k.to_owned(), v.to_owned()));
            }
            "--env-file" => settings.compose.env_files.push(value()),
            "--compose-profile" => settings.compose.profiles.push(value()),
            "-f" | "--file" => settings.compose.files.push(value()),
            "--fail-on" => {
                settings.fail_on = match value().as_str() {
                    "error" => Some(Severity::Error),
                    "warning" => Some(Severity::Warning),
                    "info" => Some(Severity::Info),
                    _ => None,
                }
            }
            "--config" | "--before" | "--state" => _ = value(),
            "--allow-empty" => {}
            path if !path.starts_with('-') => roots.push(path.to_owned()),
            _ => panic!("testcases/harness/support/case.rs does not know the argument {arg}"),
        }
    }
    settings.choose(&choice);
    if roots.is_empty() {
        roots.push(".".to_owned());
    }
    (settings, roots)
}
