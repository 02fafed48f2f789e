//! What each finding does to its cluster.

use super::roster::Roster;
use super::start::{CLASHES, Refusals, stops_its_nodes};
use super::wiring::State;
use crate::base::lookups::calls::{Call, Side};
use crate::base::prelude::*;
use crate::base::wording::supply;
use crate::rules::identity::cluster_ids::{as_stored, comparable, effective};
use crate::run::founding::answers::is_about_forming;
use knowledge::kafka::cluster_id::IdValue;
use reading::words::contains_any;

const OFFSETS: &str = "offsets.topic.replication.factor";
const DEFAULT: &str = "default.replication.factor";

/// A finding that matters for the verdict.
pub(super) struct Fault<'m> {
    pub(super) finding: &'m Finding,
    pub(super) harm: Harm<'m>,
    /// Otherwise it only puts the cluster at risk.
    pub(super) is_certain: bool,
}

pub(super) enum Harm<'m> {
    /// Nothing can form, for this reason.
    Fatal(&'static str),
    /// These nodes do not start, or never get to any controller.
    Stops(Vec<&'m Node>),
    /// Only one of these nodes runs. In a race, it is the one that starts first.
    Clash { rivals: Vec<&'m Node>, is_race: bool },
    /// Nodes only talk to those with the same cluster id.
    Divides(HashMap<NodeRef, Camp>),
    /// The `servers` turn the `callers` away.
    Refuses { callers: HashSet<NodeRef>, servers: HashSet<NodeRef> },
    /// The voter lists and the links show what happens.
    Links,
    /// The nodes join, but this goes wrong.
    Unusable(&'static str),
    /// What follows from it cannot be worked out.
    Unclear,
}

impl Harm<'_> {
    /// Two controllers with one id often end in a fatal error on the rightful one, too.
    pub(super) fn may_crash_voters(&self) -> bool {
        let Harm::Clash { rivals, is_race: false } = self else { return false };
        rivals.iter().filter(|node| node.is_controller()).count() > 1
    }
}

/// The cluster id of a node.
#[derive(PartialEq)]
pub(super) enum Camp {
    Written(String),
    /// It is in a variable or a secret.
    Unseen,
    /// This node makes up its own.
    Own(NodeRef),
}

/// The errors and warnings about each cluster, and the hints that would be one without a guess.
pub(super) fn by_cluster<'f>(
    cx: &Context<'_>,
    found: &'f [Finding],
) -> HashMap<ClusterRef, Vec<&'f Finding>> {
    let mut all: HashMap<_, Vec<_>> = HashMap::default();
    let mut in_projects: HashMap<FileId, &Finding> = HashMap::default();
    for finding in found.iter().filter(|finding| finding.severity > Severity::Info || finding.is_guessed) {
        if stops_project(finding) {
            in_projects.entry(finding.primary.span.file).or_insert(finding);
            continue;
        }
        let nodes = finding.nodes.iter().chain(&finding.stops).filter_map(|at| cx.model.node(*at));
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
    matches!(finding.code, Code::KL002 | Code::KL003 | Code::KL007 | Code::KL010)
        && finding.refused_by == Some(RefusedBy::Compose)
        && finding.severity == Severity::Error
        && finding.nodes.is_empty()
}

impl<'m> Fault<'m> {
    /// `None` if the cluster forms and serves clients all the same.
    pub(super) fn of(finding: &'m Finding, roster: &Roster<'m>, refusals: &Refusals) -> Option<Fault<'m>> {
        if finding.client.is_some() {
            return None;
        }
        let nodes = roster.own(&finding.nodes);
        let harm = at_start(finding, &nodes, roster, refusals)
            .or_else(|| in_quorum(finding, &nodes, roster))
            .or_else(|| Some(Harm::Unusable(in_use(finding, &nodes)?)))?;
        Some(Fault { finding, harm, is_certain: is_certain(finding, &nodes, roster) })
    }

    /// The reason in a verdict. The finding's own message may hold a secret.
    pub(super) fn describe(&self, roster: &Roster<'_>) -> String {
        let Finding { code, nodes, summary, .. } = self.finding;
        let image = nodes.iter().find_map(|at| roster.cx.image_of(roster.get(*at)?)?.known());
        let what = match (&self.harm, image) {
            (Harm::Unusable(what), _) => (*what).to_owned(),
            _ if summary.is_some() => summary.clone().unwrap_or_default(),
            _ if *code == Code::KL101 => "two of its nodes have the same id".to_owned(),
            _ if *code == Code::KL116 => "its voter lists differ".to_owned(),
            (_, Some(image)) if *code == Code::KL606 => format!("the image {image} cannot be pulled"),
            _ => format!("it has {}", code.meta().fault),
        };
        format!("{what} ({})", code.id())
    }
}

fn at_start<'m>(
    finding: &Finding,
    nodes: &[&'m Node],
    roster: &Roster<'m>,
    refusals: &Refusals,
) -> Option<Harm<'m>> {
    if finding.stops_cluster {
        return Some(Harm::Fatal("its operator refuses it"));
    }
    if CLASHES.contains(&finding.code) && !nodes.is_empty() {
        return Some(clash(finding, nodes, roster));
    }

    let stopped = if stops_project(finding) {
        let has_file = |node: &&Node| {
            roster
                .cx
                .model
                .deployment_of(node.process)
                .is_some_and(|own| own.files.contains(&finding.primary.span.file))
        };
        roster.nodes.iter().copied().filter(has_file).collect()
    } else if !finding.stops.is_empty() {
        roster.own(&finding.stops)
    } else if stops_its_nodes(finding) {
        nodes.to_vec()
    } else {
        roster.own(&refusals.caused_by(finding))
    };
    (!stopped.is_empty()).then_some(Harm::Stops(stopped))
}

