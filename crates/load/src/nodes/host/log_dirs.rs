//! Matches the formatted log directories among the files, which have a `meta.properties`, with their nodes.

use std::hash::Hash;

use crate::shared::prelude::*;
use crate::shared::properties::standalone;
use kraftlint_model::MetaProperties;

/// Adds each `meta.properties` to its node, and records which other log directories of that node are not formatted.
pub(super) fn assign(reader: &Reader<'_>, model: &mut Model, mut metas: Vec<MetaProperties>) {
    if metas.is_empty() {
        return;
    }
    // Renamed copies come last, because they only apply to a node that has no other `meta.properties`.
    metas.order_by_key(|meta| is_renamed(&reader.sources, meta));

    let index = NodeIndex::new(model);
    let owners: Vec<_> = metas.iter().map(|meta| find_owner(&reader.sources, model, &index, meta)).collect();
    for (meta, owner) in metas.into_iter().zip(owners) {
        let Some(node) = owner.and_then(|owner| model.nodes.get_mut(owner)) else { continue };
        if node.meta_properties.is_empty() || !is_renamed(&reader.sources, &meta) {
            standalone::add_meta(node, meta);
        }
    }

    for node in model.nodes.iter_mut().filter(|node| !node.meta_properties.is_empty()) {
        node.unformatted_dirs = unformatted_dirs(reader.files, node);
    }
}

/// Returns `true` for a copy with another name, such as `broker1-meta.properties`.
fn is_renamed(sources: &Sources, meta: &MetaProperties) -> bool {
    !path::file_name(sources.name(meta.file)).eq_ignore_ascii_case("meta.properties")
}

/// Returns the node that `meta` belongs to.
fn find_owner(
    sources: &Sources,
    model: &Model,
    index: &NodeIndex<'_>,
    meta: &MetaProperties,
) -> Option<NodeRef> {
    let owner = if is_renamed(sources, meta) {
        // A renamed copy is no longer in its log directory, so only the id identifies its node.
        index.find_by_id(meta)
    } else {
        index.find_by_mount(meta).or_else(|| index.find_by_folder(meta)).or_else(|| index.find_by_id(meta))
    }?;
    may_belong_to(sources, model, owner, meta).then_some(owner)
}

/// Returns `false` if `node` runs in a container, and `meta` is neither in one of its mounts nor looks like a copy taken out of it.
fn may_belong_to(sources: &Sources, model: &Model, node: NodeRef, meta: &MetaProperties) -> bool {
    let Some(node) = model.node(node) else { return true };
    let Some(process) = model.process_of(node) else { return true };

    let is_copied_out = meta.folder == node.folder
        || meta.folder == path::child(&node.folder, process.name.as_str())
        || (is_renamed(sources, meta) && path::is_below(&meta.folder, &node.folder));
    let may_contain_meta = |mount: &Mount| match &mount.source {
        // A bind mount whose source is unknown may be any folder.
        MountSource::Bind(_, folder) => {
            folder.as_ref().is_none_or(|folder| path::is_below(&meta.folder, folder))
        }
        _ => false,
    };
    is_copied_out || process.mounts.iter().any(may_contain_meta)
}

/// Returns the log directories of `node` that exist among the files, but have no `meta.properties`.
fn unformatted_dirs(files: &dyn Files, node: &Node) -> Vec<String> {
    let mut dirs = log_dirs(node);
    // If the node's `/data/d1` is at `host/data/d1`, its `/data/d2` is expected at `host/data/d2`.
    let prefix = node
        .meta_properties
        .iter()
        .find_map(|meta| dirs.iter().find_map(|dir| meta.folder.strip_suffix(dir)));
    let Some(prefix) = prefix else { return Vec::new() };

    dirs.retain(|dir| {
        let folder = format!("{prefix}{dir}");
        !node.meta_properties.iter().any(|meta| meta.folder == folder)
            && files.kind(&folder) == Kind::Directory
    });
    dirs
}

