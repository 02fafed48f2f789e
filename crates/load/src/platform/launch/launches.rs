//! Builds the [`ProjectLaunch`] of each Compose project from the `docker compose up` commands that leave it running.

use std::sync::Arc;

use super::calls::{ComposeVerb, ProjectCall};
use super::reread;
use crate::shared::prelude::*;
use crate::shared::shell::routines::Routine;
use kraftlint_model::DeploymentRef;
use kraftlint_model::compose::launch::{LaunchCommand, MountedDisks, ProjectLaunch, StartOptions};
use kraftlint_reading::budget::Budget;
use kraftlint_reading::compose::{ComposeStart, StartEvidence};
use kraftlint_reading::text::Holes as _;

/// A Compose project, with the file by which commands are matched to it.
pub(super) struct ProjectToLaunch {
    pub(super) deployment: DeploymentRef,
    pub(super) first_file: FileId,
}

/// A routine, with its `up` and `down` commands for known projects.
pub(super) struct RoutineProjectCalls<'r> {
    pub(super) routine: &'r Routine,
    pub(super) calls: Vec<ProjectCall>,
}

/// A `docker compose up` that leaves its project running.
#[derive(Clone, Copy)]
struct Up<'r> {
    routine: &'r Routine,
    call: &'r ProjectCall,
}

