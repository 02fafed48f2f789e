//! The options that set up a dynamic quorum: `--standalone`, `--initial-controllers` and `--no-initial-controllers`.

use super::command::FormatCommand;
use super::options::{INITIAL_CONTROLLERS, NO_INITIAL_CONTROLLERS, STANDALONE};
use super::voters::initial_controllers;
use super::{FormatError, FormatErrorKind, StorageToolInput};
use crate::kafka::version::{KafkaRelease, VersionNumbers};
use crate::script::GivenOption;

/// The first release that supports dynamic quorums.
const FIRST_WITH_DYNAMIC_QUORUM: VersionNumbers = (3, 9, 0);
/// The first release in which `--no-initial-controllers` formats for a dynamic quorum.
const FIRST_JOINING_AS_DYNAMIC: VersionNumbers = (3, 9, 1);

/// Returns the errors in how the command sets up the quorum.
pub(super) fn check(command: &FormatCommand<'_>, server: &StorageToolInput<'_>) -> Vec<FormatError> {
    let mut errors = Vec::new();
    errors.extend(check_initial_controllers(command));
    errors.extend(check_standalone(command, server));
    errors.extend(check_static_voters(command, server));
    errors.extend(check_missing_voters(command, server));
    errors
}

/// Returns whether the command formats for a dynamic quorum, or `None` if that is unknown.
pub(super) fn is_dynamic(command: &FormatCommand<'_>, server: &StorageToolInput<'_>) -> Option<bool> {
    if configuration_decides_quorum_kind(command.release) {
        return server.has_voters.map(|has_voters| !has_voters);
    }
    let joins_later = command.has(&NO_INITIAL_CONTROLLERS) && command.is_since(FIRST_JOINING_AS_DYNAMIC);
    Some(initial_voters_option(command).is_some() || joins_later)
}

/// Returns `true` if `release` makes a quorum dynamic exactly when `controller.quorum.voters` is not set.
/// Before 3.9.2, 4.0.2 and 4.1.1, the options of the command decide (KAFKA-19719).
fn configuration_decides_quorum_kind(release: KafkaRelease) -> bool {
    let version = release.parts();
    version >= (3, 9, 2) && !matches!(version, (4, 0, 0 | 1) | (4, 1, 0))
}

/// Returns the option that sets the first voters of a dynamic quorum.
fn initial_voters_option<'a>(command: &FormatCommand<'a>) -> Option<&'a GivenOption> {
    command.find(&STANDALONE).or(command.find(&INITIAL_CONTROLLERS))
}

fn check_initial_controllers(command: &FormatCommand<'_>) -> Option<FormatError> {
    let (entry, why) = initial_controllers(command.value(&INITIAL_CONTROLLERS)?).err()?;
    Some(FormatError::new(
        FormatErrorKind::Quorum,
        Some(entry),
        format!("`{entry}` is not a valid initial controller: {why}"),
        "Give all controllers the same list of id@host:port:directory-id, with directory ids from \
         kafka-storage random-uuid.",
    ))
}

/// Rejects `--standalone` on a node that is not a controller, or whose controller listener has an IPv6 address or a port out of range.
fn check_standalone(command: &FormatCommand<'_>, server: &StorageToolInput<'_>) -> Option<FormatError> {
    let standalone = command.find(&STANDALONE)?;
    if !server.roles?.controller {
        return Some(FormatError::new(
            FormatErrorKind::Quorum,
            Some(standalone.word.slice()),
            "--standalone is only for controllers, and this node is not one",
            "Remove --standalone.",
        ));
    }
    let (host, port) = server.controller_listener?;
    let is_ipv6 = host.contains(':');
    let is_port_out_of_range = port.parse::<i64>().is_ok_and(|port| !(0..=65535).contains(&port));
    if is_ipv6 || is_port_out_of_range {
        return Some(FormatError::new(
            FormatErrorKind::Quorum,
            Some(standalone.word.slice()),
            "--standalone cannot use the address of this node's controller listener",
            "Give the listener a host name, not an IPv6 address, and a port up to 65535.",
        ));
    }
    None
}

/// Rejects a command that sets the first voters of a dynamic quorum although the configuration has static voters.
fn check_static_voters(command: &FormatCommand<'_>, server: &StorageToolInput<'_>) -> Option<FormatError> {
    let option = initial_voters_option(command)?;
    if server.has_voters != Some(true) || !configuration_decides_quorum_kind(command.release) {
        return None;
    }
    Some(FormatError::new(
        FormatErrorKind::StaticVoters,
        Some(option.word.slice()),
        "the command sets up a dynamic quorum, but controller.quorum.voters sets up a static one",
        "For a dynamic quorum, replace controller.quorum.voters with controller.quorum.bootstrap.servers; for a static one, format \
         without --standalone and --initial-controllers.",
    ))
}

/// Rejects a controller that has neither static voters nor one of the options for a dynamic quorum.
fn check_missing_voters(command: &FormatCommand<'_>, server: &StorageToolInput<'_>) -> Option<FormatError> {
    if !command.is_since(FIRST_WITH_DYNAMIC_QUORUM)
        || !server.roles?.controller
        || server.has_voters != Some(false)
    {
        return None;
    }
    if initial_voters_option(command).is_some() || command.has(&NO_INITIAL_CONTROLLERS) {
        return None;
    }
    Some(FormatError::new(
        FormatErrorKind::Quorum,
        None,
        "the first voters of the quorum are missing: controller.quorum.voters is not set, and the format command has \
         none of --standalone, --initial-controllers and --no-initial-controllers",
        "Format the first controller with --standalone, or the first few with the same --initial-controllers, and later \
         ones with --no-initial-controllers. If a directory is already formatted and holds no data, empty it first.",
    ))
}
