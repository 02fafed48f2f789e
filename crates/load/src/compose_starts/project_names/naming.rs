//! Derives the name of one Compose project from its files and from the commands that start it.

use crate::shared::prelude::*;
use crate::shared::shell::routines::PROJECT_NAME_VARIABLE;
use crate::shared::shell::transfers::FileTransfer;
use kraftlint_model::compose::launch::{ProjectLaunch, StartOptions};
use kraftlint_model::compose::project_name::{HostLaunch, NameSource, ProjectName, WorkingDirectory};
use kraftlint_reading::compose::{normalise_project_name, sets_project_name};
use kraftlint_reading::text::{HOLE, matches_with_holes};

/// The headers that git-crypt, Git LFS and Ansible Vault leave in a file in place of its readable content.
const HIDDEN_CONTENT_HEADERS: [&str; 3] = ["\0GITCRYPT", "version https://git-lfs", "$ANSIBLE_VAULT"];

/// Everything that may influence the name of one project.
pub(super) struct NameEvidence<'p, 'r> {
    pub(super) reader: &'p Reader<'r>,
    pub(super) deployment: &'p Deployment,
    pub(super) launch: &'p ProjectLaunch,
    /// The *sites* of the project: the commands that start it on a host, each with its folder and options.
    pub(super) sites: &'p [&'p HostLaunch],
    /// The files that scripts copy to hosts.
    pub(super) transfers: &'p [FileTransfer],
}

impl NameEvidence<'_, '_> {
    /// Returns the project's name. `earlier` is its name in the earlier revision, if it existed there.
    ///
    /// The name comes from a `-p` on the host, else from the project's own files and options, else from its folder on the host, else
    /// from its local folder. It is marked as `may_be_replaced` if a command has another `-p`, or an unread env file may set it.
    pub(super) fn project_name(&self, earlier: Option<&ProjectName>) -> ProjectName {
        let site = match (self.agreed_site(), earlier) {
            // Merely adding or removing a command does not move a running cluster.
            (site, Some(earlier)) if site.is_none() || earlier.host_launch.is_none() => {
                earlier.host_launch.clone()
            }
            (site, _) => site,
        };
        let is_interpolated =
            self.deployment.files.iter().any(|file| self.reader.mentions(*file, &[PROJECT_NAME_VARIABLE]));
        let name_option =
            site.as_ref().and_then(|site| site.values("-p").next()).filter(|name| !name.contains(HOLE));

        // If the files use `${COMPOSE_PROJECT_NAME}`, it was filled in with the local name, so no other name can be chosen.
        let local_name = &self.deployment.name;
        let (name, source) = if !is_interpolated && let Some(name) = name_option {
            (Some(name.to_owned()), NameSource::Stated)
        } else if self.has_explicit_name() {
            (local_name.clone(), NameSource::Stated)
        } else if let Some(name) = site.as_ref().and_then(name_from_host_folder)
            && (!is_interpolated || local_name.as_ref() == Some(&name))
        {
            (Some(name), NameSource::HostFolder)
        } else {
            (local_name.clone(), NameSource::LocalFolder)
        };

        // `COMPOSE_PROJECT_NAME` in an env file wins over `name:` and the folder, but not over `-p`.
        let has_name_option = name_option.is_some() || self.launch.options.name.is_some();
        let may_be_replaced = self.has_conflicting_name_option(name.as_deref())
            || (!has_name_option && self.has_unread_env_file(site.as_ref()));
        ProjectName {
            name,
            source,
            may_be_replaced,
            is_interpolated,
            working_directory: WorkingDirectory::Unused,
            host_launch: site,
        }
    }

    /// Returns the site on which all commands for the project agree, or `None` if there are no commands or they disagree.
    fn agreed_site(&self) -> Option<HostLaunch> {
        // Of the commands for several hosts, only those with this host's env files apply, if there are any.
        let uses_project_env_files =
            |site: &HostLaunch| site.values("--env-file").all(|file| self.find_env_file(file).is_some());
        let has_host_specific_site =
            self.deployment.host.is_some() && self.sites.iter().copied().any(uses_project_env_files);
        let mut sites =
            self.sites.iter().copied().filter(|site| !has_host_specific_site || uses_project_env_files(site));

        let mut site = sites.next()?.clone();
        if !sites.all(|other| is_same_start(other, &site)) {
            return None;
        }
        self.fill_in_env_file_paths(&mut site);
        Some(site)
    }

