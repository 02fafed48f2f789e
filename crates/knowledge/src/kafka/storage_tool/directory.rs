//! How the tool treats log directories with a `meta.properties`.
//!
//! Sources: `StorageTool.formatCommand` (up to 3.6, it only checks whether the file exists),
//! `MetaPropertiesEnsemble`, `MetaProperties.Builder` (3.7 and later).

use super::{FormatError, FormatErrorKind};
use crate::kafka::version::KafkaRelease;
use crate::kafka::{cluster_id, java};
use kraftlint_reading::text::Text;

/// A log directory of a node.
#[derive(Debug, Clone, Default)]
pub struct LogDirectory<'n> {
    /// The path as written.
    pub path: &'n str,
    /// Its `meta.properties`; `None` if kraftlint does not have one.
    pub meta: Option<StoredMetaProperties<'n>>,
}

/// A `meta.properties`.
#[derive(Debug, Clone, Copy, Default)]
pub struct StoredMetaProperties<'n> {
    /// `version`.
    pub version: Option<&'n Text>,
    /// `cluster.id`.
    pub cluster_id: Option<&'n Text>,
    /// `node.id`.
    pub node_id: Option<&'n Text>,
    /// `broker.id`.
    pub broker_id: Option<&'n Text>,
    /// `directory.id`.
    pub directory_id: Option<&'n Text>,
}

impl LogDirectory<'_> {
    pub(super) fn is_empty(&self) -> bool {
        self.meta.is_none()
    }
}

