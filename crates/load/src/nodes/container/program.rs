//! What a container runs, according to its entrypoint and command, and to those of their scripts that are
//! available.

use super::guards::depends_on_unseen_file;
use super::run::{ContainerPurpose, ContainerRun, is_assignment};
use super::view::{ContainerView, VariableClaim};
use crate::shared::image::script_walk::ScriptWalk;
use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::ClusterCommands;
use kraftlint_knowledge::image::scripts::{mentions_entrypoint, only_leads_to_entrypoint, uses_entrypoint};
use kraftlint_reading::text::Holes as _;

/// Reads the container's entrypoint and command.
pub(super) fn run(reader: &mut Reader<'_>, container: &ContainerView<'_>) -> ContainerRun {
    let words = &container.words;
    if words.is_empty() && container.built.is_none() {
        return ContainerRun { program: ContainerPurpose::Standard, ..ContainerRun::default() };
    }
    let start = container.start();
    let mut walk = ScriptWalk::new(reader, &start);
    let (started, build) = (walk.started(), walk.build);
    let seen = &started.script;

    // If the entrypoint is set to be empty and there is no command, the image's CMD runs: unknown, and treated
    // as the image's own.
    let mut program = if words.is_empty() { ContainerPurpose::Standard } else { of_script(container, seen) };
    let more_variables = seen.commands.iter().rev().find_map(sourced);
    let more_variables = more_variables.map(|file| {
        InputGap::new(
            file.span(),
            GapCause::StartScript,
            "its start command sources a file, which may set more variables",
        )
    });
    let computed = script::computed_exports(seen).next();
    let more_variables = more_variables.or(computed
        .map(|name| InputGap::new(name.span(), GapCause::StartScript, "this may export any variable")));
    let entrypoint = if program != ContainerPurpose::Server && uses_entrypoint(seen) {
        words.iter().position(|word| container.names_entrypoint(word.as_str()))
    } else {
        None
    };
    if entrypoint.is_some() {
        program = ContainerPurpose::Standard;
    }
    let mut run = ContainerRun {
        program,
        script: ClusterCommands::of(seen),
        is_harmless: program == ContainerPurpose::Standard
            && only_leads_to_entrypoint(seen)
            && !depends_on_unseen_file(container, seen),
        adds_files: !build.is_empty()
            || seen
                .commands
                .iter()
                .take_while(|command| !command.texts().any(mentions_entrypoint) || command.delegates)
                .any(|command| adds_files(command, program)),
        ends_with_tool: program == ContainerPurpose::Client && ends_with_tool(seen),
        more_variables,
        touched: if program == ContainerPurpose::Server { touched(seen) } else { Vec::new() },
        ..ContainerRun::default()
    };
    run.script.exports.extend(for_entrypoint(seen));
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
    ContainerRun { started, build, ..run }
}

fn adds_files(command: &Command, program: ContainerPurpose) -> bool {
    // A command that starts Kafka itself often prepares the property file first.
    let is_server_file =
        |file: &Text| program == ContainerPurpose::Server && file.as_str().ends_with(".properties");
    match command.program() {
        "keytool" | "update-ca-certificates" => true,
        "rm" => false,
        _ => script::written_by(command).is_none_or(|files| !files.iter().all(is_server_file)),
    }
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
    // `KAFKA_OPTS= kafka-storage.sh format …` changes the variable for that tool alone.
    let is_other_tool =
        |command: &&Command| script::is_kafka_tool(command.program()) && !script::starts_server(command);
    let assigning = script.commands.iter().filter(|command| !is_other_tool(command));
    let assigned = assigning.flat_map(|command| &command.assignments).map(|(name, _)| name);
    named.chain(assigned).cloned().collect()
}

/// The file in `source FILE`, unless it belongs to the image's scripts or to the shell.
fn sourced(command: &Command) -> Option<&Text> {
    const KNOWN: [&str; 4] =
        ["/etc/confluent/docker/", "/etc/kafka/docker/", "/opt/bitnami/scripts/", "/etc/profile"];
    let is_it = matches!(command.words.first()?.text.as_str(), "." | "source");
    script::called_script(command).filter(|file| is_it && !starts_with_any(file.as_str(), &KNOWN))
}

fn ends_with_tool(script: &Script) -> bool {
    let commands = script.commands.iter().filter(|command| !command.delegates);
    let mut programs =
        commands.filter_map(|command| Some(path::file_name(command.words.first()?.text.as_str())));
    let last = programs.rfind(|program| !matches!(*program, "echo" | "printf" | "true" | "exit"));
    last.is_some_and(|program| program.starts_with("kafka-topics"))
}

fn of_script(container: &ContainerView<'_>, script: &Script) -> ContainerPurpose {
    let mut program = ContainerPurpose::Idle;
    for command in script.commands.iter().filter(|command| !script.functions.contains(command.program())) {
        match of_command(container, command) {
            // After a tool that queries a cluster, only a broker that has waited for it starts a server.
            ContainerPurpose::Unknown
                if program == ContainerPurpose::Client && container.claim != VariableClaim::Own => {}
            does => program = program.max(does),
        }
    }
    program
}

fn of_command(container: &ContainerView<'_>, command: &Command) -> ContainerPurpose {
    // Commands that run elsewhere do not concern this container.
    if command.delegates || !command.hosts.is_empty() {
        return ContainerPurpose::Idle;
    }
    let Some(first) = command.words.first() else { return ContainerPurpose::Idle };
    if command.words.iter().any(|w| container.names_entrypoint(w.text.as_str())) {
        return ContainerPurpose::Standard;
    }
    if script::starts_server(command) {
        return ContainerPurpose::Server;
    }
    let file = path::file_name(first.text.as_str());
    let name = by_name::without_sh(file);
    match name {
        // A shell without a script waits for a user.
        _ if script::is_shell(name) && script::called_script(command).is_none() => ContainerPurpose::Idle,
        // The parts of Confluent's entrypoint that do not start anything.
        _ if first.text.as_str().starts_with("/etc/confluent/docker/") => ContainerPurpose::Idle,
        _ if first.text.as_str().has_hole() => ContainerPurpose::Unknown,
        "kafka-storage" => ContainerPurpose::Idle,
        // Its file has the address that it connects to, which is usually that of another cluster.
        "connect-mirror-maker" | "kafka-mirror-maker" => ContainerPurpose::Idle,
        "cub" if !command.has_word("kafka-ready") => ContainerPurpose::Idle,
        "kafka-rest-start"
        | "kafka-rest-stop"
        | "kafka-server-start"
        | "kafka-server-stop"
        | "zookeeper-server-stop" => ContainerPurpose::Unknown,
        "cub" | "kafkacat" | "kcat" | "trogdor" => ContainerPurpose::Client,
        _ if script::is_kafka_tool(name) => ContainerPurpose::Client,
        _ if script::is_utility(file) => ContainerPurpose::Idle,
        _ => ContainerPurpose::Unknown,
    }
}
