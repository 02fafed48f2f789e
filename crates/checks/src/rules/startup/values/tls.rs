//! KL505 for settings of TLS that Kafka only reads when it opens a listener, or connects.
//!
//! Source: `DefaultSslEngineFactory`, `SslPrincipalMapper`, `sun.security.x509.HostnameChecker`, and real nodes of 3.9.2 and 4.1.2.

use crate::base::lookups::channels::{Channel, known};
use crate::base::prelude::*;

const IDENTIFICATION: &str = "ssl.endpoint.identification.algorithm";
const RULES: &str = "ssl.principal.mapping.rules";
const PROTOCOLS: [&str; 6] = ["SSLv2Hello", "SSLv3", "TLSv1", "TLSv1.1", "TLSv1.2", "TLSv1.3"];
/// What people write for the types PKCS12 and PEM.
const NO_TYPES: [&str; 9] = ["P12", "PFX", "PKCS", "PKCS#12", "PKCS-12", "CRT", "CER", "KEY", "X509"];

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    if !(node.is_broker() || node.is_controller()) {
        return;
    }

    let mut found: Sink = Vec::new();
    for channel in Channel::of(node).iter().filter(|c| matches!(&*c.protocol, "SSL" | "SASL_SSL")) {
        if channel.setting("ssl.engine.factory.class").is_some() {
            continue;
        }
        let faults =
            ["ssl.enabled.protocols", "ssl.cipher.suites", "ssl.keystore.type", "ssl.truststore.type", RULES];
        for setting in faults.iter().filter_map(|key| channel.setting(key)) {
            let is_read = channel.opened && (channel.protocol == "SSL" || !setting.key().ends_with(RULES));
            if !is_read {
                continue;
            }

            let Some(fault) = fault(setting) else { continue };
            let finding = invalid(setting, fault.place)
                .related_value(channel.place, "used by this listener")
                .help(fault.help);
            // Kafka only tests a handshake on the listener between the brokers.
            found.extend(if fault.in_handshake && !channel.is_between_brokers() {
                Some(finding.node(node).severity(Severity::Warning).effect(Effect::Misbehaves, None))
            } else {
                refusal(node, VersionSet::all(), RefusedBy::Broker, finding)
            });
        }

        // The side that connects checks the name of the other.
        let connects = node.is_broker() && (channel.to_controllers || channel.is_between_brokers());
        if let Some(setting) = channel
            .setting(IDENTIFICATION)
            .filter(|s| connects && known(node, s).is_some_and(is_no_algorithm))
        {
            let effect = channel.failure();
            found.push(
                identification(setting)
                    .related_value(channel.place, "connects here")
                    .node(node)
                    .effect(effect, None),
            );
        }
    }

    // Several listeners may share a setting.
    found.order_by_key(|d| d.primary.span);
    found.dedup_by_key(|d| d.primary.span);
    out.extend(found);
}

/// The same for clients, which always connect.
pub(crate) fn of_clients(cx: &OneCluster<'_>, out: &mut Sink) {
    for i in &cx.cluster.clients {
        let Some(client) = cx.model.clients.get(*i) else { continue };
        for settings in client.all_settings() {
            let uses_tls = settings
                .get("security.protocol")
                .is_some_and(|s| s.value.as_str().to_uppercase().contains("SSL"));
            let Some(setting) = settings.get(IDENTIFICATION) else { continue };
            if !uses_tls || !setting.value.known_str().is_some_and(is_no_algorithm) {
                continue;
            }

            // Only Java clients are affected: in librdkafka, `none` is right.
            let java_keys =
                ["ssl.truststore.location", "sasl.jaas.config", "key.serializer", "key.deserializer"];
            if java_keys.iter().any(|key| settings.get(key).is_some()) {
                out.push(of_client(*i, client, setting));
            }
        }
    }
}

fn of_client(index: usize, client: &Client, setting: &Setting) -> Finding {
    let mut finding = identification(setting).effect(Effect::Misbehaves, None);
    finding.client = Some(index);
    finding.assessment.quiet |= client.is_left_to_fill_in(setting.key());
    finding
}

fn is_no_algorithm(value: &str) -> bool {
    let value = value.trim();
    // KL014 finds quotes.
    !value.is_empty()
        && !value.contains(['"', '\'', '$'])
        && !["https", "ldaps"].iter().any(|a| a.eq_ignore_ascii_case(value))
}

