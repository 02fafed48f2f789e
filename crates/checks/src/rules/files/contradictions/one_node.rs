//! Literal settings of one node that contradict each other.

use crate::base::lookups::client_limits::MAX_REQUEST_SIZE;
use crate::base::lookups::size_limits::{MAX_MESSAGE_BYTES, MESSAGE_MAX_BYTES};
use crate::base::prelude::*;
use kraftlint_model::{Excerpt, InterBroker};

pub(super) fn check(excerpt: &Excerpt) -> impl Iterator<Item = Finding> {
    let node = &excerpt.node;
    [same_listener(excerpt), other_port(excerpt), fixed_id(excerpt), voter_twice(node), sizes(node)]
        .into_iter()
        .flatten()
}

fn same_listener(excerpt: &Excerpt) -> Option<Finding> {
    let InterBroker::Named(setting, listener) = excerpt.node.inter_broker()? else { return None };
    let (controllers, names) = excerpt.node.controller_names()?;
    let name = names.iter().find(|name| name.as_str() == listener)?;
    if !is_for_brokers(excerpt) {
        return None;
    }

    let message = format!("{name} is both the controller listener and the inter-broker listener");
    let finding = Finding::at(Code::KL216, setting.place(), message)
        .label("the inter-broker listener")
        .related_value(name, "the controller listener")
        .help("Kafka fails to start unless these are two different listeners.")
        .advise(
            "Set the inter-broker listener to another listener on which the brokers can reach each other.",
        );
    Some(finding.keys([setting.key(), controllers.key()]))
}

/// Up to Kafka 3.9, a node that is only a controller may use its listener for both.
fn is_for_brokers(Excerpt { node, is_branch, .. }: &Excerpt) -> bool {
    match (node.roles(), node.broker_listeners()) {
        (Some(roles), _) => roles.broker,
        (None, Some(listeners)) => !listeners.is_empty(),
        (None, None) => !is_branch && !node.name.contains("controller"),
    }
}

fn other_port(Excerpt { node, may_forward, .. }: &Excerpt) -> Option<Finding> {
    let (setting, voters) = node.voters()?;
    let [listener] = *node.controller_listeners()? else { return None };
    let own = listener.port()?;

    let is_itself = |voter: &Voter<'_>| voter.id.zip(node.id()).is_none_or(|(listed, id)| listed == id);
    let candidates = Vec::from_iter(voters.iter().filter(is_itself));
    let has_unknown = voters.iter().count() < list::non_empty_elements(setting.value.slice()).count();
    if *may_forward
        || has_unknown
        || candidates.iter().any(|voter| voter.port().is_none_or(|port| port == own))
    {
        return None;
    }

    let port = candidates.first()?.address.port;
    let message = format!("{} has port {port}, but the controller listener is on port {own}", setting.key());
    let finding = Finding::at(Code::KL117, port, message)
        .label("no controller listens here")
        .related_value(listener.entry, "the controller listener")
        .help("Unless something forwards this port, the nodes cannot reach the controller.")
        .advise("Use the same port in both places.");
    Some(finding.keys([setting.key(), "listeners"]))
}

fn fixed_id(Excerpt { node, is_shared_by_hosts: is_shared, .. }: &Excerpt) -> Option<Finding> {
    let (setting, id) = node.id_setting().zip(node.id())?;
    let (quorum, voters) = node.voters()?;
    let is_voter = node.is_controller() || voters.get(id).is_some();
    if !is_shared || !is_voter || !quorum.value.as_str().contains(',') {
        return None;
    }

    let message = format!("node id {id} is used by every host that {node} is deployed to");
    let finding = Finding::at(Code::KL101, setting.place(), message)
        .label("the same on each host")
        .related_value(quorum.place(), "several voters")
        .help("Two nodes with the same id cannot both join the cluster.")
        .advise("Unless this file is for one host only, give each host its own id from the voter list.");
    Some(finding.key(setting.key()))
}

fn voter_twice(node: &Node) -> Option<Finding> {
    let (setting, voters) = node.voters()?;
    let mut seen = HashMap::default();
    let (first, second) =
        voters.iter().find_map(|voter| Some((seen.insert(voter.id?, voter.entry)?, voter)))?;

    let finding = Finding::at(
        Code::KL112,
        second.entry,
        format!("node id {} appears twice in the voter list", second.id?),
    )
    .label("the same id again")
    .related_value(first, "first listed here")
    .help("Only one of these controllers can be a voter.")
    .advise("List each controller once, with its own node id.");
    Some(finding.key(setting.key()))
}

fn sizes(node: &Node) -> Option<Finding> {
    let request = node.settings.get(MAX_REQUEST_SIZE)?;
    let sent: i64 = request.value.number()?;

    // A topic's limit overrides that of the broker.
    let limit = node.settings.get(MAX_MESSAGE_BYTES).or(node.settings.get(MESSAGE_MAX_BYTES))?;
    let accepted: i64 = limit.value.number().filter(|accepted| *accepted < sent)?;

    let message = format!("{MAX_REQUEST_SIZE}={sent} is larger than {}={accepted}", limit.key());
    let finding = Finding::at(Code::KL401, request.place(), message)
        .label("the higher limit")
        .related_value(limit.place(), "the lower limit")
        .help("A broker rejects messages that exceed its limit (RecordTooLargeException).")
        .advise(format!(
            "Use the same size for {MESSAGE_MAX_BYTES} on brokers, {MAX_MESSAGE_BYTES} on topics and \
             {MAX_REQUEST_SIZE} on producers."
        ));
    Some(finding.keys([MAX_REQUEST_SIZE, MESSAGE_MAX_BYTES]))
}
