//! The clusters and variants of a run that a survey sees again. They are no other clusters.

use super::users::all_variants;
use super::view::nodes;
use crate::base::prelude::*;
use crate::base::survey::OutsideFacts;
use kraftlint_knowledge::kafka::cluster_id::IdValue;

/// What a survey has in common with its run.
#[derive(Default)]
pub(super) struct SurveyOverlap<'m> {
    pub(super) clusters: HashSet<ClusterRef>,
    /// By their names in the survey.
    pub(super) variants: HashSet<&'m str>,
}

/// One of the two models, with a way to compare its files with those of the other.
#[derive(Clone, Copy)]
struct Side<'s, 'm> {
    cx: &'s Context<'m>,
    outside: &'m OutsideFacts,
}

/// What makes a node the same in two models: where it is defined, and what it is started with. Its name depends on the PATH.
#[derive(PartialEq, Eq, Hash)]
struct NodeKey<'m> {
    offset: u32,
    files: Vec<&'m str>,
}

/// The file and the offset of each node of a cluster and of each of their settings.
type Lines<'m> = Vec<(&'m str, u32)>;

/// By the file and the offset of the node, and the key.
type Values<'m> = HashMap<((&'m str, u32), &'m str), &'m str>;

impl<'m> SurveyOverlap<'m> {
    pub(super) fn find(
        run: &Context<'m>,
        survey: &Context<'m>,
        outside: &'m OutsideFacts,
    ) -> SurveyOverlap<'m> {
        let (run, survey) = (Side { cx: run, outside }, Side { cx: survey, outside });
        let mut clusters = started_alike(run, survey);
        if !run.cx.settings.compose.picks_one_start() {
            clusters.extend(started_from_above(run, survey));
        }

        let known = HashSet::from_iter(all_variants(run.cx.model).map(|variant| run.identity(variant.file)));
        let variants =
            all_variants(survey.cx.model).filter(|variant| known.contains(survey.identity(variant.file)));
        SurveyOverlap { clusters, variants: variants.map(|variant| variant.name.as_str()).collect() }
    }
}

fn started_alike<'m>(run: Side<'_, 'm>, survey: Side<'_, 'm>) -> HashSet<ClusterRef> {
    let known = HashSet::from_iter(run.cx.model.nodes.iter().map(|node| run.key(node)));
    let repeated = survey.cx.model.nodes.iter().filter(|node| known.contains(&survey.key(node)));
    repeated.filter_map(|node| survey.cx.cluster_of(node)).collect()
}

/// A script, an env file or a compose file above PATH may be the only way in which a cluster of the run is started.
fn started_from_above<'m>(run: Side<'_, 'm>, survey: Side<'_, 'm>) -> Vec<ClusterRef> {
    let (own, surveyed) = (run.clusters_by_lines(), survey.clusters_by_lines());
    let mut repeated = Vec::new();
    for (lines, clusters) in &own {
        if let ([own], Some([only])) = (clusters.as_slice(), surveyed.get(lines).map(Vec::as_slice))
            && do_not_differ(&run.known_values(*own), &survey.known_values(*only))
        {
            repeated.push(*only);
        }
    }
    repeated
}

/// Other variables can make another cluster from the same lines.
fn do_not_differ(one: &Values<'_>, other: &Values<'_>) -> bool {
    one.iter().all(|(key, value)| other.get(key).is_none_or(|same| same == value))
}

impl<'m> Side<'_, 'm> {
    fn identity(self, file: FileId) -> &'m str {
        self.outside.identity(self.cx.sources.name(file))
    }

    fn key(self, node: &Node) -> NodeKey<'m> {
        let model = self.cx.model;
        let mut files = vec![node.anchor.file];
        if let Some(deployment) = model.deployment_of(node.process) {
            files.extend(deployment.files.iter().chain(&deployment.env_files));
        }
        let starts = node.process.and_then(|process| model.compose.stages.starts.get(&process.deployment));
        if let Some(start) = starts.and_then(|starts| starts.all.first()) {
            files.extend(start.variables.iter().map(|(name, _)| name.file()));
        }
        NodeKey {
            offset: node.anchor.start,
            files: files.into_iter().map(|file| self.identity(file)).collect(),
        }
    }

    fn clusters_by_lines(self) -> HashMap<Lines<'m>, Vec<ClusterRef>> {
        let mut all: HashMap<_, Vec<_>> = HashMap::default();
        for (at, _) in self.cx.clusters_with_nodes() {
            all.entry(self.lines(at)).or_default().push(at);
        }
        all
    }

    fn lines(self, cluster: ClusterRef) -> Lines<'m> {
        let mut places = Vec::new();
        for node in nodes(self.cx, cluster) {
            let written = node.settings.iter().filter(|setting| setting.origin != SettingOrigin::Image);
            places.extend(written.map(|setting| setting.name.span()).chain([node.anchor]));
        }
        distinct(places.into_iter().map(|place| (self.identity(place.file), place.start)))
    }

    fn known_values(self, cluster: ClusterRef) -> Values<'m> {
        let mut values = Values::default();
        for node in nodes(self.cx, cluster) {
            let anchor = (self.identity(node.anchor.file), node.anchor.start);
            let written = node.settings.iter().filter(|setting| setting.origin != SettingOrigin::Image);
            for (key, value) in
                written.map(|setting| (setting.key(), &setting.value)).chain(cluster_ids(node))
            {
                values.extend(value.known_str().map(|value| ((anchor, key), value)));
            }
        }
        values
    }
}

fn cluster_ids(node: &Node) -> impl Iterator<Item = (&str, &Text)> {
    node.cluster_ids.iter().filter_map(|id| match &id.value {
        IdValue::Known(text) => Some(("cluster.id", text)),
        _ => None,
    })
}
