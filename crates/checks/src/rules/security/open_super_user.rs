//! KL720: a broker with users and ACLs, where everybody without a login is a super user.
//!
//! Source: `DefaultKafkaPrincipalBuilder`: without a login, the user is ANONYMOUS.

use super::exposed_listener::is_reachable;
use super::node_not_authorized::guard;
use crate::base::prelude::*;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let Some(guard) = guard(node).filter(|guard| guard.lets_in("ANONYMOUS") && node.is_broker()) else {
        return;
    };
    let (Some(users), Some(listeners)) = (guard.users, node.broker_listeners()) else { return };
    let protocol = |name: &str| node.protocol_of(name).unwrap_or_default();

    // Without any login, there are no users to tell apart.
    let has_logins = listeners.iter().any(|l| protocol(l.name).starts_with("SASL_"));
    if !has_logins {
        return;
    }

    let open = listeners.iter().find(|l| protocol(l.name) == "PLAINTEXT" && is_reachable(cx, l));
    let Some(open) = open else { return };
    let message = format!(
        "anyone who connects to the listener {} of {} has full access, regardless of ACLs",
        open.name,
        node.title()
    );
    let finding = Finding::at(Code::KL720, users.place(), message)
        .label("User:ANONYMOUS is a super user")
        .related_value(open.entry, "has no authentication, so the user is ANONYMOUS")
        .help(
            "If the nodes need this listener themselves, block all other access to it, or enable \
             authentication on it. Then remove User:ANONYMOUS from super.users.",
        )
        .keys([users.key(), "listeners"]);
    out.push(finding);
}
