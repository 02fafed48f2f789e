//! Extracts the scripts that may contain `docker run` from shell scripts, units, CI pipelines and cloud-init files.

use std::sync::Arc;

use super::services::service_name;
use crate::shared::files::reader::contains_any_word;
use crate::shared::prelude::*;
use crate::shared::shell::routines::Routine;
use crate::shared::shell::{cloud_init, pipelines};
use kraftlint_knowledge::script::{DockerRun, ShellOptions};
use kraftlint_reading::text::HOLE;
use memchr::memmem;

/// Returns the scripts in a file that may start containers: the file itself, the jobs of a pipeline, or cloud-init's `runcmd`.
pub(super) fn in_file(reader: &Reader<'_>, candidate: &Candidate, file: FileId) -> Vec<Arc<Script>> {
    let bytes = reader.sources.file(file).bytes();
    match candidate.role {
        // `[Container]` is the section of a Podman Quadlet unit.
        Role::Script if may_contain_docker_run(bytes) || reader.mentions(file, &["[Container]"]) => {
            vec![parse_script_file(reader, &candidate.path, file)]
        }
        Role::Yaml
            if pipelines::checkout_root(&candidate.path).is_some() && may_contain_docker_run(bytes) =>
        {
            let step_groups = Vec::from_iter(reader.routines(Role::Yaml, file).iter().flat_map(group_steps));
            parse_step_groups(reader, file, &step_groups)
        }
        Role::Yaml => match cloud_init::runcmd_script(reader, file, " run ") {
            Some(commands) => parse_step_groups(reader, file, &[vec![commands]]),
            None => Vec::new(),
        },
        _ => Vec::new(),
    }
}

/// Parses a script, a makefile or a unit. The loops of a shell script are unrolled if its `docker run` commands need that.
fn parse_script_file(reader: &Reader<'_>, file_path: &str, file: FileId) -> Arc<Script> {
    let script = reader.script(file);
    if !script::is_shell_script(file_path) {
        return script;
    }
    let text = script::text_of(file, reader.sources.file(file).as_str());
    unroll_loops(reader, file, &script, &text).map_or(script, Arc::new)
}

/// Joins the steps of each group into scripts. Groups that start no containers of their own are skipped.
fn parse_step_groups(reader: &Reader<'_>, file: FileId, step_groups: &[Vec<Text>]) -> Vec<Arc<Script>> {
    let mut scripts = Vec::new();
    let mut seen_places = HashSet::default();
    for steps in step_groups {
        let docker_steps = steps.iter().filter(|step| may_contain_docker_run(step.as_str().as_bytes()));
        let places = Vec::from_iter(docker_steps.map(Text::place));
        // Jobs may share their steps through a YAML alias.
        if places.is_empty() || !seen_places.insert(places) {
            continue;
        }

        let mut commands = Vec::new();
        for step in steps {
            let script = script::parse_words(step.slice()).without_messages();
            commands.extend(unroll_loops(reader, file, &script, step).unwrap_or(script).commands);
        }
        scripts.extend(split_at_removals(commands).into_iter().map(Arc::new));
    }
    scripts
}

/// Parses `text` again with its loops and function calls unrolled, if `script`, its ordinary parse, has an incomplete `docker run`.
///
/// This finds the names in `for i in 1 2 3; do docker run --name kafka$i …`. Returns `None` if the script may use a remote Docker host,
/// since the loop may then choose another machine for each container.
fn unroll_loops(reader: &Reader<'_>, file: FileId, script: &Script, text: &Text) -> Option<Script> {
    if !script.docker_runs().iter().any(has_unknown_name_image_or_options) {
        return None;
    }
    if reader.code_contains(file, &["DOCKER_HOST"]) || script.commands.iter().any(selects_docker_host) {
        return None;
    }

    let unrolled =
        ShellOptions { unrolls: true, ..ShellOptions::default() }.words(text.slice()).without_messages();
    if unrolled.commands.is_empty() { None } else { Some(unrolled) }
}

fn has_unknown_name_image_or_options(run: &DockerRun) -> bool {
    let is_unknown = |text: &Text| text.known_str().is_none();
    run.has_unknown_argument
        || service_name(run).as_ref().is_some_and(is_unknown)
        || run.image.as_ref().is_some_and(is_unknown)
}

/// Returns `true` for `docker -H HOST …`, and for any command with `--context`.
fn selects_docker_host(command: &Command) -> bool {
    command.mentions("--context")
        || (command.program() == "docker"
            && command.texts().nth(1).is_some_and(|word| word.starts_with("-H")))
}

/// Starts a new script at each command that may stop or remove an earlier container, since the next container may reuse its port.
fn split_at_removals(commands: Vec<Command>) -> Vec<Script> {
    let mut scripts = Vec::new();
    let mut current = Script::default();
    let mut container_names = HashSet::<String>::default();
    for command in commands {
        if may_remove_any(&command, &container_names) {
            scripts.push(std::mem::take(&mut current));
            container_names.clear();
        }
        container_names.extend(command.value("--name").map(|name| name.as_str().to_owned()));
        current.commands.push(command);
    }
    scripts.push(current);
    scripts
}

/// Returns `true` if `command` stops or removes one of the containers in `names`, or one with an unknown name, as in `docker rm $ID`.
fn may_remove_any(command: &Command, names: &HashSet<String>) -> bool {
    // The verb is the second word in `docker rm`, and the third in `docker container rm`.
    let is_removal = command.texts().take(3).skip(1).any(|word| matches!(word, "kill" | "rm" | "stop"));
    is_removal && command.texts().any(|word| names.contains(word) || word.starts_with(HOLE))
}

/// Divides the local steps of a CI job into groups whose containers run at the same time. A conditional step is a group of its own.
fn group_steps(job: &Routine) -> Vec<Vec<Text>> {
    let mut groups = Vec::new();
    let mut current = Vec::new();
    for shell in job.shells.iter().filter(|shell| !shell.is_remote) {
        if shell.steps.iter().any(|step| step.mentions(&["docker rm", "docker stop", "docker kill"])) {
            groups.push(std::mem::take(&mut current));
        }
        let steps = shell.steps.iter().filter_map(|step| step.script_text());
        if shell.is_optional() {
            groups.push(steps.collect());
        } else {
            current.extend(steps);
        }
    }
    groups.push(current);
    groups
}

/// Returns `true` if `text` names a container engine and has the word `run`. The keys `run:` and `runs-on:` of workflows do not count.
fn may_contain_docker_run(text: &[u8]) -> bool {
    const RUN: &str = " run";
    let is_whole_word =
        |offset: usize| !matches!(text.get(offset + RUN.len()), Some(b':' | b'-' | b'a'..=b'z'));
    memmem::find_iter(text, RUN).any(is_whole_word)
        && contains_any_word(text, &["docker", "podman", "nerdctl"])
}

#[cfg(test)]
mod tests {
    use super::may_contain_docker_run;

    #[test]
    fn workflow_keys_are_not_the_run_command() {
        assert!(may_contain_docker_run(b"- run: docker run apache/kafka"));
        assert!(!may_contain_docker_run(b"  runs-on: ubuntu\n  - run: docker build ."));
    }
}
