//! What a container runs, according to its entrypoint and command, and to those of their scripts that are
//! available.

use super::run::{Program, Run, is_assignment};
use super::view::Container;
use crate::shared::commands::Commands;
use crate::shared::prelude::*;
use knowledge::image::scripts::{mentions_entrypoint, only_leads_to_entrypoint, uses_entrypoint};
use knowledge::image::steps::adds_jar_or_store;
use knowledge::script::{Edit, Format, Shell};
use reading::container::Gap;
use reading::text::Holes as _;

/// The maximum depth of scripts that start other scripts.
const MAX_SCRIPT_DEPTH: u32 = 4;

/// After this many commands, no further script is followed. Scripts that call each other would multiply.
const MOST_COMMANDS: usize = 10_000;

/// Reads the container's entrypoint and command.
pub(super) fn run(reader: &mut Reader<'_>, container: &Container<'_>) -> Run {
    let words = &container.words;
    // If the entrypoint is set to be empty and there is no command, the image's CMD runs: unknown, and treated
    // as the image's own.
    if words.is_empty() {
        return Run { program: Program::Standard, ..Run::default() };
    }
    let (mut program, seen, more_variables) = Look::at_start(reader, container);
    let entrypoint = if uses_entrypoint(&seen) {
        words.iter().position(|word| container.names_entrypoint(word.as_str()))
    } else {
        None
    };
    if entrypoint.is_some() {
        program = Program::Standard;
    }
    let mut run = Run {
        program,
        script: Commands::of(&seen),
        is_harmless: program == Program::Standard && only_leads_to_entrypoint(&seen),
        adds_files: seen.commands.iter().any(adds_jar_or_store),
        ends_with_tool: program == Program::Client && ends_with_tool(&seen),
        more_variables,
        touched: if program == Program::Server { touched(&seen) } else { Vec::new() },
        ..Run::default()
    };
    drop_skipped_formats(reader, container, &mut run.script.formats);
    run.script.exports.extend(for_entrypoint(&seen));
    let file = words.iter().position(|w| w.as_str().ends_with(".properties"));
    if let Some(first) = entrypoint.into_iter().chain(file).min() {
        let rest = words.get(first + 1..).unwrap_or_default();
        let pairs =
            rest.windows(2).filter(|pair| matches!(pair, [option, _] if option.as_str() == "--override"));
        let split = pairs.filter_map(|pair| pair.last()?.slice().split_once(b'='));
        run.overrides = split.map(|(key, value)| (key.to_text(), value.to_text())).collect();
    }
    if let Some(first) = entrypoint {
        let rest = words.get(first + 1..).unwrap_or_default();
        run.assigned = rest.iter().filter(|w| is_assignment(w.as_str())).cloned().collect();
    }
    run
}

/// The same commands, with those of a loop for each item, and those of a function for each call.
pub(super) fn unrolled(reader: &mut Reader<'_>, container: &Container<'_>) -> Script {
    Look::all(reader, container, true).1
}

/// Containers often share a script, in which only one of them takes the branch that makes the first voter.
fn drop_skipped_formats(reader: &mut Reader<'_>, container: &Container<'_>, formats: &mut Vec<Format>) {
    if !formats.iter().any(|format| format.is_optional && format.makes_voters()) {
        return;
    }
    let (program, followed, _) = Look::all(reader, container, true);
    // Following them may have taken too long.
    if program >= Program::Standard {
        let reached = HashSet::from_iter(followed.commands.iter().map(|command| command.span));
        formats.retain(|format| reached.contains(&format.span));
    }
}

/// All that these commands may do to files.
pub(super) fn possible_edits(reader: &mut Reader<'_>, container: &Container<'_>) -> Vec<Edit> {
    let script = unrolled(reader, container);
    // Repeating them may have taken too long.
    let is_whole = script.commands.iter().any(script::starts_server);
    if is_whole { script } else { Look::all(reader, container, false).1 }.possible_edits()
}

/// The variables in `A=b /etc/kafka/docker/run` and `env A=b /etc/kafka/docker/run`.
fn for_entrypoint(script: &Script) -> Vec<(Text, Text)> {
    let mut out = Vec::new();
    for command in &script.commands {
        let words = || command.words.iter().map(|word| &word.text);
        let Some(at) = words().position(|word| mentions_entrypoint(word.as_str())) else { continue };
        out.extend(command.assignments.iter().cloned());
        let pairs = words()
            .take(at)
            .filter(|word| is_assignment(word.as_str()))
            .filter_map(|word| word.slice().split_once(b'='));
        out.extend(pairs.map(|(name, value)| (name.to_text(), value.to_text())));
    }
    out
}

