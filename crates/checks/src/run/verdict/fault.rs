//! Applies the harm that a finding declares to the nodes of one cluster.

use super::link_summary::LinkState;
use super::roster::ClusterRoster;
use super::start;
use crate::base::lookups::calls::{CalledRole, NodeCall};
use crate::base::lookups::founders::is_founder;
use crate::base::prelude::*;
use crate::base::wording::gap_kinds;
use crate::rules::identity::cluster_ids::{as_stored, comparable, effective};
use kraftlint_knowledge::kafka::cluster_id::IdValue;

pub(super) const SPLIT: &str = "its nodes split into separate quorums";

/// A finding that matters for the verdict.
pub(super) struct VerdictFault<'m> {
    pub(super) finding: &'m Finding,
    pub(super) impact: FaultImpact<'m>,
    /// Otherwise it only puts the cluster at risk.
    pub(super) is_certain: bool,
}

pub(super) enum FaultImpact<'m> {
    /// Nothing can form, for this reason.
    Fatal(&'static str),
    /// These nodes do not start, or never get to any controller.
    Stops(Vec<&'m Node>),
    /// Only one of these nodes runs. In a race, it is the one that starts first.
    Clash { rivals: Vec<&'m Node>, is_race: bool },
    /// Nodes only talk to those with the same cluster id.
    Divides(HashMap<NodeRef, ClusterIdGroup>),
    /// The `servers` turn the `callers` away.
    Refuses { callers: HashSet<NodeRef>, servers: HashSet<NodeRef> },
    /// The voter lists and the links show what happens.
    Links,
    /// The nodes join, but this goes wrong.
    Unusable(&'static str),
    /// It only starts on hosts that already have the image.
    NoImage,
    /// What follows from it cannot be worked out.
    Unclear,
}

impl FaultImpact<'_> {
    /// Two controllers with one id often end in a fatal error on the rightful one, too.
    pub(super) fn may_crash_voters(&self) -> bool {
        let FaultImpact::Clash { rivals, is_race: false } = self else { return false };
        rivals.iter().filter(|node| node.is_controller()).count() > 1
    }
}

/// The cluster id of a node.
#[derive(PartialEq)]
pub(super) enum ClusterIdGroup {
    Written(String),
    /// It is in a variable or a secret.
    Unseen,
    /// This node makes up its own.
    Own(NodeRef),
}

/// The errors and warnings about each cluster, and the hints that would be one without a guess.
pub(super) fn by_cluster<'f>(
    cx: &Context<'_>,
    found: impl Iterator<Item = &'f Finding>,
) -> HashMap<ClusterRef, Vec<&'f Finding>> {
    let mut all: HashMap<_, Vec<_>> = HashMap::default();
    let mut in_projects: HashMap<FileId, &Finding> = HashMap::default();
    for finding in found.filter(|finding| finding.is_serious() || finding.assessment.is_guessed) {
        if stops_project(finding) {
            in_projects.entry(finding.primary.span.file).or_insert(finding);
            continue;
        }
        let nodes = finding.nodes.iter().chain(also_stopped(finding)).filter_map(|at| cx.model.node(*at));
        for cluster in distinct(nodes.filter_map(|node| cx.cluster_of(node)).chain(finding.cluster)) {
            all.entry(cluster).or_default().push(finding);
        }
    }

    for (at, deployment) in cx.model.deployments.entries() {
        let Some(finding) = deployment.files.iter().find_map(|file| in_projects.get(file)) else { continue };
        for cluster in distinct(cx.model.nodes_of(at).filter_map(|node| cx.cluster_of(node))) {
            all.entry(cluster).or_default().push(*finding);
        }
    }
    all
}

/// If Compose rejects a file, it starts none of its services.
fn stops_project(finding: &Finding) -> bool {
    finding.code.meta().harm == ClusterHarm::StopsProject
        && finding.impact.refused_by == Some(RefusedBy::Compose)
        && finding.is_error()
        && finding.nodes.is_empty()
}

/// The nodes that it stops, but may not name.
pub(super) fn also_stopped(finding: &Finding) -> &[NodeRef] {
    if let Some(ClusterDamage::Stops(nodes)) = &finding.impact.own_harm { nodes } else { &[] }
}

impl<'m> VerdictFault<'m> {
    /// `None` if the cluster forms and serves clients all the same.
    pub(super) fn new(finding: &'m Finding, roster: &ClusterRoster<'m>) -> Option<VerdictFault<'m>> {
        if finding.client.is_some() {
            return None;
        }
        let nodes = roster.own(&finding.nodes);
        let brokers = |nodes: &[&Node]| nodes.iter().filter(|node| node.is_broker()).count();
        let rift = |caller, server, setup| {
            Some(FaultImpact::Refuses {
                callers: alike(roster.get(caller)?, roster, setup),
                servers: alike(roster.get(server)?, roster, setup),
            })
        };

