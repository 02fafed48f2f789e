//! What there is to know about an image. Loading, rules and advice ask for these facts, not for its name.

use super::Family;
use super::contents::{self, ImageContents};
use super::java::ImageJvm;
use super::reference::ImageReference;
use super::required_variables::RequiredVariable;
use super::start::{self, EntrypointInput, EntrypointResult, EntrypointRun};
use super::storage::{DataFolder, EntrypointFormatting, LogDirs};
use super::tools::ToolPaths;
use crate::kafka::version::{NamedReleases, VersionSet};

/// The facts about an image. Those that its file leaves out are as in `ImageFacts::NONE`.
#[derive(Debug)]
pub struct ImageFacts {
    // Names and tags
    /// The family whose scripts the image runs, or else `Unknown`. Rules about that family's
    /// own scripts apply to the image.
    pub family: Family,
    /// The name in JSON and in `kraftlint show`. Each image of Kafka has its own.
    pub(super) name: &'static str,
    /// The name in a sentence.
    pub title: &'static str,
    /// The vendor's repositories: namespace and name.
    pub(super) official: &'static [(&'static str, &'static str)],
    /// Other repositories with this entrypoint. The namespace `*` stands for any: the name alone is enough.
    pub(super) others: &'static [(&'static str, &'static str)],
    /// Recognises its tags in a repository that another image lists.
    pub(super) claims: Option<fn(&ImageReference<'_>) -> bool>,
    /// The Kafka release that the tag names.
    pub(super) release: fn(&ImageReference<'_>) -> Option<NamedReleases>,
    /// The releases that the image may contain if the tag names none.
    pub(super) unnamed: fn(&ImageReference<'_>) -> VersionSet,

    // Variables
    /// The start of the variables that become settings. `None` if no variable does.
    pub prefix: Option<&'static str>,
    /// The property that a variable becomes.
    pub(super) property: fn(&str, VersionSet) -> Option<String>,
    /// The variable that becomes a property, if there is one.
    pub(super) variable: fn(&str) -> String,
    /// The variable for the cluster id.
    pub(super) cluster_id_variable: fn(VersionSet) -> &'static str,
    /// The variable that moves the data.
    pub log_dirs_variable: &'static str,
    /// The variables that it requires. KL131 handles the cluster id.
    pub(super) demands: &'static [&'static [RequiredVariable]],
    /// Variables that must be empty, or the entrypoint stops; this is true for every release. With the names that it uses for them.
    pub refused_variables: &'static [(&'static str, &'static str)],
    /// The releases whose entrypoint rejects KAFKA_ADVERTISED_LISTENERS if KAFKA_PROCESS_ROLES is `controller`.
    pub refuses_advertised_on_controller: fn() -> VersionSet,

    // The entrypoint
    /// What it makes of a container.
    pub(super) start: fn(&mut EntrypointRun<'_>),
    /// Whether it starts a server if this is the first word of the command. `None` if it runs the command instead.
    pub(super) command: fn(&str) -> Option<bool>,
    /// The scripts that a command may mention to run it.
    pub(super) entrypoint: &'static [&'static str],
    /// The one among them that runs all of its steps.
    pub(super) whole_entrypoint: Option<&'static str>,
    /// The folders in which a mount replaces its scripts.
    pub(super) script_folders: &'static [&'static str],
    /// In every release, it gives the same cluster id to all containers that have none.
    pub has_built_in_id: bool,
    /// It adds no roles, id or quorum to the user's settings.
    pub has_no_kraft_defaults: bool,
    /// It starts from Kafka's sample file, and `start` may not add the settings of that file.
    pub starts_from_sample: bool,
    /// It starts no other program that listens on a port.
    pub opens_only_kafkas_ports: bool,
    /// Kafka only listens on the container's own address, unless one of these variables is set.
    pub binds_own_address_without: Option<&'static [&'static str]>,
    /// It creates SCRAM users from its variables.
    pub creates_scram_users: bool,
    /// It never writes a JAAS file.
    pub writes_no_jaas_file: bool,

    // Configuration files
    /// Where the entrypoint looks for a complete configuration file.
    pub config_files: &'static [&'static str],
    /// The file that it uses if there is none of these, and no variable becomes a setting.
    pub default_file: Option<&'static str>,
    /// The variable that names another folder with this file.
    pub config_folder: Option<&'static str>,
    /// With such a file, it ignores the variables and writes no file of its own.
    pub file_replaces_variables: bool,
    /// It writes Kafka's file at each start, so a file at any other path has no effect.
    pub ignores_other_files: bool,
    /// The folders that must not be read-only.
    pub written_folders: Option<WrittenFolders>,

    // Data
    /// Where advice puts the data.
    pub data: Option<DataFolder>,
    /// What the entrypoint does about `log.dirs`.
    pub log_dirs: LogDirs,
    /// How it formats the directories.
    pub formatting: EntrypointFormatting,

    // Programs and users
    /// Where Kafka's tools are.
    pub tools: ToolPaths,
    /// How it runs Java.
    pub java: ImageJvm,
    /// It only has a compiled server, without Java. `tools` then describes a container beside it.
    pub is_native: bool,
    /// Its server knows keys that Apache Kafka does not have, or gets later.
    pub has_own_keys: bool,
    /// Its server has no plugins from other vendors.
    pub has_only_kafkas_classes: bool,
    /// Its Kafka Connect has no connectors from other vendors.
    pub has_only_kafkas_connectors: bool,
    /// The user as its Dockerfile names it after `USER`.
    pub user_name: Option<&'static str>,
    /// That user is in group 0.
    pub is_in_root_group: bool,
    /// The programs that install packages, the preferred one first. Empty if they are unknown.
    pub package_managers: &'static [&'static str],
    /// The permissions and the other programs in the image with this reference.
    pub(super) contents: fn(&ImageReference<'_>, VersionSet) -> Option<&'static ImageContents>,
}

