//! Health checks that ask a listener with login or encryption, but bring neither.

use super::checked::CheckedNode;
use crate::base::lookups::health_target::{asked, tool};
use crate::base::prelude::*;
use kraftlint_model::network::client_connections::on_port;

pub(super) fn missing(checked: &CheckedNode<'_>, command: &Command) -> Option<Finding> {
    let (node, tool) = (checked.node, tool(command)?);
    let has_config =
        command.words.iter().any(|w| w.text.as_str().contains("config") || w.text.slice().has_hole());
    if has_config || tool == "kafka-console-producer" {
        return None;
    }

    let asked = asked(command)?;
    let [asked] = asked.as_slice() else { return None };
    let (setting, _) = node.listeners()?;
    let listener = on_port(node, asked.port).answer()?.listener;
    let protocol = node.protocol_of(listener.name).filter(|p| *p != "PLAINTEXT")?;

    let what = if protocol.starts_with("SASL") { "credentials" } else { "encryption" };
    let message = format!(
        "{checked} connects to the {} listener without {what}, but that listener uses {protocol}",
        listener.name
    );
    let finding = Finding::at(Code::KL609, asked.place, message)
        .label(format!("needs {what}"))
        .related_value(setting.place(), "the configured listeners")
        .help(checked.consequence())
        .advise(format!(
            "Pass `--command-config client.properties` to the tool, with security.protocol={protocol} and \
             the other client settings in that file. Or connect to a PLAINTEXT listener."
        ));
    Some(finding)
}
