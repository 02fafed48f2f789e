//! Divides findings by cluster, so that their fixes can be tried without checking all other clusters again.

use kraftlint_checks::diagnostic::Diagnostic;
use kraftlint_checks::report::Report;
use kraftlint_model::{Model, Node};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::sort::Groups;
use kraftlint_reading::source::path;

/// The findings of one cluster, and the files that it takes to find them.
pub(super) struct ClusterFindings<'r> {
    /// Their fingerprints.
    pub(super) findings: Vec<u64>,
    files: HashSet<&'r str>,
    /// The folders of these files, and all above them.
    folders: HashSet<&'r str>,
}

pub(super) struct FindingsByCluster<'r> {
    pub(super) all: Vec<ClusterFindings<'r>>,
    /// The files that define a node.
    of_nodes: HashSet<&'r str>,
}

impl<'r> FindingsByCluster<'r> {
    pub(super) fn new(report: &'r Report, model: &Model, wanted: &HashSet<u64>) -> FindingsByCluster<'r> {
        let mut by_cluster = Groups::default();
        for finding in report.diagnostics.iter().filter(|one| wanted.contains(&one.fingerprint)) {
            if let Some(cluster) = finding.cluster {
                by_cluster.add(cluster, finding);
            }
        }

        let nodes = HashMap::from_iter(model.nodes.iter().map(|node| (node.name.as_str(), node)));
        let mut all = Vec::new();
        for (cluster, findings) in by_cluster {
            let members = report.clusters.get(cluster).into_iter().flat_map(|cluster| &cluster.nodes);
            let members = members.filter_map(|member| nodes.get(member.name.as_str()).copied());
            all.push(ClusterFindings::new(report, members, &findings));
        }
        FindingsByCluster {
            all,
            of_nodes: model.nodes.iter().map(|node| report.sources.name(node.anchor.file)).collect(),
        }
    }

    /// Is it a file of this part, or one near them that defines no other node?
    pub(super) fn needs(&self, part: &ClusterFindings<'_>, file: &str) -> bool {
        part.files.contains(file)
            || part.folders.contains(path::parent(file)) && !self.of_nodes.contains(file)
    }
}

impl<'r> ClusterFindings<'r> {
    fn new<'n>(
        report: &'r Report,
        nodes: impl Iterator<Item = &'n Node>,
        findings: &[&Diagnostic],
    ) -> ClusterFindings<'r> {
        let of_nodes = nodes.flat_map(|node| node.files.iter().copied().chain([node.anchor.file]));
        let labelled = findings.iter().flat_map(|one| one.labels()).map(|(label, _)| label.span.file);
        let files = HashSet::from_iter(of_nodes.chain(labelled).map(|file| report.sources.name(file)));

        let folders = files.iter().flat_map(|file| path::folders_above(file)).collect();
        ClusterFindings { findings: findings.iter().map(|one| one.fingerprint).collect(), files, folders }
    }
}
