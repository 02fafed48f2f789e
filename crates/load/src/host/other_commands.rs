//! Topics that commands outside shell scripts create: in jobs of Kubernetes, CI workflows, hooks of Compose, and scripts for Windows.

use std::collections::BTreeMap;

use crate::platform::kubernetes::objects::Objects;
use crate::shared::commands::Commands;
use crate::shared::prelude::*;
use crate::shared::references::without_references;
use crate::shared::rendered::HostScript;
use crate::shared::value::Value;
use knowledge::script::CreateTopic;
use model::Topic;

/// The keys of commands in YAML files.
const KEYS: [&str; 7] = ["run", "script", "before_script", "command", "args", "shell", "cmd"];

const TOOL: &str = "kafka-topics";

/// Adds these topics to the model, apart from those of the tasks that were `rendered`.
pub(crate) fn find(
    reader: &mut Reader<'_>,
    model: &mut Model,
    candidates: &[(Candidate, FileId)],
    objects: &Objects,
    rendered: &[HostScript],
) {
    let deployments = model.files_of_deployments();
    let mut found: Vec<(String, Script)> = Vec::new();
    for (candidate, file) in
        candidates.iter().filter(|(c, f)| c.role == Role::Yaml && reader.mentions(*f, &[TOOL]))
    {
        let mut scripts = Vec::new();
        // The commands of services are known already, but not their hooks.
        let is_compose = deployments.contains(file) && !candidate.path.contains("/workflows/");
        // So are the containers of pods.
        let is_workload = |at: usize| objects.of(*file).get(at).is_some_and(|object| object.pod().is_some());
        for (_, root) in objects.values(reader, *file).iter().enumerate().filter(|(at, _)| !is_workload(*at))
        {
            in_yaml(root, !is_compose, &mut scripts);
        }
        let folder = path::parent(&candidate.path).to_owned();
        found.extend(scripts.into_iter().map(|script| (folder.clone(), script)));
    }
    for name in reader.files.listed(&by_name::is_for_windows) {
        let Ok(file) = reader.open(&name) else { continue };
        if !reader.mentions(file, &[TOOL]) {
            continue;
        }

        let all = reader.code(file);
        let lines = all.slice().split(b'\n').filter(|line| line.as_str().contains(TOOL));
        let folder = path::parent(&name).to_owned();
        found.extend(lines.map(|line| (folder.clone(), script::parse_words(line))));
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
        let topics = Commands::of(&script)
            .topics
            .into_iter()
            .filter(|topic| is_here(topic) && !is_rendered(topic.span))
            .filter_map(|topic| Topic::of(&topic, &folder, None));
        model.topics.extend(topics);
    }
}

/// Adds the commands below a node. With `all` unset, only those of `post_start`.
fn in_yaml(node: &Value, all: bool, out: &mut Vec<Script>) {
    for item in node.list() {
        in_yaml(item, all, out);
    }
    for (key, value) in node.entries() {
        let key = key.as_str();
        let is_hook = key == "post_start" || key == "postStart";
        if !all || !KEYS.contains(&key) {
            in_yaml(value, all || is_hook, out);
            continue;
        }
        // Ansible and GitHub fill in `{{ … }}` before a shell sees it.
        let text = |node: &Value| Some(without_references(node.scalar()?, "{{", "}}"));
        let words: Vec<Text> = value.list().iter().filter_map(text).collect();
        match text(value) {
            Some(text) => out.push(script::parse_words(text.slice())),
            // A list is one command, or in CI one command per item.
            None if words.iter().any(|word| word.as_str().trim_start().contains(' '))
                && !is_shell(&words) =>
            {
                out.extend(words.iter().map(|word| script::parse_words(word.slice())));
            }
            None if !words.is_empty() => out.push(script::parse_argv(&words)),
            None => in_yaml(value, all, out),
        }
    }
}

/// `[bash, -c, …]`; `args` alone may be `[-c, …]`.
fn is_shell(words: &[Text]) -> bool {
    words.iter().any(|word| word.as_str().starts_with('-') && word.as_str().ends_with('c'))
}
