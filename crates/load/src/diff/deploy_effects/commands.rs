//! Records the effects of the commands that run when a node starts: its own, and those of other containers that mount its data.

use std::collections::BTreeSet;

use super::data_dirs::{
    VisibleDataDir, created_files, first_erasure, one_time_erasure, path_in_init_container,
    path_in_other_service, visible_dirs, visible_in_kafka_container, visible_on_host,
};
use super::pod_commands::PodWorkloads;
use super::unknown_commands::{runs_opaque_program, unknown_command_digests};
use super::variables;
use crate::shared::files::ansible_delivery::digest;
use crate::shared::prelude::*;
use kraftlint_model::deployments::start_commands::UnfilteredStart;
use kraftlint_model::diff::deploy_effects::DeployEffects;
use kraftlint_model::storage::disks::DataDir;

/// Reads the commands that run when one node starts, and records what they do in `effects`.
pub(super) struct NodeCommandReader<'c> {
    pub(super) reader: &'c Reader<'c>,
    pub(super) model: &'c Model,
    pub(super) workloads: &'c PodWorkloads<'c>,
    pub(super) node: &'c Node,
    pub(super) effects: &'c mut DeployEffects,
}

impl NodeCommandReader<'_> {
    /// Records the node's scripts and their digests, the first command that deletes its data, and its unknown commands.
    ///
    /// For a node in a container, also records the variables that the scripts use, and the services that can write to its data.
    pub(super) fn read(&mut self) {
        let Some(process) = self.model.process_of(self.node) else {
            self.read_host_scripts();
            return;
        };

        let data_dirs = self.model.data_dirs(self.node);
        self.effects.unknown_commands = self.read_instance(process, &data_dirs);
        self.effects.logged_variables = variables::variables_only_logged(self.node, process);
        self.read_other_services(&data_dirs);
    }

    /// Reads the scripts and units that start a node without a container.
    fn read_host_scripts(&mut self) {
        let dirs = visible_on_host(self.model, self.node);
        for file in self.node.starts.iter().map(|start| start.span.file) {
            let code = script::text_of(file, self.reader.sources.file(file).as_str());
            let digests = self.read_script(&self.reader.script(file), &[code], &dirs);
            self.effects.unknown_commands.extend(digests);
        }
    }

    /// Reads the node's container and the other containers of its pod. Returns the digests of their unknown commands.
    fn read_instance(&mut self, process: &Process, data_dirs: &[DataDir<'_>]) -> BTreeSet<u64> {
        let started = process.started();
        let mut digests =
            self.read_container(process, &started.unfiltered, &visible_in_kafka_container(data_dirs));

        for (init, init_start) in process.init_containers.iter().zip(&started.init_containers) {
            let dirs = visible_dirs(data_dirs, |dir| path_in_init_container(process, init, dir));
            digests.extend(self.read_container(init, init_start, &dirs));
        }

        // The model has no processes for hooks and sidecars, so their commands are taken from the manifest.
        if let Some(pod) = self.model.pod(self.node)
            && let Some(deployment) = self.model.deployment_of(self.node.process)
        {
            for command in self.workloads.commands(&deployment.folder, &process.workload().name) {
                let dirs = visible_dirs(data_dirs, |dir| {
                    command.writable_path(pod.volume_at(dir.path)?, dir.below_mount())
                });
                digests.extend(self.read_script(&script::parse_argv(&command.words), &command.words, &dirs));
            }
        }
        digests
    }

    /// Reads the other services of the node's project that can write to its data, and records digests of their unknown commands.
    fn read_other_services(&mut self, data_dirs: &[DataDir<'_>]) {
        let Some(kafka) = self.node.process else { return };
        let Some(project) = self.model.deployment_of(Some(kafka)) else { return };
        if project.is_kubernetes() {
            return;
        }

        for (index, service) in project.processes.iter().enumerate() {
            // A service with a profile only starts on request.
            let starts_on_request = !service.workload().profiles.is_empty();
            if index == kafka.process || service.mounts.is_empty() || starts_on_request {
                continue;
            }

            let dirs = visible_dirs(data_dirs, |dir| path_in_other_service(service, dir));
            if dirs.is_empty() {
                continue;
            }

            let start = &service.started().unfiltered;
            let mut digests = self.read_container(service, start, &dirs);
            // If the service is a node too, its image and variables are compared for that node.
            let service_ref = ProcessRef { process: index, ..kafka };
            if starts_opaque_program(start) && self.model.node_of(service_ref).is_none() {
                digests.insert(digest_of_image_and_variables(service));
                digests.extend(self.digests_of_mounted_programs(service, &start.script, &dirs));
            }
            if !digests.is_empty() {
                self.effects.other_services.insert(service.name.to_string(), digests);
            }
        }
    }

    /// Returns the digests of the mounted files that a service passes to an opaque program, as in `python /tidy.py`.
    ///
    /// Only files from the project count, and none that may be in one of the data `dirs`.
    fn digests_of_mounted_programs(
        &self,
        service: &Process,
        script: &Script,
        dirs: &[VisibleDataDir<'_>],
    ) -> Vec<u64> {
        let opaque_commands = script.commands.iter().filter(|command| runs_opaque_program(script, command));
        let mut digests = Vec::new();
        for word in distinct(opaque_commands.flat_map(|command| command.texts())) {
            let project_mount = service.mount_at(word).filter(|mount| mount.source_in_project().is_some());
            let Some(file) = project_mount.and_then(|mount| mount.host_path(word)) else { continue };
            if self.reader.files.kind(&file) == Kind::File && !dirs.iter().any(|dir| dir.may_overlap(word)) {
                digests.push(digest(self.reader.files.read(&file).ok()));
            }
        }
        digests
    }

    /// Reads a container's start script and the variables that it refers to. Returns the digests of its unknown commands.
    fn read_container(
        &mut self,
        process: &Process,
        start: &UnfilteredStart,
        dirs: &[VisibleDataDir<'_>],
    ) -> BTreeSet<u64> {
        for name in distinct(variables::referenced_variables(&start.code)) {
            if let Some(value) = process.variable(name).and_then(|variable| variable.value.clone()) {
                self.effects.read_variables.insert((process.name.to_string(), name.to_owned()), value);
            }
        }
        self.read_script(&start.script, &start.code, dirs)
    }

    /// Records a script that was parsed from `code`: its spans, digests of its code and its words, and whether it deletes one of
    /// the `dirs`. Returns the digests of its unknown commands.
    fn read_script(&mut self, script: &Script, code: &[Text], dirs: &[VisibleDataDir<'_>]) -> BTreeSet<u64> {
        self.effects.scripts.extend(code.iter().map(Text::span));

        let effective_code = Vec::from_iter(code.iter().map(script::effective_code));
        self.effects.code_digest = digest((self.effects.code_digest, &effective_code));
        let words = Vec::from_iter(script.own_words().map(Text::as_str));
        self.effects.commands_digest = digest((self.effects.commands_digest, words));

        // A command that deletes the data each time hides one that only does so once.
        let earlier = self.effects.erasure.take();
        let erasures = [
            earlier,
            first_erasure(&script.commands, dirs),
            one_time_erasure(&self.reader.sources, &script.commands, dirs),
        ];
        self.effects.erasure = erasures.into_iter().flatten().min_by_key(|erasure| erasure.marker.is_some());
        self.effects.created_files.extend(created_files(&script.commands).map(str::to_owned));
        unknown_command_digests(&self.reader.sources, script, &effective_code, dirs)
    }
}

/// Returns `true` if a container runs a program whose effect is unknown. Without a command, it runs that of its image.
fn starts_opaque_program(start: &UnfilteredStart) -> bool {
    start.code.is_empty()
        || start.script.commands.iter().any(|command| runs_opaque_program(&start.script, command))
}

fn digest_of_image_and_variables(service: &Process) -> u64 {
    let variables = service
        .environment
        .iter()
        .map(|variable| (variable.name.as_str(), variable.value.as_ref().map(Text::as_str)));
    digest((service.image.as_ref().map(Text::as_str), distinct(variables)))
}
