//! Finds commands in shell scripts, and in templates of them, that may edit the settings or the replica count of nodes.

use crate::shared::prelude::*;
use crate::uncertainty::doubts::collector::{DoubtAspect, DoubtCause, DoubtCollector, DoubtReach};
use crate::uncertainty::doubts::keys;
use kraftlint_model::uncertainty::doubts::CLUSTER_CRITICAL_KEYS;

/// Programs that are assumed not to edit settings, even if their arguments name a key. A plain assignment has the empty name.
const READ_ONLY_PROGRAMS: [&str; 10] =
    ["", "[", "[[", "curl", "egrep", "grep", "kafkacat", "kcat", "rg", "test"];

/// The length of the shortest pattern that is looked for in values. A shorter one would match too many of them.
const MIN_PATTERN_LENGTH: usize = 3;

/// Finds the commands of `script` that may edit a property file or a YAML file.
pub(super) fn find_in_script(collector: &mut DoubtCollector<'_>, script: &Script) {
    let mentions_property_file = script.mentions(".properties");
    for command in script.commands.iter().filter(|command| !cannot_edit_settings(command)) {
        match command.program() {
            // These programs have their own functions in `docker.rs` and `kubernetes.rs`.
            "docker" | "docker-compose" | "helm" | "kubectl" | "kustomize" | "oc" | "podman" => {}
            "sed" | "yq" | "perl" if command.texts().any(by_name::is_read_as_yaml) => {
                add_yaml_edit_doubts(collector, command)
            }
            _ if mentions_property_file && command.hosts.is_empty() => {
                add_key_doubts(collector, &DoubtReach::WithFile, command, None)
            }
            // A command behind `ssh` or `docker exec` can also edit a file that is not mounted.
            _ if mentions_property_file => add_key_doubts(collector, &DoubtReach::All, command, None),
            _ => {}
        }
    }
    if mentions_property_file {
        find_property_edits(collector, script);
    }
    find_yaml_replacements(collector, script);
}

/// Finds edits in templates of shell scripts. The commands stay the same, whichever tool renders the template.
pub(super) fn find_in_templates(collector: &mut DoubtCollector<'_>) {
    let reader = collector.reader;
    for file in distinct(collector.other_tool_files.iter().copied()) {
        let source = reader.sources.file(file);
        let is_shell =
            by_name::has_shell_shebang(source.bytes()) || path::file_name(source.name()).contains(".sh.");
        // Terraform's templates are searched as text by `other_tools`.
        if is_shell && by_name::is_template(source.name()) && !collector.is_for_other_tool(file) {
            find_in_script(collector, &reader.script(file));
        }
    }
}

/// Returns `true` for a read-only program, one of Kafka's tools, an `export`, a substituted command, or a wrapper such as `ssh`.
fn cannot_edit_settings(command: &Command) -> bool {
    let program = command.program();
    let is_admin_tool = program.starts_with("kafka-") && !script::starts_server(command);
    command.only_starts_commands
        || command.is_substituted()
        || command.is_export
        || is_admin_tool
        || READ_ONLY_PROGRAMS.contains(&program)
}

/// Adds the doubts for `sed`, `yq` or `perl` on YAML. They only apply to the nodes in the files that the command names.
fn add_yaml_edit_doubts(collector: &mut DoubtCollector<'_>, command: &Command) {
    for file in command.texts().filter(|word| by_name::is_read_as_yaml(word)).map(path::file_name) {
        add_key_doubts(collector, &DoubtReach::All, command, Some(file));
        if command.mentions("replicas") {
            collector.add(
                DoubtReach::All,
                DoubtCause::Edit.may_change(DoubtAspect::Count, command.span).with_workload(Some(file)),
            );
        }
    }
}

/// Records that the command may set each key that it names.
pub(super) fn add_key_doubts(
    collector: &mut DoubtCollector<'_>,
    reach: &DoubtReach,
    command: &Command,
    workload: Option<&str>,
) {
    let operands = Vec::from_iter(command.operands().map(Text::as_str));
    for key in unfollowed_keys(collector, command.span.file, &operands) {
        collector.add(reach.clone(), DoubtCause::Edit.may_set(key, command.span).with_workload(workload));
    }
}

/// Returns the keys in `words`, except those that the model already has from `file`.
pub(super) fn unfollowed_keys(
    collector: &DoubtCollector<'_>,
    file: FileId,
    words: &[&str],
) -> Vec<&'static str> {
    // An escaped line break separates words, and a regular expression escapes the dots of a key, as in `node\.id`.
    let named = keys::named_in(&words.join(" ").replace("\\n", " ").replace('\\', ""));
    named.into_iter().map(|(key, _)| key).filter(|key| !collector.is_key_followed(file, key)).collect()
}

/// Finds edits of property files that have no `key=value`, such as `sed -i s/9093/9094/ server.properties` and
/// `cat more >> server.properties`.
///
/// An appended file may change any critical key of a nearby node, and `sed` those that its expression may match. Nodes that the
/// script itself defines, and keys that the model already has from it, are skipped.
fn find_property_edits(collector: &mut DoubtCollector<'_>, script: &Script) {
    for edit in script.edits().iter().filter(|edit| is_named_like_server_config(edit.file.as_str())) {
        let place = edit.words.first().unwrap_or(&edit.file).span();
        // Without an operand, `cat` appends its input, such as a here-document, and not a file.
        let appends_file = edit.appends && edit.program() == "cat" && edit.words.len() > 1;
        if !appends_file && !edit.is_sed() {
            continue;
        }
        // An edit with `key=value` is found by the key that it names.
        if edit.words.iter().any(|word| word.as_str().contains('=')) {
            continue;
        }
        for node in collector.nodes_near(&DoubtReach::WithFile, place) {
            let is_defined_by_this_script = node.anchor.file == place.file;
            if is_defined_by_this_script {
                continue;
            }
            for key in CLUSTER_CRITICAL_KEYS {
                let Some(setting) = node.settings.get(key) else { continue };
                let replaces = edit.is_sed() && edit.may_change(key, setting.value.as_str());
                if (appends_file || replaces) && !collector.is_key_followed(place.file, key) {
                    collector.add_to_node(node, DoubtCause::Edit.may_set(key, place));
                }
            }
        }
    }
}

fn is_named_like_server_config(file: &str) -> bool {
    starts_with_any(path::file_name(file), &["server", "broker", "controller", "kafka", "kraft"])
}

/// Finds replacements that match the value of a key in a manifest or a compose file, such as
/// `sed s/9093/9094/ kafka.yaml | kubectl apply -f -`.
fn find_yaml_replacements(collector: &mut DoubtCollector<'_>, script: &Script) {
    for (file, pattern) in
        script.replacements().into_iter().filter(|(_, pattern)| pattern.len() >= MIN_PATTERN_LENGTH)
    {
        let place = file.span();
        for node in collector.nodes_near(&DoubtReach::All, place) {
            // A manifest or a compose file defines containers, and the command only changes those in the file that it names.
            let is_in_edited_file =
                node.process.is_some() && collector.has_name(node, path::file_name(file.as_str()));
            if !is_in_edited_file {
                continue;
            }
            let has_pattern = |key: &&str| {
                node.settings.get(key).is_some_and(|setting| setting.value.as_str().contains(&pattern))
            };
            for key in CLUSTER_CRITICAL_KEYS.into_iter().filter(has_pattern) {
                collector.add_to_node(node, DoubtCause::Edit.may_set(key, place));
            }
        }
    }
}