    /// Replaces a partly unknown path, as in `--env-file hosts/$HOST.env`, with the env file of the project that it matches.
    fn fill_in_env_file_paths(&self, site: &mut HostLaunch) {
        for (option, value) in &mut site.options {
            if *option == "--env-file"
                && value.contains(HOLE)
                && !value.ends_with(HOLE)
                && let Some(env_file) = self.find_env_file(value)
                && matches_with_holes(value, env_file)
            {
                env_file.clone_into(value);
            }
        }
    }

    /// Returns `true` if the project was read with `-p`, with `COMPOSE_PROJECT_NAME` or with a top-level `name:`.
    fn has_explicit_name(&self) -> bool {
        let reader = self.reader;
        let has_name_key = |file: &FileId| {
            let tree = reader.yaml(*file);
            let mut names =
                tree.documents().iter().filter_map(|root| tree.str(tree.get(*root, "name")?.value));
            names.any(|name| !name.is_empty())
        };
        self.launch.options.name.is_some()
            || reader.options.compose.env.iter().any(|(name, _)| name == PROJECT_NAME_VARIABLE)
            || self
                .deployment
                .env_files
                .iter()
                .any(|file| sets_project_name(reader.sources.file(*file).content()))
            || self.deployment.files.iter().any(has_name_key)
    }

    /// Returns `true` if a command starts the project with a `-p` other than `name`.
    fn has_conflicting_name_option(&self, name: Option<&str>) -> bool {
        let local_names = self.local_start_options().filter_map(|options| options.name.as_deref());
        let names_on_hosts = self.sites.iter().flat_map(|site| site.values("-p"));
        local_names.chain(names_on_hosts).any(|option| Some(option) != name)
    }

    /// Returns `true` if Compose gets an env file that the project was not read with, or whose content is hidden.
    fn has_unread_env_file(&self, site: Option<&HostLaunch>) -> bool {
        let mut files = Vec::from_iter(
            self.local_start_options().flat_map(|options| &options.env_files).map(String::as_str),
        );
        if let Some(site) = site {
            files.extend(site.values("--env-file"));

            // A script may also copy a file to the host as the project's `.env`.
            let dotenv = path::child(&site.folder, ".env");
            for transfer in self.transfers {
                if transfer.to == dotenv
                    || path::child(&transfer.to, path::file_name(&transfer.from)) == dotenv
                {
                    files.push(&transfer.from);
                }
            }
        }

        let is_hidden = |file: &FileId| self.reader.mentions(*file, &HIDDEN_CONTENT_HEADERS);
        self.deployment.env_files.iter().any(is_hidden)
            || files.iter().any(|file| self.find_env_file(file).is_none())
    }

    /// Returns the options of each command that starts this project from the checked files.
    fn local_start_options(&self) -> impl Iterator<Item = &StartOptions> {
        self.launch.starts.iter().filter(|start| start.is_for_this_project).map(|start| &start.options)
    }

    /// Returns the project's env file that `written_path` in a command may refer to, relative to the project's folder if it is in there.
    fn find_env_file(&self, written_path: &str) -> Option<&str> {
        // A name such as `$HOST.env` can only be matched for the project of one host.
        if self.deployment.host.is_none() && path::file_name(written_path).contains(HOLE) {
            return None;
        }
        let folder_prefix = path::child(&self.deployment.folder, "");
        let paths = self.deployment.env_files.iter().map(|file| self.reader.sources.name(*file));
        let mut relative_paths = paths.map(|file| file.strip_prefix(&folder_prefix).unwrap_or(file));
        relative_paths.rfind(|file| script::may_be_same(written_path, file))
    }
}

/// Returns the name that Compose derives from the project's folder on the host, unless that folder's name is only known at run time.
fn name_from_host_folder(site: &HostLaunch) -> Option<String> {
    let folder = path::file_name(&site.folder);
    if folder.contains([HOLE, '~', '%', '$']) {
        return None;
    }
    let name = normalise_project_name(folder);
    if name.is_empty() { None } else { Some(name) }
}

/// Returns `true` if two commands have the same folder and options. The first `-f` is ignored, since Compose may find that file by itself.
fn is_same_start(left: &HostLaunch, right: &HostLaunch) -> bool {
    left.folder == right.folder
        && ["-p", "--env-file"].iter().all(|option| left.values(option).eq(right.values(option)))
        && left.values("-f").skip(1).eq(right.values("-f").skip(1))
}
