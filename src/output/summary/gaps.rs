//! Collects all that a run could not check, and finds the root cause behind each unknown answer.

use std::collections::BTreeSet;

use super::Grade;
use super::standing::ClusterStanding;
use crate::members::ClusterMembers;
use crate::names::{UNNAMED_RELEASE, own_name};
use kraftlint_checks::diagnostic::gap::GapKind;
use kraftlint_checks::diagnostic::{Code, Diagnostic, UnsetVariableUse};
use kraftlint_checks::report::{Cluster, ClusterFate, FateReason, FoundingCheck, Report, Status};
use kraftlint_model::ClusterRef;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::sort::{StableSort as _, distinct};
use kraftlint_reading::source::{FileId, Span, path};

/// One thing that could not be checked.
pub(super) struct SkippedCheck {
    pub(super) kind: GapKind,
    pub(super) place: Span,
    /// The clusters in which it was found.
    pub(super) clusters: BTreeSet<ClusterRef>,
}

/// The position of a gap in [`SkippedChecks`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct GapId(usize);

/// What could not be checked in one cluster.
#[derive(Default)]
pub(super) struct ClusterGaps {
    /// The checks that could not run, each with its cause.
    pub(super) of_checks: Vec<(FoundingCheck, GapId)>,
    /// The cause of an unknown verdict.
    pub(super) of_verdict: Option<GapId>,
    /// These, and the gaps in its files that no check needs.
    pub(super) all: Vec<GapId>,
}

/// A cluster with what could not be checked in it.
pub(super) type RankedCluster<'s> = (ClusterStanding<'s>, ClusterGaps);

/// The gaps of a run.
pub(super) struct SkippedChecks<'r> {
    report: &'r Report,
    all: Vec<SkippedCheck>,
    /// The innermost folder that has all files of the run.
    top_folder: &'r str,
    /// The gap that a finding reports in each line.
    by_line: HashMap<(FileId, usize), GapId>,
    by_cluster: HashMap<ClusterRef, Vec<GapId>>,
    /// The gap of each chart that was not rendered, by the folder of its templates.
    unrendered_templates: HashMap<String, GapId>,
    /// The first gap for a release of Bitnami's chart without a version.
    unknown_chart_version: Option<GapId>,
    /// The example of the missing `.env` that sets a variable in each line.
    examples: HashMap<(FileId, usize), &'r str>,
    /// The unset variables on which a setting in each file depends.
    variables_by_file: HashMap<FileId, Vec<String>>,
    /// The unset variables in each line.
    variables_by_line: HashMap<(FileId, usize), Vec<String>>,
}

impl<'r> SkippedChecks<'r> {
    /// Starts with the gaps that findings report.
    pub(super) fn of(report: &'r Report) -> SkippedChecks<'r> {
        let mut gaps = SkippedChecks {
            report,
            all: Vec::new(),
            top_folder: common_folder(report.files.iter().map(|file| file.path.as_str())),
            by_line: HashMap::default(),
            by_cluster: HashMap::default(),
            unrendered_templates: HashMap::default(),
            unknown_chart_version: None,
            examples: examples_by_line(report),
            variables_by_file: HashMap::default(),
            variables_by_line: HashMap::default(),
        };
        report.diagnostics.iter().for_each(|finding| gaps.add_variable(finding));

        // `unread` also has the findings of KL903 that a baseline hides.
        let others = report.diagnostics.iter().filter(|finding| finding.code != Code::KL903);
        let mut findings =
            Vec::from_iter(report.unread.iter().chain(others).filter(|finding| finding.gap.is_some()));
        if findings.is_empty() {
            return gaps;
        }

        // Causes come first: a chart before its templates, and a file before its nodes.
        findings.order_by_key(|finding| {
            (finding.gap != Some(GapKind::UnrenderedChart), !finding.nodes.is_empty())
        });
        let members = ClusterMembers::new(report);
        for finding in findings {
            // A file that is missing for another service says nothing about the nodes next to it.
            let clusters =
                if finding.code == Code::KL903 { members.clusters(finding, report) } else { BTreeSet::new() };
            gaps.add_finding(finding, &clusters);
        }
        gaps
    }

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

    fn add_finding(&mut self, finding: &Diagnostic, clusters: &BTreeSet<ClusterRef>) {
        let (Some(kind), place) = (&finding.gap, finding.primary.span) else { return };
        // Each release without a version has its own place.
        let is_release = finding.nodes.is_empty() && kind.lacks_chart_version();
        let of_chart = if is_release { None } else { self.of_chart(kind, place) };
        let id = of_chart.unwrap_or_else(|| self.add(kind, place, clusters.clone()));
        for (label, _) in finding.labels() {
            self.by_line.entry(self.report.sources.line(label.span)).or_insert(id);
        }
        for cluster in clusters {
            self.by_cluster.entry(*cluster).or_default().push(id);
        }
    }

    /// Returns the gap of the Helm chart that is the cause of another gap at `place`.
    fn of_chart(&self, kind: &GapKind, place: Span) -> Option<GapId> {
        if kind.lacks_chart_version() {
            return self.unknown_chart_version;
        }
        let mut folders = path::folders_above(self.report.sources.name(place.file));
        folders.find_map(|folder| self.unrendered_templates.get(folder)).copied()
    }

    pub(super) fn ids(&self) -> impl Iterator<Item = GapId> + use<> {
        (0..self.all.len()).map(GapId)
    }

    pub(super) fn get(&self, id: GapId) -> Option<&SkippedCheck> {
        self.all.get(id.0)
    }

    /// The name of its kind: `unknown image`.
    pub(super) fn title(&self, id: GapId) -> &'static str {
        self.get(id).map_or("", |gap| gap.kind.title())
    }

