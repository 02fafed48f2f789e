//! Burrow (linkedin/Burrow).

use super::login::OwnLoginKeys;
use super::release::ReleaseRange;
use super::{KnownProgram, ProgramConnection, ProtocolVersionKey, SchemeHandling, UNKNOWN, ZooKeeper};
use crate::kafka::setting::{KafkaSettings, Setting};

const fn module(servers: &'static str) -> ProgramConnection {
    let login = OwnLoginKeys {
        switch: "",
        user: "login.username",
        password: "login.password",
        mechanism: ("login.mechanism", "PLAIN"),
        tls_switch: "",
        tls: &["login.tls"],
    };
    ProgramConnection::own(servers, login)
}

/// Copies the SASL and TLS settings of each client profile to the modules that use it, as `MODULE.login.KEY`.
///
/// For example, `cluster.local.client-profile` names a profile, which in turn names a `[sasl.…]` and a `[tls.…]` table.
// RENAME apply_client_profiles
pub fn follow_profiles(settings: &mut KafkaSettings) {
    let mut copies = Vec::new();
    for profile in settings.iter() {
        let Some(module) = profile.key().strip_suffix(".client-profile") else { continue };
        let copy = |setting: &Setting, key: &str| setting.clone().for_key(format!("{module}.login.{key}"));

        if let Some(sasl) = table_entry(settings, "client-profile", profile, "sasl") {
            for key in ["username", "password", "mechanism"] {
                if let Some(setting) = table_entry(settings, "sasl", sasl, key) {
                    copies.push(copy(setting, key));
                }
            }
        }
        if let Some(tls) = table_entry(settings, "client-profile", profile, "tls") {
            copies.push(copy(tls, "tls"));
        }
    }
    for setting in copies {
        settings.set(setting);
    }
}

/// Returns the setting `key` of the table `[KIND.NAME]`, where the name is the value of `reference`.
fn table_entry<'s>(
    settings: &'s KafkaSettings,
    kind: &str,
    reference: &Setting,
    key: &str,
) -> Option<&'s Setting> {
    settings.get(&format!("{kind}.{}.{key}", reference.value.as_str().to_lowercase()))
}

pub const PROGRAM: KnownProgram = KnownProgram {
    name: "Burrow",
    images: &["burrow"],
    formats: &[".toml"],
    files: &["/etc/burrow/burrow.toml"],
    // The client library is sarama.
    scheme: SchemeHandling::Invalid,
    connections: &[module("cluster.*.servers"), module("consumer.*.servers")],
    zookeeper: &[
        ZooKeeper {
            key: None,
            unless_secured: None,
            releases: ReleaseRange::before(&[1, 9, 2]),
            is_content_with_any: true,
            effect: "It does not start without ZooKeeper: `No Zookeeper servers specified`.",
            instead: "Use Burrow 1.9.2 or later, which needs ZooKeeper only for notifications.",
        },
        ZooKeeper {
            key: Some("notifier.*.class-name"),
            // If `zookeeper.servers` is set, Burrow has a ZooKeeper of its own.
            unless_secured: Some("zookeeper.servers"),
            releases: ReleaseRange::since(&[1, 9, 2]),
            is_content_with_any: false,
            effect: "Burrow uses a ZooKeeper lock for its notifiers, and does not start without it.",
            instead: "Remove the notifiers, or run a ZooKeeper for Burrow alone and name it under [zookeeper].",
        },
    ],
    protocol: Some(ProtocolVersionKey {
        keys: &["client-profile.*.kafka-version"],
        lowest: &[0, 11],
        default: Some(("0.8", ReleaseRange::before(&[1, 3, 7]))),
        example: "kafka-version=\"2.8.0\"",
    }),
    // Earlier releases ask for offsets with version 0 of the request (linkedin/Burrow#843).
    for_kafka_4: &[1, 9, 4],
    ..UNKNOWN
};
