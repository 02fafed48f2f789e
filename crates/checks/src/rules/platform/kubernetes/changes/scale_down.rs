//! KL969: a cluster of Strimzi loses brokers, or gets other controllers.
//!
//! Source: strimzi-kafka-operator `KafkaClusterCreator.java`, and "Limitations with static controller
//! quorums" in its documentation.

use super::differences::{ObjectChange, kubectl, report};
use super::pools::{self, ComparedPools, controllers};
use crate::base::prelude::*;
use crate::base::wording::command::explained;
use kraftlint_knowledge::strimzi::StrimziRelease;
use kraftlint_model::NodePool;

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    for pools in pools::of(cx).filter(|pools| pools.has_data) {
        // A pool whose controllers change has to stay as it is, so its brokers need no advice of their own.
        let others = pools.kept.iter().filter(|(old, new)| in_role("controller", old, new).is_none());
        let brokers = others.filter_map(|(old, new)| fewer_brokers(&pools, old, new));
        out.extend(
            other_controllers(&pools).into_iter().chain(brokers).map(|finding| finding.node(pools.node)),
        );
    }
}

/// Why a pool has another number of nodes with this role.
fn in_role<'m>(role: &str, old: &NodePool, new: &'m NodePool) -> Option<ObjectChange<'m>> {
    old.nodes_with(role).zip(new.nodes_with(role)).filter(|(was, is)| was != is)?;
    let (place, verb, label) = match (old.role(role), new.role(role)) {
        (None, Some(entry)) => (entry, "gets", "new".to_owned()),
        (Some(_), None) => (new.roles.first()?, "loses", format!("also had the role {role}")),
        _ => {
            let owner = format!(" of the node pool {}", new.name);
            return ObjectChange::of("replicas", &owner, old.replicas.as_ref()?, new.replicas.as_ref()?);
        }
    };
    Some(ObjectChange {
        key: "roles",
        place,
        text: format!("the node pool {} {verb} the role {role}", new.name),
        label,
    })
}

fn fewer_brokers(pools: &ComparedPools<'_>, old: &NodePool, new: &NodePool) -> Option<Finding> {
    let gone = old.nodes_with("broker")?.checked_sub(new.nodes_with("broker")?)?;
    let difference = in_role("broker", old, new)?;
    let cluster = pools.cluster;
    if cluster.drains_brokers && !cluster.skips_scale_down_check && difference.key == "replicas" {
        return None;
    }
    let (outcome, effect) = match cluster.skips_scale_down_check {
        true => (
            "Strimzi's check for partitions is switched off, so those on these brokers lose their replicas \
             there",
            Effect::DataAtRisk,
        ),
        false => (
            "Strimzi does not move partitions, and undoes the change while these brokers have any",
            Effect::Misbehaves,
        ),
    };
    let which = match difference.key {
        "replicas" => {
            " The brokers with the highest ids are removed, unless strimzi.io/remove-node-ids names others."
        }
        _ => "",
    };
    let look_up = format!(
        "To look up the ids, run `{} get pods`. The pods are called {}-{}-ID.{which}",
        kubectl(&cluster.object),
        cluster.name,
        new.name
    );
    let help = format!("{outcome}. Empty them first:");
    let mut steps = vec![
        explained(look_up).into(),
        pools.empty_brokers("these brokers"),
        Advice::Apply(pools.node.node_ref, ApplyStep::WithoutRestart),
    ];
    steps.extend(unregister(pools));

    let outcome = format!("{} loses {}", cluster.name, count(usize::try_from(gone).ok()?, "broker"));
    let finding = report(Code::KL969, &outcome, &[difference])?.effect(effect, None);
    Some(finding.help(help).advise(Advice::Steps(steps)))
}

/// From 0.43 on, Strimzi does that itself.
fn unregister(pools: &ComparedPools<'_>) -> Option<Advice> {
    let release = StrimziRelease::named(pools.cluster.operator_version.as_ref()?.as_str())?;
    if release.name >= "0.43" || pools.cluster.needs_zookeeper() {
        return None;
    }

    let run =
        pools.tools.run_after("For each removed broker,", AdminTask::Unregister { id: "ID".to_owned() });
    let why = "does not unregister it, and Kafka would refuse the next upgrade of metadata.version.";
    Some(run.then(format!("Strimzi {} {why}", release.name)))
}

/// A migration from ZooKeeper adds the first controllers, and KL968 reports a pool that is removed with
/// its data.
fn other_controllers(pools: &ComparedPools<'_>) -> Option<Finding> {
    let is_reported = pools.removed.iter().any(|pool| pool.role("controller").is_some() && pool.keeps_data());
    if pools.old_cluster.has_zookeeper || is_reported {
        return None;
    }
    let was = pools.old_controllers()?;
    let is = controllers(pools.kept.iter().map(|(_, new)| *new).chain(pools.added.iter().copied()))?;
    let staying = pools
        .kept
        .iter()
        .filter_map(|(old, new)| old.nodes_with("controller").min(new.nodes_with("controller")));
    let staying: u32 = staying.sum();
    let mut all: Vec<_> =
        pools.kept.iter().filter_map(|(old, new)| in_role("controller", old, new)).collect();
    all.extend(pools.added.iter().filter(|pool| pool.nodes_with("controller") != Some(0)).map(|pool| {
        ObjectChange {
            key: "roles",
            place: &pool.name,
            text: format!("the node pool {} is added", pool.name),
            label: "has controllers".to_owned(),
        }
    }));
    let (severity, risk) = match () {
        () if was == 0 => return None,
        () if is - staying > staying => (
            Severity::Error,
            "The new, empty controllers are a majority: they can elect a leader without the metadata, and \
             all topics are lost",
        ),
        () if was - staying >= staying => (
            Severity::Error,
            "The remaining controllers are not a majority of the old ones, so they may not elect a leader, \
             or lack the latest metadata",
        ),
        () => {
            (Severity::Warning, "While the pods restart, they disagree on who votes, and brokers may crash")
        }
    };
    let outcome = format!("Strimzi cannot change the controllers of {}", pools.cluster.name);
    let finding = report(Code::KL969, &outcome, &all)?.severity(severity).effect(Effect::DataAtRisk, None);
    Some(finding.help(format!(
        "Its quorum is static, but it does not stop the change. {risk}. Keep the controllers as they are, \
         and scale brokers in a pool of their own. For another quorum, create a new cluster and copy the \
         topics with MirrorMaker 2."
    )))
}
