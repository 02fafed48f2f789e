//! Collects what goes into the build of a node's image: Dockerfiles, the files that they copy, and build arguments.

use crate::diff::node_inputs::files::InputOpener;
use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use kraftlint_knowledge::image::dockerfile;
use kraftlint_model::BuildSource;
use kraftlint_model::diff::node_inputs::{InputContent, InputPart, InputParts, TakesEffect};
use kraftlint_model::diff::subject::{FileRoute, InputSubject};
use kraftlint_reading::compose::ServiceBuild;

/// Adds the build of the image of `process`, and the builds of the base images of `node`.
pub(super) fn add_builds(opener: &InputOpener<'_>, node: &Node, process: &Process, parts: &mut InputParts) {
    if let Some(build) = &process.build {
        add_build_files(opener, build, process.name.span(), parts);
    }

    for (image, build) in &node.base_images {
        let mut base_parts = InputParts::new();
        add_build_files(opener, build, image.span(), &mut base_parts);
        add_build_options(build, &mut base_parts);
        InputSubject::BaseImage(image.to_string()).add_to(parts, InputPart::object(base_parts, image.span()));
    }

    // If a script or another service builds the image, the container's own options lack those of the build.
    // The tag matters too, because another tag may have been built from other files.
    if process.build_source != BuildSource::Own
        && let Some(build) = &process.build
    {
        let tag = process.image.clone().map(|image| InputPart::value(image, TakesEffect::Restart));
        InputSubject::Other("tag").add_to(parts, tag);
        add_build_options(build, parts);
    }
}

/// Adds the Dockerfile of `build`, and the files that any of its stages copies. `span` is the location that refers to the build.
fn add_build_files(opener: &InputOpener<'_>, build: &ServiceBuild, span: Span, parts: &mut InputParts) {
    let Some(context) = &build.folder else { return };
    let dockerfile_path =
        path::join(context, build.dockerfile.as_ref().map_or(by_name::DOCKERFILE, Text::as_str));
    let dockerfile_path = dockerfiles::resolve_spelling(opener.reader.files, dockerfile_path);
    let instructions = match (&build.inline, opener.open_file(&dockerfile_path)) {
        (Some(inline), _) => inline.clone(),
        (None, Ok(file)) => {
            let text = Text::decoded(file.content.as_str(), span);
            InputSubject::Dockerfile
                .add_to(parts, InputPart::new(InputContent::File(file), TakesEffect::Restart));
            text
        }
        (None, Err(_)) => return,
    };

    for pattern in dockerfile::copied_patterns(instructions.slice()) {
        for name in opener.expand_glob(context, pattern.as_str()) {
            // `COPY /conf …` is also relative to the build context.
            let source = path::join(context, name.trim_start_matches('/'));
            InputSubject::File(FileRoute::Copy, name)
                .add_to(parts, opener.open_part(&source, span, TakesEffect::Restart));
        }
    }
}

/// Adds the arguments and the target stage of `build`. A plan does not show their values.
fn add_build_options(build: &ServiceBuild, parts: &mut InputParts) {
    let arguments = build.args.iter().map(|(name, value)| (format!("build.args.{name}"), value));
    for (name, value) in arguments.chain([("build.target".to_owned(), &build.target)]) {
        let Some(value) = value.clone() else { continue };
        InputSubject::Field(name)
            .add_to(parts, InputPart::new(InputContent::Text(value), TakesEffect::Restart));
    }
}
