//! Finds the saved files that are out of date, because a change edits a file from which their nodes are deployed but leaves the saved
//! files as they were.

use std::hash::{DefaultHasher, Hash as _, Hasher as _};

use super::{SavedNodeFolders, home_of_saved_file};
use crate::shared::files::reader::contains_any_word;
use crate::shared::prelude::*;
use kraftlint_model::snapshots::nodes::{FileDigests, SNAPSHOT_FOLDER};

/// The words that show that a file in a general format, such as YAML, may deploy Kafka.
const KAFKA_KEYWORDS: [&str; 5] = ["kafka", "kraft", "quorum", "node.id", "server.properties"];

impl SavedNodeFolders {
    /// Records the digests of each home's files, and compares them with those of the earlier revision.
    ///
    /// The saved files of a home are marked as outdated if one of its source files has changed, but none of the saved files has.
    /// This must run before [`Self::close_gaps`], which removes unread deployments from the model.
    pub(crate) fn find_outdated_files(&self, reader: &Reader<'_>, model: &mut Model) {
        if self.homes.is_empty() || !reader.options.is_compared {
            return;
        }
        let mut digests_by_home = self.digest_source_files(reader, model);
        let snapshots = &mut model.snapshots;

        for (folder, home) in &self.homes {
            let mut current = digests_by_home.remove(folder).unwrap_or_default();
            for file in home.saved_files.iter().map(|file| reader.sources.file(*file)) {
                current.saved.insert(
                    path_in_home(folder, file.name()).to_owned(),
                    digest(non_empty_lines(file.bytes())),
                );
            }

            let key = reader.names.below_root(&path::child(folder, SNAPSHOT_FOLDER)).to_owned();
            if let Some(earlier) = reader.options.earlier
                && let Some(previous) = earlier.model.snapshots.digests.get(&key)
                && let Some(source) = source_changed_without_saved_files(previous, &current)
            {
                snapshots.outdated.extend(home.saved_files.iter().map(|file| (*file, source.clone())));
            }
            snapshots.digests.insert(key, current);
        }
    }

    /// Returns, by the path of each home, the digests of the files from which its nodes may be deployed. Comment lines are ignored.
    fn digest_source_files(&self, reader: &Reader<'_>, model: &Model) -> HashMap<&String, FileDigests> {
        let source_path = |file| reader.sources.name(reader.sources.template_of(file));
        let unread_files = model.unread_deployments.iter().map(|deployment| deployment.span.file);
        let node_files = model.nodes.iter().flat_map(|node| &node.files).copied();
        let known_sources: HashSet<&str> = unread_files.chain(node_files).map(source_path).collect();
        let host_clients = model.clients.iter().filter(|client| client.process.is_none());
        let client_files: HashSet<&str> =
            host_clients.map(|client| source_path(client.anchor.file)).collect();

        let mut digests: HashMap<&String, FileDigests> = HashMap::default();
        for file in reader.files.listed(&|_| true).iter().filter(|file| home_of_saved_file(file).is_none()) {
            let Some((home, _)) = self.nearest_home(path::parent(file)) else { continue };
            let relative_path = path_in_home(home, file);
            let is_only_for_client = client_files.contains(file.as_str()) && !reader.is_script(file);
            let is_source = known_sources.contains(file.as_str())
                || (!is_only_for_client && may_deploy_nodes(reader, file, &relative_path.to_lowercase()));

            // A file that git ignores is not part of any revision.
            if is_source && !reader.files.is_ignored(file) {
                let bytes = reader.files.read(file).unwrap_or_default();
                let code = non_empty_lines(&bytes).filter(|line| !line.trim_ascii_start().starts_with(b"#"));
                digests.entry(home).or_default().sources.insert(relative_path.to_owned(), digest(code));
            }
        }
        digests
    }
}

/// Returns `true` if `file` may take part in deploying a node. `relative_path` is its path in its home, in lower case.
fn may_deploy_nodes(reader: &Reader<'_>, file: &str, relative_path: &str) -> bool {
    let is_env_file = relative_path.ends_with(".env") || path::file_name(relative_path).starts_with(".env");
    if by_name::is_for_provisioning(file) || by_name::is_template(relative_path) || is_env_file {
        return true;
    }

    // Hidden paths such as `.github/…` and files such as `kraftlint.toml` may mention Kafka, but are not taken to deploy it.
    let is_tooling = relative_path.starts_with('.') || relative_path.contains("kraftlint");
    if !by_name::has_general_purpose_format(relative_path) || is_tooling {
        return false;
    }
    by_name::has_deployment_path(relative_path)
        || reader
            .content(file)
            .is_ok_and(|text| contains_any_word(&text.bytes().to_ascii_lowercase(), &KAFKA_KEYWORDS))
}

/// Returns a source file that was edited, added or deleted, unless the saved files have changed too.
fn source_changed_without_saved_files<'d>(
    previous: &'d FileDigests,
    current: &'d FileDigests,
) -> Option<&'d String> {
    if previous.saved != current.saved {
        return None;
    }
    let mut sources = current.sources.keys().chain(previous.sources.keys());
    sources.find(|source| previous.sources.get(*source) != current.sources.get(*source))
}

fn path_in_home<'f>(home: &str, file: &'f str) -> &'f str {
    file.strip_prefix(home).unwrap_or(file).trim_start_matches('/')
}

/// Returns the lines that are not blank, without trailing white space, so that the kind of line ending makes no difference.
fn non_empty_lines(bytes: &[u8]) -> impl Iterator<Item = &[u8]> {
    bytes.split(|byte| *byte == b'\n').map(<[u8]>::trim_ascii_end).filter(|line| !line.is_empty())
}

fn digest<'t>(lines: impl Iterator<Item = &'t [u8]>) -> u64 {
    let mut hasher = DefaultHasher::new();
    lines.for_each(|line| line.hash(&mut hasher));
    hasher.finish()
}
