//! What the source code and build files of client applications show, such as their libraries and the Kafka features that they use.

use kraftlint_knowledge::neighbour::library::{ClientLibrary, MisplacedClientSetting};
use kraftlint_knowledge::script::ConnectRequest;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// What the code and the build files of a client say.
#[derive(Debug, Default)]
pub struct ApplicationCode {
    /// Its libraries for Kafka. Outside containers, only Spring Boot counts.
    pub libraries: Vec<UsedLibrary>,
    /// A container is built from its files.
    pub is_built: bool,
    /// It reads the brokers' address from another variable than the one that it gets.
    pub misnamed: Option<Box<MisnamedVariable>>,
    /// The code that makes it speak as Kafka before 0.11 did.
    pub old_protocol: Option<Span>,
    /// What the code that names the brokers asks for, and where.
    pub features: Vec<(ClientFeature, Span)>,
}

/// What needs more of a cluster than plain producers and consumers do.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ClientFeature {
    /// Transactions, or exactly-once processing.
    Transactions,
    /// A sink of Flink that writes each record exactly once.
    FlinkSink,
    /// Share groups.
    ShareGroups,
}

/// A library of an application.
#[derive(Debug)]
pub struct UsedLibrary {
    /// The facts about the library.
    pub facts: &'static ClientLibrary,
    /// Its release, or its name if the release is open.
    pub text: Text,
    /// Whether the release is known.
    pub is_exact: bool,
    /// The program seems to try again if Kafka does not answer yet.
    pub is_patient: bool,
    /// A scheme before the brokers' address that it does not accept, with the key of that address.
    pub refused_scheme: Option<(Text, Text)>,
}

/// A variable with the brokers' address that a program reads, and the one that its container sets instead.
#[derive(Debug)]
pub struct MisnamedVariable {
    /// The name in the code.
    pub read: Text,
    /// The name in the container.
    pub set: Text,
}

/// A setting in the code that this client does not know.
#[derive(Debug)]
pub struct ForeignSetting {
    /// The setting.
    pub key: Text,
    /// The facts.
    pub facts: &'static MisplacedClientSetting,
}

/// Whom a process asks over HTTP or JMX, apart from the URLs in its variables.
#[derive(Debug, Default)]
pub struct OutgoingRequests {
    /// Its requests that create connectors.
    pub requests: Vec<ConnectRequest>,
    /// The addresses from which it collects metrics.
    pub scrapes: Vec<ScrapeTarget>,
    /// The addresses of Schema Registry in its image, each with its key.
    pub registries: Vec<(Text, Text)>,
}

/// An address from which a program collects metrics.
#[derive(Debug)]
pub struct ScrapeTarget {
    /// Host and port.
    pub address: Text,
    /// It asks over HTTP, not over JMX.
    pub is_http: bool,
}

/// What the code that a neighbour runs says: that of a Spring application, or the statements for ksqlDB.
#[derive(Debug, Default)]
pub struct OwnCode {
    /// The listeners that may lack a setting. Only the first file of an application has them.
    pub listeners: Vec<SpringListener>,
    /// The class of a serializer that needs a schema registry and is given none.
    pub without_registry: Option<Text>,
    /// If it defines topics: their numbers of replicas, in classes without profiles and conditions.
    pub replicas: Option<Vec<Text>>,
    /// A statement creates or lists connectors.
    pub manages_connectors: bool,
}

/// A method of a Spring application that gets messages.
#[derive(Debug)]
pub struct SpringListener {
    /// `@KafkaListener`.
    pub annotation: Text,
    /// Neither the code nor the settings name a consumer group.
    pub lacks_group: bool,
    /// The class of the messages and its package, if it is one of the application's own.
    pub class: Option<(Text, String)>,
}
