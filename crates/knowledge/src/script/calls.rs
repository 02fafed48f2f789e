//! Calls of the tools that connect to a broker: Kafka's own, Confluent's `cub kafka-ready`, and kcat.

use super::kafka_tools::behind_any;
use super::{Command, Script, ShellWord};

use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::{Span, path};
use kraftlint_reading::text::{Slice, Text};

/// A tool that is given the address of a broker.
#[derive(Debug, Clone)]
pub struct BrokerToolCall {
    /// The tool, without its folder.
    pub tool: String,
    /// The option with the addresses.
    pub option: &'static str,
    /// The addresses.
    pub servers: Text,
    /// Its other arguments. Calls that only differ in their addresses may be attempts of which one is enough.
    pub task: String,
    /// The option that takes a file with the settings for a login.
    pub file_option: &'static str,
    /// That file, if it is the only source of settings, and the script does nothing else with it than to write it once.
    pub file: Option<Text>,
    /// The settings on its command line, if it has no file: `-X key=value`, `--producer-property key=value`.
    pub properties: Vec<(Text, Text)>,
    /// The script writes that file.
    pub is_written: bool,
    /// The topic that a console producer or consumer uses.
    pub topic: Option<Text>,
    /// The Schema Registry that it asks, if that is known. The default has the place of the tool's name.
    pub registry: Option<Text>,
    /// It certainly has no such settings, so it speaks PLAINTEXT.
    pub is_plain: bool,
    /// It goes on to the advertised addresses. `kcat -L` only prints them.
    pub goes_on: bool,
    /// It is in a branch, a loop or a function.
    pub is_conditional: bool,
    /// The whole command.
    pub span: Span,
}

impl BrokerToolCall {
    /// Is it there to change something, and not only to look?
    fn changes(&self) -> bool {
        ["--create", "--alter", "--add", "--delete"].iter().any(|verb| self.task.contains(verb))
    }
}

impl Command {
    /// `exec` or `run`, if this runs a command in a service's container; `None` for `docker run`, which starts any image.
    pub fn docker_verb(&self) -> Option<&str> {
        let words: Vec<&str> = self.words.iter().map(|w| w.text.as_str()).collect();
        let at = words.iter().position(|w| matches!(*w, "exec" | "run"))?;
        let is_compose = words.get(..at)?.iter().any(|w| w.contains("compose"));
        words.get(at).copied().filter(|verb| is_compose || *verb == "exec")
    }
}

impl Script {
    /// Each command that runs in a container or on another host: the command, the name of that place, and the call around it.
    pub fn docker_calls(&self) -> impl Iterator<Item = (&Command, &Text, &Command)> {
        // A command comes before those that it starts.
        let mut outer: Option<&Command> = None;
        self.commands.iter().filter_map(move |command| {
            if outer.is_none_or(|outer| !outer.span.contains(command.span)) {
                outer = if command.delegates { Some(command) } else { None };
            }
            if command.delegates {
                return None;
            }

            let [container] = command.hosts.as_slice() else { return None };
            Some((command, container, outer?))
        })
    }

    /// The calls of such tools in the containers of services, each with the name of its container. Their files are unknown.
    pub fn calls_in_containers(&self) -> Vec<(Text, BrokerToolCall)> {
        let found = self.docker_calls().filter_map(|(command, container, docker)| {
            let call = call(command)?;
            // kcat also finds a file with settings by itself.
            let is_plain = call.is_plain && call.file_option != "-F";
            docker.docker_verb().map(|_| (container.clone(), BrokerToolCall { file: None, is_plain, ..call }))
        });
        let mut found: Vec<_> = found.collect();
        self.doubt_logins(found.iter_mut().map(|(_, call)| call));
        found
    }

    /// The calls of such tools in the place where the script itself runs.
    pub fn calls(&self) -> Vec<BrokerToolCall> {
        // `$EXEC kafka-topics …` and `in_kafka kafka-topics …` may run anywhere.
        let leaves = self.commands.iter().any(|command| !command.hosts.is_empty());
        let is_wrapped = |command: &Command| {
            command.words.first().is_some_and(|word| {
                word.text.slice().is_all_hole() || leaves && self.functions.contains(word.text.as_str())
            })
        };
        let here = self.commands.iter().filter(|command| command.hosts.is_empty() && !is_wrapped(command));
        let mut calls: Vec<BrokerToolCall> = here.filter_map(call).collect();

        // A script with several logins may choose one, or test that some are refused.
        let file = |call: &BrokerToolCall| call.file.as_ref().map(|file| file.as_str().to_owned());
        if calls.iter().any(|call| Some(file(call)) != calls.first().map(file)) {
            calls
                .iter_mut()
                .filter(|call| call.is_conditional || !call.changes())
                .for_each(|call| call.file = None);
        }
        let login = |call: &BrokerToolCall| {
            call.properties.iter().map(|(_, value)| value.as_str()).collect::<String>()
        };
        if calls.iter().any(|call| Some(login(call)) != calls.first().map(login)) {
            calls.iter_mut().for_each(|call| call.properties.clear());
        }
        let mut touching: HashMap<String, Vec<&Command>> = HashMap::default();
        for call in &mut calls {
            let Some(name) = call.file.as_ref().map(|file| path::file_name(file.as_str())) else { continue };
            match touching.entry(name.to_owned()).or_insert_with_key(|name| self.touching(name)).as_slice() {
                [] => {}
                [only] if only.words.len() == 1 && !only.is_conditional => call.is_written = true,
                _ => call.file = None,
            }
        }
        if !calls.is_empty() {
            self.doubt_logins(calls.iter_mut());
        }
        calls
    }

