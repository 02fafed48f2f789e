//! Reads each compose file of a family on its own, and summarises what it contributes to a project.
//!
//! A *stack* is a project of files that complete each other, and a *family* is a set of stacks that commands or overlays connect.

use super::families::FileFamily;
use super::outline::{ServiceSettingKey, mount_source, variable_key, variable_value};
use super::{ComposeStart, StartEvidence, StartKnowledge, VariablePurpose};
use crate::by_name;
use crate::compose::finder::ProjectFinder;
use crate::compose::load::LoadedProject;
use crate::compose::options::ProjectSpec;
use crate::compose::project::ComposeService;
use crate::compose::recognise::OVERRIDE_FILES;
use crate::compose::{fragments, start};
use crate::hash::{HashMap, HashSet};
use crate::sort::distinct;
use crate::source::{FileId, path};

/// The stage that a default override file, such as `compose.override.yml`, is treated as.
pub(super) const OVERRIDE_STAGE: &str = "override";

/// The summaries of all files of one family.
pub(super) type SingleFiles = HashMap<FileId, SingleComposeFile>;

/// Summarises each file that is in a stack of the `family`, or that one of its commands names.
pub(super) fn read_all(
    finder: &mut ProjectFinder<'_>,
    family: &FileFamily,
    knowledge: &StartKnowledge,
) -> SingleFiles {
    let stack_files = family.projects().flat_map(|stack| &stack.project.files);
    let command_files = family.commands.iter().flat_map(|start| &start.files);
    let files = distinct(stack_files.chain(command_files).copied());
    let folders = files.iter().map(|file| path::parent(finder.file_cache.sources.name(*file)));
    let common_folder = folders.reduce(path::common_folder).unwrap_or_default().to_owned();

    let mut single_files = SingleFiles::default();
    for file in files {
        let full_path = finder.file_cache.sources.name(file).to_owned();
        let spec = ProjectSpec {
            folder: path::parent(&full_path).to_owned(),
            files: vec![file],
            ..ProjectSpec::default()
        };
        let loaded = finder.load(&spec);
        let relative_path = full_path.strip_prefix(&common_folder).unwrap_or(&full_path);
        single_files
            .insert(file, SingleComposeFile::new(file, relative_path, &loaded, knowledge, &family.commands));
    }
    single_files
}

/// Returns `true` if a file of `start`, other than the first, is for development, debugging, tests, CI or staging.
pub(super) fn has_trial_overlay(start: &ComposeStart, single_files: &SingleFiles) -> bool {
    start.files.iter().skip(1).filter_map(|file| single_files.get(file)).any(|single| single.is_trial)
}

/// The summary of one compose file that was read on its own.
pub(super) struct SingleComposeFile {
    pub(super) id: FileId,
    /// The stage in the file's path, such as `prod`, or else [`OVERRIDE_STAGE`] for a default override file.
    pub(super) stage: Option<String>,
    /// Whether the file, if used as an overlay, is for development, debugging, tests, CI or staging.
    pub(super) is_trial: bool,
    pub(super) services: HashSet<String>,
    /// The services that are brokers or controllers.
    pub(super) nodes: Vec<String>,
    /// The services that depend on others, so that starting them may start more.
    pub(super) dependents: Vec<String>,
    /// What only one file of a project can define: services with an image, and their container names and host ports.
    pub(super) claims: HashSet<String>,
    /// Whether a service has no image, so that the file must go on top of another one.
    pub(super) has_service_without_image: bool,
    /// Whether the file declares everything that it refers to.
    pub(super) is_complete: bool,
    pub(super) settings: Vec<ServiceSetting>,
}

/// An environment variable or a mount of a service.
pub(super) struct ServiceSetting {
    pub(super) key: ServiceSettingKey,
    /// The value of the variable, or the source of the mount.
    pub(super) value: String,
    pub(super) is_size_limit: bool,
}

impl SingleComposeFile {
    /// Summarises a file. `relative_path` omits the folder that all files of the family share, whose name says nothing about this one.
    fn new(
        id: FileId,
        relative_path: &str,
        loaded: &LoadedProject,
        knowledge: &StartKnowledge,
        commands: &[ComposeStart],
    ) -> SingleComposeFile {
        let mut stage = start::stage_in_name(relative_path);
        if stage.is_none() && OVERRIDE_FILES.contains(&path::file_name(relative_path)) {
            stage = Some(OVERRIDE_STAGE.to_owned());
        }
        let is_trial = by_name::is_for_non_production(relative_path)
            || (stage.is_none() && is_only_started_in_tests(id, commands));

        let services = &loaded.project.services;
        let name = |service: &ComposeService| service.name.to_string();
        let has_dependencies =
            |service: &&ComposeService| !service.depends_on.is_empty() || !service.shared_services.is_empty();
        SingleComposeFile {
            id,
            stage,
            is_trial,
            services: services.iter().map(name).collect(),
            nodes: services.iter().filter(|service| (knowledge.is_node)(service)).map(name).collect(),
            dependents: services.iter().filter(has_dependencies).map(name).collect(),
            claims: fragments::exclusive_claims(loaded),
            has_service_without_image: fragments::amends_services(loaded),
            is_complete: loaded.undeclared_uses.is_empty(),
            settings: collect_settings(services, knowledge),
        }
    }

    pub(super) fn is_override(&self) -> bool {
        self.stage.as_deref() == Some(OVERRIDE_STAGE)
    }

    pub(super) fn is_for_production(&self) -> bool {
        self.stage.as_deref().is_some_and(by_name::is_production_stage)
    }
}

fn collect_settings(services: &[ComposeService], knowledge: &StartKnowledge) -> Vec<ServiceSetting> {
    let mut settings = Vec::new();
    for service in services {
        settings.extend(service.environment.iter().map(|variable| ServiceSetting {
            key: variable_key(service, variable),
            value: variable_value(variable).to_owned(),
            is_size_limit: (knowledge.variable_purpose)(variable.name.as_str()) == VariablePurpose::SizeLimit,
        }));
        settings.extend(service.mounts.iter().map(|mount| ServiceSetting {
            key: ServiceSettingKey { service: service.name.to_string(), name: mount.target.to_string() },
            value: mount_source(mount).to_owned(),
            is_size_limit: false,
        }));
    }
    settings
}

/// Returns `true` if a test uses `file`, and every command with that file merely mentions it.
fn is_only_started_in_tests(file: FileId, commands: &[ComposeStart]) -> bool {
    let with_file = || commands.iter().filter(|start| start.files.contains(&file));
    with_file().any(|start| start.is_in_test)
        && with_file().all(|start| start.evidence == StartEvidence::Mentioned)
}
