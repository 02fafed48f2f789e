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

/// Copies the login to each module that names it: `cluster.local.client-profile` names a profile, and that names a `[sasl.…]` and a `[tls.…]`.
pub fn follow_profiles(settings: &mut KafkaSettings) {
    let mut found = Vec::new();
    for profile in settings.iter() {
        let Some(module) = profile.key().strip_suffix(".client-profile") else { continue };
        let below = |table: &str, name: &Setting, key: &str| {
            settings.get(&format!("{table}.{}.{key}", name.value.as_str().to_lowercase()))
        };
        let sasl = below("client-profile", profile, "sasl");
        let login = ["username", "password", "mechanism"]
            .map(|key| (key, sasl.and_then(|name| below("sasl", name, key))));
        for (key, setting) in login.into_iter().chain([("tls", below("client-profile", profile, "tls"))]) {
            found.extend(setting.map(|setting| setting.clone().for_key(format!("{module}.login.{key}"))));
        }
    }
    found.into_iter().for_each(|setting| settings.set(setting));
}

/// The facts.
pub const PROGRAM: KnownProgram = KnownProgram {
    name: "Burrow",
    images: &["burrow"],
    formats: &[".toml"],
    files: &["/etc/burrow/burrow.toml"],
    // sarama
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
            // With servers, it has a ZooKeeper of its own.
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
    // Earlier ones ask for offsets with version 0 of the request (linkedin/Burrow#843).
    for_kafka_4: &[1, 9, 4],
    ..UNKNOWN
};
