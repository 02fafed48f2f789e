//! What the user's build, mounts and commands do to the start scripts of a vendor's image.

use super::run::ContainerRun;
use super::view::ContainerView;
use crate::shared::prelude::*;
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_knowledge::image::scripts::{
    has_start_scripts, is_read_at_start, keeps_start, never_runs, only_leads_to_entrypoint,
    prepares_for_kraft, replaces_scripts,
};
use kraftlint_knowledge::image::{ContainerEnvironment, Family};

/// True if the image starts as the vendor's does: no command of its build and no mount changes what that start reads.
pub(super) fn are_pristine(container: &ContainerView<'_>, run: &ContainerRun) -> bool {
    is_vendors(container, run) && run.build.iter().all(keeps_start)
}

/// The same, whatever the commands of the build do.
fn is_vendors(container: &ContainerView<'_>, run: &ContainerRun) -> bool {
    let is_official =
        container.reference().is_some_and(|image| ImageReference::parse(image.as_str()).is_official());
    let is_shown = match &container.built {
        Some(built) => !built.runs.iter().any(|run| has_start_scripts(&run.folder)),
        None => container.process.build.is_none(),
    };
    // Bash reads this file before each script.
    let is_it = |variable: &Variable| variable.name.as_str() == "BASH_ENV";
    let is_prepared =
        container.process.environment.iter().any(is_it) || container.of_image(&[]).any(|v| is_it(&v));
    is_official
        && is_shown
        && !is_prepared
        && !container.mounts().any(|mount| may_run_unseen(container, run, mount.target.as_str()))
}

/// May the start run something from a mount at `target` that the walk has not followed?
fn may_run_unseen(container: &ContainerView<'_>, run: &ContainerRun, target: &str) -> bool {
    let is_followed = || run.started.called.iter().any(|call| call.path == target);
    let is_unused =
        || (container.words.is_empty() || run.is_harmless) && never_runs(container.image(&[]).facts, target);
    let is_added_tool =
        || container.built.is_some() && container.words.is_empty() && !is_read_at_start(target);
    let is_settings = || container.image(&[]).facts.default_file == Some(target);
    replaces_scripts(target) && !is_settings() && !is_followed() && !is_unused() && !is_added_tool()
}

/// Where the user replaces or edits one of the scripts that turn variables into settings.
pub(super) fn replaced(container: &ContainerView<'_>, run: &ContainerRun) -> Option<Span> {
    let makes_settings =
        |file: &Text| has_start_scripts(file.as_str()) && !file.as_str().ends_with("/ensure");
    let is_followed = |command: &Command| {
        prepares_for_kraft(command) || command.appends && command.has_word_with("export CLUSTER_ID=")
    };
    let commands = run.build.iter().chain(&run.started.script.commands);
    let edits = commands.filter(|command| !is_followed(command)).filter_map(script::written_by);
    let mounted = container.mounts().map(|mount| &mount.target).find(|target| makes_settings(target));
    mounted.map(Text::span).or_else(|| edits.flatten().find(makes_settings).map(|file| file.span()))
}

/// Is it Confluent's image before 7.4, with all changes that make it run without ZooKeeper, and no others?
pub(super) fn are_patched_for_kraft(
    container: &ContainerView<'_>,
    run: &ContainerRun,
    node: &Node,
    environment: &ContainerEnvironment<'_>,
) -> bool {
    if node.image.family() != Family::Confluent
        || node.versions.bits() & VersionSet::since((3, 4, 0)).bits() != 0
    {
        return false;
    }
    let start = &run.started.script.commands;
    let has_patch = |part: &str| {
        let mut certain = run.build.iter().chain(start).filter(|command| !command.is_conditional);
        certain.any(|command| prepares_for_kraft(command) && command.has_word_with(part))
    };
    let is_whole = ["KAFKA_ZOOKEEPER_CONNECT", "zk-ready", "kafka-storage format"].into_iter().all(has_patch)
        && (environment.get("KAFKA_ADVERTISED_LISTENERS").is_some()
            || has_patch("KAFKA_ADVERTISED_LISTENERS"));
    if !is_whole || !is_vendors(container, run) {
        return false;
    }

    let commands = start.iter().filter(|command| !prepares_for_kraft(command)).cloned().collect();
    run.build.iter().all(|command| prepares_for_kraft(command) || keeps_start(command))
        && (container.is_undisturbed() || only_leads_to_entrypoint(&Script { commands, ..Script::default() }))
}
