//! KL330: `ssl.client.auth` without effect. A listener with SASL_SSL only reads it under its own name.
//!
//! Source: `ChannelBuilders`.

use super::as_written;
use crate::base::lookups::ignored_setting_cost;
use crate::base::prelude::*;

const KEY: &str = "ssl.client.auth";

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    out.extend(unread(cx.node));
}

fn unread(node: &Node) -> Option<Finding> {
    let setting = node.settings.get(KEY)?;
    if setting.origin == SettingOrigin::Image
        || setting.value.as_str().trim() != "required"
        || !node.is_complete()
    {
        return None;
    }

    let (_, listeners) = node.listeners()?;
    let has_own = node.settings.iter().any(|s| s.key() != KEY && s.key().ends_with(KEY));
    if has_own || listeners.names().any(|name| matches!(node.protocol_of(name), None | Some("SSL"))) {
        return None;
    }

    let name = listeners.names().find(|name| node.protocol_of(name) == Some("SASL_SSL"))?;
    let message = format!(
        "{} has no effect on the {name} listener of {}: it applies to SSL listeners, but not to SASL_SSL \
         listeners",
        as_written(setting),
        node.title()
    );
    let help = format!(
        "Clients can currently authenticate without a certificate. To require one, give each client and \
         node that uses this listener a key store, then set listener.name.{}.{KEY} to required.",
        name.to_lowercase()
    );
    let finding = Finding::at(Code::KL330, setting.place(), message)
        .severity(ignored_setting_cost::severity(ignored_setting_cost::is_asked_for(setting)))
        .label("only applies to the SSL protocol")
        .help(help)
        .key(KEY);
    Some(finding)
}
