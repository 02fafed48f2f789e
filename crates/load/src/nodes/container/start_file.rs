//! Reads the property file with which a container starts Kafka, as it is after the build and the start commands have edited it.

use super::view::{ContainerView, InspectedContainer};
use super::{config_file, start_input};
use crate::shared::image::script_walk::{ContainerStart, ScriptWalk};
use crate::shared::prelude::*;
use crate::shared::properties::{edited, owner};
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_knowledge::script::FormatCall;

/// Gives `node` the settings that are in the file at `config` when Kafka starts.
///
/// Settings become unknown if a command may change them in a way that cannot be simulated. Also records the node's formatted
/// directories, and the property files that the commands read.
pub(super) fn read(
    reader: &mut Reader<'_>,
    inspected: InspectedContainer<'_>,
    node: &mut Node,
    config: &Text,
) {
    let InspectedContainer { container, run, .. } = inspected;
    let sample_files =
        sample_file_releases(reader, container, node).map(|versions| (versions, config.span()));
    let start = ContainerStart { sample_files, ..start_input::for_container(container) };
    let commands = &run.started.script.commands;
    let server_index = commands.iter().rposition(script::starts_server).unwrap_or(commands.len());
    let (before_server, from_server) = commands.split_at(server_index);

    let mut walk = ScriptWalk::new(reader, &start);
    walk.run(before_server, |walk, command| {
        record_formatted_dirs(walk, command, &run.cluster_commands.formats, node)
    });
    let (simulated, mut uncertainty) = walk.last_known_file(config.as_str());
    let ScriptWalk { disk, files_read: mut used_files, .. } = walk;
    reader.log.left_out.extend(script::size_limit_gap(&disk));

    let path = start.added_files.absolute_path(&disk.resolve_path(config.as_str()));
    let mount = start.added_files.mount_at(&path);
    let original = start.added_files.text_at(reader, &path);
    let has_unknown_edit = simulated.is_none() && (original.is_some() || disk.was_written(config.as_str()));
    let equals_original =
        |text: &Text| original.as_ref().is_some_and(|original| is_unchanged(original, text));
    if let Some(file) = simulated
        && !equals_original(&file.text)
    {
        let parsed = edited::parse_known_keys(&file.text, &mut uncertainty);
        apply_edited_file(reader, node, &start, &parsed, config.span());
    } else {
        apply_original_file(reader, node, mount.as_ref(), &path, config);
    }

    used_files.extend(original.as_ref().map(Text::file));
    add_used_files(reader, node, used_files);

    // A wrapper around the start command, as in `/boot.py kafka-server-start.sh …`, may edit a writable file.
    if !mount.is_some_and(|mount| mount.read_only) {
        uncertainty.unread_program =
            uncertainty.unread_program.or(from_server.first().and_then(script::unknown_wrapper_span));
    }
    edited::apply_uncertainty(reader, node, &uncertainty);
    if has_unknown_edit {
        forget_all_values(node, config);
    }
}

/// Makes all values of `node` unknown, because a command changes the file at `config` in a way that could not be simulated.
fn forget_all_values(node: &mut Node, config: &Text) {
    edited::forget_values(node, |_| true);
    node.settings_gap.get_or_insert_with(|| {
        InputGap::new(
            config.span(),
            GapCause::StartScript,
            format!("{config} is changed before Kafka starts"),
        )
    });
}

/// Records the data directories that `command` formats, if it is the only one of the `formats` and its property file is fully known.
fn record_formatted_dirs(
    walk: &mut ScriptWalk<'_, '_>,
    command: &Command,
    formats: &[FormatCall],
    node: &mut Node,
) {
    if let [FormatCall { span, config: Some(config), .. }] = formats
        && *span == command.span
        && let (Some(file), uncertainty) = walk.last_known_file(config.as_str())
    {
        node.formatted_dirs = edited::log_dirs(&file).filter(|_| uncertainty.is_empty());
    }
}

/// Returns `true` if both texts have the same content, from the same places.
fn is_unchanged(original: &Text, simulated: &Text) -> bool {
    original.as_str() == simulated.as_str() && original.slice().spans() == simulated.slice().spans()
}

/// Gives `node` the settings of a file that commands have written or edited.
fn apply_edited_file(
    reader: &mut Reader<'_>,
    node: &mut Node,
    start: &ContainerStart<'_>,
    parsed: &Properties,
    config_span: Span,
) {
    reader.log.comments.extend(&parsed.comments);
    edited::apply_properties(node, parsed, config_span, config_file::value_converter(node));
    name_settings_after_variables(node, &start.variables);
    // A generic base image sets no variables for Kafka, so a value such as `$UNSET` really is empty.
    if start.has_generic_base_image {
        let empty_settings = node.settings.iter().filter(|setting| setting.value.as_str().is_empty());
        reader.assumed.keys_left_empty.extend(empty_settings.map(|setting| setting.name.span()));
    }
}

/// Gives `node` the settings of the file that `mount` provides at `path`. Without a mount, the file is in the image and cannot be read.
fn apply_original_file(
    reader: &mut Reader<'_>,
    node: &mut Node,
    mount: Option<&Mount>,
    path: &str,
    config: &Text,
) {
    if let Some(mount) = mount {
        let file = config_file::read(reader, node, mount, path);
        node.settings = file.settings;
        node.settings_gap = file.gap;
    } else {
        let why = format!("Kafka starts with {config}, a file inside the image that kraftlint cannot read");
        node.settings_gap = Some(InputGap::new(config.span(), GapCause::FileInImage, why));
    }
}

/// Adds the server property files among `used_files` to `node`, so that they are not read as further nodes.
fn add_used_files(reader: &mut Reader<'_>, node: &mut Node, mut used_files: Vec<FileId>) {
    used_files.retain(|file| {
        reader.sources.name(*file).ends_with(".properties") && !node.mounted_files.contains(file)
    });
    for file in distinct(used_files) {
        let provides_setting = node.settings.iter().any(|setting| setting.name.file() == file);
        if provides_setting || owner::is_server(&reader.parse_properties(file)) {
            node.files.push(file);
            node.mounted_files.push(file);
        }
    }
}

/// Names each setting whose key a script derives from a variable's name after that variable, since that is what the user wrote.
fn name_settings_after_variables(node: &mut Node, variables: &[(Text, Text)]) {
    let names: HashMap<Span, &Text> = variables.iter().map(|(name, _)| (name.span(), name)).collect();
    let renamed = node.settings.iter().map(|setting| match names.get(&setting.name.span()) {
        Some(&name) => Setting { name: name.clone(), ..setting.clone() }.for_key(setting.key()),
        None => setting.clone(),
    });
    node.replace_settings(renamed.collect());
}

/// Returns the Kafka releases in the image, if it has the unchanged sample files from Kafka's archive.
fn sample_file_releases(
    reader: &Reader<'_>,
    container: &ContainerView<'_>,
    node: &Node,
) -> Option<VersionSet> {
    let image = ImageReference::parse(container.image_reference()?.as_str());
    let is_image_known = container.built.is_some() || container.process.build.is_none();
    if is_image_known && matches!((image.namespace, image.name), ("apache" | "strimzi", "kafka")) {
        return Some(node.versions);
    }
    let unpacked =
        edited::unpacked_release(container.built.as_ref()?.release_mentions.iter().map(Text::as_str))?;
    Some(reader.options_of_process(container.process).kafka_version.unwrap_or(unpacked))
}
