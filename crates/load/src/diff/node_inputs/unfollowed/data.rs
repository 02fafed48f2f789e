//! Recognises the words by which a line may refer to the data of a node: paths, volumes and claims.
//!
//! A common name such as `./data` only counts if the command deletes or moves it.

use std::collections::BTreeMap;
use std::ops::Bound;
use std::sync::Arc;

use super::concerned_nodes::ConcernedNodes;
use super::prefix_filter::BytePairFilter;
use super::statements::split_words;
use crate::shared::prelude::*;
use kraftlint_knowledge::script::harm;
use kraftlint_model::Platform;
use kraftlint_model::storage::disks::{DataDir, Disk};
use kraftlint_reading::text::HOLE;

/// The programs, options and functions that delete or move files.
const DESTRUCTIVE_WORDS: [&str; 16] = [
    "--delete",
    "-delete",
    "Remove-Item",
    "del",
    "mv",
    "rimraf",
    "rm",
    "rmdir",
    "rmSync",
    "rmtree",
    "RemoveAll",
    "shred",
    "tmpreaper",
    "tmpwatch",
    "truncate",
    "umount",
];

/// The minimum length of the literal prefix of a pattern. A shorter one, such as `/`, would match too much.
const MIN_PREFIX_LENGTH: usize = 2;

/// How reliably a name identifies the data of a node.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
enum Specificity {
    /// Other programs may use the same name, such as `/data`.
    #[default]
    Common,
    /// Hardly anything else has the name, such as `/var/lib/kafka`.
    Distinctive,
}

impl Specificity {
    fn distinctive_if(condition: bool) -> Specificity {
        if condition { Specificity::Distinctive } else { Specificity::Common }
    }
}

/// The nodes whose data has a certain name.
#[derive(Default)]
struct Owners {
    nodes: ConcernedNodes,
    specificity: Specificity,
}

impl Owners {
    /// Returns `true` if the name is distinctive, or if a common one is all that is `required`.
    fn is_at_least(&self, required: Specificity) -> bool {
        self.specificity == Specificity::Distinctive || required == Specificity::Common
    }

    fn add(&mut self, node: &Node, specificity: Specificity) {
        Arc::make_mut(&mut self.nodes).push(node.node_ref);
        self.specificity = self.specificity.max(specificity);
    }
}

/// The names of the data directories, volumes and claims of all nodes.
#[derive(Default)]
pub(super) struct DataNames {
    /// The data directories, both as the node sees them and as they are on the host.
    paths: BTreeMap<String, Owners>,
    /// The claims and volumes. A Compose volume is also listed without its project, as `_data` for `shop_data`.
    volumes: HashMap<String, Owners>,
    prefix_filter: BytePairFilter,
    /// The length of the longest name. Longer parts of a word are not looked up, so the time stays linear in its length.
    max_name_length: usize,
}

impl DataNames {
    pub(super) fn new(model: &Model) -> DataNames {
        let mut names = DataNames::default();
        for node in &model.nodes {
            for dir in model.data_dirs(node) {
                names.add_paths(model, node, &dir);
                names.add_volume(node, &dir);
            }
        }
        names.prefix_filter = BytePairFilter::new(names.paths.keys().chain(names.volumes.keys()));
        names.max_name_length =
            names.paths.keys().chain(names.volumes.keys()).map(String::len).max().unwrap_or(0);
        names
    }

    /// Returns `true` if `text` contains any name of a node's data, even a common one. This is fast enough for whole files.
    pub(super) fn may_be_named_in(&self, text: &str) -> bool {
        let candidates = text.split_ascii_whitespace().filter(|part| self.prefix_filter.may_match(part));
        candidates.flat_map(split_words).any(|word| self.find_owners(word, Specificity::Common).is_some())
    }

    /// Returns the nodes that own the first data that `statement` names.
    pub(super) fn owners_named_in(&self, statement: &str) -> Option<&ConcernedNodes> {
        if !self.may_be_named_in(statement) {
            return None;
        }
        let is_destructive = deletes_or_moves(statement);
        for word in split_words(statement) {
            // `*.log` also matches Kafka's segment files, so a rule that rotates such files destroys data.
            let may_destroy_data = is_destructive || word.ends_with("*.log");
            let required = if may_destroy_data { Specificity::Common } else { Specificity::Distinctive };
            if let Some(owners) = self.find_owners(word, required) {
                return Some(&owners.nodes);
            }
        }
        None
    }

