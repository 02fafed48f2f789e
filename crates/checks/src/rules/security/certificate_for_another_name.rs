//! KL730: an advertised host for which the certificate of the broker is not valid.
//!
//! Source: RFC 2818, which Java follows with `ssl.endpoint.identification.algorithm=https`, Kafka's default since 2.0.

use std::net::IpAddr;

use crate::base::prelude::*;

const CHECK: &str = "ssl.endpoint.identification.algorithm";

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let clients = cx.clients();
    let is_off = |settings: &KafkaSettings| {
        settings
            .iter()
            .any(|s| s.key().ends_with(CHECK) && !s.value.as_str().trim().eq_ignore_ascii_case("https"))
    };
    if clients.into_iter().any(|client| is_off(&client.settings)) {
        return;
    }

    for node in cx.members().filter(|node| node.is_broker() && !is_off(&node.settings)) {
        let Some(store) = node.settings.get("ssl.keystore.location") else { continue };
        let file = path::file_name(store.value.as_str().trim());
        let mut made = cx.model.scripts.iter().flat_map(|script| &script.certificates).filter(|c| {
            path::file_name(c.store.as_str()) == file && cx.members().any(|n| cx.concerns(c.store.file(), n))
        });
        // Several scripts may make one for each broker.
        let (certificate, option) = match (node.certificate.as_deref(), made.next(), made.next()) {
            (Some(own), ..) => (own, "-addext subjectAltName"),
            (None, Some(made), None) => (made, "-ext SAN"),
            _ => continue,
        };

        let found = node.advertised_listeners().into_iter().find_map(|advertised| {
            let protocol = node.protocol_of(advertised.listener.name)?;
            if !protocol.ends_with("SSL") {
                return None;
            }

            let host = advertised.listener.host()?;
            Some((advertised, host, certificate.names.verification_error(host)?))
        });
        let Some((advertised, host, says)) = found else { continue };

        let kind = if host.parse::<IpAddr>().is_ok() { "IP" } else { "DNS" };
        let advice = match certificate.signed_at {
            Some(_) => format!(
                "Write subjectAltName={kind}:{host} into a file, with all other names, and give it to `openssl x509` with -extfile."
            ),
            None => format!("Create a new certificate that includes this name: {option}={kind}:{host}"),
        };
        let message =
            format!("{} advertises {host}, but its certificate is not valid for that name", node.title());
        let finding = Finding::at(Code::KL730, advertised.listener.entry, message)
            .label("clients check this name")
            .help(format!("Clients reject the certificate: `{says}`. {advice}"))
            .key(advertised.setting.key())
            .node(node)
            .related_if(certificate.signed_at, "signs it without alternative names");
        out.push(certificate.names.compared_names().fold(finding, |f, name| match name.as_str() {
            own if own == host => {
                f.related_text(name, "an IP address must be a subject alternative name of type IP")
            }
            own => f.related_text(name, format!("the certificate is for {own}")),
        }));
    }
}
