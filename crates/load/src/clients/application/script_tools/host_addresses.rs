//! Finds the `localhost` address with which a script certainly connects to a broker from the host, through a tool or an application.

use super::location::StandaloneScript;
use crate::clients::application::clients::NamedAddress;
use crate::shared::prelude::*;
use crate::shared::search::addresses::has_only_loopback_addresses;
use kraftlint_knowledge::neighbour::variables::may_hold_servers;
use kraftlint_knowledge::script::BrokerToolCall;

/// Interpreters and build tools that can start an application.
const APPLICATION_RUNNERS: [&str; 16] = [
    "cargo", "dotnet", "go", "gradle", "gradlew", "java", "mvn", "mvnw", "node", "npm", "pnpm", "pytest",
    "python", "python3", "uv", "yarn",
];

/// Subcommands of the [`APPLICATION_RUNNERS`] that do not start the application.
const BUILD_TASKS: [&str; 7] = ["build", "ci", "clean", "compile", "install", "package", "restore"];

/// Returns the first `localhost` address that one of the script's tool `calls` uses on the host, or else that an application gets.
pub(super) fn address_used_on_host(
    script: &StandaloneScript<'_>,
    calls: &[BrokerToolCall],
) -> Option<NamedAddress> {
    for call in calls {
        // Kafka's own tools might run in a broker's container, but no broker image has kcat, whose file option is `-F`.
        let is_on_host = script.starts_containers || call.file_option == "-F";
        if is_on_host
            && call.follows_advertised_addresses
            && call.has_no_settings
            && has_only_loopback_addresses(&call.servers)
        {
            return Some((Text::decoded(call.option, call.servers.span()), call.servers.clone()));
        }
    }
    if script.starts_containers { application_address(script.actions) } else { None }
}

/// Returns the variable and the address in `KAFKA_BROKERS=localhost:9092 python shop.py`, or in an `export` right before such a command.
fn application_address(script: &Script) -> Option<NamedAddress> {
    let mut preceding_exports: Vec<&Command> = Vec::new();
    for command in script.commands.iter().filter(|command| !only_builds(command)) {
        let always_runs_locally = command.hosts.is_empty() && !command.is_conditional;
        if always_runs_locally && command.is_export {
            preceding_exports.push(command);
            continue;
        }

        if always_runs_locally
            && is_application_runner(command)
            && let Some(address) = localhost_variable(command, &preceding_exports)
        {
            return Some(address.clone());
        }
        preceding_exports.clear();
    }
    None
}

/// Returns a variable for the brokers that has a `localhost` address when `command` runs after the `exports`.
fn localhost_variable<'c>(command: &'c Command, exports: &[&'c Command]) -> Option<&'c NamedAddress> {
    // The last command that sets a variable takes effect.
    let latest_first = std::iter::once(command).chain(exports.iter().rev().copied());
    let mut seen_names = HashSet::default();
    latest_first
        .flat_map(|command| &command.assignments)
        .filter(|(name, _)| may_hold_servers(name.as_str()) && seen_names.insert(name.as_str()))
        .find(|(_, value)| has_only_loopback_addresses(value))
}

fn is_application_runner(command: &Command) -> bool {
    command
        .words
        .first()
        .is_some_and(|word| APPLICATION_RUNNERS.contains(&path::file_name(word.text.as_str())))
}

/// Returns `true` for a command such as `mvn -q clean package`, which has nothing but [`BUILD_TASKS`] and options.
fn only_builds(command: &Command) -> bool {
    let arguments = command.words.iter().skip(1).map(|word| word.text.as_str());
    let mut tasks = arguments.filter(|argument| !argument.starts_with('-')).peekable();
    is_application_runner(command) && tasks.peek().is_some() && tasks.all(|task| BUILD_TASKS.contains(&task))
}
