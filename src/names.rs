//! Short names of nodes and clusters, for output that people read: `node2` for `prod/node2/kafka`, and a file or folder for a cluster.
//!
//! The long names in a report are unique in a whole run, and options, settings and fingerprints use them. A short name is only unique
//! in its cluster, so a text about several clusters keeps the long names.

use std::cell::OnceCell;

use kraftlint_checks::diagnostic::{Diagnostic, real_name};
use kraftlint_checks::report::{Client, Cluster, Node, Report};
use kraftlint_model::mention::{Mention, renamed};
use kraftlint_reading::compose;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::{FileId, Span, path};

/// What a cluster is called in a report if its nodes share no folder.
const UNNAMED: &str = "cluster";

/// How the pods of Bitnami's chart begin if their release has no known name.
pub(crate) const UNNAMED_RELEASE: &str = "release-name-kafka-";

/// What stands for the name of a cluster that has no nodes.
pub(crate) const OTHER_CLIENTS: &str = "clients that could not be matched to a cluster";

/// In a sentence, a node or client with such a name needs its quotes.
const COMMON_WORDS: [&str; 9] = [
    "`app`",
    "`broker`",
    "`client`",
    "`cluster`",
    "`consumer`",
    "`controller`",
    "`node`",
    "`producer`",
    "`server`",
];

/// A name that is a single letter needs quotes too: `a` would be read as an article.
const LETTERS: &str = "`a`b`c`d`e`f`g`h`i`j`k`l`m`n`o`p`q`r`s`t`u`v`w`x`y`z`";

/// `name` in quotes, if it would be read as a word.
fn quoted_if_word(name: &str) -> &str {
    let letter = || LETTERS.get(LETTERS.find(name)?.checked_sub(1)?..)?.get(..3);
    match name.as_bytes() {
        [b'a'..=b'z'] => letter().unwrap_or(name),
        _ => COMMON_WORDS.into_iter().find(|word| word.trim_matches('`') == name).unwrap_or(name),
    }
}

/// The short names of the clusters of a report.
pub(crate) struct ClusterNames<'r> {
    report: &'r Report,
    /// The names of files begin below this folder.
    root: String,
    counts: OnceCell<Counts<'r>>,
}

/// How many clusters have each folder, and how many begin in each file and at each place.
#[derive(Default)]
struct Counts<'r> {
    folders: HashMap<&'r str, usize>,
    files: HashMap<FileId, usize>,
    places: HashMap<Span, usize>,
    inventories: HashMap<FileId, usize>,
    stages: HashMap<&'r str, usize>,
}

impl<'r> ClusterNames<'r> {
    pub(crate) fn new(report: &'r Report) -> ClusterNames<'r> {
        ClusterNames::inside(report, "")
    }

    /// The names that they have for a run in the folder `root`.
    pub(crate) fn inside(report: &'r Report, root: &str) -> ClusterNames<'r> {
        let root = if root.is_empty() { String::new() } else { format!("{root}/") };
        ClusterNames { report, root, counts: OnceCell::new() }
    }

    /// The short name of each cluster with nodes, by its name in the report.
    pub(crate) fn all(&self) -> HashMap<&'r str, String> {
        let clusters = self.report.clusters.iter().filter(|cluster| !cluster.nodes.is_empty());
        clusters.map(|cluster| (cluster.name.as_str(), self.of(cluster))).collect()
    }

    /// The same for `NAME=VALUE` in an option. A cluster keeps its long name if the short one would be misread.
    pub(crate) fn for_options(&self) -> HashMap<&'r str, String> {
        let mut all = self.all();
        let mut uses: HashMap<String, usize> = HashMap::default();
        for name in all.iter().flat_map(|(long, short)| [*long, short.as_str()]) {
            *uses.entry(name.to_owned()).or_default() += 1;
        }
        for (long, short) in &mut all {
            if short.contains('=') || uses.get(short) != Some(&1) {
                (*long).clone_into(short);
            }
        }
        all
    }

