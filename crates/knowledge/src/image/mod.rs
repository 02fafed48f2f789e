//! Image families: which image a container runs, which Kafka release is in it, and what its entrypoint makes of the container
//! ([`start`]).
//!
//! Each family has a file with everything about it, taken from the images' own scripts, and a row in [`Family`].

mod apache;
mod bitnami;
pub mod bitnami_scripts;
mod confluent;
pub mod contents;
mod debezium;
pub mod demand;
pub mod dockerfile;
mod environment;
mod facts;
mod file_only;
pub mod former;
mod recognise;
pub mod reference;
pub mod samples;
pub mod scripts;
mod start;
mod ubuntu;
mod unknown;
pub mod variable;
mod wurstmeister;

pub use apache::sample_file;
pub use bitnami::{Purpose, login_module};
pub use environment::Environment;
pub use recognise::{Image, recognise};
pub use start::{ConfigFile, Container, MissingId, Started, start};
pub use unknown::guess;

use crate::kafka::version::VersionSet;
use demand::Demand;
use facts::Facts;

/// Defines [`Family`] from one row for each family: its variant, and the facts about it.
macro_rules! families {
    ($($(#[$about:meta])* $family:ident = $facts:path,)*) => {
        /// The entrypoint that a container runs.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
        pub enum Family {
            $($(#[$about])* $family,)*
            /// A server by another vendor that is compatible with Kafka. kraftlint does not treat it as a Kafka node.
            NotKafka,
            /// A client or a tool, judging by its name.
            Tool,
            /// Unknown; the style of the variables may help.
            Unknown,
        }

        impl Family {
            /// Every family of Kafka images.
            pub const NAMED: [Family; [$(stringify!($family)),*].len()] = [$(Family::$family),*];

            fn facts(self) -> &'static Facts {
                match self {
                    $(Family::$family => &$facts,)*
                    Family::Unknown => &unknown::UNKNOWN,
                    Family::NotKafka | Family::Tool => &Facts::NONE,
                }
            }
        }
    };
}

families! {
    /// `apache/kafka`.
    Apache = apache::KAFKA,
    /// `apache/kafka-native`.
    ApacheNative = apache::NATIVE,
    /// `confluentinc/cp-kafka` and the older `cp-enterprise-kafka`.
    Confluent = confluent::KAFKA,
    /// `confluentinc/cp-server`.
    ConfluentServer = confluent::SERVER,
    /// `confluentinc/confluent-local`.
    ConfluentLocal = confluent::LOCAL,
    /// `bitnami/kafka` and its forks.
    Bitnami = bitnami::KAFKA,
    /// `wurstmeister/kafka`: ZooKeeper only.
    Wurstmeister = wurstmeister::KAFKA,
    /// `debezium/kafka`.
    Debezium = debezium::KAFKA,
    /// `ubuntu/kafka` from 4.3 on.
    Ubuntu = ubuntu::KAFKA,
    /// A Kafka image that does not read settings from the environment: the earlier ones of Ubuntu, those of Strimzi, and Docker Hardened Images.
    FileOnly = file_only::KAFKA,
}

impl Family {
    /// The name for display and JSON; `None` if the family is unknown.
    pub fn name(self) -> Option<&'static str> {
        Some(self.facts().name).filter(|name| !name.is_empty())
    }

    /// The family of that [`name`](Family::name).
    pub fn named(name: &str) -> Option<Family> {
        Family::NAMED.iter().copied().find(|f| f.name() == Some(name))
    }

    /// The image's name in a sentence.
    pub fn title(self) -> &'static str {
        self.facts().title
    }

    /// True for an image whose default entrypoint starts a Kafka server.
    pub fn is_kafka(self) -> bool {
        !matches!(self, Family::NotKafka | Family::Tool | Family::Unknown)
    }

    /// Does the entrypoint format a new data directory with the cluster id alone, without users or initial voters?
    pub fn formats_plainly(self) -> bool {
        matches!(
            self,
            Family::Apache
                | Family::ApacheNative
                | Family::Confluent
                | Family::ConfluentServer
                | Family::ConfluentLocal
        )
    }

    /// Where the entrypoint looks for a complete configuration file.
    pub fn config_files(self) -> &'static [&'static str] {
        self.facts().config_files
    }

    /// The file that its entrypoint uses if there is none of these, and no variable becomes a setting.
    pub fn default_file(self) -> Option<&'static str> {
        self.facts().default_file
    }

    /// The variable that names another folder with this file.
    pub fn config_folder(self) -> Option<&'static str> {
        self.facts().config_folder
    }

    /// Whether the entrypoint starts a server if the command begins with `word`. `None` if it runs the command instead.
    pub fn serves(self, word: &str) -> Option<bool> {
        (self.facts().command)(word)
    }

    /// The variables without which the entrypoint stops, apart from the cluster id.
    pub fn demands(self) -> impl Iterator<Item = &'static Demand> {
        self.facts().demands.iter().copied().flatten()
    }

    /// Variables that must be empty, or the entrypoint stops, in every release. With the names that it uses for them.
    pub fn refused_variables(self) -> &'static [(&'static str, &'static str)] {
        self.facts().refused
    }

    /// The releases whose entrypoint rejects KAFKA_ADVERTISED_LISTENERS if KAFKA_PROCESS_ROLES is `controller`.
    pub fn refuses_advertised_on_controller(self) -> VersionSet {
        (self.facts().refuses_advertised_on_controller)()
    }
}
