//! Kafka clients, calls of Kafka's command-line tools, and topics.

use std::sync::Arc;

use super::application::ApplicationCode;
use crate::deployments::deployment::{Deployment, Process};
use crate::table::ProcessRef;
use kraftlint_knowledge::kafka::catalog::ConfigScope;
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_knowledge::kafka::setting::KafkaSettings;
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_knowledge::script::{BrokerToolCall, CreateTopic};
use kraftlint_reading::gap::InputGap;
use kraftlint_reading::source::{FileId, Span};
use kraftlint_reading::text::Text;

/// The kind of client.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ClientKind {
    /// It produces records.
    Producer,
    /// It consumes records.
    Consumer,
    /// It administers the cluster.
    Admin,
    /// A service that is configured with the brokers' addresses; what it does with them is unknown.
    Service,
}

impl ClientKind {
    /// The name used in JSON.
    pub fn name(self) -> &'static str {
        match self {
            ClientKind::Producer => "producer",
            ClientKind::Consumer => "consumer",
            ClientKind::Admin => "admin",
            ClientKind::Service => "service",
        }
    }

    /// The keys that such a client has; `None` for a program, which has its own.
    pub fn scope(self) -> Option<ConfigScope> {
        match self {
            ClientKind::Producer => Some(ConfigScope::Producer),
            ClientKind::Consumer => Some(ConfigScope::Consumer),
            ClientKind::Admin => Some(ConfigScope::Admin),
            ClientKind::Service => None,
        }
    }
}

/// Something that connects to brokers.
#[derive(Debug)]
pub struct Client {
    /// Unique in the run.
    pub name: String,
    /// Its kind.
    pub kind: ClientKind,
    /// The files that configure it.
    pub files: Vec<FileId>,
    /// The folder of the first of them.
    pub folder: String,
    /// The place that represents the whole client.
    pub anchor: Span,
    /// The values with bootstrap servers, and the key or variable of each.
    pub bootstrap: Vec<(Text, Text)>,
    /// Nothing names the brokers: `bootstrap` has the default of its library, at the place of something else.
    pub asks_default: bool,
    /// Its settings; empty for a service.
    pub settings: KafkaSettings,
    /// The settings of the clients inside a service, by kind.
    pub parts: Vec<(ClientKind, KafkaSettings)>,
    /// The settings for the login of an application that has its own names for them.
    pub login: KafkaSettings,
    /// Nothing else in its files speaks of a login or encryption.
    pub is_whole: bool,
    /// Why it may have more settings than those that are known.
    pub incomplete: Option<InputGap>,
    /// Project and service, if it is a service.
    pub process: Option<ProcessRef>,
    /// The releases that its client library may have; none if it is a service, which does not say.
    pub versions: VersionSet,
    /// The profile that somebody has to choose for these settings to count.
    pub profile: Option<String>,
    /// What its code and its build files say.
    pub application: ApplicationCode,
    /// What its settings say about the records that it writes.
    pub output: ProducerOutput,
}

/// What the settings of a client say about the records that it writes.
#[derive(Debug, Default)]
pub struct ProducerOutput {
    /// The topics that they name. Its code may name others.
    pub topics: Vec<Text>,
    /// It writes with Kafka's Java producer.
    pub has_java_producer: bool,
    /// One of them may limit the size of its messages, under any name.
    pub names_limit: bool,
}

impl Client {
    /// The client in a service that is not one of Kafka's own programs.
    pub fn of_process(
        name: String,
        at: ProcessRef,
        (deployment, process): (&Deployment, &Process),
        bootstrap: Vec<(Text, Text)>,
    ) -> Self {
        Self {
            name,
            kind: ClientKind::Service,
            files: vec![process.file],
            folder: deployment.folder.clone(),
            anchor: process.name.span(),
            bootstrap,
            asks_default: false,
            settings: KafkaSettings::default(),
            parts: Vec::new(),
            login: KafkaSettings::default(),
            is_whole: false,
            incomplete: None,
            process: Some(at),
            versions: VersionSet::NONE,
            profile: None,
            application: ApplicationCode::default(),
            output: ProducerOutput::default(),
        }
    }

    /// The releases by which its settings are judged. The clients inside a service may have any.
    pub fn releases(&self) -> VersionSet {
        if self.versions.is_empty() && !self.parts.is_empty() { VersionSet::all() } else { self.versions }
    }

    /// The settings of the producers (consumers, admin clients) in it.
    pub fn settings_as(&self, kind: ClientKind) -> impl Iterator<Item = &KafkaSettings> {
        let own = (self.kind == kind).then_some(&self.settings);
        own.into_iter()
            .chain(self.parts.iter().filter(move |(k, _)| *k == kind).map(|(_, settings)| settings))
    }

