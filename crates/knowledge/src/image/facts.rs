//! The description of an image. Loading, rules and advice use these facts instead of the image's name.

use super::Family;
use super::contents::{self, ImageContents};
use super::java::ImageJvm;
use super::reference::ImageReference;
use super::required_variables::RequiredVariable;
use super::start::{self, EntrypointInput, EntrypointResult, EntrypointRun};
use super::storage::{DataFolder, EntrypointFormatting, LogDirs};
use super::tools::ToolPaths;
use crate::kafka::version::{NamedReleases, VersionSet};

/// The facts about an image. Fields that an image's file leaves out default to `ImageFacts::NONE`.
#[derive(Debug)]
pub struct ImageFacts {
    // Names and tags
    /// The family whose scripts the image runs, or else `Unknown`. Rules about that family's
    /// own scripts apply to the image.
    pub family: Family,
    /// The unique name in JSON and in `kraftlint show`. Empty unless this is a known Kafka image.
    pub(super) name: &'static str,
    /// The name in messages, such as "the Bitnami image".
    pub title: &'static str,
    /// The vendor's repositories: namespace and name.
    pub(super) official_repositories: &'static [(&'static str, &'static str)],
    /// Other repositories with this entrypoint. The namespace `*` matches any namespace.
    pub(super) other_repositories: &'static [(&'static str, &'static str)],
    /// Recognises this image's tags in a repository that another image lists, such as `ubuntu/kafka:4.3`.
    pub(super) claims_tag: Option<fn(&ImageReference<'_>) -> bool>,
    /// The Kafka release that the tag names.
    pub(super) release_of_tag: fn(&ImageReference<'_>) -> Option<NamedReleases>,
    /// The releases that the image may contain if the tag names none.
    pub(super) releases_without_tag: fn(&ImageReference<'_>) -> VersionSet,

    // Variables
    /// The prefix of the variables that become settings. `None` if no variable does.
    pub prefix: Option<&'static str>,
    /// Converts a variable name to a property key. Returns `None` if the variable is not a setting.
    pub(super) variable_to_key: fn(&str, VersionSet) -> Option<String>,
    /// Converts a property key to a variable name, which may not convert back to that key.
    pub(super) key_to_variable: fn(&str) -> String,
    /// The variable for the cluster id.
    pub(super) cluster_id_variable: fn(VersionSet) -> &'static str,
    /// The variable that sets the data directory.
    pub log_dirs_variable: &'static str,
    /// The variables that the entrypoint requires, apart from the cluster id, which KL131 checks.
    pub(super) required_variables: &'static [&'static [RequiredVariable]],
    /// Variables that stop the entrypoint in every release unless they are empty, each with the entrypoint's name for it.
    pub refused_variables: &'static [(&'static str, &'static str)],
    /// The releases whose entrypoint rejects KAFKA_ADVERTISED_LISTENERS if KAFKA_PROCESS_ROLES is `controller`.
    pub refuses_advertised_on_controller: fn() -> VersionSet,

    // The entrypoint
    /// Simulates the entrypoint.
    pub(super) simulate_entrypoint: fn(&mut EntrypointRun<'_>),
    /// Given the first word of the command, returns whether the entrypoint starts a server. `None` if it runs the command instead.
    pub(super) command_starts_server: fn(&str) -> Option<bool>,
    /// The scripts by which a command may run the entrypoint, or a part of it.
    pub(super) entrypoint_scripts: &'static [&'static str],
    /// The script in `entrypoint_scripts` that runs all steps of the entrypoint.
    pub(super) whole_entrypoint: Option<&'static str>,
    /// The folders in which a mount replaces the entrypoint's scripts.
    pub(super) script_folders: &'static [&'static str],
    /// In every release, the entrypoint gives the same cluster id to all containers that have none.
    pub has_built_in_cluster_id: bool,
    /// The entrypoint adds no roles, node id or quorum to the user's settings.
    pub has_no_kraft_defaults: bool,
    /// The entrypoint starts from Kafka's sample file, whose settings may be missing from the result of `start`.
    pub starts_from_sample: bool,
    /// The entrypoint starts no other program that listens on a port.
    pub opens_only_kafkas_ports: bool,
    /// Kafka only listens on the container's own address, unless one of these variables is set.
    pub binds_own_address_without: Option<&'static [&'static str]>,
    /// The entrypoint creates SCRAM users from variables.
    pub creates_scram_users: bool,
    /// The entrypoint never writes a JAAS file.
    pub writes_no_jaas_file: bool,

    // Configuration files
    /// Where the entrypoint looks for a complete configuration file.
    pub config_files: &'static [&'static str],
    /// The file that the entrypoint uses if none of `config_files` exists and no variable becomes a setting.
    pub default_file: Option<&'static str>,
    /// The variable that names another folder in which to look for the configuration file.
    pub config_folder_variable: Option<&'static str>,
    /// If one of `config_files` exists, the entrypoint ignores the variables and writes no file of its own.
    pub file_replaces_variables: bool,
    /// The entrypoint writes Kafka's configuration at each start, so a file outside `config_files` has no effect.
    pub ignores_other_files: bool,
    /// The folders that must not be read-only.
    pub written_folders: Option<WrittenFolders>,

    // Data
    /// The data directory that advice recommends.
    pub data_folder: Option<DataFolder>,
    /// What the entrypoint does about `log.dirs`.
    pub log_dirs: LogDirs,
    /// How the entrypoint formats the data directories.
    pub formatting: EntrypointFormatting,

    // Programs and users
    /// Where Kafka's tools are.
    pub tools: ToolPaths,
    pub java: ImageJvm,
    /// The image only has a natively compiled server, without Java. `tools` then describes a separate container.
    pub is_native: bool,
    /// The server accepts keys that Apache Kafka does not have, or only has in later releases.
    pub accepts_vendor_keys: bool,
    /// The server has no plugins from other vendors.
    pub has_only_kafkas_classes: bool,
    /// Kafka Connect in this image has no connectors from other vendors.
    pub has_only_kafkas_connectors: bool,
    /// The `USER` in the image's Dockerfile.
    pub user_name: Option<&'static str>,
    /// The image's user is in group 0.
    pub is_in_root_group: bool,
    /// The programs that install packages, the preferred one first. Empty if they are unknown.
    pub package_managers: &'static [&'static str],
    /// The permissions and the other programs in the image with this reference.
    pub(super) contents: fn(&ImageReference<'_>, VersionSet) -> Option<&'static ImageContents>,
}