    /// Returns `true` if a finding reports a gap in the files of this cluster.
    pub(super) fn are_in(&self, cluster: ClusterRef) -> bool {
        self.by_cluster.contains_key(&cluster)
    }

    /// Finds the cause of each unknown answer of a cluster, and of its verdict.
    pub(super) fn of_cluster(&mut self, standing: &ClusterStanding<'_>) -> ClusterGaps {
        let does_not_run = matches!(standing.fate(), Some(ClusterFate::Fails | ClusterFate::NodesDoNotStart));
        let mut of_checks = Vec::new();
        for answer in standing.checks().filter(|answer| answer.status == Status::Unknown) {
            let Some((place, kind)) = answer.span.zip(answer.gap.as_ref()) else { continue };
            let waits_for_fix = answer.waits_for_fix && standing.grade < Grade::Unknown
                || does_not_run && kind.needs_running_nodes();
            if !waits_for_fix {
                of_checks.push((answer.check, self.root_cause(standing.at, kind, place)));
            }
        }

        let forecast = standing.forecast().filter(|forecast| forecast.fate == ClusterFate::Unknown);
        let of_verdict = match forecast.and_then(|forecast| forecast.reason.as_ref()) {
            Some(FateReason::Gap { kind, place, .. }) => Some(self.root_cause(standing.at, kind, *place)),
            Some(FateReason::Brief(_)) => {
                of_checks.iter().find(|(check, _)| is_about_quorum(*check)).map(|(_, id)| *id)
            }
            _ => None,
        };

        let in_files = self.by_cluster.get(&standing.at).into_iter().flatten().copied();
        let all = distinct(of_verdict.into_iter().chain(of_checks.iter().map(|(_, id)| *id)).chain(in_files));
        ClusterGaps { of_checks, of_verdict, all }
    }

    /// Returns a known gap that explains what is unknown at `place`, or else a new one.
    fn root_cause(&mut self, cluster: ClusterRef, kind: &GapKind, place: Span) -> GapId {
        let in_line = self.by_line.get(&self.report.sources.line(place)).copied();
        if let Some(id) = in_line.or_else(|| self.of_chart(kind, place)) {
            return id;
        }

        let known = self.by_cluster.get(&cluster).map_or(&[][..], Vec::as_slice);
        let explains = |id: &&GapId| self.get(**id).is_some_and(|gap| gap.kind.explains(kind));
        if let Some(id) = known.iter().find(explains) {
            return *id;
        }

        let id = self.add(kind, place, BTreeSet::from([cluster]));
        self.by_cluster.entry(cluster).or_default().push(id);
        id
    }

