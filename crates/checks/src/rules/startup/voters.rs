//! KL111, KL113, KL114, KL115: invalid voter lists, and nodes that are wrongly in or not in their own list.
//!
//! Sources: `QuorumConfig.parseVoterConnections`, `KafkaConfig.validateValues` (3.0 and later).

use crate::base::advice::assignments::SettingAssignments;
use crate::base::advice::existing_data::KEEP_VOTERS;
use crate::base::advice::plain_broker;
use crate::base::lookups::outliers::saved::id_on_disk;
use crate::base::lookups::voter_lists::is_listed_as_controller;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::voter::{VoterError, VoterList};

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let Some((setting, voters)) = node.voters() else { return };
    entries(node, setting, &voters, out);
    membership(cx, node, setting, &voters, out);
    unroutable(node, &voters, out);
}

/// KL113. From 3.8 on the server refuses to start. From 4.2.1 on the configuration class of a controller already refuses, unless the
/// controller's own listener names a host (`AbstractKafkaConfig`, `QuorumConfig.parseVoterConnections`).
fn unroutable(node: &Node, voters: &VoterList<'_>, out: &mut Sink) {
    let Some(voter) = voters.iter().find(|v| v.host() == Some("0.0.0.0")) else { return };
    let finding = || {
        Finding::at(Code::KL113, voter.entry, "a voter has the address 0.0.0.0, where no node can reach it")
            .label("means every interface, not an address")
            .help("Kafka 3.8 and later refuse to start with this entry.")
            .advise("Write the host name or IP address at which the other nodes reach this controller.")
            .key("controller.quorum.voters")
    };
    let early = if by_configuration(node) { VersionSet::since((4, 2, 1)) } else { VersionSet::NONE };
    if node.versions.is_subset_of(early) {
        out.extend(refusal(node, early, RefusedBy::Config, finding()));
        return;
    }
    out.extend(refusal(node, VersionSet::since((3, 8, 0)), RefusedBy::Broker, finding()));
    if let Some(mut config) = refusal(node, early, RefusedBy::Config, finding()) {
        // The same fault is already reported; this one only adds the verdict of the configuration class.
        config.assessment.quiet = true;
        out.push(config);
    }
}

/// Whether the node is a controller whose first controller listener names no host and is not advertised.
fn by_configuration(node: &Node) -> bool {
    if !node.is_controller() {
        return false;
    }
    let Some((_, names)) = node.controller_names() else { return false };
    let Some(name) = names.iter().next() else { return false };
    let is_advertised = node.advertised().is_some_and(|(_, l)| l.named(name.as_str()).is_some());
    let listeners = node.listeners();
    let host = listeners.as_ref().and_then(|(_, l)| l.named(name.as_str())?.host());
    !is_advertised && host.is_some_and(|h| h.is_empty() || h == "0.0.0.0")
}

fn entries(node: &Node, setting: &Setting, voters: &VoterList<'_>, out: &mut Sink) {
    for (entry, fault) in voters.invalid_entries() {
        let text = entry.as_str();
        let (message, label) = match fault {
            VoterError::Empty => ("the voter list has an empty entry".to_owned(), "remove the extra comma"),
            _ if text.contains(';') => {
                (format!("`{text}` is not a valid voter"), "separate voters by commas, not semicolons")
            }
            VoterError::NoAt => (
                format!("`{text}` is not a valid voter: it must have the form id@host:port"),
                "needs exactly one @",
            ),
            VoterError::Id => (
                format!("`{text}` is not a valid voter: the id before the @ is not a number"),
                "the id must be a whole number",
            ),
            VoterError::Address => (
                format!("`{text}` is not a valid voter: the part after the @ is not host:port"),
                "needs host:port",
            ),
            VoterError::Port => {
                (format!("`{text}` is not a valid voter: its port is above 65535"), "port above 65535")
            }
        };
        let value = list::place_of(entry, setting.value.slice());
        let finding = Finding::at(Code::KL111, value, message)
            .label(label)
            .help("Kafka refuses to start with this list.")
            .advise(
                "Write one id@host:port for each controller, separated by commas, as in \
             1@kafka-1:9093,2@kafka-2:9093.",
            )
            .key("controller.quorum.voters");
        out.extend(refusal(node, VersionSet::all(), RefusedBy::Config, finding));
    }
    for voter in voters.iter() {
        let Some(skipped) = voter.address.skipped_prefix else { continue };
        let taken = voter.address.host.as_str();
        let all = voter.entry.as_str().split_once('@').map_or("", |(_, rest)| rest);
        let all = all.rsplit_once(':').map_or(all, |(host, _)| host);
        let lax = address::lax_releases();
        if node.versions.is_subset_of(lax) {
            let message = format!(
                "`{all}` is not a valid host name; Kafka {} silently uses `{taken}`",
                node.versions.describe()
            );
            let finding = Finding::at(Code::KL111, voter.entry, message)
                .label(format!("Kafka ignores `{skipped}`"))
                .help("Kafka looks for this voter on the wrong host, and other releases refuse to start.")
                .advise("Write a host name that has only letters, digits, `-`, `.` and `_`.")
                .severity(Severity::Warning)
                .effect(Effect::CannotJoin, None)
                .key("controller.quorum.voters");
            out.push(finding);
            continue;
        }
        let finding = Finding::at(Code::KL111, voter.entry, format!("`{all}` is not a valid host name"))
            .label(format!("releases that accept it use `{taken}` as the host"))
            .help("Kafka refuses to start.")
            .advise("Write a host name that has only letters, digits, `-`, `.` and `_`.")
            .key("controller.quorum.voters");
        out.extend(refusal(node, VersionSet::all().without(lax), RefusedBy::Config, finding));
    }
}

