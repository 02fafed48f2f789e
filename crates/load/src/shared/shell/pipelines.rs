//! The pipelines of GitHub and GitLab. A Kafka on their runners is only there for the job.

use crate::shared::prelude::*;

/// The folder in which the jobs in `file` begin. `None` if it is no pipeline.
pub(crate) fn top(file: &str) -> Option<&str> {
    if file.ends_with(".gitlab-ci.yml") {
        return Some(path::parent(file));
    }
    let (top, name) = file.split_once(".github/workflows/")?;
    by_name::is_yaml(name).then(|| top.trim_end_matches('/'))
}

/// The folder in which the commands of any file begin.
pub(crate) fn start_folder(file: &str) -> &str {
    top(file).unwrap_or_else(|| path::parent(file))
}

/// The steps that format storage, without the format commands that stay on the runner.
pub(crate) fn remote_formats(reader: &Reader<'_>, file: FileId, parse: fn(Slice<'_>) -> Script) -> Script {
    const TOOL: [&str; 1] = ["kafka-storage"];
    let (mut all, mut seen) = (Script::default(), HashSet::default());
    if top(reader.sources.name(file)).is_none() || !reader.mentions(file, &TOOL) {
        return all;
    }

    for shell in reader.routines(Role::Yaml, file).iter().flat_map(|routine| &routine.shells) {
        let steps = shell.steps.iter().filter(|step| step.mentions(&TOOL));
        for lines in steps.filter_map(|step| step.lines()).filter(|lines| seen.insert(lines.place())) {
            let mut script = parse(lines.slice()).without_messages();
            if !shell.is_remote {
                drop_local_formats(&mut script);
            }
            all.commands.extend(script.commands);
            all.functions.extend(script.functions);
        }
    }
    all
}

fn drop_local_formats(script: &mut Script) {
    // The commands that `ssh` runs follow it in the list.
    let mut is_after_ssh = false;
    script.commands.retain(|command| {
        if command.hosts.is_empty() && !command.is_substituted() {
            is_after_ssh = command.has_word("ssh");
        }
        is_after_ssh || !command.has_word("format")
    });
}