    fn add(&mut self, kind: &GapKind, place: Span, clusters: BTreeSet<ClusterRef>) -> GapId {
        let kind = self.because_of_variables(kind, place).unwrap_or_else(|| kind.clone());

        let id = GapId(self.all.len());
        if kind == GapKind::UnrenderedChart {
            let chart = path::parent(self.report.sources.name(place.file));
            self.unrendered_templates.insert(path::child(chart, "templates"), id);
        } else if kind.lacks_chart_version() {
            self.unknown_chart_version.get_or_insert(id);
        }
        self.all.push(SkippedCheck { kind, place, clusters });
        id
    }

    /// Returns the kind of a gap at `place` that is only there because variables have no value.
    fn because_of_variables(&self, kind: &GapKind, place: Span) -> Option<GapKind> {
        let line = self.report.sources.line(place);
        if let Some(example) = self.examples.get(&line) {
            return Some(GapKind::MissingDotenv((*example).to_owned()));
        }

        let in_line = || self.variables_by_line.get(&line);
        let names = match kind {
            // As in `env_file: ${STAGE}.env`.
            GapKind::SettingsElsewhere | GapKind::Placeholder(_) => in_line()?,
            // As in `command: ${START}`. A variable inside a script is not what keeps it from being followed.
            GapKind::StartScript if self.report.sources.text(place).starts_with('$') => in_line()?,
            _ => return None,
        };
        Some(GapKind::UnsetVariables(names.clone()))
    }

    /// The unset variables in `file` on which a setting depends.
    pub(super) fn variables_in(&self, file: FileId) -> &[String] {
        self.variables_by_file.get(&file).map_or(&[], Vec::as_slice)
    }

    /// The files that have the gaps with these `ids`.
    pub(super) fn files<'i>(&self, ids: impl IntoIterator<Item = &'i GapId>) -> HashSet<FileId> {
        ids.into_iter().filter_map(|id| Some(self.get(*id)?.place.file)).collect()
    }

    /// Where to save the files of the running nodes of a `cluster`, or of those that no file defines.
    pub(super) fn saved_nodes(&self, cluster: Option<ClusterRef>) -> SavedNodes<'r> {
        let Some(cluster) = cluster.and_then(|at| self.report.clusters.get(at)) else {
            return SavedNodes { folder: self.top_folder, node: None };
        };
        // Saved files may stand in for the partly known nodes of another cluster below their folder. The hosts of an inventory are
        // matched by name, and Ansible would read files in the folder of an inventory.
        let folder = if self.report.cluster_count() > 1 && cluster.inventory.is_none() {
            let own =
                common_folder(cluster.node_places.iter().map(|place| self.report.sources.name(place.file)));
            // Helm would render them, and a role's templates are not the cluster's.
            let templates = path::upwards(own).find(|folder| path::file_name(folder) == "templates");
            templates.map_or(own, path::parent)
        } else {
            self.top_folder
        };
        SavedNodes { folder, node: name_of_running_node(cluster) }
    }
}

/// The names in the advice to save the files of running nodes.
pub(super) struct SavedNodes<'r> {
    /// The folder that gets `kraftlint-nodes`.
    pub(super) folder: &'r str,
    /// The name of one service, pod or host.
    pub(super) node: Option<&'r str>,
}

fn common_folder<'f>(files: impl Iterator<Item = &'f str>) -> &'f str {
    files.map(path::parent).reduce(|all, one| path::common_folder(all, one)).unwrap_or_default()
}

/// The cluster id and the message sizes never leave a verdict unknown.
pub(super) fn is_about_quorum(check: FoundingCheck) -> bool {
    !matches!(check, FoundingCheck::ClusterId | FoundingCheck::MessageSizes)
}

fn name_of_running_node(cluster: &Cluster) -> Option<&str> {
    let node = cluster.nodes.first()?;
    let name = own_name(&node.name);
    // The pods of an operator or a chart may have other names than kraftlint gives them.
    let is_by_operator = cluster.forecast.as_ref().is_some_and(|forecast| forecast.operator.is_some());
    let is_made_up = name.starts_with(UNNAMED_RELEASE) || name.contains(['#', '<']) || name == "Dockerfile";
    (cluster.has_named_nodes && !is_by_operator && !is_made_up).then_some(name)
}

fn examples_by_line(report: &Report) -> HashMap<(FileId, usize), &str> {
    let forecasts = report.clusters.iter().flat_map(|cluster| &cluster.forecast);
    let examples = forecasts.flat_map(|forecast| &forecast.set_in_examples);
    examples.map(|(place, file)| (report.sources.line(*place), file.as_str())).collect()
}