fn for_unlisted(cx: &Context<'_>, node: &Node) -> Advice {
    if id_on_disk(node) == node.id() {
        return "Its data directory has this id too, so keep it, and find out which voters the cluster has run \
             with."
            .into();
    }
    // If another node lists it, its own list is more likely to be wrong.
    let peers = Vec::from_iter(cx.some_peers(node));
    let all_agree = peers.iter().all(|other| other.voter_ids() == node.voter_ids());
    match plain_broker::advise(cx, node, &peers).filter(|_| all_agree) {
        Some(broker) => {
            broker.then("If it should vote, add it to controller.quorum.voters on every node instead.")
        }
        None => "Correct node.id, or add this controller to controller.quorum.voters on every node.".into(),
    }
}

fn membership(cx: &Context<'_>, node: &Node, setting: &Setting, voters: &VoterList<'_>, out: &mut Sink) {
    let (Some(id), Some(roles)) = (node.id(), node.roles()) else { return };
    if voters.may_have_more || voters.is_empty() || voters.iter().any(|v| v.id.is_none()) {
        return;
    }

    let Some(id_setting) = node.id_setting() else { return };
    let listed = voters.get(id);
    if roles.controller && listed.is_none() {
        let mut ids: Vec<&str> = voters.iter().map(|v| v.id_text.as_str()).collect();
        ids.dedup();
        let nodes = if ids.len() == 1 { "node" } else { "nodes" };
        let message = format!(
            "{node} (id {id}) is missing from its own voter list, which only has {nodes} {}",
            join_names(&ids)
        );
        let finding = Finding::at(Code::KL114, setting.place(), message)
            .label(format!("{id} is not in this list"))
            .related_value(id_setting.place(), "the id of this node")
            .help("Kafka refuses to start a controller that is not in its own voter list.")
            .advise(for_unlisted(cx, node))
            .keys(["controller.quorum.voters", id_setting.key(), "process.roles"]);
        out.extend(refusal(node, VersionSet::all(), RefusedBy::Config, finding));
    }

    if roles.broker
        && !roles.controller
        && let Some(voter) = listed
    {
        let owner = controller_with_id(cx, node);
        let whose = owner.map(|owner| format!(" and belongs to {owner}")).unwrap_or_default();
        let message = format!("{node} is a broker-only node, but its id {id} is in the voter list{whose}");
        let lacks_role = is_listed_as_controller(cx.model, node);
        let has_no_clients = node.broker_listeners().is_some_and(|listeners| listeners.is_empty());
        let meant = if has_no_clients { "controller" } else { "broker,controller" };
        let is_stray = !lacks_role && owner.is_none() && is_only_in_own_list(cx, node, voters, id);
        let advice = match lacks_role {
            true => SettingAssignments::one(node, "process.roles", meant)
                .advice_after("Its address and its controller listener show that this node is meant to be that voter, so"),
            false if owner.is_some() => "Give it an unused id.".into(),
            false if is_stray => format!(
                "Remove the marked entry: the other nodes do not list voter {id}. If this node should be a controller \
                 instead, give it that role, and add it to their lists."
            )
            .into(),
            false => format!(
                "Give it an unused id. If no other node has id {id} and this one should be a controller, set process.roles=broker,controller instead."
            )
            .into(),
        };
        let mut finding = Finding::at(Code::KL115, voter.entry, message)
            .label(format!("{id} is the id of a voter"))
            .related_if(
                node.settings.get("process.roles").filter(|_| lacks_role),
                "does not include the controller role",
            )
            .related_value(id_setting.place(), "the id of this node")
            .help("Brokers and controllers share one set of ids, so Kafka refuses to start this broker.")
            .advise(advice)
            .keys(["controller.quorum.voters", id_setting.key(), "process.roles"]);
        finding.precaution = (is_stray || lacks_role && voters.len() > 1).then_some(KEEP_VOTERS);
        out.extend(refusal(node, VersionSet::all(), RefusedBy::Config, finding));
    }
}

/// Whether the other nodes, a controller among them, agree on `voters` except for the entry with the `id` of `broker`.
fn is_only_in_own_list(cx: &Context<'_>, broker: &Node, voters: &VoterList<'_>, id: i32) -> bool {
    let peers = Vec::from_iter(cx.some_peers(broker));
    let has_the_rest = |peer: &&Node| {
        peer.voters().is_some_and(|(_, theirs)| {
            let is_own =
                |voter: Voter<'_>| voter.id.is_some_and(|other| other != id && voters.get(other).is_some());
            !theirs.may_have_more && theirs.len() + 1 == voters.len() && theirs.iter().all(is_own)
        })
    };
    voters.len() > 1 && peers.iter().any(|peer| peer.is_controller()) && peers.iter().all(has_the_rest)
}

/// The controller in the cluster of a broker that has the broker's id.
fn controller_with_id<'m>(cx: &Context<'m>, broker: &Node) -> Option<&'m Node> {
    let own = cx.cluster_of(broker)?;
    let mut near = cx.nodes_near(broker.anchor.file);
    near.find(|other| other.id() == broker.id() && other.is_controller() && cx.cluster_of(other) == Some(own))
}
