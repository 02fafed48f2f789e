//! Collects the gaps of a run, and finds the gap behind each check that could not run.
//!
//! A gap is input that could not be read, such as a missing env file or an unknown image. One gap often makes several
//! checks unknown. They are all traced to that root cause, so that the summary explains it once.

use std::collections::BTreeSet;

use super::grade::Grade;
use super::saved_nodes::{SavedNodes, common_folder};
use super::status::ClusterStatus;
use crate::members::ClusterMembers;
use kraftlint_checks::diagnostic::gap::GapKind;
use kraftlint_checks::diagnostic::{Code, Diagnostic, UnsetVariableUse};
use kraftlint_checks::report::{ClusterFate, FateReason, FoundingCheck, Report, Status};
use kraftlint_model::ClusterRef;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::sort::{StableSort as _, distinct};
use kraftlint_reading::source::{FileId, Span, path};

/// One piece of input that could not be read.
pub(super) struct Gap {
    pub(super) kind: GapKind,
    pub(super) span: Span,
    /// The clusters in whose files the gap was found. Empty for the gap of a finding of another rule than KL903.
    pub(super) clusters: BTreeSet<ClusterRef>,
}

/// The position of a gap in a [`GapIndex`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct GapId(usize);

/// The gaps that affect one cluster.
#[derive(Default)]
pub(super) struct ClusterGaps {
    /// The checks that could not run, each with its cause.
    pub(super) skipped_checks: Vec<(FoundingCheck, GapId)>,
    /// The cause of an unknown verdict.
    pub(super) verdict_gap: Option<GapId>,
    /// The causes of both, plus the gaps in the cluster's files that no check depends on. Sorted by id.
    pub(super) all: Vec<GapId>,
}

/// A cluster with its grade and its gaps.
pub(super) struct RankedCluster<'s> {
    pub(super) status: ClusterStatus<'s>,
    pub(super) gaps: ClusterGaps,
}

/// A file and a line in it.
type FileLine = (FileId, usize);

/// All gaps of a run, with the lookups that trace an unknown check to its cause.
pub(super) struct GapIndex<'r> {
    report: &'r Report,
    all: Vec<Gap>,
    /// The innermost folder that contains all files of the run.
    root_folder: &'r str,
    /// For each line, the first gap whose finding has a label there.
    by_line: HashMap<FileLine, GapId>,
    by_cluster: HashMap<ClusterRef, Vec<GapId>>,
    /// The gap of each Helm chart that was not rendered, by the path of its `templates` folder.
    unrendered_templates: HashMap<String, GapId>,
    /// The first gap for a release of Bitnami's chart without a version.
    unknown_chart_version: Option<GapId>,
    /// The gap of each line with a value that is unknown because an env file is missing.
    missing_env_files: HashMap<FileLine, &'r GapKind>,
    /// The unset variables on which the settings in each file depend.
    variables_by_file: HashMap<FileId, Vec<String>>,
    /// The unset variables in each line.
    variables_by_line: HashMap<FileLine, Vec<String>>,
}

