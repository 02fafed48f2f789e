//! KL870: `schema-registry:8081` where a program expects a URL.
//!
//! Sources: `RestService` of the Schema Registry client; kafka-ui, AKHQ and Kafdrop also give the
//! value to a URL parser.

use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::PropertiesParser;
use kraftlint_knowledge::neighbour::variables::relaxed_name;

/// How the names of such settings end, in lower case and without `.`, `-` and `_`.
const URLS: [&str; 6] = [
    "schemaregistryurl",
    "schemaregistryurls",
    "schemaregistryconnect",
    "schemaregistry",
    "ksqlconnecturl",
    "ksqldbserver",
];

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for neighbour in &cx.model.neighbours {
        let process = neighbour.process.and_then(|at| cx.model.process(at));
        // The other variables of an application are its own, and an env file may be for several programs.
        let is_read = |v: &&Variable| {
            neighbour.program.parser != PropertiesParser::Framework && !v.is_from_env_file
                || neighbour.program.key_for_variable(v.name.as_str()).is_some()
        };
        let variables = process.into_iter().flat_map(|s| &s.environment).filter(is_read);
        out.extend(variables.filter_map(|v| judge(&neighbour.title(), &v.name, v.value.as_ref()?)));

        if neighbour.program.parser == PropertiesParser::Java
            && neighbour.program.web_port.is_some()
            && let Some(listeners) = neighbour.non_blank_setting("listeners")
        {
            out.extend(finding(&neighbour.title(), &listeners.name, &listeners.value));
        }

        let in_files = neighbour.settings.iter().filter(|s| s.origin == SettingOrigin::File);
        out.extend(in_files.filter_map(|s| judge(&neighbour.title(), &s.name, &s.value)));
    }
    for client in cx.model.clients.iter().filter(|c| c.kind != ClientKind::Service) {
        out.extend(client.settings.iter().filter_map(|s| judge(&mention(&client.name), &s.name, &s.value)));
    }
}

fn judge(who: &str, name: &Text, value: &Text) -> Option<Finding> {
    let key = relaxed_name(name.as_str());
    // AKHQ names each registry: `schema-registry.url`, and kafka-ui each Connect: `kafkaconnect.0.address`.
    let is_connect = key.contains("kafkaconnect") && key.ends_with("address");
    if !is_connect && !ends_with_any(&key, &URLS) {
        return None;
    }
    finding(who, name, value)
}

fn finding(who: &str, name: &Text, value: &Text) -> Option<Finding> {
    let bare = list::non_empty_elements(value.slice()).find(|entry| {
        let port = address::parse_host_port(*entry).and_then(|at| at.port.known_str()?.parse::<u16>().ok());
        port.is_some() && !entry.as_str().contains(['/', HOLE])
    })?;
    Some(
        Finding::at(Code::KL870, bare, format!("{who} needs a URL in {name}, but http:// is missing"))
            .label("no scheme")
            .help(format!(
                "It cannot read this address, and either stops or runs without that application. Write \
                 http://{bare}, or https:// if it uses TLS."
            ))
            .replacing(bare, format!("http://{bare}"))
            .key(name.as_str()),
    )
}
