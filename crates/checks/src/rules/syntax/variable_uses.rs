//! What a variable without a value hides, so that the summary only names those that matter.

use crate::base::prelude::*;
use crate::base::wording::gap_kinds::holes;
use kraftlint_reading::compose::ComposeProblem;

/// A variable of an application with one of these in its name is for its Kafka client.
const OF_CLIENT: [&str; 5] = ["KAFKA", "BOOTSTRAP", "BROKER", "PRODUCER", "CONSUMER"];

/// Gives each of `findings` that asks for a variable of this project the usage that fits its uses.
pub(super) fn narrow(cx: &WholeRun<'_>, at: DeploymentRef, deployment: &Deployment, findings: &mut Sink) {
    if findings.is_empty() {
        return;
    }
    let (in_settings, in_tags) = (lines_of_settings(cx, at, deployment), lines_of_tags(cx, at));
    let nodes = cx.model.nodes_of(at).filter_map(|node| cx.process_of(node));
    let nodes = HashSet::from_iter(nodes.map(|process| process.name.as_str()));

    let mut uses = HashMap::default();
    for problem in &deployment.problems {
        let ComposeProblem::Unset { span, name, service, .. } = problem else { continue };
        let line = cx.sources.line(*span);
        if let Some(usage) = in_tags.get(&line).filter(|_| !in_settings.contains(&line)) {
            uses.entry(name.as_str()).or_insert(*usage);
        } else if in_settings.contains(&line) || service.as_deref().is_none_or(|name| nodes.contains(name)) {
            uses.insert(name.as_str(), UnsetVariableUse::Setting);
        }
    }
    for finding in
        findings.iter_mut().filter(|finding| finding.variable_use == Some(UnsetVariableUse::Setting))
    {
        let usage = finding.keys.first().and_then(|name| uses.get(name.as_str()));
        finding.variable_use = Some(usage.copied().unwrap_or(UnsetVariableUse::Other));
    }
}

/// The lines that leave a hole in the settings of a node or client, or in a command, which may run a tool.
fn lines_of_settings(
    cx: &WholeRun<'_>,
    at: DeploymentRef,
    deployment: &Deployment,
) -> HashSet<(FileId, usize)> {
    let mut values = Vec::new();
    values.extend(
        cx.model
            .nodes_of(at)
            .filter_map(|node| cx.process_of(node))
            .flat_map(|process| process.variable_values()),
    );
    for process in &deployment.processes {
        let program =
            cx.model.process_named(at, process.name.as_str()).and_then(|own| cx.model.neighbour_of(own));
        values.extend(
            program.into_iter().flat_map(|program| program.settings.iter()).map(|setting| &setting.value),
        );
        values.extend(
            [&process.command, &process.entrypoint].into_iter().flatten().flat_map(|command| &command.words),
        );
        for variable in &process.environment {
            let name = variable.name.as_str().to_ascii_uppercase();
            values.extend(variable.value.as_ref().filter(|_| contains_any(&name, &OF_CLIENT)));
        }
    }
    values.into_iter().flat_map(holes).map(|hole| cx.sources.line(hole)).collect()
}

/// The lines that leave a hole in the tag of a known image. It hides nothing if the user names the release.
fn lines_of_tags(cx: &WholeRun<'_>, at: DeploymentRef) -> HashMap<(FileId, usize), UnsetVariableUse> {
    let mut lines = HashMap::default();
    for node in cx.model.nodes_of(at).filter(|node| node.is_complete()) {
        let Some(image) = cx.process_of(node).and_then(|process| process.image.as_ref()) else { continue };
        if image.as_str().rsplit_once(':').is_none_or(|(name, _)| name.contains(HOLE)) {
            continue;
        }
        let usage = if cx.settings_of(node).kafka_version.is_some() {
            UnsetVariableUse::Other
        } else {
            UnsetVariableUse::ImageTag
        };
        lines.extend(holes(image).map(|hole| (cx.sources.line(hole), usage)));
    }
    lines
}
