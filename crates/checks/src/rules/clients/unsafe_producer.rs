//! KL805: producers that do not wait until all replicas have a record.

use crate::base::prelude::*;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    // With a single broker, there is nobody else to wait for.
    if cx.members().filter(|n| n.is_broker()).count() < 2 {
        return;
    }
    for client in cx.clients() {
        let acks = client.settings_as(ClientKind::Producer).filter_map(|settings| settings.get("acks"));
        for setting in acks {
            let Some(value @ ("0" | "1")) = setting.value.known_str().map(str::trim) else { continue };
            let waits = if value == "0" { "any broker" } else { "other brokers" };
            out.push(
                Finding::at(
                    Code::KL805,
                    setting.place(),
                    format!("{} does not wait for {waits}: acks={value}", mention(&client.name)),
                )
                .label("the default is all")
                .help(
                    "If the leader fails right after it acknowledges a record, the record is lost, \
                         although the producer treats it as sent. Remove the setting unless you can afford \
                         to lose records.",
                )
                .key(setting.key()),
            );
        }
    }
}
