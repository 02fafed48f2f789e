//! Recognises the start scripts of the known images, and the commands and mounts that run or change them.

use super::{Family, IMAGES, ImageFacts, variable};
use crate::script::{self, Command, Script};
use kraftlint_reading::by_name;
use kraftlint_reading::container::Mount;
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::source::path;
use kraftlint_reading::text::{Holes as _, Text};
use kraftlint_reading::words::contains_any;

/// Returns `true` if `word` contains the path of an image's entrypoint.
pub fn mentions_entrypoint(word: &str) -> bool {
    word.contains('/')
        && (IMAGES.iter().any(|image| contains_any(word, image.entrypoint)) || word.trim() == "/run.sh")
}

/// Returns `true` if `script` runs the entrypoint of an image, or uses its path in another way.
pub fn uses_entrypoint(script: &Script) -> bool {
    if !script.operands().any(|text| mentions_entrypoint(text.as_str())) {
        return false;
    }
    let mut entrypoints = IMAGES.iter().flat_map(|image| image.entrypoint);
    entrypoints.any(|path| script.mentions(path)) || script.own_words().any(|word| word.as_str() == "/run.sh")
}

/// Returns `true` if `script` runs the whole entrypoint of an image, after nothing but exports and steps that change no setting.
pub fn only_leads_to_entrypoint(script: &Script) -> bool {
    let commands: Vec<&Command> = script.commands.iter().filter(|command| !command.delegates).collect();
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
        if !keeps_start(command) || may_add_programs(command) || !keeps_variables(command, &exported) {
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
    !command.delegates && command.texts().next().is_some_and(mentions_entrypoint)
}

/// Returns `true` if a condition decides whether `script` reaches the entrypoint.
pub fn guards_entrypoint(script: &Script) -> bool {
    let Some(entrypoint) = find_entrypoint(script) else { return false };
    let next = before_entrypoint(script).skip(1).chain([entrypoint]);
    entrypoint.is_conditional
        || before_entrypoint(script).zip(next).any(|(one, next)| may_end_script(one, next))
}

fn may_end_script(command: &Command, next: &Command) -> bool {
    // With `set -e`, a failed test ends the script, unless it only chooses a branch.
    let is_bare_test = script::is_test_command(command) && command.is_needed && !next.is_conditional;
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
    before_entrypoint(script).any(unsets_name) && assigned.all(|(own, _)| own.as_str() != name)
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
    let is_name = |word: &str| word.chars().all(|sign| sign.is_ascii_alphanumeric() || sign == '_');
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
    if matches!(command.program(), "." | "read" | "source" | "unset") {
        return false;
    }
    if command.is_export && command.assignments.is_empty() {
        return false;
    }
    let is_followed = |name: &str| {
        if command.is_export {
            !command.is_conditional && !contains_any(name, &ALSO_FOR_TOOLS)
        } else {
            exported.contains(name) || !variable::is_for_image(name)
        }
    };
    command.assignments.iter().all(|(name, _)| name.known().is_some_and(is_followed))
}

fn may_add_programs(command: &Command) -> bool {
    let is_program = |file: &Text| file.as_str().contains("bin/");
    script::installs(command.program())
        || script::written_by(command).is_none_or(|files| files.iter().any(is_program))
}

/// Returns `true` if `command` changes none of the scripts and settings that an image reads when it starts.
// RENAME leaves_startup_unchanged
pub fn keeps_start(command: &Command) -> bool {
    if matches!(command.program(), "cd" | "pushd") {
        return !command.texts().skip(1).any(has_start_scripts);
    }
    script::written_by(command).is_some_and(|files| !files.iter().any(|file| is_read_at_start(file.as_str())))
}

/// Returns `true` if `target` is one of the scripts of an entrypoint, or their folder.
pub fn has_start_scripts(target: &str) -> bool {
    let is_script =
        |name: &str| !name.contains('.') || by_name::is_sh(name) || name.starts_with("kafka.properties");
    let mut folders = IMAGES.iter().flat_map(|image| image.entrypoint).map(|script| path::parent(script));
    folders.any(|folder| folder.len() > 1 && path::is_below(target, folder))
        && is_script(path::file_name(target))
}

/// Returns `true` if a vendor's image may read or run `file` when it starts.
pub fn is_read_at_start(file: &str) -> bool {
    let name = path::file_name(file);
    if file.starts_with("/tmp/")
        || contains_any(file, &["://", "log4j", "lost+found"])
        || is_jar_or_store(file)
    {
        return false;
    }
    if matches!(path::parent(file), "/usr/bin" | "/usr/local/bin") {
        return name.starts_with("kafka-") || matches!(name, "bash" | "dub" | "java" | "ub");
    }
    let mut known = IMAGES.iter().filter(|image| image.whole_entrypoint.is_some());
    name.has_hole()
        || has_start_scripts(file)
        || (file != "/opt" && known.any(|image| may_read_from(image, file)))
}

pub(super) fn is_jar_or_store(file: &str) -> bool {
    file.ends_with(".jar") || crate::certificate::is_store(file)
}

/// Returns `true` if `command` only adapts Confluent's scripts to KRaft, by removing a check or appending `kafka-storage format`.
///
/// Before 7.4, these scripts require ZooKeeper and format nothing.
pub fn prepares_for_kraft(command: &Command) -> bool {
    const CHECKS: [&str; 3] = ["KAFKA_ZOOKEEPER_CONNECT", "zk-ready", "ensure KAFKA_ADVERTISED_LISTENERS"];
    let is_script =
        |file: &str| matches!(file, "/etc/confluent/docker/configure" | "/etc/confluent/docker/ensure");
    let mut words = command.texts().skip(1).filter(|word| !word.starts_with('-') && !is_script(word));
    let is_known = match command.program() {
        "sed" => words.all(|word| contains_any(word, &CHECKS)),
        "echo" => {
            command.appends && words.all(|word| word.is_empty() || word.contains("kafka-storage format"))
        }
        _ => false,
    };
    let written = script::written_by(command).unwrap_or_default();
    is_known && !written.is_empty() && written.iter().all(|file| is_script(file.as_str()))
}

/// Returns `true` if a mount at `target` replaces the scripts of an entrypoint.
pub fn replaces_scripts(target: &str) -> bool {
    const PROGRAM_FOLDERS: [&str; 3] = ["/opt/kafka/bin", "/usr/bin", "/usr/local/bin"];
    // No image runs a script with another name by itself, such as `/scripts/topics.sh`.
    const START_SCRIPT_WORDS: [&str; 7] = ["entrypoint", "start", "run", "launch", "kafdrop", "/bin/", ".d/"];
    let is_data = || ["/config", "/certs", "/ssl", "/libs", "/data"].iter().any(|part| target.contains(part));
    if path::file_name(target).contains("log4j") && !by_name::is_sh(target) {
        return false;
    }
    if by_name::is_sh(target) && matches!(path::parent(target), "/usr/bin" | "/usr/local/bin") {
        return START_SCRIPT_WORDS.iter().any(|part| path::file_name(target).contains(part));
    }

    let mut folders = IMAGES.iter().flat_map(|image| image.script_folders).chain(&PROGRAM_FOLDERS);
    if folders.any(|folder| path::is_below(target, folder)) && !is_data() {
        return true;
    }
    if matches!(target.trim_end_matches('/'), "/opt/kafka" | "/opt/bitnami" | "/opt/bitnami/kafka") {
        return true;
    }
    by_name::is_sh(target) && START_SCRIPT_WORDS.iter().any(|part| target.contains(part))
}

/// Returns `true` if the entrypoint of `image` may find settings or scripts in a mount at `target`.
pub fn may_read_from(image: &ImageFacts, target: &str) -> bool {
    let target = target.trim_end_matches('/');
    let written = image.written_folders.map(|folders| folders.config);
    let mut read = image.config_files.iter().chain(image.script_folders).chain(&written);

    image.whole_entrypoint.is_none()
        || target.ends_with(".properties")
        || replaces_scripts(target)
        || read.any(|own| path::is_below(own, target))
}

/// Returns `true` if `file` is a shell script that the entrypoint of `image` certainly does not run.
pub fn never_runs(image: &ImageFacts, file: &str) -> bool {
    let mut own = image.script_folders.iter().chain(image.entrypoint).chain(&["/opt/kafka/bin"]);
    // Bitnami's image also has links to its scripts in `/`, such as `/run.sh`.
    let are_all_known = image.whole_entrypoint.is_some() && image.family != Family::Bitnami;
    are_all_known && by_name::is_sh(file) && !own.any(|path| file.starts_with(path))
}

/// If `mount` hides `/etc/kafka`, returns the path at which its host folder `source` must have the start scripts of Apache's images.
// RENAME start_scripts_path
pub fn start_scripts(mount: &Mount, source: &str) -> Option<String> {
    (mount.target.as_str().trim_end_matches('/') == "/etc/kafka").then(|| path::child(source, "docker"))
}
