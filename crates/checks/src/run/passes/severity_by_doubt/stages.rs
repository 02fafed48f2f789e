//! A guessed way to start Compose gives no error that another plausible one would not.

use super::unset;
use crate::base::prelude::*;
use kraftlint_model::Clusters;
use kraftlint_model::compose::stage::{Stage, StageKind};
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtedClaim, DoubtedProgram};
use kraftlint_reading::by_name::is_base_file;
use kraftlint_reading::compose::StartEvidence;

const SETTLE: &str = "To say which files you use together, pass them with -f, or list them in a [[project]] in kraftlint.toml.";

/// The doubt beneath each finding that only some stages have, by its position.
pub(super) fn doubts(found: &[Finding], cx: &Context<'_>, clusters: &Clusters) -> HashMap<usize, Doubt> {
    let stages = &cx.model.compose.stages;
    if stages.first_clusters.is_empty() {
        return HashMap::default();
    }
    let cluster_of = |finding: &Finding| {
        finding.cluster.or_else(|| cx.cluster_of(cx.model.node(*finding.nodes.first()?)?))
    };

    let mut with_fault: HashMap<(Code, Span), HashSet<ClusterRef>> = HashMap::default();
    for finding in found {
        with_fault.entry((finding.code, finding.primary.span)).or_default().extend(cluster_of(finding));
    }
    let (mut siblings, mut homes) =
        (HashMap::<ClusterRef, usize>::default(), HashMap::<FileId, usize>::default());
    for (cluster, first) in
        stages.first_clusters.iter().filter_map(|(at, first)| Some((clusters.get(*at)?, first)))
    {
        if basis(cx.model, cluster) < StartEvidence::BaseAlone {
            *siblings.entry(*first).or_default() += 1;
            files_outside(cx.model, cluster)
                .into_iter()
                .for_each(|file| *homes.entry(file).or_default() += 1);
        }
    }

    let count_of =
        |finding: &Finding| with_fault.get(&(finding.code, finding.primary.span)).map_or(0, HashSet::len);
    let incomplete: HashSet<ClusterRef> = found
        .iter()
        .filter(|finding| count_of(finding) == 1 && shows_incomplete_base(finding, cx.model))
        .filter_map(cluster_of)
        .collect();

    let mut doubts = HashMap::default();
    for (position, finding) in found.iter().enumerate() {
        let Some((at, cluster)) = cluster_of(finding).and_then(|at| Some((at, clusters.get(at)?))) else {
            continue;
        };
        let Some(stage) = cx.model.stage_of_cluster(cluster) else { continue };
        let count = count_of(finding);
        let outside =
            finding.labels().map(|(label, _)| label.span.file).find(|file| homes.get(file) > Some(&count));

        let is_unlikely = incomplete.contains(&at) || is_base_by_name(cx, cluster, stage);
        let own_basis = if is_unlikely { StartEvidence::BaseAlone } else { basis(cx.model, cluster) };
        let (about, text) = match (own_basis, outside) {
            (StartEvidence::BaseAlone, _) if count == 1 => (
                // If the other hosts run without an overlay, this one probably does too.
                if finding.is_founding() && has_plain_host(cx.model, cluster) {
                    DoubtedClaim::NodeGetsFiles
                } else {
                    DoubtedClaim::AsWritten
                },
                format!(
                    "kraftlint assumes that {} is also started on its own, although kraftlint found no command \
                     that does so. {SETTLE}",
                    stage.title
                ),
            ),
            (StartEvidence::Plain, _) if count == 1 => (
                DoubtedClaim::AsWritten,
                "kraftlint assumes that the project is also started without the variables that its start commands set."
                    .to_owned(),
            ),
            (_, Some(file)) => {
                let file = cx.sources.name(file);
                (
                    DoubtedClaim::BelongsToCluster,
                    format!(
                        "kraftlint assumes that {file} is used with {}, and not only in another environment.",
                        stage.title
                    ),
                )
            }
            (StartEvidence::Rival, _) if siblings.get(&stages.first_cluster(at)) > Some(&count) => (
                DoubtedClaim::NodeGetsFiles,
                format!("kraftlint assumes that Compose is run with {} and no other override file. {SETTLE}", stage.title),
            ),
            _ => continue,
        };
        doubts.insert(position, Doubt::assumed(about, text));
    }
    doubts
}

/// Whether a node of an assumed stage does not start because it lacks a setting. If the overlays supply that setting, the base was
/// probably never meant to run by itself. That does not hold for a base that is named after production.
fn shows_incomplete_base(finding: &Finding, model: &Model) -> bool {
    let Some(node) = finding.nodes.first().and_then(|at| model.node(*at)) else { return false };
    let is_assumed =
        |stage: &Stage| stage.kind == StageKind::Assumed && stage.evidence != StartEvidence::StageName;
    model.stage_of(node.process).is_some_and(is_assumed)
        && finding.impact.effect == Effect::RefusesStart
        && unset::is_needed(finding, DoubtedProgram::Node(node.node_ref), model)
}

/// Whether an assumed stage only consists of a file such as `compose.base.yml`, which is probably written for its overlays.
fn is_base_by_name(cx: &Context<'_>, cluster: &kraftlint_model::Cluster, stage: &Stage) -> bool {
    let mut projects =
        cluster.nodes.iter().filter_map(|at| cx.model.deployment_of(cx.model.node(*at)?.process));
    let is_base = |file: &FileId| is_base_file(path::file_name(cx.sources.name(*file)));
    stage.kind == StageKind::Assumed && projects.all(|project| project.files.iter().all(is_base))
}

/// Such a host has no start of its own in this stage.
fn has_plain_host(model: &Model, cluster: &kraftlint_model::Cluster) -> bool {
    let mut processes = cluster.nodes.iter().filter_map(|at| model.node(*at)?.process);
    processes.any(|at| !model.compose.stages.starts.contains_key(&at.deployment))
}

/// That of its least certain host.
fn basis(model: &Model, cluster: &kraftlint_model::Cluster) -> StartEvidence {
    let stages = cluster.nodes.iter().filter_map(|at| model.stage_of(model.node(*at)?.process));
    stages.map(|stage| stage.evidence).max().unwrap_or_default()
}

/// The files of its clients, topics and tools that no container runs. These may be meant for any stage.
fn files_outside(model: &Model, cluster: &kraftlint_model::Cluster) -> Vec<FileId> {
    let clients = cluster
        .clients
        .iter()
        .filter_map(|at| model.clients.get(*at))
        .map(|one| (one.process, one.anchor.file));
    let programs = cluster
        .neighbours
        .iter()
        .filter_map(|at| model.neighbours.get(*at))
        .map(|one| (one.process, one.anchor.file));
    let topics =
        cluster.topics.iter().filter_map(|at| model.topics.get(*at)).filter(|one| one.owner.is_none());
    let tools = cluster
        .tools
        .iter()
        .filter_map(|at| model.tools.get(*at))
        .map(|one| (one.process(), one.call.servers.file()));

    let all = clients.chain(programs).chain(topics.map(|one| (one.process, one.span.file))).chain(tools);
    distinct(all.filter(|(process, _)| process.is_none()).map(|(_, file)| file))
}
