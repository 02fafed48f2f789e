//! Formatted log directories among the files, and the nodes that they belong to.

use std::hash::Hash;

use crate::shared::prelude::*;
use crate::shared::properties::standalone;
use kraftlint_model::MetaProperties;
use kraftlint_reading::source;

/// Gives each `meta.properties` to its node.
pub(super) fn assign(reader: &Reader<'_>, model: &mut Model, mut metas: Vec<MetaProperties>) {
    if metas.is_empty() {
        return;
    }
    // A renamed file is not in its log directory, so only its id shows its node. It never overrules an original.
    let is_renamed = |meta: &MetaProperties| {
        !path::file_name(reader.sources.name(meta.file)).eq_ignore_ascii_case("meta.properties")
    };
    metas.order_by_key(is_renamed);

    let owners = Owners::new(&model.nodes);
    let mounted = mounted_dirs(model);
    let owner = |meta: &MetaProperties| match is_renamed(meta) {
        true => owners.with_id_of(meta),
        false => mounted.get(&path::normalise(&meta.folder)).copied().flatten().or_else(|| owners.of(meta)),
    };
    let owners: Vec<_> = metas
        .iter()
        .map(|meta| owner(meta).filter(|node| may_see(model, *node, meta, is_renamed(meta))))
        .collect();

    for (meta, node) in metas.into_iter().zip(owners) {
        let Some(node) = node.and_then(|at| model.nodes.get_mut(at)) else { continue };
        if node.metas.is_empty() || !is_renamed(&meta) {
            standalone::add_meta(node, meta);
        }
    }
    for node in model.nodes.iter_mut().filter(|node| !node.metas.is_empty()) {
        node.unformatted = unformatted(reader.files, node).unwrap_or_default();
    }
}

/// The folders that are a data directory in a container, each with its node: `None` if there are several.
fn mounted_dirs(model: &Model) -> HashMap<String, Option<NodeRef>> {
    let mut owners = HashMap::default();
    for node in model.nodes.iter() {
        for dir in model.data_dirs(node) {
            if let Some(MountSource::Bind(_, Some(folder))) = dir.mount.map(|mount| &mount.source) {
                only(&mut owners, path::normalise(&path::join(folder, dir.below_mount())), node.at);
            }
        }
    }
    owners
}

/// The entries of `log.dirs` and similar keys.
fn log_dirs(node: &Node) -> Vec<String> {
    let lists = node.settings.log_dirs().into_iter().chain(node.settings.get("metadata.log.dir"));
    let dirs =
        lists.flat_map(|list| list.value.as_str().split(',')).map(|dir| dir.trim().trim_end_matches('/'));
    dirs.filter(|dir| !dir.is_empty()).map(str::to_owned).collect()
}

/// The log directories that are available like a formatted one of the same node, but are not formatted.
fn unformatted(files: &dyn Files, node: &Node) -> Option<Vec<String>> {
    let mut dirs = log_dirs(node);
    // If `/data/d1` of the node is at `host/data/d1`, its `/data/d2` would be at `host/data/d2`.
    let prefix = node.metas.iter().find_map(|m| dirs.iter().find_map(|dir| m.folder.strip_suffix(dir)))?;
    dirs.retain(|dir| {
        let folder = format!("{prefix}{dir}");
        !node.metas.iter().any(|m| m.folder == folder) && files.kind(&folder) == source::Kind::Directory
    });
    Some(dirs)
}

/// The nodes below each folder, and those that are unique there in some way: `None` if there are several.
struct Owners<'n> {
    nodes: HashMap<&'n str, Option<NodeRef>>,
    /// By the last part of a log directory.
    by_dir: HashMap<(&'n str, String), Option<NodeRef>>,
    by_id: HashMap<(&'n str, i32), Option<NodeRef>>,
}

impl<'n> Owners<'n> {
    fn new(nodes: &'n [Node]) -> Owners<'n> {
        let mut owners =
            Owners { nodes: HashMap::default(), by_dir: HashMap::default(), by_id: HashMap::default() };
        for node in nodes {
            let mut dirs: Vec<String> =
                log_dirs(node).iter().map(|d| path::file_name(d).to_owned()).collect();
            dirs.order();
            dirs.dedup();
            for folder in path::upwards(&node.folder) {
                only(&mut owners.nodes, folder, node.at);
                node.id().into_iter().for_each(|id| only(&mut owners.by_id, (folder, id), node.at));
                dirs.iter().for_each(|dir| only(&mut owners.by_dir, (folder, dir.clone()), node.at));
            }
        }
        owners
    }

    /// The node that the log directory of a `meta.properties` belongs to: the only one nearby, otherwise the
    /// one whose `log.dirs` ends like the folder, otherwise the one with that id.
    fn of(&self, meta: &MetaProperties) -> Option<NodeRef> {
        let found = path::upwards(&meta.folder).find_map(|f| self.nodes.get_key_value(f));
        let (folder, only) = found?;
        let last = path::file_name(&meta.folder).to_owned();
        only.or_else(|| *self.by_dir.get(&(*folder, last))?).or_else(|| self.with_id_of(meta))
    }

    fn with_id_of(&self, meta: &MetaProperties) -> Option<NodeRef> {
        let (folder, _) = path::upwards(&meta.folder).find_map(|f| self.nodes.get_key_value(f))?;
        let id = meta.node_id.as_ref().or(meta.broker_id.as_ref())?;
        *self.by_id.get(&(*folder, id.known()?.trim().parse().ok()?))?
    }
}

/// A container only gets to a directory through a mount. But people also copy the file out of it, to look at it.
fn may_see(model: &Model, node: NodeRef, meta: &MetaProperties, is_renamed: bool) -> bool {
    let Some((node, process)) = model.node(node).and_then(|node| Some((node, model.process_of(node)?)))
    else {
        return true;
    };
    let leads_there = |mount: &Mount| matches!(&mount.source, MountSource::Bind(_, folder) if folder.as_ref().is_none_or(|folder| path::is_below(&meta.folder, folder)));
    let is_collected = meta.folder == node.folder
        || meta.folder == path::child(&node.folder, process.name.as_str())
        || is_renamed && path::is_below(&meta.folder, &node.folder);
    is_collected || process.mounts.iter().any(leads_there)
}

/// Records the owner of a key: `None` if there are several.
fn only<K: Eq + Hash>(known: &mut HashMap<K, Option<NodeRef>>, key: K, node: NodeRef) {
    known.entry(key).and_modify(|n| *n = None).or_insert(Some(node));
}
