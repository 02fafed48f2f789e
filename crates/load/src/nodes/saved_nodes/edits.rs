//! Notices that a change edits what saved nodes are made from, and leaves their files as they were.

use std::hash::{DefaultHasher, Hash as _, Hasher as _};

use super::{SavedNodeFolders, home_of_saved};
use crate::shared::files::reader::has_any;
use crate::shared::prelude::*;
use kraftlint_model::snapshots::nodes::{FOLDER, FileDigests};

/// A file of a general format counts if it has one of these.
const TEXT_SIGNS: [&str; 5] = ["kafka", "kraft", "quorum", "node.id", "server.properties"];

impl SavedNodeFolders {
    /// Runs before the gaps are closed.
    pub(crate) fn notice_edits(&self, reader: &Reader<'_>, model: &mut Model) {
        if self.0.is_empty() || !reader.options.is_compared {
            return;
        }
        let mut digests = self.digests_of_sources(reader, model);
        let finished = &mut model.finished;

        for (folder, home) in &self.0 {
            let mut now = digests.remove(folder).unwrap_or_default();
            for file in home.files.iter().map(|file| reader.sources.file(*file)) {
                now.saved.insert(below(folder, file.name()).to_owned(), digest(lines(file.bytes())));
            }

            let key = reader.names.below_root(&path::child(folder, FOLDER)).to_owned();
            let then = reader.options.earlier.and_then(|earlier| earlier.model.finished.digests.get(&key));
            if let Some(source) = then.and_then(|then| edited_alone(then, &now)) {
                finished.outdated.extend(home.files.iter().map(|file| (*file, source.clone())));
            }
            finished.digests.insert(key, now);
        }
    }

    fn digests_of_sources(&self, reader: &Reader<'_>, model: &Model) -> HashMap<&String, FileDigests> {
        let name_of = |file| reader.sources.name(reader.sources.template_of(file));
        let of_nodes = model.nodes.iter().flat_map(|node| &node.files).copied();
        let certain: HashSet<&str> =
            model.unread.iter().map(|one| one.span.file).chain(of_nodes).map(name_of).collect();
        let on_hosts = model.clients.iter().filter(|client| client.process.is_none());
        let of_clients: HashSet<&str> = on_hosts.map(|client| name_of(client.anchor.file)).collect();

        let mut digests: HashMap<&String, FileDigests> = HashMap::default();
        for file in reader.files.listed(&|_| true).iter().filter(|file| home_of_saved(file).is_none()) {
            let Some((home, _)) = self.above(path::parent(file)) else { continue };
            let name = below(home, file);
            let is_only_client = of_clients.contains(file.as_str()) && !reader.is_script(file);
            let is_source = certain.contains(file.as_str())
                || !is_only_client && may_deploy(reader, file, &name.to_lowercase());

            // What git ignores is in no revision.
            if is_source && !reader.files.is_ignored(file) {
                let bytes = reader.files.read(file).unwrap_or_default();
                let code = lines(&bytes).filter(|line| !line.trim_ascii_start().starts_with(b"#"));
                digests.entry(home).or_default().sources.insert(name.to_owned(), digest(code));
            }
        }
        digests
    }
}

/// `name` is the path of the file in its home, in lower case.
fn may_deploy(reader: &Reader<'_>, file: &str, name: &str) -> bool {
    let has_variables = name.ends_with(".env") || path::file_name(name).starts_with(".env");
    if by_name::is_for_provisioning(file) || by_name::is_template(name) || has_variables {
        return true;
    }
    if !by_name::has_general_format(name) || name.starts_with('.') || name.contains("kraftlint") {
        return false;
    }
    by_name::is_among_deployers(name)
        || reader.content(file).is_ok_and(|text| has_any(&text.bytes().to_ascii_lowercase(), &TEXT_SIGNS))
}

/// A source that was edited, added or deleted, unless the saved files have changed, too.
fn edited_alone<'d>(then: &'d FileDigests, now: &'d FileDigests) -> Option<&'d String> {
    if then.saved != now.saved {
        return None;
    }
    now.sources
        .keys()
        .chain(then.sources.keys())
        .find(|name| then.sources.get(*name) != now.sources.get(*name))
}

fn below<'f>(home: &str, file: &'f str) -> &'f str {
    file.strip_prefix(home).unwrap_or(file).trim_start_matches('/')
}

/// Empty lines and the kind of line ends do not count.
fn lines(bytes: &[u8]) -> impl Iterator<Item = &[u8]> {
    bytes.split(|byte| *byte == b'\n').map(<[u8]>::trim_ascii_end).filter(|line| !line.is_empty())
}

fn digest<'t>(lines: impl Iterator<Item = &'t [u8]>) -> u64 {
    let mut hasher = DefaultHasher::new();
    lines.for_each(|line| line.hash(&mut hasher));
    hasher.finish()
}
