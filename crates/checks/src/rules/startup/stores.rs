//! KL703: the key and trust store settings of a listener with TLS. The stores themselves are not read.
//!
//! Source: `DefaultSslEngineFactory.createKeystore`, `createTruststore`, `SslFactory.configure`, and real nodes of 3.0.2, 3.3.2,
//! 3.6.2, 3.9.2, 4.0.0 and 4.3.1.

use crate::base::lookups::channels::{Channel, known};
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::trust_store;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    if !node.is_kraft() {
        return;
    }
    let mut found: Sink = Vec::new();
    for channel in Channel::of(node) {
        // A custom engine has its own settings.
        let is_own = || channel.setting("ssl.engine.factory.class").is_some();
        if matches!(&*channel.protocol, "SSL" | "SASL_SSL") && !is_own() {
            look(&channel, &mut found);
        }
    }
    out.extend(found);
}

fn look(channel: &Channel<'_>, found: &mut Sink) {
    let faults = [key_store(channel), trust_store(channel)];
    let refused = faults.iter().flatten().map(|(setting, fault)| {
        Finding::at(Code::KL703, setting.place(), format!("{} {fault}", setting.key()))
            .label("Kafka rejects this")
            .related_value(channel.place, format!("used by the listener {}", channel.name))
            .help(
                "Kafka loads the stores when it opens the listener, and fails to start. Set both the \
                 location and the password of the store, or neither if its type is PEM and its keys are in \
                 the settings.",
            )
            .key(setting.key())
    });
    for finding in refused {
        // Report a setting that several listeners share only once.
        let known = |f: &Finding| f.primary.span == finding.primary.span && f.keys == finding.keys;
        if !found.iter().any(known) {
            found.extend(refusal(channel.node, VersionSet::all(), RefusedBy::Broker, finding));
        }
    }
    for finding in [unread_trust_store(channel), mixed_up_stores(channel)].into_iter().flatten() {
        if !found.iter().any(|f| f.primary.span == finding.primary.span) {
            found.push(finding);
        }
    }
    found.extend(
        old_key_format(channel).filter(|new| found.iter().all(|f| f.primary.span != new.primary.span)),
    );
    let sources = [
        "ssl.keystore.location",
        "ssl.keystore.key",
        "ssl.keystore.certificate.chain",
        "ssl.keystore.password",
    ];
    if channel.opened && sources.iter().all(|key| channel.setting(key).is_none()) {
        found.extend(no_key_store(channel));
    }
}

/// Kafka tests the inter-broker listener against itself before it opens it. On other listeners, only the clients' handshakes fail.
fn no_key_store(channel: &Channel<'_>) -> Option<Finding> {
    let message = format!("the listener {} of {} uses TLS, but has no key store", channel.name, channel.node);
    let finding = Finding::at(Code::KL703, channel.place, message)
        .label(format!("{} needs a certificate", channel.protocol))
        .help(
            "Without a certificate every TLS handshake fails. Set ssl.keystore.location and ssl.keystore.password, or \
             ssl.keystore.type=PEM with ssl.keystore.key and ssl.keystore.certificate.chain.",
        )
        .keys(["ssl.keystore.location", "listeners", "listener.security.protocol.map"]);
    let finding = match channel.node.variable("KAFKA_SSL_KEYSTORE_FILENAME") {
        Some((name, _)) => {
            finding.related_text(name, "the image does not derive ssl.keystore.location from this here")
        }
        None => finding,
    };
    if channel.is_between_brokers() {
        return refusal(channel.node, VersionSet::all(), RefusedBy::Broker, finding);
    }
    let finding = finding.node(channel.node).severity(Severity::Warning);
    Some(finding.effect(channel.failure(), None))
}

/// Java only reads private keys in PKCS#8.
fn old_key_format(channel: &Channel<'_>) -> Option<Finding> {
    if !channel.opened {
        return None;
    }

    let key = channel.setting("ssl.keystore.key")?;
    let old_headers = ["BEGIN RSA PRIVATE KEY", "BEGIN EC PRIVATE KEY"];
    if !old_headers.iter().any(|header| key.value.as_str().contains(*header)) {
        return None;
    }

    let then =
        if channel.setting("ssl.key.password").is_some() { ". Then remove ssl.key.password." } else { "" };
    let finding =
        Finding::at(Code::KL703, key.name.slice(), format!("{} is not in PKCS#8 format", key.key()))
            .label("has a key in OpenSSL's traditional format")
            .related_value(channel.place, format!("used by the listener {}", channel.name))
            .help(format!(
                "Kafka fails with \"Private key could not be loaded\". Convert the key: openssl pkcs8 -topk8 \
             -nocrypt -in old.pem -out new.pem{then}"
            ))
            .key(key.key());
    refusal(channel.node, VersionSet::all(), RefusedBy::Broker, finding)
}

