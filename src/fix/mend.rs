//! `--fix` and `--diff`: applies fixes in memory until none is left, and checks the files again after each step.
//!
//! A fix that makes things worse, or does not cure its finding, is left out. To find it among many that are
//! applied together, they are halved. Those of many clusters are first tried in each cluster by itself.

use std::collections::BTreeMap;

use super::by_cluster::FindingsByCluster;
use crate::fix::{self, Plan, cure};
use crate::input::RunInput;
use crate::output;
use kraftlint_checks::diagnostic::{Code, Diagnostic, Edit, Fix, Safety, Severity};
use kraftlint_checks::report::Report;
use kraftlint_checks::{ProblemCounts, join_names};
use kraftlint_engine::fixes::{self, FixRegression};
use kraftlint_model::Model;
use kraftlint_model::diff::effective;
use kraftlint_model::mention::{marking, mention};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::{Files, FilteredFiles, OverlayFiles, Sources, fs};

/// Fixes may uncover more findings with fixes. No real file needs more rounds.
const ROUNDS: usize = 8;

/// Halving the fixes of this many clusters takes longer than checking each by itself.
const MANY_CLUSTERS: usize = 8;

/// Files with fixes, still in memory.
pub(crate) struct FixedFiles {
    /// What is found in them.
    pub(crate) report: Report,
    /// The number of findings that are fixed.
    pub(crate) fixed: usize,
    /// For each of them, its file, its rule and what the fix did.
    done: Vec<String>,
    model: Model,
    health: ProblemCounts,
    /// For each fix that is left out, a sentence that says why.
    left_out: Vec<String>,
    /// The contents of the changed files, before and after, by name.
    texts: BTreeMap<String, (Vec<u8>, Vec<u8>)>,
}

impl FixedFiles {
    /// Each changed file: its name, and its contents before and after.
    pub(crate) fn texts(&self) -> impl Iterator<Item = (&str, &[u8], &[u8])> {
        self.texts.iter().map(|(name, (old, new))| (name.as_str(), old.as_slice(), new.as_slice()))
    }

    /// Which effective values differ from those `before` the fixes, and which fixes are left out.
    pub(crate) fn notes(&self, before: (&Model, &Sources)) -> Vec<String> {
        let after = (&self.model, &self.report.sources);
        let changes =
            (self.fixed > 0).then(|| output::changes(&effective::changes(before, after), before.1, after.1));
        changes
            .into_iter()
            .flatten()
            .chain(self.left_out.iter().map(|line| output::plain(line).into_owned()))
            .collect()
    }

    /// What was fixed, below a heading.
    pub(crate) fn list(&self) -> impl Iterator<Item = String> {
        let lines = self.done.iter().map(|line| format!("  {}", output::plain(line)));
        (self.fixed > 0).then(|| "Applied these fixes:".to_owned()).into_iter().chain(lines)
    }
}

/// Applies the fixes, safe ones first: then only what unsafe ones do is blamed on them.
pub(crate) fn mend(input: &RunInput, allow_unsafe: bool) -> FixedFiles {
    let disk = input.disk();
    let mut mender = Mender::new(input, &disk);
    mender.run(false);
    if allow_unsafe {
        mender.run(true);
    }
    mender.finish()
}

/// Only applies the fixes of `findings`, which have the same severity.
#[cfg(target_family = "wasm")]
pub(crate) fn mend_only(input: &RunInput, findings: &[&Diagnostic], allow_unsafe: bool) -> FixedFiles {
    let disk = input.disk();
    let mut mender = Mender::new(input, &disk);
    let severity = findings.first().map_or(Severity::Info, |first| first.severity);
    mender.accept(&Vec::from_iter(findings.iter().map(|d| d.fingerprint)), severity, allow_unsafe);
    mender.finish()
}

