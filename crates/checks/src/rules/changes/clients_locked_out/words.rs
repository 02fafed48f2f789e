//! What a finding says about each loss.

use super::loss::{ListenerLoss, LocatedLoss};
use crate::base::diagnostic::trace::{name_or_value, used_through};
use crate::base::prelude::*;

/// `client` is a program of the earlier files that it hits.
pub(super) fn finding(
    cx: &Context<'_>,
    listener: &str,
    lost: &LocatedLoss<'_>,
    client: Option<&str>,
) -> Finding {
    let LocatedLoss { loss, place, changed } = lost;
    let change = match loss {
        ListenerLoss::Listener => "is removed".to_owned(),
        ListenerLoss::Name(name) => format!("is renamed to {name}"),
        ListenerLoss::Host(host) => format!("now advertises {host}"),
        ListenerLoss::Port { was, is } => format!("moves from port {was} to {is}"),
        ListenerLoss::Protocol { was, is } => format!("changes from {was} to {is}"),
        ListenerLoss::Unpublished(port) => format!("loses its published port {port}"),
        ListenerLoss::Certificate => "now requires a certificate".to_owned(),
        ListenerLoss::Mechanism { name, .. } => format!("no longer accepts {name}"),
        ListenerLoss::User(user) => format!("no longer has the user {user}"),
        ListenerLoss::Password(user) => format!("changes the password of the user {user}"),
    };
    let advice = match loss {
        ListenerLoss::Listener => "Move the clients to another listener first.",
        ListenerLoss::Host(_) => {
            "Keep the address, and add a second listener for the clients on this machine."
        }
        ListenerLoss::Name(_) | ListenerLoss::Port { .. } | ListenerLoss::Protocol { .. } => {
            "Add a second listener with its own name and port, move the clients to it, and only then remove this one."
        }
        ListenerLoss::Unpublished(_) => "Publish the port as before, until no client uses this listener.",
        ListenerLoss::Certificate => "Give every client a certificate first.",
        ListenerLoss::Mechanism { .. } => "Keep it enabled until all clients use another mechanism.",
        ListenerLoss::User(_) => "Keep the user until no client needs it.",
        ListenerLoss::Password(_) => {
            "Add a second user with the same rights, move the clients to it, and only then remove this one."
        }
    };

    let (anybody, outcome) = match loss {
        ListenerLoss::Name(_) => (
            "clients during a rolling restart",
            "A broker only tells its clients about the brokers that have a listener with the same name.",
        ),
        ListenerLoss::Host(_) => (
            "clients on other machines",
            "For each client, the advertised address points to the client's own machine.",
        ),
        ListenerLoss::Unpublished(_) => (
            "clients outside of Docker",
            "The broker still advertises this address, so those clients cannot reach the partitions that it leads.",
        ),
        _ => (
            "any client with the old settings",
            "Until such a client gets new settings, it cannot connect to the brokers that have restarted.",
        ),
    };

    let who = client.map_or(anybody.to_owned(), |name| format!("the client {name}"));
    let finding =
        Finding::at(Code::KL972, *place, format!("the listener {listener} {change}, which locks out {who}"))
            .label(if matches!(loss, ListenerLoss::Listener) {
                format!("had {listener}")
            } else {
                "this listener".to_owned()
            })
            .help(outcome)
            .advise(advice)
            .key("listeners");
    match changed {
        Some(changed) => at_changed_line(cx, finding, *changed, label_of_change(loss)),
        None => finding,
    }
}

/// The label of the listener stays, so that baselines and comments there still apply.
fn at_changed_line(cx: &Context<'_>, mut finding: Finding, changed: Slice<'_>, label: String) -> Finding {
    let place = name_or_value(cx.sources, changed);
    // The comment that accepts the change goes above the marked line, so that must not be inside a JAAS file or a continued value.
    let starts_entry =
        place != changed.span() || cx.sources.line(changed.text().place()) == cx.sources.line(place);
    finding.to_change = starts_entry.then_some(place);
    finding = finding.related(place, label);
    for usage in changed.variable_references().filter(|usage| !place.contains(usage.span)) {
        finding = finding.related(usage.span, used_through(&usage.name));
    }
    finding
}

fn label_of_change(loss: &ListenerLoss<'_>) -> String {
    match loss {
        ListenerLoss::Mechanism { name, .. } => format!("had {name}"),
        ListenerLoss::User(user) => format!("had the user {user}"),
        ListenerLoss::Password(user) => format!("changes the password of {user}"),
        _ => "changed here".to_owned(),
    }
}
