//! Topics that commands outside shell scripts create: in jobs of Kubernetes, CI workflows, hooks of Compose, and scripts for Windows.

use std::collections::BTreeMap;

use crate::shared::files::rendered::HostScript;
use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::ClusterCommands;
use kraftlint_knowledge::script::CreateTopic;
use kraftlint_model::scripts::commands::CommandOrigin;
use kraftlint_model::{Platform, Topic};

const TOOL: &str = "kafka-topics";

/// Adds these topics to the model, apart from those of the tasks that were `rendered`.
pub(crate) fn find(
    reader: &mut Reader<'_>,
    model: &mut Model,
    candidates: &[(Candidate, FileId)],
    rendered: &[HostScript],
) {
    let projects = model.deployments.iter().filter(|one| matches!(one.platform, Platform::Compose));
    let of_compose: HashSet<&FileId> = projects.flat_map(|project| &project.files).collect();

    let mut found = Vec::new();
    for (candidate, file) in candidates.iter().filter(|(candidate, _)| candidate.role == Role::Yaml) {
        // The commands of services and pods are known already.
        let is_new = |origin| {
            origin == CommandOrigin::Hook || origin != CommandOrigin::Container && !of_compose.contains(file)
        };
        for (_, script) in reader.steps_with(*file, &[TOOL], &is_new) {
            found.push((path::parent(&candidate.path).to_owned(), script));
        }
    }
    for name in reader.files.listed(&by_name::is_for_windows) {
        let Ok(file) = reader.open(&name) else { continue };
        if !reader.mentions(file, &[TOOL]) {
            continue;
        }

        let all = reader.code(file);
        let lines = all.slice().split(b'\n').filter(|line| line.as_str().contains(TOOL));
        let folder = path::parent(&name).to_owned();
        found.extend(lines.map(|line| (folder.clone(), script::parse_words(line).into())));
    }

    let tasks = rendered.iter().filter_map(|script| script.task);
    let tasks = BTreeMap::from_iter(tasks.map(|task| ((task.file, task.start), task)));
    let is_rendered = |place: Span| {
        let before = tasks.range(..(place.file, place.end)).next_back();
        before.is_some_and(|(_, task)| task.file == place.file && place.start < task.end)
    };
    for (folder, script) in found {
        // A pipeline often creates the topics of another cluster, whose address is a variable.
        let is_here = |topic: &CreateTopic| {
            topic.bootstrap.as_ref().is_none_or(|s| s.known().is_some_and(|s| !s.contains(['$', '%'])))
        };
        let topics = ClusterCommands::of(&script)
            .topics
            .into_iter()
            .filter(|topic| is_here(topic) && !is_rendered(topic.span))
            .filter_map(|topic| Topic::of(&topic, &folder, None));
        model.topics.extend(topics);
    }
}