/// The findings whose fix `--fix --unsafe-fixes` would leave out. `None` if that takes more than `most_trials`.
pub(super) fn left_out(
    input: &RunInput,
    files: &dyn Files,
    most_trials: usize,
) -> Option<HashMap<u64, SkippedFixReason>> {
    let mut mender = Mender { trials_left: most_trials, ..Mender::new(input, files) };
    mender.run(false);
    mender.run(true);
    (mender.trials_left > 0).then_some(mender.refused)
}

/// Why a fix is left out.
pub(super) struct SkippedFixReason {
    harm: FixRegression,
    /// The finding that it would bring, in one line.
    brings: Option<String>,
    /// What to do instead, if it only makes its node differ from others with the same fault in the baseline.
    together: Option<String>,
}

impl SkippedFixReason {
    fn new(
        harm: FixRegression,
        fixed: Option<&Diagnostic>,
        before: &FixedFiles,
        after: &Report,
    ) -> SkippedFixReason {
        let known = HashSet::from_iter(before.report.diagnostics.iter().map(|old| &old.message));
        let is_it = |new: &&Diagnostic| {
            matches!(harm, FixRegression::Finding(code) if code == new.code) && !known.contains(&new.message)
        };
        let brings = after.diagnostics.iter().find(is_it).map(|new| output::in_one_line(new, &after.sources));
        let drifts =
            matches!(harm, FixRegression::Finding(Code::KL314)) && before.report.suppressed.by_baseline > 0;
        let together = fixed.filter(|_| drifts).and_then(|finding| fix_together(finding, before));
        SkippedFixReason { harm, brings, together }
    }

    /// Takes the fix from `finding`. Its help has the same change, so that says what else is needed.
    pub(super) fn apply_to(&self, finding: &mut Diagnostic) {
        let had_fix = !std::mem::take(&mut finding.fixes).is_empty();
        if had_fix && let Some(advice) = &self.together {
            finding.add_advice(advice.clone());
        } else if had_fix && let Some(next) = &self.brings {
            finding.add_advice(format!(
                "This change alone is not enough. Before you deploy it, also correct {next}."
            ));
        }
    }
}

/// Names the other nodes of the cluster that have the setting of `finding` with the same value, and how to fix all.
fn fix_together(finding: &Diagnostic, run: &FixedFiles) -> Option<String> {
    let (own, key) = (finding.nodes.first()?, finding.keys.first()?);
    let nodes = run.model.nodes.iter();
    let values = HashMap::from_iter(
        nodes.filter_map(|node| Some((&node.name, node.settings.get(key)?.value.as_str()))),
    );
    let value = values.get(own)?;

    let _marking = marking();
    let members = run.report.clusters.get(finding.cluster?)?.nodes.iter().map(|node| &node.name);
    let others = Vec::from_iter(
        members.filter(|name| *name != own && values.get(name) == Some(value)).map(|name| mention(name)),
    );
    let is_safe = finding.fixes.iter().any(|fix| fix.safety == Safety::Safe);
    let unsafe_fixes = if is_safe { "" } else { " --unsafe-fixes" };
    (!others.is_empty()).then(|| {
        format!(
            "The baseline hides the same problem on {}. To fix all nodes together, add --no-baseline --select {} \
             --fix{unsafe_fixes}.",
            join_names(&others),
            finding.code.id()
        )
    })
}

struct Mender<'i> {
    input: &'i RunInput,
    files: &'i dyn Files,
    trials_left: usize,
    mended: FixedFiles,
    /// The findings whose fix is left out, by fingerprint.
    refused: HashMap<u64, SkippedFixReason>,
}

