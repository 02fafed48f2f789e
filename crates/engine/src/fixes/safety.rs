//! The one place that decides whether a fix is safe: it is applied in memory, and the effective values are compared.
//!
//! A value may only change if it is the reason why its program does not start. Such a node may still have data, so the values that decide
//! what becomes of the data may never change.

use super::{ReportInput, plan};
use crate::loading;
use kraftlint_checks::ProblemCounts;
use kraftlint_checks::diagnostic::{Edit, Safety};
use kraftlint_checks::report::Report;
use kraftlint_checks::settings::{Detail, Settings};
use kraftlint_knowledge::kafka::data_keys;
use kraftlint_model::Model;
use kraftlint_model::diff::effective::{self, ConfiguredProgram, EffectiveEntry};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::{FileId, FilteredFiles, OverlayFiles, Sources, Span, path};

/// Which fixes lose their status if a trial fails. All are tried together, and the rest again, so there are at most three trials.
#[derive(Clone, Copy)]
enum Blame {
    /// Those on the line of a changed value.
    Lines,
    /// Those in any file of the changed program.
    Files,
    All,
}

/// Where the values are that must not have changed.
#[derive(Default)]
struct Changed {
    lines: HashSet<(FileId, usize)>,
    files: HashSet<FileId>,
}

/// Makes every fix unsafe that is not shown to be safe. Costs nothing unless a rule proposes a safe one.
pub(super) fn prove(report: &mut Report, model: &Model, health: &ProblemCounts, run: &ReportInput<'_>) {
    for blame in [Blame::Lines, Blame::Files, Blame::All] {
        let plan = plan(report, false);
        let sources = &report.sources;
        let changed =
            if plan.applied == 0 { Changed::default() } else { trial(&plan, (model, sources), health, run) };
        let tried: HashSet<Span> =
            plan.files.iter().flat_map(|(_, edits)| edits).map(|edit| edit.span).collect();
        let is_blamed = |edit: &Edit| match blame {
            Blame::Lines => changed.lines.contains(&line(sources, edit.span)),
            Blame::Files => changed.files.contains(&edit.span.file),
            Blame::All => !changed.files.is_empty(),
        };
        for fix in report.diagnostics.iter_mut().flat_map(|d| &mut d.fixes) {
            if fix.edits.iter().any(|edit| !tried.contains(&edit.span) || is_blamed(edit)) {
                fix.safety = Safety::Unsafe;
            }
        }
        if changed.files.is_empty() {
            return;
        }
    }
}

/// Reads the programs whose files `plan` edits once more, with these edits.
fn trial(
    plan: &plan::Plan,
    (model, sources): (&Model, &Sources),
    health: &ProblemCounts,
    run: &ReportInput<'_>,
) -> Changed {
    let edited: HashSet<FileId> = plan.files.iter().map(|(file, _)| *file).collect();
    let is_edited = |program: &ConfiguredProgram<'_>| program.files.iter().any(|file| edited.contains(file));
    let before = effective::programs(model, sources);
    let needed: HashSet<&FileId> = before.iter().filter(|p| is_edited(p)).flat_map(|p| &p.files).collect();
    let folders: HashSet<&str> =
        needed.into_iter().flat_map(|file| path::folders_above(sources.name(*file))).collect();
    let nearby = FilteredFiles::new(run.files, |name| folders.contains(path::parent(name)));
    let settings = Settings { detail: Detail::Names, renderer: None, ..run.settings.clone() };
    let loaded = loading::load(&OverlayFiles::new(&nearby, plan.texts(sources)), run.roots, &settings);
    let (new_report, new_model, new_health) = kraftlint_checks::examine(loaded, &settings);
    let after = effective::programs(&new_model, &new_report.sources);
    let mut changed = Changed::default();
    for (old, new) in effective::pairs(&before, &after).filter(|(old, _)| is_edited(old)) {
        // Even a key with its default value can stop a node: some must not be set together.
        let mut is_harmed = new.is_none() || new_health.may_fail(&old.name) && !health.may_fail(&old.name);
        let mut entries: HashMap<String, Vec<&EffectiveEntry<'_>>> = HashMap::default();
        for entry in &old.entries {
            entries.entry(entry.key.to_ascii_lowercase()).or_default().push(entry);
        }
        for change in new.map(|new| old.changes(new)).unwrap_or_default() {
            let written = entries.get(&change.key.to_ascii_lowercase()).into_iter().flatten();
            let mut names = written.clone().map(|entry| entry.name.0).chain([change.key.as_str()]);
            if data_keys::data_at_stake(&change.key).is_some()
                || !names.any(|name| health.fails_for(&old.name, name))
            {
                is_harmed = true;
                changed.lines.extend(
                    written.flat_map(|entry| [entry.name.1, entry.span]).map(|span| line(sources, span)),
                );
            }
        }
        if is_harmed {
            changed.files.extend(&old.files);
        }
    }
    changed
}

fn line(sources: &Sources, span: Span) -> (FileId, usize) {
    (span.file, sources.file(span.file).line_of(span.start))
}
