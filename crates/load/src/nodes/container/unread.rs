//! Recognises and reports the containers that probably run Kafka, but whose settings or start scripts kraftlint cannot read.

use super::start_input;
use super::view::InspectedContainer;
use crate::shared::files::reader::contains_any_word;
use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use kraftlint_knowledge::image::scripts::uses_entrypoint;
use kraftlint_model::{ProcessPhase, UnreadDeployment, UnreadKind};

/// Returns `true` if the container belongs to a Kubernetes pod that probably runs Kafka, but shows too little to be checked.
/// `node` is what could be read of it.
pub(super) fn is_unreadable_pod(inspected: InspectedContainer<'_>, node: Option<&Node>) -> bool {
    if !inspected.deployment.is_kubernetes() {
        return false;
    }
    match node {
        Some(node) => shows_too_little(inspected.deployment, inspected.container.process, node),
        None => may_have_settings_in_image(inspected),
    }
}

/// Returns `true` if too little is known about the settings of `node` to check it.
///
/// With a known image or entrypoint, that is the case if `process.roles` is missing and may come from elsewhere. Otherwise, the node
/// must set `process.roles` and be in a pod that has Kafka.
pub(super) fn shows_too_little(deployment: &Deployment, process: &Process, node: &Node) -> bool {
    let has_roles = node.settings.get("process.roles").is_some();
    if node.is_image_known || uses_entrypoint(process.actions()) {
        return node.settings_gap.is_some() && !has_roles;
    }
    let pod = node.process.and_then(|process_ref| deployment.pod_of(process_ref));
    !has_roles || !pod.is_some_and(|pod| pod.has_kafka)
}

/// Reports a container that gave no `node` although it probably runs Kafka, and the scripts that were skipped because of a limit.
pub(super) fn report_gaps(reader: &mut Reader<'_>, inspected: InspectedContainer<'_>, node: Option<&Node>) {
    let InspectedContainer { container, run, .. } = inspected;
    if node.is_none() {
        let may_have_settings_in_image = may_have_settings_in_image(inspected);
        let hides_settings = may_have_settings_in_image && has_unknown_image(reader, inspected);
        let hides_start = starts_kafka_from_unread_file(reader, inspected);
        if hides_settings || (hides_start && !may_have_settings_in_image) {
            report_container(reader, container.process);
        }
        // Skipped scripts only matter in a container that starts Kafka.
        if !hides_start {
            return;
        }
    }

    reader.log.left_out.extend(script::left_out_script(&run.build_commands));
    reader.log.left_out.extend(script::left_out_script(&run.started.script.commands));
}

fn has_unknown_image(reader: &Reader<'_>, inspected: InspectedContainer<'_>) -> bool {
    let described_images = reader.options_of_process(inspected.container.process).images;
    inspected.container.recognise_image(described_images).facts.is_unknown()
}

/// Reports that the whole container of `process` could not be read.
pub(super) fn report_container(reader: &mut Reader<'_>, process: &Process) {
    reader.log.unread.push(UnreadDeployment { span: process.name.span(), kind: UnreadKind::Pod });
}

/// Returns `true` for a main container without a command whose image is called `kafka`, or is built for a Kubernetes pod.
fn may_have_settings_in_image(inspected: InspectedContainer<'_>) -> bool {
    let process = inspected.container.process;
    let image_name =
        process.image.as_ref().and_then(|image| path::file_name(image.as_str()).split([':', '@']).next());
    let is_built_for_pod = inspected.deployment.is_kubernetes() && process.build.is_some();

    (image_name == Some("kafka") || is_built_for_pod)
        && inspected.run.purpose.may_start_server()
        && process.phase == ProcessPhase::Main
        && !process.has_command()
}

/// Returns `true` if the Dockerfile installs Kafka, and a file that kraftlint has not followed starts it, such as a Python program.
fn starts_kafka_from_unread_file(reader: &Reader<'_>, inspected: InspectedContainer<'_>) -> bool {
    let InspectedContainer { container, run, .. } = inspected;
    if !container.runs_unknown_custom_program(run)
        || !container.dockerfile.is_some_and(|file| dockerfiles::installs_kafka(reader, file))
    {
        return false;
    }

    let contents = container.contents();
    let working_dir = start_input::for_container(container).folder;
    let named_paths = run
        .started
        .script
        .own_words()
        .map(|word| contents.absolute_path(&path::join(working_dir, word.as_str())));
    // With a command of its own, a service may only use the image's tools.
    let copies = if container.process.has_command() { &[] } else { contents.copies };
    let copied_paths = copies.iter().map(|copy| copy.path().to_owned());

    let mut files = named_paths.chain(copied_paths).filter_map(|path| contents.project_file_at(&path));
    files.any(|file| {
        reader
            .content(&file)
            .is_ok_and(|text| contains_any_word(text.bytes(), &["kafka-server-start", "kafka.Kafka\""]))
    })
}
