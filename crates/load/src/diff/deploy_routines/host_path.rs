//! Resolves paths on a host, even if the working directory or the start of the path is unknown, as in `$DATA/kafka`.

use super::variables::{VariableWithDefault, partly_known};
use crate::shared::prelude::*;
use crate::shared::search::variable_references::is_variable_name_char;
use crate::shared::shell::resolved::{ShellDirectory, is_on_host, resolve_shell_path};
use kraftlint_model::storage::partly_known::with_variable_names;
use kraftlint_reading::text::HOLE;

/// The unknown start of a path is taken for the checkout if its source text contains one of these words.
const CHECKOUT_WORDS: [&str; 7] =
    ["CI_PROJECT_DIR", "CURDIR", "PWD", "WORKSPACE", "pwd", "show-toplevel", "workspace"];

/// A variable with one of these names is taken for the folder of its script, as in `$(dirname "$SCRIPT_DIR")`.
const SCRIPT_FOLDER_VARIABLES: [&str; 6] =
    ["dir", "here", "script_dir", "script_path", "scriptdir", "scripts_dir"];

/// A path or a glob pattern on a host. Its unknown variables are written as `${NAME}`.
#[derive(Clone, Default)]
pub(super) struct HostPath {
    /// The variable or command substitution with which the path begins, or the empty string if there is none.
    base: String,
    /// The path below `base`. Without a base, a relative path starts in the shell's initial working directory.
    tail: String,
    /// The paths in the repository that this path may refer to.
    pub(super) repository_paths: Vec<String>,
}

impl HostPath {
    /// Returns the working directory of a command.
    ///
    /// `repository_paths` are dropped if the script has changed to an unknown or an absolute folder.
    pub(super) fn working_directory(
        sources: &Sources,
        folder: &ShellDirectory,
        repository_paths: Vec<String>,
    ) -> HostPath {
        if folder.has_unknown_base && !is_on_host(&folder.path_from_base) {
            let base = match folder.unknown_base_span {
                Some(hole) => HostPath::from_hole(sources, hole),
                None => HostPath { base: HOLE.to_string(), ..HostPath::default() },
            };
            return base.join(&folder.path_from_base);
        }

        let repository_paths = if is_on_host(&folder.path) { Vec::new() } else { repository_paths };
        HostPath { base: String::new(), tail: folder.path.clone(), repository_paths }
    }

    /// Returns the working directory of a command that starts a node, which is known to correspond to `repository_folder`.
    pub(super) fn start_directory(
        sources: &Sources,
        folder: &ShellDirectory,
        repository_folder: &str,
    ) -> HostPath {
        let repository_paths = vec![repository_folder.to_owned()];
        HostPath { repository_paths, ..HostPath::working_directory(sources, folder, Vec::new()) }
    }

    /// Returns the folder that a variable or a command substitution stands for.
    fn from_hole(sources: &Sources, hole: Span) -> HostPath {
        let reference = partly_known(sources, Text::hole(hole).slice()).references.concat();
        let base = match VariableWithDefault::parse(&reference).map(|variable| variable.name) {
            Some("HOME") => return HostPath { tail: "~".to_owned(), ..HostPath::default() },
            Some(name) => format!("${{{name}}}"),
            None => reference,
        };
        let repository_paths = possible_repository_folders(&sources.text(hole), sources.name(hole.file));
        HostPath { base, tail: String::new(), repository_paths }
    }

