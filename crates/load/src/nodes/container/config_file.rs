//! Finds and reads the server property files that a container gets from a mount or from its Dockerfile, and recognises mounts that stay
//! empty and so provide no file.

use std::sync::Arc;

use super::vendor_scripts;
use super::view::{ContainerView, InspectedContainer};
use crate::shared::prelude::*;
use crate::shared::properties::{owner, standalone, template};
use kraftlint_knowledge::image::{ConfigFile, ImageFacts};
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_reading::compose::ComposeProblem;
use kraftlint_reading::jinja::{self, TemplateSyntax};
use kraftlint_reading::properties;
use kraftlint_reading::source::ReadError;

/// The folder below which the `apache/kafka` image looks for the user's configuration, in `/mnt/shared/config`.
///
/// Docker fills a new volume from the image. Only below this folder is the image assumed to have nothing to copy.
const USER_CONFIG_ROOT: &str = "/mnt/";

/// A file in a container, with the mount that provides it.
pub(super) struct MountedFile {
    /// The mount of the file itself, or of a folder above it.
    pub(super) mount: Mount,
    /// The path of the file in the container.
    pub(super) path: String,
}

/// Reads the property file that `mount` provides at `path` in the container of `node`, and records in `node` that it uses the file.
pub(super) fn read(reader: &mut Reader<'_>, node: &mut Node, mount: &Mount, path: &str) -> ConfigFile {
    match &mount.source {
        MountSource::Bind(written_source, Some(source)) => read_bind_mount(
            reader,
            node,
            mount,
            written_source,
            &path::join(source, mount.relative_path(path)),
        ),
        MountSource::Content(text) => read_inline(reader, node, mount, text),
        _ => {
            let why = format!("kraftlint cannot see what the container has at {path}");
            unreadable_file(InputGap::new(mount.target.span(), GapCause::Elsewhere, why))
        }
    }
}

/// Reads the host file `source`, and adds it to the files of `node`. `written_source` is the source of the mount as the user wrote it.
fn read_bind_mount(
    reader: &mut Reader<'_>,
    node: &mut Node,
    mount: &Mount,
    written_source: &Text,
    source: &str,
) -> ConfigFile {
    match reader.open_properties(source) {
        Ok((file, parsed)) => {
            node.files.push(file);
            node.mounted_files.push(file);
            ConfigFile {
                settings: standalone::to_settings(&parsed, value_converter(node)),
                is_blank: parsed.properties.is_empty() && parsed.comments.is_empty(),
                gap: None,
            }
        }
        Err(ReadError::Missing) => unreadable_file(InputGap::missing_mount(mount.target.span(), source)),
        Err(reason) => {
            // Docker creates a directory in place of a missing bind source, so a directory here is reported as a problem.
            if reason == ReadError::Directory {
                reader.log.problems.push(ComposeProblem::Unreadable {
                    referenced_at: Some(written_source.span()),
                    path: source.to_owned(),
                    reason: reason.clone(),
                });
            }
            let why = format!("{source} could not be read: {reason}");
            unreadable_file(InputGap::new(mount.target.span(), GapCause::Elsewhere, why))
        }
    }
}

/// Reads a property file whose `text` is embedded in another file, such as a ConfigMap, and stores it in `node.inline_file`.
///
/// Lines that are conditional or have an unknown key are left out, and cause a gap.
fn read_inline(reader: &mut Reader<'_>, node: &mut Node, mount: &Mount, text: &Text) -> ConfigFile {
    let (mut parsed, has_all_keys) = if jinja::has_tags(text.as_str()) {
        template::unconditional_properties(text, TemplateSyntax::Jinja)
    } else {
        (properties::parse_text(text.slice()), true)
    };

    let mut gap = (!has_all_keys).then(|| InputGap::unfilled_template(mount.target.span()));
    // A line with an unknown key, such as `${EXTRA_SETTINGS}`, may stand for any settings.
    if let Some(line) = parsed.properties.extract_if(.., |line| line.key.known_str().is_none()).last() {
        let why = "they come from a placeholder in this line";
        gap = Some(InputGap::new(line.key.span(), GapCause::Placeholder, why));
    }

    reader.log.comments.extend(&parsed.comments);
    let is_blank = has_all_keys && parsed.properties.is_empty() && parsed.comments.is_empty();
    let settings = standalone::to_settings(&parsed, Text::clone);
    node.inline_file = Some(Arc::new(parsed));
    ConfigFile { settings, is_blank, gap }
}

fn unreadable_file(gap: InputGap) -> ConfigFile {
    ConfigFile { gap: Some(gap), ..ConfigFile::default() }
}

/// Returns the function that converts a value in the node's file to the value that Kafka gets. An unknown image may fill in
/// placeholders before the start, so they become holes.
pub(super) fn value_converter(node: &Node) -> fn(&Text) -> Text {
    if node.image.facts.is_unknown() { placeholder::replace_with_holes } else { Text::clone }
}

