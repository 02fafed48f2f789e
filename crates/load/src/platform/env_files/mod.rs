//! One compose file or property file for all hosts, with an env file for each: `hosts/heron1.env`, `.env.node1`. Env files for stages
//! are further ways to start a project, if no command names them.

mod envsubst;
mod projects;
mod sourced;
mod targets;

use std::collections::BTreeMap;
use std::sync::Arc;

use super::compose::StartedProject;
use super::machines::TemplatedMachines;
use super::{copies, docker};
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use kraftlint_model::Platform;
use kraftlint_reading::budget::{Budget, BudgetLimit, beyond};
use kraftlint_reading::compose::{self, ComposeProblem, ComposeProject, ComposeStarts};
use kraftlint_reading::{dotenv, jinja};
use targets::{EnvTarget, EnvTemplate, TargetEnvFile};

/// How many folders are searched for the template of an env file, beginning with its own.
const MAX_DEPTH: usize = 4;
const TOO_DEEP: BudgetLimit = "they are beyond the limit of 3 folders below it";

/// More templates in one place are a collection of examples.
const MAX_NEAR: usize = 8;

/// Reads the `projects` and property files again for each of their hosts or stages. A project that only works that way is taken out.
pub(super) fn read(
    reader: &mut Reader<'_>,
    projects: &mut Vec<StartedProject>,
    candidates: &[(Candidate, FileId)],
) -> TemplatedMachines {
    let (options, mut found) = (reader.options.compose, TemplatedMachines::default());
    // The user has said how Compose is started.
    let nested = reader.options.nested.values();
    let is_said_everywhere = reader.options.top.has_projects && nested.iter().all(|local| local.has_projects);
    if !options.env_files.is_empty() || is_said_everywhere {
        return found;
    }
    let fillers = sourced::fillers(reader, candidates);
    let mut files = env_files(reader, projects);
    files.extend(sourced::env_files(reader, candidates, &fillers));
    if files.is_empty() {
        return found;
    }

    // A template does not run as it is.
    let finished = projects.len();
    let unfinished = sourced::compose_templates(reader, projects, &fillers);
    projects
        .extend(unfinished.into_iter().map(|project| StartedProject::new(project, ComposeStarts::default())));
    let bases = projects::by_base(projects);
    let is_template = |(candidate, file): &&(Candidate, FileId)| {
        matches!(candidate.role, Role::Properties | Role::Lookalike)
            && !jinja::is_template(&candidate.path)
            && reader.mentions(*file, &["$"])
    };
    let properties = Vec::from_iter(candidates.iter().filter(is_template).map(|(_, file)| *file));
    let of_projects = bases.iter().map(|base| projects::template(&reader.sources, projects, base));
    let templates = Vec::from_iter(
        of_projects.chain(properties.iter().map(|file| EnvTemplate::new(&reader.sources, &[*file], false))),
    );

    let shares = share_out(reader, &templates, &files);
    let (budget, mut replaced) =
        (Budget::shared_by(shares.len()), HashSet::from_iter(finished..projects.len()));
    for (number, files) in shares {
        let Some(Some(template)) = templates.get(number) else { continue };
        let is_named = options.projects.iter().any(|project| project.files.contains(&template.name));
        if is_named || reader.options_in(template.file).has_projects {
            continue;
        }
        let name = path::file_name(&template.name);
        let scripts = candidates
            .iter()
            .filter(|(c, file)| c.role == Role::Script && reader.script_mentions(*file, &[name]));
        let scripts =
            if number < bases.len() { Vec::new() } else { Vec::from_iter(scripts.map(|(_, file)| *file)) };
        let targets = template.targets(&files);
        targets.iter().flat_map(|target| &target.env_files).for_each(|name| note(reader, name));

        let names: HashSet<&str> = files.iter().flat_map(|file| &file.names).map(String::as_str).collect();
        let jobs = match bases.get(number) {
            Some(base) => {
                if base.iter().any(|at| *at >= finished) && !targets.is_empty() {
                    reader.log.note(&template.name, true, "a template, filled in for each host");
                }
                let hosts = projects::share_out(reader, projects, base, targets, &mut replaced);
                Vec::from_iter(hosts.into_iter().filter_map(|(at, host)| {
                    Some((Source::Project(&projects.get(at)?.project, &names), host))
                }))
            }
            None => targets
                .into_iter()
                .map(|target| (Source::Properties(template.file, &scripts), target))
                .collect(),
        };
        match budget.part(|| read_for_each(reader, jobs, &budget)) {
            Ok((machines, _)) => found.append(machines),
            Err(limit) => {
                let what = "this file was not checked with the env file of each host";
                reader.log.left_out.push(beyond(limit, Span::new(template.file, 0..0), what));
            }
        }
    }
    let mut numbers = 0..;
    projects.retain(|_| numbers.next().is_some_and(|number| !replaced.contains(&number)));
    found
}

