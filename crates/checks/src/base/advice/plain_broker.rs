//! The advice to make a plain broker of a copied host. That needs no change to the quorum.

use super::assignments::SettingAssignments;
use crate::base::lookups::extra_controller::is_extra;
use crate::base::lookups::outliers::reference;
use crate::base::lookups::outliers::saved::id_on_disk;
use crate::base::lookups::voter_lists::{free_id, listed, lists_id_twice};
use crate::base::platform::one_node::stands_alone;
use crate::base::prelude::*;

/// `None` unless `node` is a broker and a controller, and its `peers` are all the voters.
pub(crate) fn advise(cx: &Context<'_>, node: &Node, peers: &[&Node]) -> Option<Advice> {
    if !node.is_broker()
        || !stands_alone(cx.model, node)
        || lists_id_twice(node)
        || !is_extra(cx.model, node, with_right_list(cx, peers).unwrap_or(node), peers.iter().copied())
    {
        return None;
    }

    let others = Vec::from_iter(peers.iter().copied().filter(|other| *other != node));
    let values = new_values(node, &others)?;
    let lead = format!(
        "{node} is set up as a controller, but its address is not in the voter list. To make it a broker-only node,"
    );

    // An edit of a shared line would take the role from the voters, too.
    let advice = if values.iter().any(|(setting, _)| is_shared(cx, setting, &others)) {
        let lines =
            Vec::from_iter(values.iter().map(|(setting, value)| format!("`{}={value}`", setting.key())));
        format!("{lead} give it {}, without changing the lines that other nodes use too.", join_names(&lines))
            .into()
    } else {
        let mut lines = SettingAssignments::of(node);
        values.into_iter().for_each(|(setting, value)| lines.set(setting.key(), value));
        lines.advice_after(lead)
    };
    Some(match node.voters() {
        Some(_) => advice,
        None => advice.then("Format it with --no-initial-controllers instead of --initial-controllers."),
    })
}

/// The node whose voters KL116 tells the others to copy, if the lists differ. Going by another list would give the opposite advice.
fn with_right_list<'n>(cx: &Context<'_>, nodes: &[&'n Node]) -> Option<&'n Node> {
    let lists = listed(nodes.iter().copied());
    let whole = Vec::from_iter(lists.iter().filter(|list| !list.voters.may_have_more));
    reference::choose(cx, &whole).map(|list| list.node)
}

/// The settings that must change: its roles, an id that is taken, and the lists with its controller listener.
fn new_values<'n>(node: &'n Node, others: &[&Node]) -> Option<Vec<(&'n Setting, String)>> {
    let mut values = vec![(node.settings.get("process.roles")?, "broker".to_owned())];
    let wanted = id_on_disk(node).or(node.id())?;
    let mut id = free_id(others.iter().copied(), wanted)?;
    // Kafka refuses a broker that is in its own list, which may be longer than those of the others.
    if node.voter_ids().is_some_and(|listed| listed.contains(&id)) {
        id = free_id(others.iter().copied().chain([node]), wanted)?;
    }
    for key in ["node.id", "broker.id"] {
        values.extend(node.settings.get(key).map(|setting| (setting, id.to_string())));
    }

    let of_controller = node.controller_listeners()?;
    for (setting, listeners) in node.listeners().into_iter().chain(node.advertised()) {
        let kept = listeners.iter().filter(|one| of_controller.iter().all(|other| other.name != one.name));
        values.push((setting, Vec::from_iter(kept.map(|one| one.entry.as_str())).join(",")));
    }
    values.retain(|(setting, value)| setting.value.as_str().trim() != value);
    Some(values)
}

fn is_shared(cx: &Context<'_>, setting: &Setting, others: &[&Node]) -> bool {
    let place = |setting: &Setting| cx.sources.origin(setting.place().span());
    let mut theirs = others.iter().filter_map(|other| other.settings.get(setting.key()));
    theirs.any(|other| place(other) == place(setting))
}
