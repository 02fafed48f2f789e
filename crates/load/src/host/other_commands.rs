//! Topics that commands outside shell scripts create: in jobs of Kubernetes, CI workflows, hooks of Compose, and scripts for Windows.

use crate::shared::commands::Commands;
use crate::shared::reader::Reader;
use crate::shared::references::without_references;
use crate::shared::yaml_fields::items;
use knowledge::script::{self, CreateTopic, Script};
use model::{Model, Topic};
use reading::hash::HashSet;
use reading::source::{Candidate, FileId, Role, path};
use reading::text::Text;
use reading::yaml::{NodeId, Tree};

/// The keys of commands in YAML files.
const KEYS: [&str; 7] = ["run", "script", "before_script", "command", "args", "shell", "cmd"];

const TOOL: &str = "kafka-topics";

/// Adds these topics to the model.
pub(crate) fn find(reader: &mut Reader<'_>, model: &mut Model, candidates: &[(Candidate, FileId)]) {
    let deployments = model.files_of_deployments();
    // The containers of pods are services.
    let manifests: HashSet<FileId> = model
        .deployments
        .iter()
        .filter(|p| p.is_kubernetes())
        .flat_map(|p| p.files.iter().copied())
        .collect();
    let mut found: Vec<(String, Script)> = Vec::new();
    for (candidate, file) in candidates.iter().filter(|(c, f)| c.role == Role::Yaml && !manifests.contains(f))
    {
        if !reader.mentions(*file, &[TOOL]) {
            continue;
        }
        let tree = reader.yaml(*file);
        let mut scripts = Vec::new();
        // The commands of services are known already, but not their hooks.
        let is_compose = deployments.contains(file) && !candidate.path.contains("/workflows/");
        tree.documents().iter().for_each(|root| in_yaml(&tree, *root, !is_compose, &mut scripts));
        let folder = path::parent(&candidate.path).to_owned();
        found.extend(scripts.into_iter().map(|script| (folder.clone(), script)));
    }
    let is_for_windows = |name: &str| [".ps1", ".bat", ".cmd"].iter().any(|end| name.ends_with(end));
    for name in reader.files.listed(&is_for_windows) {
        let Some(all) = reader.text(&name) else { continue };
        let lines = all.slice().split(b'\n').filter(|line| line.as_str().contains(TOOL));
        let folder = path::parent(&name).to_owned();
        found.extend(lines.map(|line| (folder.clone(), script::parse_words(line))));
    }
    for (folder, script) in found {
        // A pipeline often creates the topics of another cluster, whose address is a variable.
        let is_here = |topic: &CreateTopic| {
            topic.bootstrap.as_ref().is_none_or(|s| s.known().is_some_and(|s| !s.contains(['$', '%'])))
        };
        let topics = Commands::of(&script)
            .topics
            .into_iter()
            .filter(is_here)
            .filter_map(|topic| Topic::of(&topic, &folder, None));
        model.topics.extend(topics);
    }
}

/// Adds the commands below a node. With `all` unset, only those of `post_start`.
fn in_yaml(tree: &Tree, node: NodeId, all: bool, out: &mut Vec<Script>) {
    for item in items(tree, Some(node)) {
        in_yaml(tree, item, all, out);
    }
    for entry in tree.entries(node) {
        let key = tree.str(entry.key).unwrap_or_default();
        let is_hook = key == "post_start" || key == "postStart";
        if !all || !KEYS.contains(&key) {
            in_yaml(tree, entry.value, all || is_hook, out);
            continue;
        }
        // Ansible and GitHub fill in `{{ … }}` before a shell sees it.
        let text = |node: NodeId| Some(without_references(&tree.text(node)?, "{{", "}}"));
        let words: Vec<Text> = items(tree, Some(entry.value)).iter().filter_map(|item| text(*item)).collect();
        match text(entry.value) {
            Some(text) => out.push(script::parse_words(text.slice())),
            // A list is one command, or in CI one command per item.
            None if words.iter().any(|word| word.as_str().trim_start().contains(' '))
                && !is_shell(&words) =>
            {
                out.extend(words.iter().map(|word| script::parse_words(word.slice())));
            }
            None if !words.is_empty() => out.push(script::parse_argv(&words)),
            None => in_yaml(tree, entry.value, all, out),
        }
    }
}

/// `[bash, -c, …]`; `args` alone may be `[-c, …]`.
fn is_shell(words: &[Text]) -> bool {
    words.iter().any(|word| word.as_str().starts_with('-') && word.as_str().ends_with('c'))
}
