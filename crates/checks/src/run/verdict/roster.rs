//! The nodes of the cluster that a verdict is about.

use super::link_summary::LinkSummary;
use crate::base::prelude::*;
use crate::base::settings::Settings;

pub(super) struct ClusterRoster<'m> {
    pub(super) cx: &'m Context<'m>,
    pub(super) cluster: &'m Cluster,
    /// In the order of the model.
    pub(super) nodes: Vec<&'m Node>,
    pub(super) wiring: &'m LinkSummary,
    /// The nodes name no voter that is not in the files.
    pub(super) is_whole: bool,
}

impl<'m> ClusterRoster<'m> {
    pub(super) fn new(
        cx: &'m Context<'m>,
        cluster: &'m Cluster,
        wiring: &'m LinkSummary,
        has_every_voter: bool,
    ) -> ClusterRoster<'m> {
        let nodes = Vec::from_iter(cx.nodes(cluster));
        let names_nobody = |node: &&Node| node.quorum_list().is_none() && node.settings_gap.is_none();
        let finds_all = !wiring.listed.is_empty()
            && wiring.listed.iter().all(|wire| wire.id.is_some() && wire.to.is_some())
            && nodes.iter().all(|node| node.voter_ids().is_some_and(|ids| ids.len() <= nodes.len()));
        // A further bootstrap server is no voter.
        let finds_founders =
            !wiring.initial.is_empty() && wiring.initial.iter().all(|wire| wire.is_identified);

        let is_whole = has_every_voter
            || finds_founders
            || cluster.is_declared
            || finds_all
            || nodes.iter().all(names_nobody);
        ClusterRoster { cx, cluster, nodes, wiring, is_whole }
    }

    pub(super) fn get(&self, at: NodeRef) -> Option<&'m Node> {
        self.nodes.get(self.nodes.binary_search_by_key(&at, |node| node.node_ref).ok()?).copied()
    }

    /// Those of `nodes` that are in this cluster.
    pub(super) fn own(&self, nodes: &[NodeRef]) -> Vec<&'m Node> {
        nodes.iter().filter_map(|at| self.get(*at)).collect()
    }

    pub(super) fn controllers(&self) -> impl Iterator<Item = &'m Node> {
        self.nodes.iter().copied().filter(|node| node.may_be_controller())
    }

    pub(super) fn uses_zookeeper(&self) -> bool {
        self.nodes.iter().all(|node| node.roles().is_some() && !node.is_kraft())
    }

    /// May it be called a ZooKeeper cluster? A part of a file that only lacks the keys of KRaft may not.
    pub(super) fn is_for_zookeeper(&self) -> bool {
        let shows_it = |node: &&Node| node.settings.get("zookeeper.connect").is_some() || node.is_complete();
        self.nodes.iter().all(|node| !node.is_kraft()) && self.nodes.iter().any(shows_it)
    }

    pub(super) fn is_single_node(&self) -> bool {
        self.count(self.nodes.iter().copied()) == 1
            && !self.nodes.iter().any(|node| self.cx.model.is_on_unlisted_hosts(node))
    }

    /// The files of its stage. Of several hosts, it takes one that has a file of its own.
    pub(super) fn stage(&self) -> Option<String> {
        let stages =
            Vec::from_iter(self.nodes.iter().filter_map(|node| self.cx.model.stage_of(node.process)));
        let telling = stages.iter().find(|stage| stage.distinguishing_file.is_some()).or(stages.first())?;
        Some(match distinct(stages.iter().map(|stage| &stage.title)).len() {
            1 => telling.title.clone(),
            2 => format!("{} and 1 more host", telling.title),
            all => format!("{} and {} more hosts", telling.title, all - 1),
        })
    }

    /// Where an inventory lists its first host.
    pub(super) fn inventory(&self) -> Option<Span> {
        let first = self.nodes.first().filter(|node| !self.cx.model.is_on_unlisted_hosts(node))?;
        self.cx.model.variant_of(first).and(first.host.as_ref()?.place)
    }

    /// Has the user named it in a settings file?
    pub(super) fn is_named(&self) -> bool {
        let names_it = |settings: &Settings| {
            settings
                .clusters
                .iter()
                .any(|one| one.name.as_ref().is_some_and(|name| self.cluster.name.contains(name)))
        };
        self.cluster.is_declared && self.cx.settings.with_nested().any(names_it)
    }

    /// How many processes run for these nodes.
    pub(super) fn count<'n>(&self, nodes: impl Iterator<Item = &'n Node>) -> usize {
        nodes.map(|node| self.cx.model.instance_count(node).unwrap_or(1) as usize).sum()
    }

    /// The number of voters, if it is known.
    pub(super) fn voters(&self) -> Option<usize> {
        let listed = self.nodes.iter().filter_map(|node| Some(node.voter_ids()?.len())).max().unwrap_or(0);
        let voters = match listed {
            0 if self.cluster.is_complete || self.cluster.is_declared => {
                self.count(self.controllers().filter(|node| node.is_controller()))
            }
            _ => listed,
        };
        (voters > 0).then_some(voters)
    }
}

pub(super) fn may_be_broker(node: &Node) -> bool {
    node.is_broker() || !node.is_controller()
}
