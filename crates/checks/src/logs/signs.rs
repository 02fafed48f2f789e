//! The lines of a log that belong to no single rule. A line on the page of a rule names a [`LogSignKind::Cause`], unless it is listed here
//! too.

use crate::base::diagnostic::code::{Code, META};

/// How much a line says.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum LogSignKind {
    /// It names what is wrong.
    Cause,
    /// Something is wrong, for one of many reasons.
    Symptom,
    /// The same, but a healthy cluster logs it too, for a moment.
    Passing,
    /// Any program may log it, for any reason. It only counts if the files have a finding that fits.
    Vague,
    /// The node is up, so the trouble before it is over.
    Started,
    /// Somebody stops the node, so the warnings after it are no news.
    Stopping,
}

pub(super) struct LogSign {
    /// What pages call it under `signs`; empty if none does.
    pub(super) name: &'static str,
    pub(super) kind: LogSignKind,
    /// As on the pages: `…` is any text.
    pub(super) lines: &'static [&'static str],
    /// What happens, in a sentence; empty if the line says it.
    pub(super) meaning: &'static str,
}

impl LogSign {
    /// Its usual causes, besides the rules whose pages have the line.
    pub(super) fn causes(&self) -> Vec<Code> {
        META.iter().filter(|meta| meta.signs.contains(&self.name)).map(|meta| meta.code).collect()
    }

    /// Does it say that a controller, a leader or a broker is missing? Whatever stops the cluster explains that.
    pub(super) fn misses_node(&self) -> bool {
        matches!(
            self.name,
            "no-controller" | "no-start" | "no-broker" | "no-connection" | "no-coordinator" | "no-leader"
        )
    }
}

/// Each of these leads to all rules that quote a line with it, whatever the rest of the line says.
pub(super) const ERROR_CODES: &[&str] = &[
    "COORDINATOR_NOT_AVAILABLE",
    "DUPLICATE_BROKER_REGISTRATION",
    "INCONSISTENT_CLUSTER_ID",
    "INCONSISTENT_VOTER_SET",
    "INVALID_REPLICATION_FACTOR",
    "LEADER_NOT_AVAILABLE",
    "NOT_LEADER_OR_FOLLOWER",
    "UNKNOWN_TOPIC_OR_PARTITION",
];

