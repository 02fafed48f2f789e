//! The command that decides a health check, its tool, and the addresses that it asks.

use crate::base::lookups::health_command::{TOOLS, is_one_command, without_exit};
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::voter;

/// The command without whose success the check fails.
pub(crate) fn deciding<'s>(test: &CommandWords, script: &'s Script) -> Option<&'s Command> {
    if is_one_command(test) {
        return only(script);
    }
    let is =
        |command: &Command, program: &str| command.words.first().is_some_and(|w| w.text.as_str() == program);
    let text = without_exit(test);
    // `unset KAFKA_OPTS; …` only prepares the command.
    let text: &str = if let Some((before, unset)) = text.split_once("unset ")
        && script.commands.iter().any(|c| is(c, "unset"))
        && !before.contains([';', '&', '|', '\n'])
        && let Some((_, rest)) = unset.split_once([';', '&'])
    {
        rest.trim_start_matches('&')
    } else {
        &text
    };
    if text.replace("&&", "").contains([';', '&', '`', '\n', '!', '(', HOLE]) {
        return None;
    }

    let inverts =
        |option: &str| option.starts_with('-') && !option.starts_with("--") && option.contains(['v', 'c']);
    let commands: Vec<&Command> =
        script.commands.iter().filter(|c| !c.only_starts_commands && !is(c, "unset")).collect();
    match (text.matches('|').count(), commands.as_slice()) {
        // `nc -z localhost 9092 && echo ok`
        (0, [first, ..]) => Some(first),
        // `echo | nc localhost 9092`
        (1, [first, second, ..]) if is(first, "echo") && !text.contains('&') => Some(second),
        // `jps | grep -q Kafka`: without the first program, `grep` finds nothing.
        (1, [first, second, ..])
            if is(second, "grep") && !second.words.iter().any(|w| inverts(w.text.as_str())) =>
        {
            Some(first)
        }
        _ => None,
    }
}

/// The only command of a check. `|| exit 1` changes nothing.
pub(crate) fn only(script: &Script) -> Option<&Command> {
    let counts = |c: &&Command| {
        !c.only_starts_commands
            && c.words.first().is_some_and(|w| !matches!(w.text.as_str(), "exit" | "false"))
    };
    let mut commands = script.commands.iter().filter(counts);
    let first = commands.next()?;
    if commands.next().is_some() {
        return None;
    }

    Some(first)
}

/// The name of a Kafka tool, without `.sh`.
pub(crate) fn tool(command: &Command) -> Option<&str> {
    let name = path::file_name(command.words.first()?.text.as_str());
    let name = by_name::without_sh_extension(name);
    TOOLS.contains(&name).then_some(name)
}

/// An address that the check connects to.
pub(crate) struct HealthCheckTarget<'c> {
    pub(crate) place: Slice<'c>,
    pub(crate) host: &'c str,
    pub(crate) port: u16,
}

/// The addresses after `--bootstrap-server`, or those that `nc`, `/dev/tcp` and `cub kafka-ready` get.
pub(crate) fn asked(command: &Command) -> Option<Vec<HealthCheckTarget<'_>>> {
    let words: Vec<&Text> = command.words.iter().map(|w| &w.text).collect();
    if path::file_name(words.first()?.as_str()) == "nc" {
        let [.., host, port] = words.as_slice() else { return None };
        let port = port.known_str()?.parse().ok()?;
        return Some(vec![HealthCheckTarget { place: host.slice(), host: host.known_str()?, port }]);
    }
    if let Some(file) = command.writes.iter().find(|file| file.as_str().starts_with("/dev/tcp/")) {
        let (host, port) = file.known_str()?.strip_prefix("/dev/tcp/")?.split_once('/')?;
        return Some(vec![HealthCheckTarget { place: file.slice(), host, port: port.parse().ok()? }]);
    }
    let is_cub = words.get(1).is_some_and(|word| word.as_str() == "kafka-ready");
    if !is_cub {
        // With this option, a tool only prints its version.
        tool(command).filter(|_| !command.has_word("--version"))?;
    }
    let options: &[&str] = if is_cub { &["-b"] } else { &["--bootstrap-server", "--bootstrap-controller"] };
    let value = options.iter().find_map(|option| command.value(option))?;
    let read = voter::bootstrap_servers(value);
    let servers = read.iter().map(|server| {
        let address = server.address.as_ref()?;
        Some(HealthCheckTarget {
            place: server.entry,
            host: address.host.known_str()?,
            port: address.port()?,
        })
    });
    servers.collect::<Option<Vec<_>>>().filter(|all| !all.is_empty())
}
