//! The files that the known images read or run when they start, and the commands and mounts that change them.

use super::{Family, IMAGES, ImageFacts};
use crate::script::{self, Command};
use kraftlint_reading::by_name;
use kraftlint_reading::container::Mount;
use kraftlint_reading::source::path;
use kraftlint_reading::text::Holes as _;
use kraftlint_reading::words::contains_any;

/// Returns `true` if `command` changes none of the scripts and settings that an image reads when it starts.
pub fn leaves_startup_unchanged(command: &Command) -> bool {
    if matches!(command.program(), "cd" | "pushd") {
        return !command.texts().skip(1).any(has_start_scripts);
    }
    script::files_written_by(command)
        .is_some_and(|files| !files.iter().any(|file| is_read_at_start(file.as_str())))
}

/// Returns `true` if `target` is one of the scripts of an entrypoint, or their folder.
pub fn has_start_scripts(target: &str) -> bool {
    let is_script = |name: &str| {
        !name.contains('.') || by_name::has_sh_extension(name) || name.starts_with("kafka.properties")
    };
    let mut folders =
        IMAGES.iter().flat_map(|image| image.entrypoint_scripts).map(|script| path::parent(script));
    // The length rules out `/`, and the empty folder of a bare file name.
    folders.any(|folder| folder.len() > 1 && path::is_below(target, folder))
        && is_script(path::file_name(target))
}

/// Returns `true` if a vendor's image may read or run `file` when it starts.
pub fn is_read_at_start(file: &str) -> bool {
    let name = path::file_name(file);
    // Temporary files, URLs, logging configurations, libraries and certificates hold no server settings.
    if file.starts_with("/tmp/")
        || contains_any(file, &["://", "log4j", "lost+found"])
        || is_jar_or_store(file)
    {
        return false;
    }
    // Of the programs in the PATH, only Kafka's tools, the shell, Java and Confluent's template tools matter.
    if matches!(path::parent(file), "/usr/bin" | "/usr/local/bin") {
        return name.starts_with("kafka-") || matches!(name, "bash" | "dub" | "java" | "ub");
    }
    let mut vendor_images = IMAGES.iter().filter(|image| image.whole_entrypoint.is_some());
    if name.has_hole() || has_start_scripts(file) {
        return true;
    }
    // `/opt` itself does not count, although the folders that the images read are below it.
    file != "/opt" && vendor_images.any(|image| may_read_from(image, file))
}

pub(super) fn is_jar_or_store(file: &str) -> bool {
    file.ends_with(".jar") || crate::certificate::is_certificate_path(file)
}

/// Returns `true` if `command` only adapts Confluent's scripts to KRaft, by removing a check or appending `kafka-storage format`.
///
/// Before 7.4, these scripts require ZooKeeper and format nothing.
pub fn prepares_for_kraft(command: &Command) -> bool {
    const CHECKS: [&str; 3] = ["KAFKA_ZOOKEEPER_CONNECT", "zk-ready", "ensure KAFKA_ADVERTISED_LISTENERS"];
    let is_script =
        |file: &str| matches!(file, "/etc/confluent/docker/configure" | "/etc/confluent/docker/ensure");
    let mut words = command.texts().skip(1).filter(|word| !word.starts_with('-') && !is_script(word));
    let is_kraft_edit = match command.program() {
        "sed" => words.all(|word| contains_any(word, &CHECKS)),
        "echo" => {
            command.appends && words.all(|word| word.is_empty() || word.contains("kafka-storage format"))
        }
        _ => false,
    };
    let written = script::files_written_by(command).unwrap_or_default();
    is_kraft_edit && !written.is_empty() && written.iter().all(|file| is_script(file.as_str()))
}

/// Returns `true` if a mount at `target` replaces the scripts of an entrypoint.
pub fn replaces_scripts(target: &str) -> bool {
    const PROGRAM_FOLDERS: [&str; 3] = ["/opt/kafka/bin", "/usr/bin", "/usr/local/bin"];
    // No image runs a script with another name by itself, such as `/scripts/topics.sh`.
    const START_SCRIPT_WORDS: [&str; 7] = ["entrypoint", "start", "run", "launch", "kafdrop", "/bin/", ".d/"];
    let is_in_data_folder =
        || ["/config", "/certs", "/ssl", "/libs", "/data"].iter().any(|part| target.contains(part));

    // A logging configuration may lie in a script folder, but is not a script.
    if path::file_name(target).contains("log4j") && !by_name::has_sh_extension(target) {
        return false;
    }
    if by_name::has_sh_extension(target) && matches!(path::parent(target), "/usr/bin" | "/usr/local/bin") {
        return START_SCRIPT_WORDS.iter().any(|part| path::file_name(target).contains(part));
    }

    let mut folders = IMAGES.iter().flat_map(|image| image.script_folders).chain(&PROGRAM_FOLDERS);
    if folders.any(|folder| path::is_below(target, folder)) && !is_in_data_folder() {
        return true;
    }
    if matches!(target.trim_end_matches('/'), "/opt/kafka" | "/opt/bitnami" | "/opt/bitnami/kafka") {
        return true;
    }
    by_name::has_sh_extension(target) && START_SCRIPT_WORDS.iter().any(|part| target.contains(part))
}

/// Returns `true` if the entrypoint of `image` may find settings or scripts in a mount at `target`.
pub fn may_read_from(image: &ImageFacts, target: &str) -> bool {
    let target = target.trim_end_matches('/');
    let written = image.written_folders.map(|folders| folders.config);
    let mut read_paths = image.config_files.iter().chain(image.script_folders).chain(&written);

    // An entrypoint whose scripts are unknown may read from anywhere.
    image.whole_entrypoint.is_none()
        || target.ends_with(".properties")
        || replaces_scripts(target)
        || read_paths.any(|read| path::is_below(read, target))
}

/// Returns `true` if `file` is a shell script that the entrypoint of `image` certainly does not run.
pub fn never_runs(image: &ImageFacts, file: &str) -> bool {
    let mut script_paths =
        image.script_folders.iter().chain(image.entrypoint_scripts).chain(&["/opt/kafka/bin"]);
    // Bitnami's image also has links to its scripts in `/`, such as `/run.sh`.
    let are_all_known = image.whole_entrypoint.is_some() && image.family != Family::Bitnami;
    are_all_known && by_name::has_sh_extension(file) && !script_paths.any(|path| file.starts_with(path))
}

/// If `mount` hides `/etc/kafka`, returns the path at which its host folder `source` must have the start scripts of Apache's images.
pub fn start_scripts_path(mount: &Mount, source: &str) -> Option<String> {
    (mount.target.as_str().trim_end_matches('/') == "/etc/kafka").then(|| path::child(source, "docker"))
}
