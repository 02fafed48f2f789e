//! The settings that turn on authorization, and that give a user all rights.

use super::assignments::SettingAssignments;
use crate::base::prelude::*;

const SUPER_USERS: &str = "super.users";

/// Gives every node Kafka's own authorizer.
pub(crate) fn standard_authorizer(node: &Node) -> Advice {
    const CLASS: &str = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    let mut new = SettingAssignments::one(node, "authorizer.class.name", CLASS);
    if node.settings.get(SUPER_USERS).is_none() {
        new.sketch(SUPER_USERS, "User:<user of the nodes>");
    }
    new.advice_after("On every node,")
}

/// Adds `principal` to the super users of `node`. `lead` says who else needs that: `On every node,`.
pub(crate) fn add_super_user(node: &Node, principal: &str, lead: &str) -> Advice {
    let Some(old) = node.settings.get(SUPER_USERS) else {
        return SettingAssignments::one(node, SUPER_USERS, principal).advice_after(lead);
    };
    // A whole line would take away the users that only other nodes list.
    format!("{lead} add ;{principal} to {}.", old.name).into()
}
