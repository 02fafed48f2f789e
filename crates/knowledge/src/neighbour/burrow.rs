//! Burrow (linkedin/Burrow).

use super::login::OwnLoginKeys;
use super::release::ReleaseRange;
use super::{
    DEFAULTS, KnownProgram, ProgramConnection, ProtocolVersionKey, SchemeHandling, ZooKeeperRequirement,
};
use crate::kafka::setting::{KafkaSettings, Setting};

/// The connection of a cluster or consumer module. Its `login.…` keys come from [`apply_client_profiles`].
const fn module_connection(servers: &'static str) -> ProgramConnection {
    let login = OwnLoginKeys {
        sasl_switch: None,
        user: "login.username",
        password: "login.password",
        mechanism: "login.mechanism",
        default_mechanism: Some("PLAIN"),
        tls_switch: None,
        tls: &["login.tls"],
    };
    ProgramConnection::with_own_keys(servers, login)
}

/// Copies the SASL and TLS settings of each client profile to the modules that use it, as `MODULE.login.KEY`.
///
/// For example, `cluster.local.client-profile` names a profile, which in turn names a `[sasl.…]` and a `[tls.…]` table.
pub fn apply_client_profiles(settings: &mut KafkaSettings) {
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
    file_extensions: &[".toml"],
    config_paths: &["/etc/burrow/burrow.toml"],
    // The client library is sarama.
    scheme: SchemeHandling::Invalid,
    connections: &[module_connection("cluster.*.servers"), module_connection("consumer.*.servers")],
    needs_zookeeper: &[
        ZooKeeperRequirement {
            key: None,
            exempting_protocol_key: None,
            releases: ReleaseRange::before(&[1, 9, 2]),
            accepts_any_zookeeper: true,
            effect: "It does not start without ZooKeeper: `No Zookeeper servers specified`.",
            remedy: "Use Burrow 1.9.2 or later, which needs ZooKeeper only for notifications.",
        },
        ZooKeeperRequirement {
            key: Some("notifier.*.class-name"),
            // If `zookeeper.servers` is set, Burrow has a ZooKeeper of its own.
            exempting_protocol_key: Some("zookeeper.servers"),
            releases: ReleaseRange::since(&[1, 9, 2]),
            accepts_any_zookeeper: false,
            effect: "Burrow uses a ZooKeeper lock for its notifiers, and does not start without it.",
            remedy: "Remove the notifiers, or run a ZooKeeper for Burrow alone and name it under [zookeeper].",
        },
    ],
    protocol_version: Some(ProtocolVersionKey {
        keys: &["client-profile.*.kafka-version"],
        lowest_supported: &[0, 11],
        default: Some(("0.8", ReleaseRange::before(&[1, 3, 7]))),
        example: "kafka-version=\"2.8.0\"",
    }),
    // Earlier releases ask for offsets with version 0 of the request (linkedin/Burrow#843).
    first_release_for_kafka_4: &[1, 9, 4],
    ..DEFAULTS
};
