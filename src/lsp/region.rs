//! The files that an edit can concern, going by the last check of the whole folder.

use std::collections::BTreeSet;

use kraftlint_checks::report::{Connection, Report};
use kraftlint_model::Model;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::path;

/// Some files and folders, and the files around them that may speak about them.
#[derive(Debug, Default)]
pub(super) struct Region {
    paths: BTreeSet<String>,
    /// The folders above them, without their other subfolders.
    above: HashSet<String>,
    /// Files in such subfolders, such as a script that creates topics.
    beside: HashSet<String>,
}

impl Region {
    /// One file that concerns no other.
    pub(super) fn alone(name: &str) -> Region {
        Region { paths: BTreeSet::from([name.to_owned()]), ..Region::default() }
    }

    pub(super) fn is_alone(&self) -> bool {
        self.above.is_empty()
    }

    /// Does a check of this region decide about the file?
    pub(super) fn has(&self, name: &str) -> bool {
        path::upwards(name).any(|path| self.paths.contains(path))
    }

    /// Does such a check find the file?
    pub(super) fn sees(&self, name: &str) -> bool {
        self.has(name) || self.above.contains(path::parent(name)) || self.beside.contains(name)
    }

    pub(super) fn paths(&self) -> impl Iterator<Item = &str> {
        self.paths.iter().map(String::as_str)
    }

    pub(super) fn meets(&self, other: &Region) -> bool {
        self.paths().any(|path| other.has(path)) || other.paths().any(|path| self.has(path))
    }
}

/// Which files belong together: those of a cluster, of a client, or of a finding.
pub(super) struct FileTies<'r> {
    report: &'r Report,
    model: &'r Model,
    groups: Vec<Vec<&'r str>>,
    /// How many of the groups, which come first, are clusters.
    clusters: usize,
}

impl<'r> FileTies<'r> {
    pub(super) fn new(report: &'r Report, model: &'r Model) -> FileTies<'r> {
        let name = |span: kraftlint_reading::source::Span| report.sources.name(span.file);
        let files = |files: &'r [String], connections: &'r [Connection]| {
            files.iter().map(String::as_str).chain(connections.iter().map(|connection| name(connection.span)))
        };
        let (mut groups, mut others): (Vec<Vec<&str>>, Vec<Vec<&str>>) = Default::default();
        for cluster in report.clusters.iter() {
            let clients = cluster.clients.iter().map(|client| files(&client.files, &client.connections));
            let all = clients.chain(cluster.tools.iter().map(|tool| files(&[], &tool.connections)));
            if cluster.nodes.is_empty() {
                others.extend(all.map(Iterator::collect));
            } else {
                let nodes = cluster.nodes.iter().map(|node| files(&node.files, &[]));
                let doubts = cluster.doubts.iter().filter_map(|doubt| doubt.place).map(name);
                groups.push(nodes.chain(all).flatten().chain(doubts).collect());
            }
        }
        let clusters = groups.len();
        groups.append(&mut others);
        groups.extend(
            report.diagnostics.iter().map(|d| d.labels().map(|(label, _)| name(label.span)).collect()),
        );
        FileTies { report, model, groups, clusters }
    }

    /// The files that have a part in a cluster, a client or a finding.
    pub(super) fn involved(&self) -> impl Iterator<Item = &'r str> {
        self.groups.iter().flatten().copied()
    }

    /// Where the region of a file starts: in its folder if its ties are known, else with all nodes about which it may speak.
    pub(super) fn start<'n>(&self, name: &'n str) -> &'n str {
        if self.involved().any(|file| file == name) { self.place(name) } else { self.model.setup(name) }
    }

    /// The folder of a file; the file itself if that is the top, or is shared by several clusters.
    fn place<'n>(&self, name: &'n str) -> &'n str {
        let folder = path::parent(name);
        let is_own = |node: &kraftlint_model::Node| node.folder == folder;
        let is_above_nodes = self.model.setup(name) == folder && !self.model.nodes_near(name).any(is_own);
        if folder.is_empty() || is_above_nodes { name } else { folder }
    }

    /// The smallest region with these `paths` that cuts no tie.
    pub(super) fn around<'p>(&self, paths: impl Iterator<Item = &'p str>) -> Region {
        // For each file and folder, the groups with a file at or below it.
        let mut below: HashMap<&str, Vec<usize>> = HashMap::default();
        for (at, group) in self.groups.iter().enumerate() {
            for same in group.chunk_by(|a, b| a == b) {
                for path in same.first().into_iter().flat_map(|file| path::upwards(file)) {
                    below.entry(path).or_default().push(at);
                }
            }
        }
        let (mut region, mut seen) = (Region::default(), HashSet::default());
        let mut open: Vec<&str> = paths.collect();
        while let Some(path) = open.pop() {
            if !region.has(path) {
                region.paths.insert(path.to_owned());
                let tied = below.get(path).into_iter().flatten().filter(|at| seen.insert(**at));
                open.extend(tied.flat_map(|at| self.groups.get(*at)).flatten().map(|file| self.place(file)));
            }
        }
        region.above = region.paths().flat_map(path::folders_above).map(str::to_owned).collect();
        let in_clusters: HashSet<&str> = self.groups.iter().take(self.clusters).flatten().copied().collect();
        let others =
            self.report.files.iter().filter(|file| file.is_used && !in_clusters.contains(file.path.as_str()));
        let beside = others.filter(|file| region.above.contains(self.model.setup(&file.path)));
        region.beside = beside.map(|file| file.path.clone()).collect();
        region
    }
}