/// Adds the files that the container passes to `kafka-storage format` to `node`, so that they are not read as further nodes.
pub(super) fn add_format_files(reader: &mut Reader<'_>, inspected: InspectedContainer<'_>, node: &mut Node) {
    let contents = inspected.container.contents();
    let formats = &inspected.run.cluster_commands.formats;
    for path in formats.iter().filter_map(|format| format.config.as_ref()?.known_str()) {
        if let Some(source) = contents.project_file_at(&contents.absolute_path(path))
            && let Ok((file, _)) = reader.open_properties(&source)
            && !node.mounted_files.contains(&file)
        {
            node.mounted_files.push(file);
        }
    }
}

/// Returns the configuration file that is mounted where the entrypoint of `image` looks for one.
///
/// If the image has a variable for its config folder and the container sets it, only that folder is searched.
pub(super) fn find_for_entrypoint(
    inspected: InspectedContainer<'_>,
    image: &ImageFacts,
) -> Option<MountedFile> {
    let InspectedContainer { container, environment, .. } = inspected;
    if let Some(folder) = image.config_folder_variable.and_then(|name| environment.get(name))
        && !folder.as_str().is_empty()
    {
        let path = format!("{}/server.properties", folder.as_str().trim_end_matches('/'));
        return container.mount_at(&path).map(|mount| MountedFile { mount, path });
    }

    // The entrypoint only falls back on its default file, such as `/etc/kafka/docker/server.properties`, if no variable is a setting.
    let is_setting =
        |variable: &Variable| image.key_for_variable(variable.name.as_str(), VersionSet::all()).is_some();
    let default_file = image
        .default_file
        .filter(|path| container.mount_at(path).is_some() && !environment.iter().any(is_setting));
    for path in image.config_files.iter().chain(&default_file) {
        let Some(mount) = container.mount_at(path) else { continue };
        // A mount further up, such as a volume for all of `/bitnami`, is for data and rarely has a configuration.
        if mount.path() == *path || mount.path().ends_with("config") {
            return Some(MountedFile { mount, path: (*path).to_owned() });
        }
    }
    None
}

/// Returns the first mounted property file that has the settings of a Kafka server, wherever it is mounted.
pub(super) fn find_by_content(reader: &mut Reader<'_>, container: &ContainerView<'_>) -> Option<MountedFile> {
    for mount in container.mounts() {
        let target = mount.target.as_str();
        let has_server_settings = match &mount.source {
            MountSource::Bind(_, Some(source)) if target.ends_with(".properties") => {
                reader.open(source).is_ok_and(|file| owner::is_server(&reader.parse_properties(file)))
            }
            MountSource::Content(text) => owner::is_server(&properties::parse_text(text.slice())),
            _ => false,
        };
        if has_server_settings {
            return Some(MountedFile { mount: mount.clone(), path: target.to_owned() });
        }
    }
    None
}

/// Returns `true` if `mount` is still empty when the entrypoint runs, because no image, command or other container fills it.
///
/// That is only known for one of the process's empty folders, and for a new named volume below [`USER_CONFIG_ROOT`], as in
/// `config:/mnt/shared/config`, if the variables set the node's roles.
pub(super) fn stays_empty(inspected: InspectedContainer<'_>, mount: &Mount) -> bool {
    let InspectedContainer { deployment, container, run, .. } = inspected;
    let process = container.process;
    if process.empty_folders.iter().any(|folder| folder.as_str() == mount.target.as_str()) {
        return vendor_scripts::are_pristine(container, run)
            && (container.runs_only_entrypoint() || run.only_leads_to_entrypoint);
    }

    let MountSource::Volume(volume) = &mount.source else { return false };
    let may_fill_volume = image_may_fill_volume(container)
        || process.has_pre_start
        || (!container.words.is_empty() && !run.only_leads_to_entrypoint);
    // Without roles in the variables, somebody is meant to fill the volume by hand.
    let is_configured_by_variables = process.variable("KAFKA_PROCESS_ROLES").is_some();
    !may_fill_volume
        && is_configured_by_variables
        && mount.target.as_str().starts_with(USER_CONFIG_ROOT)
        && is_new_unshared_volume(deployment, volume.as_str())
}

/// Returns `true` if the user's own image may have files below `/mnt`, which Docker would copy to a new volume.
fn image_may_fill_volume(container: &ContainerView<'_>) -> bool {
    match &container.built {
        Some(built) => {
            built.has_run_instruction || built.files.iter().any(|copy| copy.path().starts_with("/mnt"))
        }
        None => container.process.build.is_some(),
    }
}

/// Returns `true` if the volume `name` starts empty and is mounted only once. That is only known for a deployment outside Kubernetes
/// whose containers are started together.
fn is_new_unshared_volume(deployment: &Deployment, name: &str) -> bool {
    if deployment.platform.starts_one_by_one() || deployment.is_kubernetes() {
        return false;
    }
    let is_of_volume =
        |mount: &&Mount| matches!(&mount.source, MountSource::Volume(volume) if volume.as_str() == name);
    deployment.volumes.iter().any(|volume| volume.starts_empty && volume.name.as_str() == name)
        && deployment.processes.iter().flat_map(|process| &process.mounts).filter(is_of_volume).count() == 1
}
