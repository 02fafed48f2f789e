//! Finds the variables that a compose file or property file uses for its servers, and sorts its env files into those of hosts, those
//! of stages, and those that hosts share.

use std::collections::BTreeMap;

use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::{self, StrippedLine};
use kraftlint_knowledge::image::variable::has_prefix;
use kraftlint_model::Host;

/// A host or a stage for which a template is read.
#[derive(Clone)]
pub(super) struct EnvTarget {
    pub(super) host: Host,
    pub(super) is_stage: bool,
    /// The paths of the shared env files, followed by the target's own.
    pub(super) env_files: Vec<String>,
}

/// An env file that may belong to a host or a stage.
pub(super) struct TargetEnvFile {
    pub(super) path: String,
    /// The names of the variables that the file sets.
    pub(super) variables: Vec<String>,
}

impl TargetEnvFile {
    /// Returns `true` if the file is not named after a single host, as with `common.env` or `prod.env`.
    pub(super) fn is_shared_by_hosts(&self) -> bool {
        let name = target_name(path::file_name(&self.path));
        by_name::is_for_all_hosts(&name) || by_name::is_stage(&name)
    }

    fn is_in_hosts_folder(&self) -> bool {
        by_name::is_hosts_folder(path::file_name(path::parent(&self.path)))
    }
}

/// A Compose project or a property file that takes settings of a Kafka server from variables.
pub(super) struct EnvTemplate {
    /// The property file, or the first compose file.
    pub(super) file: FileId,
    /// The path of `file`.
    pub(super) path: String,
    /// The variables that set the node id.
    id_variables: HashSet<String>,
    /// The variables that any setting of a server refers to.
    server_variables: HashSet<String>,
    /// Whether the env file of a service was not found. For `env_file: hosts/${HOST}.env`, the file of a host takes its place.
    lacks_env_file: bool,
}

impl EnvTemplate {
    /// Collects the variables in `files`. Returns `None` if no env file can change the settings of a server.
    pub(super) fn new(sources: &Sources, files: &[FileId], lacks_env_file: bool) -> Option<EnvTemplate> {
        let file = *files.first()?;
        let mut template = EnvTemplate {
            file,
            path: sources.name(file).to_owned(),
            id_variables: HashSet::default(),
            server_variables: HashSet::default(),
            lacks_env_file,
        };
        for line in files.iter().flat_map(|file| kafka_signs::lines(sources.file(*file).bytes())) {
            template.add_variables(line);
        }

        let has_variables = !template.server_variables.is_empty() || !template.id_variables.is_empty();
        (lacks_env_file || has_variables).then_some(template)
    }

    /// Like [`EnvTemplate::new`], for a property file, which has no `env_file` that could be missing.
    pub(super) fn for_property_file(sources: &Sources, file: FileId) -> Option<EnvTemplate> {
        EnvTemplate::new(sources, &[file], false)
    }

    /// Adds the variables that `line` uses for a server to `server_variables`, and those for its node id to `id_variables`.
    fn add_variables(&mut self, line: StrippedLine<'_>) {
        // `- KAFKA_NODE_ID` without a value passes on the variable of that name.
        let bare_name = line.text.trim_matches(['-', ' ', ':']);
        if is_node_id_variable(bare_name) {
            self.id_variables.insert(bare_name.to_owned());
        }
        for name in line.variables_in_server_setting() {
            if line.key_and_value().is_some_and(|(key, _)| is_node_id_key(key)) {
                self.id_variables.insert(name.to_owned());
            }
            self.server_variables.insert(name.to_owned());
        }
    }

    /// Returns `true` if `file` sets a variable for the node id. If a service's env file is missing, `KAFKA_NODE_ID` counts too.
    pub(super) fn gets_node_id_from(&self, file: &TargetEnvFile) -> bool {
        file.variables.iter().any(|name| {
            self.id_variables.contains(name) || (self.lacks_env_file && is_node_id_variable(name))
        })
    }

    pub(super) fn uses_variables_of(&self, file: &TargetEnvFile) -> bool {
        self.gets_node_id_from(file) || file.variables.iter().any(|name| self.server_variables.contains(name))
    }

    /// Returns the hosts among `files` or, if there are none, the stages.
    pub(super) fn targets(&self, files: &[&TargetEnvFile]) -> Vec<EnvTarget> {
        let SortedEnvFiles { mut hosts, mut stages, mut shared } = self.sort_by_name(files);
        for files in hosts.values_mut() {
            self.retain_nodes(files);
        }
        // A single host is more likely a sample, unless it is in a folder such as `hosts/`.
        hosts.retain(|_, files| files.len() > 1 || files.iter().any(|host| host.file.is_in_hosts_folder()));

        if hosts.is_empty() {
            stages.retain(|stage| self.uses_variables_of(stage.file));
            return stages.into_iter().map(stage_target).collect();
        }

        // `prod.env` next to `prod/kafka1.env` has the values that the hosts of that stage share.
        shared.extend(stages.into_iter().filter(|stage| hosts.contains_key(&stage.inventory)));
        shared.order_by_key(|file| file.inventory.len());
        hosts.values().flatten().map(|host| host_target(host, &shared)).collect()
    }

