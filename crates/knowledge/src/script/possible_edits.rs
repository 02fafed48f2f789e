//! Which settings of a property file are in doubt after edits that may or may not have run.

use super::edit::{AffectedSettings, ScriptEdit};
use super::lines::{EDIT_BUDGET, gap_for_change, is_setting, key_of, lines_changed_by};
use super::paths::{has_unknown_ending, may_be_same, may_expand_to};
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::{Holes as _, Text};
use std::collections::BTreeSet;

/// The number of copies of a file beyond which all of its settings are in doubt.
const MAX_COPIES: usize = 64;

/// An edit that may affect the file which [`PossibleEdits`] tracks.
#[derive(Clone, Copy)]
struct TrackedEdit<'e> {
    edit: &'e ScriptEdit,
    /// The settings of the tracked file that the edit may change, which can differ from [`ScriptEdit::affected_settings`].
    affected_settings: &'e AffectedSettings,
}

/// The edits that may have changed a file.
pub struct PossibleEdits<'e>(Vec<TrackedEdit<'e>>);

impl<'e> PossibleEdits<'e> {
    /// Follows a file through `edits`, and into its copies. `is_file` recognises the file's path.
    pub fn for_file(
        is_file: impl Fn(&Text) -> bool,
        edits: impl IntoIterator<Item = &'e ScriptEdit>,
    ) -> PossibleEdits<'e> {
        let mut relevant = Vec::new();
        let mut copies: Vec<&str> = Vec::new();
        // The edits of temporary files are pending until one of these files is written back to the tracked file or a copy of it.
        let mut temporary_files: HashSet<&str> = HashSet::default();
        let mut pending = Vec::new();
        for edit in edits {
            let is_tracked = |file: &Text| is_file(file) || is_among(file.as_str(), &copies);
            let target = edit.file.as_str();
            let mut sources = edit.source.iter().chain(edit.concatenated_files());
            let reads_temporary_file =
                sources.clone().any(|source| temporary_files.contains(source.as_str()));
            let is_derived = reads_temporary_file || sources.any(is_tracked);
            let tracked_edit = TrackedEdit {
                edit,
                affected_settings: settings_affected_in_tracked_file(edit, is_derived, is_tracked),
            };

            let writes_tracked_file = is_tracked(&edit.file);
            // A link is another name for the file, whatever its extension.
            let creates_copy = is_derived && (target.ends_with(".properties") || edit.program() == "ln");
            if writes_tracked_file || creates_copy {
                if copies.len() > MAX_COPIES {
                    return PossibleEdits(vec![TrackedEdit {
                        edit,
                        affected_settings: &AffectedSettings::All,
                    }]);
                }
                if !writes_tracked_file {
                    copies.push(target);
                }
                if reads_temporary_file {
                    relevant.append(&mut pending);
                }
                relevant.push(tracked_edit);
                continue;
            }
            if is_derived || temporary_files.contains(target) {
                temporary_files.insert(target);
                pending.push(tracked_edit);
            }
            // A target such as `"$FILE"` may be the tracked file.
            if has_unknown_ending(target)
                && let Some(affected_settings) = settings_affected_in_unknown_file(edit, is_derived)
            {
                relevant.push(TrackedEdit { edit, affected_settings });
            }
        }
        remove_ineffective(&mut relevant);
        PossibleEdits(relevant)
    }

    /// Follows the file at `path` through `edits`, and into its copies.
    ///
    /// If the end of `path` is unknown, as in `$CONFIG`, only property files are taken for it.
    pub fn for_path(path: &str, edits: impl IntoIterator<Item = &'e ScriptEdit>) -> PossibleEdits<'e> {
        let is_file = |file: &Text| {
            let written = file.as_str();
            if has_unknown_ending(written) || !may_be_same(path, written) {
                return false;
            }
            !has_unknown_ending(path) || written.ends_with(".properties")
        };
        PossibleEdits::for_file(is_file, edits)
    }

    /// Follows the file that the edit at index `at` writes through the later `edits`.
    ///
    /// Earlier edits that append or use `sed -i` are included if they are in a branch or a function, because they may run later.
    /// Edits for which `is_other_file` returns `true` are skipped.
    pub fn after(
        edits: &'e [ScriptEdit],
        at: usize,
        is_other_file: impl Fn(&ScriptEdit) -> bool,
    ) -> PossibleEdits<'e> {
        let Some((before, [origin, after @ ..])) = edits.split_at_checked(at) else {
            return PossibleEdits(Vec::new());
        };
        let is_in_place = |edit: &&ScriptEdit| edit.appends || (edit.is_sed() && edit.source.is_none());
        let candidates = before.iter().filter(|edit| edit.is_conditional).filter(is_in_place).chain(after);
        PossibleEdits::for_path(
            origin.file.as_str(),
            candidates.filter(|edit| edit.file.place() != origin.file.place() && !is_other_file(edit)),
        )
    }

    /// Returns the span of the edit that leaves the most in doubt, and a message about that edit.
    pub fn reason(&self) -> Option<(Span, String)> {
        let edit = self.0.iter().min_by_key(|tracked| Doubt::from_affected(tracked.affected_settings))?.edit;
        let gap = gap_for_change(&edit.file, edit.certainly_writes);
        Some((gap.span, gap.reason))
    }

    /// Returns, for each of the file's `settings`, whether the edits may have changed or removed it.
    pub fn may_affect_each(&self, settings: &[(&str, &str)]) -> Vec<bool> {
        let Some(keys) = self.affected_keys(settings) else { return vec![true; settings.len()] };
        let keys_with_holes: Vec<&String> = keys.iter().filter(|key| key.has_hole()).collect();
        settings
            .iter()
            .map(|(key, _)| {
                keys.contains(*key) || keys_with_holes.iter().any(|written| may_expand_to(written, key))
            })
            .collect()
    }

    /// Returns the keys of the lines that may have been added or removed, or `None` if any key may be affected.
    fn affected_keys(&self, settings: &[(&str, &str)]) -> Option<BTreeSet<String>> {
        // Every line that may be in the file.
        let mut lines: BTreeSet<String> =
            settings.iter().map(|(key, value)| format!("{key}={value}")).collect();
        let (mut keys, mut work) = (BTreeSet::new(), EDIT_BUDGET);
        for TrackedEdit { edit, affected_settings } in &self.0 {
            match affected_settings {
                AffectedSettings::All => return None,
                AffectedSettings::Unspecified => continue,
                AffectedSettings::Lines(text) if ends_inside_key(text.as_str()) => return None,
                AffectedSettings::Lines(text) => {
                    keys.extend(text.as_str().lines().map(key_of));
                    lines.extend(text.as_str().lines().map(str::to_owned));
                    continue;
                }
                AffectedSettings::Filters(filters) => {
                    for words in filters {
                        let changed = lines_changed_by(words, &lines, &mut work)?;
                        keys.extend(changed.iter().map(|line| key_of(line)));
                        lines.extend(changed);
                    }
                }
                AffectedSettings::Mentioned => {}
            }
            // `lines` lacks the file's comments and spacing, so a pattern may match more than was simulated.
            work = work.checked_sub(settings.len())?;
            let mentioned = settings.iter().filter(|(key, value)| edit.may_change(key, value));
            keys.extend(mentioned.map(|(key, _)| (*key).to_owned()));
        }
        Some(keys)
    }
}

