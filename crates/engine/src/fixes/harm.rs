//! What not even an unsafe fix may do.

use std::fmt;

use kraftlint_checks::ProblemCounts;
use kraftlint_checks::diagnostic::{Code, Severity};
use kraftlint_knowledge::kafka::cluster_id::{self, IdSource, IdValue};
use kraftlint_knowledge::kafka::setting::SettingOrigin;
use kraftlint_model::{Model, Node};
use kraftlint_reading::hash::{HashMap, HashSet};

/// How fixes make things worse. It is displayed as a phrase that follows "it would".
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FixRegression {
    /// They bring a finding of this rule.
    Finding(Code),
    /// They add or remove a voter on this controller.
    Voters(String),
    /// They give this controller a cluster id that no controller and no disk had.
    ClusterId(String),
    /// They take this broker from ZooKeeper mode to KRaft mode, where it has no topics.
    Mode(String),
    /// They give this node another node id or cluster id than its disk has from the earlier revision.
    DiskId(String),
    /// They change the files, but their finding stays.
    NoCure,
}

impl fmt::Display for FixRegression {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            FixRegression::Finding(code) => write!(f, "bring a new finding, {} ({})", code.id(), code.name()),
            FixRegression::Mode(node) => {
                write!(f, "switch {node} from ZooKeeper to KRaft without a migration")
            }
            FixRegression::ClusterId(node) => write!(f, "change the cluster id of {node}"),
            FixRegression::DiskId(node) => write!(f, "give {node} another id than its disk has"),
            FixRegression::NoCure => write!(f, "not remove the finding"),
            FixRegression::Voters(node) => write!(f, "change the voters of {node}"),
        }
    }
}

/// Compares the runs before and after the fixes of findings with the severity `fixed`. Only the fix of an error may uncover a warning.
pub fn harm(
    before: (&Model, &ProblemCounts),
    after: (&Model, &ProblemCounts),
    fixed: Severity,
) -> Option<FixRegression> {
    if let Some(node) = after.1.lost_ids(before.1).next() {
        return Some(FixRegression::DiskId(node.to_owned()));
    }

    let old: HashMap<&str, &Node> = before.0.nodes.iter().map(|node| (node.name.as_str(), node)).collect();
    let ids: HashSet<&str> = before.0.nodes.iter().flat_map(binding_ids).collect();
    let to_nodes = after.0.nodes.iter().find_map(|new| to_node(old.get(new.name.as_str())?, new, &ids));
    to_nodes.or_else(|| after.1.new_since(before.1, fixed).map(FixRegression::Finding))
}

/// The cluster ids on the disks of a node, and those that it is given if it is a controller.
fn binding_ids(node: &Node) -> impl Iterator<Item = &str> {
    let ids = node.cluster_ids.iter().filter(|id| id.source == IdSource::Meta || node.is_controller());
    ids.filter_map(|id| match &id.value {
        IdValue::Known(text) => text.known_str().map(str::trim),
        IdValue::Random | IdValue::Unknown => None,
    })
}

fn to_node(old: &Node, new: &Node, ids: &HashSet<&str>) -> Option<FixRegression> {
    // An id that the release refuses is on no disk.
    let may_be_formatted = binding_ids(old).any(|id| {
        cluster_id::canonical(id).is_ok() || !old.versions.is_subset_of(cluster_id::releases_requiring_uuid())
    });
    if may_be_formatted && binding_ids(new).any(|id| !ids.contains(id)) {
        return Some(FixRegression::ClusterId(new.name.clone()));
    }
    if old.is_controller() && old.voter_ids().is_some_and(|ids| new.voter_ids() != Some(ids)) {
        return Some(FixRegression::Voters(new.name.clone()));
    }
    let has_zookeeper =
        old.settings.get("zookeeper.connect").is_some_and(|s| s.origin != SettingOrigin::Image);
    (has_zookeeper && !old.is_kraft() && new.is_kraft()).then(|| FixRegression::Mode(new.name.clone()))
}
