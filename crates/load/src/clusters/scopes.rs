//! Where the nodes of a cluster are looked for: each project or file, each series of files, then each folder, from the deepest up.

use std::cmp::Reverse;
use std::fmt;
use std::ops::Range;

use super::members::QuorumViews;
use super::numbered_nodes;
use super::quorum_view::MatchToken;
use crate::shared::prelude::*;

/// Nodes that are looked at together.
pub(crate) struct GroupingScope<'m> {
    /// A folder, or a single project or file.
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
    meeting: HashSet<&'m str>,
}

impl<'m> GroupingScopes<'m> {
    pub(crate) fn of(all: QuorumViews<'m>, free: &[NodeRef]) -> GroupingScopes<'m> {
        let mut units = projects_and_files(all, free);
        for series in numbered_nodes::side_by_side(all, free) {
            let members = series.nodes.iter().map(|node| node.node_ref).collect();
            units.push((series.folder, GroupingScope { folder: Some(series.folder), members }));
        }

        let mut nodes = free.to_vec();
        nodes.order_by(|a, b| path::compare_by_folder(folder_of(all, *a), folder_of(all, *b)).then(a.cmp(b)));
        GroupingScopes {
            units,
            folders: folder_ranges(all, &nodes),
            meeting: meeting_folders(all, &nodes),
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
            if !self.meeting.contains(folder) && !changed.contains(folder) {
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

fn folder_of(all: QuorumViews<'_>, at: NodeRef) -> &str {
    all.nodes.get(at).map_or("", |node| node.folder.as_str())
}

/// Returns a scope for each project, inventory and file, with the folder of its first node.
fn projects_and_files<'m>(all: QuorumViews<'m>, nodes: &[NodeRef]) -> Vec<(&'m str, GroupingScope<'m>)> {
    let mut units = Groups::default();
    for node in nodes.iter().filter_map(|at| all.nodes.get(*at)) {
        let has_unknown_list = || node.quorum_list().is_some_and(|list| list.known_str().is_none());
        let unit = match (node.process, &node.host) {
            // Without addresses, only the inventory shows that brokers belong to a single controller.
            (_, Some(host)) if has_unknown_list() => (None, host.inventory.as_str()),
            // Hosts that all have the id of each voter would each seem to be a whole cluster.
            (_, Some(host)) if has_id_of_each_voter(node) => (None, host.inventory.as_str()),
            (Some(at), _) => (Some(at.deployment), ""),
            (None, _) => (None, node.name.as_str()),
        };
        units.add(unit, node.node_ref);
    }

    let mut scopes = Vec::new();
    for members in units.into_values() {
        let Some(&first) = members.first() else { continue };
        scopes.push((folder_of(all, first), GroupingScope { folder: None, members }));
    }
    scopes
}

/// Returns each folder with the range of `nodes` below it, the deepest folder first. `nodes` must be ordered by folder.
fn folder_ranges<'m>(all: QuorumViews<'m>, nodes: &[NodeRef]) -> Vec<(&'m str, Range<usize>)> {
    let mut ranges: HashMap<&str, Range<usize>> = HashMap::default();
    let mut start = 0;
    for in_folder in nodes.chunk_by(|a, b| folder_of(all, *a) == folder_of(all, *b)) {
        let Some(&first) = in_folder.first() else { continue };
        let end = start + in_folder.len();
        for above in path::upwards(folder_of(all, first)) {
            ranges.entry(above).or_insert(start..end).end = end;
        }
        start = end;
    }
    let mut folders = Vec::from_iter(ranges);
    let depth = |folder: &str| folder.split('/').filter(|name| !name.is_empty()).count();
    folders.sort_by_cached_key(|(folder, _)| (Reverse(depth(folder)), *folder));
    folders
}

fn has_id_of_each_voter(node: &Node) -> bool {
    node.voters().is_some_and(|(_, voters)| voters.iter().all(|voter| voter.id == node.id()))
}

/// Returns the deepest common folders of nodes that share a key, or of which one may refer to the other. `nodes` must be ordered by folder.
fn meeting_folders<'m>(all: QuorumViews<'m>, nodes: &[NodeRef]) -> HashSet<&'m str> {
    let entries = nodes.iter().flat_map(|at| all.entries(*at));
    let referenced: HashSet<MatchToken> = entries.flat_map(|entry| without_ids(&entry.accepts)).collect();

    let (mut last_with_key, mut last_with_token) = (HashMap::default(), HashMap::default());
    let mut folders = HashSet::default();
    for at in nodes {
        let Some((node, view)) = all.nodes.get(*at).zip(all.views.get(*at)) else { continue };
        let mut meet = |previous: Option<&'m Node>| {
            if let Some(other) = previous
                && other.node_ref != node.node_ref
            {
                folders.insert(path::common_folder(&other.folder, &node.folder));
            }
        };
        for key in view.keys.iter().chain(&view.weak) {
            meet(last_with_key.insert(*key, node));
        }
        let given = without_ids(&view.gives).filter(|token| referenced.contains(token));
        let accepted = view.entries.iter().flat_map(|entry| without_ids(&entry.accepts));
        for token in given.chain(accepted) {
            meet(last_with_token.insert(token, node));
        }
    }
    folders
}

/// Leaves out the ids, which match nodes anywhere and so bring none together.
fn without_ids(tokens: &[MatchToken]) -> impl Iterator<Item = MatchToken> {
    tokens.iter().copied().filter(|token| !matches!(token, MatchToken::Id(_)))
}
