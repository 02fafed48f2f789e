//! The listeners that the chart opens, and the settings for their TLS and SASL.

use super::layered_properties::LayeredProperties;
use super::values::{BitnamiValues, ChartRole, joined, made};
use crate::shared::prelude::*;
use kraftlint_knowledge::bitnami_chart::ChartVersion;
use kraftlint_reading::text::HOLE;

/// The init container replaces this with the address of its pod.
pub(super) const OWN_ADDRESS: &str = "advertised-address-placeholder";

/// What a listener is for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ChartListenerPurpose {
    Client,
    Interbroker,
    Controller,
    External,
    Extra,
}

pub(super) struct ChartListener {
    pub(super) purpose: ChartListenerPurpose,
    pub(super) name: Text,
    pub(super) port: Text,
    protocol: Text,
    client_auth: Option<Text>,
}

impl ChartListener {
    /// Its entry in a list of listeners.
    fn entry(&self, host: &str) -> Text {
        let mut entry = made(&format!("{}://{host}:", self.name.as_str().to_uppercase()), self.name.span());
        entry.push(self.port.slice());
        entry
    }

    pub(super) fn has(&self, part: &str) -> bool {
        self.protocol.as_str().contains(part)
    }
}

/// The listeners of all pods together.
pub(super) fn all(values: &BitnamiValues<'_>) -> Vec<ChartListener> {
    let upper = |text: Text| made(&text.as_str().to_uppercase(), text.span());
    let of_purpose = |purpose: ChartListenerPurpose, key: &str, [name, port, protocol]: [&str; 3]| {
        match values.has_roles() {
            true => ChartListener {
                purpose,
                name: values.text(&format!("listeners.{key}.name")),
                port: values.text(&format!("listeners.{key}.containerPort")),
                protocol: upper(values.text(&format!("listeners.{key}.protocol"))),
                client_auth: values.filled(&format!("listeners.{key}.sslClientAuth")),
            },
            false => {
                let written = values.filled(protocol).unwrap_or_else(|| values.text("auth.clientProtocol"));
                let protocol = match written.as_str() {
                    "plaintext" => made("PLAINTEXT", written.span()),
                    "tls" | "mtls" => made("SSL", written.span()),
                    "sasl" => made("SASL_PLAINTEXT", written.span()),
                    "sasl_tls" => made("SASL_SSL", written.span()),
                    _ => Text::hole(written.span()),
                };
                ChartListener {
                    purpose,
                    name: values.made(name, port),
                    port: values.text(port),
                    protocol,
                    client_auth: None,
                }
            }
        }
    };
    let mut all = vec![
        of_purpose(
            ChartListenerPurpose::Client,
            "client",
            ["CLIENT", "containerPorts.client", "auth.clientProtocol"],
        ),
        of_purpose(
            ChartListenerPurpose::Interbroker,
            "interbroker",
            ["INTERNAL", "containerPorts.internal", "auth.interBrokerProtocol"],
        ),
    ];
    if values.is_on("externalAccess.enabled") {
        all.push(of_purpose(
            ChartListenerPurpose::External,
            "external",
            ["EXTERNAL", "containerPorts.external", "auth.externalClientProtocol"],
        ));
    }
    if values.has_kraft() {
        all.push(of_purpose(
            ChartListenerPurpose::Controller,
            "controller",
            ["CONTROLLER", "containerPorts.controller", "auth.controllerProtocol"],
        ));
    }
    all.extend(values.written("listeners.extraListeners").list().iter().filter_map(|extra| {
        Some(ChartListener {
            purpose: ChartListenerPurpose::Extra,
            name: extra.text("name")?,
            port: extra.text("containerPort")?,
            protocol: upper(extra.text("protocol")?),
            client_auth: extra.text("sslClientAuth"),
        })
    }));
    all
}

