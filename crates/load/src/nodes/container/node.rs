//! Builds the `Node` for a container that runs a Kafka server, with the settings that Kafka gets from the container's command or from
//! the image's entrypoint.

use super::config_folder;
use super::files::{self, config_file, config_mount, server_mount, stays_empty};
use super::run::{ContainerPurpose, ContainerRun};
use super::view::{ContainerView, VariableClaim};
use super::{own_cluster_ids, own_start, vendor_scripts};
use crate::shared::compose::toolbox::is_toolbox;
use crate::shared::prelude::*;
use crate::shared::properties::edited;
use crate::shared::properties::identity_keys::{IdentityKey, addresses};
use crate::shared::shell::command_kinds;
use kraftlint_knowledge::image::dockerfile::BuiltImage;
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_knowledge::image::scripts::{guards_entrypoint, uses_entrypoint};
use kraftlint_knowledge::image::{self, ContainerEnvironment, Family, RecognisedImage, style, variable};
use kraftlint_knowledge::kafka::cluster_id::{IdValue, NodeClusterId};
use kraftlint_knowledge::script::PossibleEdits;
use kraftlint_model::{ImageEntrypoint, NetworkStack, Networking};
use kraftlint_reading::compose::ComposeProblem;

/// The node that the container runs. `None` if it runs no Kafka server.
pub(super) fn read(
    reader: &mut Reader<'_>,
    deployment: &Deployment,
    at: ProcessRef,
    container: &ContainerView<'_>,
    environment: &ContainerEnvironment<'_>,
    run: &ContainerRun,
    name: &str,
) -> Option<Node> {
    let process = container.process;
    let options = reader.options_of_process(process);
    let mut image = recognise(reader, container, run);
    image.versions = options.kafka_version.unwrap_or(image.versions);
    let image_known = !image.facts.is_unknown();
    if !image_known {
        let mounts = container.mounts().map(|m| m.target.as_str());
        let guessed = if process.build.is_none() {
            image::guess(mounts, environment.iter().map(|v| v.name.as_str()))
        } else {
            image::guess(mounts, std::iter::empty())
        };
        image.facts = guessed.map_or(image.facts, image::of_family);
    }
    let facts = image.facts;
    if (image_known && !facts.is_kafka()) || run.program < ContainerPurpose::Unknown {
        return None;
    }
    if !image_known && run.program != ContainerPurpose::Server && container.claim == VariableClaim::Borrowed {
        return None;
    }
    let is_guessed = !image_known && run.program != ContainerPurpose::Server && !container.is_foreign(run);
    let name =
        process.instance.ordinal.map_or_else(|| name.to_owned(), |ordinal| format!("{name}-{ordinal}"));
    let mut node = Node {
        files: files_of(deployment, container),
        image,
        unknown_image: if is_guessed { container.reference().map(Text::span) } else { None },
        image_known,
        process: Some(at),
        host: deployment.host.clone(),
        template: deployment.host.as_ref().map(|_| {
            path::child(
                path::parent(reader.names.below_root(reader.sources.name(process.file))),
                process.name.as_str(),
            )
        }),
        // Few nodes have more than one cluster id.
        cluster_ids: Vec::with_capacity(1),
        stack: stack(process, at, deployment),
        ..Node::new(&name, process.name.span(), &deployment.folder, image.versions)
    };

    let found = if run.program == ContainerPurpose::Server || container.is_foreign(run) {
        let is_found = by_own_start(reader, &mut node, container, environment, run);
        // A script that loops over all variables probably converts them to settings, as the vendors' scripts do.
        let script = &run.started.script;
        if node.settings.iter().next().is_none()
            && run.program == ContainerPurpose::Server
            && script.may_run(&["compgen", "env", "printenv"])
        {
            by_entrypoint(reader, deployment, &mut node, container, environment, run);
        }
        is_found
    } else {
        by_entrypoint(reader, deployment, &mut node, container, environment, run)
    };
    if !found {
        return None;
    }
    if process.image.is_none() && process.build.is_none() {
        node.incomplete.get_or_insert_with(|| {
            InputGap::new(
                process.name.span(),
                GapCause::PartialFile,
                "it has no image, so it only adds to a service in another file",
            )
        });
    }
    // Kubernetes is left out: its pods are meant to differ, and the id of each pod is worked out separately.
    node.is_written_by_script = run.program == ContainerPurpose::Server
        && !run.script.edits.is_empty()
        && !deployment.is_kubernetes();
    node.settings.shrink();
    let earlier = container.earlier.formats();
    let earlier_ids = earlier.iter().filter_map(command_kinds::cluster_id);
    node.cluster_ids.extend(earlier_ids.filter(|id| matches!(id.value, IdValue::Known(_))));
    for format in &run.script.formats {
        node.cluster_ids.extend(command_kinds::cluster_id(format));
        node.formats.push(format.clone());
    }
    if let Some(pod) = deployment.pod_of(at) {
        own_cluster_ids::mark(container, &run.started.script, pod, &mut node);
    }
    reader
        .log
        .problems
        .extend(container.built.as_ref().and_then(BuiltImage::gap).map(ComposeProblem::NotSeen));
    node.jaas = files::jaas_file(reader, container, environment).map(Box::new);
    files::use_bitnamis_jaas_file(reader, container, &mut node);
    node.certificate = files::certificate(reader, container, &node).map(Box::new);
    Some(node)
}

