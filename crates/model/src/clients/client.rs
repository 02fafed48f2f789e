//! Kafka clients, and calls of Kafka's command-line tools.

use std::sync::Arc;

use super::application::ApplicationCode;
use crate::deployments::deployment::Deployment;
use crate::deployments::process::Process;
use crate::table::ProcessRef;
use kraftlint_knowledge::kafka::catalog::ConfigScope;
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_knowledge::kafka::setting::KafkaSettings;
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_knowledge::script::BrokerToolCall;
use kraftlint_reading::gap::InputGap;
use kraftlint_reading::source::{FileId, Span};
use kraftlint_reading::text::Text;

/// The kind of client.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ClientKind {
    Producer,
    Consumer,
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

    /// The catalog scope with the keys of this kind of client; `None` for a service, which has its own keys.
    pub fn scope(self) -> Option<ConfigScope> {
        match self {
            ClientKind::Producer => Some(ConfigScope::Producer),
            ClientKind::Consumer => Some(ConfigScope::Consumer),
            ClientKind::Admin => Some(ConfigScope::Admin),
            ClientKind::Service => None,
        }
    }
}

/// A program that connects to brokers.
#[derive(Debug)]
pub struct Client {
    /// The long name, which is unique in the run.
    pub name: String,
    pub kind: ClientKind,
    /// The files that configure the client.
    pub files: Vec<FileId>,
    /// The folder of the first file that configures the client.
    pub folder: String,
    /// The place that represents the whole client.
    pub anchor: Span,
    /// The settings with bootstrap servers, each as the name of the key or variable and its value.
    pub bootstrap: Vec<(Text, Text)>,
    /// Whether nothing names the brokers. `bootstrap` then holds the library's default, and its span does not point at an address.
    pub uses_default_bootstrap: bool,
    /// The client's settings; empty for a service.
    pub settings: KafkaSettings,
    /// The settings of the clients inside a service, by kind.
    pub embedded_clients: Vec<(ClientKind, KafkaSettings)>,
    /// The authentication settings of an application that has its own names for them.
    pub auth_settings: KafkaSettings,
    /// Whether nothing else in the client's files mentions authentication or encryption.
    pub has_all_security_settings: bool,
    /// Why the client may have more settings than the files show.
    pub settings_gap: Option<InputGap>,
    /// The client's container, if it runs in one.
    pub process: Option<ProcessRef>,
    /// The releases that the client library may have; empty for a service, whose library is unknown.
    pub versions: VersionSet,
    /// The profile that must be active for these settings to apply.
    pub profile: Option<String>,
    /// What the client's source code and build files show.
    pub application: ApplicationCode,
    /// What the client's settings say about the records that it writes.
    pub output: ProducerOutput,
}

impl Client {
    /// Creates the client for a service that is not one of Kafka's own programs.
    pub fn of_process(
        name: String,
        process_ref: ProcessRef,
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
            uses_default_bootstrap: false,
            settings: KafkaSettings::default(),
            embedded_clients: Vec::new(),
            auth_settings: KafkaSettings::default(),
            has_all_security_settings: false,
            settings_gap: None,
            process: Some(process_ref),
            versions: VersionSet::NONE,
            profile: None,
            application: ApplicationCode::default(),
            output: ProducerOutput::default(),
        }
    }

    /// The releases against which the client's settings are checked. The clients inside a service may have any release.
    pub fn releases(&self) -> VersionSet {
        if self.versions.is_empty() && !self.embedded_clients.is_empty() {
            VersionSet::all()
        } else {
            self.versions
        }
    }

    /// The settings for one `kind` of client: the client's own if it is of that kind, and those of its embedded clients of that kind.
    pub fn settings_as(&self, kind: ClientKind) -> impl Iterator<Item = &KafkaSettings> {
        let own = (self.kind == kind).then_some(&self.settings);
        let embedded = self.embedded_clients.iter().filter(move |(embedded_kind, _)| *embedded_kind == kind);
        own.into_iter().chain(embedded.map(|(_, settings)| settings))
    }

    /// The settings of the embedded clients, followed by the client's own.
    pub fn all_settings(&self) -> impl Iterator<Item = &KafkaSettings> {
        self.embedded_clients.iter().map(|(_, settings)| settings).chain([&self.settings])
    }

    /// Whether a person or another program still has to fill in the value of `key`. If `bootstrap.servers` is empty, this is true for
    /// every empty value.
    pub fn is_left_to_fill_in(&self, key: &str) -> bool {
        self.all_settings().any(|settings| {
            let is_empty = |key: &str| settings.get(key).is_some_and(|s| s.value.as_str().trim().is_empty());
            let value = settings.get(key).map_or("", |s| s.value.as_str());
            // `${…}` is left to a configuration provider. KL509 reports it if no provider resolves it.
            placeholder::has_placeholder(value)
                || value.contains("${")
                || (is_empty("bootstrap.servers") && is_empty(key))
        })
    }

    /// The settings of a client's producers, also from a file that producers share with other clients.
    pub fn producer_settings(&self) -> impl Iterator<Item = &KafkaSettings> {
        // A producer's key in the settings of an admin client suggests that producers use the same file.
        let is_shared = self.kind == ClientKind::Admin && self.settings.get("max.request.size").is_some();
        self.settings_as(ClientKind::Producer).chain(is_shared.then_some(&self.settings))
    }
}

/// What the settings of a client say about the records that it writes.
#[derive(Debug, Default)]
pub struct ProducerOutput {
    /// The topics that the settings name. The client's code may name others.
    pub topics: Vec<Text>,
    /// Whether the client writes with Kafka's Java producer.
    pub has_java_producer: bool,
    /// Whether a setting may limit the size of the client's messages, under any name.
    pub may_set_size_limit: bool,
}

/// A tool that a container or a script runs against a broker.
#[derive(Debug)]
pub struct ToolInvocation {
    pub runner: ToolRunner,
    /// The name for messages, if the name of the runner would be misleading.
    pub name: Option<String>,
    pub call: BrokerToolCall,
    /// The settings in the tool's configuration file, if that is available, or on its command line.
    pub settings: Option<Arc<KafkaSettings>>,
    /// Whether the tool connects to the node in whose container it runs, as a health check does. Such an address is checked separately.
    pub connects_to_own_node: bool,
}

impl ToolInvocation {
    /// The container that runs the tool, if any.
    pub fn process(&self) -> Option<ProcessRef> {
        if let ToolRunner::Container(at) = self.runner { Some(at) } else { None }
    }

    /// The settings in the tool's configuration file. Command-line settings are left out, because they may use librdkafka's names.
    pub fn file_settings(&self) -> Option<&KafkaSettings> {
        if self.call.file.is_some() { self.settings.as_deref() } else { None }
    }
}

/// The container or script that runs a tool.
#[derive(Debug)]
pub enum ToolRunner {
    Container(ProcessRef),
    /// A script that is not part of any container.
    Script {
        /// The script's name, for display.
        name: String,
        folder: String,
        /// Whether the script runs on the host of the containers. If false, the files do not show where it runs.
        is_on_host: bool,
    },
}
