//! KL940: the cluster was upgraded, but its files were not. KL960 reports the nodes that a change starts.

use crate::base::context::state::OneState;
use crate::base::prelude::*;
use crate::rules::state::features::{place_of_release, restarts, too_old};

pub(crate) fn check(cx: &OneState<'_>, out: &mut Sink) {
    let mut by_release = Groups::default();
    for member in &cx.members {
        if member.old.is_some_and(|old| !restarts(cx, old, member.new)) {
            by_release.add(member.new.versions.bits(), member.new);
        }
    }
    out.extend(by_release.into_values().filter_map(|nodes| finding(cx, &nodes)));
}

fn finding(cx: &OneState<'_>, nodes: &[&Node]) -> Option<Finding> {
    let mut finding = too_old(Code::KL940, cx.state, nodes.first()?)?;
    for node in nodes {
        finding = finding.node(node).related(place_of_release(node), "here too");
    }
    Some(finding)
}
