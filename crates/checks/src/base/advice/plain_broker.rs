//! The advice to make a plain broker of a copied host. That needs no change to the quorum.

use super::assignments::Assignments;
use crate::base::lookups::extra_controller::is_extra;
use crate::base::lookups::outliers::saved::id_on_disk;
use crate::base::lookups::voter_lists::{free_id, lists_id_twice};
use crate::base::prelude::*;

/// `None` unless `node` is a broker and a controller, and its `peers` are all the voters.
pub(crate) fn advise(cx: &Context<'_>, node: &Node, peers: &[&Node]) -> Option<Advice> {
    let has_own_settings = cx.model.siblings(node).len() == 1 && node.member.is_none();
    if !node.is_broker()
        || !has_own_settings
        || lists_id_twice(node)
        || !is_extra(cx.model, node, peers.iter().copied())
    {
        return None;
    }

    let others = peers.iter().copied().filter(|other| *other != node);
    let mut values = Assignments::one(node, "process.roles", "broker");
    let id = free_id(others, id_on_disk(node).or(node.id())?)?;
    for key in ["node.id", "broker.id"].into_iter().filter(|key| node.settings.get(key).is_some()) {
        values.set(key, id.to_string());
    }

    let of_controller = node.controller_listeners()?;
    for (setting, listeners) in node.listeners().into_iter().chain(node.advertised()) {
        let kept = listeners.iter().filter(|one| of_controller.iter().all(|other| other.name != one.name));
        values.set(setting.key(), Vec::from_iter(kept.map(|one| one.entry.as_str())).join(","));
    }

    let advice = values.advice_after(format!("The voters do not include {node}. To make it a plain broker,"));
    Some(match node.voters() {
        Some(_) => advice,
        None => advice.then("Format it with --no-initial-controllers in place of --initial-controllers."),
    })
}
