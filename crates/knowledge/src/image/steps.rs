//! The steps that a container takes before the entrypoint of its image, and what they can change.

use super::variable;
use crate::certificate;
use crate::script::Command;
use reading::hash::HashSet;
use reading::source::path;

/// Programs that wait, print, or prepare the process and its directories.
const HARMLESS: &str = "\
    : [ [[ break cat cd chgrp chmod chown continue cub cut date df dig echo exit expr getent grep hostname \
    id kafka-storage kafka-storage.sh kafka-topics kafka-topics.sh ls mkdir nc nslookup ping printenv \
    printf pwd rev rmdir seq set sleep sync sysctl test true ulimit umask uname whoami";

/// Does it leave the settings, variables and scripts as they are, apart from exports that are followed?
pub(super) fn keeps_settings(command: &Command, exported: &HashSet<&str>) -> bool {
    // Health checks and `docker exec` do not get what a script exports.
    const ALSO_FOR_TOOLS: [&str; 4] = ["JMX", "OPT", "DEBUG", "PATH"];
    let is_followed = |name: &str| match command.is_export {
        true => !command.is_conditional && !ALSO_FOR_TOOLS.iter().any(|part| name.contains(part)),
        false => exported.contains(name) || !variable::is_for_image(name),
    };

    (is_harmless(command) || only_prints(command) || adds_jar_or_store(command))
        && command.assignments.iter().all(|(name, _)| name.known().is_some_and(is_followed))
        && command.writes.iter().all(|file| is_stream(file.as_str()))
}

/// Does it put jars or key stores into the container, and nothing else?
pub fn adds_jar_or_store(command: &Command) -> bool {
    match (command.program(), operands(command).as_slice()) {
        ("keytool" | "openssl" | "update-ca-certificates", _) => true,
        ("cp" | "ln" | "mv", [sources @ .., target]) => {
            certificate::is_store(target)
                || path::is_below(target, "/etc/kafka/secrets")
                || sources.iter().all(|file| is_jar_or_store(file))
        }
        ("curl" | "wget", operands @ [_, ..]) => operands.iter().all(|file| is_jar_or_store(file)),
        _ => false,
    }
}

pub(super) fn is_jar_or_store(file: &str) -> bool {
    file.ends_with(".jar") || certificate::is_store(file)
}

fn is_harmless(command: &Command) -> bool {
    if command.is_export {
        return !command.assignments.is_empty();
    }
    let Some(first) = command.words.first() else { return true };

    match path::file_name(first.text.as_str()) {
        "env" => command.words.len() == 1,
        "curl" => !command.texts().any(|word| word.starts_with('-') && word.contains(['o', 'O'])),
        "rm" | "touch" => operands(command).into_iter().all(is_scratch),
        program => HARMLESS.split(' ').any(|known| known == program),
    }
}

/// Is it inside `$(…)`, and only there for its output?
fn only_prints(command: &Command) -> bool {
    const FILTERS: [&str; 11] =
        ["awk", "base64", "cat", "head", "md5sum", "sed", "sha1sum", "sha256sum", "tail", "tr", "uuidgen"];
    let may_write =
        |word: &str| word.starts_with("-i") || word.contains('>') || word.ends_with(".properties");
    command.is_substituted()
        && (FILTERS.contains(&command.program()) || command.has_word("random-uuid"))
        && !command.texts().any(may_write)
}

/// No image reads anything from there.
fn is_scratch(file: &str) -> bool {
    file.starts_with("/tmp/") || file.contains("lost+found") || file.ends_with(".lock")
}

fn operands(command: &Command) -> Vec<&str> {
    command.texts().skip(1).filter(|word| !word.starts_with('-')).collect()
}

/// `> /dev/null` or `2>&1`
fn is_stream(target: &str) -> bool {
    target.starts_with("/dev/") || matches!(target, "1" | "2")
}
