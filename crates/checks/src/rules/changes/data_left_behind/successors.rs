//! Who may get the disks of an earlier node that has no later one of its own.

use crate::base::changes::whole::WholeChange;
use crate::base::prelude::*;
use kraftlint_model::compose::stage::{Stage, StageKind};
use kraftlint_reading::by_name;
use kraftlint_reading::compose::{ComposeStart, StartEvidence};
use kraftlint_reading::source::Sources;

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
    SameProject { folder: &'m str, target: Target<'m>, disk: String, id: Option<i32> },
    /// This service still keeps its data, so only a developer's copy of it may be gone.
    Original { file: &'m str, service: &'m str },
    /// New nodes have this disk, but there are too many to say which one it is.
    NewOwner { disk: String, machine: Vec<String> },
    /// This file is now filled in for each host.
    Template { file: &'m str },
    /// One node stands for all copies of the workload.
    AllCopies { folder: &'m str, workload: &'m str },
    /// The container and its mount are still there, but it is not known to run Kafka.
    Container { file: &'m str, name: &'m str, mount: &'m str },
}

/// Where a command starts a Compose project.
#[derive(Clone, PartialEq, Eq, Hash)]
struct Target<'m> {
    project: &'m str,
    /// The machines that the command names. Empty for the local one.
    hosts: &'m [String],
    /// The project directory on that machine, if a script shows it.
    directory: Option<&'m str>,
}

impl<'c, 'm> Successors<'c, 'm> {
    pub(super) fn new(cx: &'c WholeChange<'m>) -> Successors<'c, 'm> {
        let (model, sources) = (cx.model, cx.sources);
        let mut signs = HashSet::default();

        for node in cx.clusters.iter().flat_map(|change| &change.nodes) {
            let Some(new) = node.after else { continue };
            let folder = own_folder(new);
            // No command starts a base that has only now become a stage, so nothing shows that it gets any disk.
            let is_assumed =
                model.stage_of(new.process).is_some_and(|stage| stage.kind == StageKind::Assumed);
            if is_assumed && node.before.is_none() {
                continue;
            }
            for disk in model.disks_of(new) {
                for target in targets(model, new).into_iter().flatten().filter(|_| node.before.is_some()) {
                    signs.insert(Sign::SameProject { folder, target, disk: disk.clone(), id: new.id() });
                }
                signs.insert(match node.before {
                    Some(_) => Sign::Alternative { folder, disk, id: new.id() },
                    None => Sign::NewOwner { disk, machine: new.machine_names() },
                });
            }
            if node.before.is_some() && model.keeps_data(new) {
                signs.extend(original(model, sources, new));
            }
            if new.host.is_some() {
                signs.insert(Sign::Template { file: sources.name(new.anchor.file) });
            }
            if let Some(process) = model.process_of(new)
                && model.instance_count(new) != Some(1)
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
        let (folder, disks) = (own_folder(old), model.disks_of(old));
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
        let is_stage = model
            .stage_of(old.process)
            .is_some_and(|stage| !stage.name.is_empty() && stage.evidence != StartEvidence::BaseAlone);
        let target = only_target(model, old);
        if model.stage_of(old.process).is_some_and(is_for_development)
            && target.as_ref().is_some_and(Target::is_local)
        {
            signs.extend(original(model, sources, old));
        }
        let target = target.filter(|_| only_has_own_overlay(model, old));
        for disk in disks {
            signs.push(Sign::NewOwner { disk: disk.clone(), machine: old.machine_names() });
            signs.extend(target.clone().map(|target| Sign::SameProject {
                folder,
                target,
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
    let Some((stage, project)) = model.stage_of(node.process).zip(model.deployment_of(node.process)) else {
        return false;
    };
    let starts = node.process.and_then(|at| model.compose.stages.starts.get(&at.deployment));
    let has_values =
        starts.is_some_and(|starts| starts.all.iter().any(ComposeStart::has_env_files_or_variables));
    stage.distinguishing_file.is_some_and(|file| project.files.contains(&file)) && !has_values
}

fn is_for_development(stage: &Stage) -> bool {
    stage.kind == StageKind::Trial && by_name::is_for_development(&stage.name)
}

fn original<'m>(model: &'m Model, sources: &'m Sources, node: &Node) -> Option<Sign<'m>> {
    let process = model.process_of(node)?;
    Some(Sign::Original { file: sources.name(process.file), service: process.name.as_str() })
}

impl Target<'_> {
    fn is_local(&self) -> bool {
        self.hosts.is_empty()
    }
}

/// Where each command starts the node's Compose project. An entry is `None` if it is not known which machine that is.
fn targets<'m>(model: &'m Model, node: &Node) -> Vec<Option<Target<'m>>> {
    let Some((project, process)) = model.project_name(node).zip(node.process) else { return Vec::new() };
    let target = |hosts| Target {
        project: project.name.as_deref().unwrap_or_default(),
        hosts,
        directory: project.host_launch.as_ref().map(|site| site.folder.as_str()),
    };

    let starts = model.compose.stages.starts.get(&process.deployment).map_or(&[][..], |starts| &starts.all);
    let mut targets = Vec::new();
    for start in starts.iter().filter(|start| start.is_remote || start.is_stack_deploy) {
        if is_repeated(start, starts) {
            continue;
        }
        let is_named = !start.hosts.is_empty() && !start.hosts.iter().any(|host| host.has_hole());
        targets.push((is_named && !start.is_stack_deploy).then(|| target(&start.hosts)));
    }
    if targets.is_empty() && project.host_launch.is_none() {
        targets.push(Some(target(&[])));
    }
    targets
}

/// Whether the search in the text of a script has found a command that was also parsed.
fn is_repeated(start: &ComposeStart, all: &[ComposeStart]) -> bool {
    let script = |start: &ComposeStart| start.routine.as_ref().map(|(file, _)| file.clone());
    start.verb_span.is_none()
        && all
            .iter()
            .any(|other| other.verb_span.is_some() && other.is_remote && script(other) == script(start))
}

/// Where the node's Compose project is started, if that is known and the same for all of its commands.
fn only_target<'m>(model: &'m Model, node: &Node) -> Option<Target<'m>> {
    let mut targets = targets(model, node).into_iter();
    let first = targets.next()??;
    targets.all(|other| other.as_ref() == Some(&first)).then_some(first)
}

/// The hosts of one compose file share its folder, but not their disks.
pub(super) fn own_folder(node: &Node) -> &str {
    node.host.as_ref().map_or(&node.folder, |host| &host.folder)
}
