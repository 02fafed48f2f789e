//! Classifies programs by name: what they do to files, whether they print or may fail, and whether they belong to Kafka.
//!
//! A program that is not listed here may change any file.

use super::Command;
use super::wrapper::{called_script, program};
use kraftlint_reading::by_name;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::Span;
use std::sync::LazyLock;

/// A set of program names, which is built on first use.
type Names = LazyLock<HashSet<&'static str>>;

/// Programs that are assumed to change no file's content, and to succeed in a script that works.
static HARMLESS_AND_SUCCEEDING: Names = Names::new(|| {
    names(
        ": add-apt-repository addgroup adduser alternatives amazon-linux-extras apk apt apt-get apt-key brew \
    cat cd chgrp chmod chown declare dnf dos2unix echo envsubst export groupadd install_packages local microdnf mkdir pip \
    pip3 popd printf pushd readonly rmdir set sleep sync touch true typeset ulimit umask unset \
    update-alternatives update-ca-certificates useradd usermod yum zypper",
    )
});

/// Programs that are assumed to change no file's content, but that may fail in a script that works.
static HARMLESS_AND_FALLIBLE: Names = Names::new(|| {
    names(
        "( ) [ [[ base64 basename bc blkid break chkconfig chpasswd clear cmp command continue cub cut date \
    df diff dig dirname disown docker docker-compose dpkg du egrep env exec exit expr false file \
    firewall-cmd fold free getent getopts grep head host hostname hostnamectl id ifconfig ip iptables \
    java journalctl jps jq kafkacat kcat keytool kill kubectl less let logger ls lsb_release lsblk lsof \
    mapfile md5sum mkfs mkfs.ext4 mkfs.xfs mktemp more mount nc netstat nproc nslookup od passwd paste \
    pgrep ping pkill podman printenv ps pwd read readarray readlink realpath return rev rpm seq service \
    setenforce sha1sum sha256sum sha512sum shift shopt ss ssh stat su sudo swapoff sysctl systemctl tac \
    tail test timedatectl tput tr trap type ufw uname uuidgen wc which whoami xxd { \
    compgen createdb getconf groupmod groups hash kinit klist ldconfig locale locale-gen lscpu mariadb mongo mongosh \
    mysql mysqladmin ncat pg_dump pg_isready pg_restore psql redis-cli setcap sqlite3 ssh-keygen telnet tree \
    update-ca-trust uptime",
    )
});

/// Servers that people run next to Kafka, and that do not change Kafka's files.
static DAEMONS: Names = Names::new(|| {
    names(
        "chronyd cron crond filebeat fluent-bit haproxy httpd lighttpd nginx ntpd promtail rsyslogd socat sshd syslogd telegraf",
    )
});

/// Programs that only change the files and folders in their arguments.
static WRITERS: Names = Names::new(|| {
    names(
        "awk aws cp curl dd dub gawk gpg gsutil gunzip gzip install ln mv openssl rm rsync scp sed sort \
    sponge tar tee truncate ub uniq unzip wget",
    )
});

/// Programs that print a transformed copy of their input.
static FILTERS: Names =
    Names::new(|| names("awk cat cut egrep envsubst gawk grep head sed sort tac tail tr uniq"));

/// The programs in the `bin` folders of Kafka and Confluent Platform, without their extensions.
static KAFKA_TOOLS: Names = Names::new(|| {
    names(
        "connect-distributed connect-mirror-maker connect-plugin-path connect-standalone kafka-acls \
    kafka-avro-console-consumer kafka-avro-console-producer kafka-broker-api-versions kafka-client-metrics \
    kafka-cluster kafka-cluster-links kafka-configs kafka-console-consumer kafka-console-producer \
    kafka-console-share-consumer kafka-consumer-groups kafka-consumer-perf-test kafka-delegation-tokens \
    kafka-delete-records kafka-dump-log kafka-e2e-latency kafka-features kafka-get-offsets kafka-groups kafka-jmx \
    kafka-json-schema-console-consumer kafka-json-schema-console-producer kafka-leader-election kafka-log-dirs \
    kafka-metadata-quorum kafka-metadata-shell kafka-mirror-maker kafka-mirrors kafka-producer-perf-test \
    kafka-protobuf-console-consumer kafka-protobuf-console-producer kafka-reassign-partitions \
    kafka-replica-verification kafka-rest-start kafka-rest-stop kafka-run-class kafka-server-start kafka-server-stop \
    kafka-share-consumer-perf-test kafka-share-groups kafka-storage kafka-streams-application-reset \
    kafka-streams-groups kafka-topics kafka-transactions kafka-verifiable-consumer kafka-verifiable-producer \
    zookeeper-security-migration zookeeper-server-start zookeeper-server-stop zookeeper-shell",
    )
});

