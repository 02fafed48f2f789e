//! KL307: a volume at the folder where the image has Kafka's programs.

use crate::base::prelude::*;
use crate::base::wording::keep_disk::terms;
use knowledge::image::scripts::start_scripts;
use model::container_files::stock_image;
use model::storage::volumes::volume_at;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let Some(process) = cx.process_of(node) else { return };
    let Some(image) = stock_image(cx.model, node) else { return };
    let Some(contents) = image_facts(node).contents(image.as_str(), node.versions) else { return };
    for mount in &process.mounts {
        let target = mount.path();
        if node.entry.is_some() {
            out.extend(hides_scripts(cx, mount));
        }
        if !contents.programs.contains(&target) {
            continue;
        }

        let is_filled = volume_at(cx.model, node, target).is_some_and(|volume| volume.starts_as_image);
        let (message, label, help) = match &mount.source {
            MountSource::Volume(_) if !is_filled => (
                format!("a new volume hides the programs of {node} at {target}"),
                "the image has its programs here",
                "The container does not start, unless something has copied Kafka there.",
            ),
            MountSource::Volume(_) => (
                format!("the volume at {target} keeps the Kafka of the first image that {node} ran"),
                "the image has its programs here",
                "Docker fills the volume only once, so the old Kafka still runs after an upgrade of the \
                 image.",
            ),
            MountSource::Bind(_, Some(source)) if cx.model.paths.new_folders.contains(source) => (
                format!("an empty host folder hides the programs of {node} at {target}"),
                "the image has its programs here",
                "The container does not start, because its start script is not there.",
            ),
            _ => continue,
        };
        let advice = match contents.data {
            Some(data) => format!("To keep the data, mount {data} instead{}.", terms(cx, node).below_top),
            None => "Mount only the folder that you want to keep.".to_owned(),
        };
        let finding = Finding::at(Code::KL307, mount.target.slice(), message)
            .label(label)
            .help(format!("{help} {advice}"))
            .key("volumes");
        out.push(finding);
    }
}

fn hides_scripts(cx: &OneNode<'_>, mount: &Mount) -> Option<Finding> {
    let is_apaches = matches!(cx.node.image.family, Family::Apache | Family::ApacheNative);
    let is_restored = cx
        .process_of(cx.node)?
        .mounts
        .iter()
        .any(|other| path::is_below(other.target.as_str(), "/etc/kafka/docker"));
    start_scripts(mount, mount.beside()?)
        .filter(|folder| is_apaches && !is_restored && cx.model.paths.new_folders.contains(folder))?;
    let message = format!("a host folder hides the start script of {} at /etc/kafka", cx.node);
    let finding = Finding::at(Code::KL307, mount.target.slice(), message)
            .label("the image has docker/run here")
            .help("The container does not start. Mount a server.properties at /mnt/shared/config, and other files at /etc/kafka/secrets.")
            .key("volumes");
    Some(finding)
}
