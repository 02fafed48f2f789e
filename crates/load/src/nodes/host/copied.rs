//! Applies a Dockerfile to the node of a nearby property file that the Dockerfile copies into a Kafka image.

use crate::shared::image::build_context::BuildContext;
use crate::shared::image::container_files::AddedFiles;
use crate::shared::image::dockerfiles;
use crate::shared::image::script_walk::{ContainerStart, ScriptWalk};
use crate::shared::prelude::*;
use crate::shared::properties::{edited, standalone};
use crate::shared::shell::command_kinds;
use kraftlint_knowledge::image::dockerfile::BuiltImage;
use kraftlint_knowledge::image::{self, RecognisedImage, dockerfile};
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_knowledge::script::{FormatCall, FormatClusterId};
use kraftlint_reading::compose::ServiceBuild;

/// An image that contains a copy of a node's property file.
struct ImageWithCopy {
    built: BuiltImage,
    context: BuildContext,
    /// The path of the copy in the image.
    copy_path: String,
}

/// Updates each node outside a container whose file is copied by a Dockerfile in the same folder or its parent.
///
/// The base image determines the node's Kafka release, and the commands of the build and the start may change its settings.
pub(super) fn apply_dockerfiles(reader: &mut Reader<'_>, nodes: &mut [Node]) {
    for node in nodes.iter_mut().filter(|node| node.process.is_none()) {
        let Some(file) = node.files.first().map(|file| reader.sources.name(*file).to_owned()) else {
            continue;
        };
        let folders = [node.folder.as_str(), path::parent(&node.folder)];
        let Some(image) = folders.into_iter().find_map(|folder| find_image(reader, node, &file, folder))
        else {
            continue;
        };

        let base = image::recognise(&image.built.base, reader.options_of_node(node).images);
        if reader.options_of_node(node).kafka_version.is_none() && base.is_version_from_tag {
            node.versions = base.versions;
            node.image = RecognisedImage { facts: node.image.facts, ..base };
        }
        apply_build_and_start(reader, node, &image);
        node.built_image = Some(Box::new(image.built));
    }
}

/// Returns the image that the Dockerfile in `folder` builds, if it has Kafka and a copy of `file`.
fn find_image(reader: &mut Reader<'_>, node: &Node, file: &str, folder: &str) -> Option<ImageWithCopy> {
    if reader.files.lacks(folder, &by_name::DOCKERFILES) {
        return None;
    }
    let build = ServiceBuild { folder: Some(folder.to_owned()), ..ServiceBuild::default() };
    let (built, dockerfile) = dockerfiles::read(reader, &build)?;

    let has_kafka = image::identify(&built.base, reader.options_of_node(node).images).is_kafka()
        || built.base.as_str().contains("kafka")
        || dockerfile.is_some_and(|dockerfile| dockerfiles::installs_kafka(reader, dockerfile));
    if !has_kafka {
        return None;
    }
    let copy_path = path_in_image(&built, file)?;
    Some(ImageWithCopy { built, context: BuildContext::new(&build)?, copy_path })
}

/// Returns the path to which the Dockerfile copies `file`, alone or as part of a folder.
fn path_in_image(built: &BuiltImage, file: &str) -> Option<String> {
    built.files.iter().find_map(|copy| {
        let MountSource::Bind(_, Some(source)) = &copy.source else { return None };
        if !path::is_below(file, source) {
            return None;
        }
        let relative_path = file.strip_prefix(source.as_str())?;
        Some(path::join(copy.target.as_str(), relative_path.trim_start_matches('/')))
    })
}