fn identification(setting: &Setting) -> Finding {
    invalid(setting, setting.place()).severity(Severity::Error).help(format!(
        "Every connection with TLS fails: Unknown identification algorithm. Use https, or accept any host \
         name with an empty value: `{}=`.",
        setting.key()
    ))
}

fn invalid(setting: &Setting, place: Slice<'_>) -> Finding {
    let message = format!("the value `{place}` of {} is not one that Kafka knows", setting.key());
    Finding::at(Code::KL505, place, message).label("invalid value").key(setting.key())
}

/// A part of a value that Kafka or Java does not accept.
struct Fault<'s> {
    place: Slice<'s>,
    help: &'static str,
    /// Nobody notices before somebody connects.
    in_handshake: bool,
}

fn fault(setting: &Setting) -> Option<Fault<'_>> {
    let value = setting.value.slice().trim();
    value.known_str().filter(|v| !v.contains("${"))?;
    let key = setting.key();
    let element = |is_wrong: fn(&str) -> bool| list::non_empty_elements(value).find(|e| is_wrong(e.as_str()));
    let (place, help, in_handshake) = if key.ends_with(RULES) {
        let help = "Kafka refuses to start. Each rule is DEFAULT or RULE:pattern/replacement/, with a slash at the end, as in \
                    RULE:^CN=(.*?),.*$/$1/.";
        (value.range(wrong_rule(value.as_str())?), help, false)
    } else if key.ends_with("ssl.enabled.protocols") {
        let help = "Every connection fails. Java only knows TLSv1.2 and TLSv1.3, and older ones that are switched off.";
        (element(|e| !PROTOCOLS.contains(&e))?, help, true)
    } else if key.ends_with("ssl.cipher.suites") {
        let help = "Every connection fails. This is an OpenSSL name; in Java, the names begin with TLS_, as in \
             TLS_AES_256_GCM_SHA384.";
        (element(|e| !e.starts_with("TLS_") && !e.starts_with("SSL_"))?, help, true)
    } else if NO_TYPES.iter().any(|name| name.eq_ignore_ascii_case(value.as_str())) {
        let help = "Kafka refuses to start. Write PKCS12 for a file that ends in .p12 or .pfx, and PEM for certificates and keys in text form.";
        (value, help, false)
    } else {
        return None;
    };
    Some(Fault { place, help, in_handshake })
}

/// `SslPrincipalMapper`: `DEFAULT`, or `RULE:pattern/replacement/` with an optional L or U. Patterns may contain commas.
fn wrong_rule(value: &str) -> Option<std::ops::Range<usize>> {
    let mut at = 0;
    while let Some(rest) = value.get(at..).filter(|rest| !rest.is_empty()) {
        let start = at + rest.len() - rest.trim_start_matches([' ', ',']).len();
        let rule = value.get(start..)?;
        let end = if let Some(pattern) = rule.strip_prefix("RULE:") {
            let mut slashes = slashes(pattern);
            slashes.next();
            slashes.next().map(|second| start + "RULE:".len() + second)
        } else {
            (rule.is_empty() || rule.starts_with("DEFAULT")).then_some(start)
        };
        let comma =
            |from: usize| value.get(from..).and_then(|r| r.find(',')).map_or(value.len(), |i| from + i);
        let Some(end) = end else { return Some(start..comma(start)) };
        at = comma(end);
    }
    None
}

/// Where the slashes are that no backslash escapes.
fn slashes(text: &str) -> impl Iterator<Item = usize> {
    let mut escaped = false;
    text.char_indices().filter_map(move |(i, c)| {
        let counts = c == '/' && !escaped;
        escaped = c == '\\' && !escaped;
        counts.then_some(i)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_mapping_rules() {
        for good in [
            "DEFAULT",
            "RULE:^CN=(.*?),OU=ServiceUsers.*$/$1/,DEFAULT",
            "RULE:^CN=(.*?),OU=(.*?),O=(.*?)$/$1@$2/L, RULE:^.*[Cc][Nn]=([a-zA-Z0-9.]*).*$/$1/U",
            "RULE:^CN=a\\/b$/x/",
            "",
        ] {
            assert_eq!(wrong_rule(good), None, "{good}");
        }
        for (bad, part) in [
            ("^CN=(.*?),.*$", "^CN=(.*?)"),
            ("RULE:^CN=(.*?),.*$/$1", "RULE:^CN=(.*?)"),
            ("DEFAULT,CN", "CN"),
        ] {
            assert_eq!(wrong_rule(bad).and_then(|r| bad.get(r)), Some(part));
        }
    }
}
