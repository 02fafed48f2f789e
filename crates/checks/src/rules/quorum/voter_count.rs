//! KL121, KL141: an even number of voters, or a single one for several brokers.

use crate::base::lookups::outliers::reference;
use crate::base::lookups::voter_lists::NodeWithVoters;
use crate::base::prelude::*;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let Some(list) = usual_list(cx) else { return };
    if list.voters.may_have_more || list.voters.invalid_entries().next().is_some() {
        return;
    }
    let Some(ids) = list.voters.iter().map(|v| v.id).collect::<Option<HashSet<i32>>>() else { return };
    let finding = match ids.len() {
        1 => single(cx, list),
        n if n % 2 == 0 => Some(even(list, n, spans_machines(cx) || cx.is_production(cx.cluster))),
        _ => None,
    };
    out.extend(finding.map(|f| f.node(list.node).key(list.setting.key())));
}

/// The first one with the number of voters that was meant, if possible that of a controller.
fn usual_list<'c, 'm>(cx: &'c OneCluster<'m>) -> Option<&'c NodeWithVoters<'m>> {
    let mut lists = Vec::from_iter(cx.listed());
    if let Some(meant) = reference::choose(cx, &lists) {
        lists.retain(|list| list.voters.len() == meant.voters.len());
    }
    lists.into_iter().min_by_key(|list| !list.node.is_controller())
}

fn even(list: &NodeWithVoters<'_>, count: usize, matters: bool) -> Finding {
    let finding = Finding::at(
        Code::KL121,
        list.setting.place(),
        match count {
            2 => "the quorum has two voters and needs both of them".to_owned(),
            _ => format!("the quorum has {count} voters, which is an even number"),
        },
    );
    if count == 2 {
        finding
            .label("if either fails, the cluster stops")
            // On one machine, they usually fail together.
            .severity(if matters { Severity::Warning } else { Severity::Info })
            .effect(Effect::Misbehaves, None)
            .help(
                "Two controllers are less reliable than one, because a majority needs both. Use three, or \
                 a single one for development.",
            )
    } else {
        finding
            .label(format!("tolerates no more failures than {}", count - 1))
            .help("The extra voter adds load, but no fault tolerance. Use three or five controllers.")
    }
}

/// Are two controllers certainly on different machines? The containers of one project are usually on the same one.
fn spans_machines(cx: &OneCluster<'_>) -> bool {
    let mut controllers = cx.members().filter(|n| n.is_controller());
    let deployment = |n: &Node| n.process.map(|at| at.deployment);
    controllers.next().is_some_and(|first| {
        let is_apart = |n: &Node| deployment(n).is_none() || deployment(n) != deployment(first);
        controllers.any(|n| is_apart(n) && !cx.model.may_share_host(first, n))
    })
}

fn single(cx: &OneCluster<'_>, list: &NodeWithVoters<'_>) -> Option<Finding> {
    let brokers = cx.members().filter(|n| n.is_broker()).count();
    if brokers < 2 || !(cx.cluster.is_complete || cx.cluster.is_declared) {
        return None;
    }
    let production = cx.is_production(cx.cluster);
    let message = format!("{brokers} brokers depend on a single controller");
    let finding = Finding::at(Code::KL141, list.setting.place(), message)
        .label("the only voter")
        .severity(if production { Severity::Warning } else { Severity::Info })
        .help(
            "This controller has the only copy of the metadata, and no partition gets a new leader while it \
             is down. Use three controllers in production.",
        );
    Some(finding)
}
