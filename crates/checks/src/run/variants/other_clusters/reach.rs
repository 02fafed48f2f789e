//! The one answer to "which other clusters would this change reach, although they do not need it?"

use std::borrow::Cow;

use super::blocks::merging_blocks;
use super::needs::needs_of_all;
use super::usage::{Usage, Usages, files_of_node};
use crate::base::platform::containers::project_with_overlays;
use crate::base::prelude::*;
use crate::base::settings::outside;
use crate::base::survey::{Action, Need, Needs};
use model::stage::{Stage, Stages};

/// The clusters that share the files of a run: its own, and those that a survey has found around them.
pub(crate) struct Reach<'m> {
    run: View<'m>,
    survey: Option<View<'m>>,
    /// The surveyed clusters that the run has, too.
    repeated: HashSet<ClusterRef>,
}

/// A cluster that a change must not reach.
pub(super) struct Spared {
    /// The name of one of its nodes.
    pub(super) node: String,
    /// What its stage or its overlay is called.
    pub(super) stage: Option<String>,
    /// It is only another way to start the same compose files, so an override file would count for it.
    pub(super) has_same_files: bool,
    /// It needs the change, but also in files that this run does not check.
    pub(super) needs_more: bool,
}

/// The clusters of one model.
struct View<'m> {
    cx: &'m Context<'m>,
    usages: Usages<'m>,
    needs: Cow<'m, Needs>,
    /// For a file of the run, each file of this model that is the same on disk.
    same_files: HashMap<FileId, Vec<FileId>>,
}

/// The model of the survey, if the run has one.
pub(crate) fn surveyed<'m>(cx: &Context<'m>) -> Option<Context<'m>> {
    Some(Context::new(&outside(cx.settings).survey.as_ref()?.loaded, cx.settings))
}

impl<'m> Reach<'m> {
    /// `None` if no two clusters read the same file, as in most runs.
    pub(crate) fn new(
        cx: &'m Context<'m>,
        surveyed: Option<&'m Context<'m>>,
        findings: &[&Finding],
    ) -> Option<Reach<'m>> {
        let is_alone = surveyed.is_none() && cx.clusters_with_nodes().nth(1).is_none();
        if is_alone || findings.iter().all(|finding| finding.code.is_about_change()) {
            return None;
        }

        let mut reach = Reach { run: View::new(cx, cx), survey: None, repeated: HashSet::default() };
        if let (Some(surveyed), Some(survey)) = (surveyed, &outside(cx.settings).survey) {
            reach.survey = Some(View { needs: Cow::Borrowed(&survey.needs), ..View::new(cx, surveyed) });
            reach.repeated = repeated_clusters(cx, surveyed);
        }
        if !cx.sources.ids().any(|file| reach.is_shared(file)) {
            return None;
        }
        reach.run.needs = Cow::Owned(needs_of_all(cx, findings));
        Some(reach)
    }

    /// The clusters other than `own` that the change of `need` would reach, and that do not have the same need.
    pub(super) fn spared(&self, own: &[ClusterRef], need: &Need) -> Vec<Spared> {
        if !self.is_shared(need.place.file) {
            return Vec::new();
        }
        // If it is unknown what the text is for, it may count for all that read its file.
        let is_known = !self.run.usages.at(need.place).is_empty();
        let mut reached = match is_known {
            true => self.run.users(need),
            false => self.run.readers_apart_from(need.place.file, own),
        };
        // The line may be that of a program which talks to two clusters, and counts for the other one.
        if is_known && !reached.iter().any(|cluster| own.contains(cluster)) {
            return Vec::new();
        }
        reached.retain(|cluster| !own.contains(cluster) && !self.run.has_need(*cluster, need));

        let own_files = self.compose_files_of_first(own);
        let mut spared = self.run.describe_all(&reached, need, &own_files);
        if let Some(survey) = &self.survey {
            let mut reached = if is_known { survey.users(need) } else { survey.readers(need.place.file) };
            reached.retain(|cluster| !self.repeated.contains(cluster) && !survey.is_cured_by(*cluster, need));
            spared.extend(survey.describe_all(&reached, need, &own_files));
        }
        spared
    }

    /// The clusters outside the run that the change of `need` would reach.
    pub(super) fn unchecked(&self, own: &[ClusterRef], need: &Need) -> Vec<Spared> {
        let Some(survey) = &self.survey else { return Vec::new() };
        let mut reached = survey.users(need);
        reached.retain(|cluster| !self.repeated.contains(cluster));
        survey.describe_all(&reached, need, &self.compose_files_of_first(own))
    }

    fn compose_files_of_first(&self, clusters: &[ClusterRef]) -> Vec<&'m str> {
        clusters.first().map(|cluster| compose_files(self.run.cx, *cluster)).unwrap_or_default()
    }

    fn is_shared(&self, file: FileId) -> bool {
        let mut surveyed = self.survey.iter().flat_map(|survey| survey.readers(file));
        self.run.readers(file).len() > 1 || surveyed.any(|cluster| !self.repeated.contains(&cluster))
    }
}