impl<'r> GapIndex<'r> {
    /// Collects the gaps that findings report. [`Self::trace_cluster`] adds those that only a check has noticed.
    pub(super) fn new(report: &'r Report) -> GapIndex<'r> {
        let mut gaps = GapIndex {
            report,
            all: Vec::new(),
            root_folder: common_folder(report.files.iter().map(|file| file.path.as_str())),
            by_line: HashMap::default(),
            by_cluster: HashMap::default(),
            unrendered_templates: HashMap::default(),
            unknown_chart_version: None,
            missing_env_files: missing_env_files_by_line(report),
            variables_by_file: HashMap::default(),
            variables_by_line: HashMap::default(),
        };
        for finding in &report.diagnostics {
            gaps.add_variable(finding);
        }

        // The findings of KL903 (unread input) are taken from `unread`, which also has those that a baseline hides.
        let other_findings = report.diagnostics.iter().filter(|finding| finding.code != Code::KL903);
        let mut findings = Vec::from_iter(
            report.unread.iter().chain(other_findings).filter(|finding| finding.gap.is_some()),
        );
        if findings.is_empty() {
            return gaps;
        }

        // Causes come first: a chart before its templates, and a file before its nodes.
        findings.order_by_key(|finding| {
            (finding.gap != Some(GapKind::UnrenderedChart), !finding.nodes.is_empty())
        });
        let members = ClusterMembers::new(report);
        for finding in findings {
            // Only KL903 affects clusters. A file that another service lacks says nothing about the nodes next to it.
            let clusters =
                if finding.code == Code::KL903 { members.clusters(finding, report) } else { BTreeSet::new() };
            gaps.add_finding(finding, &clusters);
        }
        gaps
    }

    /// Records the unset variable that `finding` reports, if any, for its file and its lines.
    fn add_variable(&mut self, finding: &Diagnostic) {
        let Some((usage, name)) = finding.variable_use.zip(finding.keys.first()) else { return };
        if usage == UnsetVariableUse::Setting {
            self.variables_by_file.entry(finding.primary.span.file).or_default().push(name.clone());
        }
        for (label, _) in finding.labels() {
            self.variables_by_line
                .entry(self.report.sources.line(label.span))
                .or_default()
                .push(name.clone());
        }
    }

    /// Records the gap of `finding` for its lines and for `clusters`. If a Helm chart is the cause, that gap is reused.
    fn add_finding(&mut self, finding: &Diagnostic, clusters: &BTreeSet<ClusterRef>) {
        let Some(kind) = &finding.gap else { return };
        let span = finding.primary.span;
        // Each Helm release without a version keeps its own gap, so that all their locations are listed.
        let is_release = finding.nodes.is_empty() && kind.lacks_chart_version();
        let chart_gap = if is_release { None } else { self.chart_gap(kind, span) };
        let id = chart_gap.unwrap_or_else(|| self.add(kind, span, clusters.clone()));
        for (label, _) in finding.labels() {
            self.by_line.entry(self.report.sources.line(label.span)).or_insert(id);
        }
        for cluster in clusters {
            self.by_cluster.entry(*cluster).or_default().push(id);
        }
    }

    /// Returns the gap of the Helm chart that causes a gap of this `kind` at `span`, if any.
    fn chart_gap(&self, kind: &GapKind, span: Span) -> Option<GapId> {
        if kind.lacks_chart_version() {
            return self.unknown_chart_version;
        }
        let mut folders = path::folders_above(self.report.sources.name(span.file));
        folders.find_map(|folder| self.unrendered_templates.get(folder)).copied()
    }

    pub(super) fn ids(&self) -> impl Iterator<Item = GapId> + use<> {
        (0..self.all.len()).map(GapId)
    }

    pub(super) fn get(&self, id: GapId) -> Option<&Gap> {
        self.all.get(id.0)
    }

    /// Returns the name of the gap's kind, such as `unknown image`.
    pub(super) fn title(&self, id: GapId) -> &'static str {
        self.get(id).map_or("", |gap| gap.kind.title())
    }

    /// Returns `true` if a KL903 finding reports a gap in this cluster, or [`Self::trace_cluster`] has added one to it.
    pub(super) fn affects(&self, cluster: ClusterRef) -> bool {
        self.by_cluster.contains_key(&cluster)
    }

    /// Finds the cause of each unknown check of a cluster, and of an unknown verdict. Adds a gap to the index for each
    /// cause that is not known yet.
    pub(super) fn trace_cluster(&mut self, status: &ClusterStatus<'_>) -> ClusterGaps {
        let does_not_run = matches!(status.fate(), Some(ClusterFate::Fails | ClusterFate::NodesDoNotStart));
        let has_problem = status.grade < Grade::Unknown;
        let mut skipped_checks = Vec::new();
        for answer in status.checks().filter(|answer| answer.status == Status::Unknown) {
            let Some((span, kind)) = answer.span.zip(answer.gap.as_ref()) else { continue };
            // Such a check needs a fix first, and not more input. No files can be saved from nodes that do not start.
            let waits_for_fix =
                (answer.waits_for_fix && has_problem) || (does_not_run && kind.needs_running_nodes());
            if !waits_for_fix {
                skipped_checks.push((answer.check, self.find_or_add_cause(status.cluster_ref, kind, span)));
            }
        }

        let forecast = status.forecast().filter(|forecast| forecast.fate == ClusterFate::Unknown);
        let verdict_gap = match forecast.and_then(|forecast| forecast.reason.as_ref()) {
            Some(FateReason::Gap { kind, place: span, .. }) => {
                Some(self.find_or_add_cause(status.cluster_ref, kind, *span))
            }
            Some(FateReason::Brief(_)) => {
                skipped_checks.iter().find(|(check, _)| is_about_quorum(*check)).map(|(_, id)| *id)
            }
            _ => None,
        };

        let check_gaps = skipped_checks.iter().map(|(_, id)| *id);
        let file_gaps = self.by_cluster.get(&status.cluster_ref).into_iter().flatten().copied();
        let all = distinct(verdict_gap.into_iter().chain(check_gaps).chain(file_gaps));
        ClusterGaps { skipped_checks, verdict_gap, all }
    }

