//! KL118: a voter that matches no node in the files.

use std::collections::BTreeMap;

use crate::base::lookups::outliers;
use crate::base::lookups::voter_lists::leads_to;
use crate::base::prelude::*;
use kraftlint_reading::compose::ComposeProblem;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let cluster = cx.cluster;
    let lists = cx.listed();
    let controllers = Controllers::new(cx, cluster);
    let mut missing: BTreeMap<i32, Vec<(&Node, Voter<'_>)>> = BTreeMap::new();
    let mut all = std::collections::BTreeSet::new();
    for list in lists {
        for voter in list.voters.iter() {
            let Some(id) = voter.id else { continue };
            all.insert(id);
            if !controllers.answer(cx, list.node, &voter) {
                missing.entry(id).or_default().push((list.node, voter));
            }
        }
    }
    // A voter that is found under the spelling of one list exists.
    missing.retain(|_, entries| {
        distinct(entries)
            == lists
                .iter()
                .filter(|l| entries.first().is_some_and(|(_, v)| l.voters.get(v.id.unwrap_or(-1)).is_some()))
                .count()
    });
    // So does one whose node only has a wrong id.
    if !missing.is_empty() && cluster.nodes.len() > 1 {
        let meant = HashSet::from_iter(outliers::meant_ids(cx).into_values());
        missing.retain(|id, _| !meant.contains(&id.to_string()));
    }
    if missing.len() <= cx.members().filter(|node| may_be_any_voter(node)).count() {
        return;
    }
    let Some(first) = missing.values().next().and_then(|e| e.first()) else { return };
    // With half of the voters missing, there is no majority.
    let majority = missing.len() * 2 >= all.len();
    let is_cut_out = |node: &Node| {
        cx.is_picked(node.anchor.file)
            && cx.model.deployment_of(node.process).is_some_and(|own| own.is_fragment)
    };
    // Inside one project, a name without dots should be one of its services; other addresses are other machines.
    let inside = missing.values().flatten().any(|(from, v)| {
        let in_project = from.process.is_some_and(|at| cx.model.has_own_container(at));
        let plain = v.host().is_some_and(|h| !h.contains('.') && !h.contains(':'));
        (in_project && plain && !is_cut_out(from) && !spans_hosts(cx, cluster))
            || v.host().is_some_and(|host| cx.model.names_missing_pod(from, host))
    });
    // Files that only have brokers add them to a cluster that is somewhere else.
    let has_controller = cx.members().any(Node::is_controller);
    let seems_whole = has_controller && spans_hosts(cx, cluster) && !cx.is_picked(first.0.anchor.file);
    let severity = if cluster.is_declared && majority {
        Severity::Error
    } else if inside || seems_whole || cluster.is_declared {
        Severity::Warning
    } else {
        Severity::Info
    };
    let names: Vec<String> =
        missing.values().filter_map(|e| Some(e.first()?.1.entry.as_str().to_owned())).collect();
    let message = if names.len() == 1 {
        format!("no node in these files matches voter {}", names.join(""))
    } else {
        format!("no node in these files matches the voters {}", join_names(&names))
    };
    let (why, advice) = match majority {
        true => (
            "Without a majority of the voters, no leader is elected, and no broker can register.",
            "If these controllers are configured elsewhere, check their files too; if not, add them or \
             remove their entries on every node. If this is already deployed, changing the voters can \
             erase data: first read `kraftlint explain KL116`.",
        ),
        false => (
            "The quorum works without it, but tolerates fewer failures.",
            "If this controller is configured elsewhere, check its files too; if not, add it or remove its \
             entry on every node.",
        ),
    };
    let mut finding = Finding::at(Code::KL118, first.1.entry, message)
        .label("none of the files configures this controller")
        .severity(severity)
        .help(why)
        .advise(advice)
        .key("controller.quorum.voters");
    for (node, voter) in missing.values().flatten() {
        finding = finding.node(node).related_value(voter.entry, format!("listed on {node}"));
    }
    for problem in &cx.model.problems {
        // Only a whole file has no place of its own.
        if let ComposeProblem::UnreadInput(gap) = problem
            && gap.span.is_empty()
        {
            let message =
                "looks like a node, but was not read; pass this file on the command line to check it";
            finding = finding.related(gap.span, message);
        }
    }
    out.push(finding);
}

/// Whether it is a controller with an id and an address that are both still to be filled in.
fn may_be_any_voter(node: &Node) -> bool {
    let is_open = |setting: &Setting| setting.value.known_str().is_none();
    node.is_controller()
        && node.id_setting().is_some_and(is_open)
        && node.advertised().is_some_and(|(own, _)| is_open(own))
}

/// How many nodes list the entries.
fn distinct(entries: &[(&Node, Voter<'_>)]) -> usize {
    entries.iter().map(|(from, _)| from.node_ref).collect::<HashSet<_>>().len()
}

/// Whether the cluster has files of several hosts (projects, folders).
fn spans_hosts<'m>(cx: &Context<'m>, cluster: &'m Cluster) -> bool {
    let mut units = cx.nodes(cluster).map(|n| (n.process.map(|s| s.deployment), n.folder.as_str()));
    let first = units.next();
    units.any(|u| Some(u) != first)
}

/// The nodes of a cluster that may be controllers.
struct Controllers {
    /// Their ids; `None` is an unknown one.
    ids: HashSet<Option<i32>>,
    /// One of them is a template for several nodes, or a Swarm service whose replicas get their ids from `{{.Task.Slot}}`, so any voter
    /// may be one of them.
    is_replicated: bool,
}

impl Controllers {
    fn new<'m>(cx: &Context<'m>, cluster: &'m Cluster) -> Controllers {
        let nodes: Vec<&Node> = cx.nodes(cluster).filter(|n| n.may_be_controller()).collect();
        let is_replicated = |node: &&Node| {
            let is_template =
                node.process.is_none() && node.id_setting().is_some_and(|id| id.value.known_str().is_none());
            node.id().is_none() && (is_template || cx.model.replicas(node).is_none_or(|count| count > 1))
        };
        let of_containers = nodes.iter().flat_map(|node| &node.mounted_by_voters).copied();
        Controllers {
            is_replicated: nodes.iter().any(is_replicated),
            ids: nodes.iter().map(|n| n.id()).chain(of_containers.map(Some)).collect(),
        }
    }

    /// Whether the voter, listed on node `from`, has a node in the cluster.
    fn answer(&self, cx: &OneCluster<'_>, from: &Node, voter: &Voter<'_>) -> bool {
        let is_here = |n: &Node| cx.cluster_of(n) == Some(cx.at);
        if voter.host().is_some_and(|host| cx.model.names_missing_pod(from, host)) {
            return false;
        }
        self.is_replicated
            || self.ids.contains(&voter.id)
            || match leads_to(cx.model, from, voter) {
                ResolvedHost::Node(n) => is_here(n),
                ResolvedHost::Outside(host) => {
                    let mut claimed = cx.model.nodes_claiming(&host).iter().filter_map(|n| cx.model.node(*n));
                    self.ids.contains(&None) && claimed.any(|n| is_here(n) && n.id().is_none())
                }
                ResolvedHost::Unknown => self.ids.contains(&None),
                // The node itself, if its id is what is missing.
                ResolvedHost::OwnStack => from.id().is_none(),
                ResolvedHost::OtherService => false,
            }
    }
}
