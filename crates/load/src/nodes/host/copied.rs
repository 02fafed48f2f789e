//! Property files that a Dockerfile near them copies into an image.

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
use kraftlint_knowledge::script::FormatCall;
use kraftlint_reading::compose::ServiceBuild;

/// Finds property files that a Dockerfile near them copies: its base image then determines their Kafka release.
pub(super) fn find(reader: &mut Reader<'_>, nodes: &mut [Node]) {
    for node in nodes.iter_mut().filter(|n| n.process.is_none()) {
        let Some(name) = node.files.first().map(|f| reader.sources.name(*f).to_owned()) else { continue };
        let folder = node.folder.clone();
        let near = [folder.as_str(), path::parent(&folder)];
        let found = near.into_iter().find_map(|folder| {
            if reader.files.lacks(folder, &by_name::DOCKERFILES) {
                return None;
            }
            let build = ServiceBuild { folder: Some(folder.to_owned()), ..ServiceBuild::default() };
            let (built, file) = dockerfiles::read(reader, &build)?;
            let is_ours = image::identify(&built.base, reader.options_of(node).images).is_kafka()
                || built.base.as_str().contains("kafka")
                || file.is_some_and(|file| dockerfiles::installs_kafka(reader, file));
            Some((path_of_copy(&built, &name).filter(|_| is_ours)?, built, BuildContext::new(&build)?))
        });
        let Some((copy, built, context)) = found else { continue };
        let image = image::recognise(&built.base, reader.options_of(node).images);
        if reader.options_of(node).kafka_version.is_none() && image.tagged {
            node.versions = image.versions;
            node.image = RecognisedImage { facts: node.image.facts, ..image };
        }
        follow(reader, node, &built, &context, &copy);
        node.built = Some(Box::new(built));
    }
}

/// Where the image has the file `name`.
fn path_of_copy(built: &BuiltImage, name: &str) -> Option<String> {
    built.files.iter().find_map(|copy| {
        let MountSource::Bind(_, Some(source)) = &copy.source else { return None };
        let below = name.strip_prefix(source.as_str()).filter(|_| path::is_below(name, source))?;
        Some(path::join(copy.target.as_str(), below.trim_start_matches('/')))
    })
}

/// Applies what the build and the start do to the `copy` of the node's file. Whoever runs the image may set any variable.
fn follow(reader: &mut Reader<'_>, node: &mut Node, built: &BuiltImage, context: &BuildContext, copy: &str) {
    let words =
        Vec::from_iter(dockerfile::start(None, None, Some(built)).flat_map(|words| &words.words).cloned());
    let paths = built
        .variables
        .iter()
        .filter(|(name, value)| name.as_str() == "PATH" || value.as_str().starts_with('/'));
    let start = ContainerStart {
        contents: AddedFiles {
            files: reader.files,
            mounts: &[],
            prepared: &[],
            copies: &built.files,
            context: Some(context),
        },
        built: Some(built),
        words: &words,
        folder: &built.folder,
        variables: paths.cloned().collect(),
        has_no_others: false,
        has_plain_base: true,
        has_service_links: false,
        sh_may_be_dash: false,
        is_entrypoint: Box::new(|_| false),
        sample: None,
    };
    let mut walk = ScriptWalk::new(reader, &start);
    let script = walk.started().script;
    let end = script.commands.iter().rposition(script::starts_server);
    walk.run(script.commands.split_at(end.unwrap_or(script.commands.len())).0, |_, _| {});
    let (file, mut doubt) = walk.file(copy);
    let ScriptWalk { disk, build, .. } = walk;
    reader.log.left_out.extend(script::overgrown(&disk));

    let is_copy = |name: &Text| disk.path(name.as_str()) == copy;
    // The format commands of scripts find their nodes later.
    let is_own = |format: &FormatCall| {
        format.span.file == built.base.file() && format.config.as_ref().is_some_and(is_copy)
    };
    node.formats.extend(
        Script { commands: build, ..Script::default() }
            .formats()
            .into_iter()
            .chain(script.formats())
            .filter(is_own),
    );
    // Whoever builds or runs the image may give a variable another value.
    for format in &node.formats {
        if matches!(&format.cluster_id, Some(script::FormatClusterId::Known(id)) if id.slice().uses().next().is_none())
        {
            node.cluster_ids.extend(command_kinds::cluster_id(format).filter(|_| is_own(format)));
        }
    }

    let is_property_file = reader.sources.name(node.anchor.file).ends_with(".properties");
    if let Some(file) = file.filter(|_| is_property_file && disk.has(copy)) {
        node.replace_settings(standalone::settings(
            &edited::parse_known(&file.text, &mut doubt),
            placeholder::unknown,
        ));
    }
    let is_started = script.server_starts().iter().any(|start| start.config.as_ref().is_some_and(is_copy));
    if let Some(words) = built.entrypoint.as_ref().or(built.command.as_ref()).filter(|_| !is_started) {
        edited::mark_rewritten(
            reader,
            node,
            InputGap::new(words.span, GapCause::StartScript, "the image's start script may change them"),
        );
    }
    if is_property_file {
        edited::apply_doubt(reader, node, &doubt);
    }
}
