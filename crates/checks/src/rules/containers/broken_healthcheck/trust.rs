//! How much of a check can be judged. A derived image or a start script may change anything.

use super::checked::CheckedNode;
use crate::base::lookups::health_command::is_one_command;
use crate::base::lookups::health_target::{deciding, only, tool};
use crate::base::prelude::*;
use kraftlint_knowledge::image::contents::ImageContents;
use kraftlint_knowledge::image::scripts::replaces_scripts;
use kraftlint_model::Pod;
use kraftlint_model::deployments::health_check::HealthTest;

#[derive(Default)]
pub(super) struct HealthCheckCertainty<'m> {
    /// The node has no other listeners than those in its settings.
    pub(super) listeners: bool,
    /// The image, if its shell is the vendor's.
    pub(super) shell: Option<&'static ImageContents>,
    /// The command that fails the check if the vendor's image lacks its program.
    pub(super) program: Option<&'m Command>,
    /// The command that gets the variables of Kafka.
    pub(super) variables: Option<&'m Command>,
    /// The command that fails the check unless it reaches one of the known listeners.
    pub(super) connection: Option<&'m Command>,
    /// The command that must end in time.
    pub(super) duration: Option<&'m Command>,
}

impl<'m> HealthCheckCertainty<'m> {
    pub(super) fn of(cx: &Context<'_>, checked: &CheckedNode<'m>) -> HealthCheckCertainty<'m> {
        match cx.model.pod(checked.node) {
            Some(pod) => HealthCheckCertainty::in_pod(pod, checked),
            None => HealthCheckCertainty::in_container(checked),
        }
    }

    /// Most pods have a start script, only to work out their ids. It is not expected to install anything.
    fn in_pod(pod: &Pod, checked: &CheckedNode<'m>) -> HealthCheckCertainty<'m> {
        let CheckedNode { node, process, check } = checked;
        let mut trust = HealthCheckCertainty {
            listeners: !pod.may_change_settings(node),
            ..HealthCheckCertainty::default()
        };
        let HealthTest::Run(words, script) = check.test else { return trust };
        trust.variables = script.commands.iter().find(|command| !command.only_starts_commands);
        trust.duration = only(script);

        let is_official =
            process.image.as_ref().is_some_and(|name| ImageReference::parse(name.as_str()).is_official());
        if !is_official || process.mounts.iter().any(|mount| replaces_scripts(mount.target.as_str())) {
            return trust;
        }
        trust.shell = checked.contents();
        trust.program = deciding(words, script);

        if trust.listeners && is_one_command(words) {
            trust.connection = trust.program;
        }
        trust
    }

    fn in_container(checked: &CheckedNode<'m>) -> HealthCheckCertainty<'m> {
        let mut trust = HealthCheckCertainty::default();
        let HealthTest::Run(words, script) = checked.check.test else { return trust };
        let Some(entry) = &checked.node.entrypoint else {
            if only_starts_kafka(checked) && is_one_command(words) {
                trust.program = script.commands.first().filter(|command| tool(command).is_none());
            }
            return trust;
        };

        // A `RUN` may have installed any program.
        let has_other_programs = checked.node.has_extended_image();
        if entry.is_unmodified && !has_other_programs {
            trust.shell = checked.contents();
        }
        if entry.is_unmodified && entry.has_all_variables {
            trust.listeners = true;
        }
        let deciding_command = deciding(words, script).filter(|_| trust.listeners);
        trust.program = deciding_command.filter(|_| !has_other_programs);

        if greps_errors(words) {
            return trust;
        }
        // Unseen variables may change where programs are found, but not the listeners that are set.
        let has_listeners =
            trust.listeners || checked.node.shows_all_files && checked.node.listeners().is_some();
        let connection = deciding(words, script).filter(|_| has_listeners);
        HealthCheckCertainty { variables: deciding_command, connection, duration: deciding_command, ..trust }
    }
}

/// Whether the container's own command installs nothing, so that it only has the programs of its image.
fn only_starts_kafka(checked: &CheckedNode<'_>) -> bool {
    if !checked.node.image.facts.is_file_only() && !checked.node.shows_all_files {
        return false;
    }
    let script = checked.process.actions();
    !script.may_run(&["apk", "curl", "wget"]) && !script.mentions_any(&["install", "PATH"])
}

/// `grep` may be looking for a word that is in the error message, too.
fn greps_errors(test: &CommandWords) -> bool {
    !is_one_command(test) && test.words.iter().any(|word| word.as_str().contains("2>&1 |"))
}