    /// Lists `dir` by its path for the node. If it is in a folder of the host, also lists that, alone and below the project's name.
    fn add_paths(&mut self, model: &Model, node: &Node, dir: &DataDir<'_>) {
        let mut add = |name: String, specificity| self.paths.entry(name).or_default().add(node, specificity);
        // Many containers have a `/data`, so a path as the node sees it is only distinctive if it mentions Kafka.
        add(
            path::normalise(dir.path),
            Specificity::distinctive_if(mentions_kafka(dir.path) && is_compound(dir.path)),
        );
        if !matches!(dir.disk, Disk::Machine | Disk::Temporary) || dir.path_on_disk.is_empty() {
            return;
        }

        let host_path = match dir.mount.map(|mount| &mount.source) {
            Some(MountSource::Bind(source, _)) => path::join(source.as_str(), dir.below_mount()),
            _ => dir.path_on_disk.clone(),
        };
        let host_path = strip_base_folder(&host_path);
        add(host_path.to_owned(), Specificity::distinctive_if(is_compound(host_path)));

        // The folder of a project usually has the project's name, so `./data` may be written as `shop/data`.
        if let Some(project_name) =
            model.deployment_of(node.process).and_then(|project| project.name.as_ref())
        {
            add(path::join(project_name, host_path), Specificity::Distinctive);
        }
    }

    /// Lists the volume or claim of `dir` by its full name, and a Compose volume also by `_` and its key.
    fn add_volume(&mut self, node: &Node, dir: &DataDir<'_>) {
        let (Disk::Volume(name) | Disk::Claim(name)) = &dir.disk else { return };
        let name = path::file_name(name);
        self.volumes
            .entry(name.to_owned())
            .or_default()
            .add(node, Specificity::distinctive_if(is_compound(name)));

        if let Some(MountSource::Volume(key)) = dir.mount.map(|mount| &mount.source) {
            self.volumes.entry(format!("_{key}")).or_default().add(node, Specificity::Common);
        }
    }

    /// Returns the owners of the volume or directory that `word` refers to by a name with at least the `required` specificity.
    fn find_owners(&self, word: &str, required: Specificity) -> Option<&Owners> {
        // The file system creates this folder, and Kafka only starts once it is deleted.
        if word.ends_with("/lost+found") {
            return None;
        }
        for component in word.split('/') {
            if let Some(owners) = self.volume_owners(component)
                && owners.is_at_least(required)
            {
                return Some(owners);
            }
        }

        // A word without a slash is more often a host, a service or a user than a directory.
        let accepts_common_names = required == Specificity::Common;
        if !word.contains('/') && !accepts_common_names {
            return None;
        }

        // The word may be the default in `${DIR:-/srv/kafka}`, which is split at the colon.
        let path = strip_base_folder(word.trim_start_matches('-').trim_end_matches('}'));
        if let Some(owners) = self.owners_of_enclosing_dir(path)
            && owners.is_at_least(required)
        {
            return Some(owners);
        }
        if let Some(owners) = self.owners_by_path_suffix(path) {
            return Some(owners);
        }
        // A folder above the data only counts if common names do, or if it is as specific as `/srv/kafka`.
        let is_absolute_kafka_path = path.starts_with('/') && mentions_kafka(path);
        if accepts_common_names || is_absolute_kafka_path { self.owners_of_dir_below(path) } else { None }
    }

    /// Returns the owners of the volume or claim `name`. The volume `data` of a Compose project matches with any project's prefix.
    fn volume_owners(&self, name: &str) -> Option<&Owners> {
        // Docker keeps the files of every volume in a folder `_data`, which is not the name of a volume.
        if name.starts_with('_') {
            return None;
        }
        if let Some(owners) = self.volumes.get(name) {
            return Some(owners);
        }
        let suffixes = name.match_indices('_').filter_map(|(offset, _)| name.get(offset..));
        suffixes
            .skip_while(|suffix| suffix.len() > self.max_name_length)
            .find_map(|suffix| self.volumes.get(suffix))
    }