    fn below_root<'n>(&self, name: &'n str) -> &'n str {
        name.strip_prefix(&self.root).unwrap_or(name)
    }

    fn file(&self, place: Span) -> &'r str {
        self.below_root(real_name(self.report.sources.file(place.file)))
    }

    /// `source-1 to source-3 in compose.yml`, for a cluster whose short name is only a line of that file.
    pub(crate) fn by_nodes(&self, cluster: &Cluster) -> Option<String> {
        let first = *places(cluster).first().filter(|_| cluster.has_named_nodes)?;
        let file = self.file(first);
        if self.of(cluster) != format!("{file}:{}", self.report.sources.line(first).1 + 1) {
            return None;
        }

        let names = Vec::from_iter(cluster.nodes.iter().map(|node| own_name(&node.name)));
        let are_numbered = names.windows(2).all(|pair| matches!(pair, [one, next] if is_next(one, next)));
        let nodes = match names.as_slice() {
            [first, _, .., last] if are_numbered => format!("{first} to {last}"),
            [first, more @ ..] if more.len() > 2 => format!("{first} and {} more nodes", more.len()),
            all => kraftlint_checks::join_names(all),
        };
        Some(format!("{nodes} in {file}"))
    }

    /// Its file or its folder, whichever it has to itself. Clusters in one file are told apart by their lines.
    pub(crate) fn of(&self, cluster: &Cluster) -> String {
        let (sources, counts) = (&self.report.sources, self.counts.get_or_init(|| Counts::of(self.report)));
        let Some(&first) = places(cluster).first() else { return cluster.name.clone() };
        if let Some(stage) = cluster.stage.as_deref() {
            return if counts.stages.get(stage) == Some(&1) {
                self.below_root(stage).to_owned()
            } else {
                format!("{} ({})", self.below_root(stage), cluster.name)
            };
        }
        let (file, folder) = (self.file(first), folder_of(cluster));

        let has_own_folder = !folder.is_empty() && counts.folders.get(folder) == Some(&1);
        let has_own_file = counts.files.get(&first.file) == Some(&1);
        // Overlays, inventories and values make several clusters of the same lines.
        if counts.places.get(&first) != Some(&1) {
            let node = cluster.nodes.first().map_or("", |node| &node.name);
            return if has_own_folder { folder } else { node }.to_owned();
        }
        // People know a cluster by its inventory, and not by the template of its nodes.
        if let Some(inventory) = cluster.inventory {
            let is_below = |node: &Node| path::is_below(&node.name, folder);
            if has_own_folder && cluster.nodes.iter().all(is_below) {
                return folder.to_owned();
            }
            if counts.inventories.get(&inventory.file) == Some(&1) {
                return self.file(inventory).to_owned();
            }
        }
        if !has_own_file {
            return format!("{file}:{}", sources.line(first).1 + 1);
        }

        let files = Vec::from_iter(places(cluster).iter().map(|place| self.file(*place)));
        let is_one_file = files.iter().all(|other| *other == file);
        // In a list, the usual name of a compose file would only be repeated.
        let is_usual = counts.places.len() > 1
            && compose::is_default_file(path::file_name(file))
            && path::parent(file).ends_with(folder);
        if has_own_folder && (is_usual || !is_one_file && file.contains(&format!("{folder}/"))) {
            return folder.to_owned();
        }
        let has_own_pattern = counts.folders.get(folder) == Some(&1);
        pattern(&files).filter(|_| has_own_pattern).unwrap_or_else(|| {
            match HashSet::from_iter(&files).len() {
                1 => file.to_owned(),
                2 => format!("{file} and 1 more file"),
                all => format!("{file} and {} more files", all - 1),
            }
        })
    }
}

