//! The words by which a line may name the data of a node.
//!
//! A common name such as `./data` only counts if the command deletes or moves it.

use std::collections::BTreeMap;
use std::ops::Bound;
use std::sync::Arc;

use super::statements::words;
use crate::shared::prelude::*;
use kraftlint_model::storage::disks::{DataDir, Disk};
use kraftlint_reading::words::is_listed;

/// The words that make a line count although its path could be anybody's, such as `./data` or `/mnt`.
const REMOVING: &str = "\
    --delete -delete Remove-Item del mv rimraf rm rmdir rmSync rmtree RemoveAll shred tmpreaper tmpwatch \
    truncate umount";

#[derive(Default)]
struct Owners {
    nodes: Arc<Vec<NodeRef>>,
    /// Hardly anything else has this name.
    is_distinct: bool,
}

#[derive(Default)]
pub(super) struct DataNames {
    /// Absolute, or as the project or the node has them.
    paths: BTreeMap<String, Owners>,
    /// Claims and volumes. Those of Compose are also here without their project, as `_data`.
    volumes: HashMap<String, Owners>,
    beginnings: Beginnings,
    /// The length of the longest name. Nothing longer is looked up, so a long word costs no more than its length.
    longest: usize,
}

/// The first two bytes of each name. Even a pattern must have them, and most text has none.
#[derive(Default)]
struct Beginnings {
    /// For each first byte, the second ones.
    pairs: Vec<Vec<u8>>,
    /// A name starts with a folder of one letter, so any text may have it.
    is_open: bool,
}

impl Beginnings {
    fn new<'n>(names: impl Iterator<Item = &'n String>) -> Beginnings {
        let mut all = Beginnings { pairs: vec![Vec::new(); 256], is_open: false };
        for start in distinct(names.map(|name| name.as_bytes().first_chunk::<2>())) {
            let Some(&[first, second]) = start.filter(|[_, second]| *second != b'/') else {
                all.is_open = true;
                continue;
            };
            if let Some(seconds) = all.pairs.get_mut(usize::from(first)) {
                seconds.push(second);
            }
        }
        all
    }

    fn are_in(&self, text: &str) -> bool {
        let is_one = |(first, second): (u8, u8)| {
            self.pairs.get(usize::from(first)).is_some_and(|seconds| seconds.contains(&second))
        };
        self.is_open || text.bytes().zip(text.bytes().skip(1)).any(is_one)
    }
}

