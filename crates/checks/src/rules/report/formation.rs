//! Whether a cluster forms: whether its nodes start, elect a controller and register with it.
//!
//! This uses the findings before the user's settings and comments hide any: ignoring a finding does not make a node join.

use std::collections::{BTreeMap, BTreeSet};

use crate::report::{Formation, Forms, Obstacle};
use crate::rules::platform::wording::supply::is_left_to_operator;
use crate::rules::prelude::*;
use crate::rules::report::outside::depends_on_more;
use model::is_finished;
use model::{Clusters, Table};

/// Findings about nodes that want the same thing, which one of them gets.
const CLASHES: [Code; 4] = [Code::KL101, Code::KL135, Code::KL242, Code::KL302];

/// Whether a node finds its quorum depends on these.
const KEYS: [&str; 4] = [
    "controller.quorum.voters",
    "controller.quorum.bootstrap.servers",
    "controller.listener.names",
    "listeners",
];

/// One for each cluster; `None` for the clients that belong to none.
pub(crate) fn of(model: &Model, clusters: &Clusters, found: &[Finding]) -> Vec<Option<Formation>> {
    let nodes =
        |cluster: &Cluster| -> Vec<&Node> { cluster.nodes.iter().filter_map(|at| model.node(*at)).collect() };
    let mut homes: HashMap<NodeRef, ClusterRef> = HashMap::default();
    for (at, cluster) in clusters.entries() {
        homes.extend(nodes(cluster).into_iter().map(|node| (node.at, at)));
    }
    let mut against: Table<ClusterRef, Vec<&Finding>> = vec![Vec::new(); clusters.len()].into();
    for finding in found.iter().filter(|finding| is_obstacle(finding)) {
        let own = finding.nodes.iter().filter_map(|node| homes.get(node).copied());
        let whole = finding.cluster.filter(|_| finding.effect == Effect::CannotJoin);
        for at in distinct(own.chain(whole)) {
            against.get_mut(at).into_iter().for_each(|all| all.push(finding));
        }
    }
    let one = |(cluster, against): (&Cluster, &Vec<&Finding>)| {
        let nodes = nodes(cluster);
        (!nodes.is_empty()).then(|| Members::new(model, cluster, nodes).formation(against))
    };
    clusters.iter().zip(against.iter()).map(one).collect()
}

fn is_obstacle(finding: &Finding) -> bool {
    (finding.severity > Severity::Info || finding.is_guessed)
        && (finding.stops_cluster || matches!(finding.effect, Effect::RefusesStart | Effect::CannotJoin))
        && finding.client.is_none()
}

/// The nodes of one cluster.
struct Members<'m> {
    model: &'m Model,
    nodes: BTreeMap<&'m str, &'m Node>,
    /// True if the files show all of them.
    is_whole: bool,
}

