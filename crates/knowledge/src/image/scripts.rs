//! The images' own scripts, by their paths.

use super::{Facts, Family, IMAGES, variable};
use crate::script::{Command, Script};
use reading::container::Mount;
use reading::hash::HashSet;
use reading::source::path;

/// Does a word of a command mention the entrypoint of an image?
pub fn mentions_entrypoint(word: &str) -> bool {
    let mut scripts = IMAGES.iter().flat_map(|image| image.entrypoint);
    word.contains('/') && (scripts.any(|script| word.contains(script)) || word.trim() == "/run.sh")
}

/// Does a script run the entrypoint of an image, or work with it?
pub fn uses_entrypoint(script: &Script) -> bool {
    if !script.operands().any(|text| mentions_entrypoint(text.as_str())) {
        return false;
    }
    let mut entrypoints = IMAGES.iter().flat_map(|image| image.entrypoint);
    entrypoints.any(|path| script.mentions(path)) || script.own_words().any(|word| word.as_str() == "/run.sh")
}

/// Does a script run the whole entrypoint of an image, after nothing but waiting, printing, and exporting settings?
pub fn only_leads_to_entrypoint(script: &Script) -> bool {
    let is_whole = |path: &str| IMAGES.iter().any(|image| image.whole_entrypoint == Some(path));
    let commands: Vec<&Command> = script.commands.iter().filter(|c| !c.delegates).collect();
    let is_it = |c: &&Command| {
        c.assignments.is_empty()
            && !c.is_conditional
            && c.words.iter().all(|w| mentions_entrypoint(w.text.as_str()))
            && c.words.last().is_some_and(|w| is_whole(w.text.as_str()))
    };
    let Some((before, after)) = commands.iter().position(is_it).map(|at| commands.split_at(at)) else {
        return false;
    };
    let exported = script.exports().map(|(name, _)| name.as_str()).collect();
    before.iter().all(|c| changes_nothing(c, &exported)) && !after.iter().any(|c| c.is_export)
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

fn changes_nothing(command: &Command, exported: &HashSet<&str>) -> bool {
    const HARMLESS: [&str; 22] = [
        ":",
        "[",
        "[[",
        "break",
        "expr",
        "rev",
        "seq",
        "cub",
        "cut",
        "date",
        "echo",
        "exit",
        "grep",
        "hostname",
        "kafka-topics",
        "kafka-topics.sh",
        "nc",
        "printf",
        "set",
        "sleep",
        "test",
        "true",
    ];
    // Health checks and `docker exec` do not get what a script exports.
    const ALSO_FOR_TOOLS: [&str; 4] = ["JMX", "OPT", "DEBUG", "PATH"];
    let is_followed = |name: &str| match command.is_export {
        true => !command.is_conditional && !ALSO_FOR_TOOLS.iter().any(|part| name.contains(part)),
        false => exported.contains(name) || !variable::is_for_image(name),
    };
    let is_harmless = match command.is_export {
        true => !command.assignments.is_empty(),
        false => {
            command.words.first().is_none_or(|word| HARMLESS.contains(&path::file_name(word.text.as_str())))
        }
    };
    (is_harmless || only_prints(command))
        && command.assignments.iter().all(|(name, _)| name.known().is_some_and(is_followed))
        && command.writes.iter().all(|file| file.as_str().starts_with("/dev/"))
}

/// Does a mount at `target` replace the scripts of an entrypoint?
pub fn replaces_scripts(target: &str) -> bool {
    const FOLDERS: [&str; 3] = ["/opt/kafka/bin", "/usr/bin", "/usr/local/bin"];
    // No image runs a script with another name by itself, such as `/scripts/topics.sh`.
    const STARTED: [&str; 7] = ["entrypoint", "start", "run", "launch", "kafdrop", "/bin/", ".d/"];
    let is_data = || ["/config", "/certs", "/ssl", "/libs", "/data"].iter().any(|part| target.contains(part));
    if target.ends_with(".sh") && matches!(path::parent(target), "/usr/bin" | "/usr/local/bin") {
        return STARTED.iter().any(|part| path::file_name(target).contains(part));
    }

    let mut folders = IMAGES.iter().flat_map(|image| image.script_folders).chain(&FOLDERS);
    folders.any(|f| path::is_below(target, f)) && !is_data()
        || matches!(target.trim_end_matches('/'), "/opt/kafka" | "/opt/bitnami" | "/opt/bitnami/kafka")
        || target.ends_with(".sh") && STARTED.iter().any(|part| target.contains(part))
}

/// Is this a script that the image's own start leaves alone? Bitnami's has links to its scripts in `/`.
pub fn never_runs(image: &Facts, file: &str) -> bool {
    let mut own = image.script_folders.iter().chain(image.entrypoint).chain(&["/opt/kafka/bin"]);
    let are_all_known = image.whole_entrypoint.is_some() && image.family != Family::Bitnami;
    are_all_known && file.ends_with(".sh") && !own.any(|path| file.starts_with(path))
}

/// Where the host folder `source` needs the start scripts of Apache's images, if it is mounted over them.
pub fn start_scripts(mount: &Mount, source: &str) -> Option<String> {
    (mount.target.as_str().trim_end_matches('/') == "/etc/kafka").then(|| path::child(source, "docker"))
}