fn touched(script: &Script) -> Vec<Text> {
    let changes = |command: &&Command| {
        command.words.first().is_some_and(|w| matches!(w.text.as_str(), "unset" | "env" | "sed"))
    };
    let named =
        script.commands.iter().filter(changes).flat_map(|command| &command.words).map(|word| &word.text);
    let assigned = script.commands.iter().flat_map(|command| &command.assignments).map(|(name, _)| name);
    named.chain(assigned).cloned().collect()
}

/// The file in `source FILE`, unless it belongs to the image's scripts or to the shell.
fn sourced(command: &Command) -> Option<&Text> {
    const KNOWN: [&str; 4] =
        ["/etc/confluent/docker/", "/etc/kafka/docker/", "/opt/bitnami/scripts/", "/etc/profile"];
    let is_it = matches!(command.words.first()?.text.as_str(), "." | "source");
    script::called_script(command)
        .filter(|file| is_it && !KNOWN.iter().any(|known| file.as_str().starts_with(known)))
}

fn ends_with_tool(script: &Script) -> bool {
    let commands = script.commands.iter().filter(|command| !command.delegates);
    let mut programs =
        commands.filter_map(|command| Some(path::file_name(command.words.first()?.text.as_str())));
    let last = programs.rfind(|program| !matches!(*program, "echo" | "printf" | "true" | "exit"));
    last.is_some_and(|program| program.starts_with("kafka-topics"))
}

/// Goes through the commands and the scripts that they start.
struct Look<'l, 'r, 'c> {
    reader: &'l mut Reader<'r>,
    container: &'l Container<'c>,
    /// All commands so far.
    seen: Script,
    more_variables: Option<Gap>,
    repeats: bool,
}

impl Look<'_, '_, '_> {
    /// A pod with a number works out who it is, so its loops, sums and branches are followed, unless that takes too long.
    fn at_start(reader: &mut Reader<'_>, container: &Container<'_>) -> (Program, Script, Option<Gap>) {
        let followed = container.process.instance.ordinal.map(|_| Look::all(reader, container, true));
        let followed = followed.filter(|(program, ..)| *program >= Program::Standard);
        followed.unwrap_or_else(|| Look::all(reader, container, false))
    }

    fn all(
        reader: &mut Reader<'_>,
        container: &Container<'_>,
        repeats: bool,
    ) -> (Program, Script, Option<Gap>) {
        let mut look = Look { reader, container, seen: Script::default(), more_variables: None, repeats };
        let words = &container.words;
        let script = match words.iter().any(|word| word.as_str().contains('$')) {
            true => look.in_shell(|shell| shell.argv(words)),
            false => Shell { repeats, ..Shell::default() }.argv(words),
        };
        (look.at(script, 0), look.seen, look.more_variables)
    }

    /// Parses a script that starts now. What the commands before it have assigned is unknown.
    fn in_shell(&self, parse: impl FnOnce(Shell<'_>) -> Script) -> Script {
        let mut variables = self.container.variables();
        let assigned = self.seen.commands.iter().flat_map(|command| &command.assignments);
        variables.extend(assigned.map(|(name, _)| (name.clone(), Text::hole(name.span()))));
        // `env A=b`, `source`: there are many ways to pass on more.
        let has_no_others = self.container.has_no_other_variables() && self.seen.commands.len() <= 1;
        parse(Shell { variables: &variables, has_no_others, repeats: self.repeats })
    }

    fn at(&mut self, script: Script, depth: u32) -> Program {
        let script = script.without_messages();
        self.seen.items.extend(script.items);
        let mut program = Program::Idle;
        for mut command in script.commands {
            let is_function =
                command.words.first().is_some_and(|w| script.functions.contains(w.text.as_str()));
            let mut does = if is_function { Program::Idle } else { of_command(self.container, &command) };
            // The user's own script may have any name, even that of a tool.
            let is_within_limits = depth < MAX_SCRIPT_DEPTH && self.seen.commands.len() < MOST_COMMANDS;
            let inner = if does < Program::Standard && is_within_limits {
                in_sight(self.reader, self.container, &command)
            } else {
                None
            };
            if inner.is_none()
                && let Some(file) = sourced(&command)
            {
                self.more_variables =
                    Some(gap(file.span(), "the file that its command reads may export more variables"));
            }
            command.delegates |= inner.is_some() && command.assignments.is_empty();
            self.seen.commands.push(command);
            if let Some(inner) = inner {
                let inner = self.in_shell(|shell| {
                    if shell.repeats { shell.unrolled(inner.slice()) } else { shell.words(inner.slice()) }
                });
                does = self.at(inner, depth + 1);
            }
            // After a tool that queries a cluster, no one starts a server of it.
            if program == Program::Client && does == Program::Unknown {
                does = Program::Client;
            }
            program = program.max(does);
        }
        program
    }
}

