//! Bitnami's list of users changes so that those who stay get other passwords.

use crate::base::changes::view::NodePair;
use crate::base::platform::bitnami_logins::{self, OF_CLIENTS};
use crate::base::prelude::*;
use crate::rules::changes::together::once;

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    out.extend(once(cx.brokers_with_data(), |pair| judge(cx, pair)));
}

fn judge(cx: &OneChange<'_>, NodePair { old, new }: NodePair<'_>) -> Option<Finding> {
    if !has_unseen_passwords(old) || !has_unseen_passwords(new) {
        return None;
    }

    let before = &cx.before.model;
    let (was, is) = (OF_CLIENTS.names(before, old), OF_CLIENTS.names(cx.model, new));
    if was.words.contains(&None) || is.words.contains(&None) {
        return None;
    }

    let are_generated =
        bitnami_logins::are_generated(before, old) && bitnami_logins::are_generated(cx.model, new);
    let draws_again = are_generated && was.words.len() != is.words.len();
    let mut users = Vec::new();
    for (position, user) in is.words.iter().enumerate() {
        if was.words.contains(user) && (draws_again || was.at(position) != *user) {
            users.extend(*user);
        }
    }
    if users.is_empty() {
        return None;
    }

    let (key, users) = (is.key, join_names(&users));
    let finding = if draws_again {
        let message =
            format!("{key} has a different number of users, so the chart replaces the password of {users}");
        Finding::new(Code::KL972, is.place, message).help(
            "PLAIN then only accepts the new password, and SCRAM only the old one. Copy the chart's Secret, give \
             its client-passwords one password for each user, by position, and name the copy in \
             sasl.existingSecret.",
        )
    } else {
        let message =
            format!("the position of {users} in {key} changes, but passwords are assigned by position");
        Finding::new(Code::KL972, is.place, message).help(
            "With PLAIN, a user that moves gets the password of another one. Keep the order and add new users at \
             the end, or give the Secret or variable with the passwords the same order.",
        )
    };
    Some(finding.label("paired with the passwords").severity(Severity::Warning).key(key))
}

/// Do clients log in with a list of passwords that is not in the files?
fn has_unseen_passwords(node: &Node) -> bool {
    if !bitnami_logins::are_used(node) || OF_CLIENTS.passwords(node).words != [None] {
        return false;
    }

    let inter_broker = node.inter_broker();
    let listeners = node.broker_listeners().unwrap_or_default();
    listeners.iter().any(|one| {
        let is_for_clients =
            listeners.len() == 1 || inter_broker.as_ref().is_none_or(|own| own.name() != one.name);
        is_for_clients && node.protocol_of(one.name).is_some_and(|protocol| protocol.starts_with("SASL_"))
    })
}