/// Adds a launch to `model` for each of the `projects`, until the `budget` runs out.
pub(super) fn add_to_model(
    reader: &mut Reader<'_>,
    model: &mut Model,
    projects: &[ProjectToLaunch],
    routines: &[RoutineProjectCalls<'_>],
    budget: &Budget,
) {
    let ups_by_file = ups_by_first_file(routines);
    let earlier =
        reader.options.earlier.into_iter().flat_map(|revision| revision.model.compose.launches.values());
    let mut builder = LaunchBuilder {
        host_env_files: model
            .deployments
            .iter()
            .filter_map(|project| host_env_file(reader, project))
            .collect(),
        earlier_by_key: earlier.map(|launch| (launch.key.as_str(), launch)).collect(),
        disks_cache: HashMap::default(),
        budget,
    };

    for project in projects {
        let ups = ups_by_file.get(&project.first_file).map(Vec::as_slice).unwrap_or_default();
        let stage = ProjectStage::new(reader, model, project.deployment);
        let Some(deployment) = model.deployments.get_mut(project.deployment) else { continue };
        if !budget.spend_bytes(ups.len() * size_of::<LaunchCommand>()) {
            return;
        }
        let launch = builder.build(reader, deployment, project.first_file, stage, ups);
        model.compose.launches.insert(project.deployment, launch);
    }
}

/// What distinguishes a project from the others that have the same files.
struct ProjectStage {
    /// `None` if the project is not a stage, or if the user has named its files.
    name: Option<String>,
    starts: Vec<ComposeStart>,
    /// The key of the project's launch in the earlier revision.
    earlier_key: Option<String>,
}

impl ProjectStage {
    fn new(reader: &Reader<'_>, model: &Model, project: DeploymentRef) -> ProjectStage {
        let stages = &model.compose.stages;
        let stage = stages.by_project.get(&project).filter(|stage| stage.evidence != StartEvidence::User);
        let earlier_launch = stages
            .earlier_projects
            .get(&project)
            .and_then(|earlier_project| reader.options.earlier?.model.compose.launches.get(earlier_project));
        ProjectStage {
            name: stage.map(|stage| stage.name.clone()),
            starts: stages.starts.get(&project).map(|starts| starts.all.clone()).unwrap_or_default(),
            earlier_key: earlier_launch.map(|launch| launch.key.clone()),
        }
    }
}

/// Builds the launches of all projects, and holds the lookup tables that they share.
struct LaunchBuilder<'r> {
    /// The env file of each host on which any project runs.
    host_env_files: HashSet<String>,
    /// The launches of the earlier revision.
    earlier_by_key: HashMap<&'r str, &'r ProjectLaunch>,
    /// The disks for each combination of compose files and options, so that each combination is read once.
    disks_cache: HashMap<(Vec<FileId>, &'r StartOptions), Arc<MountedDisks>>,
    budget: &'r Budget,
}

impl<'r> LaunchBuilder<'r> {
    /// Returns the launch of `project`, and gives the project the name that its commands agree on.
    ///
    /// `ups` also has the commands that start the same files for another host or stage. If two revisions are compared, the launch lists
    /// all of them, each with the disks that it would mount.
    fn build(
        &mut self,
        reader: &mut Reader<'_>,
        project: &mut Deployment,
        first_file: FileId,
        stage: ProjectStage,
        ups: &[Up<'r>],
    ) -> ProjectLaunch {
        let env_file = host_env_file(reader, project);
        // A stage or host with known starts owns exactly their commands. Otherwise the `--env-file` of a command says which host it is for.
        let is_matched_by_starts =
            stage.name.is_some() || (project.host.is_some() && !stage.starts.is_empty());
        let host_env_files = &self.host_env_files;
        let starts_project = |call: &ProjectCall| {
            if is_matched_by_starts {
                return stage.starts.iter().any(|start| start.verb_span == Some(call.place));
            }
            match &env_file {
                Some(file) => call.options.env_files.contains(file),
                None => !call.options.env_files.iter().any(|file| host_env_files.contains(file)),
            }
        };
        let project_calls = Vec::from_iter(ups.iter().map(|up| up.call).filter(|call| starts_project(call)));

        // The key identifies the launch across revisions, so a project keeps that of its predecessor.
        let key = stage.earlier_key.unwrap_or_else(|| {
            let host_folder = project.host.as_ref().map(|host| host.folder.as_str());
            let variant = stage.name.as_deref().or(env_file.as_deref()).or(host_folder).unwrap_or_default();
            format!("{} {variant}", reader.sources.name(first_file))
        });
        let options =
            effective_options(reader, &project_calls, self.earlier_by_key.get(key.as_str()).copied());
        if let Some(name) = &options.name {
            reread::rename_project(reader, project, stage.starts.first(), name);
        }

        let up_commands = project_calls.iter().map(|call| call.place).collect();
        let mut launch = ProjectLaunch { key, options, up_commands, ..ProjectLaunch::default() };
        if reader.options.is_compared {
            for up in ups {
                let cache_entry = self.disks_cache.entry((project.files.clone(), &up.call.options));
                let disks =
                    cache_entry.or_insert_with(|| read_disks(reader, project, &up.call.options, self.budget));
                launch.starts.push(launch_command(reader, *up, disks, starts_project(up.call)));
            }
        }
        launch
    }
}

/// Returns the disks that `project` mounts with these `options`, or none if the `budget` has run out.
fn read_disks(
    reader: &Reader<'_>,
    project: &Deployment,
    options: &StartOptions,
    budget: &Budget,
) -> Arc<MountedDisks> {
    let bytes = project.files.iter().map(|file| reader.sources.file(*file).bytes().len()).sum();
    if budget.spend_steps(bytes) { reread::mounted_disks(reader, project, options) } else { Arc::default() }
}

fn launch_command(
    reader: &Reader<'_>,
    up: Up<'_>,
    disks: &Arc<MountedDisks>,
    is_for_this_project: bool,
) -> LaunchCommand {
    LaunchCommand {
        routine: up.routine.key(&reader.sources),
        place: up.call.place,
        options: up.call.options.clone(),
        written_options: up.call.options_text.clone(),
        is_for_this_project,
        unread_env_files: reread::missing_env_files(reader, &up.call.options),
        disks: Arc::clone(disks),
    }
}

/// Returns the path of the host's env file, if `project` was read for one of several hosts.
fn host_env_file(reader: &Reader<'_>, project: &Deployment) -> Option<String> {
    project.host.as_ref()?;
    Some(reader.sources.name(*project.env_files.last()?).to_owned())
}

/// Returns the `up` commands that leave a project running, by the first compose file of that project.
fn ups_by_first_file<'r>(routines: &'r [RoutineProjectCalls<'r>]) -> HashMap<FileId, Vec<Up<'r>>> {
    let mut ups: HashMap<FileId, Vec<Up<'_>>> = HashMap::default();
    for RoutineProjectCalls { routine, calls } in routines {
        let mut by_project = Groups::default();
        for call in calls {
            by_project.add((call.first_file, &call.options.name), call);
        }

        let lasting = by_project.into_values().filter(|calls| leave_project_running(calls)).flatten();
        for call in lasting.filter(|call| call.verb == ComposeVerb::Up) {
            ups.entry(call.first_file).or_default().push(Up { routine, call });
        }
    }
    ups
}

/// Returns `true` unless the `calls` for one project lack an `up`, or have an unconditional `down` after the last one, as a test does.
fn leave_project_running(calls: &[&ProjectCall]) -> bool {
    let last = calls.iter().rfind(|call| call.verb == ComposeVerb::Up || !call.is_conditional);
    last.is_some_and(|call| call.verb == ComposeVerb::Up)
}

/// Returns the options on which all `calls` agree, without the env files if one of them is missing.
///
/// Adding or removing a command does not move a running cluster. So the options of the `earlier` revision stay in effect, unless the
/// commands agree within each revision, and the new env files exist.
fn effective_options(
    reader: &Reader<'_>,
    calls: &[&ProjectCall],
    earlier: Option<&ProjectLaunch>,
) -> StartOptions {
    let mut chosen = agreed_options(calls.iter().map(|call| &call.options));
    if let Some(earlier) = earlier {
        let earlier_commands = earlier.starts.iter().filter(|start| start.is_for_this_project);
        let agreed_before = agreed_options(earlier_commands.map(|start| &start.options));
        let is_readable = chosen.is_some_and(|options| reread::missing_env_files(reader, options).is_empty());
        if agreed_before != Some(&earlier.options) || !is_readable {
            chosen = Some(&earlier.options);
        }
    }

    let mut options = chosen.cloned().unwrap_or_default();
    if !reread::missing_env_files(reader, &options).is_empty() {
        options.env_files.clear();
    }
    options
}

/// Returns the first of `options` if all are equal, and the project name has no unknown part.
fn agreed_options<'o>(mut options: impl Iterator<Item = &'o StartOptions>) -> Option<&'o StartOptions> {
    let first = options.next()?;
    if first.name.as_ref().is_some_and(|name| name.has_hole()) {
        return None;
    }
    options.all(|other| other == first).then_some(first)
}
