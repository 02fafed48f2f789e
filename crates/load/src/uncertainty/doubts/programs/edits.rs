//! Commands and tasks that write the settings of nodes.

use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use crate::uncertainty::doubts::collector::{DoubtAspect, DoubtCause, DoubtCollector, DoubtReach};
use crate::uncertainty::doubts::keys;
use kraftlint_model::uncertainty::doubts::KEYS;

/// They only look at what they are given.
const READERS: [&str; 10] = ["", "[", "[[", "curl", "egrep", "grep", "kafkacat", "kcat", "rg", "test"];

/// The modules of Ansible that change a file in place, and those that change an object.
const FOR_FILES: [&str; 4] = ["blockinfile:", "ini_file:", "lineinfile:", "replace:"];
const FOR_OBJECTS: [&str; 3] = ["k8s:", "k8s_json_patch:", "k8s_scale:"];

pub(super) fn in_script(notes: &mut DoubtCollector<'_>, script: &Script) {
    let has_properties = script.mentions(".properties");
    for command in script.commands.iter().filter(|command| !only_reads(command)) {
        match command.program() {
            "docker" | "docker-compose" | "helm" | "kubectl" | "kustomize" | "oc" | "podman" => {}
            "sed" | "yq" | "perl" if command.texts().any(by_name::is_read_as_yaml) => {
                yaml_editor(notes, command)
            }
            _ if has_properties && command.hosts.is_empty() => {
                set_keys(notes, &DoubtReach::WithFile, command, None)
            }
            _ if has_properties => set_keys(notes, &DoubtReach::All, command, None),
            _ => {}
        }
    }
    if has_properties {
        of_properties(notes, script);
    }
    of_yaml(notes, script);
}

/// Whichever tool fills in the template of a script, its commands stay the same.
pub(super) fn in_templates(notes: &mut DoubtCollector<'_>) {
    let reader = notes.reader;
    for file in distinct(notes.of_other_tools.iter().copied()) {
        let source = reader.sources.file(file);
        let is_shell =
            by_name::has_shebang(source.bytes()) || path::file_name(source.name()).contains(".sh.");
        if is_shell && by_name::is_template(source.name()) && !notes.is_for_other_tool(file) {
            in_script(notes, &reader.script(file));
        }
    }
}

fn only_reads(command: &Command) -> bool {
    let program = command.program();
    let is_tool = program.starts_with("kafka-") && !script::starts_server(command);
    command.delegates
        || command.is_substituted()
        || command.is_export
        || is_tool
        || READERS.contains(&program)
}

/// It only concerns the nodes of the files that it names.
fn yaml_editor(notes: &mut DoubtCollector<'_>, command: &Command) {
    for file in command.texts().filter(|word| by_name::is_read_as_yaml(word)).map(path::file_name) {
        set_keys(notes, &DoubtReach::All, command, Some(file));
        if command.mentions("replicas") {
            notes.add(
                DoubtReach::All,
                DoubtCause::Edit.may_change(DoubtAspect::Count, command.span).workload(Some(file)),
            );
        }
    }
}

/// The command sets the keys that it names.
pub(super) fn set_keys(
    notes: &mut DoubtCollector<'_>,
    whom: &DoubtReach,
    command: &Command,
    workload: Option<&str>,
) {
    for key in new_keys(notes, command.span.file, &Vec::from_iter(command.operands().map(Text::as_str))) {
        notes.add(whom.clone(), DoubtCause::Edit.may_set(key, command.span).workload(workload));
    }
}