impl<'r> Counts<'r> {
    fn of(report: &'r Report) -> Counts<'r> {
        let mut counts = Counts::default();
        for cluster in report.clusters.iter() {
            let Some(first) = places(cluster).first() else { continue };
            *counts.folders.entry(folder_of(cluster)).or_default() += 1;
            *counts.files.entry(first.file).or_default() += 1;
            if let Some(stage) = cluster.stage.as_deref() {
                *counts.stages.entry(stage).or_default() += 1;
            }
            if let Some(inventory) = cluster.inventory {
                *counts.inventories.entry(inventory.file).or_default() += 1;
            }
            *counts.places.entry(*first).or_default() += 1;
        }
        counts
    }
}

/// Whether the names are like `bus1` and `bus2`.
fn is_next(one: &str, next: &str) -> bool {
    let stem = one.trim_end_matches(|sign: char| sign.is_ascii_digit());
    let number = |name: &str| name.strip_prefix(stem)?.parse::<u64>().ok();
    number(one).is_some_and(|own| own.checked_add(1) == number(next))
}

/// Empty for a cluster that needs no other name.
fn places(cluster: &Cluster) -> &[Span] {
    if cluster.is_named { &[] } else { &cluster.node_places }
}

/// `host*/compose.yml` for files that differ in one part of their paths.
pub(crate) fn pattern(files: &[&str]) -> Option<String> {
    let first = *files.first()?;
    if files.iter().all(|file| *file == first) {
        return Some(first.to_owned());
    }

    // The star stands for whole words and numbers.
    let kind = |c: Option<char>| c.filter(|c| c.is_alphanumeric()).map(char::is_numeric);
    let is_cut = |(start, end): &(&str, &str)| {
        kind(end.chars().next()).is_none_or(|next| kind(start.chars().next_back()) != Some(next))
    };
    let cuts = || (0..=first.len()).filter_map(|at| first.split_at_checked(at)).filter(is_cut);

    let (start, _) = cuts().rfind(|(start, _)| files.iter().all(|file| file.starts_with(start)))?;
    let rests = Vec::from_iter(files.iter().filter_map(|file| file.strip_prefix(start)));
    let (_, end) = cuts().find(|(_, end)| rests.iter().all(|rest| rest.ends_with(end)))?;

    let is_one_part = rests.iter().filter_map(|rest| rest.strip_suffix(end)).all(|own| !own.contains('/'));
    (is_one_part && start.len() + end.len() > 0).then(|| format!("{start}*{end}"))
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
pub(crate) struct ShortNames<'r>(HashMap<&'r str, String>);

impl<'r> ShortNames<'r> {
    pub(crate) fn of(cluster: &'r Cluster) -> ShortNames<'r> {
        let long = cluster.nodes.iter().map(|node| node.name.as_str());
        let mut names: HashMap<&str, String> = long.zip(of_nodes(&cluster.nodes)).collect();

        let taken: HashSet<String> = names.values().cloned().collect();
        // The workload of the pod `k8s/kafka-0` is `k8s/kafka`.
        let workloads = names.iter().filter_map(|(long, short)| {
            Some((long.strip_suffix("-0")?, short.strip_suffix("-0")?.to_owned()))
        });
        for (long, short) in Vec::from_iter(workloads.filter(|(_, short)| !taken.contains(short))) {
            names.entry(long).or_insert(short);
        }

        let folder = format!("{}/", folder_of(cluster));
        let mut namesakes: HashMap<&str, usize> = HashMap::default();
        cluster.clients.iter().for_each(|client| *namesakes.entry(own_name(&client.name)).or_default() += 1);
        for client in &cluster.clients {
            let service = Some(own_name(&client.name))
                .filter(|own| client.name.contains(':') && namesakes.get(own) == Some(&1));
            let short = service.or(client.name.strip_prefix(&folder)).filter(|short| !taken.contains(*short));
            let short = short.unwrap_or(&client.name);
            names.entry(&client.name).or_insert(format!("{short}{}", extension(client, short)));
        }
        names.retain(|long, short| long != short);
        ShortNames(names)
    }

    /// The same for a summary, which has no source lines to explain a name that is in no file.
    pub(crate) fn for_summary(cluster: &'r Cluster) -> ShortNames<'r> {
        let mut names = ShortNames::of(cluster);
        for node in &cluster.nodes {
            if let Some(better) = instead_of_made_up(names.get(&node.name), node, cluster) {
                names.0.insert(&node.name, better);
            }
        }
        names
    }

    pub(crate) fn get<'a>(&'a self, name: &'a str) -> &'a str {
        self.0.get(name).map_or(name, String::as_str)
    }

    /// The same, in quotes if it would be read as a word.
    pub(crate) fn in_sentence<'a>(&'a self, name: &'a str) -> &'a str {
        quoted_if_word(self.get(name))
    }

    /// `vm1 (prod/vm1/kafka)`, so that a reader finds the name that settings use.
    pub(crate) fn both(&self, name: &str) -> String {
        self.0.get(name).map_or_else(|| name.to_owned(), |short| format!("{short} ({name})"))
    }

    /// `text` with a short name for each of its mentions.
    pub(crate) fn shorten(&self, text: &str) -> String {
        renamed(text, |one| Mention { name: self.get(one.name), ..one })
    }

    /// Like [`ShortNames::shorten`], but for prose: a name that would be read as a word gets quotes.
    pub(crate) fn in_prose(&self, text: &str) -> String {
        renamed(text, |one| Mention { name: self.in_sentence(one.name), ..one })
    }

    /// The message or a label of `finding`, with the names of [`ShortNames::in_prose`].
    pub(crate) fn in_finding(&self, finding: &Diagnostic, text: &str) -> String {
        self.in_prose(finding.marked(text))
    }
}

/// Returns another name for `node` if kraftlint has made up its `short` one.
fn instead_of_made_up(short: &str, node: &Node, cluster: &Cluster) -> Option<String> {
    // The files do not show the name of the Helm release.
    if let Some(pod) = short.strip_prefix(UNNAMED_RELEASE) {
        return Some(pod.to_owned());
    }
    // A host that only differs in its variables is called after its id.
    let is_in_files = own_name(&node.name) == short
        || cluster.inventory.is_some()
        || node.files.iter().any(|file| file.contains(short));
    let id = node.id?;
    (short == format!("node{id}") && !is_in_files).then(|| format!("node {id}"))
}

/// Without its extension, the path of a client's file would look like a folder.
fn extension<'r>(client: &'r Client, short: &str) -> &'r str {
    let mut ends = client
        .files
        .iter()
        .filter(|_| short.contains('/'))
        .filter_map(|file| Some(file.rsplit_once(short)?.1));
    ends.find(|end| end.starts_with('.') && !end.contains('/')).unwrap_or_default()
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
    // If only some nodes share a folder, it says something about them, such as their stage. And `server` says less than `vm2`.
    let folder_count = HashSet::from_iter(&folders).len();
    let are_numbered = own.iter().all(|name| name.contains(|c: char| c.is_ascii_digit()));
    if are_good(&own) && (folder_count == 1 || folder_count == nodes.len() && are_numbered) {
        return own;
    }