    /// Returns a known gap that explains what is unknown at `span`, or else adds a new gap to `cluster`.
    fn find_or_add_cause(&mut self, cluster: ClusterRef, kind: &GapKind, span: Span) -> GapId {
        let in_line = self.by_line.get(&self.report.sources.line(span)).copied();
        if let Some(id) = in_line.or_else(|| self.chart_gap(kind, span)) {
            return id;
        }

        let known = self.by_cluster.get(&cluster).map_or(&[][..], Vec::as_slice);
        let explains = |id: &&GapId| self.get(**id).is_some_and(|gap| gap.kind.explains(kind));
        if let Some(id) = known.iter().find(explains) {
            return *id;
        }

        let id = self.add(kind, span, BTreeSet::from([cluster]));
        self.by_cluster.entry(cluster).or_default().push(id);
        id
    }

    /// Adds a gap, with a more specific kind if unset variables cause it. The gap of a Helm chart is also recorded
    /// as the possible cause of later gaps.
    fn add(&mut self, kind: &GapKind, span: Span, clusters: BTreeSet<ClusterRef>) -> GapId {
        let kind = self.kind_caused_by_variables(kind, span).unwrap_or_else(|| kind.clone());

        let id = GapId(self.all.len());
        if kind == GapKind::UnrenderedChart {
            let chart = path::parent(self.report.sources.name(span.file));
            self.unrendered_templates.insert(path::child(chart, "templates"), id);
        } else if kind.lacks_chart_version() {
            self.unknown_chart_version.get_or_insert(id);
        }
        self.all.push(Gap { kind, span, clusters });
        id
    }

    /// Returns the kind for a gap at `span` that only exists because variables have no value, or `None` if the gap has
    /// another cause.
    fn kind_caused_by_variables(&self, kind: &GapKind, span: Span) -> Option<GapKind> {
        let line = self.report.sources.line(span);
        if let Some(&missing_file) = self.missing_env_files.get(&line) {
            return Some(missing_file.clone());
        }

        let in_line = || self.variables_by_line.get(&line);
        let names = match kind {
            // As in `env_file: ${STAGE}.env`.
            GapKind::SettingsElsewhere | GapKind::Placeholder(_) => in_line()?,
            // As in `command: ${START}`. A variable inside a script is not what keeps it from being followed.
            GapKind::StartScript if self.report.sources.text(span).starts_with('$') => in_line()?,
            _ => return None,
        };
        Some(GapKind::UnsetVariables(names.clone()))
    }

    /// Returns the unset variables in `file` on which a setting depends.
    pub(super) fn variables_in(&self, file: FileId) -> &[String] {
        self.variables_by_file.get(&file).map_or(&[], Vec::as_slice)
    }

    /// Returns the files that contain the gaps with these `ids`.
    pub(super) fn files<'i>(&self, ids: impl IntoIterator<Item = &'i GapId>) -> HashSet<FileId> {
        ids.into_iter().filter_map(|id| Some(self.get(*id)?.span.file)).collect()
    }

    /// Returns where to save the files of the running nodes of `cluster`, or of nodes that no file defines.
    pub(super) fn saved_nodes(&self, cluster: Option<ClusterRef>) -> SavedNodes<'r> {
        SavedNodes::new(self.report, self.root_folder, cluster)
    }
}

/// Returns `true` if `check` is about the quorum. The cluster id and the message sizes never leave the verdict unknown.
pub(super) fn is_about_quorum(check: FoundingCheck) -> bool {
    !matches!(check, FoundingCheck::ClusterId | FoundingCheck::MessageSizes)
}

fn missing_env_files_by_line(report: &Report) -> HashMap<FileLine, &GapKind> {
    let forecasts = report.clusters.iter().flat_map(|cluster| &cluster.forecast);
    let gaps = forecasts.flat_map(|forecast| &forecast.missing_env_files);
    gaps.map(|(span, kind)| (report.sources.line(*span), kind)).collect()
}