impl<'i> Mender<'i> {
    fn new(input: &'i RunInput, files: &'i dyn Files) -> Mender<'i> {
        let (report, model, health) = input.lint_for_fixes(files);
        let mended = FixedFiles {
            report,
            model,
            health,
            fixed: 0,
            done: Vec::new(),
            left_out: Vec::new(),
            texts: BTreeMap::new(),
        };
        Mender { input, files, trials_left: usize::MAX, mended, refused: HashMap::default() }
    }

    fn finish(self) -> FixedFiles {
        let Mender { mut mended, refused, .. } = self;
        // A check without findings does not mark them, but the changed values are printed.
        kraftlint_checks::hide_secret_variables(&mended.model, &mut mended.report.sources);
        for d in &mut mended.report.diagnostics {
            let harm = match refused.get(&d.fingerprint) {
                Some(refusal) => {
                    refusal.apply_to(d);
                    refusal.harm.to_string()
                }
                None if d.is_fix_withheld => "change more of the text than one node's values".to_owned(),
                None => continue,
            };
            d.fixes.clear();
            let file = mended.report.sources.file(d.primary.span.file);
            let (line, _) = file.position(d.primary.span.start);
            mended.left_out.push(format!(
                "Skipped the fix for {} at {}:{line}, because it would {harm}",
                d.code.id(),
                file.name()
            ));
        }
        mended
    }

    fn run(&mut self, allow_unsafe: bool) {
        for _ in 0..ROUNDS {
            let before = self.mended.fixed;
            for severity in [Severity::Error, Severity::Warning, Severity::Info] {
                let findings = self
                    .mended
                    .report
                    .diagnostics
                    .iter()
                    .filter(|d| d.severity == severity && !d.fixes.is_empty());
                let open: Vec<u64> =
                    findings.map(|d| d.fingerprint).filter(|d| !self.refused.contains_key(d)).collect();
                self.accept(&open, severity, allow_unsafe);
            }
            if self.mended.fixed == before {
                break;
            }
        }
    }

    /// Applies the harmless fixes of these findings, which all have this `severity`.
    fn accept(&mut self, findings: &[u64], severity: Severity, allow_unsafe: bool) {
        if self.try_together(findings, severity, allow_unsafe) {
            return;
        }
        self.refused.extend(self.refused_in_parts(findings, severity, allow_unsafe));
        let rest = Vec::from_iter(findings.iter().copied().filter(|one| !self.refused.contains_key(one)));
        self.accept_halves(&rest, severity, allow_unsafe);
    }

    fn accept_halves(&mut self, findings: &[u64], severity: Severity, allow_unsafe: bool) {
        let (first, second) = findings.split_at(findings.len() / 2);
        for half in [first, second] {
            if !self.try_together(half, severity, allow_unsafe) {
                self.accept_halves(half, severity, allow_unsafe);
            }
        }
    }

    /// The fixes that already do harm in their own cluster. The others still have to be tried with all files.
    fn refused_in_parts(
        &self,
        findings: &[u64],
        severity: Severity,
        allow_unsafe: bool,
    ) -> HashMap<u64, SkippedFixReason> {
        let mut refused = HashMap::default();
        let parts = FindingsByCluster::new(
            &self.mended.report,
            &self.mended.model,
            &findings.iter().copied().collect(),
        );
        if parts.all.len() < MANY_CLUSTERS {
            return refused;
        }

        let texts = self.mended.texts().map(|(name, _, new)| (name.to_owned(), new.to_vec()));
        let so_far = OverlayFiles::new(self.files, texts.collect());
        for part in &parts.all {
            let files = FilteredFiles::new(&so_far, |file| parts.needs(part, file));
            let mut alone = Mender::new(self.input, &files);
            if !alone.try_together(&part.findings, severity, allow_unsafe) {
                alone.accept_halves(&part.findings, severity, allow_unsafe);
            }
            refused.extend(alone.refused);
        }
        refused
    }

    /// Applies all of these fixes or none. Returns false if they do harm, and it is open which of them.
    fn try_together(&mut self, findings: &[u64], severity: Severity, allow_unsafe: bool) -> bool {
        let wanted: HashSet<u64> = findings.iter().copied().collect();
        let is_wanted = |d: &Diagnostic| wanted.contains(&d.fingerprint) && self.may_change(d);
        let plan = kraftlint_engine::fixes::plan_for(&self.mended.report, allow_unsafe, is_wanted);
        if plan.applied == 0 || self.trials_left == 0 {
            return true;
        }
        self.trials_left -= 1;

        let applied = self.applied(&plan, &wanted);
        let (now, next) = (&self.mended, self.after(&plan, &applied));
        let fixed = Vec::from_iter(applied.iter().map(|(finding, _)| *finding));
        let harm = if !cure::are_cured(&fixed, &now.report, &next.report) {
            Some(FixRegression::NoCure)
        } else if allow_unsafe {
            fixes::harm((&now.model, &now.health), (&next.model, &next.health), severity)
        } else {
            // Safe fixes have been tried already. What they uncover was wrong before.
            None
        };

        match (harm, findings) {
            (None, _) => self.mended = next,
            (Some(harm), [one]) => drop(
                self.refused
                    .insert(*one, SkippedFixReason::new(harm, fixed.first().copied(), now, &next.report)),
            ),
            (Some(_), _) => return false,
        }
        true
    }

    /// With standard input, only that text can be changed.
    fn may_change(&self, d: &Diagnostic) -> bool {
        let Some(stdin) = &self.input.stdin else { return true };
        let mut edits = d.fixes.iter().flat_map(|fix| &fix.edits);
        edits.all(|edit| self.mended.report.sources.name(edit.span.file) == stdin.name)
    }

    /// Those of the `wanted` findings that `plan` fixes, each with its fix.
    fn applied(&self, plan: &Plan, wanted: &HashSet<u64>) -> Vec<(&Diagnostic, &Fix)> {
        // Two fixes may insert at one place. The plan only adapts the line ends of the one that it takes.
        let same_edit = |edit: &Edit| (edit.span, edit.replacement.replace(['\r', '\n'], ""));
        let taken: HashSet<_> = plan.files.iter().flat_map(|(_, edits)| edits).map(same_edit).collect();
        let is_taken = |fix: &&Fix| fix.edits.iter().all(|edit| taken.contains(&same_edit(edit)));

        let findings = self.mended.report.diagnostics.iter().filter(|d| wanted.contains(&d.fingerprint));
        findings.filter_map(|d| Some((d, d.fixes.iter().find(is_taken)?))).collect()
    }

    /// The files with `plan` applied, too.
    fn after(&self, plan: &Plan, applied: &[(&Diagnostic, &Fix)]) -> FixedFiles {
        let sources = &self.mended.report.sources;
        let mut new = HashMap::default();
        for (id, edits) in &plan.files {
            let file = sources.file(*id);
            // A file that is read under two names is fixed once.
            new.entry(identity(file.name())).or_insert_with(|| fix::apply(file, edits));
        }
        let mut texts = self.mended.texts.clone();
        for file in sources.ids().map(|id| sources.file(id)) {
            if let Some(bytes) = new.get(&identity(file.name())) {
                let old = || (file.content().to_disk_bytes(), Vec::new());
                texts.entry(file.name().to_owned()).or_insert_with(old).1.clone_from(bytes);
            }
        }
        texts.retain(|_, (old, new)| old != new);
        let changed: HashMap<String, Vec<u8>> =
            texts.iter().map(|(name, (_, new))| (name.clone(), new.clone())).collect();
        let (report, model, health) = self.input.lint_for_fixes(&OverlayFiles::new(self.files, changed));

        let mut done = self.mended.done.clone();
        for (finding, fix) in applied {
            let Some(edit) = fix.edits.first() else { continue };
            done.push(format!("{}: {} {}", sources.name(edit.span.file), finding.code.id(), fix.message));
        }
        FixedFiles {
            report,
            model,
            health,
            done,
            fixed: self.mended.fixed + plan.applied,
            left_out: Vec::new(),
            texts,
        }
    }
}

fn identity(name: &str) -> String {
    fs::file_identity(name).unwrap_or_else(|| name.to_owned())
}
