//! KL810 for Logstash: a plugin for Kafka that logs in with Kerberos, often by default, and has no name for the service.
//!
//! Source: `set_sasl_config` in logstash-plugins/logstash-integration-kafka.

use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::LOGSTASH;
use kraftlint_model::NeighbourConnection;

const NAME: &str = "sasl_kerberos_service_name";

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for logstash in cx.model.neighbours.iter().filter(|n| n.program.name == LOGSTASH) {
        out.extend(logstash.connections().find_map(|plugin| judge(logstash, &plugin)));
    }
}

fn judge(logstash: &Neighbour, plugin: &NeighbourConnection<'_>) -> Option<Finding> {
    let get = |key: &str| logstash.non_blank_setting(&format!("{}{key}", plugin.key_prefix));
    let protocol =
        get("security.protocol").filter(|protocol| protocol.value.as_str().starts_with("SASL_"))?;
    let mechanism = get("sasl.mechanism");
    if mechanism.is_some_and(|own| own.value.as_str() != "GSSAPI")
        || get("sasl.kerberos.service.name").is_some()
    {
        return None;
    }
    // KL808 reports a login for another mechanism.
    if get("sasl.jaas.config")
        .is_some_and(|login| contains_any(login.value.as_str(), &["PlainLoginModule", "ScramLoginModule"]))
    {
        return None;
    }
    let (place, label, other) = match mechanism {
        Some(mechanism) => (mechanism.place(), "Kerberos", ""),
        None => (
            protocol.place(),
            "the default mechanism is Kerberos",
            ", or set sasl_mechanism to authenticate with a password",
        ),
    };
    let message = format!("{} authenticates with Kerberos, but {NAME} is not set", logstash.title());
    let finding = Finding::at(Code::KL810, place, message).label(label).help(format!(
        "The pipeline does not start, even if the JAAS file has a serviceName. Set {NAME}, usually to \
         \"kafka\"{other}."
    ));
    Some(finding.severity(Severity::Warning).key(NAME))
}
