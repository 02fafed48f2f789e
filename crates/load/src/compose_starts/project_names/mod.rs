//! Works out the project name under which each Compose project with nodes runs, and whether that name is a guess.
//!
//! The name is a guess if no command shows the folder, if an env file could not be read, if the commands disagree, or if it comes from
//! the `dest` of an Ansible template. Advice never uses a guessed name. A new `name:` that matches a guessed name makes the plan
//! uncertain.
//!
//! This phase only runs if two revisions are compared.

mod scripts;
mod sites;

use crate::shared::prelude::*;
use crate::shared::shell::routines::PROJECT_NAME;
use crate::shared::shell::transfers::FileTransfer;
use kraftlint_model::compose::launch::ProjectLaunch;
use kraftlint_model::compose::project_name::{HostLaunch, NameSource, ProjectName, WorkingDirectory};
use kraftlint_model::{Clusters, DeploymentRef};
use kraftlint_reading::compose::{ComposeStart, is_default_file, name_from_folder};
use kraftlint_reading::text::{HOLE, fits};
use scripts::{CallOnHost, RoutineCommands};

/// What stands in place of the variables with git-crypt, Git LFS and Ansible Vault.
const SEALS: [&str; 3] = ["\0GITCRYPT", "version https://git-lfs", "$ANSIBLE_VAULT"];

struct Project<'p, 'r> {
    reader: &'p Reader<'r>,
    deployment: &'p Deployment,
    launch: &'p ProjectLaunch,
    /// The commands that start it on a host.
    sites: &'p [&'p HostLaunch],
    copies: &'p [FileTransfer],
}

/// Returns the first files of the projects that each call of Compose runs on a host, by the place of its verb.
pub(crate) fn add(
    reader: &Reader<'_>,
    model: &mut Model,
    clusters: &Clusters,
    files: &[(Candidate, FileId)],
) -> HashMap<Span, Vec<FileId>> {
    let launches = &model.compose.launches;
    if launches.is_empty() {
        return HashMap::default();
    }
    let scripts = RoutineCommands::read(reader, model, files);
    let sites = sites::find(&reader.sources, model, clusters, &scripts);
    let earlier = reader.options.earlier.map(|side| by_key(side.model)).unwrap_or_default();

    let (mut names, mut commands) = (HashMap::default(), Vec::new());
    for (at, launch) in launches.iter().filter(|(at, _)| model.nodes_of(**at).next().is_some()) {
        let Some(deployment) = model.deployments.get(*at) else { continue };
        let mut on_hosts = sites.get(at).cloned().unwrap_or_default();
        on_hosts.retain(|one| one.is_up);
        let stages = &model.compose.stages;
        if let Some(starts) =
            stages.starts.get(at).filter(|_| stages.all.contains_key(at) || deployment.host.is_some())
        {
            on_hosts
                .retain(|one| starts.all.iter().any(|start| may_be_start(&reader.sources, &one.site, start)));
        }
        // A site only has files and options, so it may be that of a stage or a host with other variables.
        if launch.own_commands.is_empty() {
            commands.push((*at, Vec::from_iter(on_hosts.iter().map(|one| one.place))));
        }
        let sites = Vec::from_iter(on_hosts.iter().map(|one| &one.site));
        let project = Project { reader, deployment, launch, sites: &sites, copies: &scripts.copies };

        let site = match (project.site(), earlier.get(launch.key.as_str())) {
            // A command that is only added or removed does not move a cluster that runs.
            (site, Some(was)) if site.is_none() || was.site.is_none() => was.site.clone(),
            (site, _) => site,
        };
        names.insert(*at, project.name(site));
    }

    model.compose.project_names = names;
    for (at, places) in commands {
        model.compose.launches.entry(at).or_default().own_commands = places;
    }
    projects_by_call(model, &sites)
}

fn projects_by_call(
    model: &Model,
    sites: &HashMap<DeploymentRef, Vec<&CallOnHost>>,
) -> HashMap<Span, Vec<FileId>> {
    let mut by_call = Groups::default();
    for (at, calls) in sites {
        let Some(first) = model.deployments.get(*at).and_then(|project| project.files.first()) else {
            continue;
        };
        calls.iter().for_each(|call| by_call.add(call.place, *first));
    }
    by_call.into_iter().map(|(place, files)| (place, distinct(files))).collect()
}

fn by_key(model: &Model) -> HashMap<&str, &ProjectName> {
    let (launches, project_names) = (&model.compose.launches, &model.compose.project_names);
    project_names.iter().filter_map(|(at, name)| Some((launches.get(at)?.key.as_str(), name))).collect()
}

/// The name that Compose makes of the folder.
fn name_on_host(site: &HostLaunch) -> Option<String> {
    let folder = path::file_name(&site.folder);
    (!folder.contains([HOLE, '~', '%', '$']))
        .then(|| name_from_folder(folder))
        .filter(|name| !name.is_empty())
}

/// Is it the command of this stage, and not of another one on the same base?
fn may_be_start(sources: &Sources, site: &HostLaunch, start: &ComposeStart) -> bool {
    let fit = |option, own: Vec<&str>| {
        site.values(option).count() == own.len()
            && site
                .values(option)
                .zip(own)
                .all(|(written, file)| fits(path::file_name(written), path::file_name(file)))
    };
    let files = Vec::from_iter(start.files.iter().map(|file| sources.name(*file)));
    let is_default =
        site.values("-f").next().is_none() && files.iter().all(|file| is_default_file(path::file_name(file)));
    (is_default || fit("-f", files))
        && (start.env_files.is_empty()
            || fit("--env-file", start.needed_env_files().iter().map(String::as_str).collect()))
}

