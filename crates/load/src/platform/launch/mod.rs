//! The calls of Compose in scripts, makefiles, units and pipelines: which files they start, and which disks their `-p` and `--env-file` choose.

mod calls;
mod demands;
mod list;
mod reread;

pub(crate) use calls::LaunchedProjects;
pub(super) use list::list_calls;
pub(crate) use list::surroundings;

use std::rc::Rc;
use std::sync::Arc;

use crate::shared::prelude::*;
use crate::shared::shell::routines::Routine;
use calls::{ComposeVerb, ProjectCall};
use kraftlint_model::compose::launch::{LaunchCommand, MountedDisks, ProjectLaunch, StartOptions};
use kraftlint_model::files::note::FileNote;
use kraftlint_model::{DeploymentRef, Platform};
use kraftlint_reading::budget::{Budget, beyond};
use kraftlint_reading::compose::StartEvidence;
use kraftlint_reading::text::Holes as _;
use list::NOT_FOLLOWED;

/// A `docker compose up` that leaves its project running.
type Up<'r> = (&'r Routine, &'r ProjectCall);

/// A routine, and its calls for known projects.
type Read<'r> = (&'r Routine, Vec<ProjectCall>);

pub(super) fn read(reader: &mut Reader<'_>, model: &mut Model) {
    let mut all = Vec::new();
    for (at, project) in model.deployments.entries() {
        if let (Platform::Compose, Some(first)) = (&project.platform, project.files.first()) {
            all.push((at, *first));
        }
    }
    let Some((_, any_file)) = all.first() else { return };
    if reader.calls.is_empty() && !reader.options.is_compared {
        return;
    }

    let (listed, projects) = (Rc::clone(&reader.calls), LaunchedProjects::of(&reader.sources, model));
    let mut routines = Vec::new();
    for one in listed.iter().filter(|one| one.is_lasting()) {
        routines.push((&one.routine, one.compose_calls().filter_map(|call| projects.call(call)).collect()));
    }

    let budget = Budget::default();
    if let Err(limit) = budget.part(|| add_launches(reader, model, &all, &routines, &budget)) {
        reader.log.left_out.push(beyond(limit, Span::new(*any_file, 0..0), NOT_FOLLOWED));
    }
}

/// Marks the files that run Compose as used, because their commands say how a project is started. `notes` are sorted by path.
pub(crate) fn note_scripts(reader: &Reader<'_>, notes: &mut [FileNote]) {
    for one in reader.calls.iter().filter(|one| one.compose_calls().next().is_some()) {
        let name = reader.sources.name(one.routine.file);
        let position = notes.binary_search_by(|note| note.path.as_str().cmp(name)).ok();
        if let Some(note) = position.and_then(|at| notes.get_mut(at)).filter(|note| !note.used) {
            (note.used, note.what) = (true, "commands for Compose".to_owned());
        }
    }
}

