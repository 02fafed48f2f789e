//! Kafka's container images: which image a container runs, which Kafka release it contains, and which settings its entrypoint
//! generates.
//!
//! Each image has a file with its [`ImageFacts`], taken from the image's own scripts, and a row in `IMAGES`.

mod apache;
mod bitnami;
mod bitnami_keys;
mod bitnami_login;
pub mod bitnami_scripts;
mod bitnami_security;
mod configure_script;
mod confluent;
mod confluent_keys;
mod confluent_releases;
pub mod contents;
mod debezium;
pub mod dockerfile;
mod environment;
mod facts;
mod file_only;
mod java;
mod recognise;
pub mod reference;
pub mod required_variables;
mod sample_settings;
pub mod samples;
pub mod scripts;
mod start;
mod startup_files;
mod storage;
pub mod style;
mod tools;
mod ubuntu;
mod unknown;
pub mod variable;
mod wurstmeister;

pub use apache::CLUSTER_ID as APACHE_CLUSTER_ID;
pub use bitnami::DATA_FOLDER as BITNAMI_DATA_FOLDER;
pub use bitnami_login::{SaslListenerPurpose, login_module};
pub use environment::ContainerEnvironment;
pub use facts::{ImageFacts, WrittenFolders};
pub use java::ImageJvm;
pub use recognise::{RecognisedImage, identify, recognise};
pub use sample_settings::sample_file;
pub use start::{ConfigFile, EntrypointInput, EntrypointResult, MissingId};
pub use storage::{DataFolder, DataKind, EntrypointFormatting, LogDirs};
pub use tools::ToolPaths;
pub use unknown::guess_family;

/// Every known Kafka image. If several list the same repository, the first one applies.
pub const IMAGES: &[&ImageFacts] = &[
    &apache::KAFKA,
    &apache::NATIVE,
    &confluent::KAFKA,
    &confluent::SERVER,
    &confluent::LOCAL,
    &bitnami::KAFKA,
    &wurstmeister::KAFKA,
    &debezium::KAFKA,
    &ubuntu::KAFKA,
    &file_only::KAFKA,
];

/// The entrypoint that a container runs. Rules use it to check for the quirks of particular scripts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Family {
    /// `apache/kafka`.
    Apache,
    /// `apache/kafka-native`.
    ApacheNative,
    /// `confluentinc/cp-kafka` and the older `cp-enterprise-kafka`.
    Confluent,
    /// `confluentinc/cp-server`.
    ConfluentServer,
    /// `confluentinc/confluent-local`.
    ConfluentLocal,
    /// `bitnami/kafka` and its forks.
    Bitnami,
    /// `wurstmeister/kafka`: ZooKeeper only.
    Wurstmeister,
    /// `debezium/kafka`.
    Debezium,
    /// `ubuntu/kafka` from 4.3 on.
    Ubuntu,
    /// A Kafka image that does not read settings from the environment: Ubuntu's before 4.3, Strimzi's, and Docker Hardened Images.
    FileOnly,
    /// A server by another vendor that is compatible with Kafka. kraftlint does not treat it as a Kafka node.
    NotKafka,
    /// A client or a tool, judging by its name.
    Tool,
    /// An unrecognised image. Its variables may still follow a known naming convention.
    Unknown,
}

impl Family {
    /// The families that `[images]` in `kraftlint.toml` can name.
    pub const NAMED: [Family; 10] = [
        Family::Apache,
        Family::ApacheNative,
        Family::Confluent,
        Family::ConfluentServer,
        Family::ConfluentLocal,
        Family::Bitnami,
        Family::Wurstmeister,
        Family::Debezium,
        Family::Ubuntu,
        Family::FileOnly,
    ];

    /// The name in `[images]` and in JSON. `None` for `NotKafka`, `Tool` and `Unknown`.
    pub fn name(self) -> Option<&'static str> {
        of_family(self).name()
    }
}

/// The facts about the image that `family` is named after. Other images of that family have their own.
pub fn of_family(family: Family) -> &'static ImageFacts {
    match family {
        Family::Apache => &apache::KAFKA,
        Family::ApacheNative => &apache::NATIVE,
        Family::Confluent => &confluent::KAFKA,
        Family::ConfluentServer => &confluent::SERVER,
        Family::ConfluentLocal => &confluent::LOCAL,
        Family::Bitnami => &bitnami::KAFKA,
        Family::Wurstmeister => &wurstmeister::KAFKA,
        Family::Debezium => &debezium::KAFKA,
        Family::Ubuntu => &ubuntu::KAFKA,
        Family::FileOnly => &file_only::KAFKA,
        Family::NotKafka => &ImageFacts { family: Family::NotKafka, ..ImageFacts::NONE },
        Family::Tool => &ImageFacts { family: Family::Tool, ..ImageFacts::NONE },
        Family::Unknown => &unknown::UNKNOWN,
    }
}
