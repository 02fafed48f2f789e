//! Which settings of a property file are in doubt after edits that may or may not have run.

use super::edit::{AffectedSettings, ScriptEdit};
use super::lines::{WORK, changed, changed_by, is_setting, key_of};
use super::paths::{fits, is_vague, may_be_same};
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::{Holes as _, Text};
use std::collections::BTreeSet;

/// With more copies than this, all of a file is unknown.
const MOST_COPIES: usize = 64;

/// The edits that may have changed a file.
pub struct PossibleEdits<'e>(Vec<(&'e ScriptEdit, &'e AffectedSettings)>);

impl<'e> PossibleEdits<'e> {
    /// Follows the file whose path `is_it` through `edits`, and into its copies.
    pub fn about(
        is_it: impl Fn(&Text) -> bool,
        edits: impl IntoIterator<Item = &'e ScriptEdit>,
    ) -> PossibleEdits<'e> {
        let (mut found, mut copies) = (Vec::new(), Vec::new());
        // What happens to a temporary file only counts if it becomes a property file again.
        let (mut pending, mut temporary) = (Vec::new(), HashSet::default());
        for edit in edits {
            let is_own = |file: &Text| {
                is_it(file)
                    || !is_vague(file.as_str())
                        && copies.iter().any(|copy: &&str| may_be_same(copy, file.as_str()))
            };
            let name = edit.file.as_str();
            let mut sources = edit.source.iter().chain(edit.parts());
            let returns = sources.clone().any(|source| temporary.contains(source.as_str()));
            let is_derived = returns || sources.any(is_own);
            let replaces =
                !edit.appends && (edit.source.is_some() || matches!(edit.reach, AffectedSettings::Lines(_)));
            let reach = match &edit.reach {
                _ if replaces && !is_derived || edit.empties_its_source => &AffectedSettings::All,
                // Its own lines come last, so they count.
                _ if is_derived
                    && edit.program() == "cat"
                    && edit.changes
                    && !is_own(&edit.file)
                    && edit.source.as_ref().is_some_and(is_own) =>
                {
                    &AffectedSettings::Unseen
                }
                reach => reach,
            };
            if is_own(&edit.file) || is_derived && (name.ends_with(".properties") || edit.program() == "ln") {
                if copies.len() > MOST_COPIES {
                    return PossibleEdits(vec![(edit, &AffectedSettings::All)]);
                }
                if !is_own(&edit.file) {
                    copies.push(name);
                }
                if returns {
                    found.append(&mut pending);
                }
                found.push((edit, reach));
                continue;
            }
            if is_derived || temporary.contains(name) {
                temporary.insert(name);
                pending.push((edit, reach));
            }
            // It is far more likely to be a log, unless it gets settings.
            if is_vague(name) {
                match &edit.reach {
                    AffectedSettings::Lines(text) if text.as_str().lines().any(is_setting) => {
                        found.push((edit, &edit.reach))
                    }
                    AffectedSettings::Filters(_) | AffectedSettings::Unseen => {
                        found.push((edit, &edit.reach))
                    }
                    AffectedSettings::All if is_derived || edit.program() == "{" => {
                        found.push((edit, &AffectedSettings::Unseen))
                    }
                    _ => {}
                }
            }
        }
        found.retain(|(_, reach)| !matches!(reach, AffectedSettings::Filters(filters) if filters.is_empty()));
        // Only if the file is made again does it matter that it was removed.
        while found.pop_if(|(edit, _)| edit.program() == "rm").is_some() {}
        PossibleEdits(found)
    }

    /// The same for the file at `path`.
    pub fn about_path(path: &str, edits: impl IntoIterator<Item = &'e ScriptEdit>) -> PossibleEdits<'e> {
        PossibleEdits::about(
            |file| {
                !is_vague(file.as_str())
                    && may_be_same(path, file.as_str())
                    && (!is_vague(path) || file.as_str().ends_with(".properties"))
            },
            edits,
        )
    }

    /// The same for the file that edit number `at` writes. Where a condition or a function has an edit says little about when it runs.
    pub fn after(
        edits: &'e [ScriptEdit],
        at: usize,
        is_other_file: impl Fn(&ScriptEdit) -> bool,
    ) -> PossibleEdits<'e> {
        let Some((before, [origin, after @ ..])) = edits.split_at_checked(at) else {
            return PossibleEdits(Vec::new());
        };
        let is_change = |edit: &&ScriptEdit| edit.appends || edit.is_sed() && edit.source.is_none();
        let all = before.iter().filter(|edit| edit.is_conditional).filter(is_change).chain(after);
        PossibleEdits::about_path(
            origin.file.as_str(),
            all.filter(|edit| edit.file.place() != origin.file.place() && !is_other_file(edit)),
        )
    }

    /// The edit that leaves the most in doubt: its place, and what to say about it.
    pub fn reason(&self) -> Option<(Span, String)> {
        let rank = |reach: &AffectedSettings| match reach {
            AffectedSettings::All => 0,
            AffectedSettings::Unseen => 2,
            _ => 1,
        };
        let (edit, _) = self.0.iter().min_by_key(|(_, reach)| rank(reach))?;
        let gap = changed(&edit.file, edit.is_evident);
        Some((gap.span, gap.why))
    }

    /// For each of the file's `settings`, whether it may have another value now, or none.
    pub fn concerns(&self, settings: &[(&str, &str)]) -> Vec<bool> {
        let Some(keys) = self.keys(settings) else { return vec![true; settings.len()] };
        let open: Vec<&String> = keys.iter().filter(|key| key.has_hole()).collect();
        settings
            .iter()
            .map(|(key, _)| keys.contains(*key) || open.iter().any(|open| fits(open, key)))
            .collect()
    }

    /// The keys of the lines that may have come or gone. `None` for all.
    fn keys(&self, settings: &[(&str, &str)]) -> Option<BTreeSet<String>> {
        // Every line that may be in the file.
        let mut lines: BTreeSet<String> =
            settings.iter().map(|(key, value)| format!("{key}={value}")).collect();
        let (mut keys, mut work) = (BTreeSet::new(), WORK);
        for (edit, reach) in &self.0 {
            match reach {
                AffectedSettings::All => return None,
                AffectedSettings::Unseen => continue,
                AffectedSettings::Lines(text) => {
                    // The next write may complete a key.
                    text.as_str().rsplit('\n').next().filter(|rest| rest.is_empty() || rest.contains('='))?;
                    keys.extend(text.as_str().lines().map(key_of));
                    lines.extend(text.as_str().lines().map(str::to_owned));
                    continue;
                }
                AffectedSettings::Filters(filters) => {
                    for words in filters {
                        let changed = changed_by(words, &lines, &mut work)?;
                        keys.extend(changed.iter().map(|line| key_of(line)));
                        lines.extend(changed);
                    }
                }
                AffectedSettings::Mentioned => {}
            }
            // A pattern may also match a comment, or a line with other spaces.
            work = work.checked_sub(settings.len())?;
            keys.extend(
                settings
                    .iter()
                    .filter(|(key, value)| edit.speaks_of(key, value))
                    .map(|(key, _)| (*key).to_owned()),
            );
        }
        Some(keys)
    }
}