    /// Sorts `files` into stages, hosts and shared files. A file such as `common.env` is dropped if it sets a node id.
    fn sort_by_name<'f>(&self, files: &[&'f TargetEnvFile]) -> SortedEnvFiles<'f> {
        let mut sorted = SortedEnvFiles::default();
        for file in files {
            let mut named = NamedEnvFile::new(path::parent(&self.path), file);
            if by_name::is_stage(&named.name) {
                named.inventory = path::child(&named.inventory, &named.name);
                sorted.stages.push(named);
            } else if !by_name::is_for_all_hosts(&named.name) {
                sorted.hosts.entry(named.inventory.clone()).or_default().push(named);
            } else if !self.gets_node_id_from(file) {
                sorted.shared.push(named);
            }
        }
        sorted
    }

    /// Keeps the hosts that set a node id, and those whose names only differ from theirs in digits.
    ///
    /// The file of `node3` may lack the id that those of `node1` and `node2` have.
    fn retain_nodes(&self, hosts: &mut Vec<NamedEnvFile<'_>>) {
        let stem = |host: &NamedEnvFile<'_>| host.name.replace(|c: char| c.is_ascii_digit(), "");
        let node_stems: HashSet<String> =
            hosts.iter().filter(|host| self.gets_node_id_from(host.file)).map(stem).collect();
        hosts.retain(|host| node_stems.contains(&stem(host)));
    }
}

#[derive(Default)]
struct SortedEnvFiles<'f> {
    /// The files of hosts, by inventory.
    hosts: BTreeMap<String, Vec<NamedEnvFile<'f>>>,
    stages: Vec<NamedEnvFile<'f>>,
    /// Files such as `common.env`, which apply to all hosts in or below their inventory.
    shared: Vec<NamedEnvFile<'f>>,
}

/// An env file, with the host or stage that its path names.
struct NamedEnvFile<'f> {
    file: &'f TargetEnvFile,
    name: String,
    /// A folder, which need not exist, that is the same for all hosts of one stage. See [`Host::inventory`].
    inventory: String,
}

impl<'f> NamedEnvFile<'f> {
    fn new(template_folder: &str, file: &'f TargetEnvFile) -> Self {
        let common_length = path::common_folder(template_folder, &file.path).len();
        let relative_folder = path::parent(&file.path).get(common_length..).unwrap_or_default();
        let mut folders = Vec::from_iter(relative_folder.split('/'));
        folders.retain(|name| {
            !name.is_empty() && !by_name::is_variables_folder(name) && !by_name::is_hosts_folder(name)
        });

        // In `kafka1/.env` and `kafka1/node.env`, the folder names the host.
        let mut name = target_name(path::file_name(&file.path));
        let is_in_host_folder = folders.last().is_some_and(|folder| by_name::host_number(folder).is_some());
        let is_generic_name = matches!(name.as_str(), "host" | "kafka" | "node" | "server");
        if name.is_empty() || (is_in_host_folder && is_generic_name) {
            name = folders.pop().unwrap_or_default().to_owned();
        }

        // In `prod-1.env` and `.env.prod.node1`, the file name also has the stage.
        let stage = name
            .split(['.', '-', '_'])
            .find(|word| by_name::is_stage(word))
            .filter(|stage| *stage != name && !folders.contains(stage));
        let mut inventory = template_folder.to_owned();
        for folder in folders.into_iter().chain(stage) {
            inventory = path::child(&inventory, folder);
        }
        NamedEnvFile { file, name, inventory }
    }
}

/// Returns the target for `host`, with those of the `shared` files whose inventory includes it.
fn host_target(host: &NamedEnvFile<'_>, shared: &[NamedEnvFile<'_>]) -> EnvTarget {
    let inherited = shared.iter().filter(|file| path::is_below(&host.inventory, &file.inventory));
    EnvTarget {
        host: Host::new(&host.name, &host.inventory),
        is_stage: false,
        env_files: inherited.chain([host]).map(|named| named.file.path.clone()).collect(),
    }
}

/// Returns the target for `stage`. Its inventory already ends with its name, so its folder is derived from the parent of that.
fn stage_target(stage: NamedEnvFile<'_>) -> EnvTarget {
    let host = Host::new(&stage.name, path::parent(&stage.inventory));
    EnvTarget {
        host: Host { inventory: stage.inventory, ..host },
        is_stage: true,
        env_files: vec![stage.file.path.clone()],
    }
}

/// Returns `node1` for `.env.node1` and `node1.env`, and an empty string for `.env`.
fn target_name(file_name: &str) -> String {
    let name = by_name::without_sh_extension(file_name.trim_start_matches('.'));
    if name == "env" {
        return String::new();
    }
    let without_prefix = ["env.", "env-", "env_"].iter().find_map(|prefix| name.strip_prefix(prefix));
    without_prefix.or(name.strip_suffix(".env")).unwrap_or(name).to_owned()
}

/// Returns `true` for a variable from which an image reads the node id, such as `KAFKA_NODE_ID`.
fn is_node_id_variable(name: &str) -> bool {
    has_prefix(name) && is_node_id_key(name)
}

/// Returns `true` if `key` ends in `node.id` or `broker.id`, written as a setting or as a variable.
fn is_node_id_key(key: &str) -> bool {
    let key = key.to_ascii_lowercase().replace('_', ".");
    key.ends_with("node.id") || key.ends_with("broker.id")
}
