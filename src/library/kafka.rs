//! What Kafka's releases know and accept.
//!
//! New programs should not start with this module, but with [`lint`](crate::lint).

/// Which values Kafka accepts for a key: `ConfigDef.parseType`, then the validator.
pub mod accepted_values {
    pub use engine::kafka::accepted_values::{Judgement, Verdict, accepts, is_finite, judge, version_rank};
}

/// Hosts and `host:port`.
pub mod address {
    pub use engine::kafka::address::{
        HostPort, host_of, host_port, is_docker_host, is_host_char, is_ip, is_loopback, is_name_of_service,
        is_wildcard, lax_releases, lower, stays_on_machine,
    };
}

/// Every setting of each release.
pub mod catalog {
    pub use engine::kafka::catalog::{
        ChangeKind, Class, Def, DefaultValue, Importance, KeyChange, NUMBERS, Nearest, RELEASES, Scope,
        TableStr, Type, all_releases, broker_default, class, classes, def_at, defs, deprecated_in,
        description, is_extra, is_of_mechanism, key_changes, keys, known_in, nearest, nearest_of_mechanism,
        release_index, similar, strip_listener_prefix, unchanged_in, why_extra,
    };

    // The names of earlier releases.
    pub use engine::kafka::accepted_values::{Verdict, accepts, is_finite, version_rank};
    pub use engine::kafka::catalog::{
        ChangeKind as FateKind, KeyChange as Fate, TableStr as Text, key_changes as fates,
    };

    /// The unit at the end of a key.
    pub mod units {
        pub use engine::kafka::catalog::units::{convertible, is_stated};
    }
}

/// The classes that a setting may name: which exist in a release, and what they can be used for.
pub mod class {
    pub use engine::kafka::class::{Found, find, is_misspelt, is_name, meant};
}

/// Cluster ids: what `kafka-storage format` accepts, and what it writes.
pub mod cluster_id {
    pub use engine::kafka::cluster_id::{
        ClusterId, IdSource, IdValue, OTHER_VARIABLES, canonical, checking_releases, made_from, stored,
    };
}

/// The keys that decide what becomes of the data that a node already has.
pub mod data_keys {
    pub use engine::kafka::data_keys::{Stake, stake};
}

/// Durations as `java.time.Duration.parse` accepts them: `P1DT2H30M1.5S`.
pub mod duration {
    pub use engine::kafka::duration::is_not_negative;
}

/// The history of a key over the releases: the definitions in the catalog as a list of changes.
pub mod history {
    pub use engine::kafka::history::{Step, accepted, documentation, steps, words};
}

/// Services that run Kafka for their customers, by the names of their brokers.
pub mod hosted {
    pub use engine::kafka::hosted::{Service, is_only_hosted, service};
}

/// `sasl.jaas.config`, one login module with its options, and JAAS files, which have named sections of
/// them.
pub mod jaas {
    pub use engine::kafka::jaas::{Entry, Section, is_open, parse, sections};
}

/// Mistakes in the sections of JAAS files.
pub mod jaas_section {
    pub use engine::kafka::jaas_section::{Mistake, hash_comment, mistakes, without_name};
}

/// Java's methods for strings, where they differ from Rust's.
pub mod java {
    pub use engine::kafka::java::trim;
}

/// Kafka's lists: `a, b,c`.
pub mod list {
    pub use engine::kafka::list::{elements, filled, place_of};
}

/// `listeners`, `advertised.listeners` and `listener.security.protocol.map`.
pub mod listener {
    pub use engine::kafka::listener::{
        Listener, Listeners, Mapping, PROTOCOLS, ProtocolMap, ReadListeners, ReadProtocolMap, upper,
    };
}

/// Kafka releases named in paths, download addresses and variables.
pub mod mention {
    pub use engine::kafka::mention::{Mention, releases, says_kafka};
}

/// Certificates and keys in a setting, as PEM text.
pub mod pem {
    pub use engine::kafka::pem::{Pem, certificates, names, private_key};
}

/// Placeholders: parts of a value that a person or another program replaces before Kafka reads the file.
pub mod placeholder {
    pub use engine::kafka::placeholder::{is_blanked, is_in, unknown};
}

/// The names of users: in `super.users`, and what `ssl.principal.mapping.rules` makes of the name in a
/// certificate.
pub mod principal {
    pub use engine::kafka::principal::{entries, is_among, mapped};
}

/// Configuration providers, with which Kafka replaces `${name:path:key}` in a value.
pub mod provider {
    pub use engine::kafka::provider::{is_usual, references, resolves, usual_class, with_holes};
}

/// `process.roles`.
pub mod role {
    pub use engine::kafka::role::Roles;
}

/// The settings of a server or client, and where each of them came from.
pub mod setting {
    pub use engine::kafka::setting::{KafkaSettings, Origin, Setting};
}

/// `kafka-storage format`: would the tool of a release reject this command?
pub mod storage_tool {
    pub use engine::kafka::storage_tool::{
        Directory, Fault, InitialController, Kind, Server, Setting, Stored, faults, initial_controllers,
        newest_grammar,
    };
}

/// Keys of a server that set the same thing, often in different units.
pub mod synonyms {
    pub use engine::kafka::synonyms::{GROUPS, of};
}

/// Trust stores that Java opens, but in which it finds no certificates.
pub mod trust_store {
    pub use engine::kafka::trust_store::needs_password;
}

/// Kafka releases and sets of them.
pub mod version {
    pub use engine::kafka::version::{Named, Parts, Release, VersionSet, with_kraft};
}

/// `controller.quorum.voters` and `controller.quorum.bootstrap.servers`.
pub mod voter {
    pub use engine::kafka::voter::{Fault, ReadVoters, Server, Voter, Voters, bootstrap_servers};
}