        let mut is_certain = finding.is_error();
        let impact = match finding.damage() {
            ClusterDamage::Like(harm) => impact(harm, finding, nodes, roster)?,
            ClusterDamage::Stops(stopped) => stopping(roster.own(&stopped))?,
            ClusterDamage::Refuses { caller, server } => rift(caller, server, security as Setup)?,
            ClusterDamage::Misnames { caller, server } => rift(caller, server, listener_name)?,
            ClusterDamage::Unusable(what) => FaultImpact::Unusable(what),
            ClusterDamage::UnusableIfOnAll(what) => {
                is_certain = finding.is_serious()
                    && !finding.assessment.is_guessed
                    && brokers(&nodes) == brokers(&roster.nodes);
                FaultImpact::Unusable(what)
            }
        };
        Some(VerdictFault { finding, impact, is_certain })
    }

    /// The rule under which the user sees it.
    pub(super) fn rule(&self) -> Code {
        self.finding.assessment.hidden_by.first().copied().unwrap_or(self.finding.code)
    }

    /// Is it about the start of the nodes or about their quorum?
    pub(super) fn is_about_joining(&self) -> bool {
        !matches!(self.impact, FaultImpact::Unusable(_) | FaultImpact::NoImage)
    }

    /// Returns `true` if two voters with one id both start. The wrong one can then win the election, and no broker joins.
    pub(super) fn has_twin_voters(&self, refused: &HashSet<NodeRef>) -> bool {
        let FaultImpact::Clash { rivals, is_race: false } = &self.impact else { return false };
        let may_vote = |node: &Node| node.is_controller() && is_founder(node) != Some(false);
        rivals.iter().filter(|node| may_vote(node) && !refused.contains(&node.node_ref)).count() > 1
    }

    /// The reason in a verdict. The finding's own message may hold a secret.
    pub(super) fn describe(&self, roster: &ClusterRoster<'_>) -> String {
        let image =
            self.finding.nodes.iter().find_map(|at| roster.cx.image_of(roster.get(*at)?)?.known_str());
        let what = match (&self.impact, image) {
            (FaultImpact::NoImage, Some(image)) => format!("the image {image} cannot be pulled"),
            _ => self.summary().unwrap_or_else(|| format!("it has {}", self.rule().meta().fault)),
        };
        format!("{what} ({})", self.rule().id())
    }

    /// What it does, if its rule says so in a few words.
    pub(super) fn summary(&self) -> Option<String> {
        match &self.impact {
            FaultImpact::Unusable(what) => Some((*what).to_owned()),
            _ => self.finding.impact.summary.clone(),
        }
    }
}

fn impact<'m>(
    harm: ClusterHarm,
    finding: &Finding,
    nodes: Vec<&'m Node>,
    roster: &ClusterRoster<'m>,
) -> Option<FaultImpact<'m>> {
    Some(match harm {
        ClusterHarm::None | ClusterHarm::NoTopics => return None,
        ClusterHarm::StopsProject if stops_project(finding) => {
            stopping(in_project(finding.primary.span.file, roster))?
        }
        ClusterHarm::StopsNode if nodes.is_empty() && finding.is_founding() => FaultImpact::Unclear,
        ClusterHarm::StopsNode | ClusterHarm::StopsProject | ClusterHarm::KeepsOut => stopping(nodes)?,
        ClusterHarm::Clash | ClusterHarm::Race => clash(finding, nodes, harm == ClusterHarm::Race, roster)?,

        ClusterHarm::Rejected => FaultImpact::Fatal("Kubernetes or the operator rejects it"),
        ClusterHarm::SplitsQuorum => FaultImpact::Fatal(SPLIT),
        ClusterHarm::NoLeader => FaultImpact::Fatal("its controllers cannot elect a leader"),
        ClusterHarm::Divides => FaultImpact::Divides(camps(finding, roster)),
        // The rules of a platform know more about its names than the links do.
        ClusterHarm::CutsOff if nodes.iter().all(|node| !has_blocked_link(roster, node)) => {
            FaultImpact::Stops(nodes)
        }
        ClusterHarm::CutsOff | ClusterHarm::BlocksLink | ClusterHarm::LacksNode => FaultImpact::Links,
        ClusterHarm::Refuses => FaultImpact::Refuses {
            callers: alike(nodes.first()?, roster, security),
            servers: roster.controllers().map(|node| node.node_ref).collect(),
        },
        ClusterHarm::Unclear => FaultImpact::Unclear,

        ClusterHarm::NoImage | ClusterHarm::NoReplication | ClusterHarm::UnreachableBroker
            if nodes.is_empty() =>
        {
            return None;
        }
        ClusterHarm::NoImage => FaultImpact::NoImage,
        ClusterHarm::NoReplication => FaultImpact::Unusable("its brokers cannot replicate from each other"),
        ClusterHarm::UnreachableBroker => {
            FaultImpact::Unusable("a broker cannot be reached at the address that it advertises")
        }
    })
}

