//! Raises doubts about the findings that only exist if Compose is started in a way that kraftlint has guessed.
//!
//! A [`Stage`] is one way to start the same nodes, such as `compose.yml` alone or with `compose.prod.yml`. Each stage
//! has its own cluster in the model. A guessed stage must not cause an error that another plausible stage would not
//! have.

use super::unset;
use crate::base::prelude::*;
use crate::run::report::variants::stages::stage_of;
use kraftlint_model::Clusters;
use kraftlint_model::compose::stage::{Stage, StageKind};
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtedClaim, DoubtedProgram};
use kraftlint_reading::by_name::is_base_file;
use kraftlint_reading::compose::StartEvidence;

const HOW_TO_SPECIFY: &str = "To say which files you use together, pass them with -f, or list them in a [[project]] in kraftlint.toml.";

/// Returns a doubt for each finding that only some stages have, by the finding's index.
pub(super) fn doubts_by_finding(
    findings: &[Finding],
    cx: &Context<'_>,
    clusters: &Clusters,
) -> HashMap<usize, Doubt> {
    if cx.model.compose.stages.first_clusters.is_empty() {
        return HashMap::default();
    }
    let comparison = StageComparison::new(findings, cx, clusters);
    let indexed = findings.iter().enumerate();
    indexed.filter_map(|(index, finding)| Some((index, comparison.doubt_about(finding)?))).collect()
}

/// Says in the help text of each finding that only an assumed base has how to leave that base out.
pub(crate) fn explain_assumed_bases(findings: &mut [Finding], cx: &Context<'_>) {
    let assumed_stage =
        |finding: &Finding| stage_of(cx, finding).filter(|stage| stage.kind == StageKind::Assumed);
    if findings.iter().all(|finding| assumed_stage(finding).is_none()) {
        return;
    }
    let problem = |finding: &Finding| {
        (finding.code, finding.primary.span, finding.keys.first().cloned(), finding.current_severity())
    };
    let in_other_stages: HashSet<_> =
        findings.iter().filter(|finding| assumed_stage(finding).is_none()).map(problem).collect();

    for finding in findings.iter_mut().filter(|finding| !in_other_stages.contains(&problem(finding))) {
        let Some(stage) = assumed_stage(finding) else { continue };
        let assumption = Advice::from(base_alone_assumption(stage));
        if !finding.advice.contains(&assumption) {
            finding.advice.push(assumption);
        }
    }
}

/// How the findings and files of a run are spread over its stages.
struct StageComparison<'m> {
    cx: &'m Context<'m>,
    clusters: &'m Clusters,
    /// The clusters that have a finding, by its rule and primary location.
    clusters_by_problem: HashMap<(Code, Span), HashSet<ClusterRef>>,
    /// The number of plausible stages that start the same nodes, by the cluster of the first stage.
    plausible_stages: HashMap<ClusterRef, usize>,
    /// The number of plausible stages that each of the [`files_outside_containers`] is compared with.
    stages_by_file: HashMap<FileId, usize>,
    /// The clusters of base files that cannot run without an overlay.
    incomplete_bases: HashSet<ClusterRef>,
}

