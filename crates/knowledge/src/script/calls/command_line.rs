//! Reads the addresses and client settings from the command line of a tool that connects to a broker.

use super::BrokerToolCall;
use crate::script::kafka_tools::find_any_tool;
use crate::script::{Command, ShellWord};
use kraftlint_reading::source::path;
use kraftlint_reading::text::{Slice, Text};

/// The option with which kcat reads a file with settings. No other tool has it.
pub(super) const KCAT_FILE_OPTION: &str = "-F";

/// The options that tell a tool how to connect.
struct ConnectionOptions {
    /// The options that take the bootstrap addresses.
    server_options: &'static [&'static str],
    /// The option that takes a file with client settings.
    file_option: &'static str,
}

/// Returns the connection options of `tool`, or `None` if it is not a known client of a broker.
fn connection_options(tool: &str) -> Option<ConnectionOptions> {
    const BOOTSTRAP_OPTIONS: &[&str] = &["--bootstrap-server", "--bootstrap"];
    let (server_options, file_option): (&[&str], &str) = match tool {
        "cub" => (&["-b"], "--config"),
        "kcat" | "kafkacat" => (&["-b"], KCAT_FILE_OPTION),
        "kafka-console-producer"
        | "kafka-avro-console-producer"
        | "kafka-json-schema-console-producer"
        | "kafka-protobuf-console-producer" => {
            (&["--bootstrap-server", "--broker-list"], "--producer.config")
        }
        "kafka-console-consumer"
        | "kafka-console-share-consumer"
        | "kafka-avro-console-consumer"
        | "kafka-json-schema-console-consumer"
        | "kafka-protobuf-console-consumer" => (BOOTSTRAP_OPTIONS, "--consumer.config"),
        "kafka-cluster" => (BOOTSTRAP_OPTIONS, "--config"),
        "kafka-acls"
        | "kafka-broker-api-versions"
        | "kafka-configs"
        | "kafka-consumer-groups"
        | "kafka-features"
        | "kafka-get-offsets"
        | "kafka-log-dirs"
        | "kafka-metadata-quorum"
        | "kafka-reassign-partitions"
        | "kafka-share-groups"
        | "kafka-topics" => (BOOTSTRAP_OPTIONS, "--command-config"),
        _ => return None,
    };
    Some(ConnectionOptions { server_options, file_option })
}

/// Parses `command` if it calls a known tool with bootstrap addresses. The rest of the script is not considered.
pub(super) fn parse_call(command: &Command) -> Option<BrokerToolCall> {
    let (ConnectionOptions { server_options, file_option }, tool, words) =
        find_any_tool(command, connection_options)?;
    let (option, servers) = server_options.iter().find_map(|name| Some((*name, command.value(name)?)))?;
    // This drops both the `HOST` of `-b HOST` and the whole of `--bootstrap-server=HOST`.
    let other_arguments = words
        .iter()
        .map(|word| word.text.as_str())
        .filter(|word| !word.ends_with(servers.as_str()))
        .collect();

    let properties = if command.is_conditional { None } else { inline_properties(words, file_option) };
    let is_console_tool = tool.text.as_str().contains("-console-");
    let topic = if is_console_tool { command.value("--topic") } else { None };

    Some(BrokerToolCall {
        tool: path::file_name(tool.text.as_str()).to_owned(),
        option,
        servers: servers.to_text(),
        other_arguments,
        file_option,
        has_no_settings: has_no_client_settings(words, file_option),
        file: settings_file(command, words, file_option),
        properties: properties.unwrap_or_default(),
        is_file_written_by_script: false,
        topic: topic.map(Slice::to_text),
        registry: registry_url(&tool.text, words),
        follows_advertised_addresses: words.iter().all(|word| word.text.as_str() != "-L"),
        is_conditional: command.is_conditional,
        span: command.span,
    })
}