impl<'m> View<'m> {
    fn new(run: &Context<'_>, cx: &'m Context<'m>) -> View<'m> {
        let mut by_identity: HashMap<&str, Vec<FileId>> = HashMap::default();
        for file in cx.sources.ids() {
            by_identity.entry(identity(run, cx.sources.name(file))).or_default().push(file);
        }
        let mut same_files = HashMap::default();
        for file in run.sources.ids() {
            let same = by_identity.get(identity(run, run.sources.name(file)));
            same_files.extend(same.map(|same| (file, same.clone())));
        }
        View { cx, usages: Usages::new(cx), needs: Cow::default(), same_files }
    }

    /// A place of the run in the files of this model.
    fn same_places(&self, place: Span) -> impl Iterator<Item = Span> {
        self.same_files.get(&place.file).into_iter().flatten().map(move |file| Span { file: *file, ..place })
    }

    fn readers(&self, file: FileId) -> Vec<ClusterRef> {
        let same_files = self.same_files.get(&file).into_iter().flatten();
        distinct(same_files.flat_map(|file| self.usages.readers(*file)).copied())
    }

    /// Clusters in one deployment read the same files without sharing a line, so only those of other deployments count.
    fn readers_apart_from(&self, file: FileId, own: &[ClusterRef]) -> Vec<ClusterRef> {
        let together = HashSet::from_iter(own.iter().flat_map(|cluster| self.usages.deployments(*cluster)));
        let is_apart = |cluster: &ClusterRef| {
            let deployments = self.usages.deployments(*cluster);
            !deployments.is_empty() && deployments.iter().all(|one| !together.contains(one))
        };
        self.readers(file).into_iter().filter(is_apart).collect()
    }

    /// The clusters for which the change makes a difference.
    fn users(&self, need: &Need) -> Vec<ClusterRef> {
        let mut users = Vec::new();
        for place in self.same_places(need.place) {
            let mut usages = self.usages.at(place);
            if let Action::Add(entries) = &need.action {
                let merging = merging_blocks(self.cx.sources, place);
                usages.extend(merging.into_iter().flat_map(|block| self.usages.at(block)));
                usages.retain(|usage| !overrides_all(usage, entries));
            } else {
                usages.retain(|usage| !usage.is_overridden);
            }
            users.extend(usages.iter().map(|usage| usage.cluster));
        }
        distinct(users)
    }

    /// A run fixes no other file of a surveyed cluster. So all of its brokers must get the change, or they would differ.
    fn is_cured_by(&self, cluster: ClusterRef, need: &Need) -> bool {
        let mut brokers = nodes(self.cx, cluster).filter(|node| node.is_broker());
        self.has_need(cluster, need) && brokers.all(|node| self.reads(node, need.place.file))
    }

    fn reads(&self, node: &Node, file: FileId) -> bool {
        self.same_files.get(&file).is_some_and(|same| files_of_node(node).any(|own| same.contains(&own)))
    }

    fn has_need(&self, cluster: ClusterRef, need: &Need) -> bool {
        let mut places = self.same_places(need.place);
        places.any(|place| self.needs.contains(cluster, &Need { place, action: need.action.clone() }))
    }

    fn describe_all(&self, clusters: &[ClusterRef], need: &Need, own_files: &[&str]) -> Vec<Spared> {
        let mut all = Vec::new();
        for &cluster in clusters {
            let reader = nodes(self.cx, cluster).find(|node| self.reads(node, need.place.file));
            let Some(node) = reader.or_else(|| nodes(self.cx, cluster).next()) else { continue };
            let stage = Stage::of(self.cx.model, node).map(Stage::label);
            let has_same_files = compose_files(self.cx, cluster) == own_files;
            // An overlay keeps the names of the base's nodes, so these would not tell the clusters apart.
            let overlay = last_overlay(self.cx, node).filter(|_| !has_same_files);
            all.push(Spared {
                node: node.name.clone(),
                stage: stage.or(overlay).map(str::to_owned),
                has_same_files: stage.is_some() && has_same_files,
                needs_more: self.has_need(cluster, need),
            });
        }
        all
    }
}

/// Does the container have a variable of its own for each of the new `entries`? Those of an env file would lose against them.
fn overrides_all(usage: &Usage<'_>, entries: &[(String, String)]) -> bool {
    let Some(process) = usage.process else { return false };
    let is_set = |name: &str| process.variable(name).is_some_and(|variable| !variable.from_file);
    !entries.is_empty() && entries.iter().all(|(name, _)| is_set(name))
}

/// The same for all names of one file.
fn identity<'n>(cx: &Context<'n>, name: &'n str) -> &'n str {
    outside(cx.settings).identities.get(name).map_or(name, String::as_str)
}

fn nodes<'m>(cx: &Context<'m>, cluster: ClusterRef) -> impl Iterator<Item = &'m Node> {
    cx.cluster_at(cluster).into_iter().flat_map(|cluster| cx.nodes(cluster))
}