fn stopping(nodes: Vec<&Node>) -> Option<FaultImpact<'_>> {
    (!nodes.is_empty()).then_some(FaultImpact::Stops(nodes))
}

fn in_project<'m>(file: FileId, roster: &ClusterRoster<'m>) -> Vec<&'m Node> {
    let model = roster.cx.model;
    let has_file =
        |node: &&Node| model.deployment_of(node.process).is_some_and(|own| own.files.contains(&file));
    roster.nodes.iter().copied().filter(has_file).collect()
}

fn clash<'m>(
    finding: &Finding,
    mut rivals: Vec<&'m Node>,
    is_race: bool,
    roster: &ClusterRoster<'m>,
) -> Option<FaultImpact<'m>> {
    match *rivals {
        [] => return None,
        [copy] if !is_race => rivals = roster.cx.model.siblings(copy),
        // Its rival is another program, or itself.
        [_] => return Some(FaultImpact::Unclear),
        // Other things being equal, the node that has to change loses.
        _ => match &finding.assessment.blame {
            Some(blame) => rivals.sort_by_cached_key(|node| blame.nodes.contains(&node.node_ref)),
            None if !is_race => rivals.rotate_left(1),
            None => {}
        },
    }
    Some(FaultImpact::Clash { rivals, is_race })
}

fn has_blocked_link(roster: &ClusterRoster<'_>, node: &Node) -> bool {
    roster.wiring.listed_on(node).iter().any(|wire| wire.state == LinkState::Blocked)
}

fn camps(finding: &Finding, roster: &ClusterRoster<'_>) -> HashMap<NodeRef, ClusterIdGroup> {
    let named: HashSet<&NodeRef> = finding.nodes.iter().collect();
    let mut camps = HashMap::default();
    for node in &roster.nodes {
        let id = effective(node);
        let is_unseen =
            id.is_some_and(|id| matches!(id.value, IdValue::Unknown)) && node.initial_cluster_id().is_none();
        let in_secret = || Some(as_stored(gap_kinds::secret_cluster_id(roster.cx, node)?.1, node.versions));
        let camp = match id.and_then(|id| comparable(id, node.versions)).or_else(in_secret) {
            Some(value) => ClusterIdGroup::Written(value),
            None if !named.contains(&node.node_ref) => continue,
            None if is_unseen => ClusterIdGroup::Unseen,
            None => ClusterIdGroup::Own(node.node_ref),
        };
        camps.insert(node.node_ref, camp);
    }
    camps
}

/// What a rule has compared between two nodes.
type Setup = fn(&Node) -> Vec<String>;

/// A rule about protocols or logins names one pair of nodes. All that are set up like `node` fare the same.
fn alike(node: &Node, roster: &ClusterRoster<'_>, setup: Setup) -> HashSet<NodeRef> {
    let own = setup(node);
    roster.nodes.iter().filter(|other| setup(other) == own).map(|other| other.node_ref).collect()
}

fn listener_name(node: &Node) -> Vec<String> {
    NodeCall::of(CalledRole::Controllers, node)
        .map_or(Vec::new(), |call| vec![call.listener, node.is_controller().to_string()])
}

fn security(node: &Node) -> Vec<String> {
    const PARTS: [&str; 6] =
        ["sasl.", "ssl.client.auth", "ssl.enabled", "authorizer", "super.users", "allow.everyone"];
    let Some(call) = NodeCall::of(CalledRole::Controllers, node) else { return Vec::new() };

    let mut all = vec![call.protocol.to_owned()];
    all.extend(node.jaas.iter().map(|file| file.text().as_str().to_owned()));
    for setting in node.settings.iter() {
        if contains_any(setting.key(), &PARTS) {
            all.push(format!("{}={}", setting.key(), setting.value.as_str()));
        } else if setting.key().contains("ssl.keystore") {
            all.push(setting.key().to_owned());
        }
    }
    distinct(all)
}

/// The nodes that certainly do not start.
pub(super) fn refused(faults: &[VerdictFault<'_>], roster: &ClusterRoster<'_>) -> HashSet<NodeRef> {
    let mut refused = HashSet::default();
    for fault in
        faults.iter().filter(|fault| fault.is_certain && fault.finding.impact.effect == Effect::RefusesStart)
    {
        if let FaultImpact::Stops(nodes) = &fault.impact {
            refused.extend(nodes.iter().map(|node| node.node_ref));
        }
    }
    refused.extend(start::waiting_for(roster, &refused));
    refused
}
