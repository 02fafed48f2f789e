//! The cluster that a program writes to: the only one beside it, unless an address or a profile speaks against that.

use super::programs::Program;
use crate::group::assign::declared::Declared;
use crate::group::assign::is_behind_service;
use crate::group::assign::unproven::Unproven;
use crate::shared::prelude::*;
use knowledge::kafka::hosted;
use model::{ClusterRef, Clusters, Table, cluster_of};

pub(super) enum Target {
    /// Its address or the user says so.
    Named(ClusterRef),
    /// Nothing speaks against it.
    Beside(ClusterRef),
    /// Any cluster nearby, or none of them.
    Open,
    /// A cluster that is not in these files.
    Elsewhere,
}

/// What an address says about a cluster.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Lead {
    Against,
    Possible,
    Names,
}

type Address = (String, u16);

pub(super) struct Targets<'m> {
    model: &'m Model,
    sources: &'m Sources,
    clusters: &'m Clusters,
    cluster_of: Table<NodeRef, Option<ClusterRef>>,
    declared: Declared<'m>,
    unproven: Unproven<'m>,
    /// The answers so far, because many programs have the same setup and address.
    candidates: HashMap<(&'m str, Option<Address>), Option<ClusterRef>>,
    leads: HashMap<(ClusterRef, Address), Lead>,
}

impl<'m> Targets<'m> {
    pub(super) fn new(reader: &'m Reader<'m>, model: &'m Model, clusters: &'m Clusters) -> Targets<'m> {
        Targets {
            model,
            sources: &reader.sources,
            clusters,
            cluster_of: cluster_of(clusters, model),
            declared: Declared::new(reader, model, clusters),
            unproven: Unproven::new(model, &reader.sources, reader.files),
            candidates: HashMap::default(),
            leads: HashMap::default(),
        }
    }

    pub(super) fn of(&mut self, program: &Program) -> Target {
        let nearest = program.clues.iter().find(|clues| !clues.brokers.is_empty());
        let brokers = Vec::from_iter(nearest.into_iter().flat_map(|clues| &clues.brokers));
        let is_hosted = |(host, port): &&Address| hosted::is_only_hosted(&format!("{host}:{port}"));
        if !brokers.is_empty() && brokers.iter().all(is_hosted) {
            return Target::Elsewhere;
        }
        if !program.is_in_use {
            return Target::Open;
        }
        if self.declared.covers(program.file) {
            let cluster = program.cluster.or(self.declared.cluster(program.file));
            return cluster.map_or(Target::Elsewhere, Target::Named);
        }

        let file = self.sources.name(program.file);
        let Some(cluster) = program.cluster.or_else(|| self.candidate(file, brokers.iter().min().copied()))
        else {
            return Target::Open;
        };
        let lead = brokers.iter().map(|broker| self.lead(cluster, broker)).min().unwrap_or(Lead::Possible);
        // A profile may replace an address that it only inherits.
        let has_stage = program.profile.is_some() || by_name::stage(path::file_name(file)).is_some();
        let is_final = !has_stage || program.clues.first().is_some_and(|own| !own.brokers.is_empty());
        match lead {
            Lead::Against => Target::Open,
            Lead::Names if program.cluster.is_some() && is_final => Target::Named(cluster),
            _ if self.is_apart(program, cluster) => Target::Open,
            Lead::Names => Target::Named(cluster),
            Lead::Possible => Target::Beside(cluster),
        }
    }

    /// The clusters that a file may be about.
    pub(super) fn near(&self, file: &str) -> Vec<ClusterRef> {
        distinct(self.model.nodes_near(file).filter_map(|node| *self.cluster_of.get(node.at)?))
    }

    /// The only cluster beside a file, or else the only one that its address names.
    fn candidate(&mut self, file: &'m str, address: Option<&Address>) -> Option<ClusterRef> {
        let key = (self.model.setup(file), address.cloned());
        if let Some(known) = self.candidates.get(&key) {
            return *known;
        }

        // The tests of a repository say nothing about the application.
        let mut near = self.near(file);
        near.retain(|cluster| self.nodes(*cluster).any(|node| !self.model.is_in_workflow(node)));
        if let (Some(address), [_, _, ..]) = (address, near.as_slice()) {
            near.retain(|cluster| self.lead(*cluster, address) == Lead::Names);
        }

        let only = if let [only] = near.as_slice() { Some(*only) } else { None };
        self.candidates.insert(key, only);
        only
    }

    fn nodes(&self, cluster: ClusterRef) -> impl Iterator<Item = &'m Node> + use<'m> {
        let model = self.model;
        self.clusters.get(cluster).into_iter().flat_map(|own| &own.nodes).filter_map(|at| model.node(*at))
    }

    fn lead(&mut self, cluster: ClusterRef, address: &Address) -> Lead {
        let leads = self.nodes(cluster).map(|node| lead(self.model, node, address));
        *self.leads.entry((cluster, address.clone())).or_insert_with(|| leads.max().unwrap_or(Lead::Against))
    }

    /// Is the program for another stage, profile or module than the cluster?
    fn is_apart(&mut self, program: &Program, at: ClusterRef) -> bool {
        let (Some(cluster), Some(node)) = (self.clusters.get(at), self.nodes(at).next()) else { return true };
        let [own, other] =
            [program.file, self.sources.template_of(node.anchor.file)].map(|file| self.sources.name(file));
        if own == other {
            return false;
        }

        let common = path::common(path::parent(own), path::parent(other)).len();
        let [own_stage, other_stage] =
            [own, other].map(|file| by_name::stage(file.get(common..).unwrap_or(file)));
        if own_stage.is_some() && other_stage.is_some() && own_stage != other_stage {
            return true;
        }

        let profile = program.profile.as_deref().or(own_stage.as_deref());
        self.unproven.is_one(cluster, path::parent(own), profile, std::iter::empty())
    }
}

fn lead(model: &Model, node: &Node, (host, port): &Address) -> Lead {
    if address::is_loopback(host) || address::is_docker_host(host) {
        // `kubectl port-forward` may use any port, and `docker exec` uses those inside the container.
        let listens =
            node.broker_listeners().is_none_or(|all| all.iter().any(|own| own.port() == Some(*port)));
        let may_answer = listens || model.is_pod(node) || model.is_machine_port(node, *port);
        return if may_answer { Lead::Possible } else { Lead::Against };
    }

    let is_named =
        model.claimed(host).binary_search(&node.at).is_ok() || is_behind_service(model, node, host);
    if is_named { Lead::Names } else { Lead::Against }
}