/// Do the pods of a role open this listener?
pub(super) fn is_open(values: &BitnamiValues<'_>, role: ChartRole, listener: &ChartListener) -> bool {
    match listener.purpose {
        ChartListenerPurpose::Controller => role != ChartRole::Broker,
        ChartListenerPurpose::Extra if values.version < ChartVersion(29, 3, 14) => false,
        ChartListenerPurpose::Extra if !values.has_kafka_4() => true,
        _ => !values.is_controller_only(role),
    }
}

/// Adds the listeners of a role, their addresses and their protocols.
pub(super) fn write(values: &BitnamiValues<'_>, role: ChartRole, lines: &mut LayeredProperties) {
    let all = all(values);
    // `old` is the key in versions 22 and 23, where the value may also be a list.
    let own = |old: &str, new: &str| {
        let scalar = values.filled(new).or_else(|| values.filled(old));
        if scalar.is_some() || values.has_roles() {
            return scalar;
        }
        joined(values.written(old).list().iter().filter_map(|entry| entry.scalar().cloned()))
    };
    let mut set = |key: &str, value: Option<Text>| value.iter().for_each(|value| lines.set(key, value));
    let open = all.iter().filter(|listener| is_open(values, role, listener));
    set(
        "listeners",
        own("listeners", "listeners.overrideListeners")
            .or_else(|| joined(open.map(|listener| listener.entry("")))),
    );

    let is_alone = values.is_controller_only(role);
    if !is_alone {
        let advertised = all.iter().filter(|listener| {
            !matches!(listener.purpose, ChartListenerPurpose::Controller | ChartListenerPurpose::External)
        });
        let advertised = own("advertisedListeners", "listeners.advertisedListeners")
            .or_else(|| joined(advertised.map(|listener| listener.entry(OWN_ADDRESS))));
        set("advertised.listeners", advertised);
    }

    let knows_brokers = !is_alone || values.version < ChartVersion(32, 2, 7);
    let mapped = all.iter().filter(|listener| {
        knows_brokers
            || matches!(listener.purpose, ChartListenerPurpose::Controller | ChartListenerPurpose::External)
    });
    let mapped = mapped.map(|ChartListener { name, protocol, .. }| {
        made(&format!("{}:{protocol}", name.as_str().to_uppercase()), protocol.span())
    });
    set(
        "listener.security.protocol.map",
        own("listenerSecurityProtocolMap", "listeners.securityProtocolMap").or_else(|| joined(mapped)),
    );

    let name = |old: &str, new: &str| values.text(if values.has_roles() { new } else { old });
    set(
        "inter.broker.listener.name",
        knows_brokers.then(|| name("interBrokerListenerName", "listeners.interbroker.name")),
    );
    set(
        "controller.listener.names",
        values.has_kraft().then(|| name("kraft.controllerListenerNames", "listeners.controller.name")),
    );
    write_tls(values, &all, lines);
    write_sasl(values, &all, lines);
}

fn write_tls(values: &BitnamiValues<'_>, all: &[ChartListener], lines: &mut LayeredProperties) {
    let Some(first) = all.iter().find(|listener| listener.has("SSL")) else { return };
    let place = first.protocol.span();
    for store in ["keystore", "truststore"] {
        lines.set(&format!("ssl.{store}.type"), &made("JKS", place));
        lines.set(
            &format!("ssl.{store}.location"),
            &made(&format!("/opt/bitnami/kafka/config/certs/kafka.{store}.jks"), place),
        );
    }
    for (setting, key) in [
        ("ssl.client.auth", "tls.sslClientAuth"),
        ("ssl.endpoint.identification.algorithm", "tls.endpointIdentificationAlgorithm"),
    ] {
        lines.set(setting, &if values.has_roles() { values.text(key) } else { Text::hole(place) });
    }
    // The chart writes those of the other listeners only if one of them has SASL.
    let has_sasl = all.iter().any(|listener| listener.has("SASL"));
    let is_written = |listener: &&ChartListener| {
        has_sasl || listener.purpose == ChartListenerPurpose::Controller && !values.has_kafka_4()
    };
    for listener in all.iter().filter(|listener| listener.has("SSL")).filter(is_written) {
        let key = format!("listener.name.{}.ssl.client.auth", listener.name.as_str().to_lowercase());
        listener.client_auth.iter().for_each(|value| lines.set(&key, value));
    }
}

