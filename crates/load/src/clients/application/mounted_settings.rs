//! Finds the `host:port` addresses in the settings files that a container mounts or has in its image.

use std::cell::OnceCell;

use super::clients::NamedAddress;
use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use crate::shared::search::addresses::{find_host_ports, find_host_ports_outside_comments};

/// The sorted paths of all settings files, which are listed on first use.
#[derive(Default)]
pub(super) struct SettingsFileList(OnceCell<Vec<String>>);

impl SettingsFileList {
    fn get(&self, reader: &Reader<'_>) -> &[String] {
        self.0.get_or_init(|| reader.files.listed(&is_settings_file))
    }
}

/// Returns `true` if the file has the extension of a configuration format.
pub(super) fn is_settings_file(name: &str) -> bool {
    name.rsplit_once('.').is_some_and(|(_, extension)| by_name::SETTINGS_FORMATS.contains(&extension))
}

/// Returns the addresses in the settings files that a container mounts, each with the target path of its mount.
pub(super) fn addresses_in_mounts(
    reader: &mut Reader<'_>,
    process: &Process,
    settings_files: &SettingsFileList,
) -> Vec<NamedAddress> {
    // Spring Cloud Config Server only serves its files to other programs.
    if process
        .environment
        .iter()
        .any(|variable| variable.name.as_str().starts_with("SPRING_CLOUD_CONFIG_SERVER_"))
    {
        return Vec::new();
    }

    let mut found = Vec::new();
    for mount in &process.mounts {
        let target = &mount.target;
        match &mount.source {
            MountSource::Content(content) if !is_broker_configuration(content.as_str()) => {
                let in_content = find_host_ports_outside_comments(target.as_str(), content);
                found.extend(in_content.map(|address| (target.clone(), address.to_text())));
            }
            MountSource::Bind(_, Some(source)) => {
                found.extend(addresses_in_bind_mount(reader, process, source, target, settings_files));
            }
            _ => {}
        }
    }
    found
}

/// Returns the addresses in the settings file `source`, or in the settings files directly in the folder `source`.
fn addresses_in_bind_mount(
    reader: &mut Reader<'_>,
    process: &Process,
    source: &str,
    target: &Text,
    settings_files: &SettingsFileList,
) -> Vec<NamedAddress> {
    match reader.files.kind(source) {
        Kind::File if is_settings_file(path::file_name(source)) => addresses_in_file(reader, source, target),
        Kind::Directory => path::all_below(settings_files.get(reader), source)
            .filter(|file| {
                path::parent(file) == source && is_used_as_settings(process, target.as_str(), file)
            })
            .flat_map(|file| addresses_in_file(reader, file, target))
            .collect(),
        _ => Vec::new(),
    }
}

/// Returns `true` if `file`, whose folder is mounted at `target`, configures the container rather than being data or part of a program.
fn is_used_as_settings(process: &Process, target: &str, file: &str) -> bool {
    let is_settings_folder = target.ends_with("/etc")
        || path::file_name(target).starts_with('.')
        || contains_any(target, &["/etc/", "conf", "setting", "pipeline"]);

    // SQL statements, and files that the command names, are used in whichever folder they are.
    is_settings_folder
        || file.ends_with(".sql")
        || process.actions().mentions(&path::child(target, path::file_name(file)))
}

/// Returns the addresses in a file such as `config.yaml` that is copied into the container's image, unless the container may use
/// another file instead.
pub(super) fn addresses_in_image_settings(reader: &mut Reader<'_>, process: &Process) -> Vec<NamedAddress> {
    let Some(build) = &process.build else { return Vec::new() };
    if may_select_other_settings(process) {
        return Vec::new();
    }
    let Some(file) = build.folder.as_deref().and_then(|context| find_general_settings(reader, context))
    else {
        return Vec::new();
    };
    let Some((image, _)) = dockerfiles::read(reader, build) else { return Vec::new() };

    let includes_file =
        |copy: &Mount| copy.source_in_project().is_some_and(|source| path::is_below(&file, source));
    // A second `COPY`, as in `COPY docker.yaml /app/config.yaml`, may overwrite the file.
    let may_be_replaced =
        image.files.iter().any(|copy| mentions_configuration(&copy.target) && !includes_file(copy));
    match image.files.iter().find(|copy| includes_file(copy)) {
        Some(copy) if !may_be_replaced => addresses_in_file(reader, &file, &copy.target),
        _ => Vec::new(),
    }
}

/// Returns `true` if a command, a mount, or a variable such as `CONFIG_FILE` or `APP_ENV` may select another settings file than the
/// one in the image.
fn may_select_other_settings(process: &Process) -> bool {
    let selects_settings = |name: &Text| {
        mentions_configuration(name) || contains_any(name.as_str(), &["ENV", "PROFILE", "STAGE"])
    };
    process.environment_gap.is_some()
        || process.has_command()
        || process.environment.iter().any(|variable| selects_settings(&variable.name))
        || process.mounts.iter().any(|mount| mentions_configuration(&mount.target))
}

fn mentions_configuration(name: &Text) -> bool {
    name.as_str().to_ascii_lowercase().contains("conf")
}

/// Returns the first file with a general name such as `config.yaml` in the build `context`, or in its `config` or `configs` folder.
fn find_general_settings(reader: &Reader<'_>, context: &str) -> Option<String> {
    [context.to_owned(), path::child(context, "config"), path::child(context, "configs")]
        .iter()
        .flat_map(|folder| by_name::GENERAL_SETTINGS.map(|name| path::child(folder, name)))
        .find(|file| reader.files.kind(file) == Kind::File)
}

/// Returns the addresses in `file`, each with the path `target`. `localhost` is only included if the file mentions Kafka.
fn addresses_in_file(reader: &mut Reader<'_>, file: &str, target: &Text) -> Vec<NamedAddress> {
    let Some(content) = reader.code_at(file) else { return Vec::new() };
    if is_broker_configuration(content.as_str()) {
        return Vec::new();
    }

    let mentions_kafka =
        contains_any(&content.as_str().to_ascii_lowercase(), &["kafka", "bootstrap.servers"]);
    find_host_ports(content.slice())
        .filter(|address| mentions_kafka || !address::is_loopback(address::host_of(address.as_str())))
        .filter(|address| !is_jmx_exporter_target(*address))
        .map(|address| (target.clone(), address.to_text()))
        .collect()
}

/// Returns `true` for the content of a `server.properties`, whose addresses are those that the node listens on.
fn is_broker_configuration(content: &str) -> bool {
    content.lines().any(|line| starts_with_any(line, &["process.roles", "advertised.listeners"]))
}

/// Returns `true` if `address` is the `hostPort` of Prometheus' JMX exporter, which speaks JMX and not Kafka's protocol.
fn is_jmx_exporter_target(address: Slice<'_>) -> bool {
    let before = address.text().as_str().get(..address.bounds().start).unwrap_or_default();
    before.trim_end_matches([' ', '"', '\'', ':']).ends_with("hostPort")
}