impl<'m> Members<'m> {
    fn new(model: &'m Model, cluster: &Cluster, nodes: Vec<&'m Node>) -> Members<'m> {
        let nodes = nodes.into_iter().map(|node| (node.name.as_str(), node)).collect();
        Members { model, nodes, is_whole: cluster.complete || cluster.declared }
    }

    fn formation(&self, against: &[&Finding]) -> Formation {
        let errors = || against.iter().filter(|finding| finding.severity == Severity::Error);
        let out: HashSet<&str> = errors().flat_map(|finding| self.kept_out(finding)).collect();
        let listed = self.nodes.values().filter_map(|node| Some(node.voter_ids()?.len())).max();
        let controllers = self.count(|node| node.is_controller());
        let voters = listed.filter(|listed| *listed > 0).or(Some(controllers).filter(|_| self.is_whole));
        let (forms, summary) = if errors().any(|finding| finding.stops_cluster) {
            (Forms::No, "This cluster does not form: its operator refuses it.".to_owned())
        } else if errors().next().is_some() {
            match self.why_not(&out, voters) {
                Some(why) => (Forms::No, format!("This cluster does not form: {why}.")),
                None => (Forms::NotFully, "This cluster does not form with all of its nodes.".to_owned()),
            }
        } else if !against.is_empty() {
            (Forms::Unknown, "This cluster may not form.".to_owned())
        } else if let Some(why) = self.why_unknown() {
            (Forms::Unknown, format!("It is not known whether this cluster forms: {why}."))
        } else if self.nodes.values().any(|node| depends_on_more(node)) {
            (Forms::Yes, "This cluster forms, if its key stores, logins and plugins work.".to_owned())
        } else {
            (Forms::Yes, "This cluster forms, as far as the files show.".to_owned())
        };
        Formation {
            forms,
            summary,
            voters: voters.filter(|voters| *voters > 0),
            obstacles: self.obstacles(against),
        }
    }

    fn member(&self, at: NodeRef) -> Option<&'m Node> {
        self.nodes.get(self.model.node(at)?.name.as_str()).copied()
    }

    /// The nodes of this cluster that a finding blames.
    fn at_fault(&self, finding: &Finding) -> Vec<&'m Node> {
        // The fault is with a node that is not there, or with no single one.
        if finding.code == Code::KL118 || finding.stops_cluster {
            return Vec::new();
        }
        finding.at_fault().filter_map(|at| self.member(at)).collect()
    }

    /// The fewest nodes that an error keeps out of the cluster.
    fn kept_out(&self, finding: &Finding) -> Vec<&'m str> {
        // Each part of a split cluster runs by itself.
        if finding.code == Code::KL140 {
            return Vec::new();
        }

        let mut nodes = self.at_fault(finding);
        if CLASHES.contains(&finding.code) && finding.nodes.len() > 1 {
            nodes = finding.nodes.iter().filter_map(|at| self.member(*at)).collect();
            nodes.order_by_key(|node| !node.is_controller());
            nodes.drain(..nodes.len().min(1));
        } else if finding.effect == Effect::CannotJoin {
            // Several nodes may share a mistake about one controller. But a controller that turns a broker away keeps running.
            let mut all = finding.nodes.iter().filter_map(|at| self.member(*at));
            let one = match nodes.as_slice() {
                [only] if only.is_controller() && finding.compared.len() <= 1 => {
                    all.find(|node| !node.is_controller()).or(Some(*only))
                }
                several if finding.nodes.len() == 2 => {
                    several.iter().min_by_key(|node| node.is_controller()).copied()
                }
                several => several.iter().min_by_key(|node| !node.is_controller()).copied(),
            };
            nodes = one.into_iter().collect();
        }
        nodes.into_iter().map(|node| node.name.as_str()).collect()
    }

    /// Why nothing works without the nodes that are `out`; `None` if the others may form a cluster.
    fn why_not(&self, out: &HashSet<&str>, voters: Option<usize>) -> Option<String> {
        let is_in = |node: &Node| !out.contains(node.name.as_str());
        if self.is_whole && self.count(is_in) == 0 {
            let why = if self.count(|_| true) == 1 { "its only node fails" } else { "all of its nodes fail" };
            return Some(why.to_owned());
        }
        let voters = voters.filter(|voters| *voters > 0)?;
        let left = match self.is_whole {
            true => self.count(|node| is_in(node) && (node.is_controller() || node.roles().is_none())),
            false => voters.saturating_sub(self.count(|node| !is_in(node) && node.is_controller())),
        };
        let needed = voters / 2 + 1;
        let is_broker = |node: &Node| node.is_broker() || node.roles().is_none();
        match (left, voters) {
            (0, 1) => Some("its only controller fails".to_owned()),
            (0, _) => Some("all of its controllers fail".to_owned()),
            _ if left < needed => {
                Some(format!("the quorum needs {needed} of {voters} voters, but at most {left} can join"))
            }
            _ if self.is_whole
                && self.count(is_broker) > 0
                && self.count(|n| is_broker(n) && is_in(n)) == 0 =>
            {
                Some("no broker can join it".to_owned())
            }
            _ => None,
        }
    }

    /// What the files would have to show as well.
    fn why_unknown(&self) -> Option<String> {
        let is_hidden = |node: &Node, key: &str| match node.lookup(key) {
            _ if is_left_to_operator(node, key) => false,
            Lookup::Set(setting) => setting.value.known().is_none(),
            _ => !node.is_complete() && !is_finished(self.model, node),
        };
        let is_unseen = |node: &&Node| {
            let lacks_id = node.id().is_none() && !is_left_to_operator(node, "node.id");
            node.roles().is_none() || lacks_id || KEYS.iter().any(|key| is_hidden(node, key))
        };
        let unseen: Vec<&str> =
            self.nodes.values().copied().filter(is_unseen).map(|n| n.name.as_str()).collect();
        if self.nodes.values().all(|node| node.roles().is_some() && !node.is_kraft()) {
            Some("its brokers use ZooKeeper, which is not checked".to_owned())
        } else if !unseen.is_empty() {
            Some(format!("the files do not show all settings of {}", join_names(&unseen)))
        } else {
            (!self.is_whole).then(|| "not all of its nodes are here".to_owned())
        }
    }

    /// One for each rule and severity, errors first.
    fn obstacles(&self, against: &[&Finding]) -> Vec<Obstacle> {
        let mut rules: BTreeMap<_, BTreeSet<&str>> = BTreeMap::new();
        for finding in against {
            let nodes = rules.entry((std::cmp::Reverse(finding.severity), finding.code)).or_default();
            nodes.extend(self.at_fault(finding).into_iter().map(|node| node.name.as_str()));
        }
        let obstacles = rules.into_iter().map(|((severity, code), nodes)| Obstacle {
            code,
            severity: severity.0,
            nodes: nodes.into_iter().map(str::to_owned).collect(),
        });
        obstacles.collect()
    }

    /// How many running nodes are `wanted`.
    fn count(&self, wanted: impl Fn(&Node) -> bool) -> usize {
        let copies = |node: &Node| self.model.copies(node).and_then(|n| usize::try_from(n).ok()).unwrap_or(1);
        self.nodes.values().filter(|node| wanted(node)).map(|node| copies(node)).sum()
    }
}
