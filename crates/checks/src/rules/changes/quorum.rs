//! Whether a quorum is static or dynamic, and how it gets from one to the other.

use super::advice::{tools_after, tools_before};
use crate::base::finding::task::Shell;
use crate::base::lookups::dynamic_quorum::{IF_NOT_A_VOTER, SERVERS, VOTERS, image_needs_voters};
use crate::base::prelude::*;

pub(super) const NEEDS_OWN_COMMAND: &str = "A dynamic quorum needs your own command in place of the image's \
    entrypoint, which stops without a voter list (`kraftlint explain KL126`).";

/// Would all of the later controllers start without their voter list?
pub(super) fn can_be_dynamic(cx: &OneChange<'_>) -> bool {
    !cx.later().any(|new| new.is_controller() && image_needs_voters(new))
}

/// The voter list of a node, unless it is empty.
pub(super) fn static_voters(node: &Node) -> Option<&Setting> {
    let (setting, voters) = node.voters()?;
    if voters.is_empty() { None } else { Some(setting) }
}

/// The steps that make a static quorum dynamic. `old` and `new` are nodes of the two revisions.
pub(super) fn make_dynamic(cx: &OneChange<'_>, old: &Node, new: &Node) -> Vec<Advice> {
    let mut steps = Vec::new();
    if needs_upgrade(old) {
        steps.push("Upgrade to Kafka 4.1 or later, with the voters as they were.".into());
    }

    if image_needs_voters(old) {
        steps.push("Let the controllers start as in the new files, but still with their voter list.".into());
    }

    let upgrade = Task::command("features", "upgrade --feature kraft.version=1");
    let upgrade = tools_for_dynamic(cx, old).run_after("While the old voter list is in use,", upgrade);
    steps.push(upgrade.then("It needs a metadata.version of 3.9 or later, and cannot be undone."));

    let mut switch = Advice::from(format!("In the old files, only replace {VOTERS} with {SERVERS}."));
    if !old.formats.is_empty() || !new.formats.is_empty() || !cx.old_cluster.formats.is_empty() {
        switch = switch.then("The format command of a controller then needs --no-initial-controllers.");
    }
    steps.push(switch.then(Advice::Apply(new.at, Apply::Rolling)));
    steps
}

/// The tools for these steps, and for those that follow them.
pub(super) fn tools_for_dynamic(cx: &OneChange<'_>, old: &Node) -> Tools {
    let mut tools = tools_before(cx, old);
    // On a host, the new release may be in another folder.
    if needs_upgrade(old) && tools.shell == Shell::Host {
        tools.folder.clear();
    }
    tools
}

/// The step after a longer voter list, which a quorum ignores if finalizing an upgrade has made it dynamic.
pub(super) fn check_voters(cx: &OneChange<'_>, new: &Node) -> Option<Advice> {
    if new.versions.within(VersionSet::before((4, 1, 0))) {
        return None;
    }

    let tools = tools_after(cx, new);
    let describe = tools.run(Task::command("metadata-quorum", "describe --status"));
    Some(describe.then(tools.run_after(IF_NOT_A_VOTER, Task::AddController)))
}

fn needs_upgrade(old: &Node) -> bool {
    !old.versions.within(VersionSet::since((4, 1, 0)))
}