/// Identifies the container's image. A tool's image is only recognised by its name, which is weaker evidence than server settings or a
/// command that starts a server. With those, the image is treated as unknown.
fn recognise(reader: &mut Reader<'_>, container: &ContainerView<'_>, run: &ContainerRun) -> RecognisedImage {
    let by_name = container.image(reader.options_of_process(container.process).images);
    let mut is_server = || {
        container.claim == VariableClaim::Own
            || run.program == ContainerPurpose::Server
            || has_own_file(reader, container)
    };
    match container.reference() {
        Some(name) if by_name.facts.family == Family::Tool && is_server() => {
            let repository = ImageReference::parse(name.as_str()).repository.to_owned();
            image::recognise(name, &[(repository, Family::Unknown)])
        }
        _ => by_name,
    }
}

/// Whether the container mounts a server's property file that names this container, or mounts one where only Kafka looks. Any other
/// server file proves nothing, because a tool may read it too.
fn has_own_file(reader: &mut Reader<'_>, container: &ContainerView<'_>) -> bool {
    if image::guess(container.mounts().map(|mount| mount.target.as_str()), std::iter::empty()).is_some() {
        return true;
    }
    let Some(file) =
        server_mount(reader, container).and_then(|(mount, _)| reader.sources.find(mount.beside()?))
    else {
        return false;
    };
    let parsed = reader.parse(file);
    let lists = parsed.properties.iter().filter(|line| IdentityKey::of(line.key.as_str()).is_some());
    let mut named = lists.flat_map(|line| addresses(line.value.as_str()));
    named.any(|(host, _)| container.process.endpoints().iter().any(|own| own.host.as_str() == host))
}

/// The network stack that the container uses: its own, the host's or another container's.
fn stack(process: &Process, at: ProcessRef, deployment: &Deployment) -> NetworkStack {
    match process.networking() {
        Networking::Own | Networking::Flat | Networking::Bridge(_) | Networking::Isolated(_) => {
            NetworkStack::Container
        }
        // Each pod may be on another machine.
        Networking::Host(_) if process.instance.ordinal.is_some() => NetworkStack::Unknown,
        // Swarm chooses a machine for each service.
        Networking::Host(_)
            if kraftlint_model::compose::swarm::host_network(&deployment.networks, &process.instance)
                .is_some() =>
        {
            process.pinned_host().map_or(NetworkStack::SomeHost, |host| NetworkStack::Host(host.to_owned()))
        }
        Networking::Host(_) => NetworkStack::HostOfProject(at.deployment),
        _ => process
            .joined()
            .and_then(|name| deployment.processes.iter().position(|other| other.name.as_str() == name))
            .map_or(NetworkStack::Unknown, |process| NetworkStack::Of(ProcessRef { process, ..at })),
    }
}

