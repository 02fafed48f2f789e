//! KL974: the change replaces containers that have the only copy of some data.

use crate::rules::changes::values::Number;
use crate::rules::changes::view::{Pair, has_partitions};
use crate::rules::engine::revision::Revision;
use crate::rules::platform::rolling::{is_erased_by_restart, restart_erases};
use crate::rules::platform::wording::keep_disk::terms_in_revision;
use crate::rules::prelude::*;

/// The nodes that get a new container.
struct Restarts<'m> {
    pairs: Vec<Pair<'m>>,
    is_full_stop: bool,
}

/// What no other node can give back.
struct Loss<'m> {
    pairs: Vec<Pair<'m>>,
    outcome: &'static str,
}

/// Can a restart erase data that is meant to last? Only then does this rule need to know the restarts.
pub fn has_data_at_stake(revision: &Revision) -> bool {
    revision.clusters.entries().any(|(_, cluster)| is_at_stake(revision, cluster))
}

/// A cluster without any volume for its data is made to be thrown away.
pub(crate) fn is_at_stake(Revision { model, health, .. }: &Revision, cluster: &Cluster) -> bool {
    let nodes = || cluster.nodes.iter().filter_map(|at| model.node(*at));
    let has_volume = |node: &Node| model.keeps_data(node) || health.has_any(node.at, &[Code::KL304]);
    nodes().any(|node| is_erased_by_restart(model, node)) && nodes().any(has_volume)
}

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    if !is_at_stake(cx.before, cx.old_cluster) {
        return;
    }

    let restarts = Restarts::of(cx);
    let Some(loss) = restarts.loss(cx) else { return };
    out.extend(finding(cx, &loss, restarts.is_full_stop));
}

/// Those of these nodes whose data is gone for good if they restart, all at once or one at a time.
pub(crate) fn erased<'m>(cx: &OneChange<'m>, mut pairs: Vec<Pair<'m>>, is_full_stop: bool) -> Vec<Pair<'m>> {
    pairs.retain(|pair| !cx.before.health.fails(&pair.old.name));
    Restarts { pairs, is_full_stop }.loss(cx).map(|loss| loss.pairs).unwrap_or_default()
}

impl<'m> Restarts<'m> {
    fn of(cx: &OneChange<'m>) -> Restarts<'m> {
        let must_restart = |new: &Node| cx.settings.restarts.contains(&new.name);
        let is_full_stop = !cx.transition().rolling(must_restart).refusals.is_empty();

        let running = cx.pairs().filter(|pair| !cx.before.health.fails(&pair.old.name));
        let pairs = running.filter(|pair| is_full_stop || must_restart(pair.new)).collect();
        Restarts { pairs, is_full_stop }
    }

    fn loss(&self, cx: &OneChange<'m>) -> Option<Loss<'m>> {
        lost_metadata(cx, self).or_else(|| lost_partitions(cx, self))
    }

    /// How many of the `erased` nodes are empty at the same time.
    fn at_once(&self, model: &Model, erased: &[Pair<'_>]) -> u32 {
        let all: u32 =
            erased.iter().map(|pair| model.copies(pair.old).unwrap_or(1)).fold(0, u32::saturating_add);
        if self.is_full_stop { all } else { all.min(1) }
    }
}

fn lost_metadata<'m>(cx: &OneChange<'m>, restarts: &Restarts<'m>) -> Option<Loss<'m>> {
    let before = &cx.before.model;
    let mut pairs = restarts.pairs.clone();
    pairs.retain(|pair| pair.old.is_controller() && restart_erases(before, pair.old, |dir| dir.has_metadata));

    let is_majority = restarts.at_once(before, &pairs) > voter_count(cx, pairs.first()?.old)? / 2;
    is_majority.then_some(Loss { pairs, outcome: "The quorum starts empty, and all topics are lost." })
}

fn voter_count(cx: &OneChange<'_>, controller: &Node) -> Option<u32> {
    if let Some(ids) = controller.voter_ids() {
        return u32::try_from(ids.len()).ok();
    }
    if !cx.old_cluster.complete {
        return None;
    }

    let mut controllers = cx.earlier().filter(|old| old.is_controller());
    controllers.try_fold(0, |sum, old| cx.before.model.copies(old)?.checked_add(sum))
}

fn lost_partitions<'m>(cx: &OneChange<'m>, restarts: &Restarts<'m>) -> Option<Loss<'m>> {
    let before = &cx.before.model;
    let mut pairs = restarts.pairs.clone();
    pairs.retain(|pair| {
        has_partitions(pair.old) && restart_erases(before, pair.old, |dir| dir.has_partitions)
    });

    let first = pairs.first()?.old;
    let brokers = cx.earlier().filter(|old| has_partitions(old)).count();
    if restarts.is_full_stop && pairs.len() == brokers {
        return Some(Loss { pairs, outcome: "The brokers start empty, and their messages are lost." });
    }

    let outcome = match Number::of(first, "default.replication.factor")?.value {
        1 => "Partitions with one replica, the default here, lose their messages.",
        factor if factor <= i64::from(restarts.at_once(before, &pairs)) => {
            "Partitions that have no replica on another broker lose their messages."
        }
        _ => return None,
    };
    Some(Loss { pairs, outcome })
}

fn finding(cx: &OneChange<'_>, loss: &Loss<'_>, is_full_stop: bool) -> Option<Finding> {
    let Pair { old, new } = *loss.pairs.first()?;
    let names = join_names(&Vec::from_iter(loss.pairs.iter().map(|pair| pair.new.name.as_str())));
    let message = match is_full_stop {
        true => format!("this change needs a stop of all nodes, but no lasting disk has the data of {names}"),
        false => format!("this change restarts {names}, whose data is not on a lasting disk"),
    };

    let terms = terms_in_revision(&cx.before.model, old);
    let volume = match is_erased_by_restart(cx.model, new) {
        true => format!("Put the data on {} (`kraftlint explain KL304` shows how).", terms.volume),
        false => "Nothing copies the old data to the new place.".to_owned(),
    };

    let mut finding = Finding::new(Code::KL974, new.anchor, message)
        .label("starts empty")
        .help(loss.outcome)
        .advise(volume)
        .advise(terms.precaution)
        .advise("Once the data is safe, or if you do not need it, accept this with --add-ignore.")
        .key("log.dirs");
    for pair in &loss.pairs {
        finding.add_node(pair.new.at);
    }
    Some(finding)
}