/// The file as parsed by 3.7 and later.
struct Read<'n> {
    at: usize,
    cluster_id: Option<&'n Text>,
    /// The value as text and as a number.
    node_id: Option<(&'n Text, i32)>,
    directory_id: Option<(&'n Text, u128)>,
}

impl<'n> StoredMetaProperties<'n> {
    /// # Errors
    /// The property because of which the tool cannot read the file, if it is there.
    fn read(&self, at: usize) -> Result<Read<'n>, Option<&'n Text>> {
        let number = |text: &'n Text| text.as_str().parse::<i32>().map_err(|_| Some(text));
        let version = match self.version {
            Some(text) => java::trim(text.as_str()).parse::<i32>().map_err(|_| Some(text))?,
            None => 0,
        };
        let node_id = match version {
            0 => self.broker_id,
            1 => Some(self.node_id.ok_or(None)?),
            _ => return Err(self.version),
        };
        let node_id = node_id.map(|text| Ok::<_, Option<&'n Text>>((text, number(text)?))).transpose()?;
        let directory_id = self
            .directory_id
            .map(|text| cluster_id::uuid(text.as_str()).map(|id| (text, id)).map_err(|_| Some(text)));
        if version == 1 && self.cluster_id.is_none() {
            return Err(None);
        }
        Ok(Read { at, cluster_id: self.cluster_id, node_id, directory_id: directory_id.transpose()? })
    }

    fn has_hole(&self) -> bool {
        let all = [self.version, self.cluster_id, self.node_id, self.broker_id, self.directory_id];
        all.into_iter().flatten().any(|text| text.known().is_none())
    }
}

/// Reserved directory ids (`DirectoryId`): the first hundred numbers.
fn is_reserved(id: u128) -> bool {
    id < 100
}

pub(super) fn faults(
    directories: &[LogDirectory<'_>],
    cluster_id: Option<&str>,
    node_id: Option<i32>,
    ignores: bool,
    release: KafkaRelease,
) -> Vec<FormatError> {
    const OWN: &str = "The directory was formatted for another node or cluster. Point the node at its own directory, or correct the \
                       command. If the id on the disk is the wrong one, follow `kraftlint explain KL975`.";
    const IGNORE: &str = "Format once and keep the directory. To run the command on every startup, add --ignore-formatted, \
         which skips formatted directories.";
    let formatted = || directories.iter().enumerate().filter_map(|(i, d)| Some((i, d.meta.as_ref()?)));
    let already = |at: usize, path: &str| {
        let message = format!("the log directory {path} is already formatted");
        FormatError::new(FormatErrorKind::Directory(at), None, message, IGNORE)
    };
    let path = |at: usize| directories.get(at).map_or("", |d| d.path);

    if release.parts() < (3, 7, 0) {
        return match formatted().next() {
            Some((at, _)) if !ignores => vec![already(at, path(at))],
            _ => Vec::new(),
        };
    }
    if formatted().any(|(_, stored)| stored.has_hole()) {
        return Vec::new();
    }

    let (mut read, mut broken) = (Vec::new(), Vec::new());
    for (at, stored) in formatted() {
        match stored.read(at) {
            Ok(meta) => read.push(meta),
            Err(why) => broken.push((at, why)),
        }
    }

    let mut found = Vec::new();
    let mut push = |at: usize, place: Option<&Text>, message: String, help| {
        found.push(FormatError::new(FormatErrorKind::Directory(at), place.map(Text::slice), message, help));
    };
    let mut seen: Vec<(u128, usize)> = Vec::new();
    for meta in &read {
        if let (Some(stored), Some(wanted)) = (meta.cluster_id, cluster_id)
            && stored.as_str() != wanted
        {
            let message = format!(
                "the log directory {} belongs to cluster {stored}, but the command formats for {wanted}",
                path(meta.at)
            );
            push(meta.at, Some(stored), message, OWN);
        }
        if let (Some((text, stored)), Some(wanted)) = (meta.node_id, node_id)
            && stored != wanted
        {
            let message = format!(
                "the log directory {} belongs to node {stored}, but this is node {wanted}",
                path(meta.at)
            );
            push(meta.at, Some(text), message, OWN);
        }
        let Some((text, id)) = meta.directory_id else { continue };
        if is_reserved(id) {
            let message = format!("the directory.id of {} is a reserved id", path(meta.at));
            push(
                meta.at,
                Some(text),
                message,
                "Remove directory.id; Kafka creates a new one when it next starts.",
            );
        }
        if let Some((_, other)) = seen.iter().find(|(known, _)| *known == id) {
            let message = format!(
                "the log directories {} and {} have the same directory.id",
                path(*other),
                path(meta.at)
            );
            push(
                meta.at,
                Some(text),
                message,
                "One directory is a copy of the other. Remove directory.id from the copy; Kafka creates a new one when it next starts.",
            );
        }
        seen.push((id, meta.at));
    }
    if !found.is_empty() {
        return found;
    }

    // 3.7 stops at a file that it cannot read; later releases skip it if there is another directory.
    let stops = release.parts() < (3, 8, 0) || read.is_empty() && broken.len() == directories.len();
    if let (Some((at, why)), true) = (broken.first(), stops) {
        let message = format!("the meta.properties of {} cannot be read", path(*at));
        let help = "Its version must be 0, or 1 with cluster.id and node.id. If it has a directory.id, that must be a base64 UUID.";
        return vec![FormatError::new(FormatErrorKind::Directory(*at), why.map(Text::slice), message, help)];
    }
    match read.first() {
        Some(meta) if !ignores => vec![already(meta.at, path(meta.at))],
        _ => Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use crate::kafka::cluster_id::uuid;

    #[test]
    fn knows_reserved_ids() {
        let is_reserved = |id| super::is_reserved(uuid(id).unwrap());
        // 0, 99, 100 and an ordinary id.
        assert!(is_reserved("AAAAAAAAAAAAAAAAAAAAAA"));
        assert!(is_reserved("AAAAAAAAAAAAAAAAAAAAYw"));
        assert!(!is_reserved("AAAAAAAAAAAAAAAAAAAAZA"));
        assert!(!is_reserved("JEXY6aqzQY-32P5TStzaFg"));
    }
}