/// Fills in the settings of a node that the user's own commands start, so that Kafka only reads its property file and the overrides.
/// Returns whether the container is a node.
fn by_own_start(
    reader: &mut Reader<'_>,
    node: &mut Node,
    container: &ContainerView<'_>,
    environment: &ContainerEnvironment<'_>,
    run: &ContainerRun,
) -> bool {
    let Some(start) = run.script.starts.last() else {
        // A program that kraftlint has not read starts Kafka, probably with the mounted property file.
        let mount = server_mount(reader, container);
        let place = container.words.first().map_or(node.anchor, Text::span);
        if let Some((mount, _)) = &mount {
            own_start::read_file(reader, node, container, run, &mount.target);
        }
        node.incomplete = None;
        edited::mark_rewritten(
            reader,
            node,
            InputGap::new(
                place,
                GapCause::StartScript,
                "its custom start script may change how the variables are used",
            ),
        );
        return mount.is_some() || environment.iter().any(|v| variable::names_server(v.name.as_str()));
    };

    node.for_scripts = container.for_scripts(run);
    match &start.config {
        Some(path) => own_start::read_file(reader, node, container, run, path),
        None => {
            node.incomplete = Some(InputGap::new(
                start.span,
                GapCause::StartScript,
                "the start command does not say which configuration file it uses",
            ))
        }
    }
    let files = distinct(run.script.starts.iter().filter_map(|one| one.config.as_ref()).map(Text::as_str));
    if files.len() > 1 && run.script.starts.iter().any(|one| one.is_conditional) {
        edited::mark_rewritten(
            reader,
            node,
            InputGap::new(
                start.span,
                GapCause::StartScript,
                "the file that Kafka starts with depends on a condition",
            ),
        );
    }
    own_start::apply_arguments(node, start);
    own_start::add_id_of_build(node, container, run);
    node.image_known |= node.incomplete.is_none() && container.is_built_on_public_image();
    true
}

/// Fills in the settings that the image's entrypoint generates. Returns whether the container is a node.
fn by_entrypoint(
    reader: &mut Reader<'_>,
    deployment: &Deployment,
    node: &mut Node,
    container: &ContainerView<'_>,
    environment: &ContainerEnvironment<'_>,
    run: &ContainerRun,
) -> bool {
    let process = container.process;
    let facts = node.image.facts;
    let first = process.command.as_ref().and_then(|c| c.words.first());
    let serves = first.and_then(|word| facts.serves(word.as_str()));
    if serves == Some(false) {
        return false;
    }
    let is_standard = run.program == ContainerPurpose::Standard || serves == Some(true);
    let speaks = || environment.iter().any(|v| variable::names_server(v.name.as_str()));
    // Kafka's images also contain its tools, so an unknown script needs more evidence to be taken for a server.
    let may_be_tool = !is_standard || is_toolbox(deployment, process, facts);
    if may_be_tool && !speaks() && server_mount(reader, container).is_none() {
        return false;
    }
    let mut mount = config_mount(container, facts, environment)
        .filter(|(mount, _)| !stays_empty(deployment, container, run, mount));
    let mut place = mount.as_ref().map(|(mount, _)| mount.target.span());
    let names = environment.iter().filter(|v| v.value.is_some()).map(|v| v.name.as_str());
    if mount.is_none() && style::of_container(facts, names).is_none() {
        mount = server_mount(reader, container);
        if mount.is_none() {
            return false;
        }
    }
    let doubt = mount.as_ref().map(|(_, path)| PossibleEdits::about_path(path, &run.script.edits));
    let mut file = mount.as_ref().map(|(mount, path)| config_file(reader, node, mount, path));
    let unread_folder = mount.as_ref().filter(|(mount, path)| {
        file.as_ref()
            .is_some_and(|file| config_folder::may_lack_file(deployment, process, facts, (mount, path), file))
    });
    if unread_folder.is_some() {
        (file, place) = (None, None);
    }
    let own_sample = container
        .mounts()
        .find(|mount| {
            facts.starts_from_sample
                && ends_with_any(mount.path(), &["/config", "/kraft", "/server.properties"])
        })
        .map(|mount| {
            InputGap::new(
                mount.target.span(),
                GapCause::Elsewhere,
                "this mount may replace the sample file that it starts from",
            )
        });
    let started = facts.start(image::EntrypointInput {
        versions: node.versions,
        anchor: node.anchor,
        environment,
        more_variables: container.unseen_variables(run).or(own_sample.as_ref()),
        file,
        overrides: &run.overrides,
    });
    if !started.is_server {
        return false;
    }
    node.settings = started.settings;
    node.incomplete = started.incomplete;
    if let Some((mount, _)) = unread_folder {
        config_folder::assume_no_file(reader, node, mount);
    }
    doubt.iter().for_each(|doubt| node.mark_edited_unknown(doubt));
    node.cluster_ids.extend(started.cluster_id.map(|id| match (&id.value, run.script.random_id) {
        (IdValue::Unknown, Some(span)) => NodeClusterId { value: IdValue::Random, span, ..id },
        _ => id,
    }));
    node.missing_id = started.missing_id;
    files::claim_formatted(reader, container, run, node);
    if !is_standard {
        let span = process.command.as_ref().or(process.entrypoint.as_ref()).map_or(node.anchor, |w| w.span);
        edited::mark_rewritten(
            reader,
            node,
            InputGap::new(
                span,
                GapCause::StartScript,
                "its custom start command may change the environment variables",
            ),
        );
    } else if let Some(place) = vendor_scripts::replaced(container, run) {
        edited::mark_rewritten(
            reader,
            node,
            InputGap::new(place, GapCause::StartScript, "this changes the image's start script"),
        );
    }
    if vendor_scripts::are_patched_for_kraft(container, run, node, environment) {
        node.has_known_patch = true;
        let in_build = Script { commands: run.build.clone(), ..Script::default() }.formats();
        node.cluster_ids.extend(
            in_build
                .iter()
                .filter_map(command_kinds::cluster_id)
                .filter(|id| matches!(id.value, IdValue::Known(_))),
        );
    } else if container.is_undisturbed() || run.is_harmless {
        node.entry = Some(Box::new(ImageEntrypoint {
            rest: started.unused,
            file: place,
            complete: run.assigned.is_empty() && container.unseen_variables(run).is_none(),
            pristine: vendor_scripts::are_pristine(container, run),
        }));
        if guards_entrypoint(&run.started.script) {
            node.has_guard = true;
        }
    }
    true
}

