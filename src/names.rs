//! What people call their nodes and clusters: `node2` for `prod/node2/kafka`, and `prod` for the cluster of `compose.prod.yml`.
//!
//! The names in a report are unique in a whole run, and options, settings and fingerprints use them. A short name is only unique in its
//! cluster, so a text about several clusters keeps the long ones.

use std::cell::OnceCell;

use engine::diagnostic::{Diagnostic, layout};
use engine::mention::{Mention, renamed};
use engine::report::{Cluster, Node, Report};
use reading::hash::{HashMap, HashSet};
use reading::source::path;

/// What a cluster is called in a report if its nodes share no folder.
pub(crate) const UNNAMED: &str = "cluster";

/// The short names of the clusters of a report.
pub(crate) struct ClusterNames<'r> {
    report: &'r Report,
    /// By the name in the report. Most runs with many clusters print none of their names.
    short: OnceCell<HashMap<&'r str, String>>,
}

impl<'r> ClusterNames<'r> {
    pub(crate) fn new(report: &'r Report) -> ClusterNames<'r> {
        ClusterNames { report, short: OnceCell::new() }
    }

    pub(crate) fn get<'a>(&'a self, name: &'a str) -> &'a str {
        self.short.get_or_init(|| of_clusters(self.report)).get(name).map_or(name, String::as_str)
    }
}

/// A cluster is called after its folder. If it shares that with others, its file tells them apart.
fn of_clusters(report: &Report) -> HashMap<&str, String> {
    let mut by_folder: HashMap<&str, Vec<&Cluster>> = HashMap::default();
    for cluster in report.clusters.iter().filter(|cluster| !cluster.nodes.is_empty()) {
        by_folder.entry(folder_of(cluster)).or_default().push(cluster);
    }

    let mut names = HashMap::default();
    for (folder, clusters) in &by_folder {
        let files = Vec::from_iter(clusters.iter().filter_map(|cluster| cluster.nodes.first()).map(file_of));
        let short = match clusters.len() {
            1 => vec![(*folder).to_owned()],
            _ => Vec::from_iter(differences(&files).iter().map(|file| path::child(folder, file))),
        };
        let is_taken = |name: &String| name != folder && by_folder.contains_key(name.as_str());
        if are_good(&short) && !short.iter().any(is_taken) {
            names.extend(clusters.iter().map(|cluster| cluster.name.as_str()).zip(short));
        }
    }
    names
}

/// The name of a cluster without what only makes it unique. It is empty at the top.
fn folder_of(cluster: &Cluster) -> &str {
    match cluster.nodes.as_slice() {
        [only] if only.name == cluster.name => path::parent(&only.name),
        _ => match without_number(&cluster.name) {
            UNNAMED => "",
            name => name,
        },
    }
}

/// The second cluster of a name ends in `#2`.
fn without_number(name: &str) -> &str {
    name.trim_end_matches(|c: char| c.is_ascii_digit()).strip_suffix('#').unwrap_or(name)
}

/// The short names of the nodes and clients of one cluster, by their names in the report.
#[derive(Default)]
pub(crate) struct Names<'r>(HashMap<&'r str, String>);

