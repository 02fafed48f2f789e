//! Finds the topics that are created outside shell scripts: in YAML files such as CI workflows, in Compose hooks and in Windows scripts.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::shared::files::rendered::HostScript;
use crate::shared::prelude::*;
use crate::shared::shell::command_kinds::ClusterCommands;
use kraftlint_knowledge::script::CreateTopic;
use kraftlint_model::scripts::commands::CommandOrigin;
use kraftlint_model::{Platform, Topic};

const TOPICS_TOOL: &str = "kafka-topics";

/// Commands that call `kafka-topics`, with the folder of their file.
struct TopicScript {
    folder: String,
    script: Arc<Script>,
}

/// Adds the topics that YAML files and Windows scripts create. Skips the Ansible tasks in `rendered`, whose topics are added elsewhere,
/// and the commands whose bootstrap address is a variable.
pub(super) fn add_topics(
    reader: &mut Reader<'_>,
    model: &mut Model,
    candidates: &[(Candidate, FileId)],
    rendered: &[HostScript],
) {
    let mut scripts = find_in_yaml(reader, model, candidates);
    scripts.extend(find_in_windows_scripts(reader));

    let rendered_tasks = TaskSpans::new(rendered);
    for TopicScript { folder, script } in scripts {
        for topic in ClusterCommands::from_script(&script).topics {
            // A pipeline often creates the topics of another cluster, whose address is a variable.
            if !has_variable_address(&topic) && !rendered_tasks.overlaps(topic.span) {
                model.topics.extend(Topic::from_command(&topic, &folder, None));
            }
        }
    }
}

fn find_in_yaml(reader: &Reader<'_>, model: &Model, candidates: &[(Candidate, FileId)]) -> Vec<TopicScript> {
    let projects =
        model.deployments.iter().filter(|deployment| matches!(deployment.platform, Platform::Compose));
    let compose_files: HashSet<&FileId> = projects.flat_map(|project| &project.files).collect();

    let mut scripts = Vec::new();
    for (candidate, file) in candidates.iter().filter(|(candidate, _)| candidate.role == Role::Yaml) {
        // The commands of services and pods were already read with their containers.
        let is_unread = |origin: CommandOrigin| match origin {
            CommandOrigin::Hook => true,
            CommandOrigin::Container => false,
            _ => !compose_files.contains(file),
        };
        for (_, script) in reader.steps_mentioning(*file, &[TOPICS_TOOL], &is_unread) {
            scripts.push(TopicScript { folder: path::parent(&candidate.path).to_owned(), script });
        }
    }
    scripts
}

/// Returns each line of a Windows script that mentions `kafka-topics`, parsed as a shell command.
fn find_in_windows_scripts(reader: &mut Reader<'_>) -> Vec<TopicScript> {
    let mut scripts = Vec::new();
    for name in reader.files.listed(&by_name::is_windows_script) {
        let Ok(file) = reader.open(&name) else { continue };
        if !reader.mentions(file, &[TOPICS_TOOL]) {
            continue;
        }

        let code = reader.code(file);
        for line in code.slice().split(b'\n').filter(|line| line.as_str().contains(TOPICS_TOOL)) {
            let folder = path::parent(&name).to_owned();
            scripts.push(TopicScript { folder, script: Arc::new(script::parse_words(line)) });
        }
    }
    scripts
}

/// Returns `true` if the bootstrap server of `topic` is unknown, or has a variable such as `$env:KAFKA` or `%KAFKA%`.
fn has_variable_address(topic: &CreateTopic) -> bool {
    let Some(bootstrap) = &topic.bootstrap else { return false };
    bootstrap.known_str().is_none_or(|address| address.contains(['$', '%']))
}

/// The spans of the commands of Ansible tasks, by file and start offset.
struct TaskSpans(BTreeMap<(FileId, u32), Span>);

impl TaskSpans {
    fn new(rendered: &[HostScript]) -> TaskSpans {
        let tasks = rendered.iter().filter_map(|script| script.task);
        TaskSpans(tasks.map(|task| ((task.file, task.start), task)).collect())
    }

    fn overlaps(&self, span: Span) -> bool {
        let preceding = self.0.range(..(span.file, span.end)).next_back();
        preceding.is_some_and(|(_, task)| task.file == span.file && span.start < task.end)
    }
}
