//! Lists the data directories of a node with the disks that hold them, and answers questions about those locations.

use super::dirs::{
    PartlyKnownDir, StorageDir, dirs_including_relative, non_blank_setting, partly_known_dirs,
};
use super::disks::{DataDir, Disk};
use super::location::DiskLocation;
use super::locator::DiskLocator;
use super::partly_known::{PartlyKnown, with_variable_names};
use crate::compose::project_name::NameSource;
use crate::kafka::node::Node;
use crate::model::Model;
use kraftlint_reading::container::MountSource;
use kraftlint_reading::source::path;
use kraftlint_reading::text::{HOLE, Text};

impl Model {
    /// The data directories of a node, with `metadata.log.dir` left out if it is one of `log.dirs`. Empty if one of their paths is
    /// unknown.
    pub fn data_dirs<'m>(&'m self, node: &'m Node) -> Vec<DataDir<'m>> {
        let mut dirs = dirs_including_relative(node).unwrap_or_default();
        let sets_metadata_dir = non_blank_setting(node, "metadata.log.dir").is_some();
        // If it is set, `metadata.log.dir` is the last of the directories.
        let metadata_dir = if sets_metadata_dir { dirs.pop() } else { None };
        // Without `metadata.log.dir`, the metadata log is in the first of `log.dirs`.
        let metadata_path =
            if node.is_kraft() { metadata_dir.as_ref().or(dirs.first()).map(|dir| dir.path) } else { None };

        let separate_metadata_dir =
            metadata_dir.filter(|metadata| dirs.iter().all(|dir| dir.path != metadata.path));

        let locate = |dir: StorageDir<'m>| DataDir {
            value_span: dir.value_span,
            has_metadata: metadata_path == Some(dir.path),
            ..self.dir_at(node, dir.path)
        };
        let log_dirs = dirs.into_iter().map(|dir| DataDir { has_partitions: true, ..locate(dir) });
        log_dirs.chain(separate_metadata_dir.into_iter().map(locate)).collect()
    }

    /// A part of a data location, with the names of its unknown variables in place of its holes.
    pub fn text_with_variable_names(&self, value: &Text) -> String {
        let PartlyKnown { text, references } = PartlyKnown::new(value.slice(), &self.hole_sources);
        with_variable_names(&text, &references)
    }

    /// Whether the node certainly has data on a persistent disk.
    pub fn keeps_data(&self, node: &Node) -> bool {
        match &node.operator_member {
            Some(member) => member.keeps_data,
            None => self.data_dirs(node).iter().any(DataDir::is_persistent),
        }
    }

    /// The directories that a node sets, if their paths contain unknown variables. They can be compared with those of another
    /// revision, but no command can name them, so [`Model::data_dirs`] leaves them out.
    pub fn dirs_with_variables<'m>(&'m self, node: &'m Node) -> Vec<DataDir<'m>> {
        let mut dirs = Vec::new();
        for PartlyKnownDir { written, has_partitions } in partly_known_dirs(node) {
            let path = match written.known_str() {
                // A property file has `${DATA}/kafka`, which a script fills in.
                Some(template) => PartlyKnown::parse(template),
                None => PartlyKnown::new(written, &self.hole_sources),
            };
            let dir = locate_dir(self, node, written.as_str().trim_end_matches('/'), path);
            dirs.push(DataDir { value_span: Some(written.span()), has_partitions, ..dir });
        }
        dirs
    }

    /// The directory that a node would have at `path`.
    pub fn dir_at<'m>(&'m self, node: &Node, path: &'m str) -> DataDir<'m> {
        locate_dir(self, node, path, PartlyKnown::literal(path))
    }

    /// The host path of the relative mount source `written`, if a script shows where the project runs. `resolved_path` is the path that the
    /// source resolves to among the checked files.
    pub fn path_on_host(&self, node: &Node, written: &str, resolved_path: Option<&str>) -> Option<String> {
        let site = self.project_name(node)?.host_launch.as_ref()?;
        // In an included Compose file, relative paths start in the folder of that file.
        let starts_in_project =
            resolved_path? == path::join(&self.deployment_of(node.process)?.folder, written);
        if !written.starts_with('.') || !starts_in_project || site.folder.contains(HOLE) {
            return None;
        }
        Some(path::join(&site.folder, written))
    }

    /// Whether `dir` is in a volume whose name depends on a project name that kraftlint has guessed.
    pub fn has_guessed_name(&self, node: &Node, dir: &DataDir<'_>) -> bool {
        let (Disk::Volume(name), Some(MountSource::Volume(key)), Some(project)) =
            (&dir.disk, dir.mount.map(|mount| &mount.source), self.project_name(node))
        else {
            return false;
        };
        let Some(deployment) = self.deployment_of(node.process) else { return false };
        // `name: shop-${STAGE}` is partly unknown, but it is not a guess.
        if project.source == NameSource::Stated
            && deployment.unknown_name.is_some()
            && !project.may_be_replaced
        {
            return false;
        }
        if deployment.volume(key).is_some_and(|volume| volume.fixed_name.is_some()) {
            project.is_guessed_in(name)
        } else {
            project.is_guess()
        }
    }
}

/// Locates one directory of `node`. `written` is its path in the settings, and `path` is that path with its variables split out.
fn locate_dir<'m>(model: &'m Model, node: &Node, written: &'m str, path: PartlyKnown) -> DataDir<'m> {
    let mount = model.process_of(node).and_then(|process| process.mount_at(written));
    let mut location = DiskLocator { model, node }.locate(written, &path, mount);
    if location.has_no_path() {
        location.references = path.references;
    }
    let DiskLocation { disk, path_on_disk, references, start } = location;
    DataDir {
        path: written,
        disk,
        path_on_disk,
        references,
        start,
        may_be_in_other_project: model.project_name(node).is_some_and(|name| name.may_be_replaced),
        mount,
        value_span: None,
        has_partitions: false,
        has_metadata: false,
    }
}
