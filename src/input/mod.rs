//! Decides which files a run reads, and with which settings. The command line, the language server and the playground all run their
//! checks through this module.

pub(crate) mod baseline;
mod earlier;
mod last_commit;
mod merge;
mod moved;
pub(crate) mod nested;
pub(crate) mod node_files;
pub(crate) mod open;
mod outer;
mod outside;
mod overrides;
pub(crate) mod pasted;
mod releases;
mod remarks;
mod stdin;
pub(crate) mod step;
mod unfetched;
mod unreadable;

use std::path::Path;
use std::sync::atomic::AtomicUsize;
use std::sync::{Arc, Mutex, PoisonError};

use crate::failure::CommandError;
use crate::invocation::{Invocation, helps};
use kraftlint_checks::diagnostic::{Baseline, Diagnostic, Severity};
use kraftlint_checks::nested::SettingsByNode;
use kraftlint_checks::report::Report;
use kraftlint_checks::settings::Settings;
use kraftlint_checks::{ProblemCounts, Revision};
use kraftlint_model::Model;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::{
    DiskFiles, ExcludePatterns, Files, GitFiles, OpenedPaths, Sources, UnreadablePaths, UntrackedFiles, path,
    recording_reads_in, with_named_paths, without_untracked,
};
use outside::{SearchedArea, surveyor_for};
use pasted::SplitFiles;
use remarks::{InputRemarks, SinceRevision};

pub(crate) use outside::FixUse;
pub(crate) use overrides::CliOverrides;
pub(crate) use stdin::{FilesWithStdin, StdinFile};

const WORSENED: &str =
    "This finding was known before, but it is reported because this change makes the problem worse.";
const WITHOUT_HISTORY: &str =
    "This error comes from a file that is not in git, so it is reported although it may not be new.";

/// What a run reads, and its settings.
#[derive(Debug)]
pub(crate) struct RunInput {
    /// Where to look.
    pub(crate) roots: Vec<String>,
    /// What may be read: the roots, and every other file that was named.
    pub(crate) allowed: Vec<String>,
    pub(crate) settings: Settings,
    /// What the commands in the output are made of.
    pub(crate) invocation: Invocation,
    /// The baseline that the settings file names.
    pub(crate) baseline_file: Option<String>,
    /// Findings that are not reported.
    pub(crate) known: KnownFindings,
    /// How many files were read so far.
    pub(crate) reads: Arc<AtomicUsize>,
    /// Which files those were.
    pub(crate) opened: OpenedPaths,
    /// Standard input, if it is read in place of a file.
    pub(crate) stdin: Option<StdinFile>,
    /// The files that are read as several.
    pub(crate) texts: SplitFiles,
    pub(crate) excluded: ExcludePatterns,
    /// With `--tracked`, the files that count as missing.
    pub(crate) untracked: Option<Arc<UntrackedFiles>>,
    /// Settings that have no effect in this run, one line for each.
    pub(crate) notes: Vec<String>,
    /// The disk as the search for settings files has listed it, until the first check takes it.
    pub(crate) walked: Mutex<Option<DiskFiles>>,
    pub(crate) fix_use: FixUse,
    pub(crate) searched: SearchedArea,
}

/// Findings that existed before.
#[derive(Debug, Default)]
pub(crate) struct KnownFindings {
    pub(crate) baseline: Option<Baseline>,
    /// What was found at the revision of `--since`.
    pub(crate) old: Baseline,
    /// That revision.
    pub(crate) before: Option<Revision>,
    /// During a merge, the other parents of the commit.
    pub(crate) merged: Vec<Revision>,
    /// The roots that only exist in git.
    pub(crate) deleted_roots: Vec<String>,
    /// Why the range of commits that pre-commit gave was not compared.
    pub(crate) skipped_range: Option<String>,
    /// Where git has it from.
    since: Option<SinceRevision>,
    /// What could not be read of it, if it is a copy.
    unreadable_in_copy: UnreadablePaths,
    /// The changes of a release that `kafka-version` hides, one line for each.
    hidden_releases: Vec<String>,
    /// It has the files that a sparse checkout leaves out.
    git: Option<Arc<GitFiles>>,
}

impl RunInput {
    /// Reads everything again, and leaves out known findings. Gives the report, and the model behind it.
    pub(crate) fn lint(&self) -> (Report, Model) {
        self.lint_files(&self.disk())
    }

    /// The same for other files.
    pub(crate) fn lint_files(&self, files: &dyn Files) -> (Report, Model) {
        let (report, model, _) = self.lint_for_fixes(files);
        (report, model)
    }

    /// The same, with what it takes to tell whether a fix makes things worse.
    pub(crate) fn lint_for_fixes(&self, files: &dyn Files) -> (Report, Model, ProblemCounts) {
        let Revision { report, model, health, .. } = self.revision(files);
        (report, model, health)
    }