fn names(list: &str) -> HashSet<&str> {
    list.split(' ').collect()
}

/// Returns `true` if the program changes no file's content, other than through a redirection of its output.
pub(super) fn is_harmless(name: &str) -> bool {
    let is_daemon = DAEMONS.contains(name) || name.ends_with("exporter");
    HARMLESS_AND_SUCCEEDING.contains(name)
        || HARMLESS_AND_FALLIBLE.contains(name)
        || is_daemon
        || is_kafka_tool(name)
        || only_waits(name)
}

/// Returns `true` for a builtin or a common system program. Such a name is assumed not to be one of the user's scripts.
pub(super) fn is_common(name: &str) -> bool {
    HARMLESS_AND_SUCCEEDING.contains(name) || HARMLESS_AND_FALLIBLE.contains(name) || WRITERS.contains(name)
}

/// Returns `true` for a builtin or a common utility such as `cp` or `grep`, but not for a launcher such as `java`, `sudo` or `docker`.
pub fn is_utility(name: &str) -> bool {
    let starts_others =
        matches!(name, "java" | "kubectl" | "podman" | "service" | "ssh" | "su" | "sudo" | "systemctl");
    (is_common(name) || matches!(name, "find" | "wait")) && !starts_others && !name.starts_with("docker")
}

/// Returns `true` if the command prints nothing to its standard output.
pub(super) fn is_silent(command: &Command) -> bool {
    match command.program() {
        "" | "(" | ")" | ":" | "[" | "[[" | "break" | "continue" | "exit" | "false" | "read" | "return"
        | "shift" | "sleep" | "test" | "true" | "unset" => true,
        // `cd -`, `declare -f`, `export -p` and a bare `set` print something.
        "cd" | "declare" | "export" | "local" | "readonly" | "set" => {
            command.texts().nth(1).is_some_and(|word| !matches!(word, "-" | "-f" | "-p"))
        }
        // `-v` and `-c` report each change.
        "chmod" | "chown" | "mkdir" => {
            !command.texts().any(|word| word.starts_with('-') && word.contains(['c', 'v']))
        }
        _ => false,
    }
}

/// Returns `true` if the program adds packages or users to the system.
pub fn is_installer(name: &str) -> bool {
    matches!(
        name,
        "adduser"
            | "apk"
            | "apt"
            | "apt-get"
            | "dnf"
            | "dpkg"
            | "install_packages"
            | "microdnf"
            | "pip"
            | "pip3"
            | "rpm"
            | "useradd"
            | "usermod"
            | "yum"
            | "zypper"
    )
}

/// Returns `true` for a program in the `bin` folder of Kafka or Confluent Platform, with or without `.sh` or `.bat`.
pub fn is_kafka_tool(name: &str) -> bool {
    KAFKA_TOOLS.contains(by_name::without_sh_extension(name).trim_end_matches(".bat"))
}

/// Returns `true` for the shell's `wait`, and for well-known tools that wait for a port.
pub fn only_waits(name: &str) -> bool {
    name == "wait" || matches!(by_name::without_sh_extension(name), "wait-for" | "wait-for-it")
}

/// Returns the span of an unknown program through which a command starts Kafka: `/boot.py` in
/// `/boot.py kafka-server-start.sh server.properties`.
pub fn unknown_wrapper_span(start: &Command) -> Option<Span> {
    let word = called_script(start)?;
    let name = program(word);
    let has_known_name = is_kafka_tool(name) || only_waits(name) || name == "java";
    // A program of the user's that was not read may do anything, even if it has a known name.
    (start.unread.is_some() || !has_known_name).then(|| word.span())
}

/// Returns `true` if the program changes no other files than those in its arguments, as with `cp` or `sed`.
pub(super) fn only_changes_what_it_names(name: &str) -> bool {
    WRITERS.contains(name)
}

/// Returns `true` if the program prints a transformed copy of its input.
pub(super) fn is_filter(name: &str) -> bool {
    FILTERS.contains(name)
}

/// Returns `true` if a script that works expects the program to succeed, as with `mkdir` or `cp`.
pub(super) fn is_expected_to_succeed(name: &str) -> bool {
    HARMLESS_AND_SUCCEEDING.contains(name) || WRITERS.contains(name) || name.starts_with("kafka-storage")
}