/// Simulates the build of `image` and its start script up to the start of Kafka, and applies the result to `node`.
///
/// The node gets the Dockerfile's format commands for its file, and the edited settings of that file. It is marked as incomplete if
/// the image has a start command that is not seen to start Kafka with the file.
fn apply_build_and_start(reader: &mut Reader<'_>, node: &mut Node, image: &ImageWithCopy) {
    let ImageWithCopy { built, copy_path, .. } = image;
    let words = Vec::from_iter(
        dockerfile::start_command(None, None, Some(built)).flat_map(|words| &words.words).cloned(),
    );
    let start = container_start(reader.files, image, &words);

    let mut walk = ScriptWalk::new(reader, &start);
    let script = walk.find_start_commands().script;
    let server_start = script.commands.iter().rposition(script::starts_server);
    let (before_server, _) = script.commands.split_at(server_start.unwrap_or(script.commands.len()));
    walk.run(before_server, |_, _| {});
    let (edited_file, mut uncertainty) = walk.last_known_file(copy_path);
    let ScriptWalk { disk, build_commands, .. } = walk;
    reader.log.left_out.extend(script::size_limit_gap(&disk));

    let is_copy = |path: &Text| disk.resolve_path(path.as_str()) == *copy_path;
    let mut formats = Script { commands: build_commands, ..Script::default() }.format_calls();
    formats.extend(script.format_calls());
    // The format commands in separate script files are matched with their nodes later.
    add_formats(node, formats, |format| {
        let is_in_dockerfile = format.span.file == built.base.file();
        is_in_dockerfile && format.config.as_ref().is_some_and(is_copy)
    });

    let is_property_file = reader.sources.name(node.anchor.file).ends_with(".properties");
    if let Some(file) = edited_file
        && is_property_file
        && disk.was_written(copy_path)
    {
        let parsed = edited::parse_known_keys(&file.text, &mut uncertainty);
        node.replace_settings(standalone::to_settings(&parsed, placeholder::replace_with_holes));
    }

    let starts_with_copy =
        script.server_starts().iter().any(|start| start.config.as_ref().is_some_and(is_copy));
    if !starts_with_copy && let Some(command) = built.entrypoint.as_ref().or(built.command.as_ref()) {
        let gap =
            InputGap::new(command.span, GapCause::StartScript, "the image's start script may change them");
        edited::mark_rewritten(reader, node, gap);
    }
    if is_property_file {
        edited::apply_uncertainty(reader, node, &uncertainty);
    }
}

/// Describes a container of `image` that runs `words` and has no mounts.
///
/// Whoever runs the image may set any variable, so only `PATH` and the variables with absolute paths keep their values.
fn container_start<'c>(
    files: &'c dyn Files,
    image: &'c ImageWithCopy,
    words: &'c [Text],
) -> ContainerStart<'c> {
    let ImageWithCopy { built, context, .. } = image;
    let path_variables = built
        .variables
        .iter()
        .filter(|(name, value)| name.as_str() == "PATH" || value.as_str().starts_with('/'));
    ContainerStart {
        added_files: AddedFiles {
            files,
            mounts: &[],
            from_init_containers: &[],
            copies: &built.files,
            context: Some(context),
        },
        built_image: Some(built),
        words,
        folder: &built.workdir,
        variables: path_variables.cloned().collect(),
        has_no_other_variables: false,
        has_generic_base_image: true,
        has_service_links: false,
        sh_may_be_dash: false,
        is_entrypoint: Box::new(|_| false),
        sample_files: None,
    }
}

/// Adds the `formats` that satisfy `is_for_node` to `node`, with their cluster ids if these are literals.
fn add_formats(node: &mut Node, formats: Vec<FormatCall>, is_for_node: impl Fn(&FormatCall) -> bool) {
    node.format_calls.extend(formats.into_iter().filter(&is_for_node));
    for format in &node.format_calls {
        // An id from a variable is not certain, because whoever builds or runs the image may override the variable.
        if let Some(FormatClusterId::Known(id)) = &format.cluster_id
            && id.slice().variable_references().next().is_none()
            && is_for_node(format)
        {
            node.cluster_ids.extend(command_kinds::cluster_id(format));
        }
    }
}