/// The keys in these words, unless a reader has followed them.
fn new_keys(notes: &DoubtCollector<'_>, file: FileId, words: &[&str]) -> Vec<&'static str> {
    // A pattern escapes the dots of a key.
    let named = keys::named_in(&words.join(" ").replace("\\n", " ").replace('\\', ""));
    named.into_iter().map(|(key, _)| key).filter(|key| !notes.is_followed(file, key)).collect()
}

pub(super) fn in_tasks(notes: &mut DoubtCollector<'_>) {
    let reader = notes.reader;
    for file in reader.sources.ids().filter(|file| by_name::is_read_as_yaml(reader.sources.name(*file))) {
        let edits_file = reader.mentions(file, &FOR_FILES) && reader.mentions(file, &[".properties"]);
        if edits_file || reader.mentions(file, &FOR_OBJECTS) {
            for tasks in
                YamlValue::documents(&reader.yaml(file)).iter().filter(|root| !root.list().is_empty())
            {
                tasks.walk().for_each(|(_, task)| in_task(notes, task));
            }
        }
    }
}

fn in_task(notes: &mut DoubtCollector<'_>, task: &YamlValue) {
    for (module, _) in task.entries() {
        let is_it = |known: &&str| known.strip_suffix(':') == module.as_str().rsplit('.').next();
        let is_for_pods = FOR_OBJECTS.iter().any(is_it);
        if !is_for_pods && !FOR_FILES.iter().any(is_it) {
            continue;
        }

        let parts =
            task.entries().iter().filter(|(key, _)| key.as_str() != "name").flat_map(|(_, part)| part.walk());
        let words = Vec::from_iter(parts.flat_map(|(key, value)| [key, value.as_str()]));
        for key in new_keys(notes, module.file(), &words) {
            notes.add(
                if is_for_pods { DoubtReach::Pods } else { DoubtReach::WithFile },
                DoubtCause::Edit.may_set(key, module.span()),
            );
        }
        if is_for_pods && words.iter().any(|word| word.contains("replicas")) {
            let doubt = DoubtCause::Edit.may_change(DoubtAspect::Count, module.span());
            words.iter().for_each(|name| {
                notes.add(DoubtReach::Pods, doubt.clone().workload(Some(path::file_name(name))))
            });
        }
    }
}

/// `sed s/9093/9094/ server.properties`, and `cat more >> server.properties`.
fn of_properties(notes: &mut DoubtCollector<'_>, script: &Script) {
    for edit in script.edits().iter().filter(|edit| is_for_server(edit.file.as_str())) {
        let place = edit.words.first().unwrap_or(&edit.file).span();
        let adds_file = edit.appends && edit.program() == "cat" && edit.words.len() > 1;
        if !adds_file && !edit.is_sed() || edit.words.iter().any(|word| word.as_str().contains('=')) {
            continue;
        }
        for node in
            notes.near(&DoubtReach::WithFile, place).into_iter().filter(|n| n.anchor.file != place.file)
        {
            for key in KEYS {
                let Some(setting) = node.settings.get(key) else { continue };
                let replaces = edit.is_sed() && edit.speaks_of(key, setting.value.as_str());
                if (adds_file || replaces) && !notes.is_followed(place.file, key) {
                    notes.give(node, DoubtCause::Edit.may_set(key, place));
                }
            }
        }
    }
}

fn is_for_server(file: &str) -> bool {
    starts_with_any(path::file_name(file), &["server", "broker", "controller", "kafka", "kraft"])
}

/// `sed s/9093/9094/ kafka.yaml | kubectl apply -f -`
fn of_yaml(notes: &mut DoubtCollector<'_>, script: &Script) {
    for (file, pattern) in script.replacements().into_iter().filter(|(_, pattern)| pattern.len() > 2) {
        let place = file.span();
        for node in notes.near(&DoubtReach::All, place) {
            if node.process.is_none() || !notes.is_called(node, path::file_name(file.as_str())) {
                continue;
            }
            let has_pattern =
                |key: &&str| node.settings.get(key).is_some_and(|own| own.value.as_str().contains(&pattern));
            for key in KEYS.into_iter().filter(has_pattern) {
                notes.give(node, DoubtCause::Edit.may_set(key, place));
            }
        }
    }
}
