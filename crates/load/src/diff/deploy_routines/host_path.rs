//! Where a path on the host leads, although its start or the working directory may be unknown.

use super::variables::{name_and_default, partly_known};
use crate::shared::prelude::*;
use crate::shared::search::variable_references::is_in_name;
use crate::shared::shell::resolved::{ShellDirectory, is_on_host, path_on_host};
use kraftlint_model::storage::partly_known::with_variable_names;
use kraftlint_reading::text::HOLE;

/// The unknown start of a path is taken for the checkout if it is written with one of these words.
const FOR_CHECKOUT: [&str; 7] =
    ["CI_PROJECT_DIR", "CURDIR", "PWD", "WORKSPACE", "pwd", "show-toplevel", "workspace"];

/// A variable with one of these names is taken for the folder of its script, as in `$(dirname "$SCRIPT_DIR")`.
const FOR_SCRIPT_FOLDER: [&str; 6] = ["dir", "here", "script_dir", "script_path", "scriptdir", "scripts_dir"];

/// A path or a pattern. Its unknown variables are written as `${NAME}`.
#[derive(Clone, Default)]
pub(super) struct HostPath {
    /// The variable or the command that gives its first folder. Empty if it has no such start.
    start: String,
    /// The rest. Without a `start`, a relative way begins in the folder in which the shell began.
    way: String,
    /// The paths of the repository that it may be.
    pub(super) candidates: Vec<String>,
}

impl HostPath {
    /// The working directory of a command. `candidates` only count if the script has not left the folders that it names.
    pub(super) fn of_directory(
        sources: &Sources,
        folder: &ShellDirectory,
        candidates: Vec<String>,
    ) -> HostPath {
        if folder.is_guessed && !is_on_host(&folder.way) {
            let unknown = || HostPath { start: HOLE.to_string(), ..HostPath::default() };
            let start = folder.unknown_start.map_or_else(unknown, |hole| HostPath::of_hole(sources, hole));
            return start.join(&folder.way);
        }
        let candidates = if is_on_host(&folder.path) { Vec::new() } else { candidates };
        HostPath { start: String::new(), way: folder.path.clone(), candidates }
    }

    /// The working directory of a command that starts the project in the folder `in_repository`.
    pub(super) fn of_start(sources: &Sources, folder: &ShellDirectory, in_repository: &str) -> HostPath {
        let candidates = vec![in_repository.to_owned()];
        HostPath { candidates, ..HostPath::of_directory(sources, folder, Vec::new()) }
    }

    fn of_hole(sources: &Sources, hole: Span) -> HostPath {
        let reference = partly_known(sources, Text::hole(hole).slice()).references.concat();
        let start = match name_and_default(&reference) {
            Some(("HOME", _)) => return HostPath { way: "~".to_owned(), ..HostPath::default() },
            Some((name, _)) => format!("${{{name}}}"),
            None => reference,
        };
        let candidates = folders_in_checkout(&sources.text(hole), sources.name(hole.file));
        HostPath { start, way: String::new(), candidates }
    }

    /// Where `written` leads from this folder. `${NAME:-default}` at its start gives two paths.
    pub(super) fn resolve(&self, sources: &Sources, written: Slice<'_>) -> Vec<HostPath> {
        let parts = partly_known(sources, written);
        let (Some(rest), Some((first, others))) =
            (parts.text.strip_prefix(HOLE), parts.references.split_first())
        else {
            return vec![self.join(&with_variable_names(&parts.text, &parts.references))];
        };

        let rest = with_variable_names(rest, others);
        let start = HostPath::of_hole(sources, written.range(0..HOLE.len_utf8()).span());
        let by_name = if !rest.is_empty() && !rest.starts_with('/') {
            // `${DATA}.old` is next to that folder.
            HostPath { way: start.whole() + &rest, ..HostPath::default() }
        } else if first == "${PWD}" {
            self.join(rest.trim_start_matches('/'))
        } else {
            start.join(rest.trim_start_matches('/'))
        };
        let default = name_and_default(first).and_then(|(_, default)| default).filter(|one| !one.is_empty());
        [by_name].into_iter().chain(default.map(|default| self.join(&format!("{default}{rest}")))).collect()
    }

    fn join(&self, way: &str) -> HostPath {
        if is_on_host(way) {
            return HostPath { way: path::normalise(way), ..HostPath::default() };
        }
        let candidates = self.candidates.iter().map(|folder| path::join(folder, way)).collect();
        HostPath { start: self.start.clone(), way: path_on_host(&self.way, way), candidates }
    }

    fn whole(&self) -> String {
        if self.way.is_empty() { self.start.clone() } else { path::child(&self.start, &self.way) }
    }

    /// The whole path, if it does not depend on where the shell began.
    pub(super) fn absolute(&self) -> Option<String> {
        Some(self.whole()).filter(|whole| is_on_host(whole) || whole.starts_with(['$', '`', HOLE]))
    }

    /// The paths of the repository that it may be, given the directory of a [start](HostPath::of_start).
    pub(super) fn in_repository(&self, start: &HostPath) -> Vec<String> {
        let rest = self.way.strip_prefix(&path::child(&start.way, "")).filter(|_| self.start == start.start);
        let below_start = rest.zip(start.candidates.first()).map(|(rest, folder)| path::join(folder, rest));
        let has_only_start = self.candidates.is_empty() && start.absolute().is_some();
        match below_start {
            Some(path) if has_only_start || self.candidates.contains(&path) => vec![path],
            _ => self.candidates.clone(),
        }
    }
}

/// The folders of the repository that an unknown text in `script`, such as `$(dirname "$0")`, may stand for.
fn folders_in_checkout(written: &str, script: &str) -> Vec<String> {
    let names_other_folder =
        written.split('/').skip(1).any(|name| !starts_with_any(name, &["*", "..", "dev", "null"]));
    if names_other_folder {
        return Vec::new();
    }
    let levels_up: usize = ["%/*", "..", "dirname"].iter().map(|sign| written.matches(sign).count()).sum();
    if contains_any(written, &["$0", "${0", "BASH_SOURCE"]) {
        return vec![path::join(script, &"../".repeat(levels_up))];
    }
    let lower = written.to_ascii_lowercase();
    let is_above_script =
        levels_up > 0 && lower.split(|sign| !is_in_name(sign)).any(|name| FOR_SCRIPT_FOLDER.contains(&name));
    // `$(cd "$WEB" && pwd)` may be any folder.
    let is_checkout = is_above_script || contains_any(written, &FOR_CHECKOUT) && !written.contains("cd ");
    path::folders_above(script).filter(|_| is_checkout).map(str::to_owned).collect()
}
