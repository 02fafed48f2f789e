//! Builds the `Node` for a container that runs a Kafka server. Its settings come from the image's entrypoint (`entrypoint`), or from the
//! container's own start command (`own_start`).

use super::run::{ContainerPurpose, ContainerRun};
use super::view::{ContainerView, InspectedContainer, VariableClaim};
use super::{entrypoint, files, node_image, own_cluster_ids, own_start, vendor_scripts};
use crate::shared::prelude::*;
use crate::shared::shell::command_kinds;
use kraftlint_knowledge::image;
use kraftlint_knowledge::image::dockerfile::BuiltImage;
use kraftlint_knowledge::kafka::cluster_id::IdValue;
use kraftlint_model::compose::swarm;
use kraftlint_model::{NetworkStack, Networking};
use kraftlint_reading::compose::ComposeProblem;

/// The number of files that a node lists even if they set none of its variables. A project may include thousands.
const ALWAYS_LISTED_FILES: usize = 4;

/// Returns the node that the container runs, or `None` if it runs no Kafka server.
pub(super) fn read(reader: &mut Reader<'_>, inspected: InspectedContainer<'_>, name: &str) -> Option<Node> {
    let InspectedContainer { deployment, container, run, .. } = inspected;
    let process = container.process;
    let mut node = node_without_settings(reader, inspected, name)?;
    let is_node = fill_settings(reader, inspected, &mut node);
    if !is_node {
        return None;
    }

    if process.image.is_none() && process.build.is_none() {
        let why = "it has no image, so it only adds to a service in another file";
        node.settings_gap
            .get_or_insert_with(|| InputGap::new(process.name.span(), GapCause::PartialFile, why));
    }
    // Kubernetes is left out: its pods are meant to differ, and the id of each pod is worked out separately.
    let edits_file_before_start =
        run.purpose == ContainerPurpose::Server && !run.cluster_commands.edits.is_empty();
    node.is_written_by_script = edits_file_before_start && !deployment.is_kubernetes();
    node.settings.shrink();
    add_formats_and_cluster_ids(inspected, &mut node);

    let build_gap = container.built.as_ref().and_then(BuiltImage::gap);
    reader.log.problems.extend(build_gap.map(ComposeProblem::UnreadInput));
    node.jaas = files::read_jaas_file(reader, inspected).map(Box::new);
    files::apply_bitnami_jaas_file(reader, container, &mut node);
    node.certificate = files::read_certificate(reader, container, &node).map(Box::new);
    Some(node)
}

/// Creates a node with its name, image and files. Returns `None` if the image, the command or the variables rule out a server.
fn node_without_settings(
    reader: &mut Reader<'_>,
    inspected: InspectedContainer<'_>,
    name: &str,
) -> Option<Node> {
    let InspectedContainer { deployment, process_ref, container, run, .. } = inspected;
    let process = container.process;
    let mut image = node_image::recognise(reader, inspected);
    image.versions = reader.options_of_process(process).kafka_version.unwrap_or(image.versions);
    let is_image_known = !image.facts.is_unknown();
    if !is_image_known && let Some(family) = node_image::guess_family(inspected) {
        image.facts = image::of_family(family);
    }

    if (is_image_known && !image.facts.is_kafka()) || !run.purpose.may_start_server() {
        return None;
    }
    // Unless the command starts Kafka, only the variables suggest that an unknown image is a server. Borrowed ones prove nothing.
    let depends_on_unknown_image = !is_image_known && run.purpose != ContainerPurpose::Server;
    if depends_on_unknown_image && container.claim == VariableClaim::Borrowed {
        return None;
    }
    let is_entrypoint_guessed = depends_on_unknown_image && !container.runs_unknown_custom_program(run);

    let name =
        process.instance.ordinal.map_or_else(|| name.to_owned(), |ordinal| format!("{name}-{ordinal}"));
    Some(Node {
        files: configuring_files(deployment, container),
        image,
        unknown_image_span: if is_entrypoint_guessed {
            container.image_reference().map(Text::span)
        } else {
            None
        },
        is_image_known,
        process: Some(process_ref),
        host: deployment.host.clone(),
        template: deployment.host.is_some().then(|| template_name(reader, process)),
        // Few nodes have more than one cluster id.
        cluster_ids: Vec::with_capacity(1),
        stack: network_stack(deployment, process_ref, process),
        ..Node::new(&name, process.name.span(), &deployment.folder, image.versions)
    })
}

/// Returns the name that a service has on every host for which its file is rendered.
fn template_name(reader: &Reader<'_>, process: &Process) -> String {
    let file = reader.names.below_root(reader.sources.name(process.file));
    path::child(path::parent(file), process.name.as_str())
}

