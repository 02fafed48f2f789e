//! What is inside an image: the user that Kafka runs as, the folders that this user can write to, and the tools that a health check can
//! call.
//!
//! Everything is from the build files that each table names. A tool is missing if the build does not install it.

use super::Family;
use super::reference::Reference;
use crate::kafka::version::{Parts, VersionSet};
use reading::source::path::is_below;

/// The inside of an image.
#[derive(Debug)]
pub struct Contents {
    /// The uid that Kafka runs as.
    pub user: u32,
    /// The folders that this user can write to, with everything below them. Docker gives a new volume the owner of the image's folder at
    /// its path. A volume at any other path belongs to root (moby `daemon/create_unix.go`).
    folders: &'static [&'static str],
    /// There may be more such folders, but none below `/tmp`.
    has_more_folders: bool,
    /// The folder for data that survives a new container, if the image provides one.
    pub data: Option<&'static str>,
    /// The folders with Kafka's programs.
    pub programs: &'static [&'static str],
    /// `/bin/sh` is bash, the only shell here that has `/dev/tcp/…`.
    pub sh_is_bash: bool,
    /// Where its start script writes Kafka's configuration.
    pub config: Option<Config>,
    /// Tools that it lacks from this Kafka release on.
    missing: &'static [(Parts, &'static [&'static str])],
}

/// A folder for Kafka's configuration.
#[derive(Debug, Clone, Copy)]
pub struct Config {
    /// The folder.
    pub folder: &'static str,
    /// The user that it belongs to.
    owner: u32,
    /// The group that can write to it, too.
    group: u32,
}

impl Config {
    /// Is a container with this `user` unable to write to the folder? Without a `group`, Docker takes group 0 for a user that the image does
    /// not have (moby `daemon/oci_linux.go`).
    pub fn denies(&self, user: u32, group: Option<u32>) -> bool {
        user != 0 && user != self.owner && group.unwrap_or(0) != self.group
    }
}

const EVER: Parts = (0, 0, 0);

/// What holds for an image unless its table says otherwise.
const USUAL: Contents = Contents {
    user: 1000,
    folders: &["/tmp"],
    has_more_folders: false,
    data: None,
    programs: &["/opt/kafka"],
    sh_is_bash: false,
    config: None,
    missing: &[],
};

/// apache/kafka `docker/jvm/Dockerfile`, 3.7 to 4.1. The tools are those of Alpine's busybox.
const APACHE: Contents = Contents {
    user: 1000,
    folders: &[
        "/var/lib/kafka",
        "/var/lib/kafka/data",
        "/etc/kafka",
        "/etc/kafka/secrets",
        "/mnt/shared/config",
        "/opt/kafka",
        "/opt/kafka/config",
        "/home/appuser",
        "/tmp",
    ],
    data: Some("/var/lib/kafka/data"),
    config: Some(Config { folder: "/opt/kafka/config", owner: 1000, group: 1000 }),
    missing: &[(EVER, &["curl", "ss", "jps"])],
    ..USUAL
};

/// apache/kafka `docker/native/Dockerfile`, 3.8 to 4.1.
const APACHE_NATIVE: Contents = Contents {
    user: 1000,
    folders: &[
        "/etc/kafka",
        "/etc/kafka/secrets",
        "/mnt/shared/config",
        "/opt/kafka",
        "/opt/kafka/config",
        "/home/appuser",
        "/tmp",
    ],
    config: Some(Config { folder: "/opt/kafka/config", owner: 1000, group: 0 }),
    missing: &[(EVER, &["curl", "ss", "jps", "java"])],
    ..USUAL
};

