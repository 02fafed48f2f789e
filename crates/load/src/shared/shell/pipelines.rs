//! Recognises GitHub and GitLab pipelines, and finds the steps in them that format the storage of other machines.

use crate::shared::prelude::*;

/// Returns the folder in which the jobs of the pipeline `file` start, or `None` if `file` is not a pipeline.
pub(crate) fn checkout_root(file: &str) -> Option<&str> {
    if file.ends_with(".gitlab-ci.yml") {
        return Some(path::parent(file));
    }
    let (root, name) = file.split_once(".github/workflows/")?;
    by_name::is_yaml(name).then(|| root.trim_end_matches('/'))
}

/// Returns the folder in which the commands of `file` start: the checkout root for a pipeline, and otherwise the file's own folder.
pub(crate) fn start_folder(file: &str) -> &str {
    checkout_root(file).unwrap_or_else(|| path::parent(file))
}

/// Returns the commands of all steps that mention `kafka-storage`, except for the format commands that run on the CI runner.
///
/// A node on the runner only exists for the duration of the job. The result is empty if `file` is not a pipeline.
pub(crate) fn remote_format_steps(
    reader: &Reader<'_>,
    file: FileId,
    parse: fn(Slice<'_>) -> Script,
) -> Script {
    const STORAGE_TOOL: [&str; 1] = ["kafka-storage"];

    let mut combined = Script::default();
    if checkout_root(reader.sources.name(file)).is_none() || !reader.mentions(file, &STORAGE_TOOL) {
        return combined;
    }

    // Several jobs can share a step through a YAML alias.
    let mut visited_steps = HashSet::default();
    for shell in reader.routines(Role::Yaml, file).iter().flat_map(|routine| &routine.shells) {
        for step in shell.steps.iter().filter(|step| step.mentions(&STORAGE_TOOL)) {
            let Some(text) = step.script_text() else { continue };
            if !visited_steps.insert(text.place()) {
                continue;
            }

            let mut script = parse(text.slice()).without_messages();
            if !shell.is_remote {
                drop_local_formats(&mut script);
            }
            combined.commands.extend(script.commands);
            combined.functions.extend(script.functions);
        }
    }
    combined
}

/// Removes the format commands that do not run through `ssh`.
fn drop_local_formats(script: &mut Script) {
    // The parser lists the commands that `ssh` runs directly after the `ssh` command.
    let mut is_after_ssh = false;
    script.commands.retain(|command| {
        // Only the next local command ends that list. A substitution such as `$(cat id)` is a part of another command.
        if command.hosts.is_empty() && !command.is_substituted() {
            is_after_ssh = command.has_word("ssh");
        }
        is_after_ssh || !command.has_word("format")
    });
}