    /// Whoever has settings may add them in a function, or test that nothing works without them.
    fn doubt_logins<'c>(&self, calls: impl Iterator<Item = &'c mut BrokerToolCall>) {
        let has_settings = |command: &Command| {
            let mut texts = command.words.iter().map(|word| &word.text).chain(&command.writes);
            texts.any(|text| text.as_str().starts_with("--command-c") || text.as_str().ends_with("cat.conf"))
        };
        if self.commands.iter().any(has_settings) {
            for call in calls {
                call.is_plain &= self.functions.is_empty()
                    && call.changes()
                    && (!call.is_conditional || call.task.contains("--create"));
            }
        }
    }

    /// The commands other than tools that may do something with a file of this name.
    fn touching(&self, name: &str) -> Vec<&Command> {
        let is_tool = |c: &Command| c.words.iter().any(|word| word.text.as_str().starts_with("--bootstrap"));
        let names_it = |c: &&Command| {
            let mut texts = c.words.iter().map(|word| &word.text).chain(&c.writes);
            texts.any(|text| text.as_str().contains(name) || text.as_str().contains("/*"))
        };
        self.commands.iter().filter(|c| !c.delegates && !is_tool(c)).filter(names_it).collect()
    }
}

/// The options of a tool for the addresses, and that for a file with settings.
fn options(tool: &str) -> Option<(&'static [&'static str], &'static str)> {
    const SERVER: &[&str] = &["--bootstrap-server", "--bootstrap"];
    Some(match tool {
        "cub" => (&["-b"], "--config"),
        "kcat" | "kafkacat" => (&["-b"], "-F"),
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
        | "kafka-protobuf-console-consumer" => (SERVER, "--consumer.config"),
        "kafka-cluster" => (SERVER, "--config"),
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
        | "kafka-topics" => (SERVER, "--command-config"),
        _ => return None,
    })
}

fn call(command: &Command) -> Option<BrokerToolCall> {
    const SETTINGS: [&str; 6] = ["--command-", "--producer", "--consumer", "-X", "-c", "-s"];
    // Any other unknown word may be an option with settings.
    const WITH_VALUE: [&str; 3] = ["--topic", "--partitions", "--replication-factor"];

    let ((names, file_option), tool, words) = behind_any(command, options)?;
    let (option, servers) = names.iter().find_map(|name| Some((*name, command.value(name)?)))?;
    let is_plain = words.iter().enumerate().all(|(i, word)| match word.text.known() {
        Some(word) => !SETTINGS.iter().chain([&file_option]).any(|start| word.starts_with(start)),
        None => words.get(i.wrapping_sub(1)).is_some_and(|before| WITH_VALUE.contains(&before.text.as_str())),
    });

    // kcat's settings are those of librdkafka.
    let has_more = file_option == "-F"
        || words.iter().any(|word| {
            word.text.as_str().contains("er-property") || word.text.as_str().contains("d-property")
        });
    let file = [file_option, "--command-config"]
        .into_iter()
        .find_map(|name| command.value(name))
        .filter(|file| !has_more && !file.has_hole())
        .map(|file| file.to_text());
    let task = words
        .iter()
        .map(|word| word.text.as_str())
        .filter(|word| !word.ends_with(servers.as_str()))
        .collect();

    let properties = if command.is_conditional { None } else { properties(words, file_option) };
    let is_console_tool = tool.text.as_str().contains("-console-");
    let topic = if is_console_tool { command.value("--topic") } else { None };

    Some(BrokerToolCall {
        tool: path::file_name(tool.text.as_str()).to_owned(),
        option,
        servers: servers.to_text(),
        task,
        file_option,
        is_plain,
        file,
        properties: properties.unwrap_or_default(),
        is_written: false,
        topic: topic.map(Slice::to_text),
        registry: registry(&tool.text, words),
        goes_on: words.iter().all(|word| word.text.as_str() != "-L"),
        is_conditional: command.is_conditional,
        span: command.span,
    })
}

/// The properties that are set on the command line; `None` if the tool may get others too.
fn properties(words: &[ShellWord], file_option: &str) -> Option<Vec<(Text, Text)>> {
    const OPTIONS: [&str; 4] = ["-X", "--producer-property", "--consumer-property", "--command-property"];
    let may_have_more = |word: &ShellWord| {
        [file_option, "--command-config"].iter().any(|option| word.text.as_str().starts_with(option))
            || word.text.slice().is_all_hole()
            // `-Xkey=value`
            || OPTIONS.iter().any(|option| word.text.as_str().strip_prefix(option).is_some_and(|rest| !rest.is_empty()))
    };
    if words.iter().any(may_have_more) {
        return None;
    }

    let mut found = Vec::new();
    for (option, property) in words.iter().zip(words.iter().skip(1)) {
        if OPTIONS.contains(&option.text.as_str()) {
            let (key, value) = property.text.slice().split_once(b'=')?;
            found.push((key.to_text(), value.to_text()));
        }
    }
    Some(found)
}

/// The scripts of Confluent's console tools add a default, unless an argument has `schema.registry.url`.
fn registry(tool: &Text, words: &[ShellWord]) -> Option<Text> {
    ["avro-console-", "protobuf-console-", "schema-console-"]
        .iter()
        .find(|kind| tool.as_str().contains(**kind))?;
    if let Some(word) = words.iter().find(|word| word.text.as_str().contains("schema.registry.url")) {
        return Some(word.text.slice().rsplit_once(b'=')?.1.to_text());
    }
    let may_name_it = words.iter().any(|word| word.text.known().is_none_or(|word| word.contains("config")));
    (!may_name_it).then(|| Text::decoded("http://localhost:8081", tool.span()))
}
