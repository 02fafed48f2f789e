//! Lists the *scopes* in which the nodes of a cluster are looked for: each project or file, each series of numbered files, and then
//! each folder, from the deepest up.

use std::cmp::Reverse;
use std::fmt;
use std::ops::Range;

use super::members::QuorumViews;
use super::numbered_nodes;
use super::quorum_view::MatchToken;
use crate::shared::prelude::*;
use kraftlint_model::DeploymentRef;

/// Nodes that are looked at together.
pub(crate) struct GroupingScope<'m> {
    /// The folder that the scope covers, or `None` for a single project or file.
    folder: Option<&'m str>,
    /// The nodes, in ascending order.
    pub(crate) members: Vec<NodeRef>,
}

impl fmt::Display for GroupingScope<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.folder {
            None => f.write_str("the same project or file"),
            Some("") => f.write_str("the working directory"),
            Some(folder) => write!(f, "{folder}/"),
        }
    }
}

/// All scopes of a set of nodes.
pub(crate) struct GroupingScopes<'m> {
    /// Projects, files and series, each with its folder.
    units: Vec<(&'m str, GroupingScope<'m>)>,
    /// The nodes, folder by folder, so that what is below a folder is one range.
    nodes: Vec<NodeRef>,
    /// Each folder with its range of `nodes`, the deepest first.
    folders: Vec<(&'m str, Range<usize>)>,
    /// The deepest common folders of nodes that have something in common.
    linking_folders: HashSet<&'m str>,
}

impl<'m> GroupingScopes<'m> {
    pub(crate) fn new(quorums: QuorumViews<'m>, ungrouped: &[NodeRef]) -> GroupingScopes<'m> {
        let mut units = projects_and_files(quorums, ungrouped);
        for series in numbered_nodes::side_by_side(quorums, ungrouped) {
            let members = series.nodes.iter().map(|node| node.node_ref).collect();
            units.push((series.folder, GroupingScope { folder: Some(series.folder), members }));
        }

        let mut nodes = ungrouped.to_vec();
        nodes.order_by(|a, b| {
            path::compare_by_folder(folder_of(quorums, *a), folder_of(quorums, *b)).then(a.cmp(b))
        });
        GroupingScopes {
            units,
            folders: folder_ranges(quorums, &nodes),
            linking_folders: linking_folders(quorums, &nodes),
            nodes,
        }
    }

    /// Calls `visit` for each scope in which there may be something to do. `visit` returns whether it changed anything.
    ///
    /// A folder is skipped if its nodes have no more in common than the nodes of each subfolder, and nothing has changed there.
    pub(crate) fn walk(&self, mut visit: impl FnMut(&GroupingScope<'m>) -> bool) {
        let mut changed: HashSet<&str> = HashSet::default();
        for (folder, scope) in &self.units {
            if visit(scope) {
                changed.insert(folder);
            }
        }
        for (folder, range) in &self.folders {
            if !self.linking_folders.contains(folder) && !changed.contains(folder) {
                continue;
            }
            let mut members = self.nodes.get(range.clone()).unwrap_or_default().to_vec();
            members.order();
            if visit(&GroupingScope { folder: Some(folder), members }) {
                changed.extend(path::upwards(folder).nth(1));
            }
        }
    }
}

fn folder_of(quorums: QuorumViews<'_>, node_ref: NodeRef) -> &str {
    quorums.nodes.get(node_ref).map_or("", |node| node.folder.as_str())
}

/// Identifies the smallest scope of a node.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Unit<'m> {
    /// The path of an inventory, or the name of a node outside a container.
    Path(&'m str),
    Project(DeploymentRef),
}

/// Returns a scope for each project, inventory and file, with the folder of its first node.
fn projects_and_files<'m>(quorums: QuorumViews<'m>, nodes: &[NodeRef]) -> Vec<(&'m str, GroupingScope<'m>)> {
    let mut units = Groups::default();
    for node in nodes.iter().filter_map(|node_ref| quorums.nodes.get(*node_ref)) {
        let has_unknown_list = || node.quorum_list().is_some_and(|list| list.known_str().is_none());
        let unit = match (node.process, &node.host) {
            // Without addresses, only the inventory shows that brokers belong to a single controller.
            (_, Some(host)) if has_unknown_list() => Unit::Path(&host.inventory),
            // Hosts that all have the id of each voter would each seem to be a whole cluster.
            (_, Some(host)) if has_id_of_each_voter(node) => Unit::Path(&host.inventory),
            (Some(process), _) => Unit::Project(process.deployment),
            (None, _) => Unit::Path(&node.name),
        };
        units.add(unit, node.node_ref);
    }

    let mut scopes = Vec::new();
    for members in units.into_values() {
        let Some(&first) = members.first() else { continue };
        scopes.push((folder_of(quorums, first), GroupingScope { folder: None, members }));
    }
    scopes
}

/// Returns each folder with the range of `nodes` below it, the deepest folder first. `nodes` must be ordered by folder.
fn folder_ranges<'m>(quorums: QuorumViews<'m>, nodes: &[NodeRef]) -> Vec<(&'m str, Range<usize>)> {
    let mut ranges: HashMap<&str, Range<usize>> = HashMap::default();
    let mut start = 0;
    for in_folder in nodes.chunk_by(|a, b| folder_of(quorums, *a) == folder_of(quorums, *b)) {
        let Some(&first) = in_folder.first() else { continue };
        let end = start + in_folder.len();
        for above in path::upwards(folder_of(quorums, first)) {
            ranges.entry(above).or_insert(start..end).end = end;
        }
        start = end;
    }
    let mut folders = Vec::from_iter(ranges);
    let depth = |folder: &str| folder.split('/').filter(|name| !name.is_empty()).count();
    folders.sort_by_cached_key(|(folder, _)| (Reverse(depth(folder)), *folder));
    folders
}

