//! What the code and the build files of applications say.

use crate::table::ProcessRef;
use knowledge::neighbour::library::{Library, Misplaced};
use reading::source::FileId;
use reading::text::Text;

/// A library of an application.
#[derive(Debug)]
pub struct UsedLibrary {
    /// The service; `None` for Spring Boot in an application that none builds.
    pub process: Option<ProcessRef>,
    /// The facts about the library.
    pub facts: &'static Library,
    /// Its release, or its name if the release is open.
    pub text: Text,
    /// Whether the release is known.
    pub is_exact: bool,
    /// The program seems to try again if Kafka does not answer yet.
    pub is_patient: bool,
}

/// A variable with the brokers' address that a program reads, and the one that its service sets instead.
#[derive(Debug)]
pub struct Misnamed {
    /// The service.
    pub process: ProcessRef,
    /// The name in the code.
    pub read: Text,
    /// The name in the service.
    pub set: Text,
}

/// A setting in the code that this client does not know.
#[derive(Debug)]
pub struct ForeignSetting {
    /// The setting.
    pub key: Text,
    /// The facts.
    pub facts: &'static Misplaced,
}

/// An address from which a program collects metrics.
#[derive(Debug)]
pub struct Scrape {
    /// The program.
    pub process: ProcessRef,
    /// Host and port.
    pub address: Text,
    /// It asks over HTTP, not over JMX.
    pub is_http: bool,
}

/// A method of a Spring application that gets messages.
#[derive(Debug)]
pub struct SpringListener {
    /// The file with the application's settings.
    pub settings: FileId,
    /// `@KafkaListener`.
    pub annotation: Text,
    /// Neither the code nor the settings name a consumer group.
    pub lacks_group: bool,
    /// The class of the messages and its package, if it is one of the application's own.
    pub class: Option<(Text, String)>,
}

/// An application whose code defines topics.
#[derive(Debug)]
pub struct TopicMaker {
    /// A file with its settings.
    pub settings: FileId,
    /// The numbers of replicas that the code has, in classes without profiles and conditions.
    pub replicas: Vec<Text>,
}