    /// Its settings, and those of the clients inside it.
    pub fn all_settings(&self) -> impl Iterator<Item = &KafkaSettings> {
        self.parts.iter().map(|(_, settings)| settings).chain([&self.settings])
    }

    /// Does the value of `key` still have to be filled in, by a person or another program? In an incomplete
    /// file without an address, this is true for every empty value.
    pub fn is_to_fill(&self, key: &str) -> bool {
        self.all_settings().any(|settings| {
            let is_empty = |key: &str| settings.get(key).is_some_and(|s| s.value.as_str().trim().is_empty());
            let value = settings.get(key).map_or("", |s| s.value.as_str());
            // KL509 reports values that a configuration provider should fill in, but does not.
            placeholder::is_in(value)
                || value.contains("${")
                || is_empty("bootstrap.servers") && is_empty(key)
        })
    }

    /// The settings of a client's producers, also from a file that producers share with other clients.
    pub fn producer_settings(&self) -> impl Iterator<Item = &KafkaSettings> {
        let is_shared = self.kind == ClientKind::Admin && self.settings.get("max.request.size").is_some();
        self.settings_as(ClientKind::Producer).chain(is_shared.then_some(&self.settings))
    }
}

/// A tool that a container or a script runs against a broker.
#[derive(Debug)]
pub struct ToolInvocation {
    /// Who runs it.
    pub runner: ToolRunner,
    /// What to call it, if the name of its runner would be misread.
    pub name: Option<String>,
    /// The command.
    pub call: BrokerToolCall,
    /// The settings in its file, if that is here, or on its command line.
    pub settings: Option<Arc<KafkaSettings>>,
    /// It asks the node in whose container it runs, as a health check does. Whether its address is right is asked elsewhere.
    pub asks_own_node: bool,
}

/// Who runs a tool.
#[derive(Debug)]
pub enum ToolRunner {
    /// The container of this service.
    Container(ProcessRef),
    /// A script that no container has.
    Script {
        /// Its name, for display.
        name: String,
        /// Its folder.
        folder: String,
        /// It runs on the host of the containers. Otherwise, the files do not say where.
        is_on_host: bool,
    },
}

impl ToolInvocation {
    /// Its container, if it runs in one.
    pub fn process(&self) -> Option<ProcessRef> {
        if let ToolRunner::Container(at) = self.runner { Some(at) } else { None }
    }

    /// The settings in its file. Those on its command line may be for librdkafka, which has other names.
    pub fn file(&self) -> Option<&KafkaSettings> {
        if self.call.file.is_some() { self.settings.as_deref() } else { None }
    }
}

/// A topic that a command or an operator creates.
#[derive(Debug)]
pub struct Topic {
    /// Its name.
    pub name: Text,
    /// `--partitions`.
    pub partitions: Option<Text>,
    /// `--replication-factor`.
    pub replication: Option<Text>,
    /// `--config`.
    pub configs: Vec<(Text, Text)>,
    /// `--bootstrap-server`.
    pub bootstrap: Option<Text>,
    /// It runs on another machine, or in Kubernetes.
    pub is_remote: bool,
    /// The folder of the file with the command.
    pub folder: String,
    /// The project and service that run the command.
    pub process: Option<ProcessRef>,
    /// The first node of its cluster, if it is a resource for an operator.
    pub owner: Option<crate::table::NodeRef>,
    /// The whole command.
    pub span: Span,
}

impl Topic {
    /// The topic of a command in `folder`, if it names one.
    pub fn of(command: &CreateTopic, folder: &str, process: Option<ProcessRef>) -> Option<Topic> {
        let CreateTopic {
            name,
            partitions,
            replication_factor: replication,
            configs,
            bootstrap,
            is_remote,
            span,
            ..
        } = command.clone();
        Some(Topic {
            name: name?,
            partitions,
            replication,
            configs,
            bootstrap,
            is_remote,
            folder: folder.to_owned(),
            process,
            owner: None,
            span,
        })
    }

    /// The path after `--add-config-file`, as long as the keys in that file are unknown.
    pub fn unread_config_file(&self) -> Option<&Text> {
        let (keys, file) = self.configs.last()?;
        (keys.slice().is_all_hole() && keys.span() == file.span()).then_some(file)
    }
}

/// A property file with the settings of a topic, which no command is known to apply.
#[derive(Debug)]
pub struct TopicFile {
    /// The file.
    pub file: FileId,
    /// The topic that its keys or its name suggest.
    pub name: Option<String>,
    /// `max.message.bytes`.
    pub limit: Option<Text>,
}
