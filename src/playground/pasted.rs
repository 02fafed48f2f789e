//! Names for pasted text, by which the engine finds it.

use super::File;
use crate::config;
use engine::report::Report;
use engine::rules::log::faults_in;
use reading::source::{Role, path, role_of, role_of_text};

/// Which name a text gets.
#[derive(Clone, Copy, PartialEq)]
enum Kind {
    /// In a folder of its own, as on a host of its own.
    InFolder(&'static str),
    /// With this ending.
    Loose(&'static str),
    Variables,
    Settings,
}

/// The start of most names.
pub(super) const STEM: &str = "pasted-";

const GUESS: &str = "The names of pasted files are guesses. Give them their real names if one file refers to another, \
                     or if they share a folder.";

/// Returns a note if the names may matter.
pub(super) fn name_all(files: &mut [File]) -> Option<String> {
    let unnamed = files.iter().enumerate().filter(|(_, file)| file.name.is_empty());
    let kinds = unnamed.filter_map(|(at, file)| Some((at, kind(&String::from_utf8_lossy(&file.bytes))?)));
    // Variables go beside a compose file, which may have been pasted after them.
    let (variables, others): (Vec<_>, Vec<_>) = kinds.partition(|(_, kind)| *kind == Kind::Variables);

    let has_guess =
        others.iter().chain(&variables).any(|(_, kind)| !matches!(kind, Kind::Settings | Kind::Loose("log")));
    for (at, kind) in others.into_iter().chain(variables) {
        let name = free_name(kind, files);
        if let Some(file) = files.get_mut(at) {
            file.name = name;
        }
    }
    (has_guess && files.iter().filter(|file| file.is_checked()).count() > 1).then(|| GUESS.to_owned())
}

fn free_name(kind: Kind, files: &[File]) -> String {
    let is_free = |name: &str| files.iter().all(|file| file.name != name);
    let is_new = |stem: &String| files.iter().all(|file| file.name.split(['/', '.']).next() != Some(stem));
    let stem = (1..=files.len()).map(|number| format!("{STEM}{number}")).find(is_new).unwrap_or_default();

    match kind {
        Kind::InFolder(name) => format!("{stem}/{name}"),
        Kind::Loose(ending) => format!("{stem}.{ending}"),
        Kind::Settings if is_free(config::NAME) => config::NAME.to_owned(),
        Kind::Settings => format!("{stem}.toml"),
        Kind::Variables => {
            let yaml = files.iter().filter(|file| role_of(&file.name) == Some(Role::Yaml));
            let projects = yaml.filter(|file| is_compose(&String::from_utf8_lossy(&file.bytes)));
            let mut beside = projects.map(|file| path::child(path::parent(&file.name), ".env"));
            beside.find(|name| is_free(name)).unwrap_or_else(|| format!("{stem}.env"))
        }
    }
}

/// `None` if it only has blanks and comments.
fn kind(text: &str) -> Option<Kind> {
    let lines = text.trim_start_matches('\u{feff}').lines().map(str::trim);
    let lines =
        Vec::from_iter(lines.filter(|line| !line.is_empty() && !line.starts_with('#') && *line != "---"));
    let first = *lines.first()?;
    let has = |start: &str| lines.iter().any(|line| line.starts_with(start));

    Some(match role_of_text(first.as_bytes()) {
        _ if text.starts_with("#!") => Kind::Loose("sh"),
        _ if is_compose(text) => Kind::InFolder("compose.yml"),
        _ if has("ExecStart=") => Kind::Loose("service"),
        _ if is_settings(first) => Kind::Settings,
        _ if lines.iter().all(|line| is_variable(line)) => Kind::Variables,
        // `process.roles=controller` is also a part of a known line.
        _ if !is_assignment(first) && is_log(first) => Kind::Loose("log"),
        Some(Role::Yaml) => Kind::Loose("yaml"),
        Some(_) if has("cluster.id=") && has("version=") => Kind::InFolder("meta.properties"),
        _ if first.starts_with("- ") => Kind::Loose("yaml"),
        Some(_) if !is_variable(first) => Kind::Loose("properties"),
        _ if lines.iter().any(|line| is_command(line)) && !has_log_entries(text) => Kind::Loose("sh"),
        Some(_) if !has_log_entries(text) => Kind::Variables,
        _ if is_log(text) => Kind::Loose("log"),
        _ => Kind::Loose("txt"),
    })
}

fn is_compose(text: &str) -> bool {
    text.lines().any(|line| line.trim_start_matches([' ', '\u{feff}']).starts_with("services:"))
        && !text.contains("apiVersion:")
}

fn is_settings(line: &str) -> bool {
    match line.split_once('=') {
        Some((key, _)) => config::is_top_level(key.trim()),
        None => line.starts_with("[[") && line.ends_with("]]") || config::of_text(config::NAME, line).is_ok(),
    }
}

fn is_assignment(line: &str) -> bool {
    line.split_once('=').is_some_and(|(key, _)| !key.trim().contains([' ', ':', '[']))
}

fn is_variable(line: &str) -> bool {
    let is_capital = |byte| matches!(byte, b'A'..=b'Z' | b'0'..=b'9' | b'_');
    line.trim_start_matches("export ")
        .split_once('=')
        .is_some_and(|(name, _)| name.trim().bytes().all(is_capital))
}

fn is_command(line: &str) -> bool {
    let program = line.trim_start_matches("sudo ").split(' ').next().map_or("", path::file_name);
    matches!(program, "docker" | "podman" | "helm" | "kubectl")
        || program.starts_with("kafka-") && line.contains(" -")
}

fn has_log_entries(text: &str) -> bool {
    ["Exception: ", "] INFO ", "] WARN ", "] ERROR ", "===> "].iter().any(|sign| text.contains(sign))
}

fn is_log(text: &str) -> bool {
    has_log_entries(text) || faults_in(text, &Report::default()).is_some()
}
