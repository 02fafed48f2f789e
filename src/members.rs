//! Finds the cluster to which a finding belongs, even if its rule does not name one.

use std::cell::OnceCell;
use std::collections::BTreeSet;

use crate::names::ShortNames;
use kraftlint_checks::diagnostic::{Code, Diagnostic, RefusedBy};
use kraftlint_checks::report::Report;
use kraftlint_model::{ClusterRef, Table};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::Span;

/// Who belongs to which cluster.
pub(crate) struct ClusterMembers<'r> {
    /// The names of nodes and clients.
    pub(crate) names: HashMap<&'r str, ClusterRef>,
    /// Files; `None` for one that several clusters share.
    files: HashMap<&'r str, Option<ClusterRef>>,
    files_of_nodes: HashSet<&'r str>,
    /// The clusters whose verdicts rest on a finding that names none of them, by its rule and place.
    harmed: HashMap<(Code, Span), Vec<ClusterRef>>,
    short_names: Table<ClusterRef, OnceCell<ShortNames<'r>>>,
    long_names: ShortNames<'r>,
}

impl<'r> ClusterMembers<'r> {
    pub(crate) fn new(report: &'r Report) -> ClusterMembers<'r> {
        let mut members = ClusterMembers {
            names: HashMap::default(),
            files: HashMap::default(),
            files_of_nodes: HashSet::default(),
            harmed: HashMap::default(),
            short_names: report.clusters.iter().map(|_| OnceCell::new()).collect(),
            long_names: ShortNames::default(),
        };
        for (at, cluster) in report.clusters.entries() {
            for fault in cluster.forecast.iter().flat_map(|own| &own.unnamed_faults) {
                members.harmed.entry(*fault).or_default().push(at);
            }
            members
                .files_of_nodes
                .extend(cluster.nodes.iter().flat_map(|node| &node.files).map(String::as_str));
            let nodes = cluster.nodes.iter().map(|n| (&n.name, &n.files));
            for (name, files) in nodes.chain(cluster.clients.iter().map(|c| (&c.name, &c.files))) {
                members.names.insert(name, at);
                for file in files {
                    let owner = members.files.entry(file).or_insert(Some(at));
                    *owner = owner.filter(|other| *other == at);
                }
            }
        }
        members
    }

    /// What a text about `d` calls the nodes. If it is about several clusters, they keep their long names.
    pub(crate) fn short_names(&self, d: &Diagnostic, report: &'r Report) -> &ShortNames<'r> {
        let clusters = self.clusters_with(d.own_nodes(), d, report);
        if clusters.len() == 1
            && let Some(&at) = clusters.first()
            && let Some(names) = self.short_names.get(at)
            && let Some(cluster) = report.clusters.get(at)
        {
            return names.get_or_init(|| ShortNames::of(cluster));
        }
        &self.long_names
    }

    /// Its own cluster, those of all of its nodes, and those whose verdicts rest on it.
    pub(crate) fn clusters(&self, d: &Diagnostic, report: &Report) -> BTreeSet<ClusterRef> {
        self.clusters_with(&d.nodes, d, report)
    }

    fn clusters_with(&self, nodes: &[String], d: &Diagnostic, report: &Report) -> BTreeSet<ClusterRef> {
        let of_nodes = nodes.iter().filter_map(|name| self.names.get(name.as_str()).copied());
        let harmed = self.harmed.get(&(d.code, d.primary.span)).into_iter().flatten().copied();
        of_nodes.chain(harmed).chain(self.cluster(d, report)).collect()
    }

    pub(crate) fn cluster(&self, d: &Diagnostic, report: &Report) -> Option<ClusterRef> {
        let by_name = || d.nodes.first().and_then(|name| self.names.get(name.as_str())).copied();
        let file = report.sources.name(d.primary.span.file);
        // That Compose rejects the project of a client says nothing about the cluster.
        let is_apart = d.refused_by == Some(RefusedBy::Compose) && !self.files_of_nodes.contains(file);
        let by_file = || self.files.get(file).copied().flatten().filter(|_| !is_apart);
        d.cluster.or_else(by_name).or_else(by_file)
    }
}
