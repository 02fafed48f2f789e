//! The commands that run when a node starts: its own, and those of the containers that have its disk.

use super::pod_commands::Workloads;
use crate::shared::delivery::Mark;
use crate::shared::prelude::*;
use knowledge::image::scripts::mentions_entrypoint;
use knowledge::script::{Shell, called_script, harm};
use model::handling::{Erasure, Handling};
use model::storage::disks::{DataDir, Disk};
use model::storage::mounts::is_at_or_below;

/// Reads them for one node.
pub(super) struct Commands<'c> {
    pub(super) reader: &'c Reader<'c>,
    pub(super) model: &'c Model,
    pub(super) workloads: &'c Workloads<'c>,
    pub(super) node: &'c Node,
    pub(super) found: &'c mut Handling,
}

/// A lasting data directory, as a command sees it.
pub(super) struct Seen<'m> {
    path: String,
    for_kafka: &'m str,
}

impl Commands<'_> {
    pub(super) fn read(&mut self) {
        let (model, node) = (self.model, self.node);
        let Some(own) = model.process_of(node) else { return self.on_host() };

        let all = model.data_dirs(node);
        self.in_container(own, &seen(&all, |dir| Some(dir.path.to_owned())));
        // Unlike the other containers of a pod, these have their variables and mounted scripts.
        for init in &own.preparations {
            self.in_container(init, &seen(&all, |dir| in_init_container(own, init, dir)));
        }
        if let Some((pod, deployment)) = model.pod(node).zip(model.deployment_of(node.process)) {
            for command in self.workloads.commands(&deployment.folder, &own.workload().name) {
                let dirs = seen(&all, |dir| command.path_of(pod.volume_at(dir.path)?, dir.below_mount()));
                self.add(&command.script, &dirs);
            }
        }

        let project = model.deployment_of(node.process).filter(|project| !project.is_kubernetes());
        for other in project.into_iter().flat_map(|project| &project.processes) {
            if !other.has_command() || other.mounts.is_empty() || !other.workload().profiles.is_empty() {
                continue;
            }
            let dirs = seen(&all, |dir| in_other_service(other, dir));
            if !dirs.is_empty() && !std::ptr::eq(other, own) {
                self.beside_node(other, &dirs);
            }
        }
    }

    fn beside_node(&mut self, service: &Process, dirs: &[Seen<'_>]) {
        let own = std::mem::take(&mut self.found.unknown_commands);
        self.in_container(service, dirs);

        let unknown = std::mem::replace(&mut self.found.unknown_commands, own);
        if !unknown.is_empty() {
            self.found.other_services.insert(service.name.to_string(), unknown);
        }
    }

    fn on_host(&mut self) {
        let dirs = on_machine(self.model, self.node);
        for start in &self.node.starts {
            let sources = &self.reader.sources;
            self.found.scripts.insert(sources.name(sources.origin(start.span).file).to_owned());
            self.add(&self.reader.script(start.span.file), &dirs);
        }
    }

    fn in_container(&mut self, process: &Process, dirs: &[Seen<'_>]) {
        if !process.has_command() {
            return;
        }
        let variables =
            process.environment.iter().filter_map(|one| Some((one.name.clone(), one.value.clone()?)));
        let variables = Vec::from_iter(variables);
        let shell = Shell { variables: &variables, ..Shell::default() };

        let script = shell.argv(&Vec::from_iter(process.words().cloned()));
        self.add(&script, dirs);
        for file in script.commands.iter().filter_map(called_script) {
            if let Some(code) = self.mounted(process, file.as_str()) {
                self.found.scripts.insert(self.reader.sources.name(code.file()).to_owned());
                self.add(&shell.words(code.slice()), dirs);
            }
        }
    }

    fn mounted(&self, process: &Process, file: &str) -> Option<Text> {
        let mount = process.mount_at(file)?;
        if let MountSource::Content(code) = &mount.source {
            return Some(code.clone());
        }
        let id = self.reader.sources.find(&mount.on_host(file)?)?;
        Some(script::text_of(id, self.reader.sources.file(id).bytes()))
    }

    fn add(&mut self, script: &Script, dirs: &[Seen<'_>]) {
        for command in &script.commands {
            let is_of_image = called_script(command).map(Text::as_str).is_some_and(mentions_entrypoint);
            if is_of_image || script.functions.contains(command.program()) || harm::is_understood(command) {
                continue;
            }

            let written = self.reader.sources.text(command.span);
            let words = Vec::from_iter(written.split_whitespace().chain(command.texts()));
            self.found
                .unknown_commands
                .insert(Mark::new((words, command.is_conditional), command.span).digest);

            if self.found.erasure.is_none() && !command.is_conditional && command.hosts.is_empty() {
                let folders = harm::removed_folders(command);
                self.found.erasure =
                    folders.iter().find_map(|one| erased_by(one.as_str(), command.span, dirs));
            }
        }
    }
}

/// What it means for these `dirs` that `folder` is removed, or all that is in it.
pub(super) fn erased_by(folder: &str, place: Span, dirs: &[Seen<'_>]) -> Option<Erasure> {
    let folder = folder.trim_end_matches("/*").trim_end_matches('/');
    if !folder.starts_with('/') || folder.contains(reading::text::HOLE) {
        return None;
    }
    let dir = dirs.iter().find(|dir| is_at_or_below(&dir.path, folder))?;
    Some(Erasure { place, dir: dir.for_kafka.to_owned() })
}

pub(super) fn on_machine<'m>(model: &'m Model, node: &'m Node) -> Vec<Seen<'m>> {
    seen(&model.data_dirs(node), |dir| (dir.disk == Disk::Machine).then(|| dir.inside.clone()))
}

fn seen<'m>(dirs: &[DataDir<'m>], path: impl Fn(&DataDir<'_>) -> Option<String>) -> Vec<Seen<'m>> {
    let lasting = dirs.iter().filter(|dir| dir.lasts());
    lasting.filter_map(|dir| Some(Seen { path: path(dir)?, for_kafka: dir.path })).collect()
}

fn in_init_container(own: &Process, init: &Process, dir: &DataDir<'_>) -> Option<String> {
    let mount = dir.mount?;
    let (_, volume) = own.shared_volumes.iter().find(|(target, _)| target == mount.path())?;
    let in_volume = path::join(volume, dir.below_mount());

    let mut volumes =
        init.shared_volumes.iter().map(|(target, folder)| (target, folder.trim_end_matches('/')));
    let (target, folder) = volumes.find(|(_, folder)| is_at_or_below(&in_volume, folder))?;
    Some(format!("{target}{}", in_volume.strip_prefix(folder)?))
}

fn in_other_service(other: &Process, dir: &DataDir<'_>) -> Option<String> {
    let own = &dir.mount?.source;
    let is_same = |mount: &&Mount| match (own, &mount.source) {
        (MountSource::Volume(own), MountSource::Volume(theirs)) => own.as_str() == theirs.as_str(),
        (MountSource::Bind(_, Some(own)), MountSource::Bind(_, Some(theirs))) => own == theirs,
        _ => false,
    };
    let mount = other.mounts.iter().filter(|mount| !mount.read_only).find(is_same)?;
    Some(path::join(mount.path(), dir.below_mount()))
}