/// confluentinc/kafka-images `kafka/Dockerfile.ubi*`, `server/Dockerfile.ubi*`; confluentinc/common-docker `base*/Dockerfile.ubi*`; 7.0
/// to 8.3. 8.1 is based on a smaller image, 8.3 on an even smaller one.
const CONFLUENT: Contents = Contents {
    user: 1000,
    folders: &[
        "/var/lib/kafka",
        "/var/lib/kafka/data",
        "/etc/kafka",
        "/etc/kafka/secrets",
        "/var/log/kafka",
        "/home/appuser",
        "/tmp",
    ],
    data: Some("/var/lib/kafka/data"),
    programs: &[],
    sh_is_bash: true,
    config: Some(Config { folder: "/etc/kafka", owner: 1000, group: 0 }),
    missing: &[
        (EVER, &["netstat", "ss"]),
        ((4, 1, 0), &["nc", "wget", "jps", "cub", "dub"]),
        ((4, 3, 0), &["curl"]),
    ],
    ..USUAL
};

/// confluentinc/kafka-images `local/Dockerfile.ubi*`, 7.4 to 8.3.
const CONFLUENT_LOCAL: Contents = Contents {
    missing: &[(EVER, &["nc", "wget", "netstat", "ss", "jps", "cub", "dub"]), ((4, 3, 0), &["curl"])],
    ..CONFLUENT
};

/// bitnami/containers `bitnami/kafka/*/debian-*/{Dockerfile,rootfs/opt/bitnami/scripts/kafka/postunpack.sh}`, 3.1 to 4.1; SolDevelo's fork.
/// The user is in group 0, which can write to these folders.
const BITNAMI: Contents = Contents {
    user: 1001,
    folders: &[
        "/bitnami",
        "/bitnami/kafka",
        "/bitnami/kafka/data",
        "/bitnami/kafka/config",
        "/opt/bitnami/kafka/config",
        "/opt/bitnami/kafka/logs",
        "/opt/bitnami/kafka/tmp",
        "/tmp",
    ],
    data: Some("/bitnami/kafka/data"),
    programs: &["/opt/bitnami", "/opt/bitnami/kafka"],
    config: Some(Config { folder: "/opt/bitnami/kafka/config", owner: 0, group: 0 }),
    missing: &[(EVER, &["nc", "wget", "netstat", "ss"])],
    ..USUAL
};

/// debezium/container-images `kafka/*/Dockerfile`, 2.7 to 3.7.
const DEBEZIUM: Contents = Contents {
    user: 1001,
    folders: &["/kafka", "/kafka/data", "/kafka/logs", "/kafka/config", "/tmp"],
    data: Some("/kafka/data"),
    programs: &["/kafka"],
    sh_is_bash: true,
    missing: &[(EVER, &["nc", "wget", "netstat"])],
    ..USUAL
};

/// strimzi/strimzi-kafka-operator `docker-images/{base,kafka-based/kafka}/Dockerfile`, 0.28 to 1.2.
const STRIMZI: Contents = Contents {
    user: 1001,
    folders: &["/home/kafka", "/tmp"],
    sh_is_bash: true,
    missing: &[(EVER, &["wget", "ss", "jps"])],
    ..USUAL
};

/// The same from 1.0 on.
const STRIMZI_1: Contents = Contents { missing: &[(EVER, &["nc", "wget", "ss", "jps"])], ..STRIMZI };

/// canonical/kafka-rock `rockcraft.yaml`, 3.9.
const UBUNTU_3: Contents =
    Contents { user: 1000, folders: &["/var/lib/kafka", "/tmp"], data: Some("/var/lib/kafka"), ..USUAL };

/// canonical/kafka-artifacts `rock/`, 4.3.
const UBUNTU_4: Contents = Contents {
    user: 584_792,
    folders: &["/var/lib/kafka/data", "/tmp"],
    data: Some("/var/lib/kafka/data"),
    missing: &[(EVER, &["nc", "curl", "wget", "netstat", "ss"])],
    ..USUAL
};

/// ozangunalp/kafka-native `Dockerfile.native-micro`, 0.6 to 0.13. Its own folders are not listed here.
const KAFKA_NATIVE: Contents =
    Contents { user: 1001, has_more_folders: true, programs: &[], sh_is_bash: true, ..USUAL };