    /// The same, with all that it takes to compare it with the earlier revision.
    pub(crate) fn revision(&self, files: &dyn Files) -> Revision {
        let KnownFindings { baseline, old, before, .. } = &self.known;
        let mut now = self.compared_with(before.as_ref(), files);
        let moved = before.as_ref().map(|before| moved::findings(before, &now)).unwrap_or_default();
        let report = &mut now.report;
        let owners = SettingsByNode::new(&self.settings, &now.model, &report.sources);
        let in_other_baseline = HashSet::from_iter(owners.in_baselines(&report.diagnostics));
        let (left_out, sources) = (&mut report.suppressed, &report.sources);
        report.diagnostics.retain_mut(|d| {
            let in_baseline =
                in_other_baseline.contains(&d.fingerprint) || baseline.as_ref().is_some_and(|b| b.knows(d));
            let is_old = old.knows(d) || moved.contains(&d.fingerprint);
            if !in_baseline && !is_old {
                return true;
            }
            if d.has_become_worse() {
                d.add_advice(WORSENED.to_owned());
                return true;
            }
            if !in_baseline && self.is_error_without_history(d, sources) {
                d.add_advice(WITHOUT_HISTORY.to_owned());
                return true;
            }
            left_out.by_baseline += usize::from(in_baseline);
            left_out.not_new += usize::from(!in_baseline);
            false
        });
        for known in baseline.iter().chain([old]) {
            report.diagnostics.iter_mut().for_each(|d| known.keep_new_topics(d));
        }

        for parent in &self.known.merged {
            self.leave_out_merged(parent, files, &mut now);
        }
        now
    }

    /// Whether the finding is an error that points into a git-ignored file. Both revisions read today's copy of such a file, so
    /// the error is in both even if it is new.
    pub(crate) fn is_error_without_history(&self, finding: &Diagnostic, sources: &Sources) -> bool {
        let Some(since) = &self.known.since else { return false };
        finding.severity == Severity::Error
            && finding.labels().any(|(label, _)| since.files.has_no_history(sources.name(label.span.file)))
    }

    fn compared_with(&self, before: Option<&Revision>, files: &dyn Files) -> Revision {
        match before {
            Some(before) => step::later(before, self, files, &self.settings),
            None => self.check(None, files, &self.settings),
        }
    }

    /// One run of the engine, with all its findings.
    pub(crate) fn check(
        &self,
        before: Option<&Revision>,
        files: &dyn Files,
        settings: &Settings,
    ) -> Revision {
        let lint = |files: &dyn Files, settings: &Settings| {
            kraftlint_engine::lint_since(before, files, &self.roots, settings)
        };
        let mut settings = settings.clone();
        settings.run.surveyor = surveyor_for(self);
        let mut revision = self.texts.lint(files, &settings, lint);
        for findings in
            [&mut revision.report.diagnostics, &mut revision.report.unread, &mut revision.accepted]
        {
            helps::complete(findings, &self.invocation);
        }
        revision
    }

    /// From now on, reads each of these files as several, if it needs that.
    pub(crate) fn split(&mut self, names: &[String]) -> Result<(), CommandError> {
        for name in names.iter().map(|name| path::normalise(name)) {
            if let Ok(bytes) = self.given(self.only_disk()).read(&name) {
                self.texts.add(&name, bytes)?;
            }
        }
        self.notes.extend(self.texts.all().iter().flat_map(|paste| paste.summary.clone()));
        Ok(())
    }

    /// What to know about the comparison with `files`, once they are checked. An error if it cannot be trusted.
    pub(crate) fn remarks(
        &self,
        files: &FilesWithStdin,
        model: &Model,
        sources: &Sources,
    ) -> Result<InputRemarks, CommandError> {
        let mut remarks = InputRemarks::default();
        let Some(before) = &self.known.before else { return Ok(remarks) };
        if let Some(since) = &self.known.since {
            let earlier = node_files::of(&before.model, &before.report.sources);
            remarks = since.remarks(&self.roots, &earlier, &node_files::of(model, sources));
        }

        let mut doubts = self.require_readable(files, model, sources)?;
        doubts.extend_from_slice(&self.known.hidden_releases);
        doubts.extend(self.known.skipped_range.clone());
        remarks.has_news |= !doubts.is_empty();
        remarks.unknown.extend(doubts);
        Ok(remarks)
    }

    /// What this run may read: the disk, and standard input in place of one file.
    pub(crate) fn disk(&self) -> FilesWithStdin {
        let walked = self.walked.lock().unwrap_or_else(PoisonError::into_inner).take();
        self.given(walked.unwrap_or_else(|| self.only_disk()))
    }

    fn given(&self, disk: DiskFiles) -> FilesWithStdin {
        FilesWithStdin {
            disk,
            stdin: self.stdin.clone(),
            deleted: self.known.deleted_roots.clone(),
            git: self.known.git.clone(),
        }
    }

    /// The disk, with all folders below the roots listed.
    pub(crate) fn walk(&self) -> DiskFiles {
        let disk = self.only_disk();
        for root in &self.roots {
            disk.discover(root);
        }
        disk
    }

    /// Saves the first check from listing the folders again.
    pub(crate) fn keep_walked(&mut self, disk: DiskFiles) {
        self.walked = Mutex::new(Some(disk));
    }

    /// Needed whenever more or less may be read.
    pub(crate) fn forget_walked(&mut self) {
        self.walked = Mutex::default();
    }

    fn only_disk(&self) -> DiskFiles {
        let disk = DiskFiles::below(&self.allowed).counted(&self.reads).excluding(&self.excluded);
        let disk = recording_reads_in(disk, &self.opened);
        without_untracked(with_named_paths(disk, &self.roots), self.untracked.clone())
    }
}

/// Where git is asked: the first root, or the nearest folder above it that exists.
pub(crate) fn first_folder(roots: &[String]) -> String {
    let root = path::normalise(roots.first().map_or(".", String::as_str));
    path::upwards(&root).find(|folder| Path::new(folder).is_dir()).unwrap_or(".").to_owned()
}