    /// Returns the owners of the data directory that is `path` or contains it.
    fn owners_of_enclosing_dir(&self, path: &str) -> Option<&Owners> {
        let slashes = path.match_indices('/').take_while(|(offset, _)| *offset <= self.max_name_length);
        let parents = slashes.filter_map(|(offset, _)| path.get(..offset));
        parents.chain([path]).filter(|dir| !dir.is_empty()).find_map(|dir| self.paths.get(dir))
    }

    /// Returns the owners of a distinctive relative directory within `path`: `/srv/shop/kafka-data` may be `./kafka-data`.
    fn owners_by_path_suffix(&self, path: &str) -> Option<&Owners> {
        let suffixes = path.match_indices('/').filter_map(|(offset, _)| path.get(offset + 1..));
        suffixes
            .filter_map(|suffix| self.owners_of_enclosing_dir(suffix))
            .find(|owners| owners.specificity == Specificity::Distinctive)
    }

    /// Returns the owners of a data directory that is inside the folder `pattern`, or that its wildcards or variables may match.
    fn owners_of_dir_below(&self, pattern: &str) -> Option<&Owners> {
        let prefix = match pattern.split_once(['*', '?', '$', '{']) {
            Some((literal, _)) => literal.to_owned(),
            None => path::child(pattern, ""),
        };

        // `/tmp/$NAME` and `/tmp/*.tgz` select particular files in a folder that is not Kafka's.
        let next_component =
            pattern.strip_prefix(&prefix).and_then(|rest| rest.split('/').next()).unwrap_or_default();
        let selects_other_files =
            !matches!(next_component, "" | "*" | "**") && prefix.ends_with('/') && !mentions_kafka(&prefix);
        if prefix.len() < MIN_PREFIX_LENGTH || selects_other_files {
            return None;
        }

        let from_prefix = (Bound::Included(prefix.as_str()), Bound::Unbounded);
        let (dir, owners) = self.paths.range::<str, _>(from_prefix).next()?;
        dir.starts_with(&prefix).then_some(owners)
    }
}

/// Returns `true` if `statement` contains a command that deletes or moves files, such as `/bin/rm` or `shutil.rmtree`.
pub(super) fn deletes_or_moves(statement: &str) -> bool {
    let mut programs = split_words(statement).filter_map(|word| word.rsplit(['.', '/', '@']).next());
    programs.any(|program| DESTRUCTIVE_WORDS.contains(&program))
}

/// Returns `true` if `statement` runs `sed` on `meta.properties`, and may do more than print.
pub(super) fn edits_meta_properties(statement: &str) -> bool {
    let Some((_, arguments)) = statement.split_once("sed ") else { return false };
    let call = arguments.split([')', '&']).next().unwrap_or_default();
    statement.contains("meta.properties") && !harm::sed_only_prints(call.split_whitespace())
}

/// Returns the nodes that `docker run` gives a data directory such as `$PWD/data`, by the file with that command.
pub(super) fn nodes_with_relative_mounts<'s>(
    sources: &'s Sources,
    model: &Model,
) -> HashMap<&'s str, ConcernedNodes> {
    let mut nodes: HashMap<&str, ConcernedNodes> = HashMap::default();
    let is_relative = |dir: &DataDir<'_>| dir.disk == Disk::Machine && !dir.path_on_disk.starts_with('/');
    for node in &model.nodes {
        if matches!(model.platform(node.process), Platform::DockerRun)
            && model.data_dirs(node).iter().any(is_relative)
        {
            Arc::make_mut(nodes.entry(sources.name(node.anchor.file)).or_default()).push(node.node_ref);
        }
    }
    nodes
}

/// Returns `data` for `./data`, `../data`, `~/data` and `$PWD/data`.
fn strip_base_folder(mut path: &str) -> &str {
    while let Some((first, rest)) = path.split_once('/')
        && (matches!(first, "." | ".." | "~") || first.contains(['$', '}', HOLE]))
    {
        path = rest;
    }
    path
}

fn mentions_kafka(name: &str) -> bool {
    contains_any(name, &["kafka", "kraft"])
}

/// Returns `true` if `name` contains a separator, as `broker-data` does, and so is more than a single word.
fn is_compound(name: &str) -> bool {
    name.contains(['/', '-', '_'])
}