fn last_overlay<'m>(cx: &Context<'m>, node: &Node) -> Option<&'m str> {
    let project = project_with_overlays(cx.model, node.process)?;
    Some(cx.sources.name(*project.files.get(1..)?.last()?))
}

/// The identities of the compose files that start a cluster.
fn compose_files<'m>(cx: &Context<'m>, cluster: ClusterRef) -> Vec<&'m str> {
    let deployment = nodes(cx, cluster).next().and_then(|node| cx.model.deployment_of(node.process));
    let files = deployment.into_iter().flat_map(|deployment| &deployment.files);
    files.map(|file| identity(cx, cx.sources.name(*file))).collect()
}

fn repeated_clusters(run: &Context<'_>, survey: &Context<'_>) -> HashSet<ClusterRef> {
    let known = HashSet::from_iter(run.model.nodes.iter().map(|node| NodeKey::new(run, node)));
    let repeated = survey.model.nodes.iter().filter(|node| known.contains(&NodeKey::new(survey, node)));
    repeated.filter_map(|node| survey.cluster_of(node)).collect()
}

/// What makes a node the same in two models: where it is defined, and what it is started with. Its name depends on the PATH.
#[derive(PartialEq, Eq, Hash)]
struct NodeKey<'m> {
    offset: u32,
    files: Vec<&'m str>,
}

impl<'m> NodeKey<'m> {
    fn new(cx: &Context<'m>, node: &Node) -> NodeKey<'m> {
        let mut files = vec![node.anchor.file];
        if let Some(deployment) = cx.model.deployment_of(node.process) {
            files.extend(deployment.files.iter().chain(&deployment.env_files));
        }
        let starts = node.process.and_then(|process| Stages::of(cx.model).starts.get(&process.deployment));
        if let Some(start) = starts.and_then(|starts| starts.all.first()) {
            files.extend(start.variables.iter().map(|(name, _)| name.file()));
        }
        let files = files.into_iter().map(|file| identity(cx, cx.sources.name(file))).collect();
        NodeKey { offset: node.anchor.start, files }
    }
}
