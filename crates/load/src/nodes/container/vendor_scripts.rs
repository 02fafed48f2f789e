//! Checks whether the user's build, mounts or commands change the start scripts of a vendor's image.

use super::run::ContainerRun;
use super::view::{ContainerView, InspectedContainer};
use crate::shared::prelude::*;
use kraftlint_knowledge::image::Family;
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_knowledge::image::scripts::{
    has_start_scripts, is_read_at_start, leaves_startup_unchanged, never_runs, only_leads_to_entrypoint,
    prepares_for_kraft, replaces_scripts,
};

/// The texts that mark the patches without which Confluent's images before 7.4 do not run in KRaft mode.
const REQUIRED_KRAFT_PATCHES: [&str; 3] = ["KAFKA_ZOOKEEPER_CONNECT", "zk-ready", "kafka-storage format"];

/// Returns `true` if the image starts like the vendor's: it is official, and no build command, mount or `BASH_ENV` changes what the
/// start scripts read.
pub(super) fn are_pristine(container: &ContainerView<'_>, run: &ContainerRun) -> bool {
    are_pristine_apart_from_build(container, run) && run.build_commands.iter().all(leaves_startup_unchanged)
}

/// Like [`are_pristine`], but does not check what each build command does.
fn are_pristine_apart_from_build(container: &ContainerView<'_>, run: &ContainerRun) -> bool {
    let is_official =
        container.image_reference().is_some_and(|image| ImageReference::parse(image.as_str()).is_official());
    // After `WORKDIR /etc/kafka/docker`, a `RUN` may edit the scripts by their relative names.
    let may_have_hidden_edits = match &container.built {
        Some(built) => built.runs.iter().any(|step| has_start_scripts(&step.workdir)),
        None => container.process.build.is_some(),
    };
    // Bash reads the file in `BASH_ENV` before each script.
    let is_bash_env = |variable: &Variable| variable.name.as_str() == "BASH_ENV";
    let has_bash_env = container.process.environment.iter().any(is_bash_env)
        || container.image_variables(&[]).any(|variable| is_bash_env(&variable));

    is_official
        && !may_have_hidden_edits
        && !has_bash_env
        && !container.mounts().any(|mount| may_run_unread_script(container, run, mount.target.as_str()))
}

/// Returns `true` if the start may run a script from the mount at `target` that kraftlint has not followed.
fn may_run_unread_script(container: &ContainerView<'_>, run: &ContainerRun, target: &str) -> bool {
    if !replaces_scripts(target) {
        return false;
    }
    let image = container.image_facts();
    let is_settings_file = image.default_file == Some(target);
    if is_settings_file || run.started.script_calls.iter().any(|call| call.path == target) {
        return false;
    }

    let has_no_command = container.words.is_empty();
    let is_unused = (has_no_command || run.only_leads_to_entrypoint) && never_runs(image, target);
    // Without a command, nothing calls a script that the Dockerfile adds next to the vendor's, unless the entrypoint reads it.
    let is_added_tool = container.built.is_some() && has_no_command && !is_read_at_start(target);
    !is_unused && !is_added_tool
}

/// Returns the place where the user replaces or edits one of the scripts that convert variables to settings.
pub(super) fn find_change(container: &ContainerView<'_>, run: &ContainerRun) -> Option<Span> {
    if let Some(mount) = container.mounts().find(|mount| generates_settings(&mount.target)) {
        return Some(mount.target.span());
    }
    let commands = run.build_commands.iter().chain(&run.started.script.commands);
    let mut written_files =
        commands.filter(|command| !is_known_patch(command)).filter_map(script::files_written_by).flatten();
    written_files.find(generates_settings).map(|file| file.span())
}

/// Returns `true` for the image's start scripts, apart from Confluent's `ensure`, which only runs checks and formats the storage.
fn generates_settings(file: &Text) -> bool {
    has_start_scripts(file.as_str()) && !file.as_str().ends_with("/ensure")
}

/// Returns `true` if `command` adapts Confluent's scripts to KRaft mode, or appends `export CLUSTER_ID=…` to a file.
fn is_known_patch(command: &Command) -> bool {
    prepares_for_kraft(command) || (command.appends && command.has_word_with("export CLUSTER_ID="))
}

/// Returns `true` for Confluent's image before 7.4 with all patches that make it run without ZooKeeper, and no other changes.
pub(super) fn are_patched_for_kraft(inspected: InspectedContainer<'_>, node: &Node) -> bool {
    let InspectedContainer { container, environment, run, .. } = inspected;
    // Confluent 7.4 has Kafka 3.4.
    let may_be_7_4_or_later = node.versions.intersects(VersionSet::since((3, 4, 0)));
    if node.image.family() != Family::Confluent || may_be_7_4_or_later {
        return false;
    }

    // The scripts also require `KAFKA_ADVERTISED_LISTENERS`, so a node without that variable needs one more patch.
    let has_all_patches = REQUIRED_KRAFT_PATCHES.into_iter().all(|text| has_kraft_patch(run, text))
        && (environment.get("KAFKA_ADVERTISED_LISTENERS").is_some()
            || has_kraft_patch(run, "KAFKA_ADVERTISED_LISTENERS"));
    if !has_all_patches || !are_pristine_apart_from_build(container, run) {
        return false;
    }

    let commands =
        run.started.script.commands.iter().filter(|command| !prepares_for_kraft(command)).cloned().collect();
    let start_without_patches = Script { commands, ..Script::default() };
    run.build_commands.iter().all(|command| prepares_for_kraft(command) || leaves_startup_unchanged(command))
        && (container.runs_only_entrypoint() || only_leads_to_entrypoint(&start_without_patches))
}

/// Returns `true` if the build or the start always applies a patch for KRaft mode that contains `text`.
fn has_kraft_patch(run: &ContainerRun, text: &str) -> bool {
    let mut commands = run.build_commands.iter().chain(&run.started.script.commands);
    commands
        .any(|command| !command.is_conditional && prepares_for_kraft(command) && command.has_word_with(text))
}