/// Returns `true` if every entry in the node's voter list has the node's own id, as in `1@a:9093,1@b:9093` on node 1.
fn has_id_of_each_voter(node: &Node) -> bool {
    node.voters().is_some_and(|(_, voters)| voters.iter().all(|voter| voter.id == node.id()))
}

/// Returns the deepest common folders of nodes that share a key, or of which one may refer to the other. `nodes` must be ordered by folder.
fn linking_folders<'m>(quorums: QuorumViews<'m>, nodes: &[NodeRef]) -> HashSet<&'m str> {
    let entries = nodes.iter().flat_map(|node_ref| quorums.entries(*node_ref));
    let referenced: HashSet<MatchToken> =
        entries.flat_map(|entry| without_ids(&entry.accepted_tokens)).collect();

    let (mut last_with_key, mut last_with_token) = (HashMap::default(), HashMap::default());
    let mut folders = HashSet::default();
    for node_ref in nodes {
        let Some((node, view)) = quorums.nodes.get(*node_ref).zip(quorums.views.get(*node_ref)) else {
            continue;
        };
        let mut link_with = |previous: Option<&'m Node>| {
            if let Some(other) = previous
                && other.node_ref != node.node_ref
            {
                folders.insert(path::common_folder(&other.folder, &node.folder));
            }
        };
        for key in view.keys.iter().chain(&view.weak_keys) {
            link_with(last_with_key.insert(*key, node));
        }
        let given = without_ids(&view.offered_tokens).filter(|token| referenced.contains(token));
        let accepted = view.entries.iter().flat_map(|entry| without_ids(&entry.accepted_tokens));
        for token in given.chain(accepted) {
            link_with(last_with_token.insert(token, node));
        }
    }
    folders
}

/// Leaves out the ids, which match nodes anywhere and so bring none together.
fn without_ids(tokens: &[MatchToken]) -> impl Iterator<Item = MatchToken> {
    tokens.iter().copied().filter(|token| !matches!(token, MatchToken::Id(_)))
}