    /// Resolves `written_path` from this folder. A path that begins with `${NAME:-default}` has a second result for the default.
    pub(super) fn resolve(&self, sources: &Sources, written_path: Slice<'_>) -> Vec<HostPath> {
        let parts = partly_known(sources, written_path);
        let (Some(rest), Some((leading_reference, later_references))) =
            (parts.text.strip_prefix(HOLE), parts.references.split_first())
        else {
            return vec![self.join(&with_variable_names(&parts.text, &parts.references))];
        };

        let rest = with_variable_names(rest, later_references);
        let base = HostPath::from_hole(sources, written_path.range(0..HOLE.len_utf8()).span());
        let with_variable = if !rest.is_empty() && !rest.starts_with('/') {
            // `${DATA}.old` is next to the folder `${DATA}`, and not below it.
            HostPath { tail: base.full_path() + &rest, ..HostPath::default() }
        } else if leading_reference == "${PWD}" {
            self.join(rest.trim_start_matches('/'))
        } else {
            base.join(rest.trim_start_matches('/'))
        };

        let mut paths = vec![with_variable];
        if let Some(default) =
            VariableWithDefault::parse(leading_reference).and_then(|variable| variable.default)
            && !default.is_empty()
        {
            paths.push(self.join(&format!("{default}{rest}")));
        }
        paths
    }

    fn join(&self, path: &str) -> HostPath {
        if is_on_host(path) {
            return HostPath { tail: path::normalise(path), ..HostPath::default() };
        }
        let repository_paths = self.repository_paths.iter().map(|folder| path::join(folder, path)).collect();
        HostPath { base: self.base.clone(), tail: resolve_shell_path(&self.tail, path), repository_paths }
    }

    fn full_path(&self) -> String {
        if self.tail.is_empty() { self.base.clone() } else { path::child(&self.base, &self.tail) }
    }

    /// Returns the full path, unless it depends on the shell's initial working directory.
    pub(super) fn absolute(&self) -> Option<String> {
        let path = self.full_path();
        if is_on_host(&path) || path.starts_with(['$', '`', HOLE]) { Some(path) } else { None }
    }

    /// Returns the paths in the repository that this path may refer to, narrowed down by a [start directory](HostPath::start_directory).
    ///
    /// If a node starts in `/opt/app`, which corresponds to the folder `deploy`, then `/opt/app/data` is `deploy/data`.
    pub(super) fn locate_in_repository(&self, start_directory: &HostPath) -> Vec<String> {
        if self.base == start_directory.base
            && let Some(below_start) = self.tail.strip_prefix(&path::child(&start_directory.tail, ""))
            && let Some(start_folder) = start_directory.repository_paths.first()
        {
            let path = path::join(start_folder, below_start);
            // Without candidates of its own, the path only counts if it does not depend on the shell's initial directory.
            let is_only_candidate = self.repository_paths.is_empty() && start_directory.absolute().is_some();
            if is_only_candidate || self.repository_paths.contains(&path) {
                return vec![path];
            }
        }
        self.repository_paths.clone()
    }
}

/// Returns the folders of the repository that an `expression` such as `$(dirname "$0")` may stand for in the script at `script_path`.
fn possible_repository_folders(expression: &str, script_path: &str) -> Vec<String> {
    // The slashes in `${0%/*}`, `/..` and `>/dev/null` do not lead into a subfolder.
    let names_subfolder =
        expression.split('/').skip(1).any(|name| !starts_with_any(name, &["*", "..", "dev", "null"]));
    if names_subfolder {
        return Vec::new();
    }

    // `${0%/*}`, `..` and `dirname` each remove the last component of a path.
    let levels_up: usize =
        ["%/*", "..", "dirname"].iter().map(|marker| expression.matches(marker).count()).sum();
    if contains_any(expression, &["$0", "${0", "BASH_SOURCE"]) {
        return vec![path::join(script_path, &"../".repeat(levels_up))];
    }

    let lower_case = expression.to_ascii_lowercase();
    let mut names = lower_case.split(|c| !is_variable_name_char(c));
    let is_above_script = levels_up > 0 && names.any(|name| SCRIPT_FOLDER_VARIABLES.contains(&name));
    // `$(cd "$WEB" && pwd)` may be any folder.
    let is_checkout = contains_any(expression, &CHECKOUT_WORDS) && !expression.contains("cd ");
    if !is_above_script && !is_checkout {
        return Vec::new();
    }
    // The exact folder is unknown, so each one above the script is a candidate.
    path::folders_above(script_path).map(str::to_owned).collect()
}