impl<'r> Names<'r> {
    pub(crate) fn of(cluster: &'r Cluster) -> Names<'r> {
        let long = cluster.nodes.iter().map(|node| node.name.as_str());
        let mut names: HashMap<&str, String> = long.zip(of_nodes(&cluster.nodes)).collect();

        let taken: HashSet<String> = names.values().cloned().collect();
        let folder = format!("{}/", folder_of(cluster));
        for client in &cluster.clients {
            let short = client.name.strip_prefix(&folder).filter(|short| !taken.contains(*short));
            names.extend(short.map(|short| (client.name.as_str(), short.to_owned())));
        }
        names.retain(|long, short| long != short);
        Names(names)
    }

    pub(crate) fn get<'a>(&'a self, name: &'a str) -> &'a str {
        self.0.get(name).map_or(name, String::as_str)
    }

    /// `vm1 (prod/vm1/kafka)`, so that a reader finds the name that settings use.
    pub(crate) fn both(&self, name: &str) -> String {
        self.0.get(name).map_or_else(|| name.to_owned(), |short| format!("{short} ({name})"))
    }

    /// `text` with a short name for each of its mentions.
    pub(crate) fn shorten(&self, text: &str) -> String {
        renamed(text, |one| Mention { name: self.get(one.name), ..one })
    }

    /// The same for the message, the help or a label of `finding`.
    pub(crate) fn in_finding(&self, finding: &Diagnostic, text: &str) -> String {
        self.shorten(layout::marked(finding, text))
    }
}

/// The service, pod or file of a node, without what makes it unique: `kafka` in `prod/compose.yml:kafka`.
pub(crate) fn own_name(name: &str) -> &str {
    let last = path::file_name(name);
    last.rsplit_once(':').map_or(last, |(_, own)| own)
}

/// The first of these that tells all `nodes` apart: their own names, their folders, both, or their files. Empty if none does.
fn of_nodes(nodes: &[Node]) -> Vec<String> {
    let own = Vec::from_iter(nodes.iter().map(|node| own_name(&node.name).to_owned()));
    let folders = middles(&Vec::from_iter(nodes.iter().map(|node| path::parent(&node.name))));
    // If only some nodes share a folder, it says something about them, such as their stage. And `server` says less than `vm2/server`.
    let folder_count = HashSet::from_iter(&folders).len();
    let are_numbered = own.iter().all(|name| name.contains(|c: char| c.is_ascii_digit()));
    if are_good(&own) && (folder_count == 1 || folder_count == nodes.len() && are_numbered) {
        return own;
    }

    let both = Vec::from_iter(folders.iter().zip(&own).map(|(folder, own)| path::child(folder, own)));
    let has_one_name = own.windows(2).all(|pair| pair.first() == pair.last());
    if has_one_name && are_good(&folders) {
        return folders;
    }
    if are_good(&both) {
        return both;
    }

    let files = differences(&Vec::from_iter(nodes.iter().map(file_of)));
    if has_one_name && are_good(&files) {
        return files;
    }
    let both = Vec::from_iter(files.iter().zip(&own).map(|(file, own)| path::child(file, own)));
    if are_good(&both) { both } else { Vec::new() }
}

/// A number alone would be taken for an id.
fn are_good(names: &[String]) -> bool {
    let is_number = |name: &String| name.bytes().all(|byte| byte.is_ascii_digit());
    !names.iter().any(is_number) && HashSet::from_iter(names).len() == names.len()
}

/// The name of the file that defines a node, without its extension.
fn file_of(node: &Node) -> &str {
    let in_name = path::file_name(&node.name).rsplit_once(':').map(|(file, _)| file);
    let file = in_name.or(node.files.first().map(|file| path::file_name(file))).unwrap_or_default();
    let stem = [".yml", ".yaml", ".properties"].iter().find_map(|extension| file.strip_suffix(extension));
    stem.unwrap_or(file)
}

/// What tells `files` apart: `dev` and `prod` for `docker-compose.dev` and `docker-compose-prod`.
fn differences(files: &[&str]) -> Vec<String> {
    let without_compose = |file: &&str| {
        let rest =
            file.trim_start_matches("docker-").strip_prefix("compose")?.strip_prefix(['.', '-', '_'])?;
        Some(rest.to_owned())
    };
    Vec::from_iter(files.iter().map(|file| without_compose(file).unwrap_or_else(|| (*file).to_owned())))
}

/// Paths without the folders that all of them have at the start and at the end.
fn middles(names: &[&str]) -> Vec<String> {
    let all = Vec::from_iter(names.iter().map(|name| Vec::from_iter(name.split('/'))));
    let mut all = Vec::from_iter(all.iter().map(Vec::as_slice));
    let Some(mut first) = all.first().copied() else { return Vec::new() };

    while let [shared, rest @ ..] = first
        && all.iter().all(|parts| parts.first() == Some(shared))
    {
        all.iter_mut().for_each(|parts| *parts = parts.get(1..).unwrap_or_default());
        first = rest;
    }
    while let [rest @ .., shared] = first
        && all.iter().all(|parts| parts.len() > 1 && parts.last() == Some(shared))
    {
        all.iter_mut().for_each(|parts| *parts = parts.split_last().map_or(&[], |(_, rest)| rest));
        first = rest;
    }
    Vec::from_iter(all.iter().map(|parts| parts.join("/")))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Each node is given as `name` or as `name file`.
    fn cluster(name: &str, nodes: &[&str]) -> Cluster {
        let node = |text: &&str| {
            let (name, file) = text.split_once(' ').unwrap_or((text, "compose.yml"));
            Node { name: name.into(), files: vec![file.into()], ..Node::default() }
        };
        Cluster { name: name.into(), nodes: nodes.iter().map(node).collect(), ..Cluster::default() }
    }

    fn nodes(nodes: &[&str]) -> String {
        let cluster = cluster("prod", nodes);
        let names = Names::of(&cluster);
        Vec::from_iter(cluster.nodes.iter().map(|node| names.get(&node.name))).join(" ")
    }

    fn clusters(all: Vec<Cluster>) -> String {
        let report = Report { clusters: all.into(), ..Report::default() };
        let names = ClusterNames::new(&report);
        Vec::from_iter(report.clusters.iter().map(|cluster| names.get(&cluster.name))).join(" ")
    }

    #[test]
    fn a_node_is_called_after_what_tells_it_apart() {
        assert_eq!(nodes(&["prod/a/mq1", "prod/compose.yml:mq2"]), "mq1 mq2");
        assert_eq!(nodes(&["prod/vm1/kafka", "prod/vm2/server"]), "vm1/kafka vm2/server");
        assert_eq!(nodes(&["live/mq4", "test/mq1", "test/mq2"]), "live/mq4 test/mq1 test/mq2");
        assert_eq!(nodes(&["prod/vm1/kafka", "prod/vm2/kafka"]), "vm1 vm2");
        assert_eq!(nodes(&["vm1/config/server", "vm2/config/server"]), "vm1 vm2");
        assert_eq!(
            nodes(&["p/vm1/broker", "p/vm1/controller", "p/vm2/broker"]),
            "vm1/broker vm1/controller vm2/broker"
        );
        assert_eq!(nodes(&["mq compose.vm1.yml", "docker-compose-vm2.yml:mq"]), "vm1 vm2");
        assert_eq!(nodes(&["10.0.0.1/kafka", "10.0.0.2/kafka"]), "10.0.0.1 10.0.0.2");
    }

    #[test]
    fn a_name_is_never_empty_or_only_a_number() {
        assert_eq!(nodes(&["prod/1/kafka", "prod/2/kafka"]), "1/kafka 2/kafka");
        assert_eq!(nodes(&["prod/kafka", "prod/new/kafka"]), "kafka new/kafka");
        assert_eq!(nodes(&["a/compose.yml:mq", "a/compose.yaml:mq"]), "a/compose.yml:mq a/compose.yaml:mq");
    }

    #[test]
    fn a_cluster_is_called_after_its_folder_or_its_file() {
        let dev = cluster("mq1", &["mq1 compose.dev.yml"]);
        let prod = cluster("cluster", &["compose.prod.yml:mq1", "mq2"]);
        assert_eq!(clusters(vec![dev, prod]), "dev prod");

        let (test, live) = (cluster("test/mq", &["test/mq"]), cluster("live", &["live/a", "live/b"]));
        assert_eq!(clusters(vec![test, live]), "test live");
        // Nothing but their names tells two clusters of one file apart.
        assert_eq!(clusters(vec![cluster("a/mq1", &["a/mq1"]), cluster("a/mq2", &["a/mq2"])]), "a/mq1 a/mq2");
    }
}
