//! Calls of the tools that connect to a broker: Kafka's own, Confluent's `cub kafka-ready`, and kcat.
//!
//! A call may run on the script's own machine or in a container. Its client settings are dropped if the rest of the script may change them.

mod command_line;
mod containers;

use super::{Command, Script};
use command_line::{KCAT_FILE_OPTION, parse_call};

use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::{Span, path};
use kraftlint_reading::text::Text;

/// A tool that is given the address of a broker.
#[derive(Debug, Clone)]
pub struct BrokerToolCall {
    /// The tool, without its folder.
    pub tool: String,
    /// The option with the addresses.
    pub option: &'static str,
    /// The bootstrap addresses.
    pub servers: Text,
    /// The other arguments, concatenated. Calls with the same arguments may be alternative attempts, of which only one has to succeed.
    pub other_arguments: String,
    /// The option that takes a file with client settings, such as `--command-config`.
    pub file_option: &'static str,
    /// The file with client settings, if it is their only source and the script at most writes it once.
    pub file: Option<Text>,
    /// The settings on the command line, if the call always runs and has no file: `-X key=value`, `--producer-property key=value`.
    pub properties: Vec<(Text, Text)>,
    /// Whether the script itself writes `file`.
    pub is_file_written_by_script: bool,
    /// The topic that a console producer or consumer uses.
    pub topic: Option<Text>,
    /// The URL of the Schema Registry, if it is known. The default URL has the span of the tool's name.
    pub registry: Option<Text>,
    /// Whether the call certainly has no client settings, and so uses PLAINTEXT.
    pub has_no_settings: bool,
    /// Whether the tool connects to the advertised addresses after bootstrapping. `kcat -L` only prints them.
    pub follows_advertised_addresses: bool,
    /// Whether the call may not run, as in a branch, a loop or a function.
    pub is_conditional: bool,
    /// The whole command.
    pub span: Span,
}

impl BrokerToolCall {
    /// Returns `true` if the call creates, alters or deletes something in the cluster.
    fn changes_cluster(&self) -> bool {
        ["--create", "--alter", "--add", "--delete"].iter().any(|verb| self.other_arguments.contains(verb))
    }

    /// Returns `true` if the call changes the cluster, and either always runs or has `--create`.
    fn is_setup_step(&self) -> bool {
        self.changes_cluster() && (!self.is_conditional || self.other_arguments.contains("--create"))
    }
}

impl Script {
    /// Returns the calls of broker tools in the containers of services, each with the name of its container. Their `file` is `None`.
    pub fn calls_in_containers(&self) -> Vec<(Text, BrokerToolCall)> {
        let mut calls = Vec::new();
        for (command, container, docker) in self.docker_calls() {
            let Some(call) = parse_call(command) else { continue };
            if docker.docker_verb().is_none() {
                continue;
            }
            // kcat also reads a default configuration file.
            let has_no_settings = call.has_no_settings && call.file_option != KCAT_FILE_OPTION;
            calls.push((container.clone(), BrokerToolCall { file: None, has_no_settings, ..call }));
        }
        self.allow_for_hidden_settings(calls.iter_mut().map(|(_, call)| call));
        calls
    }

    /// Returns the calls of broker tools on the machine where the script itself runs.
    pub fn calls(&self) -> Vec<BrokerToolCall> {
        let has_remote_commands = self.commands.iter().any(|command| !command.hosts.is_empty());
        // `$EXEC kafka-topics …` and `in_kafka kafka-topics …` may run anywhere.
        let is_wrapped = |command: &Command| {
            command.words.first().is_some_and(|word| {
                word.text.slice().is_all_hole()
                    || (has_remote_commands && self.functions.contains(word.text.as_str()))
            })
        };
        let local = self.commands.iter().filter(|command| command.hosts.is_empty() && !is_wrapped(command));
        let mut calls: Vec<BrokerToolCall> = local.filter_map(parse_call).collect();

        forget_differing_settings(&mut calls);
        self.check_settings_files(&mut calls);
        // This check only saves a search through all commands.
        if !calls.is_empty() {
            self.allow_for_hidden_settings(calls.iter_mut());
        }
        calls
    }

    /// Sets `is_file_written_by_script` if the script writes a call's `file` once, and clears `file` if it uses the file in any other way.
    fn check_settings_files(&self, calls: &mut [BrokerToolCall]) {
        let mut commands_by_file: HashMap<String, Vec<&Command>> = HashMap::default();
        for call in calls {
            let Some(name) = call.file.as_ref().map(|file| path::file_name(file.as_str())) else { continue };
            let commands = commands_by_file
                .entry(name.to_owned())
                .or_insert_with_key(|name| self.commands_touching(name));
            match commands.as_slice() {
                [] => {}
                // `cat > client.properties <<EOF`
                [only] if only.words.len() == 1 && !only.is_conditional => {
                    call.is_file_written_by_script = true
                }
                _ => call.file = None,
            }
        }
    }

    /// Clears `has_no_settings` if the script uses client settings anywhere.
    ///
    /// Such a script may add the settings in a function, or test that a client without them is rejected. The only exception
    /// is a [setup step](BrokerToolCall::is_setup_step) in a script without functions.
    fn allow_for_hidden_settings<'c>(&self, calls: impl Iterator<Item = &'c mut BrokerToolCall>) {
        if !self.commands.iter().any(mentions_client_settings) {
            return;
        }
        for call in calls {
            call.has_no_settings &= self.functions.is_empty() && call.is_setup_step();
        }
    }

    /// Returns the commands, other than Kafka's tools, that may use a file called `name`.
    fn commands_touching(&self, name: &str) -> Vec<&Command> {
        let is_tool = |command: &Command| command.texts().any(|word| word.starts_with("--bootstrap"));
        // A pattern such as `config/*` may include the file.
        let may_name_file = |text: &str| text.contains(name) || text.contains("/*");
        self.commands
            .iter()
            .filter(|command| {
                !command.only_starts_commands
                    && !is_tool(command)
                    && words_and_targets(command).any(may_name_file)
            })
            .collect()
    }
}

/// Drops the client settings that cannot be relied on because they differ between `calls`.
///
/// A script with several sets of credentials may choose one of them, or test that some are rejected.
/// Differing files are dropped, except from unconditional calls that change the cluster. Differing `properties` are dropped from all calls.
fn forget_differing_settings(calls: &mut [BrokerToolCall]) {
    let file = |call: &BrokerToolCall| call.file.as_ref().map(|file| file.as_str().to_owned());
    if calls.iter().any(|call| Some(file(call)) != calls.first().map(file)) {
        for call in calls.iter_mut().filter(|call| call.is_conditional || !call.changes_cluster()) {
            call.file = None;
        }
    }
    let values =
        |call: &BrokerToolCall| call.properties.iter().map(|(_, value)| value.as_str()).collect::<String>();
    if calls.iter().any(|call| Some(values(call)) != calls.first().map(values)) {
        for call in calls {
            call.properties.clear();
        }
    }
}

/// Returns `true` if `command` mentions `--command-config`, `kcat.conf` or `kafkacat.conf`.
fn mentions_client_settings(command: &Command) -> bool {
    words_and_targets(command).any(|text| text.starts_with("--command-c") || text.ends_with("cat.conf"))
}

/// Returns the words of `command`, followed by the files that its output is redirected to.
fn words_and_targets(command: &Command) -> impl Iterator<Item = &str> {
    command.texts().chain(command.writes.iter().map(Text::as_str))
}