    if are_good(&folders) {
        return folders;
    }
    let both = Vec::from_iter(folders.iter().zip(&own).map(|(folder, own)| path::child(folder, own)));
    if are_good(&both) {
        return both;
    }

    let has_one_name = own.windows(2).all(|pair| pair.first() == pair.last());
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
        let names = ShortNames::of(&cluster);
        Vec::from_iter(cluster.nodes.iter().map(|node| names.get(&node.name))).join(" ")
    }

    #[test]
    fn a_node_is_called_after_what_tells_it_apart() {
        assert_eq!(nodes(&["prod/a/mq1", "prod/compose.yml:mq2"]), "mq1 mq2");
        assert_eq!(nodes(&["prod/vm1/kafka", "prod/vm2/server"]), "vm1 vm2");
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
    fn a_pattern_has_one_star_for_whole_words() {
        assert_eq!(pattern(&["vm11/a.yml", "vm12/a.yml"]).unwrap(), "vm*/a.yml");
        assert_eq!(pattern(&["broker.properties", "controller.properties"]).unwrap(), "*.properties");
        assert_eq!(pattern(&["mq.conf", "mq.2.conf"]).unwrap(), "mq.*conf");
        assert_eq!(pattern(&["a/one.yml", "b/two.yml"]), None);
    }
}
