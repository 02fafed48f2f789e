//! Whom the variables of a server are meant for. Projects often give one `.env` or one anchor to every service.
//!
//! A container with its own line for its id is a node. Only among those that share their lines do the command, the address and the image choose.

use super::program;
use super::run::ContainerPurpose;
use super::view::{ContainerView, VariableClaim};
use crate::shared::prelude::*;
use crate::shared::properties::identity_keys::{IdentityKey, addresses};
use crate::shared::search::kafka_signs;
use kraftlint_knowledge::image::{self, Family, ImageFacts, variable};

/// What speaks for a container, the strongest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Evidence {
    /// Its image is known as Kafka, or its settings have its name.
    is_certain: bool,
    has_ports_or_disk: bool,
    is_not_a_tool: bool,
    is_called_kafka: bool,
}

/// The containers that get one line.
struct Receivers<'d> {
    first: &'d Process,
    are_several: bool,
    /// The likeliest server among them, with its image.
    best: Option<(Evidence, Option<&'d str>)>,
}

/// One for each process, or none if each container with such variables plainly runs Kafka.
pub(super) fn weigh(reader: &mut Reader<'_>, deployment: &Deployment) -> Vec<VariableClaim> {
    let candidates = || {
        deployment
            .processes
            .iter()
            .filter(|one| !one.workload().is_template && of_server(one).next().is_some())
    };
    if candidates().all(|process| !process.has_command() && facts(reader, process).is_kafka()) {
        return Vec::new();
    }

    let mut lines: HashMap<Span, Receivers<'_>> = HashMap::default();
    for process in candidates() {
        for variable in of_server(process) {
            let receivers = lines.entry(variable.name.span()).or_insert(Receivers {
                first: process,
                are_several: false,
                best: None,
            });
            receivers.are_several |= receivers.first.name.span() != process.name.span();
        }
    }

    // Those with one image are alike, so none of them has to give way.
    let has_rivals = distinct(candidates().map(image_of)).len() > 1;
    for process in candidates().filter(|_| has_rivals) {
        if !may_serve(reader, process) {
            continue;
        }
        let own = Some((evidence(reader, process), image_of(process)));
        for variable in of_server(process) {
            lines
                .entry(variable.name.span())
                .and_modify(|receivers| receivers.best = receivers.best.max(own));
        }
    }
    deployment.processes.iter().map(|process| claim(process, evidence(reader, process), &lines)).collect()
}

fn claim(process: &Process, evidence: Evidence, lines: &HashMap<Span, Receivers<'_>>) -> VariableClaim {
    let (mut makes_node, mut has_own_line, mut has_own_id, mut is_outranked) = (false, false, false, false);
    for variable in of_server(process) {
        let Some(receivers) = lines.get(&variable.name.span()) else { continue };
        let key = IdentityKey::of(variable.name.as_str());
        makes_node |= key.is_some_and(IdentityKey::makes_node);
        has_own_line |= key.is_some() && !receivers.are_several;
        // An env file may also serve another project.
        has_own_id |= key == Some(IdentityKey::Id) && !receivers.are_several && !variable.from_file;
        is_outranked |=
            receivers.best.is_some_and(|(best, image)| best > evidence && image != image_of(process));
    }

    if is_outranked && !has_own_line && !evidence.is_certain {
        return VariableClaim::Borrowed;
    }
    let is_in_place = is_named_in_settings(process) || has_ports(process);
    if makes_node && (has_own_id || is_in_place) { VariableClaim::Own } else { VariableClaim::Open }
}

fn of_server(process: &Process) -> impl Iterator<Item = &Variable> {
    process.environment.iter().filter(|one| variable::names_server(one.name.as_str()))
}

fn image_of(process: &Process) -> Option<&str> {
    process.image.as_ref().map(Text::as_str).or_else(|| process.build.as_ref()?.folder.as_deref())
}

fn facts(reader: &Reader<'_>, process: &Process) -> &'static ImageFacts {
    let Some(name) = &process.image else { return image::of_family(Family::Unknown) };
    image::identify(name, reader.options_of_process(process).images)
}

fn may_serve(reader: &mut Reader<'_>, process: &Process) -> bool {
    if !process.has_command() {
        return true;
    }
    let container = ContainerView::new(reader, process);
    program::run(reader, &container).program >= ContainerPurpose::Unknown
}

fn evidence(reader: &Reader<'_>, process: &Process) -> Evidence {
    let facts = facts(reader, process);
    let has_disk = values(process, "_LOG_DIRS").any(|folder| process.mount_at(folder).is_some());
    Evidence {
        is_certain: facts.is_kafka() || is_named_in_settings(process),
        has_ports_or_disk: has_ports(process) || has_disk,
        is_not_a_tool: facts.family != Family::Tool,
        is_called_kafka: image_of(process).is_some_and(kafka_signs::says_kafka),
    }
}

fn is_named_in_settings(process: &Process) -> bool {
    let mut named = values(process, "_LISTENERS").chain(values(process, "_VOTERS")).flat_map(addresses);
    named.any(|(host, _)| process.endpoints().iter().any(|own| own.host.as_str().eq_ignore_ascii_case(host)))
}

/// Does it publish the port of a listener?
fn has_ports(process: &Process) -> bool {
    let mut listeners = values(process, "_LISTENERS").flat_map(addresses);
    listeners.any(|(_, port)| process.instance.ports.iter().any(|own| own.target.covers(port)))
}

fn values<'p>(process: &'p Process, end_of_name: &'p str) -> impl Iterator<Item = &'p str> {
    let named = of_server(process).filter(move |one| one.name.as_str().ends_with(end_of_name));
    named.filter_map(|one| one.value.as_ref()).map(Text::as_str)
}
