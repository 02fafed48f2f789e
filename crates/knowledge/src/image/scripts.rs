//! Recognises where a user's script runs the entrypoint of a known image, and what the script does before that.

pub use super::startup_files::{
    has_start_scripts, is_read_at_start, leaves_startup_unchanged, may_read_from, never_runs,
    prepares_for_kraft, replaces_scripts, start_scripts_path,
};

use super::{IMAGES, variable};
use crate::script::{self, Command, Script};
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::text::Text;
use kraftlint_reading::words::contains_any;

/// The link to the start script that Bitnami's image has in its root folder.
const BITNAMI_RUN_LINK: &str = "/run.sh";

/// Returns `true` if `word` contains the path of an image's entrypoint.
pub fn mentions_entrypoint(word: &str) -> bool {
    word.contains('/')
        && (IMAGES.iter().any(|image| contains_any(word, image.entrypoint_scripts))
            || word.trim() == BITNAMI_RUN_LINK)
}

/// Returns `true` if `script` runs the entrypoint of an image, or uses its path in another way.
pub fn uses_entrypoint(script: &Script) -> bool {
    if !script.operands().any(|text| mentions_entrypoint(text.as_str())) {
        return false;
    }
    let mut entrypoints = IMAGES.iter().flat_map(|image| image.entrypoint_scripts);
    entrypoints.any(|path| script.mentions(path))
        || script.own_words().any(|word| word.as_str() == BITNAMI_RUN_LINK)
}

/// Returns `true` if `script` runs the whole entrypoint of an image, after nothing but exports and steps that change no setting.
pub fn only_leads_to_entrypoint(script: &Script) -> bool {
    let commands: Vec<&Command> =
        script.commands.iter().filter(|command| !command.only_starts_commands).collect();
    let Some(position) = commands.iter().position(|command| runs_whole_entrypoint(command)) else {
        return false;
    };
    let (before, from_entrypoint) = commands.split_at(position);
    let [entrypoint, after @ ..] = from_entrypoint else { return false };

    // A condition may guard the entrypoint, as long as nothing runs in its place.
    if entrypoint.is_conditional && !after.iter().all(|command| only_prints_or_exits(command)) {
        return false;
    }
    let exported = script.exports().map(|(name, _)| name.as_str()).collect();
    for command in before {
        if !leaves_startup_unchanged(command)
            || may_add_programs(command)
            || !keeps_variables(command, &exported)
        {
            return false;
        }
    }
    !from_entrypoint.iter().any(|command| command.is_export)
}

/// Returns `true` for a command such as `/etc/kafka/docker/run`, without arguments or variables of its own.
fn runs_whole_entrypoint(command: &Command) -> bool {
    let is_whole = |path: &str| IMAGES.iter().any(|image| image.whole_entrypoint == Some(path));
    command.assignments.is_empty()
        && command.words.iter().all(|word| mentions_entrypoint(word.text.as_str()))
        && command.words.last().is_some_and(|word| is_whole(word.text.as_str()))
}

fn only_prints_or_exits(command: &Command) -> bool {
    matches!(command.program(), "echo" | "printf" | "exit" | "false")
}

fn is_entrypoint(command: &Command) -> bool {
    !command.only_starts_commands && command.texts().next().is_some_and(mentions_entrypoint)
}

/// Returns `true` if a condition decides whether `script` reaches the entrypoint.
pub fn guards_entrypoint(script: &Script) -> bool {
    let Some(entrypoint) = find_entrypoint(script) else { return false };
    let successors = before_entrypoint(script).skip(1).chain([entrypoint]);
    entrypoint.is_conditional
        || before_entrypoint(script).zip(successors).any(|(command, next)| may_end_script(command, next))
}

/// Returns `true` if `command`, which `next` follows, is a conditional `exit` or a test whose failure ends the script.
fn may_end_script(command: &Command, next: &Command) -> bool {
    // With `set -e`, a failed test ends the script, unless it only chooses a branch.
    let is_bare_test = script::is_test_command(command) && command.stops_on_failure && !next.is_conditional;
    is_bare_test || (command.is_conditional && command.program() == "exit")
}

/// Returns `true` if `script` certainly unsets the variable `name` before it runs an entrypoint, and never sets it.
pub fn unsets_variable(script: &Script, name: &str) -> bool {
    let Some(entrypoint) = find_entrypoint(script) else { return false };
    // A later `&` or `|` may belong to a list or a group that has the `unset` in it.
    let unsets_name = |command: &Command| {
        is_plain_unset(command) && command.has_word(name) && command.forks == entrypoint.forks
    };
    let mut assigned = script.commands.iter().flat_map(|command| &command.assignments);
    before_entrypoint(script).any(unsets_name) && assigned.all(|(variable, _)| variable.as_str() != name)
}

fn find_entrypoint(script: &Script) -> Option<&Command> {
    script.commands.iter().find(|command| is_entrypoint(command))
}

/// The commands before the entrypoint that run in its shell, or in one around it.
fn before_entrypoint(script: &Script) -> impl Iterator<Item = &Command> {
    let shells = find_entrypoint(script).map(script::subshells_of).unwrap_or_default();
    let before = script.commands.iter().take_while(|command| !is_entrypoint(command));
    before.filter(|command| shells.starts_with(script::subshells_of(command)))
}

/// Returns `true` for an unconditional `unset NAME…` without options or expansions.
fn is_plain_unset(command: &Command) -> bool {
    let is_name = |word: &str| word.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
    command.program() == "unset"
        && !command.is_conditional
        && !command.has_own_shell
        && command.texts().skip(1).all(is_name)
}

/// Returns `true` if `command` leaves the entrypoint's variables as they are, apart from changes that kraftlint follows.
fn keeps_variables(command: &Command, exported: &HashSet<&str>) -> bool {
    // Health checks and `docker exec` also read variables such as KAFKA_OPTS, but do not get what a script exports.
    const ALSO_FOR_TOOLS: [&str; 4] = ["JMX", "OPT", "DEBUG", "PATH"];

    if command.has_own_shell || is_plain_unset(command) {
        return true;
    }
    // Which variables these commands change is not followed.
    if matches!(command.program(), "." | "read" | "source" | "unset") {
        return false;
    }
    // `export NAME` passes on a value that was set elsewhere.
    if command.is_export && command.assignments.is_empty() {
        return false;
    }
    let is_tracked = |name: &str| {
        if command.is_export {
            !command.is_conditional && !contains_any(name, &ALSO_FOR_TOOLS)
        } else {
            exported.contains(name) || !variable::is_for_image(name)
        }
    };
    command.assignments.iter().all(|(name, _)| name.known_str().is_some_and(is_tracked))
}

/// Returns `true` if `command` installs packages, or may write to a `bin` folder.
fn may_add_programs(command: &Command) -> bool {
    let is_program = |file: &Text| file.as_str().contains("bin/");
    script::is_installer(command.program())
        || script::files_written_by(command).is_none_or(|files| files.iter().any(is_program))
}
