//! How each platform says things, for the advice of checks that do not know the platform.

use crate::base::advice::notation::EntryNotation;
use crate::base::english::join_names;
use kraftlint_model::{Node, Operator, Platform};

/// The words of one platform.
pub(crate) struct PlatformWording {
    /// Where the variables of a container are set.
    pub(crate) variables: &'static str,
    /// The name under which other containers reach it.
    pub(crate) own_name: &'static str,
    /// What gives it another name.
    pub(crate) alias: &'static str,
    /// How its copies get different addresses.
    pub(crate) own_addresses: &'static str,
    /// What puts it on the network of its host.
    pub(crate) host_network: &'static str,
    /// What limits its memory.
    pub(crate) memory_limit: &'static str,
    /// How to keep a `$` in its command.
    pub(crate) dollar: &'static str,
    /// Who starts its command.
    pub(crate) starter: &'static str,
    /// How its first variable is written.
    pub(crate) notation: EntryNotation,
    /// The lines that choose its user, seen from the first of them.
    pub(crate) user_lines: &'static str,
    /// How a single file is mounted.
    pub(crate) single_file: &'static str,
    /// How folders of a read-only container become writable.
    pub(crate) writable: fn(&[&str]) -> String,
    /// How a program gets an option with a value.
    pub(crate) with_option: fn([&str; 3]) -> String,
}

const DOLLAR_IN_SHELL: &str = "In a script, keep it in single quotes.";

const COMPOSE: PlatformWording = PlatformWording {
    variables: "under `environment`",
    own_name: "its service name",
    alias: "`hostname` or a network alias",
    own_addresses: "write a service for each",
    host_network: "`network_mode: host`",
    memory_limit: "mem_limit",
    dollar: "In a compose file, write $$ for the $.",
    starter: "Compose",
    notation: EntryNotation::Mapping { quotes_numbers: false },
    user_lines: "this line",
    single_file: "at its own path",
    writable: |folders| {
        let entries = Vec::from_iter(folders.iter().map(|folder| format!("\"{folder}:uid=1000,gid=1000\"")));
        format!(
            "make the directories that Kafka writes to writable for its user: tmpfs: [{}]",
            entries.join(", ")
        )
    },
    with_option: |words| format!("Give the service this command: {words:?}."),
};

const WORKFLOW: PlatformWording = PlatformWording {
    variables: "under `env`",
    alias: "--network-alias",
    host_network: "`--network host`",
    memory_limit: "--memory",
    dollar: DOLLAR_IN_SHELL,
    starter: "Docker",
    ..COMPOSE
};

const DOCKER_RUN: PlatformWording = PlatformWording {
    variables: "for the container",
    own_name: "the name of its container",
    own_addresses: "start each with its own value",
    notation: EntryNotation::Assignment { after: "-e ", quote: None },
    ..WORKFLOW
};

const KUBERNETES: PlatformWording = PlatformWording {
    variables: "under `env`",
    own_name: "the name of its Service",
    alias: "a Service",
    own_addresses: "take it from status.podIP",
    host_network: "`hostNetwork: true`",
    memory_limit: "resources.limits.memory",
    dollar: DOLLAR_IN_SHELL,
    starter: "Kubernetes",
    notation: EntryNotation::Object,
    user_lines: "runAsUser and runAsGroup",
    single_file: "with subPath",
    writable: |folders| format!("mount an emptyDir at {}", join_names(folders)),
    with_option: |[_, arguments @ ..]| format!("Give the container these args: {arguments:?}."),
};

/// Without a container, only a few of the words are ever asked for.
const HOST: PlatformWording = PlatformWording {
    variables: "where the process is started",
    own_name: "its host name or IP address",
    dollar: DOLLAR_IN_SHELL,
    ..COMPOSE
};

/// The words of a platform.
pub(crate) fn wording(platform: &Platform) -> &'static PlatformWording {
    match platform {
        Platform::Compose => &COMPOSE,
        Platform::Host => &HOST,
        Platform::GitHubJob | Platform::GitLabJob => &WORKFLOW,
        Platform::DockerRun | Platform::Ansible | Platform::Dockerfile => &DOCKER_RUN,
        Platform::Kubernetes(_) => &KUBERNETES,
    }
}

/// The words of an operator, which writes the files of its nodes itself.
pub(crate) struct OperatorWording {
    /// Where its resource has the settings of Kafka.
    pub(crate) settings: &'static str,
    /// How they are written there.
    pub(crate) notation: EntryNotation,
    /// How a listener gets a login.
    pub(crate) login: &'static str,
}

const STRIMZI: OperatorWording = OperatorWording {
    settings: "spec.kafka.config",
    notation: EntryNotation::Mapping { quotes_numbers: false },
    login: "Give the listener `tls: true` and `authentication: {type: scram-sha-512}`, and each client a KafkaUser.",
};

const CONFLUENT: OperatorWording = OperatorWording {
    settings: "spec.configOverrides.server",
    notation: EntryNotation::Assignment { after: "- ", quote: None },
    login: "Set `tls` and `authentication` for it under spec.listeners.",
};

/// The words of the operator that runs `node`, if one does.
pub(crate) fn of_operator(node: &Node) -> Option<&'static OperatorWording> {
    Some(match node.operator_member.as_ref()?.operator {
        Operator::Strimzi => &STRIMZI,
        Operator::Confluent => &CONFLUENT,
    })
}