fn write_sasl(values: &BitnamiValues<'_>, all: &[ChartListener], lines: &mut LayeredProperties) {
    let upper = |old: &str, new: &str| {
        let text = values.text(if values.has_roles() { new } else { old });
        made(&text.as_str().to_uppercase(), text.span())
    };
    let enabled = upper("auth.sasl.mechanisms", "sasl.enabledMechanisms");
    for listener in all.iter().filter(|listener| listener.has("SASL")) {
        let prefix = format!("listener.name.{}", listener.name.as_str().to_lowercase());
        let mut mechanisms = enabled.clone();
        lines.set("sasl.enabled.mechanisms", &enabled);
        if listener.purpose == ChartListenerPurpose::Interbroker {
            lines.set(
                "sasl.mechanism.inter.broker.protocol",
                &upper("auth.sasl.interBrokerMechanism", "sasl.interBrokerMechanism"),
            );
        } else if listener.purpose == ChartListenerPurpose::Controller && values.has_roles() {
            let own = upper("", "sasl.controllerMechanism");
            lines.set("sasl.mechanism.controller.protocol", &own);
            if !values.has_kafka_4() {
                lines.set(&format!("{prefix}.sasl.enabled.mechanisms"), &own);
                mechanisms = own;
            }
        }
        for mechanism in mechanisms.as_str().split(',') {
            let prefix = format!("{prefix}.{}.sasl", mechanism.to_lowercase());
            let place = listener.protocol.span();
            lines.set(
                &format!("{prefix}.jaas.config"),
                &with_place(&login(values, listener, mechanism), place),
            );
            // Handlers and addresses come with it.
            if mechanism == "OAUTHBEARER" {
                lines.add_unknown(enabled.span());
            }
        }
    }
}

/// The place of a password is masked, so the values in quotes get an empty one.
fn with_place(login: &str, place: Span) -> Text {
    let mut text = Text::at(place);
    let places = [place, Span { end: place.start, ..place }].into_iter().cycle();
    for (part, place) in login.split_inclusive('"').zip(places) {
        text.push(made(part, place).slice());
    }
    text
}

/// The JAAS configuration of a listener.
fn login(values: &BitnamiValues<'_>, listener: &ChartListener, mechanism: &str) -> String {
    let module = match mechanism {
        "PLAIN" if values.has_roles() => "plain.PlainLoginModule",
        "SCRAM-SHA-256" | "SCRAM-SHA-512" if values.has_roles() => "scram.ScramLoginModule",
        _ => return HOLE.to_string(),
    };
    let own = match listener.purpose {
        ChartListenerPurpose::Interbroker => Some("sasl.interbroker"),
        ChartListenerPurpose::Controller => Some("sasl.controller"),
        _ => None,
    };
    let hole = HOLE.to_string();
    let passwords = |path: &str| values.passwords(path).map_or(hole.clone(), |text| text.as_str().to_owned());

    let mut words = vec![format!("org.apache.kafka.common.security.{module} required")];
    if let Some(own) = own {
        let (user, password) = (values.text(&format!("{own}.user")), passwords(&format!("{own}.password")));
        words.push(format!("username=\"{user}\" password=\"{password}\""));
        words.extend((mechanism == "PLAIN").then(|| format!("user_{user}=\"{password}\"")));
    }
    if mechanism == "PLAIN" && (listener.purpose != ChartListenerPurpose::Controller || values.has_kafka_4())
    {
        let (written, passwords) = (values.written("sasl.client.users"), passwords("sasl.client.passwords"));
        let mut passwords = passwords.split(',');
        let default = written.place().is_none().then_some("user1");
        for user in written.list().iter().map(|user| user.as_str()).chain(default) {
            words.push(format!("user_{user}=\"{}\"", passwords.next().unwrap_or(&hole)));
        }
    }
    words.join(" ") + ";"
}
