//! The clusters and variants of one model, as seen from the files of a run.

use std::borrow::Cow;

use super::blocks::merging_blocks;
use super::dependents::{DependentCluster, OtherCluster};
use super::usage::{LineUsage, LineUsages, files_of_node};
use super::users::{VariantsByFile, is_for_all_hosts};
use crate::base::advice::yaml_lines::YamlFile;
use crate::base::platform::containers::project_with_overlays;
use crate::base::prelude::*;
use crate::base::survey::{NeededAction, NeededChange, NeededChanges, OutsideFacts, SharedMistake};
use kraftlint_model::Variant;
use kraftlint_model::compose::stage::Stage;

/// The model of the run itself, or that of a survey. Its methods take places of the run.
pub(super) struct ModelView<'m> {
    pub(super) cx: &'m Context<'m>,
    outside: &'m OutsideFacts,
    pub(super) usages: LineUsages<'m>,
    users: VariantsByFile<'m>,
    pub(super) needs: Cow<'m, NeededChanges>,
    /// For a file of the run, each file of this model that is the same on disk.
    same_files: HashMap<FileId, Vec<FileId>>,
}

impl<'m> ModelView<'m> {
    pub(super) fn new(run: &Context<'_>, cx: &'m Context<'m>, outside: &'m OutsideFacts) -> ModelView<'m> {
        let mut by_identity: HashMap<&str, Vec<FileId>> = HashMap::default();
        for file in cx.sources.ids() {
            by_identity.entry(outside.identity(cx.sources.name(file))).or_default().push(file);
        }
        let mut same_files = HashMap::default();
        for file in run.sources.ids() {
            let same = by_identity.get(outside.identity(run.sources.name(file)));
            same_files.extend(same.map(|same| (file, same.clone())));
        }
        ModelView {
            cx,
            outside,
            usages: LineUsages::new(cx),
            users: VariantsByFile::new(cx.model),
            needs: Cow::default(),
            same_files,
        }
    }

    /// A place of the run in the files of this model.
    fn same_places(&self, place: Span) -> impl Iterator<Item = Span> {
        self.same_files.get(&place.file).into_iter().flatten().map(move |file| Span { file: *file, ..place })
    }

    /// The clusters that read a file.
    pub(super) fn readers(&self, file: FileId) -> Vec<ClusterRef> {
        let same_files = self.same_files.get(&file).into_iter().flatten();
        distinct(same_files.flat_map(|file| self.usages.readers(*file)).copied())
    }

    /// Clusters in one deployment read the same files without sharing a line, so only those of other deployments count.
    pub(super) fn readers_apart_from(&self, file: FileId, own: &[ClusterRef]) -> Vec<ClusterRef> {
        let together = HashSet::from_iter(own.iter().flat_map(|cluster| self.usages.deployments(*cluster)));
        let is_apart = |cluster: &ClusterRef| {
            let deployments = self.usages.deployments(*cluster);
            !deployments.is_empty() && deployments.iter().all(|one| !together.contains(one))
        };
        self.readers(file).into_iter().filter(is_apart).collect()
    }

    /// The clusters for which the change makes a difference.
    pub(super) fn users(&self, need: &NeededChange) -> Vec<ClusterRef> {
        let mut users = Vec::new();
        for place in self.same_places(need.place) {
            let mut usages = self.usages.at(place);
            if let NeededAction::Add(entries) = &need.action {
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
    pub(super) fn is_cured_by(&self, cluster: ClusterRef, need: &NeededChange, slip: &SharedMistake) -> bool {
        let mut brokers = nodes(self.cx, cluster).filter(|node| node.is_broker());
        self.needs_it_too(cluster, need, slip) && brokers.all(|node| self.reads(node, need.place.file))
    }

    fn reads(&self, node: &Node, file: FileId) -> bool {
        self.same_files.get(&file).is_some_and(|same| files_of_node(node).any(|own| same.contains(&own)))
    }

    /// Whether the cluster asks for this very change, or for the same values at the line of the `slip` that it corrects.
    pub(super) fn needs_it_too(
        &self,
        cluster: ClusterRef,
        need: &NeededChange,
        slip: &SharedMistake,
    ) -> bool {
        let replaces_text = matches!(need.action, NeededAction::Write(_));
        self.has_need(cluster, need)
            || replaces_text && !slip.new_values.is_empty() && self.cluster_has_slip(cluster, slip)
    }

    fn has_need(&self, cluster: ClusterRef, need: &NeededChange) -> bool {
        let mut places = self.same_places(need.place);
        places.any(|place| self.needs.contains(cluster, &NeededChange { place, action: need.action.clone() }))
    }

    pub(super) fn describe_all(
        &self,
        clusters: &[ClusterRef],
        need: &NeededChange,
        own_files: &[&str],
    ) -> Vec<DependentCluster<'m>> {
        let mut all = Vec::new();
        for &cluster in clusters {
            let reader = nodes(self.cx, cluster).find(|node| self.reads(node, need.place.file));
            let Some(node) = reader.or_else(|| nodes(self.cx, cluster).next()) else { continue };
            let stage = self.cx.model.stage_of(node.process).map(Stage::label);
            let has_same_files = self.compose_files(cluster) == own_files;
            // An overlay keeps the names of the base's nodes, so these would not tell the clusters apart.
            let overlay = last_overlay(self.cx, node).filter(|_| !has_same_files);
            all.push(DependentCluster::Cluster(OtherCluster {
                node: node.name.clone(),
                stage: stage.or(overlay).map(str::to_owned),
                has_same_files: stage.is_some() && has_same_files,
                needs_more: self.has_need(cluster, need),
            }));
        }
        all
    }

    /// The identities of the compose files that start a cluster.
    pub(super) fn compose_files(&self, cluster: ClusterRef) -> Vec<&'m str> {
        let cx = self.cx;
        let deployment = nodes(cx, cluster).next().and_then(|node| cx.model.deployment_of(node.process));
        let files = deployment.into_iter().flat_map(|deployment| &deployment.files);
        files.map(|file| self.outside.identity(cx.sources.name(*file))).collect()
    }

    /// The variant that makes the nodes of a cluster.
    pub(super) fn variant_of_cluster(&self, cluster: ClusterRef) -> Option<&'m Variant> {
        nodes(self.cx, cluster).find_map(|node| self.cx.model.variant_of(node))
    }

    /// The variants that are made of a file.
    pub(super) fn variants_with(&self, file: FileId) -> Vec<&'m Variant> {
        let same_files = self.same_files.get(&file).into_iter().flatten();
        let mut variants = Vec::from_iter(same_files.flat_map(|file| self.users.of_file(*file)).copied());
        let mut seen = HashSet::default();
        variants.retain(|variant| seen.insert(&variant.name));
        variants
    }

    /// Whether the `file` of the run is the one that stands for `variant`.
    pub(super) fn is_file_of(&self, variant: &Variant, file: FileId) -> bool {
        self.same_files.get(&file).is_some_and(|same| same.contains(&variant.file))
    }

    /// Whether the cluster gets the file as it is written. A variant may only get what is rendered from it.
    pub(super) fn reads_as_written(&self, cluster: ClusterRef, file: FileId) -> bool {
        let Some(variant) = self.variant_of_cluster(cluster) else { return true };
        let mut same_files = self.same_files.get(&file).into_iter().flatten();
        variant.outputs.is_empty() && same_files.any(|file| self.usages.has_place_in(cluster, *file))
    }

    /// Whether a file that only `variant` has sets these keys for all of its nodes. The run's `shared` files do not count.
    pub(super) fn overrides(&self, variant: &Variant, keys: &[String], shared: &[FileId]) -> bool {
        let shared = HashSet::from_iter(shared.iter().filter_map(|file| self.same_files.get(file)).flatten());
        let mut own = self.users.own_files(variant).filter(|file| !shared.contains(file));
        own.any(|file| {
            YamlFile::read(self.cx.sources, file).is_some_and(|file| file.has(keys))
                && is_for_all_hosts(self.cx, variant, file)
        })
    }

    /// Whether another inventory has a file in the folder of this one, and so gets the same `group_vars`.
    pub(super) fn has_inventory_beside(&self, inventory: FileId) -> bool {
        let folder = |file: &FileId| path::parent(self.cx.sources.name(*file));
        let own_folders = Vec::from_iter(self.same_files.get(&inventory).into_iter().flatten().map(folder));
        let mut others =
            self.cx.model.variants.inventories.values().filter(|one| !self.is_file_of(one, inventory));
        others.any(|other| other.inputs.iter().any(|file| own_folders.contains(&folder(file))))
    }

    pub(super) fn cluster_has_slip(&self, cluster: ClusterRef, slip: &SharedMistake) -> bool {
        self.same_slips(slip).any(|same| self.needs.of_clusters.contains(&(cluster, same)))
    }

    pub(super) fn variant_has_slip(&self, variant: &Variant, slip: &SharedMistake) -> bool {
        self.same_slips(slip).any(|same| self.needs.of_variants.contains(&(variant.name.clone(), same)))
    }

    fn same_slips(&self, slip: &SharedMistake) -> impl Iterator<Item = SharedMistake> {
        self.same_places(slip.place).map(|place| SharedMistake { place, ..slip.clone() })
    }
}

/// Does the container have a variable of its own for each of the new `entries`? Those of an env file would lose against them.
fn overrides_all(usage: &LineUsage<'_>, entries: &[(String, String)]) -> bool {
    let Some(process) = usage.process else { return false };
    let is_set = |name: &str| process.variable(name).is_some_and(|variable| !variable.is_from_env_file);
    !entries.is_empty() && entries.iter().all(|(name, _)| is_set(name))
}

pub(super) fn nodes<'m>(cx: &Context<'m>, cluster: ClusterRef) -> impl Iterator<Item = &'m Node> {
    cx.cluster_at(cluster).into_iter().flat_map(|cluster| cx.nodes(cluster))
}

fn last_overlay<'m>(cx: &Context<'m>, node: &Node) -> Option<&'m str> {
    let project = project_with_overlays(cx.model, node.process)?;
    Some(cx.sources.name(*project.files.get(1..)?.last()?))
}
