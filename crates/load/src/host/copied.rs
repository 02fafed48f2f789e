//! Property files that a Dockerfile near them copies into an image.

use crate::shared::prelude::*;
use crate::shared::{dockerfiles, edited, standalone};
use knowledge::image::dockerfile::Built;
use knowledge::image::{self, Family, Image};
use knowledge::kafka::placeholder;
use knowledge::script::{Disk, Edit, Format, PossibleEdits};
use reading::compose::Build;

/// Finds property files that a Dockerfile near them copies: its base image then determines their Kafka release.
pub(super) fn find(reader: &mut Reader<'_>, nodes: &mut [Node]) {
    for node in nodes.iter_mut().filter(|n| n.process.is_none()) {
        let Some(name) = node.files.first().map(|f| reader.sources.name(*f).to_owned()) else { continue };
        let folder = node.folder.clone();
        let near = [folder.as_str(), path::parent(&folder)];
        let copies = |built: &Built| {
            built.files.iter().any(
                |m| matches!(&m.source, MountSource::Bind(_, Some(source)) if path::is_below(&name, source)),
            )
        };
        let found = near.into_iter().find_map(|folder| {
            if reader.files.lacks(folder, &["Dockerfile", "dockerfile"]) {
                return None;
            }
            let build = Build { folder: Some(folder.to_owned()), ..Build::default() };
            let (built, file) = dockerfiles::read(reader, &build)?;
            let is_ours = image::identify(&built.base, reader.options_of(node).images).is_kafka()
                || built.base.as_str().contains("kafka")
                || file.is_some_and(|file| installs_kafka(reader.code(file).as_str()));
            Some(built).filter(|built| is_ours && copies(built))
        });
        let Some(built) = found else { continue };
        let image = image::recognise(&built.base, reader.options_of(node).images);
        if reader.options_of(node).kafka_version.is_none() && image.tagged {
            node.versions = image.versions;
            node.image = Image { family: Family::Unknown, ..image };
        }
        // A custom start script nearly always changes the file.
        if let Some(words) = built.entrypoint.as_ref().or(built.command.as_ref())
            && script::parse_argv(&words.words).server_starts().is_empty()
        {
            node.incomplete
                .get_or_insert_with(|| gap(words.span, "the image's start script may change them"));
        }
        edit(reader, node, &name, &built);
        let formats = built.runs.iter().flat_map(|run| script::parse_words(run.text.slice()).formats());
        let started = built.entrypoint.as_ref().or(built.command.as_ref());
        let formats =
            formats.chain(started.into_iter().flat_map(|words| script::parse_argv(&words.words).formats()));
        // The path of the copy, or the folder that it is in.
        let copied = |format: &Format| {
            let config = format.config.as_ref().and_then(Text::known);
            config.is_some_and(|config| built.files.iter().any(|m| path::is_below(config, m.target.as_str())))
        };
        node.formats.extend(formats.filter(copied));
        node.built = Some(Box::new(built));
    }
}

/// Applies what the commands of a Dockerfile do to its copy of the node's file, which is called `name`.
fn edit(reader: &mut Reader<'_>, node: &mut Node, name: &str, built: &Built) {
    if !name.ends_with(".properties") {
        return;
    }

    let copy = built.files.iter().find_map(|copy| {
        let MountSource::Bind(_, Some(source)) = &copy.source else { return None };
        if !path::is_below(name, source) {
            return None;
        }
        let below = name.strip_prefix(source.as_str())?;
        Some((path::join(copy.target.as_str(), below.trim_start_matches('/')), copy.target.span()))
    });
    let Some((copy, place)) = copy else { return };

    let mut original = |path: &str| if path == copy { reader.text(name) } else { None };
    let mut disk = Disk::new(&[]);
    dockerfiles::build(&mut disk, built, &mut original);
    match disk.read(&copy, &mut original).and_then(|file| edited::parse(&file.text)) {
        Some(_) if !disk.has(&copy) => {}
        Some(parsed) => node.replace_settings(standalone::settings(&parsed, placeholder::unknown)),
        None => {
            reader.log.left_out.extend(script::overgrown(&disk));
            let edits: Vec<Edit> = built.edits().collect();
            node.mark_edited_unknown(&PossibleEdits::about_path(
                &copy,
                edits.iter().filter(|edit| edit.follows(place)),
            ));
        }
    }
}

/// Does a Dockerfile install or start Kafka? Many others copy a whole repository, and with it files that only a Kafka server reads.
fn installs_kafka(dockerfile: &str) -> bool {
    const SIGNS: [&str; 7] = [
        "kafka_2.",
        "kafka_$",
        "kafka_home",
        "kafka_version",
        "kafka-server-start",
        "dist/kafka",
        "kafka.apache.org",
    ];
    let text = dockerfile.to_ascii_lowercase();
    SIGNS.iter().any(|sign| text.contains(sign))
}
