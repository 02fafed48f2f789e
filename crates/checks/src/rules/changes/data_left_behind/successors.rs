//! Who may get the disks of an earlier node that has no later one of its own.

use crate::base::changes::whole::WholeChange;
use crate::base::prelude::*;
use model::change::{disks, machine_names};
use model::project_name::ProjectName;
use model::stage::{Stage, Stages};
use reading::compose::{Basis, Start};

/// What the later revision has in place of such nodes.
pub(super) struct Successors<'c, 'm> {
    cx: &'c WholeChange<'m>,
    signs: HashSet<Sign<'m>>,
}

#[derive(PartialEq, Eq, Hash)]
enum Sign<'m> {
    /// Another file in the folder runs the node on the same disk.
    Alternative { folder: &'m str, disk: String, id: Option<i32> },
    /// Another start of the same Compose project does that.
    SameProject { folder: &'m str, project: &'m str, disk: String, id: Option<i32> },
    /// New nodes have this disk, but there are too many to say which one it is.
    NewOwner { disk: String, machine: Vec<String> },
    /// This file is now filled in for each host.
    Template { file: &'m str },
    /// One node stands for all copies of the workload.
    AllCopies { folder: &'m str, workload: &'m str },
    /// The container and its mount are still there, but it is not known to run Kafka.
    Container { file: &'m str, name: &'m str, mount: &'m str },
}

impl<'c, 'm> Successors<'c, 'm> {
    pub(super) fn new(cx: &'c WholeChange<'m>) -> Successors<'c, 'm> {
        let (model, sources) = (cx.model, cx.sources);
        let mut signs = HashSet::default();

        for node in cx.clusters.iter().flat_map(|change| &change.nodes) {
            let Some(new) = node.after else { continue };
            let folder = own_folder(new);
            for disk in disks(model, new) {
                if let Some(project) = local_project(model, new).filter(|_| node.before.is_some()) {
                    signs.insert(Sign::SameProject { folder, project, disk: disk.clone(), id: new.id() });
                }
                signs.insert(match node.before {
                    Some(_) => Sign::Alternative { folder, disk, id: new.id() },
                    None => Sign::NewOwner { disk, machine: machine_names(new) },
                });
            }
            if new.host.is_some() {
                signs.insert(Sign::Template { file: sources.name(new.anchor.file) });
            }
            if let Some(process) = model.process_of(new)
                && model.copies(new) != Some(1)
            {
                signs.insert(Sign::AllCopies { folder, workload: process.name.as_str() });
            }
        }

        for (_, process) in model.processes().filter(|(at, _)| model.node_of(*at).is_none()) {
            let (file, name) = (sources.name(process.name.file()), process.name.as_str());
            signs.extend(process.mounts.iter().map(|mount| Sign::Container {
                file,
                name,
                mount: mount.path(),
            }));
        }
        Successors { cx, signs }
    }

    pub(super) fn may_exist(&self, old: &'m Node) -> bool {
        self.cx.may_be_unread(&old.files, self.cx.before.model.variant_of(old))
            || self.signs_of(old).iter().any(|sign| self.signs.contains(sign))
    }

    fn signs_of(&self, old: &'m Node) -> Vec<Sign<'m>> {
        let (model, sources) = (&self.cx.before.model, &self.cx.before.report.sources);
        let (folder, disks) = (own_folder(old), disks(model, old));
        let mut signs = Vec::new();

        if let Some(process) = model.process_of(old) {
            let (file, name) = (sources.name(process.name.file()), process.name.as_str());
            let mounts = model.data_dirs(old).into_iter().filter_map(|dir| dir.mount);
            signs.extend(mounts.map(|mount| Sign::Container { file, name, mount: mount.path() }));
            signs.push(Sign::AllCopies { folder, workload: name });
        }

        if old.host.is_none() {
            signs.push(Sign::Template { file: sources.name(old.anchor.file) });
        }
        // Another stage has disks of the same names, but not this data.
        let is_stage = Stage::of(model, old)
            .is_some_and(|stage| !stage.name.is_empty() && stage.basis != Basis::BaseAlone);
        let project = local_project(model, old).filter(|_| only_has_own_overlay(model, old));
        for disk in disks {
            signs.push(Sign::NewOwner { disk: disk.clone(), machine: machine_names(old) });
            signs.extend(project.map(|project| Sign::SameProject {
                folder,
                project,
                disk: disk.clone(),
                id: old.id(),
            }));
            signs.extend((!is_stage).then(|| Sign::Alternative { folder, disk, id: old.id() }));
        }
        signs
    }
}

/// Whether only an overlay sets the node's stage apart. Values of its own usually mean another machine.
fn only_has_own_overlay(model: &Model, node: &Node) -> bool {
    let Some((stage, project)) = Stage::of(model, node).zip(model.deployment_of(node.process)) else {
        return false;
    };
    let starts = node.process.and_then(|at| Stages::of(model).starts.get(&at.deployment));
    let has_values = starts.is_some_and(|starts| starts.all.iter().any(Start::has_values));
    stage.own_file.is_some_and(|file| project.files.contains(&file)) && !has_values
}

/// The name of its Compose project, unless a command deploys that to another machine.
fn local_project<'m>(model: &'m Model, node: &Node) -> Option<&'m str> {
    let project = ProjectName::of(model, node)?;
    let starts = Stages::of(model).starts.get(&node.process?.deployment);
    let is_remote =
        starts.is_some_and(|starts| starts.all.iter().any(|start| start.is_remote || start.is_stack));
    (project.site.is_none() && !is_remote).then(|| project.name.as_deref().unwrap_or_default())
}

/// The hosts of one compose file share its folder, but not their disks.
pub(super) fn own_folder(node: &Node) -> &str {
    node.host.as_ref().map_or(&node.folder, |host| &host.folder)
}
