//! Searches the repository's compose files and env files for paths that a command gives only in part.
//!
//! A *pattern* is a path with holes in place of unknown variables, such as `compose.$STAGE.yml`.

use std::cell::OnceCell;

use crate::budget::Budget;
use crate::by_name;
use crate::compose::commands::ComposeCommand;
use crate::compose::load::LoadedProject;
use crate::compose::recognise::OVERRIDE_FILES;
use crate::compose::start::{self, StartEvidence};
use crate::hash::{HashMap, HashSet};
use crate::sort::distinct;
use crate::source::{FileId, Files, Sources, path};
use crate::text::{self, HOLE, Holes as _};

/// A compose file that a relative path refers to, and the folder from which that path leads to it.
pub(super) struct LocatedFile {
    pub(super) file: FileId,
    pub(super) working_directory: String,
}

/// A file that matches a pattern.
struct PatternMatch {
    /// The path as the command would have it, such as `compose.prod.yml`.
    written: String,
    /// The part of the path that stands for the variable, such as `prod`.
    value: String,
}

/// The compose files and env files of a repository.
pub(super) struct ComposeFileIndex<'f> {
    files: &'f dyn Files,
    compose_paths: Vec<String>,
    compose_files_by_name: HashMap<String, Vec<FileId>>,
    env_paths: OnceCell<Vec<String>>,
    /// Limits the work of all searches together. Once it runs out, they find nothing.
    budget: Budget,
}