pub(super) const SIGNS: &[LogSign] = &[
    LogSign { name: "", kind: LogSignKind::Started, lines: &["Kafka Server started"], meaning: "" },
    LogSign {
        name: "",
        kind: LogSignKind::Stopping,
        lines: &["Terminating process due to signal"],
        meaning: "",
    },
    LogSign {
        name: "untrusted-certificate",
        kind: LogSignKind::Cause,
        lines: &[
            "PKIX path building failed",
            "unable to find valid certification path",
            "certificate verify failed",
        ],
        meaning: "The peer's certificate is not signed by any certificate in the local trust store.",
    },
    LogSign {
        name: "wrong-certificate-name",
        kind: LogSignKind::Cause,
        lines: &["No subject alternative", "No name matching … found"],
        meaning: "The server's certificate does not include the host name that the client connected to.",
    },
    LogSign {
        name: "wrong-password",
        kind: LogSignKind::Cause,
        lines: &[
            "Authentication failed: Invalid username or password",
            "Authentication failed during authentication due to invalid credentials with SASL mechanism",
        ],
        meaning: "",
    },
    LogSign {
        name: "mechanism-not-enabled",
        kind: LogSignKind::Cause,
        lines: &["Client SASL mechanism … not enabled in the server, enabled mechanisms are"],
        meaning: "",
    },
    LogSign {
        name: "wrong-scram-password",
        kind: LogSignKind::Cause,
        lines: &[
            "Authentication failed during authentication due to invalid credentials with SASL mechanism \
             SCRAM-SHA-256",
        ],
        meaning: "",
    },
    LogSign {
        name: "empty-cluster-id",
        kind: LogSignKind::Cause,
        lines: &["argument --cluster-id/-t: expected one argument"],
        meaning: "The cluster id is empty, or begins with a dash.",
    },
    LogSign {
        name: "empty-directory-name",
        kind: LogSignKind::Cause,
        // The name of the folder is empty.
        lines: &["No meta.properties found in (have you run kafka-storage.sh to format the directory?)"],
        meaning: "",
    },
    LogSign {
        name: "unsupported-feature",
        kind: LogSignKind::Cause,
        lines: &["Controller 5 only supports versions", "Broker 5 only supports versions"],
        meaning: "The node with this id runs an older release, or it was removed and is still registered.",
    },
    LogSign {
        name: "killed-for-memory",
        kind: LogSignKind::Symptom,
        // The word alone is also in `"OOMKilled": false`.
        lines: &["Reason: OOMKilled"],
        meaning: "The container was killed because it ran out of memory.",
    },
    LogSign {
        name: "image-not-pulled",
        kind: LogSignKind::Symptom,
        lines: &[
            "Back-off pulling image",
            "Failed to pull image",
            "ImagePullBackOff",
            "ErrImagePull",
            "failed to resolve reference",
        ],
        meaning: "The image does not exist, or its registry is unreachable or requires authentication.",
    },
    LogSign {
        name: "missing-node-pool",
        kind: LogSignKind::Cause,
        lines: &[
            "At least one KafkaNodePool with the controller role and at least one replica is required",
            "At least one KafkaNodePool with the broker role and at least one replica is required",
        ],
        meaning: "",
    },
    LogSign {
        name: "class-not-found",
        kind: LogSignKind::Cause,
        lines: &["Invalid value … for configuration …: Class … could not be found"],
        meaning: "The class name is wrong, or its jar is not on the class path.",
    },
    LogSign {
        name: "no-main-class",
        kind: LogSignKind::Symptom,
        lines: &["Could not find or load main class"],
        meaning: "Java treats the first argument that is not an option as the name of the main class.",
    },
    LogSign {
        name: "request-too-large",
        kind: LogSignKind::Cause,
        lines: &["Invalid receive (size = 1"],
        meaning: "",
    },
    LogSign {
        name: "unknown-leader-endpoint",
        kind: LogSignKind::Cause,
        lines: &["Unknown endpoint for leader … and listener"],
        meaning: "",
    },
    LogSign {
        name: "access-denied",
        kind: LogSignKind::Cause,
        lines: &["AccessDeniedException"],
        meaning: "",
    },
    LogSign {
        name: "inconsistent-group-protocol",
        kind: LogSignKind::Cause,
        lines: &["InconsistentGroupProtocolException"],
        meaning: "",
    },
    LogSign {
        name: "record-too-large",
        kind: LogSignKind::Cause,
        lines: &["RecordTooLargeException"],
        meaning: "",
    },
    LogSign {
        name: "record-too-large",
        kind: LogSignKind::Cause,
        // librdkafka (`rdkafka.c`), kafka-python (`producer/kafka.py`) and kafka-go (`error.go`) have one error for both limits.
        lines: &[
            "Broker: Message size too large",
            "MSG_SIZE_TOO_LARGE",
            "MessageSizeTooLargeError",
            "Message Size Too Large: the server has a configurable maximum message size",
        ],
        meaning: "The message exceeds the size limit of the producer, the topic or the broker.",
    },
    LogSign {
        name: "record-too-large",
        kind: LogSignKind::Cause,
        // The broker's log (`UnifiedLog`), Sarama (`errors.go`) and KafkaJS (`protocol/error.js`).
        lines: &[
            "RecordTooLargeException: The record batch size in the append to … is 5 bytes which exceeds the maximum configured",
            "The record batch size in the append to … is 5 bytes which exceeds the maximum configured",
            "Message was too large, server rejected it to avoid allocation error",
            "The request included a message larger than the max message size the server will accept",
            "MESSAGE_TOO_LARGE",
        ],
        meaning: "The message exceeds the size limit of the topic or the broker.",
    },
    LogSign {
        name: "above-producer-limit",
        kind: LogSignKind::Cause,
        // Java (`KafkaProducer`), kafka-python, and Sarama (`async_producer.go`).
        lines: &[
            "RecordTooLargeException: The message is 5 bytes when serialized which is larger than",
            "The message is 5 bytes when serialized which is larger than",
            "MessageSizeTooLargeError: The message is 5 bytes when serialized which is larger than the maximum request size",
            "Attempt to produce message larger than configured Producer.MaxMessageBytes",
        ],
        meaning: "The message exceeds the producer's own size limit, so it never reached a broker.",
    },
    LogSign {
        name: "connection-error",
        kind: LogSignKind::Symptom,
        lines: &["KafkaConnectionError"],
        meaning: "",
    },
    LogSign {
        name: "variable-not-ensured",
        kind: LogSignKind::Cause,
        lines: &["Command [/usr/local/bin/dub ensure …] FAILED"],
        meaning: "",
    },
    LogSign {
        name: "variable-not-ensured",
        kind: LogSignKind::Cause,
        // `ensure` in the script `configure` of apache/kafka reads `${!1}` under `set -u`.
        lines: &["configure: line 18: !1: unbound variable"],
        meaning: "The image's start script needs a variable that is not set, but does not say which one.",
    },
    LogSign {
        name: "listeners-refused",
        kind: LogSignKind::Symptom,
        lines: &["Error creating broker listeners from"],
        meaning: "Kafka rejects one of these listeners. The end of the line says why.",
    },
    LogSign {
        name: "directory-not-created",
        kind: LogSignKind::Symptom,
        lines: &["cannot create directory … Permission denied"],
        meaning: "The process runs as a user that has no write permission for this directory.",
    },
    LogSign {
        name: "no-authorizer",
        kind: LogSignKind::Cause,
        lines: &["No Authorizer is configured"],
        meaning: "authorizer.class.name is not set on this node. If you did set it, check the spelling of the key.",
    },
    LogSign {
        name: "controller-as-broker",
        kind: LogSignKind::Cause,
        lines: &["does not support METADATA"],
        meaning: "The client connected to a controller listener. It must connect to a broker listener.",
    },
    LogSign { name: "no-leader", kind: LogSignKind::Passing, lines: &["LEADER_NOT_AVAILABLE"], meaning: "" },
    // People also describe what they see.
    LogSign {
        name: "no-controller",
        kind: LogSignKind::Symptom,
        lines: &["endless elections", "never registers", "no cluster at all"],
        meaning: "",
    },
    LogSign {
        name: "no-start",
        kind: LogSignKind::Symptom,
        lines: &["node does not start", "node that does not start"],
        meaning: "",
    },
    LogSign {
        name: "operation-denied",
        kind: LogSignKind::Cause,
        lines: &["is Denied operation"],
        meaning: "",
    },
    LogSign {
        name: "missing-node-id",
        kind: LogSignKind::Cause,
        lines: &["Missing required configuration \"node.id\" which has no default value"],
        meaning: "",
    },
    LogSign {
        name: "heap-exhausted",
        kind: LogSignKind::Symptom,
        lines: &["OutOfMemoryError: Java heap space"],
        meaning: "The heap is too small, or a plaintext connection received TLS data and read it as a huge message.",
    },
    LogSign {
        name: "handshake-failed",
        kind: LogSignKind::Symptom,
        lines: &["SSL handshake failed", "Failed to process post-handshake messages"],
        meaning: "The TLS handshake failed. A `Caused by` line in the log of the client or the server may say why.",
    },
    LogSign {
        name: "login-refused",
        kind: LogSignKind::Symptom,
        lines: &["Failed authentication with", "SaslAuthenticationException"],
        meaning: "Authentication failed.",
    },
    LogSign {
        name: "no-controller",
        kind: LogSignKind::Symptom,
        lines: &[
            "Shutting down because we were unable to register with the controller quorum",
            "Unable to register the broker because the RPC got timed out before it could be sent",
        ],
        meaning: "The broker got no answer from an active controller.",
    },
    LogSign {
        name: "no-controller",
        kind: LogSignKind::Passing,
        lines: &["the loader is still catching up because we still don't know the high water mark yet"],
        meaning: "The node has not reached an active controller yet.",
    },
    LogSign {
        name: "no-broker",
        kind: LogSignKind::Symptom,
        lines: &[
            "Timed out waiting for a node assignment",
            "Topic … not present in metadata",
            "NoBrokersAvailable",
            "Failed to acquire metadata",
            "client has run out of available brokers to talk to",
            "kafka: client has run out of available brokers to talk to",
        ],
        meaning: "The client cannot reach its bootstrap server, or the addresses that the brokers advertise.",
    },
    LogSign {
        name: "records-expired",
        kind: LogSignKind::Symptom,
        lines: &["Expiring … record(s)", "Expiring … record(s) for"],
        meaning: "The leader of the partition did not accept the messages in time.",
    },
    LogSign {
        name: "no-connection",
        kind: LogSignKind::Passing,
        lines: &[
            "Connection to node 2 (…) could not be established. Node may not be available.",
            "Connection to node 2 (…) could not be established. Broker may not be available.",
            "Connection to node 1 (localhost/127.0.0.1:9092) could not be established. Node may not be available.",
            "Connection to node 1 (localhost/127.0.0.1:9092) could not be established",
        ],
        meaning: "Nothing answers at this address: the node is down, or the address is wrong.",
    },
    LogSign {
        name: "unknown-host",
        kind: LogSignKind::Passing,
        lines: &[
            "UnknownHostException",
            "Failed to resolve",
            "getaddrinfo ENOTFOUND",
            "getaddrinfo EAI_AGAIN",
            "dial tcp: lookup",
            "DNS lookup failed for",
            "Couldn't resolve server … as DNS resolution failed",
            "No resolvable bootstrap urls",
        ],
        meaning: "The host name cannot be resolved from the machine or container that logged this line.",
    },
    LogSign {
        name: "no-coordinator",
        kind: LogSignKind::Passing,
        lines: &[
            "COORDINATOR_NOT_AVAILABLE",
            "coordinator is not available",
            "Timeout expired … while awaiting InitProducerId",
        ],
        meaning: "The internal topic for consumer groups or transactions does not exist, or is not writable.",
    },
    LogSign {
        name: "wrong-leader",
        kind: LogSignKind::Passing,
        // Java, librdkafka and KafkaJS.
        lines: &[
            "NOT_LEADER_OR_FOLLOWER",
            "NotLeaderOrFollowerException",
            "Not leader for partition",
            "This server is not the leader for that topic-partition",
        ],
        meaning: "The broker that answered is not the leader of the partition. If this persists, the leader advertises an address that points to another broker.",
    },
    LogSign {
        name: "bootstrap-disconnected",
        kind: LogSignKind::Passing,
        lines: &["Bootstrap broker … disconnected"],
        meaning: "The connection to the bootstrap server was closed before the client got an answer.",
    },
    LogSign {
        name: "",
        kind: LogSignKind::Passing,
        lines: &[
            "Node 1 disconnected",
            // The exception below it has the cause, unless the host is the id of a container.
            "Error connecting to node",
            "Not Coordinator",
            "UNKNOWN_TOPIC_OR_PARTITION",
            "This server does not host this topic-partition",
            "AuthorizerNotReadyException",
            "Fencing broker 11 because its session has timed out",
            "Shrinking ISR from 11,12 to 11",
            "Truncated to offset 0 from Fetch response from leader",
            "Still waiting for ZK brokers [12] to register with KRaft",
            "These configurations '[…]' were supplied but are not used yet.",
            "… isn't a known config",
            "default.replication.factor is defined in the broker role. This configuration will be ignored in 5.0",
            "is already formatted",
            "Log directory … is already formatted. Use --ignore-formatted to ignore this directory and format the others.",
            "Check if /var/lib/kafka/data is writable",
            "Check if Zookeeper is healthy",
        ],
        meaning: "",
    },
    LogSign {
        name: "variable-not-set",
        kind: LogSignKind::Vague,
        lines: &["environment variable … is not set", "environment variable not set"],
        meaning: "",
    },
    LogSign {
        name: "missing-configuration",
        kind: LogSignKind::Vague,
        lines: &["Missing required configuration … which has no default value"],
        meaning: "",
    },
    LogSign {
        name: "",
        kind: LogSignKind::Vague,
        lines: &[
            "ClassCastException",
            "ClassNotFoundException",
            "InvalidConfigurationException",
            "IOException",
            "NoSuchFileException",
            "NullPointerException",
            "RestClientException",
            "SSLHandshakeException",
            "UnsupportedVersionException",
            "Connection refused",
            "Is a directory",
            "no such file or directory",
            "Permission denied",
        ],
        meaning: "",
    },
];