/// The folders that an image writes to at each start.
#[derive(Debug, Clone, Copy)]
pub struct WrittenFolders {
    /// For Kafka's configuration.
    pub config: &'static str,
    /// For the log files of the program.
    pub logs: &'static str,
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
        official: &[],
        others: &[],
        claims: None,
        release: |_| None,
        unnamed: |_| VersionSet::all(),
        prefix: None,
        property: |_, _| None,
        variable: |_| String::new(),
        cluster_id_variable: |_| "CLUSTER_ID",
        log_dirs_variable: "KAFKA_LOG_DIRS",
        demands: &[],
        refused_variables: &[],
        refuses_advertised_on_controller: || VersionSet::NONE,
        start: |_| {},
        command: |_| None,
        entrypoint: &[],
        whole_entrypoint: None,
        script_folders: &[],
        has_built_in_id: false,
        has_no_kraft_defaults: false,
        starts_from_sample: false,
        opens_only_kafkas_ports: false,
        binds_own_address_without: None,
        creates_scram_users: false,
        writes_no_jaas_file: false,
        config_files: &[],
        default_file: None,
        config_folder: None,
        file_replaces_variables: false,
        ignores_other_files: false,
        written_folders: None,
        data: None,
        log_dirs: LogDirs::AsSet,
        formatting: EntrypointFormatting::Unknown,
        tools: ToolPaths::UNKNOWN,
        java: ImageJvm::UNKNOWN,
        is_native: false,
        has_own_keys: false,
        has_only_kafkas_classes: false,
        has_only_kafkas_connectors: false,
        user_name: None,
        is_in_root_group: false,
        package_managers: &[],
        contents: |_, _| None,
    };

    /// The name for display and JSON, if it is a known image of Kafka.
    pub fn name(&self) -> Option<&'static str> {
        self.is_kafka().then_some(self.name)
    }

    /// True for a known image of Kafka.
    pub fn is_kafka(&self) -> bool {
        !self.name.is_empty()
    }

    /// True if it is not known as Kafka, as a tool, or as another vendor's server.
    pub fn is_unknown(&self) -> bool {
        self.family == Family::Unknown && !self.is_kafka()
    }

    /// True for an image of Kafka that takes no settings from variables.
    pub fn is_file_only(&self) -> bool {
        self.is_kafka() && self.prefix.is_none()
    }

    /// The property that the variable `name` becomes, if any.
    pub fn property(&self, name: &str, versions: VersionSet) -> Option<String> {
        (self.property)(name, versions)
    }

    /// The variable that becomes `key`, if there is one.
    pub fn variable(&self, key: &str, versions: VersionSet) -> Option<String> {
        let name = (self.variable)(key);
        (self.property(&name, versions).as_deref() == Some(key)).then_some(name)
    }

    /// True if its variables cannot spell a key that has an underscore.
    pub fn lacks_escapes(&self) -> bool {
        self.prefix.is_some() && self.variable("two_words", VersionSet::all()).is_none()
    }

    /// The variable from which all of these releases read the cluster id.
    pub fn cluster_id_variable(&self, versions: VersionSet) -> &'static str {
        (self.cluster_id_variable)(versions)
    }

    /// The variables without which the entrypoint stops, apart from the cluster id.
    pub fn demands(&self) -> impl Iterator<Item = &'static RequiredVariable> + use<> {
        self.demands.iter().copied().flatten()
    }

    /// Whether the entrypoint starts a server if the command begins with `word`. `None` if it runs the command instead.
    pub fn serves(&self, word: &str) -> Option<bool> {
        (self.command)(word)
    }

    /// What the entrypoint makes of `container`.
    pub fn start(&self, container: EntrypointInput<'_>) -> EntrypointResult {
        start::run(self.start, self.cluster_id_variable(container.versions), container)
    }

    /// The inside of the image `reference`; `None` if it is unknown.
    pub fn contents(&self, reference: &str, versions: VersionSet) -> Option<&'static ImageContents> {
        let image = ImageReference::parse(reference);
        (self.contents)(&image, versions).or_else(|| contents::of_other(&image))
    }
}
