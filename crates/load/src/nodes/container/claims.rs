//! Decides which container the variables of a Kafka server are meant for. Projects often give one `.env` or one YAML anchor to every
//! service, so having such variables does not make a container a node.
//!
//! A container with roles or voters is a node if no other container shares the line with its id. Containers that share their lines are
//! ranked by their command, their address and their image.

use super::program;
use super::view::{ContainerView, VariableClaim};
use crate::shared::prelude::*;
use crate::shared::properties::identity_keys::{IdentityKey, hosts_and_ports};
use crate::shared::search::kafka_signs;
use kraftlint_knowledge::image::{self, Family, ImageFacts, variable};

/// The signs that a container is a Kafka server. The derived order compares the fields from the strongest sign to the weakest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Evidence {
    /// Whether the image is a known Kafka image, or the listeners or voters have the container's host name.
    is_certain: bool,
    has_ports_or_disk: bool,
    is_not_a_tool: bool,
    is_called_kafka: bool,
}

/// A container that may be the server for which a line is meant.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Contender<'d> {
    evidence: Evidence,
    image: Option<&'d str>,
}

/// The containers that receive the variable from one line.
struct Receivers<'d> {
    first: &'d Process,
    /// Whether the containers belong to more than one service.
    are_several: bool,
    likeliest_server: Option<Contender<'d>>,
}

/// Returns one claim for each process of `deployment`. Returns an empty list if every container with server variables runs a known
/// Kafka image without a command.
pub(super) fn decide(reader: &mut Reader<'_>, deployment: &Deployment) -> Vec<VariableClaim> {
    let runs_kafka_entrypoint =
        |process: &Process| !process.has_command() && image_facts(reader, process).is_kafka();
    if candidates(deployment).all(runs_kafka_entrypoint) {
        return Vec::new();
    }

    let mut lines = receivers_by_line(deployment);
    // Containers with the same image never outrank each other.
    if distinct(candidates(deployment).map(image_or_build_folder)).len() > 1 {
        rank_receivers(reader, deployment, &mut lines);
    }
    deployment.processes.iter().map(|process| claim(process, evidence(reader, process), &lines)).collect()
}

/// Returns the processes that have server variables, apart from templates.
fn candidates(deployment: &Deployment) -> impl Iterator<Item = &Process> {
    deployment
        .processes
        .iter()
        .filter(|process| !process.workload().is_template && server_variables(process).next().is_some())
}

/// Groups the candidates by the lines that define their server variables. A line is identified by the span of the variable's name.
fn receivers_by_line(deployment: &Deployment) -> HashMap<Span, Receivers<'_>> {
    let mut lines = HashMap::default();
    for process in candidates(deployment) {
        for variable in server_variables(process) {
            let receivers = lines.entry(variable.name.span()).or_insert(Receivers {
                first: process,
                are_several: false,
                likeliest_server: None,
            });
            receivers.are_several |= receivers.first.name.span() != process.name.span();
        }
    }
    lines
}

/// Fills in the likeliest server for each line.
fn rank_receivers<'d>(
    reader: &mut Reader<'_>,
    deployment: &'d Deployment,
    lines: &mut HashMap<Span, Receivers<'d>>,
) {
    for process in candidates(deployment) {
        if !may_start_server(reader, process) {
            continue;
        }
        let contender =
            Contender { evidence: evidence(reader, process), image: image_or_build_folder(process) };
        for variable in server_variables(process) {
            if let Some(receivers) = lines.get_mut(&variable.name.span()) {
                receivers.likeliest_server = receivers.likeliest_server.max(Some(contender));
            }
        }
    }
}

/// Decides whether the server variables of `process` are meant for it, given its `evidence` and the receivers of each line.
fn claim(process: &Process, evidence: Evidence, lines: &HashMap<Span, Receivers<'_>>) -> VariableClaim {
    let outranks_process =
        |rival: Contender<'_>| rival.evidence > evidence && rival.image != image_or_build_folder(process);

    let mut has_roles_or_voters = false;
    let mut has_unshared_identity = false;
    let mut has_unshared_id = false;
    let mut is_outranked = false;
    for variable in server_variables(process) {
        let Some(receivers) = lines.get(&variable.name.span()) else { continue };
        let key = IdentityKey::from_name(variable.name.as_str());
        has_roles_or_voters |= key.is_some_and(IdentityKey::implies_kraft_node);
        has_unshared_identity |= key.is_some() && !receivers.are_several;
        // An env file may also be used by another project.
        has_unshared_id |=
            key == Some(IdentityKey::Id) && !receivers.are_several && !variable.is_from_env_file;
        is_outranked |= receivers.likeliest_server.is_some_and(outranks_process);
    }

    if is_outranked && !has_unshared_identity && !evidence.is_certain {
        return VariableClaim::Borrowed;
    }
    let matches_addresses = is_named_in_settings(process) || publishes_listener_port(process);
    if has_roles_or_voters && (has_unshared_id || matches_addresses) {
        VariableClaim::Own
    } else {
        VariableClaim::Undecided
    }
}

fn server_variables(process: &Process) -> impl Iterator<Item = &Variable> {
    process.environment.iter().filter(|candidate| variable::is_server_variable(candidate.name.as_str()))
}

fn image_or_build_folder(process: &Process) -> Option<&str> {
    process.image.as_ref().map(Text::as_str).or_else(|| process.build.as_ref()?.folder.as_deref())
}

fn image_facts(reader: &Reader<'_>, process: &Process) -> &'static ImageFacts {
    let Some(name) = &process.image else { return image::of_family(Family::Unknown) };
    image::identify(name, reader.options_of_process(process).images)
}

/// Returns `true` if the container has no command of its own, or one that may start a server.
fn may_start_server(reader: &mut Reader<'_>, process: &Process) -> bool {
    if !process.has_command() {
        return true;
    }
    let container = ContainerView::new(reader, process);
    program::read(reader, &container).purpose.may_start_server()
}

fn evidence(reader: &Reader<'_>, process: &Process) -> Evidence {
    let facts = image_facts(reader, process);
    let has_disk = server_values(process, "_LOG_DIRS").any(|folder| process.mount_at(folder).is_some());
    Evidence {
        is_certain: facts.is_kafka() || is_named_in_settings(process),
        has_ports_or_disk: publishes_listener_port(process) || has_disk,
        is_not_a_tool: facts.family != Family::Tool,
        is_called_kafka: image_or_build_folder(process).is_some_and(kafka_signs::mentions_kafka_or_kraft),
    }
}

/// Returns `true` if the container's listeners or voters have one of its own host names.
fn is_named_in_settings(process: &Process) -> bool {
    let lists = server_values(process, "_LISTENERS").chain(server_values(process, "_VOTERS"));
    let mut hosts = lists.flat_map(hosts_and_ports).map(|(host, _)| host);
    hosts.any(|host| {
        process.endpoints().iter().any(|endpoint| endpoint.host.as_str().eq_ignore_ascii_case(host))
    })
}

fn publishes_listener_port(process: &Process) -> bool {
    let mut listeners = server_values(process, "_LISTENERS").flat_map(hosts_and_ports);
    listeners.any(|(_, port)| process.instance.ports.iter().any(|published| published.target.covers(port)))
}

/// Returns the values of the server variables whose names end with `suffix`.
fn server_values<'p>(process: &'p Process, suffix: &'p str) -> impl Iterator<Item = &'p str> {
    let matching = server_variables(process).filter(move |variable| variable.name.as_str().ends_with(suffix));
    matching.filter_map(|variable| variable.value.as_ref()).map(Text::as_str)
}