/// Compose finds the first file by itself, or it is given.
fn is_same_start(one: &HostLaunch, other: &HostLaunch) -> bool {
    one.folder == other.folder
        && ["-p", "--env-file"].iter().all(|option| one.values(option).eq(other.values(option)))
        && one.values("-f").skip(1).eq(other.values("-f").skip(1))
}

impl Project<'_, '_> {
    /// The one on which its commands agree. Of those for several hosts, only that with its own env file counts.
    fn site(&self) -> Option<HostLaunch> {
        let is_own = |site: &&HostLaunch| site.values("--env-file").all(|file| self.env_file(file).is_some());
        let has_own = self.deployment.host.is_some() && self.sites.iter().any(is_own);
        let mut sites = self.sites.iter().copied().filter(|site| !has_own || is_own(site));

        let mut site = sites.next()?.clone();
        if !sites.all(|other| is_same_start(other, &site)) {
            return None;
        }
        for (_, file) in
            site.options.iter_mut().filter(|(option, file)| *option == "--env-file" && file.contains(HOLE))
        {
            if let Some(own) = self.env_file(file).filter(|own| fits(file, own) && !file.ends_with(HOLE)) {
                own.clone_into(file);
            }
        }
        Some(site)
    }

    fn name(&self, site: Option<HostLaunch>) -> ProjectName {
        let Deployment { name, files, .. } = self.deployment;
        let is_interpolated = files.iter().any(|file| self.reader.mentions(*file, &[PROJECT_NAME]));
        let option =
            site.as_ref().and_then(|site| site.values("-p").next()).filter(|name| !name.contains(HOLE));

        // The other names have been filled in with the local folder.
        let of_host =
            site.as_ref().and_then(name_on_host).filter(|own| !is_interpolated || name.as_ref() == Some(own));
        let (name, source) = match option.filter(|_| !is_interpolated) {
            Some(option) => (Some(option.to_owned()), NameSource::Stated),
            None if self.states_name() => (name.clone(), NameSource::Stated),
            None if of_host.is_some() => (of_host, NameSource::HostFolder),
            None => (name.clone(), NameSource::LocalFolder),
        };

        let has_option = option.is_some() || self.launch.options.name.is_some();
        let may_be_replaced = self.has_other_option(name.as_deref())
            || (!has_option && self.has_unread_variables(site.as_ref()));
        let working_directory = WorkingDirectory::Unused;
        ProjectName { name, source, may_be_replaced, is_interpolated, working_directory, site }
    }

    fn states_name(&self) -> bool {
        let (reader, Deployment { files, env_files, .. }) = (self.reader, self.deployment);
        let has_key = |file: &FileId| {
            let tree = reader.yaml(*file);
            let mut names =
                tree.documents().iter().filter_map(|root| tree.str(tree.get(*root, "name")?.value));
            names.any(|name| !name.is_empty())
        };
        self.launch.options.name.is_some()
            || reader.options.compose.env.iter().any(|(name, _)| name == PROJECT_NAME)
            || env_files
                .iter()
                .any(|file| kraftlint_reading::compose::names_project(reader.sources.file(*file).content()))
            || files.iter().any(has_key)
    }

    fn has_other_option(&self, name: Option<&str>) -> bool {
        let starts = self.launch.starts.iter().filter(|start| start.is_own);
        let local = starts.filter_map(|start| start.options.name.as_deref());
        local.chain(self.sites.iter().flat_map(|site| site.values("-p"))).any(|option| Some(option) != name)
    }

    /// `COMPOSE_PROJECT_NAME` in such a file would even win over `name:`.
    fn has_unread_variables(&self, site: Option<&HostLaunch>) -> bool {
        let starts = self.launch.starts.iter().filter(|start| start.is_own);
        let mut files = Vec::from_iter(starts.flat_map(|start| &start.options.env_files).map(String::as_str));
        if let Some(site) = site {
            files.extend(site.values("--env-file"));
            let dotenv = path::child(&site.folder, ".env");
            let brings_it = |copy: &&FileTransfer| {
                copy.to == dotenv || path::child(&copy.to, path::file_name(&copy.from)) == dotenv
            };
            files.extend(self.copies.iter().filter(brings_it).map(|copy| copy.from.as_str()));
        }

        let is_sealed = |file: &FileId| self.reader.mentions(*file, &SEALS);
        self.deployment.env_files.iter().any(is_sealed)
            || files.iter().any(|file| self.env_file(file).is_none())
    }

    /// The env file of the project that a command may mean, seen from the project's folder.
    fn env_file(&self, written: &str) -> Option<&str> {
        if self.deployment.host.is_none() && path::file_name(written).contains(HOLE) {
            return None;
        }
        let folder = path::child(&self.deployment.folder, "");
        let own = self.deployment.env_files.iter().map(|file| self.reader.sources.name(*file));
        let mut own = own.map(|file| file.strip_prefix(&folder).unwrap_or(file));
        own.rfind(|file| script::may_be_same(written, file))
    }
}
