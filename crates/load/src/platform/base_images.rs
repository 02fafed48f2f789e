//! Finds the base images of the images that nodes run, if the Dockerfiles of those base images are among the checked files.

use super::builds::{ImageBuilds, InferFromFolderName, custom_image_names};
use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use kraftlint_knowledge::image::dockerfile;
use kraftlint_reading::compose::ServiceBuild;

/// Sets [`Node::base_images`] for each node whose image is built from a Dockerfile. Base images of base images are included.
pub(crate) fn collect(reader: &mut Reader<'_>, model: &mut Model, candidates: &[(Candidate, FileId)]) {
    let mut pending = Vec::new();
    let mut visited = HashSet::default();
    for node in &model.nodes {
        let Some(build) = model.process_of(node).and_then(|process| process.build.as_deref()) else {
            continue;
        };
        visited.insert((node.node_ref, build.dockerfile_path()));
        pending.extend(images_used_by(reader, build).into_iter().map(|image| (node.node_ref, image)));
    }

    // Each round follows one more level of `FROM`.
    let mut base_images = Vec::new();
    while !pending.is_empty() {
        let image_names = custom_image_names(pending.iter().map(|(_, image)| image.as_str()));
        let builds = ImageBuilds::find(reader, model, candidates, &image_names, InferFromFolderName::Yes);
        for (node, image) in std::mem::take(&mut pending) {
            let folder = path::parent(reader.sources.name(image.file()));
            let Some(build) =
                builds.for_base_image(image.as_str(), folder, reader.options.for_homes(Some(folder)))
            else {
                continue;
            };
            if visited.insert((node, build.dockerfile_path())) {
                pending.extend(images_used_by(reader, build).into_iter().map(|image| (node, image)));
                base_images.push((node, (image, build.clone())));
            }
        }
    }
    model.update_nodes(base_images, |node, base| node.base_images.push(base));
}

/// Returns the base image of `build`, and all images that its Dockerfile names after `FROM` or `COPY --from`.
fn images_used_by(reader: &mut Reader<'_>, build: &ServiceBuild) -> Vec<Text> {
    let Some((built, file)) = dockerfiles::read(reader, build) else { return Vec::new() };
    let mut images = vec![built.base];
    if let Some(file) = file {
        images.extend(dockerfile::named_images(file, reader.sources.file(file).as_str()));
    }
    images
}