impl PartialEq for ImageFacts {
    fn eq(&self, other: &ImageFacts) -> bool {
        self.family == other.family && self.name == other.name
    }
}

impl ImageFacts {
    /// An image of which nothing is known.
    pub(super) const NONE: ImageFacts = ImageFacts {
        family: Family::Unknown,
        name: "",
        title: "this image",
        official_repositories: &[],
        other_repositories: &[],
        claims_tag: None,
        release_of_tag: |_| None,
        releases_without_tag: |_| VersionSet::all(),
        prefix: None,
        variable_to_key: |_, _| None,
        key_to_variable: |_| String::new(),
        cluster_id_variable: |_| "CLUSTER_ID",
        log_dirs_variable: "KAFKA_LOG_DIRS",
        required_variables: &[],
        refused_variables: &[],
        refuses_advertised_on_controller: || VersionSet::NONE,
        simulate_entrypoint: |_| {},
        command_starts_server: |_| None,
        entrypoint_scripts: &[],
        whole_entrypoint: None,
        script_folders: &[],
        has_built_in_cluster_id: false,
        has_no_kraft_defaults: false,
        starts_from_sample: false,
        opens_only_kafkas_ports: false,
        binds_own_address_without: None,
        creates_scram_users: false,
        writes_no_jaas_file: false,
        config_files: &[],
        default_file: None,
        config_folder_variable: None,
        file_replaces_variables: false,
        ignores_other_files: false,
        written_folders: None,
        data_folder: None,
        log_dirs: LogDirs::AsConfigured,
        formatting: EntrypointFormatting::Unknown,
        tools: ToolPaths::UNKNOWN,
        java: ImageJvm::UNKNOWN,
        is_native: false,
        accepts_vendor_keys: false,
        has_only_kafkas_classes: false,
        has_only_kafkas_connectors: false,
        user_name: None,
        is_in_root_group: false,
        package_managers: &[],
        contents: |_, _| None,
    };

    /// The name for display and JSON. `None` unless this is a known Kafka image.
    pub fn name(&self) -> Option<&'static str> {
        self.is_kafka().then_some(self.name)
    }

    /// Returns `true` for a known Kafka image.
    pub fn is_kafka(&self) -> bool {
        !self.name.is_empty()
    }

    /// Returns `true` if the image is not recognised as Kafka, as a tool, or as another vendor's server.
    pub fn is_unknown(&self) -> bool {
        self.family == Family::Unknown && !self.is_kafka()
    }

    /// Returns `true` for a Kafka image that takes no settings from variables.
    pub fn is_file_only(&self) -> bool {
        self.is_kafka() && self.prefix.is_none()
    }

    /// The property that the variable `name` becomes, if any.
    pub fn key_for_variable(&self, name: &str, versions: VersionSet) -> Option<String> {
        (self.variable_to_key)(name, versions)
    }

    /// The variable that becomes `key`, if there is one.
    pub fn variable_for_key(&self, key: &str, versions: VersionSet) -> Option<String> {
        let name = (self.key_to_variable)(key);
        (self.key_for_variable(&name, versions).as_deref() == Some(key)).then_some(name)
    }

    /// Returns `true` if the image's variables cannot express a key that contains an underscore.
    pub fn lacks_escapes(&self) -> bool {
        // Any key with an underscore will do as a probe.
        self.prefix.is_some() && self.variable_for_key("two_words", VersionSet::all()).is_none()
    }

    /// The variable from which the image reads the cluster id in all of `versions`.
    pub fn cluster_id_variable(&self, versions: VersionSet) -> &'static str {
        (self.cluster_id_variable)(versions)
    }

    /// The variables without which the entrypoint stops, apart from the cluster id.
    pub fn required_variables(&self) -> impl Iterator<Item = &'static RequiredVariable> + use<> {
        self.required_variables.iter().copied().flatten()
    }

    /// Whether the entrypoint starts a server if the command begins with `word`. `None` if it runs the command instead.
    pub fn starts_server(&self, word: &str) -> Option<bool> {
        (self.command_starts_server)(word)
    }

    /// Simulates the entrypoint in `container`.
    pub fn start(&self, container: EntrypointInput<'_>) -> EntrypointResult {
        start::run(self.simulate_entrypoint, self.cluster_id_variable(container.versions), container)
    }

    /// The user, folders and tools of the image `reference`. `None` if they are unknown.
    pub fn contents(&self, reference: &str, versions: VersionSet) -> Option<&'static ImageContents> {
        let image = ImageReference::parse(reference);
        (self.contents)(&image, versions).or_else(|| contents::of_unknown_image(&image))
    }
}

/// The folders that an image writes to at each start.
#[derive(Debug, Clone, Copy)]
pub struct WrittenFolders {
    /// The folder for Kafka's configuration.
    pub config: &'static str,
    /// The folder for application logs.
    pub logs: &'static str,
}
