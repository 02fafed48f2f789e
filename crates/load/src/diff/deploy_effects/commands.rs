//! The commands that run when a node starts: its own, and those of the containers that have its disk.

use std::collections::BTreeSet;

use super::dirs::{VisibleDataDir, first_erasure, in_init_container, in_other_service, on_machine, seen};
use super::pod_commands::PodWorkloads;
use super::{unknown, variables};
use crate::shared::files::ansible_delivery::digest;
use crate::shared::prelude::*;
use kraftlint_model::deployments::start_commands::WholeStart;
use kraftlint_model::diff::deploy_effects::DeployEffects;
use kraftlint_model::storage::disks::DataDir;

/// Reads them for one node.
pub(super) struct NodeCommandReader<'c> {
    pub(super) reader: &'c Reader<'c>,
    pub(super) model: &'c Model,
    pub(super) workloads: &'c PodWorkloads<'c>,
    pub(super) node: &'c Node,
    pub(super) found: &'c mut DeployEffects,
}

impl NodeCommandReader<'_> {
    pub(super) fn read(&mut self) {
        let Some(process) = self.model.process_of(self.node) else { return self.on_host() };
        let dirs = self.model.data_dirs(self.node);
        self.found.unknown_commands = self.in_instance(process, &dirs);
        self.found.logged_variables = variables::only_logged(self.node, process);
        self.in_other_services(&dirs);
    }

    fn on_host(&mut self) {
        let dirs = on_machine(self.model, self.node);
        for file in self.node.starts.iter().map(|start| start.span.file) {
            let code = script::text_of(file, self.reader.sources.file(file).as_str());
            let unknown = self.add(&self.reader.script(file), &[code], &dirs);
            self.found.unknown_commands.extend(unknown);
        }
    }

    /// In the node's container, and in the others of its pod.
    fn in_instance(&mut self, process: &Process, all: &[DataDir<'_>]) -> BTreeSet<u64> {
        let started = process.started();
        let mut unknown =
            self.in_container(process, &started.whole, &seen(all, |dir| Some(dir.path.to_owned())));
        for (init, started) in process.preparations.iter().zip(&started.preparations) {
            let dirs = seen(all, |dir| in_init_container(process, init, dir));
            unknown.extend(self.in_container(init, started, &dirs));
        }

        // Hooks and sidecars only have their commands as they are written.
        if let Some((pod, deployment)) =
            self.model.pod(self.node).zip(self.model.deployment_of(self.node.process))
        {
            for command in self.workloads.commands(&deployment.folder, &process.workload().name) {
                let dirs = seen(all, |dir| command.path_of(pod.volume_at(dir.path)?, dir.below_mount()));
                unknown.extend(self.add(&script::parse_argv(&command.words), &command.words, &dirs));
            }
        }
        unknown
    }

    fn in_other_services(&mut self, all: &[DataDir<'_>]) {
        let (model, Some(own)) = (self.model, self.node.process) else { return };
        let Some(project) = model.deployment_of(Some(own)).filter(|project| !project.is_kubernetes()) else {
            return;
        };

        for (process, service) in project.processes.iter().enumerate() {
            if process == own.process || service.mounts.is_empty() || !service.workload().profiles.is_empty()
            {
                continue;
            }
            let dirs = seen(all, |dir| in_other_service(service, dir));
            if dirs.is_empty() {
                continue;
            }

            let started = &service.started().whole;
            let mut unknown = self.in_container(service, started, &dirs);
            // Another node is compared by itself.
            if runs_unread_program(started) && model.node_of(ProcessRef { process, ..own }).is_none() {
                unknown.insert(image_and_variables(service));
                unknown.extend(self.mounted_programs(service, &started.script, &dirs));
            }
            if !unknown.is_empty() {
                self.found.other_services.insert(service.name.to_string(), unknown);
            }
        }
    }

    /// Digests of the mounted files that its unread commands name, as in `python /tidy.py`.
    fn mounted_programs(&self, service: &Process, script: &Script, dirs: &[VisibleDataDir<'_>]) -> Vec<u64> {
        let unread = script.commands.iter().filter(|command| unknown::is_unread(script, command));
        let mut digests = Vec::new();
        for word in distinct(unread.flat_map(|command| command.texts())) {
            let mount = service.mount_at(word).filter(|mount| mount.beside().is_some());
            let Some(file) = mount.and_then(|mount| mount.on_host(word)) else { continue };
            if self.reader.files.kind(&file) == Kind::File
                && !dirs.iter().any(|dir| dir.may_be_meant_by(word))
            {
                digests.push(digest(self.reader.files.read(&file).ok()));
            }
        }
        digests
    }

    fn in_container(
        &mut self,
        process: &Process,
        started: &WholeStart,
        dirs: &[VisibleDataDir<'_>],
    ) -> BTreeSet<u64> {
        for name in distinct(variables::named_in(&started.code)) {
            if let Some(value) = process.variable(name).and_then(|variable| variable.value.clone()) {
                self.found.read_variables.insert((process.name.to_string(), name.to_owned()), value);
            }
        }
        self.add(&started.script, &started.code, dirs)
    }

    /// Notes whether a script deletes one of these `dirs`, and returns its unknown commands.
    fn add(&mut self, script: &Script, code: &[Text], dirs: &[VisibleDataDir<'_>]) -> BTreeSet<u64> {
        self.found.scripts.extend(code.iter().map(Text::span));
        let code = Vec::from_iter(code.iter().map(script::effective_code));
        self.found.code = digest((self.found.code, &code));
        self.found.commands =
            digest((self.found.commands, Vec::from_iter(script.own_words().map(Text::as_str))));

        if self.found.erasure.is_none() {
            self.found.erasure = first_erasure(&script.commands, dirs);
        }
        unknown::digests(&self.reader.sources, script, &code, dirs)
    }
}

/// Without a command, it is that of the image.
fn runs_unread_program(started: &WholeStart) -> bool {
    started.code.is_empty()
        || started.script.commands.iter().any(|command| unknown::is_unread(&started.script, command))
}

fn image_and_variables(service: &Process) -> u64 {
    let variables = service
        .environment
        .iter()
        .map(|variable| (variable.name.as_str(), variable.value.as_ref().map(Text::as_str)));
    digest((service.image.as_ref().map(Text::as_str), distinct(variables)))
}
