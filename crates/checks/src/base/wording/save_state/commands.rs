//! Which tools to ask about a cluster, and at which address.

use super::preamble::{StatePreamble, is_name};
use super::tool_broker::ToolBroker;
use crate::base::context::revision::Revision;
use crate::base::diagnostic::Secrets;
use crate::base::prelude::*;
use crate::base::shell_word::quoted;
use crate::base::wording::config_form::ConfigForm;
use crate::base::wording::tools::{is_made_up, is_open};

struct Question {
    file: &'static str,
    tool: &'static str,
    arguments: &'static str,
}

const ALL_SETTINGS: &str = "--describe --all --entity-type brokers";

const FOR_ALL: [Question; 3] = [
    Question { file: "topics.txt", tool: "topics", arguments: "--describe" },
    Question { file: "topic-configs.txt", tool: "configs", arguments: "--describe --entity-type topics" },
    Question { file: "brokers.txt", tool: "configs", arguments: ALL_SETTINGS },
];

const FOR_KRAFT: [Question; 2] = [
    Question { file: "quorum.txt", tool: "metadata-quorum", arguments: "describe --status" },
    Question { file: "features.txt", tool: "features", arguments: "describe" },
];

/// What saves the state of one cluster. All words are quoted for a shell.
#[derive(Debug)]
pub struct StateCommands {
    /// The name of the cluster.
    pub cluster: String,
    /// What the user has to know and to supply.
    pub preamble: StatePreamble,
    /// The words before each command, such as `docker exec kafka`.
    pub entrance: Vec<String>,
    /// What to save. Outputs for the same file follow each other.
    pub outputs: Vec<StateOutput>,
}

/// One run of a tool.
#[derive(Debug)]
pub struct StateOutput {
    /// The file for what it prints.
    pub file: &'static str,
    /// The tool with its arguments.
    pub command: String,
}

/// The commands for each cluster that has a broker.
pub fn commands(revision: &Revision) -> Vec<StateCommands> {
    let (model, sources) = (&revision.model, &revision.report.sources);
    let secrets = &Secrets::new(sources);

    let mut targets = Vec::new();
    for cluster in revision.clusters.iter() {
        let nodes: Vec<&Node> = cluster.nodes.iter().filter_map(|at| model.node(*at)).collect();
        let (controllers, brokers): (Vec<&Node>, Vec<&Node>) =
            nodes.into_iter().partition(|node| node.is_controller() && !node.is_broker());
        let rank = |node: &&Node| (!node.serves_clients(), node.image.facts.is_native);
        let Some(node) = brokers.into_iter().min_by_key(rank) else { continue };

        let entrance = ToolBroker { model, sources, node, tools: KafkaTools::in_revision(model, node) };
        targets.push(Target { cluster, entrance, controllers, secrets });
    }

    let suffix = |index: usize| if targets.len() == 1 { String::new() } else { format!("_{}", index + 1) };
    targets.iter().enumerate().map(|(index, target)| target.commands(suffix(index))).collect()
}

/// A cluster to ask.
struct Target<'m> {
    cluster: &'m Cluster,
    entrance: ToolBroker<'m>,
    /// Those that are not brokers too.
    controllers: Vec<&'m Node>,
    secrets: &'m Secrets<'m>,
}

