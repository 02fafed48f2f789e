//! Finds what each command may change, with one function for each program. To be found in YAML, a new program also needs a word in
//! `uncertainty::commands::COMMAND_KEYWORDS`.

mod ansible_tasks;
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

/// Adds the doubts for the commands in scripts, script templates, Ansible tasks, READMEs and Dockerfiles.
pub(super) fn find(collector: &mut DoubtCollector<'_>) {
    let deployment_files = collector.model.non_kubernetes_files();
    for (origin, script) in collector.model.all_scripts() {
        let Some(first_command) = script.commands.first() else { continue };
        for command in &script.commands {
            find_in_command(collector, command);
        }
        network::find_hosts_file_entries(collector, script);

        // The containers of a script that is a deployment are already in the model.
        if !deployment_files.contains(&first_command.span.file) {
            docker::find_container_names(collector, script);
        }
        // The edits in a container have already been applied to its settings, or have made them unknown.
        if origin != CommandOrigin::Container {
            edits::find_in_script(collector, script);
        }
    }
    edits::find_in_templates(collector);
    ansible_tasks::find(collector);
    owners::find_in_guides(collector);
    owners::find_in_images(collector);
}

fn find_in_command(collector: &mut DoubtCollector<'_>, command: &Command) {
    if let Some(call) = DeployToolCall::parse_kubectl(command) {
        return kubernetes::find_in_kubectl_call(collector, command, &call);
    }
    if let Some(call) = DeployToolCall::parse(command, &["helm"]) {
        return kubernetes::find_in_helm_call(collector, command, &call);
    }
    if UnwrappedCommand::new(command).runs_containers() {
        return docker::find_in_command(collector, command);
    }
    match command.program() {
        "kustomize" => kubernetes::find_in_kustomize_call(collector, command),
        "keytool" => find_unnamed_keystore(collector, command),
        "autossh" | "cloudflared" | "socat" | "ssh" => network::find_tunnels(collector, command),
        _ => owners::find_in_command(collector, command),
    }
}

/// Adds a doubt for a keystore whose name is unknown. A keystore with a known name is already among the files that scripts create.
fn find_unnamed_keystore(collector: &mut DoubtCollector<'_>, command: &Command) {
    if command.value("-keystore").is_some_and(|store| store.as_str().ends_with(HOLE)) {
        collector.add(
            DoubtReach::All,
            DoubtCause::Command.may_change(DoubtAspect::Files, command.span).with_subject(Some("*.jks")),
        );
    }
}