fn of_command(container: &Container<'_>, command: &Command) -> Program {
    // Commands that run elsewhere do not concern this container.
    if command.delegates || !command.hosts.is_empty() {
        return Program::Idle;
    }
    let Some(first) = command.words.first() else { return Program::Idle };
    if command.words.iter().any(|w| container.names_entrypoint(w.text.as_str())) {
        return Program::Standard;
    }
    if script::starts_server(command) {
        return Program::Server;
    }
    let file = path::file_name(first.text.as_str());
    let name = file.strip_suffix(".sh").unwrap_or(file);
    match name {
        // A shell without a script waits for a user.
        _ if script::is_shell(name) && script::called_script(command).is_none() => Program::Idle,
        // The parts of Confluent's entrypoint that do not start anything.
        _ if first.text.as_str().starts_with("/etc/confluent/docker/") => Program::Idle,
        _ if first.text.as_str().has_hole() => Program::Unknown,
        "kafka-storage" => Program::Idle,
        // Its file has the address that it connects to, which is usually that of another cluster.
        "connect-mirror-maker" | "kafka-mirror-maker" => Program::Idle,
        "cub" if !command.has_word("kafka-ready") => Program::Idle,
        _ if is_among(CLIENTS, name) => Program::Client,
        _ if is_among(UTILITIES, file) => Program::Idle,
        _ => Program::Unknown,
    }
}

fn is_among(names: &str, name: &str) -> bool {
    names.contains(name) && names.split(' ').any(|known| known == name)
}

/// The script that a command starts, if it is mounted or copied into the container from an available file.
fn in_sight(reader: &mut Reader<'_>, container: &Container<'_>, command: &Command) -> Option<Text> {
    let path = script::called_script(command)?.known().filter(|p| p.contains('/') || p.ends_with(".sh"))?;
    let path = &container.script_path(path);
    let mount = container.mount_at(path)?;
    let below = mount.below(path);
    match &mount.source {
        MountSource::Bind(_, Some(source)) => {
            let source = path::join(source, below);
            let file = reader.open(&source).ok()?;
            let content = reader.sources.file(file).content().clone();
            let bytes = content.bytes();

            // A program in another language cannot be read.
            let is_shell = path.ends_with(".sh") || by_name::has_shebang(bytes);
            reader.in_containers.insert(file);
            is_shell.then(|| script::text_of(file, bytes))
        }
        MountSource::Content(text) => Some(text.clone()),
        _ => None,
    }
}

/// Programs that connect to Kafka, by name without `.sh`: those in its `bin`, and Confluent's.
const CLIENTS: &str = "\
    connect-distributed connect-plugin-path connect-standalone cub kafka-acls \
    kafka-avro-console-consumer kafka-avro-console-producer kafka-broker-api-versions \
    kafka-client-metrics kafka-cluster kafka-configs kafka-console-consumer kafka-console-producer \
    kafka-console-share-consumer kafka-consumer-groups kafka-consumer-perf-test kafka-delegation-tokens \
    kafka-delete-records kafka-dump-log kafka-e2e-latency kafka-features kafka-get-offsets kafka-groups \
    kafka-jmx kafka-json-schema-console-consumer kafka-json-schema-console-producer \
    kafka-leader-election kafka-log-dirs kafka-metadata-quorum kafka-metadata-shell \
    kafka-producer-perf-test kafka-protobuf-console-consumer kafka-protobuf-console-producer \
    kafka-reassign-partitions kafka-replica-verification kafka-run-class kafka-share-consumer-perf-test \
    kafka-share-groups kafka-streams-application-reset kafka-streams-groups kafka-topics \
    kafka-transactions kafka-verifiable-consumer kafka-verifiable-producer kafkacat kcat trogdor \
    zookeeper-server-start zookeeper-shell zookeeper-security-migration";

/// Programs of shells and images for files, text and waiting, and the command-line clients of databases. On their own, they are
/// neither servers nor clients.
const UTILITIES: &str = "\
    : [ [[ apk apt apt-get awk break cat cd chmod chown continue cp createdb curl cut date declare dnf \
    dub echo envsubst exit export false find grep head hostname keytool kill ln local ls mariadb \
    microdnf mkdir mongo mongosh mv mysql mysqladmin nc openssl pg_dump pg_isready pg_restore printf \
    psql pwd read redis-cli return rm sed seq set shift sleep sqlite3 tail tee test touch tr trap true \
    ub ulimit unset wait wget";