/// Records whether the files show everything that the node's container gets. `is_complete` says that all files of the deployment were
/// parsed.
pub(super) fn note_what_is_shown(
    node: &mut Node,
    container: &ContainerView<'_>,
    run: &ContainerRun,
    is_complete: bool,
) {
    let has_known_start = match &mut node.entry {
        Some(entry) => {
            entry.complete &= is_complete;
            let unseen = container.process.environment_incomplete.as_ref();
            entry.pristine && (entry.complete || unseen.is_some_and(InputGap::only_hides_variables))
        }
        None => {
            run.program == ContainerPurpose::Server
                && node.is_complete()
                && container.unseen_variables(run).is_none()
                && vendor_scripts::are_pristine(container, run)
        }
    };
    if has_known_start && is_complete && !run.adds_files {
        node.shows_all_files = true;
    }
}

/// The files that configure the container, starting with the file that defines it.
fn files_of(deployment: &Deployment, container: &ContainerView<'_>) -> Vec<FileId> {
    let process = container.process;
    let mut files = vec![process.file];
    files.extend(container.dockerfile);
    files.extend(
        deployment.files.iter().copied().filter(|f| *f != process.file && !deployment.is_kubernetes()),
    );

    // A project may include thousands of files. After the first four, only list the files that set a variable of this container.
    let later = files.split_off(files.len().min(4));
    let has_variable =
        |file: &FileId| process.environment.iter().any(|variable| variable.name.file() == *file);
    files.extend(later.into_iter().filter(has_variable));
    files
}

/// Whether a container shows too little to be a node, because its settings come from elsewhere. With an unknown image, only a pod that
/// has Kafka and sets `process.roles` is a node.
pub(super) fn is_blank(deployment: &Deployment, process: &Process, node: &Node) -> bool {
    let has_roles = node.settings.get("process.roles").is_some();
    if node.image_known || uses_entrypoint(process.actions()) {
        return node.incomplete.is_some() && !has_roles;
    }
    let pod = node.process.and_then(|at| deployment.pod_of(at));
    !has_roles || !pod.is_some_and(|pod| pod.has_kafka)
}

/// Whether a service is only a template for other services, such as `x-kafka: &kafka`: it has a YAML anchor, a name that says so, and
/// no node id.
pub(super) fn is_template(reader: &Reader<'_>, process: &Process, node: &Node) -> bool {
    let name = &process.name;
    let has_anchor = || {
        let rest =
            reader.sources.file(name.file()).bytes().get(name.span().end as usize..).unwrap_or_default();
        rest.iter().find(|byte| !b": \r\n".contains(byte)) == Some(&b'&')
    };
    node.id_setting().is_none()
        && name
            .as_str()
            .split(['-', '_'])
            .any(|word| matches!(word, "x" | "base" | "common" | "defaults" | "template"))
        && has_anchor()
}
