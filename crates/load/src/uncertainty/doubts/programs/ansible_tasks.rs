//! Finds Ansible tasks that may edit the settings of nodes, or the number of their pods.

use super::edits::unfollowed_keys;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use crate::uncertainty::doubts::collector::{DoubtAspect, DoubtCause, DoubtCollector, DoubtReach};

/// The modules that change a file in place, written as YAML keys. The `:` keeps a text search from matching words such as `replaced`.
const FILE_MODULE_KEYS: [&str; 4] = ["blockinfile:", "ini_file:", "lineinfile:", "replace:"];
/// The modules that change a Kubernetes object, written as YAML keys.
const KUBERNETES_MODULE_KEYS: [&str; 3] = ["k8s:", "k8s_json_patch:", "k8s_scale:"];

/// Adds the doubts for the tasks in each YAML file that may edit a property file or a Kubernetes object.
pub(super) fn find(collector: &mut DoubtCollector<'_>) {
    let reader = collector.reader;
    for file in reader.sources.ids().filter(|file| by_name::is_read_as_yaml(reader.sources.name(*file))) {
        // A text search rules out most files before they are parsed.
        let edits_file = reader.mentions(file, &FILE_MODULE_KEYS) && reader.mentions(file, &[".properties"]);
        if !edits_file && !reader.mentions(file, &KUBERNETES_MODULE_KEYS) {
            continue;
        }

        // Playbooks and task files are lists, in which tasks may be nested at any depth.
        for tasks in YamlValue::documents(&reader.yaml(file)).iter().filter(|root| !root.list().is_empty()) {
            for (_, task) in tasks.walk() {
                find_in_task(collector, task);
            }
        }
    }
}

/// If `task` uses an editing module, adds a doubt for each critical key that it names and, in Kubernetes, for the number of replicas.
fn find_in_task(collector: &mut DoubtCollector<'_>, task: &YamlValue) {
    for (module, _) in task.entries() {
        let Some(reach) = reach_of_module(module.as_str()) else { continue };

        let words = words_of_task(task);
        for key in unfollowed_keys(collector, module.file(), &words) {
            collector.add(reach.clone(), DoubtCause::Edit.may_set(key, module.span()));
        }
        if reach == DoubtReach::Pods && words.iter().any(|word| word.contains("replicas")) {
            let doubt = DoubtCause::Edit.may_change(DoubtAspect::Count, module.span());
            // Any word may be the name of the workload or of its manifest.
            for word in &words {
                collector.add(DoubtReach::Pods, doubt.clone().with_workload(Some(path::file_name(word))));
            }
        }
    }
}

/// Returns the nodes that `module` can edit, or `None` if it is not an editing module.
fn reach_of_module(module: &str) -> Option<DoubtReach> {
    // The name may include a collection, as in `ansible.builtin.lineinfile`.
    let short_name = module.rsplit('.').next()?;
    let is_among = |keys: &[&str]| keys.iter().any(|key| key.strip_suffix(':') == Some(short_name));

    if is_among(&KUBERNETES_MODULE_KEYS) {
        Some(DoubtReach::Pods)
    } else if is_among(&FILE_MODULE_KEYS) {
        Some(DoubtReach::WithFile)
    } else {
        None
    }
}

/// Returns the keys and values below the entries of a task, except for the task's `name`.
fn words_of_task(task: &YamlValue) -> Vec<&str> {
    let parts =
        task.entries().iter().filter(|(key, _)| key.as_str() != "name").flat_map(|(_, part)| part.walk());
    parts.flat_map(|(key, value)| [key, value.as_str()]).collect()
}
