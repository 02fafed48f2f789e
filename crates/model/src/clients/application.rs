//! What the source code and build files of client applications show, such as their libraries and the Kafka features that they use.

use kraftlint_knowledge::neighbour::library::{ClientLibrary, MisplacedClientSetting};
use kraftlint_knowledge::script::ConnectRequest;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// What the source code and build files of a client show.
#[derive(Debug, Default)]
pub struct ApplicationCode {
    /// The application's Kafka libraries. Unless `builds_image` is true, only Spring Boot is listed.
    pub libraries: Vec<UsedLibrary>,
    /// Whether a container image is built from the application's files.
    pub builds_image: bool,
    /// Set if the application reads the brokers' address from another variable than the one that its container sets.
    pub misnamed_variable: Option<Box<MisnamedVariable>>,
    /// The code that makes the client use the protocol of Kafka before 0.11.
    pub old_protocol: Option<Span>,
    /// The features that are used by the code that names the brokers, each with its location.
    pub features: Vec<(ClientFeature, Span)>,
}

/// A client feature that needs more from a cluster than plain producers and consumers do.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ClientFeature {
    /// Transactions, or exactly-once processing.
    Transactions,
    /// A Flink sink with exactly-once delivery.
    FlinkSink,
    ShareGroups,
}

/// A library of an application.
#[derive(Debug)]
pub struct UsedLibrary {
    pub facts: &'static ClientLibrary,
    /// The library's version, or its name if the version is unknown.
    pub version_or_name: Text,
    /// Whether the library's version is known.
    pub has_known_version: bool,
    /// Whether the application seems to retry if Kafka is not up yet.
    pub retries_at_startup: bool,
    /// If the brokers' address starts with a scheme that the library does not accept: the key of the address, and the scheme.
    pub refused_scheme: Option<(Text, Text)>,
}

/// A variable with the brokers' address that a program reads, and the one that its container sets instead.
#[derive(Debug)]
pub struct MisnamedVariable {
    pub name_in_code: Text,
    pub name_in_container: Text,
}

/// A setting in source code or a command that belongs to another client library than the one that gets it.
#[derive(Debug)]
pub struct ForeignSetting {
    pub key: Text,
    pub facts: &'static MisplacedClientSetting,
}

/// The HTTP and JMX requests of a process, apart from the URLs in its variables.
#[derive(Debug, Default)]
pub struct OutgoingRequests {
    /// The requests that create connectors.
    pub connector_requests: Vec<ConnectRequest>,
    /// The addresses from which the process collects metrics.
    pub scrapes: Vec<ScrapeTarget>,
    /// The Schema Registry URLs in the process's image, each as a key and its value.
    pub registry_urls: Vec<(Text, Text)>,
}

/// An address from which a program collects metrics.
#[derive(Debug)]
pub struct ScrapeTarget {
    /// Host and port.
    pub address: Text,
    /// Whether the metrics are collected over HTTP rather than JMX.
    pub is_http: bool,
}

/// What the code of a [`Neighbour`](crate::Neighbour) shows: the source of a Spring application, or the statements for ksqlDB.
#[derive(Debug, Default)]
pub struct NeighbourCode {
    /// The listeners that may lack a setting. Only recorded for the first configuration file of an application.
    pub listeners: Vec<SpringListener>,
    /// The class of a serializer that needs a schema registry and is given none.
    pub serializer_without_registry: Option<Text>,
    /// If the code defines topics: their replication factors, from the classes that have no profile or condition.
    pub replication_factors: Option<Vec<Text>>,
    /// Whether a ksqlDB statement creates or lists connectors.
    pub manages_connectors: bool,
}

/// A method of a Spring application that consumes messages.
#[derive(Debug)]
pub struct SpringListener {
    /// The method's `@KafkaListener` annotation.
    pub annotation: Text,
    /// True if neither the code nor the settings name a consumer group.
    pub lacks_group: bool,
    /// The class of the messages and its package, if it is one of the application's own.
    pub message_class: Option<(Text, String)>,
}