impl Owners {
    fn add(&mut self, node: &Node, is_distinct: bool) {
        Arc::make_mut(&mut self.nodes).push(node.at);
        self.is_distinct |= is_distinct;
    }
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
        names.beginnings = Beginnings::new(names.paths.keys().chain(names.volumes.keys()));
        names.longest = names.paths.keys().chain(names.volumes.keys()).map(String::len).max().unwrap_or(0);
        names
    }

    fn add_paths(&mut self, model: &Model, node: &Node, dir: &DataDir<'_>) {
        let mut add = |name: String, is_distinct| self.paths.entry(name).or_default().add(node, is_distinct);
        // Many containers have a `/data`.
        add(path::normalise(dir.path), is_for_kafka(dir.path) && has_parts(dir.path));
        if !matches!(dir.disk, Disk::Machine | Disk::Temporary) || dir.inside.is_empty() {
            return;
        }

        let on_host = match dir.mount.map(|mount| &mount.source) {
            Some(MountSource::Bind(written, _)) => path::join(written.as_str(), dir.below_mount()),
            _ => dir.inside.clone(),
        };
        let on_host = without_start(&on_host);
        add(on_host.to_owned(), has_parts(on_host));

        // The folder of a project usually has its name.
        if let Some(project) = model.deployment_of(node.process).and_then(|project| project.name.as_ref()) {
            add(path::join(project, on_host), true);
        }
    }

    fn add_volume(&mut self, node: &Node, dir: &DataDir<'_>) {
        let (Disk::Volume(name) | Disk::Claim(name)) = &dir.disk else { return };
        let name = path::file_name(name);
        self.volumes.entry(name.to_owned()).or_default().add(node, has_parts(name));

        if let Some(MountSource::Volume(key)) = dir.mount.map(|mount| &mount.source) {
            self.volumes.entry(format!("_{key}")).or_default().add(node, false);
        }
    }

    /// A quick test for a whole file.
    pub(super) fn may_be_in(&self, text: &str) -> bool {
        let likely = text.split_ascii_whitespace().filter(|part| self.beginnings.are_in(part));
        likely.flat_map(words).any(|word| self.owners(word, true).is_some())
    }

    /// The nodes whose data this statement names.
    pub(super) fn named_in(&self, text: &str) -> Option<&Arc<Vec<NodeRef>>> {
        if !self.may_be_in(text) {
            return None;
        }
        let removes = removes(text);
        let owners = words(text).find_map(|word| self.owners(word, removes || word.ends_with("*.log")))?;
        Some(&owners.nodes)
    }

    /// With `is_harmful`, names that could be anybody's count, too.
    fn owners(&self, word: &str, is_harmful: bool) -> Option<&Owners> {
        // The file system makes this folder, and Kafka wants it gone.
        if word.ends_with("/lost+found") {
            return None;
        }

        let counts = |owners: &&Owners| is_harmful || owners.is_distinct;
        if let Some(owners) = word.split('/').find_map(|name| self.volume(name).filter(counts)) {
            return Some(owners);
        }
        // A single word is more often a host, a service or a user.
        if !word.contains('/') && !is_harmful {
            return None;
        }

        // It may be the default in `${DIR:-/srv/kafka}`.
        let word = without_start(word.trim_start_matches('-').trim_end_matches('}'));
        self.around(word).filter(counts).or_else(|| self.in_other_folder(word)).or_else(|| {
            self.below(word).filter(|_| is_harmful || (is_for_kafka(word) && word.starts_with('/')))
        })
    }

    fn volume(&self, name: &str) -> Option<&Owners> {
        // Docker keeps the files of each volume in a folder `_data`.
        if name.starts_with('_') {
            return None;
        }
        let mut ends = name
            .match_indices('_')
            .filter_map(|(at, _)| name.get(at..))
            .skip_while(|end| end.len() > self.longest);
        self.volumes.get(name).or_else(|| ends.find_map(|end| self.volumes.get(end)))
    }

    /// The directory that has this path, or is above it.
    fn around(&self, word: &str) -> Option<&Owners> {
        let slashes = word.match_indices('/').take_while(|(at, _)| *at <= self.longest);
        let folders = slashes.filter_map(|(at, _)| word.get(..at));
        folders.chain([word]).filter(|name| !name.is_empty()).find_map(|name| self.paths.get(name))
    }

    /// `/srv/shop/kafka-data` may be the directory `./kafka-data`.
    fn in_other_folder(&self, word: &str) -> Option<&Owners> {
        let ends = word.match_indices('/').filter_map(|(at, _)| word.get(at + 1..));
        ends.filter_map(|end| self.around(end)).find(|owners| owners.is_distinct)
    }

    /// A directory inside this folder, or one that this pattern may match.
    fn below(&self, word: &str) -> Option<&Owners> {
        let start = match word.split_once(['*', '?', '$', '{']) {
            Some((start, _)) => start.to_owned(),
            None => path::child(word, ""),
        };
        // `/tmp/$NAME` and `/tmp/*.tgz` are for something else.
        let rest = word.strip_prefix(&start).and_then(|rest| rest.split('/').next()).unwrap_or_default();
        let is_for_others = !matches!(rest, "" | "*" | "**") && start.ends_with('/') && !is_for_kafka(&start);
        if start.len() < 2 || is_for_others {
            return None;
        }

        let from_start = (Bound::Included(start.as_str()), Bound::Unbounded);
        let (name, owners) = self.paths.range::<str, _>(from_start).next()?;
        name.starts_with(&start).then_some(owners)
    }
}

/// `data` for `./data`, `../data`, `~/data` and `$PWD/data`.
fn without_start(mut word: &str) -> &str {
    while let Some((first, rest)) = word.split_once('/')
        && (matches!(first, "." | ".." | "~") || first.contains(['$', '}', kraftlint_reading::text::HOLE]))
    {
        word = rest;
    }
    word
}

/// Does this statement delete or move something?
pub(super) fn removes(text: &str) -> bool {
    let mut programs = words(text).filter_map(|word| word.rsplit(['.', '/', '@']).next());
    programs.any(|program| is_listed(program, REMOVING))
}

fn is_for_kafka(name: &str) -> bool {
    contains_any(name, &["kafka", "kraft"])
}

fn has_parts(name: &str) -> bool {
    name.contains(['/', '-', '_'])
}