/// Returns the log directories of `node`, including `metadata.log.dir`.
fn log_dirs(node: &Node) -> Vec<String> {
    let lists = node.settings.log_dirs().into_iter().chain(node.settings.get("metadata.log.dir"));
    let dirs =
        lists.flat_map(|list| list.value.as_str().split(',')).map(|dir| dir.trim().trim_end_matches('/'));
    dirs.filter(|dir| !dir.is_empty()).map(str::to_owned).collect()
}

/// Lookup tables for the node of a `meta.properties`.
#[derive(Default)]
struct NodeIndex<'m> {
    /// By the host folder that a container mounts as a data directory.
    by_mounted_dir: UniqueNodes<String>,
    /// By the node's folder, and by each folder above it.
    by_folder: UniqueNodes<&'m str>,
    /// By a key of `by_folder` and the last component of a log directory.
    by_dir_name: UniqueNodes<(&'m str, String)>,
    /// By a key of `by_folder` and the node id.
    by_id: UniqueNodes<(&'m str, i32)>,
}

impl<'m> NodeIndex<'m> {
    fn new(model: &'m Model) -> NodeIndex<'m> {
        let mut index = NodeIndex::default();
        for node in model.nodes.iter() {
            index.insert_folders(node);
            for dir in model.data_dirs(node) {
                if let Some(MountSource::Bind(_, Some(folder))) = dir.mount.map(|mount| &mount.source) {
                    index
                        .by_mounted_dir
                        .insert(path::normalise(&path::join(folder, dir.below_mount())), node.node_ref);
                }
            }
        }
        index
    }

    fn insert_folders(&mut self, node: &'m Node) {
        let mut dir_names: Vec<String> =
            log_dirs(node).iter().map(|dir| path::file_name(dir).to_owned()).collect();
        dir_names.order();
        dir_names.dedup();

        for folder in path::upwards(&node.folder) {
            self.by_folder.insert(folder, node.node_ref);
            if let Some(id) = node.id() {
                self.by_id.insert((folder, id), node.node_ref);
            }
            for name in &dir_names {
                self.by_dir_name.insert((folder, name.clone()), node.node_ref);
            }
        }
    }

    /// Returns the only node that mounts the folder of `meta` as a data directory.
    fn find_by_mount(&self, meta: &MetaProperties) -> Option<NodeRef> {
        self.by_mounted_dir.get(&path::normalise(&meta.folder))
    }

    /// Returns the only node near `meta`, or else the only nearby node with a log directory that is named like the folder of `meta`.
    fn find_by_folder(&self, meta: &MetaProperties) -> Option<NodeRef> {
        let folder = self.nearest_folder_with_nodes(meta)?;
        self.by_folder
            .get(&folder)
            .or_else(|| self.by_dir_name.get(&(folder, path::file_name(&meta.folder).to_owned())))
    }

    /// Returns the only node near `meta` that has the id in `meta`.
    fn find_by_id(&self, meta: &MetaProperties) -> Option<NodeRef> {
        let folder = self.nearest_folder_with_nodes(meta)?;
        let id = meta.node_id.as_ref().or(meta.broker_id.as_ref())?;
        self.by_id.get(&(folder, id.number()?))
    }

    fn nearest_folder_with_nodes<'f>(&self, meta: &'f MetaProperties) -> Option<&'f str> {
        path::upwards(&meta.folder).find(|folder| self.by_folder.contains_key(folder))
    }
}

/// A map in which a key only leads to a node if the key was inserted exactly once.
#[derive(Default)]
struct UniqueNodes<K>(HashMap<K, Option<NodeRef>>);

impl<K: Eq + Hash> UniqueNodes<K> {
    fn insert(&mut self, key: K, node: NodeRef) {
        self.0.entry(key).and_modify(|previous| *previous = None).or_insert(Some(node));
    }

    fn contains_key(&self, key: &K) -> bool {
        self.0.contains_key(key)
    }

    fn get(&self, key: &K) -> Option<NodeRef> {
        *self.0.get(key)?
    }
}