fn clash<'m>(finding: &Finding, nodes: &[&'m Node], roster: &Roster<'m>) -> Harm<'m> {
    match (finding.code, nodes) {
        (Code::KL608, [copy]) => Harm::Clash { rivals: roster.cx.model.siblings(copy), is_race: false },
        // Its rival is another program, or itself.
        (_, [_]) => Harm::Unclear,
        (code, _) => Harm::Clash { rivals: nodes.to_vec(), is_race: code != Code::KL101 },
    }
}

fn in_quorum<'m>(finding: &Finding, nodes: &[&'m Node], roster: &Roster<'m>) -> Option<Harm<'m>> {
    use Code::*;
    let harm = match (finding.code, nodes) {
        (KL127 | KL128 | KL140, _) => Harm::Fatal("its nodes make up several quorums"),
        (KL116, _) => Harm::Links,
        _ if finding.effect != Effect::CannotJoin => {
            return is_about_forming(finding).then_some(Harm::Unclear);
        }

        (KL126 | KL716, _) => Harm::Fatal("its controllers cannot elect a leader"),
        (KL130 | KL131 | KL133, _) => Harm::Divides(camps(finding, roster)),
        // The rules of a platform know more about its names than the links do.
        (KL119 | KL120 | KL124, _) if nodes.iter().all(|node| !has_blocked_link(roster, node)) => {
            Harm::Stops(nodes.to_vec())
        }
        (KL112 | KL117 | KL118 | KL119 | KL120 | KL124 | KL136 | KL229 | KL240 | KL245, _) => Harm::Links,
        (KL122, [node, ..]) => Harm::Stops(vec![*node]),
        (KL249 | KL610 | KL731, _) => Harm::Stops(nodes.to_vec()),

        (KL233 | KL235 | KL712 | KL715, [caller, server]) | (KL705 | KL711, [server, caller]) => {
            Harm::Refuses { callers: alike(finding, caller, roster), servers: alike(finding, server, roster) }
        }
        (KL233 | KL701 | KL702 | KL705 | KL710 | KL711 | KL712 | KL715, [caller]) => Harm::Refuses {
            callers: alike(finding, caller, roster),
            servers: roster.controllers().map(|node| node.at).collect(),
        },
        _ => Harm::Unclear,
    };
    Some(harm)
}

fn has_blocked_link(roster: &Roster<'_>, node: &Node) -> bool {
    roster.wiring.listed_on(node).iter().any(|wire| wire.state == State::Blocked)
}

fn camps(finding: &Finding, roster: &Roster<'_>) -> HashMap<NodeRef, Camp> {
    let named: HashSet<&NodeRef> = finding.nodes.iter().collect();
    let mut camps = HashMap::default();
    for node in &roster.nodes {
        let id = effective(node);
        let is_unseen =
            id.is_some_and(|id| matches!(id.value, IdValue::Unknown)) && node.first_id().is_none();
        let in_secret = || Some(as_stored(supply::secret_cluster_id(roster.cx, node)?.1, node.versions));
        let camp = match id.and_then(|id| comparable(id, node.versions)).or_else(in_secret) {
            Some(value) => Camp::Written(value),
            None if !named.contains(&node.at) => continue,
            None if is_unseen => Camp::Unseen,
            None => Camp::Own(node.at),
        };
        camps.insert(node.at, camp);
    }
    camps
}

/// A rule about protocols or logins names one pair of nodes. All that are set up like `node` fare the same.
fn alike(finding: &Finding, node: &Node, roster: &Roster<'_>) -> HashSet<NodeRef> {
    let own = security(finding, node);
    roster.nodes.iter().filter(|other| security(finding, other) == own).map(|other| other.at).collect()
}

fn security(finding: &Finding, node: &Node) -> Vec<String> {
    const PARTS: [&str; 6] =
        ["sasl.", "ssl.client.auth", "ssl.enabled", "authorizer", "super.users", "allow.everyone"];
    let Some(call) = Call::of(Side::Controllers, node) else { return Vec::new() };
    if finding.code == Code::KL235 {
        return vec![call.listener, node.is_controller().to_string()];
    }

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

/// What keeps a message from being written with the cluster's defaults, or from being read by a group.
fn in_use(finding: &Finding, nodes: &[&Node]) -> Option<&'static str> {
    use Code::*;
    let first = nodes.first()?;
    // Later releases never ask for more replicas in sync than there are.
    let is_strict = first.versions.within(VersionSet::before((3, 7, 0)));

    match finding.code {
        KL310 if finding.has_key(OFFSETS) => Some("consumer groups need more brokers than these files have"),
        KL310 if finding.has_key(DEFAULT) => Some("new topics need more brokers than these files have"),
        KL311 if is_strict && finding.has_key(OFFSETS) => {
            Some("consumer groups never have enough replicas in sync")
        }
        KL311 if is_strict && finding.has_key(DEFAULT) => {
            Some("new topics never have enough replicas in sync")
        }
        KL232 | KL241 | KL711 | KL712 | KL715 => Some("its brokers cannot copy data from each other"),
        KL221 | KL225 | KL226 | KL227 | KL245 => {
            Some("a broker cannot be reached at the address that it advertises")
        }
        _ => None,
    }
}

/// The broker that a client asks creates the topic, so a factor that is too high on all of them leaves no way out.
fn is_certain(finding: &Finding, nodes: &[&Node], roster: &Roster<'_>) -> bool {
    if finding.code != Code::KL310 {
        return finding.severity == Severity::Error;
    }
    let brokers = |nodes: &[&Node]| nodes.iter().filter(|node| node.is_broker()).count();
    finding.severity > Severity::Info && brokers(nodes) == brokers(&roster.nodes)
}
