//! The files with settings that a container mounts or has in its image, and the addresses in them.

use std::cell::OnceCell;

use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use crate::shared::search::addresses::{addresses, addresses_in_content};

/// The addresses in the configuration files that it mounts, each with its line up to there. `listed`: all files with settings, in order.
pub(super) fn in_files(
    reader: &mut Reader<'_>,
    process: &Process,
    listed: &OnceCell<Vec<String>>,
) -> Vec<(Text, Text)> {
    // Spring Cloud Config Server hands its files to other programs.
    if process.environment.iter().any(|v| v.name.as_str().starts_with("SPRING_CLOUD_CONFIG_SERVER_")) {
        return Vec::new();
    }

    let mut out = Vec::new();
    for mount in &process.mounts {
        let text = match &mount.source {
            MountSource::Content(text) if !is_of_server(text.as_str()) => {
                let found = addresses_in_content(mount.target.as_str(), text);
                out.extend(found.map(|a| (mount.target.clone(), a.to_text())));
                continue;
            }
            MountSource::Bind(_, Some(source)) => source,
            _ => continue,
        };
        match reader.files.kind(text) {
            Kind::File if is_settings(path::file_name(text)) => {
                out.extend(in_file(reader, text, &mount.target));
            }
            Kind::Directory => {
                let listed = listed.get_or_init(|| reader.files.listed(&is_settings));
                let below = path::all_below(listed, text);
                // Statements are never data, whatever the folder, nor is a file that the command names.
                let counts = |file: &&String| {
                    let target = mount.target.as_str();
                    path::parent(file) == text
                        && (has_settings(target)
                            || file.ends_with(".sql")
                            || is_named(process, &path::child(target, path::file_name(file))))
                };
                for file in below.filter(counts) {
                    out.extend(in_file(reader, file, &mount.target));
                }
            }
            _ => {}
        }
    }
    out
}

/// The addresses in the `config.yaml` or similar file that its image gets, if nothing may replace that file.
pub(super) fn in_build(reader: &mut Reader<'_>, process: &Process) -> Vec<(Text, Text)> {
    let names_other = |text: &Text| text.as_str().to_ascii_lowercase().contains("conf");
    let chooses = |variable: &str| contains_any(variable, &["ENV", "PROFILE", "STAGE"]);
    let Some(build) = &process.build else { return Vec::new() };
    let may_use_other_file = process.environment_incomplete.is_some()
        || process.has_command()
        || process.environment.iter().any(|v| names_other(&v.name) || chooses(v.name.as_str()))
        || process.mounts.iter().any(|mount| names_other(&mount.target));
    if may_use_other_file {
        return Vec::new();
    }

    let folders = build
        .folder
        .iter()
        .flat_map(|top| [top.clone(), path::child(top, "config"), path::child(top, "configs")]);
    let mut files =
        folders.flat_map(|folder| by_name::GENERAL_SETTINGS.map(|name| path::child(&folder, name)));
    let Some(file) = files.find(|file| reader.files.kind(file) == Kind::File) else { return Vec::new() };
    let Some((built, _)) = dockerfiles::read(reader, build) else { return Vec::new() };
    let copy =
        built.files.iter().find(|copy| copy.beside().is_some_and(|source| path::is_below(&file, source)));
    let is_replaced = built.files.iter().any(|other| {
        names_other(&other.target) && other.beside().is_none_or(|source| !path::is_below(&file, source))
    });
    match copy {
        Some(copy) if !is_replaced => in_file(reader, &file, &copy.target),
        _ => Vec::new(),
    }
}

/// The limit for messages in a file with a client's `bootstrap.servers`, in whatever format: the number that follows its key.
pub(super) fn producer_limit(code: &Text) -> Option<Setting> {
    const KEYS: [&str; 2] = ["max.request.size", "message.max.bytes"];
    // The limit may then be for a consumer, for a pod that is read elsewhere, or for messages before they are compressed.
    const UNCLEAR: [&str; 5] = ["group.id", "consumer", "fetch.", "apiVersion", "compression"];
    let content = code.as_str();
    if !content.contains("bootstrap.servers") || contains_any(content, &UNCLEAR) {
        return None;
    }
    let mut found = KEYS.into_iter().flat_map(|key| content.match_indices(key));
    let ((start, key), None) = (found.next()?, found.next()) else { return None };
    let rest = content.get(start + key.len()..)?.lines().next()?;
    // `{name: "message.max.bytes", value: 5000000}`
    let number = rest
        .trim_start_matches(['"', '\'', ',', ' '])
        .trim_start_matches("value")
        .trim_start_matches(['"', '\'', ':', '=', '>', ' ']);
    let digits = number.find(['"', '\'', ',', '}', ' ', '\r']).unwrap_or(number.len());
    number.get(..digits)?.parse::<u32>().ok()?;
    let at = start + key.len() + rest.len() - number.len();

    Some(Setting {
        name: code.slice().range(start..start + key.len()).to_text(),
        mapped: Some("max.request.size".into()),
        value: code.slice().range(at..at + digits).to_text(),
        origin: SettingOrigin::File,
        overrides: Vec::new(),
    })
}

pub(super) fn is_settings(name: &str) -> bool {
    name.rsplit_once('.').is_some_and(|(_, end)| by_name::SETTINGS_FORMATS.contains(&end))
}

/// Does the service's command name this file?
fn is_named(process: &Process, file: &str) -> bool {
    process.actions().mentions(file)
}

/// Is this a folder for settings, by its name in the container? Others may have a whole program.
fn has_settings(target: &str) -> bool {
    target.ends_with("/etc")
        || path::file_name(target).starts_with('.')
        || contains_any(target, &["/etc/", "conf", "setting", "pipeline"])
}

/// The addresses in a server's own file are those at which it answers.
fn is_of_server(content: &str) -> bool {
    content.lines().any(|line| starts_with_any(line, &["process.roles", "advertised.listeners"]))
}

/// The addresses in a file. `localhost` only counts if the file is also about Kafka.
fn in_file(reader: &mut Reader<'_>, name: &str, target: &Text) -> Vec<(Text, Text)> {
    let code = reader.code_at(name).filter(|code| !is_of_server(code.as_str()));
    let Some(code) = code else { return Vec::new() };
    let lower = code.as_str().to_ascii_lowercase();
    let is_for_kafka = contains_any(&lower, &["kafka", "bootstrap.servers"]);
    let found = addresses(code.slice())
        .filter(|a| is_for_kafka || !address::is_loopback(address::host_of(a.as_str())));
    found.filter(|a| !is_for_jmx(*a)).map(|a| (target.clone(), a.to_text())).collect()
}

/// Whether an address is the `hostPort` of Prometheus' JMX exporter, which speaks JMX and not Kafka's protocol.
fn is_for_jmx(address: Slice<'_>) -> bool {
    let before = address.text().as_str().get(..address.bounds().start).unwrap_or_default();
    before.trim_end_matches([' ', '"', '\'', ':']).ends_with("hostPort")
}