impl Target<'_> {
    fn commands(&self, suffix: String) -> StateCommands {
        let mut preamble = StatePreamble { suffix, ..StatePreamble::default() };
        let login = self.login(&mut preamble);
        let entrance = self.entrance.words(login.as_deref(), &mut preamble);
        let connection = match (self.address(&mut preamble), login) {
            (address, Some(file)) => format!("--bootstrap-server {address} --command-config {file}"),
            (address, None) => format!("--bootstrap-server {address}"),
        };

        let broker = self.entrance.node;
        let has_quorum = broker.is_kraft() && broker.versions.intersects(VersionSet::since((3, 3, 0)));
        let for_kraft = if has_quorum { FOR_KRAFT.as_slice() } else { &[] };

        let mut outputs = Vec::new();
        for Question { file, tool, arguments } in FOR_ALL.iter().chain(for_kraft) {
            outputs
                .push(StateOutput { file, command: format!("{} {connection} {arguments}", self.tool(tool)) });
        }
        outputs.extend(self.ask_controllers(&mut preamble));
        StateCommands { cluster: self.cluster.name.clone(), preamble, entrance, outputs }
    }

    fn tool(&self, name: &str) -> String {
        quoted(&self.entrance.tools.program(name)).into_owned()
    }

    /// The word for the file with the client settings, unless the listener needs none.
    fn login(&self, preamble: &mut StatePreamble) -> Option<String> {
        let purpose = match self.entrance.tools.protocol {
            Some("PLAINTEXT") => return None,
            Some(protocol) => format!(" for {protocol}"),
            None => ", or /dev/null if none are needed".to_owned(),
        };
        let place = self.entrance.place_of_files();
        let meaning = format!("the full path of a file {place} with admin client settings{purpose}");
        Some(preamble.ask("KAFKA_COMMAND_CONFIG", &meaning))
    }

    fn address(&self, preamble: &mut StatePreamble) -> String {
        let address = self.entrance.tools.address.as_str();
        let (host, port) = address.rsplit_once(':').unwrap_or_default();
        let is_secret = self.has_secret("listeners") || self.has_secret("advertised.listeners");
        let is_elsewhere = self.entrance.is_other_pod() && address::is_loopback(host);
        let known = (host != "HOST" && port != "PORT" && !is_secret && !is_elsewhere).then_some(address);

        let port = if is_secret { "PORT" } else { port };
        let (variable, meaning) = ("KAFKA_ADDRESS", format!("the address of a broker, as HOST:{port}"));
        match self.entrance.form() {
            ConfigForm::Chart if !address::is_loopback(host) => {
                preamble.guess_or_ask(known, variable, &meaning)
            }
            _ => preamble.name_or_ask(known, variable, &meaning),
        }
    }

    /// Does a part of this setting of the broker come from a secret?
    fn has_secret(&self, key: &str) -> bool {
        let Some(Setting { value, .. }) = self.entrance.node.settings.get(key) else { return false };
        self.secrets.value(key, value.as_str(), &value.slice().spans()) != value.as_str()
    }

    /// Brokers do not know the settings of a dedicated controller.
    fn ask_controllers(&self, preamble: &mut StatePreamble) -> Vec<StateOutput> {
        let (broker, able) = (self.entrance.node, VersionSet::since((3, 7, 0)));
        if self.controllers.is_empty() || !broker.is_kraft() || !broker.versions.intersects(able) {
            return Vec::new();
        }
        let ids: Option<Vec<i32>> = self.controllers.iter().map(|node| id_if_open(node, able)).collect();
        let (Some(ids), Some(address)) = (ids, self.quorum_address()) else {
            preamble.note(
                "The controllers' own settings are skipped, because these files show no way to query them.",
            );
            return Vec::new();
        };
        preamble.note("controllers.txt needs metadata.version 3.7 or later; with an older one, delete it.");

        let start = format!("{} --bootstrap-controller {}", self.tool("configs"), quoted(address));
        let command = |id| format!("{start} {ALL_SETTINGS} --entity-name {id}");
        ids.into_iter().map(|id| StateOutput { file: "controllers.txt", command: command(id) }).collect()
    }

    /// An address at which the broker finds a controller, which then names the others.
    fn quorum_address(&self) -> Option<&str> {
        let ToolBroker { model, node, .. } = self.entrance;
        let keys = ["controller.quorum.voters", "controller.quorum.bootstrap.servers"];
        if keys.iter().any(|key| self.has_secret(key)) || self.entrance.form() == ConfigForm::Chart {
            return None;
        }

        let list = &keys.iter().find_map(|key| node.settings.get(key))?.value;
        let address = list.as_str().split(',').next()?.rsplit('@').next()?.trim();
        (is_name(address) && !is_made_up(model, node, address)).then_some(address)
    }
}

/// The id of a controller that answers a tool without client settings.
fn id_if_open(controller: &Node, releases: VersionSet) -> Option<i32> {
    let listener = *controller.controller_listeners()?.first()?;
    // An older controller may send the tool on to 0.0.0.0.
    let is_wildcard = listener.host().is_some_and(|host| !host.is_empty() && address::is_wildcard(host));
    if is_wildcard && !controller.versions.is_subset_of(VersionSet::since((4, 0, 0))) {
        return None;
    }

    let answers = controller.versions.intersects(releases) && is_open(controller, listener.name);
    if answers { controller.id() } else { None }
}
