//! Recognises the authorizer that Kafka has for KRaft mode.

use crate::base::prelude::*;

/// The authorizer, if it is the one that Kafka has for KRaft mode.
pub(super) fn standard_authorizer(node: &Node) -> Option<&Setting> {
    let setting = node.settings.get("authorizer.class.name")?;
    let class = setting.value.known_str()?.trim();
    (class == "org.apache.kafka.metadata.authorizer.StandardAuthorizer").then_some(setting)
}