/// A key store that is called a trust store.
fn mixed_up_stores(channel: &Channel<'_>) -> Option<Finding> {
    if !channel.opened {
        return None;
    }

    let location = channel.setting("ssl.keystore.location")?;
    let name = path::file_name(location.value.known_str()?).to_ascii_lowercase();
    if !name.contains("truststore") || name.contains("key") {
        return None;
    }

    let finding = Finding::at(Code::KL703, location.place(), format!("{} names a trust store", location.key()))
        .label("such a file has no private key")
        .related_value(channel.place, format!("used by the listener {}", channel.name))
        .help("Without a key, every TLS handshake fails. Name the key store, which has the node's own key and certificate.")
        .node(channel.node)
        .key(location.key())
        .severity(Severity::Warning);
    Some(finding.effect(channel.failure(), None))
}

/// A trust store that Java opens, but in which it finds no certificates.
fn unread_trust_store(channel: &Channel<'_>) -> Option<Finding> {
    let location = channel.setting("ssl.truststore.location")?;
    let kind = match channel.setting("ssl.truststore.type") {
        Some(kind) => Some(known(channel.node, kind)?),
        None => None,
    };
    if channel.setting("ssl.truststore.password").is_some()
        || !trust_store::needs_password(location.value.known_str()?, kind)
    {
        return None;
    }
    let message =
        format!("{} needs ssl.truststore.password, or no certificate in it is trusted", location.key());
    let finding = Finding::at(Code::KL703, location.place(), message)
        .label("a PKCS12 store")
        .related_value(channel.place, format!("used by the listener {}", channel.name))
        .help(
            "Java opens a PKCS12 store without its password, but finds no certificates, and every TLS handshake fails: \
             the trustAnchors parameter must be non-empty. Set ssl.truststore.password.",
        )
        .node(channel.node)
        .key(location.key())
        .severity(Severity::Warning);
    Some(finding.effect(channel.failure(), None))
}

/// A setting and what is wrong with it, as a phrase that follows its key.
type Fault<'n> = Option<(&'n Setting, &'static str)>;

fn is_pem(channel: &Channel<'_>, key: &str) -> Option<bool> {
    match channel.setting(key) {
        Some(setting) => Some(known(channel.node, setting)? == "PEM"),
        None => Some(false),
    }
}

fn is_blank(setting: &Setting) -> bool {
    setting.value.as_str().trim().is_empty()
}

fn key_store<'n>(channel: &Channel<'n>) -> Fault<'n> {
    let pem = is_pem(channel, "ssl.keystore.type")?;
    let key = channel.setting("ssl.keystore.key");
    let chain = channel.setting("ssl.keystore.certificate.chain");
    let location = channel.setting("ssl.keystore.location");
    let password = channel.setting("ssl.keystore.password");
    match (key, chain, location, password) {
        (Some(key), ..) if !pem => Some((key, "needs ssl.keystore.type=PEM")),
        (Some(key), None, ..) => Some((key, "needs ssl.keystore.certificate.chain")),
        (Some(key), _, Some(_), _) => Some((key, "and ssl.keystore.location cannot both be set")),
        (Some(_), _, None, Some(password)) => {
            Some((password, "cannot be used with ssl.keystore.key, which has ssl.key.password"))
        }
        (Some(_), Some(_), None, None) => None,
        (None, Some(chain), ..) => Some((chain, "needs ssl.keystore.key")),
        (None, None, Some(location), _) if is_blank(location) => Some((location, "is empty")),
        (None, None, Some(_), Some(password)) if pem => {
            Some((password, "cannot be used with the type PEM, which only has ssl.key.password"))
        }
        (None, None, Some(location), None) if !pem => Some((location, "needs ssl.keystore.password")),
        (None, None, None, Some(password)) => Some((password, "is set, but ssl.keystore.location is not")),
        _ => None,
    }
}

fn trust_store<'n>(channel: &Channel<'n>) -> Fault<'n> {
    let pem = is_pem(channel, "ssl.truststore.type")?;
    let certificates = channel.setting("ssl.truststore.certificates");
    let location = channel.setting("ssl.truststore.location");
    let password = channel.setting("ssl.truststore.password");
    match (certificates, location, password) {
        (Some(certificates), ..) if !pem => Some((certificates, "needs ssl.truststore.type=PEM")),
        (Some(certificates), Some(_), _) => {
            Some((certificates, "and ssl.truststore.location cannot both be set"))
        }
        (Some(_), None, Some(password)) => {
            Some((password, "cannot be used with ssl.truststore.certificates"))
        }
        (None, Some(location), _) if is_blank(location) => Some((location, "is empty")),
        (None, Some(_), Some(password)) if pem => Some((password, "cannot be used with the type PEM")),
        (None, None, Some(password)) => Some((password, "is set, but ssl.truststore.location is not")),
        _ => None,
    }
}