/// How much of a file an edit leaves in doubt, from the most to the least.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Doubt {
    AllSettings,
    SomeSettings,
    NoParticularSetting,
}

impl Doubt {
    fn from_affected(settings: &AffectedSettings) -> Doubt {
        match settings {
            AffectedSettings::All => Doubt::AllSettings,
            AffectedSettings::Unspecified => Doubt::NoParticularSetting,
            _ => Doubt::SomeSettings,
        }
    }
}

/// Returns `true` if `file` may be one of the `copies`. A path with an unknown ending could match too many, and so matches none.
fn is_among(file: &str, copies: &[&str]) -> bool {
    !has_unknown_ending(file) && copies.iter().any(|copy| may_be_same(copy, file))
}

/// Removes the `edits` that put no setting in doubt.
fn remove_ineffective(edits: &mut Vec<TrackedEdit<'_>>) {
    // A plain copy has no filters, and changes no setting.
    edits.retain(|tracked| match tracked.affected_settings {
        AffectedSettings::Filters(filters) => !filters.is_empty(),
        _ => true,
    });
    // Removing the file only matters if the file is written again afterwards.
    while edits.pop_if(|tracked| tracked.edit.program() == "rm").is_some() {}
}

/// Returns the settings of the tracked file that `edit` may change. `is_derived` means that the edit reads that file's content.
fn settings_affected_in_tracked_file(
    edit: &ScriptEdit,
    is_derived: bool,
    is_tracked: impl Fn(&Text) -> bool,
) -> &AffectedSettings {
    let overwrites = !edit.appends
        && (edit.source.is_some() || matches!(edit.affected_settings, AffectedSettings::Lines(_)));
    // In both cases, nothing remains of the tracked content.
    if (overwrites && !is_derived) || edit.empties_its_source {
        return &AffectedSettings::All;
    }
    // In `cat defaults.properties FILE > merged.properties`, the lines of the tracked file come last, so they take effect.
    let is_last_in_concatenation = is_derived
        && edit.program() == "cat"
        && edit.changes_content
        && !is_tracked(&edit.file)
        && edit.source.as_ref().is_some_and(is_tracked);
    if is_last_in_concatenation { &AffectedSettings::Unspecified } else { &edit.affected_settings }
}

/// Returns the settings that an edit of an unknown file, as in `>> "$FILE"`, may change.
///
/// Returns `None` if nothing suggests that the file holds settings, because it is then far more likely to be a log.
fn settings_affected_in_unknown_file(edit: &ScriptEdit, is_derived: bool) -> Option<&AffectedSettings> {
    match &edit.affected_settings {
        AffectedSettings::Lines(text) if text.as_str().lines().any(is_setting) => {
            Some(&edit.affected_settings)
        }
        AffectedSettings::Filters(_) | AffectedSettings::Unspecified => Some(&edit.affected_settings),
        // The parser uses `{` for a redirected compound command whose output is unknown.
        AffectedSettings::All if is_derived || edit.program() == "{" => Some(&AffectedSettings::Unspecified),
        _ => None,
    }
}

/// Returns `true` if the last line of `text` has neither a `=` nor a line break, so that the next write may complete its key.
fn ends_inside_key(text: &str) -> bool {
    text.rsplit('\n').next().is_none_or(|last_line| !last_line.is_empty() && !last_line.contains('='))
}

#[cfg(test)]
mod tests {
    use super::ends_inside_key;

    #[test]
    fn finds_unfinished_keys() {
        assert!(ends_inside_key("node.id=1\nlog."));
        assert!(!ends_inside_key("node.id=1\n"));
        assert!(!ends_inside_key("node.id="));
    }
}
