//! Finds the cluster ids that hosts get when a playbook runs for the first time.
//!
//! The playbook is evaluated once more, as a [`Rehearsal`]. There, an unknown value such as the output of `kafka-storage random-uuid`
//! gets a [`StandIn`], which shows whether two hosts get the same id.

use std::sync::Arc;

use super::rehearsal::Rehearsal;
use super::rendered::add_rendered_file;
use super::run::{PlaybookRun, TaskContext};
use super::setup::HostSetup;
use crate::platform::machines::TemplatedMachines;
use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::cluster_id::{IdSource, IdValue, NodeClusterId};
use kraftlint_model::{Host, InitialClusterId};
use kraftlint_reading::jinja::{StandIn, TracedText};
use kraftlint_reading::text::{HOLE, Holes as _};

/// The suffix of the environment variable for the cluster id in every Kafka image.
const ID_VARIABLE_SUFFIX: &str = "CLUSTER_ID";

/// Returns `true` if a node or a container in `machines` has an unknown cluster id.
pub(super) fn has_unknown_cluster_id(machines: &TemplatedMachines) -> bool {
    let mut ids = machines.nodes.iter().flat_map(|(node, _)| &node.cluster_ids);
    let processes = machines.deployments.iter().flat_map(|deployment| &deployment.processes);
    ids.any(|id| matches!(id.value, IdValue::Unknown))
        || processes.flat_map(|process| &process.environment).any(is_unknown_id_variable)
}

fn is_unknown_id_variable(variable: &Variable) -> bool {
    variable.name.as_str().ends_with(ID_VARIABLE_SUFFIX)
        && variable.value.as_ref().and_then(Text::known_str).is_none()
}

/// Rehearses `playbook`, and stores the cluster ids of each host in the [`Host`] of its nodes and containers.
pub(super) fn add_first_ids(
    mut run: PlaybookRun<'_, '_, '_>,
    playbook: &str,
    machines_by_host: &mut [TemplatedMachines],
) {
    run.state.rehearsal = Some(Rehearsal::new(playbook));
    run.run_playbook(playbook, &TaskContext::default());
    let mut commands_by_host = run.state.rehearsal.take().unwrap_or_default().commands;

    for (host_index, (machines, setup)) in machines_by_host.iter_mut().zip(&run.setups).enumerate() {
        if !run.spend(setup.steps_to_read()) {
            return;
        }
        let commands = commands_by_host.remove(&host_index).unwrap_or_default();
        let ids = ids_on_host(run.repository.reader, setup, commands);

        let node_hosts = machines.nodes.iter_mut().map(|(node, _)| &mut node.host);
        let container_hosts = machines.deployments.iter_mut().map(|deployment| &mut deployment.host);
        for host in node_hosts.chain(container_hosts).flatten() {
            *host = Arc::new(Host { initial_cluster_ids: ids.clone(), ..Host::clone(host) });
        }
    }
}

/// Returns the cluster ids in the `commands` that ran on a host, and in the files and tasks of its `setup`.
fn ids_on_host(
    reader: &mut Reader<'_>,
    setup: &HostSetup,
    commands: Vec<TracedText>,
) -> Vec<InitialClusterId> {
    let mut ids = Vec::new();
    for (path, text) in texts_that_may_have_id(setup, commands) {
        // The hole of each stand-in is removed, so that the shell parser treats the stand-in like any other word.
        let holes = StandIn::find_all(text.as_str()).map(|(_, start)| start..start + HOLE.len_utf8());
        let text = add_rendered_file(reader, &text.replace(&Vec::from_iter(holes), ""));

        ids.extend(text.slice().split(b'\n').filter_map(id_in_assignment));
        if by_name::has_sh_extension(path) || path.ends_with(".service") {
            ids.extend(ids_in_format_commands(&script::parse_file(text.file(), path, text.as_str())));
        }
    }

    // A finding must point at the user's file, because the rendered text shows the name of the stand-in.
    for first_id in ids.iter_mut().filter(|first_id| first_id.stand_in.is_some()) {
        first_id.id.span = reader.sources.origin(first_id.id.span);
    }
    ids
}

/// Returns the commands, files and task options that mention `CLUSTER_ID` or `kafka-storage`, each with a path.
///
/// The path only decides whether the text is parsed as a script, so commands and tasks get made-up ones.
fn texts_that_may_have_id(setup: &HostSetup, commands: Vec<TracedText>) -> Vec<(&str, TracedText)> {
    let mut texts = Vec::from_iter(commands.into_iter().map(|command| ("command.sh", command)));
    for file in &setup.files {
        texts.extend(file.contents.as_ref().map(|rendered| (file.path.as_str(), rendered.text.clone())));
    }
    for (module, options) in &setup.container_and_edit_tasks {
        texts.extend(module.place().map(|place| ("task", options.to_json(place))));
    }

    texts.retain(|(_, text)| {
        text.as_str().contains(ID_VARIABLE_SUFFIX) || text.as_str().contains("kafka-storage")
    });
    texts
}

/// Returns the id in a line with `CLUSTER_ID=…` or `CLUSTER_ID: …`.
fn id_in_assignment(line: Slice<'_>) -> Option<InitialClusterId> {
    let (before, after) = line.as_str().split_once(ID_VARIABLE_SUFFIX)?;
    let value = after.trim_start_matches('"').strip_prefix([':', '='])?.trim_start_matches([' ', '"', '\'']);
    // Skip comments, expansions such as `${CLUSTER_ID:-x}`, and values that only pass on a variable, as in `CLUSTER_ID=$ID`.
    if before.contains(['#', '$']) || value.starts_with('$') {
        return None;
    }

    let start = line.as_str().len() - value.len();
    let length = value.find([' ', '"', '\'', ',', ';']).unwrap_or(value.len());
    Some(first_id(line.range(start..start + length).to_text(), IdSource::Variable, None))
}

/// Returns the id of each `kafka-storage format` command in `script`.
fn ids_in_format_commands(script: &Script) -> Vec<InitialClusterId> {
    let mut ids = Vec::new();
    for format in script.format_calls() {
        let value = match format.cluster_id {
            Some(script::FormatClusterId::Known(text)) => text,
            _ => Text::hole(format.span),
        };
        ids.push(first_id(value, IdSource::Format, format.config));
    }
    ids
}

/// Returns the id that is written as `text`. `config` is the property file that a format command names.
fn first_id(text: Text, source: IdSource, config: Option<Text>) -> InitialClusterId {
    let span = text.span();
    let stand_in = StandIn::for_whole_text(text.as_str());
    let is_known = stand_in.is_none() && !text.as_str().is_empty() && !text.as_str().has_hole();
    let value = if is_known { IdValue::Known(text) } else { IdValue::Unknown };
    InitialClusterId { id: NodeClusterId { value, source, span }, stand_in, config }
}
