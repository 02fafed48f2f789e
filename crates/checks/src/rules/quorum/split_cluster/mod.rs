//! KL140: nodes that belong together, but each list only themselves as a voter.
//!
//! Each of them is then a healthy cluster of one node, and clients only see the topics of the node that they happen to
//! reach. Separate one-node clusters are also common on purpose, so the rule needs evidence that the nodes belong
//! together:
//!
//! | module            | evidence                                                          |
//! |-------------------|-------------------------------------------------------------------|
//! | [`host_copies`]   | copies of one file are in folders that are named after hosts      |
//! | [`client_list`]   | a client lists the nodes together as its bootstrap servers        |
//! | [`similar_nodes`] | the names and settings of the nodes suggest one cluster           |
//! | [`host_group`]    | the hosts of one Ansible group get the same template              |

mod advice;
mod client_list;
mod host_copies;
pub(super) mod host_group;
mod series;
mod similar_nodes;

use crate::base::prelude::*;

/// Reports each set of one-node clusters that seems meant as one cluster, trying the strongest evidence first.
pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let may_be_one_cluster = |finding: &Finding| {
        !finding
            .nodes
            .iter()
            .filter_map(|node| cx.model.node(*node))
            .all(|node| is_used_as_own_cluster(cx, node))
    };
    let mut findings = host_copies::find_copies(cx);
    findings.retain(may_be_one_cluster);

    let has_two_sole_voters = cx.model.nodes.iter().filter(|node| is_sole_voter(node)).nth(1).is_some();
    if has_two_sole_voters {
        client_list::add_findings(cx, &mut findings);

        let reported_nodes: HashSet<&NodeRef> = findings.iter().flat_map(|finding| &finding.nodes).collect();
        let mut candidates = single_nodes(cx);
        candidates.retain(|node| is_sole_voter(node) && !reported_nodes.contains(&node.node_ref));
        findings
            .extend(similar_nodes::find_similar_nodes(cx, candidates).into_iter().filter(may_be_one_cluster));
    }
    out.extend(findings);
}

/// Returns `true` if `node` works alone, and a client has one bootstrap setting for it and one for another cluster, as
/// MirrorMaker does.
fn is_used_as_own_cluster(cx: &Context<'_>, node: &Node) -> bool {
    let Some(cluster) = cx.cluster_of(node).and_then(|cluster| cx.cluster_at(cluster)) else { return false };
    let shares_client = !cluster.foreign_bootstraps.is_empty() || !cluster.outgoing_bootstraps.is_empty();
    shares_client && !needs_peers(node)
}

/// Returns the nodes that are a cluster by themselves, or that kraftlint has only guessed to be part of a larger one.
/// Clusters that are declared in `kraftlint.toml` are left out.
fn single_nodes<'m>(cx: &WholeRun<'m>) -> Vec<&'m Node> {
    let mut nodes = Vec::new();
    for (_, cluster) in cx.clusters().filter(|(_, cluster)| !cluster.is_declared) {
        for part in cx.model.parts_joined_by_guess(cluster) {
            if let [node_ref] = part.as_slice() {
                nodes.extend(cx.model.node(*node_ref));
            }
        }
    }
    nodes
}

/// Returns `true` if `node` is a controller that lists only itself as a voter.
fn is_sole_voter(node: &Node) -> bool {
    let (Some((_, voters)), Some(id)) = (node.voters(), node.id()) else { return false };
    node.is_meant_as_controller()
        && !voters.may_have_more
        && voters.iter().map(|voter| voter.id).eq([Some(id)])
}

/// Returns `true` if `node` is of no use alone, because it is not a broker, or has a replication factor above 1.
fn needs_peers(node: &Node) -> bool {
    const TRANSACTION_FACTOR: &str = "transaction.state.log.replication.factor";
    let exceeds_one = |key| {
        node.lookup(key).known().and_then(|value| value.parse::<i32>().ok()).is_some_and(|factor| factor > 1)
    };
    // The default for transactions is 3, but it only matters to clients that use them, so only an explicit value
    // applies.
    !node.is_broker()
        || (node.settings.get(TRANSACTION_FACTOR).is_some() && exceeds_one(TRANSACTION_FACTOR))
        || exceeds_one("offsets.topic.replication.factor")
        || exceeds_one("default.replication.factor")
}

fn have_distinct_ids(nodes: &[&Node]) -> bool {
    distinct(nodes.iter().map(|node| node.id())).len() == nodes.len()
}

/// Raises a KL140 warning to an error if it hides an error on one of its nodes, such as too few brokers for the
/// replication factor (KL310).
///
/// That the nodes belong together is a guess. But if they fail on their own, there is an error either way.
pub(super) fn raise_if_nodes_fail(_: &Context<'_>, findings: &mut [Finding]) {
    let may_follow_from_split =
        |finding: &Finding| finding.code.meta().hidden_by.iter().any(|cause| cause.code == Code::KL140);
    let errors = findings.iter().filter(|finding| finding.is_error() && may_follow_from_split(finding));
    let failing_nodes: HashSet<NodeRef> = errors.flat_map(|error| error.nodes.iter().copied()).collect();

    for finding in findings {
        if finding.code == Code::KL140
            && finding.current_severity() == Severity::Warning
            && finding.nodes.iter().any(|node| failing_nodes.contains(node))
        {
            finding.raise(Severity::Error);
        }
    }
}
