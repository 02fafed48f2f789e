//! Finds what each command may change, with one function for each program. To be found in YAML, a new program also needs a word in
//! `uncertainty::commands::SIGNS`.

mod docker;
mod edits;
mod kubernetes;
mod network;
mod owners;
mod workloads;

use super::collector::{DoubtAspect, DoubtCause, DoubtCollector, DoubtReach};
use crate::platform::kubernetes::commands::DeployToolCall;
use crate::shared::prelude::*;
use crate::shared::shell::resolved::UnwrappedCommand;
use kraftlint_model::scripts::commands::CommandOrigin;
use kraftlint_reading::text::HOLE;

pub(super) fn find(collector: &mut DoubtCollector<'_>) {
    let deployed = collector.model.non_kubernetes_files();
    for (origin, script) in collector.model.all_scripts() {
        let Some(first) = script.commands.first() else { continue };
        for command in &script.commands {
            find_in_command(collector, command);
        }
        network::hosts_file(collector, script);

        if !deployed.contains(&first.span.file) {
            docker::other_containers(collector, script);
        }
        // The edits in a container have already been applied to its settings, or have made them unknown.
        if origin != CommandOrigin::Container {
            edits::in_script(collector, script);
        }
    }
    edits::in_templates(collector);
    edits::in_tasks(collector);
    owners::in_guides(collector);
    owners::in_images(collector);
}

fn find_in_command(collector: &mut DoubtCollector<'_>, command: &Command) {
    if let Some(call) = DeployToolCall::parse_kubectl(command) {
        return kubernetes::kubectl(collector, command, &call);
    }
    if let Some(call) = DeployToolCall::parse(command, &["helm"]) {
        return kubernetes::helm(collector, command, &call);
    }
    if UnwrappedCommand::new(command).runs_containers() {
        return docker::docker(collector, command);
    }
    match command.program() {
        "kustomize" => kubernetes::kustomize(collector, command),
        "keytool" => keytool(collector, command),
        "autossh" | "cloudflared" | "socat" | "ssh" => network::tunnel(collector, command),
        _ => owners::in_command(collector, command),
    }
}

/// Adds a doubt for a keystore whose name is unknown. A keystore with a known name is already among the files that scripts create.
fn keytool(collector: &mut DoubtCollector<'_>, command: &Command) {
    if command.value("-keystore").is_some_and(|store| store.as_str().ends_with(HOLE)) {
        collector.add(
            DoubtReach::All,
            DoubtCause::Command.may_change(DoubtAspect::Files, command.span).with_subject(Some("*.jks")),
        );
    }
}