impl<'f> ComposeFileIndex<'f> {
    pub(super) fn new(
        files: &'f dyn Files,
        sources: &Sources,
        stacks: &[LoadedProject],
    ) -> ComposeFileIndex<'f> {
        let mut compose_paths = Vec::new();
        let mut compose_files_by_name: HashMap<String, Vec<FileId>> = HashMap::default();
        for &file in distinct(stacks.iter().flat_map(|stack| &stack.project.files)) {
            let file_path = sources.name(file);
            compose_files_by_name.entry(path::file_name(file_path).to_owned()).or_default().push(file);
            compose_paths.push(file_path.to_owned());
        }
        ComposeFileIndex {
            files,
            compose_paths,
            compose_files_by_name,
            env_paths: OnceCell::new(),
            budget: Budget::for_guesses(),
        }
    }

    /// Returns a copy of `command` for each file that matches its first pattern, or the command itself if there is no match.
    pub(super) fn expand_patterns(&self, command: ComposeCommand) -> Vec<ComposeCommand> {
        let (pattern, candidates) =
            if let Some(pattern) = command.files.iter().find(|written| written.has_hole()) {
                (pattern, self.compose_paths.as_slice())
            } else if let Some(pattern) = command.env_files.iter().find(|written| written.has_hole()) {
                (pattern, self.env_paths())
            } else {
                return vec![command];
            };

        let mut expanded = Vec::new();
        for matched in self.find_matches(&command, pattern, candidates) {
            let mut copy = command.clone();
            // All holes are assumed to be the same variable, as in `-f compose.$STAGE.yml --env-file $STAGE.env`.
            for written in copy.files.iter_mut().chain(&mut copy.env_files) {
                *written = if written == pattern {
                    matched.written.clone()
                } else {
                    written.replace(HOLE, &matched.value)
                };
            }
            // The script is not known to run with this value.
            if copy.evidence == StartEvidence::Command {
                copy.evidence = StartEvidence::Described;
            }
            expanded.push(copy);
        }
        if expanded.is_empty() { vec![command] } else { expanded }
    }

    /// Returns the `candidates` that match `pattern`, from the first of the command's possible folders that has any.
    ///
    /// The variable never stands for several folders, for a file that the command already names, or for a default override file.
    fn find_matches(
        &self,
        command: &ComposeCommand,
        pattern: &str,
        candidates: &[String],
    ) -> Vec<PatternMatch> {
        let (Some((prefix, _)), Some((_, suffix))) = (pattern.split_once(HOLE), pattern.rsplit_once(HOLE))
        else {
            return Vec::new();
        };
        // `-f "$FILE"` would match every file.
        if prefix.is_empty() && suffix.is_empty() {
            return Vec::new();
        }

        for folder in &command.working_directories {
            if !self.budget.spend_steps(candidates.len()) {
                break;
            }
            let full_pattern = path::join(folder, pattern);
            let full_prefix = full_pattern.split(HOLE).next().unwrap_or_default();
            let mut matches = Vec::new();
            for file in candidates.iter().filter(|file| text::matches_with_holes(&full_pattern, file)) {
                let Some(value) = file.strip_prefix(full_prefix).and_then(|rest| rest.strip_suffix(suffix))
                else {
                    continue;
                };
                let written = format!("{prefix}{value}{suffix}");
                let has_same_depth = file.matches('/').count() == full_pattern.matches('/').count();
                if has_same_depth
                    && !command.files.contains(&written)
                    && !OVERRIDE_FILES.contains(&path::file_name(file))
                {
                    matches.push(PatternMatch { written, value: value.to_owned() });
                }
            }

            // If `prod` and `staging` match, the variable is a stage, and `monitoring` is hardly meant.
            let is_stage = |matched: &PatternMatch| start::stage_in_name(&matched.value).is_some();
            if matches.iter().any(is_stage) {
                matches.retain(is_stage);
            }
            if !matches.is_empty() {
                return matches;
            }
        }
        Vec::new()
    }

    /// Returns `true` if an env file matches `pattern`, with a value in place of the hole that satisfies `predicate`.
    pub(super) fn any_env_file_matches(&self, pattern: &str, predicate: impl Fn(&str) -> bool) -> bool {
        let Some((prefix, suffix)) = pattern.split_once(HOLE) else { return false };
        if !by_name::is_env_file(pattern) {
            return false;
        }
        let env_paths = self.env_paths();
        let mut values = env_paths.iter().filter_map(|file| file.strip_prefix(prefix)?.strip_suffix(suffix));
        self.budget.spend_steps(env_paths.len()) && values.any(predicate)
    }

    /// Returns the compose file below the folder `top` whose path ends in `relative`, if there is exactly one.
    pub(super) fn find_unique_below(
        &self,
        top: &str,
        relative: &str,
        sources: &Sources,
    ) -> Option<LocatedFile> {
        let with_same_name = self.compose_files_by_name.get(path::file_name(relative))?;
        if !self.budget.spend_steps(with_same_name.len()) {
            return None;
        }
        let mut matches = with_same_name.iter().filter_map(|&file| {
            let folder = sources.name(file).strip_suffix(relative)?.strip_suffix('/')?;
            path::is_below(folder, top).then(|| LocatedFile { file, working_directory: folder.to_owned() })
        });
        let first = matches.next()?;
        if matches.next().is_some() { None } else { Some(first) }
    }

    /// Returns, for each of `paths`, the nearest enclosing folder that has a compose file somewhere below it.
    pub(super) fn nearest_folders_with_compose_files(&self, paths: &[String]) -> HashSet<String> {
        if paths.is_empty() {
            return HashSet::default();
        }
        let with_files: HashSet<&str> =
            self.compose_paths.iter().flat_map(|file| path::folders_above(file)).collect();
        let nearest = paths
            .iter()
            .filter_map(|file| path::folders_above(file).find(|folder| with_files.contains(folder)));
        nearest.map(str::to_owned).collect()
    }

    /// Returns the paths of the env files, without samples, backups and ignored files. They are listed on first use.
    fn env_paths(&self) -> &[String] {
        self.env_paths.get_or_init(|| {
            let mut paths = self.files.listed(&|name| name.contains("env") || !name.contains('.'));
            paths.retain(|file| {
                by_name::is_env_file(file)
                    && !by_name::is_sample_backup_or_note(file)
                    && !self.files.is_ignored(file)
            });
            paths
        })
    }
}
