//! What each command may change, with one function for each program. A new one needs a word in `commands::SIGNS`.

mod docker;
mod edits;
mod kubernetes;
mod network;
mod owners;
mod workloads;

use super::collector::{DoubtAspect, DoubtCause, DoubtCollector, DoubtReach};
use crate::platform::kubernetes::commands::DeployToolCall;
use crate::shared::prelude::*;
use crate::shared::shell::resolved::BareCommand;
use kraftlint_model::scripts::commands::CommandOrigin;
use kraftlint_reading::text::HOLE;

pub(super) fn find(notes: &mut DoubtCollector<'_>) {
    let deployed = notes.model.files_of_deployments();
    for (origin, script) in notes.model.all_scripts() {
        let Some(first) = script.commands.first() else { continue };
        script.commands.iter().for_each(|command| of_command(notes, command));
        network::hosts_file(notes, script);

        if !deployed.contains(&first.span.file) {
            docker::other_containers(notes, script);
        }
        // The edits in a container were followed, or have left holes.
        if origin != CommandOrigin::Container {
            edits::in_script(notes, script);
        }
    }
    edits::in_templates(notes);
    edits::in_tasks(notes);
    owners::in_guides_and_images(notes);
}

fn of_command(notes: &mut DoubtCollector<'_>, command: &Command) {
    if let Some(call) = DeployToolCall::of_kubectl(command) {
        return kubernetes::kubectl(notes, command, &call);
    }
    if let Some(call) = DeployToolCall::of(command, &["helm"]) {
        return kubernetes::helm(notes, command, &call);
    }
    if BareCommand::of(command).runs_containers() {
        return docker::docker(notes, command);
    }
    match command.program() {
        "kustomize" => kubernetes::kustomize(notes, command),
        "keytool" => keytool(notes, command),
        "autossh" | "cloudflared" | "socat" | "ssh" => network::tunnel(notes, command),
        _ => owners::change(notes, command),
    }
}

/// A store whose name is known is among the files that scripts create.
fn keytool(notes: &mut DoubtCollector<'_>, command: &Command) {
    if command.value("-keystore").is_some_and(|store| store.as_str().ends_with(HOLE)) {
        notes.add(
            DoubtReach::All,
            DoubtCause::Command.may_change(DoubtAspect::Files, command.span).subject(Some("*.jks")),
        );
    }
}
