//! Where the nodes of a cluster are looked for: each project or file, each series of files, then each folder, from the deepest up.

use std::cmp::Reverse;
use std::fmt;
use std::ops::Range;

use super::members::QuorumViews;
use super::numbered_nodes::{self, NumberedNodes};
use super::quorum_view::MatchToken;
use crate::shared::prelude::*;

/// Nodes that are looked at together.
pub(crate) struct GroupingScope<'m> {
    /// A folder, or a single project or file.
    folder: Option<&'m str>,
    /// In ascending order.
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

/// All scopes.
pub(crate) struct GroupingScopes<'m> {
    /// Projects, files and series, each with its folder.
    units: Vec<(&'m str, GroupingScope<'m>)>,
    /// The nodes, folder by folder, so that what is below a folder is one range.
    nodes: Vec<NodeRef>,
    /// The deepest first.
    folders: Vec<(&'m str, Range<usize>)>,
    /// The folders in which nodes meet that have something in common, but no folder further down.
    meeting: HashSet<&'m str>,
}

impl<'m> GroupingScopes<'m> {
    pub(crate) fn of(all: QuorumViews<'m>, free: &[NodeRef]) -> GroupingScopes<'m> {
        let folder = |n: NodeRef| all.nodes.get(n).map_or("", |n| n.folder.as_str());
        let mut units = Groups::default();
        for n in free {
            let Some(node) = all.nodes.get(*n) else { continue };
            let is_open = || node.quorum_list().is_some_and(|list| list.known().is_none());
            let unit = match (node.process, &node.host) {
                // Without addresses, only the inventory shows that brokers belong to a single controller.
                (_, Some(host)) if is_open() => (None, host.inventory.as_str()),
                // Hosts that all have the id of each voter would each seem to be a whole cluster.
                (_, Some(host)) if has_id_of_each_voter(node) => (None, host.inventory.as_str()),
                (Some(at), _) => (Some(at.deployment), ""),
                (None, _) => (None, node.name.as_str()),
            };
            units.add(unit, *n);
        }
        let units = units.into_values().filter_map(|members| {
            let folder = folder(*members.first()?);
            Some((folder, GroupingScope { folder: None, members }))
        });
        let series =
            numbered_nodes::side_by_side(all, free).into_iter().map(|NumberedNodes { folder, nodes }| {
                (
                    folder,
                    GroupingScope {
                        folder: Some(folder),
                        members: nodes.iter().map(|node| node.at).collect(),
                    },
                )
            });

        let mut nodes = free.to_vec();
        nodes.order_by(|a, b| path::by_folder(folder(*a), folder(*b)).then(a.cmp(b)));
        let mut ranges: HashMap<&str, Range<usize>> = HashMap::default();
        let mut start = 0;
        for same in nodes.chunk_by(|a, b| folder(*a) == folder(*b)) {
            let end = start + same.len();
            for above in same.first().into_iter().flat_map(|n| path::upwards(folder(*n))) {
                ranges.entry(above).or_insert(start..end).end = end;
            }
            start = end;
        }
        let mut folders: Vec<_> = ranges.into_iter().collect();
        let depth = |folder: &str| folder.split('/').filter(|p| !p.is_empty()).count();
        folders.sort_by_cached_key(|(folder, _)| (Reverse(depth(folder)), *folder));
        let meeting = meeting(all, &nodes);
        GroupingScopes { units: units.chain(series).collect(), nodes, folders, meeting }
    }

    /// Shows `visit` each scope in which there may be something to do: it says whether it changed anything. A folder whose nodes have
    /// nothing more in common than those of each folder in it was dealt with there, unless something has changed since.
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

fn has_id_of_each_voter(node: &Node) -> bool {
    node.voters().is_some_and(|(_, voters)| voters.iter().all(|voter| voter.id == node.id()))
}

/// The folders in which nodes meet that share a text, or of which one may ask for the other. `nodes` are ordered by folder.
fn meeting<'m>(all: QuorumViews<'m>, nodes: &[NodeRef]) -> HashSet<&'m str> {
    /// An id fits nodes anywhere, so it brings none together.
    fn links(tokens: &[MatchToken]) -> impl Iterator<Item = MatchToken> {
        tokens.iter().copied().filter(|t| !matches!(t, MatchToken::Id(_)))
    }
    let asked = nodes.iter().flat_map(|n| all.entries(*n)).flat_map(|e| links(&e.accepts));
    let asked: HashSet<MatchToken> = asked.collect();
    let (mut texts, mut tokens) = (HashMap::default(), HashMap::default());
    let mut found = HashSet::default();
    for n in nodes {
        let Some((node, view)) = all.nodes.get(*n).zip(all.views.get(*n)) else { continue };
        let here = (*n, node.folder.as_str());
        let mut meet = |last: Option<(NodeRef, &'m str)>| {
            found
                .extend(last.filter(|(other, _)| other != n).map(|(_, folder)| path::common(folder, here.1)));
        };
        for text in view.keys.iter().chain(&view.weak) {
            meet(texts.insert(*text, here));
        }
        let given = links(&view.gives).filter(|t| asked.contains(t));
        for token in given.chain(view.entries.iter().flat_map(|e| links(&e.accepts))) {
            meet(tokens.insert(token, here));
        }
    }
    found
}
