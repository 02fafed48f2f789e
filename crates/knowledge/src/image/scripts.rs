//! The images' own scripts, by their paths.

use super::{Facts, Family, IMAGES, steps};
use crate::script::{Command, Script};
use reading::container::Mount;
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

/// Does a script run the whole entrypoint of an image, after nothing but exports and steps that change no setting?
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
    before.iter().all(|c| steps::keeps_settings(c, &exported)) && !after.iter().any(|c| c.is_export)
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

/// May the image's own start find settings or scripts in a mount at `target`?
pub fn may_read_from(image: &Facts, target: &str) -> bool {
    let target = target.trim_end_matches('/');
    let written = image.written_folders.map(|folders| folders.config);
    let mut read = image.config_files.iter().chain(image.script_folders).chain(&written);

    image.whole_entrypoint.is_none()
        || target.ends_with(".properties")
        || replaces_scripts(target)
        || read.any(|own| path::is_below(own, target))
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
