//! What not even an unsafe fix may do.

use std::fmt;

use crate::cluster::{Model, Node, Origin};
use crate::diagnostic::{Code, Severity};
use crate::rules::Health;
use reading::hash::HashMap;

/// How fixes make things worse. It is displayed as a phrase that follows "it would".
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Harm {
    /// They bring a finding of this rule.
    Finding(Code),
    /// They add or remove a voter on this controller.
    Voters(String),
    /// They take this broker from ZooKeeper mode to KRaft mode, where it has no topics.
    Mode(String),
}

impl fmt::Display for Harm {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Harm::Finding(code) => write!(f, "bring a new finding, {} ({})", code.id(), code.name()),
            Harm::Mode(node) => write!(f, "switch {node} from ZooKeeper to KRaft without a migration"),
            Harm::Voters(node) => write!(f, "change the voters of {node}"),
        }
    }
}

/// Compares the runs before and after the fixes of findings with the severity `fixed`. Only the fix of an error may uncover a warning.
#[must_use]
pub fn harm(before: (&Model, &Health), after: (&Model, &Health), fixed: Severity) -> Option<Harm> {
    let old: HashMap<&str, &Node> = before.0.nodes.iter().map(|node| (node.name.as_str(), node)).collect();
    let to_nodes = after.0.nodes.iter().find_map(|new| to_node(old.get(new.name.as_str())?, new));
    to_nodes.or_else(|| after.1.new_since(before.1, fixed).map(Harm::Finding))
}

fn to_node(old: &Node, new: &Node) -> Option<Harm> {
    if old.is_controller() && old.voter_ids().is_some_and(|ids| new.voter_ids() != Some(ids)) {
        return Some(Harm::Voters(new.name.clone()));
    }
    let has_zookeeper = old.settings.get("zookeeper.connect").is_some_and(|s| s.origin != Origin::Image);
    (has_zookeeper && !old.is_kraft() && new.is_kraft()).then(|| Harm::Mode(new.name.clone()))
}