fn add_launches(
    reader: &mut Reader<'_>,
    model: &mut Model,
    all: &[(DeploymentRef, FileId)],
    routines: &[Read<'_>],
    budget: &Budget,
) {
    let is_compared = reader.options.is_compared;
    let ups = ups_by_project(routines);
    let of_hosts: HashSet<String> =
        model.deployments.iter().filter_map(|one| env_file_of_host(reader, one)).collect();
    let earlier = reader.options.earlier.into_iter().flat_map(|side| side.model.compose.launches.values());
    let earlier: HashMap<&str, &ProjectLaunch> =
        earlier.map(|launch| (launch.key.as_str(), launch)).collect();
    let mut disks = KnownDisks { known: HashMap::default(), budget };

    for (at, first) in all {
        let stages = &model.compose.stages;
        let stage = stages
            .all
            .get(at)
            .filter(|stage| stage.basis != StartEvidence::User)
            .map(|stage| stage.name.clone());
        let starts = stages.starts.get(at).map(|starts| starts.all.clone()).unwrap_or_default();
        let was =
            stages.earlier.get(at).and_then(|was| reader.options.earlier?.model.compose.launches.get(was));
        let Some(project) = model.deployments.get_mut(*at) else { continue };
        let ups = ups.get(first).map_or(&[][..], Vec::as_slice);
        if !budget.keep(ups.len() * size_of::<LaunchCommand>()) {
            return;
        }

        let own_file = env_file_of_host(reader, project);
        let is_one_of_several = stage.is_some() || project.host.is_some() && !starts.is_empty();
        let is_own = |call: &ProjectCall| match &own_file {
            _ if is_one_of_several => starts.iter().any(|start| start.place == Some(call.place)),
            Some(file) => call.options.env_files.contains(file),
            None => !call.options.env_files.iter().any(|file| of_hosts.contains(file)),
        };
        let own = Vec::from_iter(ups.iter().copied().filter(|(_, call)| is_own(call)));

        let own_name =
            stage.as_ref().or(own_file.as_ref()).or(project.host.as_ref().map(|host| &host.folder));
        let key = match was {
            Some(was) => was.key.clone(),
            None => format!("{} {}", reader.sources.name(*first), own_name.map_or("", String::as_str)),
        };
        let options = options_to_follow(reader, &own, earlier.get(key.as_str()).copied());
        if let Some(name) = &options.name {
            reread::rename(reader, project, starts.first(), name);
        }

        let own_commands = own.iter().map(|(_, call)| call.place).collect();
        let mut launch = ProjectLaunch { key, options, own_commands, ..ProjectLaunch::default() };
        if is_compared {
            launch.starts = ups.iter().map(|up| disks.start(reader, project, *up, is_own(up.1))).collect();
        }
        model.compose.launches.insert(*at, launch);
    }
}

fn env_file_of_host(reader: &Reader<'_>, project: &Deployment) -> Option<String> {
    project.host.as_ref()?;
    Some(reader.sources.name(*project.env_files.last()?).to_owned())
}

fn ups_by_project<'r>(routines: &'r [Read<'r>]) -> HashMap<FileId, Vec<Up<'r>>> {
    let mut ups: HashMap<FileId, Vec<Up<'_>>> = HashMap::default();
    for (routine, calls) in routines {
        let mut copies = Groups::default();
        calls.iter().for_each(|call| copies.add((call.project, &call.options.name), call));

        let lasting = copies.into_values().filter(|calls| leave_running(calls)).flatten();
        for call in lasting.filter(|call| call.verb == ComposeVerb::Up) {
            ups.entry(call.project).or_default().push((routine, call));
        }
    }
    ups
}

/// Do these calls for one project leave it running? A test takes it down in the end.
fn leave_running(calls: &[&ProjectCall]) -> bool {
    let last = calls.iter().rfind(|call| call.verb == ComposeVerb::Up || !call.is_conditional);
    last.is_some_and(|call| call.verb == ComposeVerb::Up)
}

/// Those on which all commands agree. A command that is only added or removed does not move a cluster that
/// runs, so the earlier options stay unless the commands agree in both revisions.
fn options_to_follow(reader: &Reader<'_>, own: &[Up<'_>], earlier: Option<&ProjectLaunch>) -> StartOptions {
    let mut chosen = agreed(own.iter().map(|(_, call)| &call.options));
    if let Some(earlier) = earlier {
        let before = agreed(earlier.starts.iter().filter(|start| start.is_own).map(|start| &start.options));
        let is_readable = chosen.is_some_and(|options| reread::unread(reader, options).is_empty());
        if before != Some(&earlier.options) || !is_readable {
            chosen = Some(&earlier.options);
        }
    }

    let mut options = chosen.cloned().unwrap_or_default();
    if !reread::unread(reader, &options).is_empty() {
        options.env_files.clear();
    }
    options
}

fn agreed<'o>(mut all: impl Iterator<Item = &'o StartOptions>) -> Option<&'o StartOptions> {
    let first = all.next()?;
    let is_known = !first.name.as_ref().is_some_and(|name| name.has_hole());
    (is_known && all.all(|other| other == first)).then_some(first)
}

/// Reads a project once for each set of options.
struct KnownDisks<'r> {
    known: HashMap<(Vec<FileId>, &'r StartOptions), Arc<MountedDisks>>,
    budget: &'r Budget,
}

impl<'r> KnownDisks<'r> {
    fn start(
        &mut self,
        reader: &Reader<'_>,
        project: &Deployment,
        (routine, call): Up<'r>,
        is_own: bool,
    ) -> LaunchCommand {
        let disks = self.known.entry((project.files.clone(), &call.options)).or_insert_with(|| {
            let bytes = project.files.iter().map(|file| reader.sources.file(*file).bytes().len()).sum();
            if self.budget.spend(bytes) {
                reread::disks(reader, project, &call.options)
            } else {
                Arc::default()
            }
        });

        LaunchCommand {
            routine: routine.key(&reader.sources),
            place: call.place,
            options: call.options.clone(),
            written: call.written.clone(),
            is_own,
            unread: reread::unread(reader, &call.options),
            disks: Arc::clone(disks),
        }
    }
}