impl<'m> StageComparison<'m> {
    fn new(findings: &[Finding], cx: &'m Context<'m>, clusters: &'m Clusters) -> StageComparison<'m> {
        let mut comparison = StageComparison {
            cx,
            clusters,
            clusters_by_problem: HashMap::default(),
            plausible_stages: HashMap::default(),
            stages_by_file: HashMap::default(),
            incomplete_bases: HashSet::default(),
        };
        for finding in findings {
            let problem = (finding.code, finding.primary.span);
            comparison.clusters_by_problem.entry(problem).or_default().extend(cluster_of(finding, cx));
        }
        for (cluster_ref, first_cluster) in &cx.model.compose.stages.first_clusters {
            let Some(cluster) = clusters.get(*cluster_ref) else { continue };
            let is_plausible = weakest_evidence(cx.model, cluster) < StartEvidence::BaseAlone;
            if is_plausible {
                *comparison.plausible_stages.entry(*first_cluster).or_default() += 1;
                for file in files_outside_containers(cx.model, cluster) {
                    *comparison.stages_by_file.entry(file).or_default() += 1;
                }
            }
        }
        for finding in findings {
            if comparison.stages_with(finding) == 1 && shows_incomplete_base(finding, cx.model) {
                comparison.incomplete_bases.extend(cluster_of(finding, cx));
            }
        }
        comparison
    }

    /// Returns the number of stages that have this finding's rule at the same location.
    fn stages_with(&self, finding: &Finding) -> usize {
        self.clusters_by_problem.get(&(finding.code, finding.primary.span)).map_or(0, HashSet::len)
    }

    /// Returns the assumption about its stage that `finding` depends on, or `None` if there is none.
    fn doubt_about(&self, finding: &Finding) -> Option<Doubt> {
        let cx = self.cx;
        let cluster_ref = cluster_of(finding, cx)?;
        let cluster = self.clusters.get(cluster_ref)?;
        let stage = cx.model.stage_of_cluster(cluster)?;
        let affected_stages = self.stages_with(finding);

        let is_base_for_overlays =
            self.incomplete_bases.contains(&cluster_ref) || is_base_by_name(cx, cluster, stage);
        let evidence =
            if is_base_for_overlays { StartEvidence::BaseAlone } else { weakest_evidence(cx.model, cluster) };
        if affected_stages == 1 && evidence == StartEvidence::BaseAlone {
            // If the other hosts run without an overlay, this one probably does too, so the finding stays a warning.
            let is_likely = finding.breaks_founding_check() && has_host_without_stage(cx.model, cluster);
            let claim = if is_likely { DoubtedClaim::NodeGetsFiles } else { DoubtedClaim::AsWritten };
            return Some(Doubt::assumed(claim, base_alone_assumption(stage)));
        }
        if affected_stages == 1 && evidence == StartEvidence::Plain {
            return Some(plain_start_doubt());
        }

        // A `client.properties` that fits the stage `dev`, but not `prod`, may only be meant for `dev`.
        let fits_other_stage =
            |file: &FileId| self.stages_by_file.get(file).is_some_and(|stages| *stages > affected_stages);
        if let Some(file) = finding.labels().map(|(label, _)| label.span.file).find(fits_other_stage) {
            return Some(shared_file_doubt(cx.sources.name(file), stage));
        }

        // Of two overlays that contradict each other, the user may only use the one without this problem.
        let plausible_stages = self.plausible_stages.get(&cx.model.compose.stages.first_cluster(cluster_ref));
        let has_unaffected_stage = plausible_stages.is_some_and(|stages| *stages > affected_stages);
        (evidence == StartEvidence::Rival && has_unaffected_stage).then(|| rival_overlay_doubt(stage))
    }
}

fn base_alone_assumption(stage: &Stage) -> String {
    format!(
        "kraftlint assumes that {} is also started on its own, although kraftlint found no command \
         that does so. {HOW_TO_SPECIFY}",
        stage.title
    )
}

fn plain_start_doubt() -> Doubt {
    let text = "kraftlint assumes that the project is also started without the variables that its start commands set.";
    Doubt::assumed(DoubtedClaim::AsWritten, text)
}

fn shared_file_doubt(file: &str, stage: &Stage) -> Doubt {
    let text = format!(
        "kraftlint assumes that {file} is used with {}, and not only in another environment.",
        stage.title
    );
    Doubt::assumed(DoubtedClaim::BelongsToCluster, text)
}

fn rival_overlay_doubt(stage: &Stage) -> Doubt {
    let text = format!(
        "kraftlint assumes that Compose is run with {} and no other override file. {HOW_TO_SPECIFY}",
        stage.title
    );
    Doubt::assumed(DoubtedClaim::NodeGetsFiles, text)
}

/// Returns the cluster of the finding, or else that of its first node.
fn cluster_of(finding: &Finding, cx: &Context<'_>) -> Option<ClusterRef> {
    finding.cluster.or_else(|| cx.cluster_of(cx.model.node(*finding.nodes.first()?)?))
}

/// Returns `true` if a node of an assumed stage does not start because it lacks a setting.
///
/// If the overlays supply that setting, the base file was probably never meant to run by itself. That does not hold for
/// a base that is named after production.
fn shows_incomplete_base(finding: &Finding, model: &Model) -> bool {
    let Some(node) = finding.nodes.first().and_then(|node| model.node(*node)) else { return false };
    let is_assumed =
        |stage: &Stage| stage.kind == StageKind::Assumed && stage.evidence != StartEvidence::StageName;
    model.stage_of(node.process).is_some_and(is_assumed)
        && finding.impact.effect == Effect::RefusesStart
        && unset::depends_on_unset_key(finding, DoubtedProgram::Node(node.node_ref), model)
}

/// Returns `true` if an assumed stage only has files such as `compose.base.yml`, which are probably written for
/// overlays.
fn is_base_by_name(cx: &Context<'_>, cluster: &Cluster, stage: &Stage) -> bool {
    let mut projects =
        cluster.nodes.iter().filter_map(|node| cx.model.deployment_of(cx.model.node(*node)?.process));
    let is_base = |file: &FileId| is_base_file(path::file_name(cx.sources.name(*file)));
    stage.kind == StageKind::Assumed && projects.all(|project| project.files.iter().all(is_base))
}

/// Returns `true` if one of the cluster's Compose projects has no start command of its own for this stage.
fn has_host_without_stage(model: &Model, cluster: &Cluster) -> bool {
    let mut processes = cluster.nodes.iter().filter_map(|node| model.node(*node)?.process);
    processes.any(|process| !model.compose.stages.starts.contains_key(&process.deployment))
}

/// Returns the weakest evidence that the cluster's projects are started this way. Weaker evidence compares as greater.
fn weakest_evidence(model: &Model, cluster: &Cluster) -> StartEvidence {
    let stages = cluster.nodes.iter().filter_map(|node| model.stage_of(model.node(*node)?.process));
    stages.map(|stage| stage.evidence).max().unwrap_or_default()
}

/// Returns the files of the cluster's clients, neighbouring programs, topics and tools that no container runs. These
/// may be meant for any stage.
fn files_outside_containers(model: &Model, cluster: &Cluster) -> Vec<FileId> {
    let clients = cluster.clients.iter().filter_map(|client| model.clients.get(*client));
    let programs = cluster.neighbours.iter().filter_map(|program| model.neighbours.get(*program));
    let topics = cluster.topics.iter().filter_map(|topic| model.topics.get(*topic));
    let tools = cluster.tools.iter().filter_map(|tool| model.tools.get(*tool));

    let mut files = Vec::new();
    files.extend(clients.filter(|client| client.process.is_none()).map(|client| client.anchor.file));
    files.extend(programs.filter(|program| program.process.is_none()).map(|program| program.anchor.file));
    files.extend(
        topics.filter(|topic| topic.owner.is_none() && topic.process.is_none()).map(|topic| topic.span.file),
    );
    files.extend(tools.filter(|tool| tool.process().is_none()).map(|tool| tool.call.servers.file()));
    distinct(files)
}