/// Returns `true` if none of `words` can be an option that passes client settings.
fn has_no_client_settings(words: &[ShellWord], file_option: &str) -> bool {
    // These cover `--command-config`, `--producer-property`, kcat's `-X`, and the `-c` and `-s` of `cub`.
    const SETTINGS_PREFIXES: [&str; 6] = ["--command-", "--producer", "--consumer", "-X", "-c", "-s"];
    // An unknown word is only harmless as the value of one of these options. Anywhere else, it may be an option with settings.
    const OPTIONS_WITH_VALUE: [&str; 3] = ["--topic", "--partitions", "--replication-factor"];

    let mut previous: Option<&ShellWord> = None;
    for word in words {
        let may_pass_settings = match word.text.known_str() {
            Some(text) => {
                SETTINGS_PREFIXES.iter().chain([&file_option]).any(|prefix| text.starts_with(prefix))
            }
            None => previous.is_none_or(|option| !OPTIONS_WITH_VALUE.contains(&option.text.as_str())),
        };
        if may_pass_settings {
            return false;
        }
        previous = Some(word);
    }
    true
}

/// Returns the file with the settings of a Java client, if its path is known and no option adds other settings.
fn settings_file(command: &Command, words: &[ShellWord], file_option: &str) -> Option<Text> {
    // `--producer-property`, `--consumer-property` or `--command-property`
    let sets_property = |word: &ShellWord| {
        word.text.as_str().contains("er-property") || word.text.as_str().contains("d-property")
    };
    // The file of `kcat -F` has the settings of librdkafka.
    if file_option == KCAT_FILE_OPTION || words.iter().any(sets_property) {
        return None;
    }
    // Besides the tool's own option, `--command-config` is accepted for every tool.
    let file = [file_option, "--command-config"].into_iter().find_map(|name| command.value(name))?;
    (!file.has_hole()).then(|| file.to_text())
}

/// Returns the client settings on the command line, or `None` if the tool may get others too.
fn inline_properties(words: &[ShellWord], file_option: &str) -> Option<Vec<(Text, Text)>> {
    const PROPERTY_OPTIONS: [&str; 4] =
        ["-X", "--producer-property", "--consumer-property", "--command-property"];
    let may_add_other_settings = |word: &ShellWord| {
        let text = word.text.as_str();
        let names_file = [file_option, "--command-config"].iter().any(|option| text.starts_with(option));
        // `-Xkey=value`
        let has_attached_value =
            PROPERTY_OPTIONS.iter().any(|option| text.starts_with(option) && text != *option);
        names_file || has_attached_value || word.text.slice().is_all_hole()
    };
    if words.iter().any(may_add_other_settings) {
        return None;
    }

    let mut properties = Vec::new();
    for (option, property) in words.iter().zip(words.iter().skip(1)) {
        if PROPERTY_OPTIONS.contains(&option.text.as_str()) {
            let (key, value) = property.text.slice().split_once(b'=')?;
            properties.push((key.to_text(), value.to_text()));
        }
    }
    Some(properties)
}

/// Returns the Schema Registry URL of one of Confluent's console tools, if it is known.
///
/// The tools' scripts add a default unless an argument contains `schema.registry.url`.
fn registry_url(tool: &Text, words: &[ShellWord]) -> Option<Text> {
    const USING_REGISTRY: [&str; 3] = ["avro-console-", "protobuf-console-", "schema-console-"];
    if !USING_REGISTRY.iter().any(|kind| tool.as_str().contains(kind)) {
        return None;
    }
    if let Some(word) = words.iter().find(|word| word.text.as_str().contains("schema.registry.url")) {
        return Some(word.text.slice().rsplit_once(b'=')?.1.to_text());
    }
    // An unknown word, or a file such as that of `--producer.config`, may set another URL.
    let may_set_url =
        words.iter().any(|word| word.text.known_str().is_none_or(|word| word.contains("config")));
    (!may_set_url).then(|| Text::decoded("http://localhost:8081", tool.span()))
}
