//! The images that a node's own image is built from, as far as their Dockerfiles are here.

use super::builds::{ByFolder, ImageBuilds, own_images};
use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use kraftlint_knowledge::image::dockerfile;
use kraftlint_reading::compose::ServiceBuild;

pub(crate) fn collect(reader: &mut Reader<'_>, model: &mut Model, candidates: &[(Candidate, FileId)]) {
    let mut found = Vec::new();
    let (mut open, mut seen) = (Vec::new(), HashSet::default());
    for node in &model.nodes {
        let Some(build) = model.process_of(node).and_then(|process| process.build.as_deref()) else {
            continue;
        };
        seen.insert((node.at, build.file()));
        open.extend(used_by(reader, build).into_iter().map(|image| (node.at, image)));
    }

    while !open.is_empty() {
        let wanted = own_images(open.iter().map(|(_, image)| image.as_str()));
        let builds = ImageBuilds::find(reader, model, candidates, &wanted, ByFolder::Yes);
        for (node, image) in std::mem::take(&mut open) {
            let folder = path::parent(reader.sources.name(image.file()));
            let Some(build) = builds.of_base(image.as_str(), folder, reader.options.at(Some(folder))) else {
                continue;
            };
            if seen.insert((node, build.file())) {
                open.extend(used_by(reader, build).into_iter().map(|image| (node, image)));
                found.push((node, (image, build.clone())));
            }
        }
    }
    model.update_nodes(found, |node, base| node.base_images.push(base));
}

fn used_by(reader: &mut Reader<'_>, build: &ServiceBuild) -> Vec<Text> {
    let Some((built, file)) = dockerfiles::read(reader, build) else { return Vec::new() };
    let mut images = vec![built.base];
    if let Some(file) = file {
        images.extend(dockerfile::named_images(file, reader.sources.file(file).as_str()));
    }
    images
}