/// What is read again for each host or stage.
enum Source<'s> {
    /// With the variables that any of its env files sets.
    Project(&'s ComposeProject, &'s HashSet<&'s str>),
    /// With the scripts that name it.
    Properties(FileId, &'s [FileId]),
}

fn read_for_each(
    reader: &mut Reader<'_>,
    jobs: Vec<(Source<'_>, EnvTarget)>,
    budget: &Budget,
) -> TemplatedMachines {
    let (are_few, mut all) = (jobs.len() <= copies::FEW, TemplatedMachines::default());
    for (source, target) in jobs {
        let steps = source.steps(&reader.sources, &target);
        let one = source.read(reader, target);
        if !(are_few || budget.spend(steps) && budget.keep(one.bytes())) {
            break;
        }
        all.append(one);
    }
    all
}

impl Source<'_> {
    fn read(&self, reader: &mut Reader<'_>, target: EnvTarget) -> TemplatedMachines {
        let mut found = TemplatedMachines::default();
        match self {
            Source::Project(project, set) => add_host(&mut found, reader, project, target, set),
            Source::Properties(file, scripts) => {
                let node = envsubst::node(reader, *file, target, scripts);
                found.nodes.extend(node.map(|(node, parsed)| (node, Some(parsed))));
            }
        }
        found
    }

    /// What it takes to read the files for one target.
    fn steps(&self, sources: &Sources, target: &EnvTarget) -> usize {
        let mut files = match self {
            Source::Project(project, _) => project.files.clone(),
            Source::Properties(file, scripts) => [&[*file], *scripts].concat(),
        };
        files.extend(target.env_files.iter().filter_map(|name| sources.find(name)));
        files.iter().map(|file| sources.file(*file).bytes().len() / 4).sum()
    }
}

/// Records an env file with its comments, unless that is done.
fn note(reader: &mut Reader<'_>, name: &str) {
    let is_new = match reader.sources.find(name) {
        Some(file) => by_name::is_sh(name) && reader.sourced.insert(file),
        None => true,
    };
    if is_new && let Ok(file) = reader.open(name) {
        reader.log.note(name, true, "the variables of a host or a stage");
        reader.log.comments.extend(dotenv::parse(file, reader.sources.file(file).content()).comments);
    }
}

/// Adds the `project` on one host. `set` has the variables of all of them.
fn add_host(
    found: &mut TemplatedMachines,
    reader: &mut Reader<'_>,
    project: &ComposeProject,
    target: EnvTarget,
    set: &HashSet<&str>,
) {
    let options = reader.options.compose;
    let (mut own, profiles) = compose::project_with_profiles(
        reader.files,
        &mut reader.sources,
        options,
        &project.folder,
        &project.files,
        &target.env_files,
    );
    // A variable that no host sets comes from elsewhere.
    own.problems.retain(|problem| match problem {
        ComposeProblem::Unset { name, .. } | ComposeProblem::Required { name, .. } => {
            set.contains(name.as_str())
        }
        _ => true,
    });
    (own.home, own.fragment) = (Some(target.host.folder.clone()), project.fragment);
    found.select_profiles(&own, profiles);
    let host = Some(Arc::new(target.host));
    found.deployments.push(Deployment { host, ..docker::deployment(Platform::Compose, own) });
}

/// The env files that no service reads. Empty if all of them are in use already.
fn env_files(reader: &Reader<'_>, projects: &[StartedProject]) -> Vec<TargetEnvFile> {
    let mut names = reader.files.listed(&|name| name.contains("env") || !name.contains('.'));
    names.retain(|name| by_name::is_env_file(name) && !by_name::is_sample(name));
    let is_a_choice = |one: &StartedProject| {
        !one.starts.needs_env_files && one.starts.all.iter().any(|start| !start.env_files.is_empty())
    };
    if !projects.iter().any(is_a_choice) && names.iter().all(|name| reader.sources.find(name).is_some()) {
        return Vec::new();
    }

    let mut of_projects: HashSet<FileId> =
        projects.iter().flat_map(|one| one.project.env_files.iter().copied()).collect();
    let variables = projects.iter().flat_map(|one| &one.starts.all).flat_map(|start| &start.variables);
    of_projects.extend(variables.map(|(name, _)| name.file()));
    let read = |path: String| {
        let is_wanted = match reader.sources.find(&path) {
            Some(file) => of_projects.contains(&file),
            None => !reader.files.is_ignored(&path),
        };
        if !is_wanted {
            return None;
        }

        let content = reader.content(&path).ok()?;
        let names = kafka_signs::lines(content.bytes())
            .filter_map(|line| Some(line.pair()?.0.trim_start_matches("export ").to_owned()));
        Some(TargetEnvFile { names: names.collect(), path })
    };
    names.into_iter().filter_map(read).collect()
}

/// The env files of each template, by its number. An env file is for the nearest one: in its own folder, above it, or beside these.
fn share_out<'f>(
    reader: &mut Reader<'_>,
    templates: &[Option<EnvTemplate>],
    files: &'f [TargetEnvFile],
) -> BTreeMap<usize, Vec<&'f TargetEnvFile>> {
    let (mut inside, mut beside) = <(HashMap<&str, Vec<_>>, HashMap<&str, Vec<_>>)>::default();
    for (number, template) in
        templates.iter().enumerate().filter_map(|(number, one)| Some((number, one.as_ref()?)))
    {
        let folder = path::parent(&template.name);
        inside.entry(folder).or_default().push((number, template));
        beside.entry(path::parent(folder)).or_default().push((number, template));
    }
    let mut shares = BTreeMap::<_, Vec<_>>::new();
    for file in files {
        let above = || path::folders_above(&file.path).take(MAX_DEPTH);
        let nearest = above()
            .find_map(|folder| inside.get(folder))
            .or_else(|| above().take(2).find_map(|folder| beside.get(folder)));
        let far = path::folders_above(&file.path)
            .find_map(|folder| inside.get(folder))
            .filter(|_| nearest.is_none());
        for (_, template) in far.into_iter().flatten().filter(|(_, template)| template.gets_id(file)) {
            let what = "this file was not checked with some of its env files";
            reader.log.left_out.push(beyond(TOO_DEEP, Span::new(template.file, 0..0), what));
        }
        let near = nearest.filter(|near| near.len() <= MAX_NEAR).map_or(&[][..], Vec::as_slice);
        let owners = match targets::is_shared(file) {
            true => Vec::from_iter(near.iter().map(|(number, _)| *number)),
            false => Vec::from_iter(targets::owner(file, near)),
        };
        owners.into_iter().for_each(|number| shares.entry(number).or_default().push(file));
    }
    shares
}