/// The folder in which images of this family expect data, and the uid that needs it, whatever the image is called.
pub fn data(family: Family) -> Option<(&'static str, u32)> {
    let contents = match family {
        // The native image has no such folder, but it can be mounted.
        Family::Apache | Family::ApacheNative => &APACHE,
        Family::Confluent | Family::ConfluentServer => &CONFLUENT,
        Family::ConfluentLocal => &CONFLUENT_LOCAL,
        Family::Bitnami => &BITNAMI,
        Family::Debezium => &DEBEZIUM,
        _ => return None,
    };
    Some((contents.data?, contents.user))
}

/// The inside of the image `reference`; `None` if it is unknown.
pub fn of(reference: &str, family: Family, versions: VersionSet) -> Option<&'static Contents> {
    let image = Reference::parse(reference);
    Some(match (family, image.space, image.name) {
        (Family::Apache, "apache", _) => &APACHE,
        (Family::ApacheNative, ..) => &APACHE_NATIVE,
        (Family::Confluent | Family::ConfluentServer, ..) => &CONFLUENT,
        (Family::ConfluentLocal, ..) => &CONFLUENT_LOCAL,
        (Family::Bitnami, "bitnami" | "bitnamilegacy" | "soldevelo", _) => &BITNAMI,
        (Family::Debezium, ..) => &DEBEZIUM,
        (Family::FileOnly, "strimzi", _) if image.numbers().first().is_some_and(|major| *major >= 1) => {
            &STRIMZI_1
        }
        (Family::FileOnly, "strimzi", _) => &STRIMZI,
        (Family::FileOnly, "ubuntu", _) if versions.within(VersionSet::minor(3, 9)) => &UBUNTU_3,
        (Family::Ubuntu, ..) => &UBUNTU_4,
        (_, "ogunalp", "kafka-native") => &KAFKA_NATIVE,
        _ => return None,
    })
}

/// A tool with which a health check can ask a port.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Probe {
    /// `wget`
    Wget,
    /// `/dev/tcp/…` in `bash`
    Bash,
}

/// What the image of a program beside Kafka has instead of `tool`, if it certainly lacks that.
pub fn instead_of(tool: &str, image: &Reference<'_>) -> Option<Probe> {
    let is_since =
        |minor: u32| matches!(image.numbers().as_slice(), [major, own, ..] if (*major, *own) >= (8, minor));
    match (image.space, image.name) {
        // Alpine (kafbat/kafka-ui `api/Dockerfile`, with the history of its predecessor) and busybox (danielqsj/kafka_exporter `Dockerfile`).
        ("kafbat" | "provectuslabs", "kafka-ui") | ("danielqsj", "kafka-exporter") => {
            matches!(tool, "curl" | "bash").then_some(Probe::Wget)
        }
        // The same base as [`CONFLUENT`] (confluentinc/schema-registry-images, confluentinc/kafka-images).
        ("confluentinc", "cp-schema-registry" | "cp-kafka-connect" | "cp-kafka-connect-base") => {
            (matches!(tool, "nc" | "wget") && is_since(1) || tool == "curl" && is_since(3))
                .then_some(Probe::Bash)
        }
        _ => None,
    }
}

impl Contents {
    /// Can Kafka write to a new volume at `path`? `None` if that is unknown.
    pub fn gives_volume(&self, path: &str) -> Option<bool> {
        let is_listed = self.folders.contains(&path);
        (is_listed || !self.has_more_folders || is_below(path, "/tmp")).then_some(is_listed)
    }

    /// Is Kafka unable to create the folder `path` in the container itself?
    pub fn denies_folder(&self, path: &str) -> bool {
        !self.has_more_folders && !self.folders.iter().any(|folder| is_below(path, folder))
    }

    /// Does the image lack `tool` in all of these Kafka releases?
    pub fn lacks(&self, tool: &str, versions: VersionSet) -> bool {
        let is_lacking = |(from, tools): &(Parts, &[&str])| {
            tools.contains(&tool) && (*from == EVER || versions.within(VersionSet::since(*from)))
        };
        self.missing.iter().any(is_lacking)
    }
}
