//! Finds the cluster ids that hosts get in a rehearsal.

use std::sync::Arc;

use super::rehearsal::Rehearsal;
use super::rendered::as_file;
use super::run::{PlaybookRun, TaskContext};
use super::setup::HostSetup;
use crate::platform::machines::TemplatedMachines;
use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::cluster_id::{IdSource, IdValue, NodeClusterId};
use kraftlint_model::{FirstId, Host};
use kraftlint_reading::jinja::{StandIn, TracedText};
use kraftlint_reading::text::{HOLE, Holes as _};

/// The variables of all images end like this.
const VARIABLE: &str = "CLUSTER_ID";

/// Does a node or a container of this host have an unknown cluster id?
pub(super) fn are_needed(machines: &TemplatedMachines) -> bool {
    let mut ids = machines.nodes.iter().flat_map(|(node, _)| &node.cluster_ids);
    let processes = machines.deployments.iter().flat_map(|deployment| &deployment.processes);
    let is_unknown_id = |variable: &Variable| {
        variable.name.as_str().ends_with(VARIABLE) && variable.value.as_ref().and_then(Text::known).is_none()
    };
    ids.any(|id| matches!(id.value, IdValue::Unknown))
        || processes.flat_map(|process| &process.environment).any(is_unknown_id)
}

/// Rehearses a playbook, and tells the hosts of `each` their ids.
pub(super) fn add(mut run: PlaybookRun<'_, '_, '_>, playbook: &str, each: &mut [TemplatedMachines]) {
    run.world.rehearsal = Some(Rehearsal::of(playbook));
    run.playbook(playbook, &TaskContext::default());
    let mut commands = run.world.rehearsal.take().unwrap_or_default().commands;

    for (number, (machines, setup)) in each.iter_mut().zip(&run.setups).enumerate() {
        if !run.spend(setup.steps()) {
            return;
        }
        let ids = of_host(run.repository.reader, setup, commands.remove(&number).unwrap_or_default());

        let of_nodes = machines.nodes.iter_mut().map(|(node, _)| &mut node.host);
        let of_containers = machines.deployments.iter_mut().map(|deployment| &mut deployment.host);
        for host in of_nodes.chain(of_containers).flatten() {
            *host = Arc::new(Host { first_ids: ids.clone(), ..Host::clone(host) });
        }
    }
}

fn of_host(reader: &mut Reader<'_>, setup: &HostSetup, commands: Vec<TracedText>) -> Vec<FirstId> {
    let mut texts = Vec::from_iter(commands.into_iter().map(|command| ("command.sh", command)));
    for file in &setup.files {
        texts.extend(file.contents.as_ref().map(|filled| (file.path.as_str(), filled.text.clone())));
    }
    for (name, options) in &setup.tasks {
        texts.extend(name.place().map(|place| ("task", options.json(place))));
    }
    texts.retain(|(_, text)| text.as_str().contains(VARIABLE) || text.as_str().contains("kafka-storage"));

    let mut ids = Vec::new();
    for (path, text) in texts {
        // Without its hole, the shell passes a stand-in on like any other word.
        let holes = StandIn::all_in(text.as_str()).map(|(_, at)| at..at + HOLE.len_utf8());
        let text = as_file(reader, &text.replace(&Vec::from_iter(holes), ""));

        ids.extend(text.slice().split(b'\n').filter_map(in_variable));
        if by_name::is_sh(path) || path.ends_with(".service") {
            ids.extend(in_formats(&script::parse_file(text.file(), path, text.as_str())));
        }
    }

    // A finding in the rendered text would show the name of the stand-in.
    for first in ids.iter_mut().filter(|first| first.stand_in.is_some()) {
        first.id.span = reader.sources.origin(first.id.span);
    }
    ids
}

/// In `CLUSTER_ID=…` or `CLUSTER_ID: …`, unless that only passes on another variable.
fn in_variable(line: Slice<'_>) -> Option<FirstId> {
    let (before, after) = line.as_str().split_once(VARIABLE)?;
    let value = after.trim_start_matches('"').strip_prefix([':', '='])?.trim_start_matches([' ', '"', '\'']);
    if before.contains(['#', '$']) || value.starts_with('$') {
        return None;
    }

    let start = line.as_str().len() - value.len();
    let length = value.find([' ', '"', '\'', ',', ';']).unwrap_or(value.len());
    Some(first_id(line.range(start..start + length).to_text(), IdSource::Variable, None))
}

fn in_formats(script: &Script) -> Vec<FirstId> {
    let mut ids = Vec::new();
    for format in script.formats() {
        let value = match format.cluster_id {
            Some(script::FormatClusterId::Known(text)) => text,
            _ => Text::hole(format.span),
        };
        ids.push(first_id(value, IdSource::Format, format.config));
    }
    ids
}

fn first_id(text: Text, source: IdSource, config: Option<Text>) -> FirstId {
    let (span, stand_in) = (text.span(), StandIn::of(text.as_str()));
    let is_known = stand_in.is_none() && !text.as_str().is_empty() && !text.as_str().has_hole();
    let value = if is_known { IdValue::Known(text) } else { IdValue::Unknown };
    FirstId { id: NodeClusterId { value, source, span }, stand_in, config }
}
