//! The programs whose effect on files is known. Any other one may change any file.

use super::Command;
use super::wrapper::{called_script, program};
use kraftlint_reading::by_name;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::Span;
use std::sync::LazyLock;

type Names = LazyLock<HashSet<&'static str>>;

/// They change no file's content, and scripts rely on their success.
static JOBS: Names = Names::new(|| {
    names(
        ": add-apt-repository addgroup adduser alternatives amazon-linux-extras apk apt apt-get apt-key brew \
    cat cd chgrp chmod chown declare dnf dos2unix echo envsubst export groupadd install_packages local microdnf mkdir pip \
    pip3 popd printf pushd readonly rmdir set sleep sync touch true typeset ulimit umask unset \
    update-alternatives update-ca-certificates useradd usermod yum zypper",
    )
});

/// They change no file's content either, but may fail in a script that works.
static OTHERS: Names = Names::new(|| {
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

/// Servers that people run beside Kafka, and that leave its files alone.
static DAEMONS: Names = Names::new(|| {
    names(
        "chronyd cron crond filebeat fluent-bit haproxy httpd lighttpd nginx ntpd promtail rsyslogd socat sshd syslogd telegraf",
    )
});

/// They only change the files and folders that they name.
static WRITERS: Names = Names::new(|| {
    names(
        "awk aws cp curl dd dub gawk gpg gsutil gunzip gzip install ln mv openssl rm rsync scp sed sort \
    sponge tar tee truncate ub uniq unzip wget",
    )
});

/// They print a changed form of the file that they read.
static FILTERS: Names =
    Names::new(|| names("awk cat cut egrep envsubst gawk grep head sed sort tac tail tr uniq"));

/// The programs in the `bin` of Kafka and of Confluent's platform, without their extensions.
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

/// Does it leave the content of all files as it is, apart from where its output goes?
pub(super) fn is_harmless(name: &str) -> bool {
    let is_daemon = DAEMONS.contains(name) || name.ends_with("exporter");
    JOBS.contains(name) || OTHERS.contains(name) || is_daemon || is_kafka_tool(name) || only_waits(name)
}

/// Does the shell or the system have a program of this name, so that no script of the user's does?
pub(super) fn is_common(name: &str) -> bool {
    JOBS.contains(name) || OTHERS.contains(name) || WRITERS.contains(name)
}

/// Is it a program for files, text or waiting, which starts neither a server nor a client?
pub fn is_utility(name: &str) -> bool {
    let starts_others =
        matches!(name, "java" | "kubectl" | "podman" | "service" | "ssh" | "su" | "sudo" | "systemctl");
    (is_common(name) || matches!(name, "find" | "wait")) && !starts_others && !name.starts_with("docker")
}

/// Does it print nothing?
pub(super) fn is_silent(command: &Command) -> bool {
    match command.program() {
        "" | "(" | ")" | ":" | "[" | "[[" | "break" | "continue" | "exit" | "false" | "read" | "return"
        | "shift" | "sleep" | "test" | "true" | "unset" => true,
        "cd" | "declare" | "export" | "local" | "readonly" | "set" => {
            command.texts().nth(1).is_some_and(|word| !matches!(word, "-" | "-f" | "-p"))
        }
        "chmod" | "chown" | "mkdir" => {
            !command.texts().any(|word| word.starts_with('-') && word.contains(['c', 'v']))
        }
        _ => false,
    }
}

/// Does it add programs or users to the system?
pub fn installs(name: &str) -> bool {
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

/// Is it in Kafka's `bin`?
pub fn is_kafka_tool(name: &str) -> bool {
    KAFKA_TOOLS.contains(by_name::without_sh(name).trim_end_matches(".bat"))
}

/// Is it the shell's `wait`, or a well-known tool that waits for a port?
pub fn only_waits(name: &str) -> bool {
    name == "wait" || matches!(by_name::without_sh(name), "wait-for" | "wait-for-it")
}

/// `/boot.py` in `/boot.py kafka-server-start.sh server.properties`.
pub fn unread_wrapper(start: &Command) -> Option<Span> {
    let word = called_script(start)?;
    let name = program(word);
    let has_known_name = is_kafka_tool(name) || only_waits(name) || name == "java";
    (start.unread.is_some() || !has_known_name).then(|| word.span())
}

pub(super) fn only_changes_what_it_names(name: &str) -> bool {
    WRITERS.contains(name)
}

pub(super) fn is_filter(name: &str) -> bool {
    FILTERS.contains(name)
}

/// Does a script rely on its success?
pub(super) fn does_a_job(name: &str) -> bool {
    JOBS.contains(name) || WRITERS.contains(name) || name.starts_with("kafka-storage")
}
