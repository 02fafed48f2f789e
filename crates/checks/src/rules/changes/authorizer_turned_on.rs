//! KL964: users who could do everything need ACLs from now on.

use super::advice::{roll_out, tools_after};
use super::together::once;
use crate::base::advice::assignments::SettingAssignments;
use crate::base::changes::view::NodePair;
use crate::base::prelude::*;

const AUTHORIZER: &str = "authorizer.class.name";
const ALLOW_EVERYONE: &str = "allow.everyone.if.no.acl.found";

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    out.extend(once(cx.brokers_with_data(), |pair| judge(cx, pair)));
}

fn judge(cx: &OneChange<'_>, NodePair { old, new }: NodePair<'_>) -> Option<Finding> {
    let authorizer = new.settings.get(AUTHORIZER)?;
    if authorizer.value.as_str().trim().is_empty() || !lacks_authorizer(old) || !denies_by_default(new) {
        return None;
    }

    let message = "the cluster now has an authorizer, but no ACLs can exist yet";
    let finding = Finding::at(Code::KL964, authorizer.place(), message)
        .label("was not set")
        .help("After the restart, everyone except the super users is locked out.")
        .advise(grant_rights_first(cx, new))
        .key(AUTHORIZER);
    Some(finding)
}

fn lacks_authorizer(node: &Node) -> bool {
    let authorizer = node.lookup(AUTHORIZER);
    authorizer.is_unset() || authorizer.known() == Some("")
}

/// Does it certainly refuse a request for which there is no ACL?
fn denies_by_default(node: &Node) -> bool {
    match node.settings.get(ALLOW_EVERYONE) {
        Some(setting) => {
            setting.value.known_str().is_some_and(|value| !value.trim().eq_ignore_ascii_case("true"))
        }
        None => node.is_complete(),
    }
}

fn grant_rights_first(cx: &OneChange<'_>, new: &Node) -> Advice {
    let mut allow_everyone = SettingAssignments::of(new);
    allow_everyone.set(ALLOW_EVERYONE, "true");
    let grant =
        tools_after(cx, new).run_after("For each user,", AdminTask::GrantRights { user: "USER".to_owned() });

    Advice::Steps(vec![
        allow_everyone.advice_after("For every node with the authorizer,"),
        roll_out(),
        grant.then("Once a topic has an ACL, all other users lose access to it."),
        format!("Remove {ALLOW_EVERYONE}, and apply that in the same way.").into(),
    ])
}