/// Fills in the settings of `node`. Returns `false` if the container turns out not to be a node.
fn fill_settings(reader: &mut Reader<'_>, inspected: InspectedContainer<'_>, node: &mut Node) -> bool {
    let InspectedContainer { container, run, .. } = inspected;
    let starts_server_directly = run.purpose == ContainerPurpose::Server;
    if !starts_server_directly && !container.runs_unknown_custom_program(run) {
        return entrypoint::fill_settings(reader, inspected, node);
    }

    let is_node = own_start::fill_settings(reader, inspected, node);
    // A script that lists all variables probably converts them to settings, as the vendors' scripts do. The result of the second
    // attempt is ignored, because the start command already shows that the container is a node.
    let has_no_settings = node.settings.iter().next().is_none();
    if has_no_settings
        && starts_server_directly
        && run.started.script.may_run(&["compgen", "env", "printenv"])
    {
        entrypoint::fill_settings(reader, inspected, node);
    }
    is_node
}

/// Adds the container's `kafka-storage format` commands, and the cluster ids that they and the init containers use.
///
/// An id that differs in each pod of a StatefulSet is marked as random.
fn add_formats_and_cluster_ids(inspected: InspectedContainer<'_>, node: &mut Node) {
    let InspectedContainer { deployment, process_ref, container, run, .. } = inspected;
    let init_formats = container.init_script.format_calls();
    let init_ids = init_formats.iter().filter_map(command_kinds::cluster_id);
    node.cluster_ids.extend(init_ids.filter(|id| matches!(id.value, IdValue::Known(_))));

    for format in &run.cluster_commands.formats {
        node.cluster_ids.extend(command_kinds::cluster_id(format));
        node.format_calls.push(format.clone());
    }
    if let Some(pod) = deployment.pod_of(process_ref) {
        own_cluster_ids::mark_as_random(container, &run.started.script, pod, node);
    }
}

/// Returns the network stack that the container uses: its own, the host's or another container's.
fn network_stack(deployment: &Deployment, process_ref: ProcessRef, process: &Process) -> NetworkStack {
    match process.networking() {
        Networking::Own | Networking::Flat | Networking::Bridge(_) | Networking::Isolated(_) => {
            NetworkStack::Container
        }
        // Each pod may be on another machine.
        Networking::Host(_) if process.instance.ordinal.is_some() => NetworkStack::Unknown,
        // Swarm chooses a machine for each service.
        Networking::Host(_) if swarm::host_network(&deployment.networks, &process.instance).is_some() => {
            process
                .pinned_host()
                .map_or(NetworkStack::UnknownHost, |host| NetworkStack::Host(host.to_owned()))
        }
        Networking::Host(_) => NetworkStack::HostOfProject(process_ref.deployment),
        _ => process
            .network_owner()
            .and_then(|name| deployment.processes.iter().position(|other| other.name.as_str() == name))
            .map_or(NetworkStack::Unknown, |index| {
                NetworkStack::SharedWith(ProcessRef { process: index, ..process_ref })
            }),
    }
}

/// Returns the files that configure the container, starting with the file that defines it.
///
/// After the first [`ALWAYS_LISTED_FILES`], only files that set one of its variables are included.
fn configuring_files(deployment: &Deployment, container: &ContainerView<'_>) -> Vec<FileId> {
    let process = container.process;
    let mut files = vec![process.file];
    files.extend(container.dockerfile);
    if !deployment.is_kubernetes() {
        files.extend(deployment.files.iter().copied().filter(|file| *file != process.file));
    }

    let further_files = files.split_off(files.len().min(ALWAYS_LISTED_FILES));
    let sets_variable =
        |file: &FileId| process.environment.iter().any(|variable| variable.name.file() == *file);
    files.extend(further_files.into_iter().filter(sets_variable));
    files
}

/// Records whether the input shows all variables and files that the node's container gets.
///
/// Clears the entrypoint's `has_all_variables` if the deployment was not read completely. Sets `shows_all_files` if it was, and the
/// container's start is known and adds no file. Unknown variables alone do not prevent that for an unmodified entrypoint.
pub(super) fn record_completeness(
    node: &mut Node,
    container: &ContainerView<'_>,
    run: &ContainerRun,
    is_deployment_complete: bool,
) {
    let has_known_start = match &mut node.entrypoint {
        Some(entrypoint) => {
            entrypoint.has_all_variables &= is_deployment_complete;
            let gap = container.process.environment_gap.as_ref();
            entrypoint.is_unmodified
                && (entrypoint.has_all_variables || gap.is_some_and(InputGap::only_hides_variables))
        }
        None => {
            run.purpose == ContainerPurpose::Server
                && node.is_complete()
                && container.variables_gap(run).is_none()
                && vendor_scripts::are_pristine(container, run)
        }
    };
    if has_known_start && is_deployment_complete && !run.may_add_files {
        node.shows_all_files = true;
    }
}
