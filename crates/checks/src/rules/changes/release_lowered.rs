//! KL960: a node goes back to an earlier minor release, which may not know the cluster's metadata.version.

use super::advice::tools_before;
use super::together::{NodeFinding, once_per_value};
use crate::base::changes::view::NodePair;
use crate::base::lookups::minor_release::MinorRelease;
use crate::base::prelude::*;
use crate::base::wording::downgrade;
use crate::rules::state::features::{fitting_version, place_of_release, restarts, too_old};

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    // A node without data of its own gets the features from the others.
    if cx.earlier().any(|old| cx.has_data(old)) {
        out.extend(once_per_value(cx.pairs(), |pair| lacks_feature(cx, pair).or_else(|| lowered(cx, pair))));
    }

    let added = cx.nodes.iter().filter(|node| node.before.is_none()).filter_map(|node| node.after);
    out.extend(added.filter_map(|new| Some(too_old(Code::KL960, cx.state()?, new)?.node(new))));
}

/// The cluster may have been upgraded by hand, so any restart can bring an older release back.
fn lacks_feature(cx: &OneChange<'_>, NodePair { old, new }: NodePair<'_>) -> Option<NodeFinding<String>> {
    let finding = too_old(Code::KL960, cx.state()?, new)?;
    restarts(cx, old, new).then(|| NodeFinding { was: new.describe_release(), finding })
}

fn lowered(cx: &OneChange<'_>, pair: NodePair<'_>) -> Option<NodeFinding<String>> {
    let NodePair { old, new } = pair;
    let release = MinorRelease::of(new)?;
    if release >= MinorRelease::of(old)? || !pair.is_kraft() || !cx.has_data(old) || !keeps_disk(cx, pair) {
        return None;
    }
    let pinned = downgrade::pinned_metadata_version(&cx.before.model, old).and_then(MinorRelease::parse);
    if pinned.is_some_and(|pinned| pinned <= release) {
        return None;
    }

    let MinorRelease { major, minor } = release;
    let describe = tools_before(cx, old).run(AdminTask::command("features", "describe"));
    let decide = format!(
        "Only downgrade if the finalized metadata.version is {major}.{minor} or lower. It can rarely be lowered."
    );

    let (was, is) = (old.describe_release(), new.describe_release());
    let message = format!("the release changes from Kafka {was} to the older {is}");
    let finding = Finding::new(Code::KL960, place_of_release(new), message)
        .label(format!("was {was}"))
        .help(downgrade::outcome(cx.model, new))
        .advise(Advice::Steps(vec![describe, decide.into()]))
        .key("metadata.version");
    let finding = match cx.state().and_then(|state| fitting_version(state, release)) {
        Some(version) => finding.severity(Severity::Info).related(version.span, "the older release has this"),
        None => finding,
    };
    Some(NodeFinding { was, finding })
}

/// The claims that an operator makes are not in the files, so it is enough that none is known to be lost.
fn keeps_disk(cx: &OneChange<'_>, pair: NodePair<'_>) -> bool {
    cx.kept_dir(pair).is_some() || (cx.model.keeps_data(pair.new) && cx.changed_dirs(pair).lost.is_empty())
}
