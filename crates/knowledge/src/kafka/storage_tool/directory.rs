//! Checks whether `kafka-storage format` can format the log directories, which may already have a `meta.properties`.
//!
//! Sources: `StorageTool.formatCommand` (up to 3.6, it only checks whether the file exists),
//! `MetaPropertiesEnsemble`, `MetaProperties.Builder` (3.7 and later).

use super::command::FormatCommand;
use super::options::{CLUSTER_ID, FEATURE, IGNORE_FORMATTED, RELEASE_VERSION};
use super::{FormatError, FormatErrorKind, StorageToolInput};
use crate::kafka::version::VersionNumbers;
use crate::kafka::{cluster_id, java};
use kraftlint_reading::text::{Slice, Text};

/// 3.7-IV2, the first level of `metadata.version` that supports several log directories (JBOD).
const FIRST_JBOD_LEVEL: i16 = 17;

/// The first release whose tool parses `meta.properties`. Earlier ones only check whether the file exists.
const FIRST_PARSING_META: VersionNumbers = (3, 7, 0);
/// The first release whose tool continues after an unreadable `meta.properties`, unless every directory has one.
const FIRST_SKIPPING_UNREADABLE: VersionNumbers = (3, 8, 0);
/// The first release that checks for JBOD support while formatting (KAFKA-16606).
const FIRST_CHECKING_JBOD: VersionNumbers = (3, 7, 1);
/// The first release that no longer checks for JBOD support while formatting.
const END_OF_JBOD_CHECK: VersionNumbers = (3, 9, 0);

const WRONG_OWNER_HELP: &str = "The directory was formatted for another node or cluster. Point the node at its own directory, or correct \
    the command. If the id on the disk is the wrong one, follow `kraftlint explain KL975`.";

/// A log directory of a node.
#[derive(Debug, Clone, Default)]
pub struct LogDirectory<'n> {
    /// The path as written.
    pub path: &'n str,
    /// The directory's `meta.properties`; `None` if kraftlint has not seen one.
    pub meta: Option<StoredMetaProperties<'n>>,
}

impl LogDirectory<'_> {
    pub(super) fn is_unformatted(&self) -> bool {
        self.meta.is_none()
    }
}

/// A log directory that has a `meta.properties`.
#[derive(Clone, Copy)]
struct FormattedDirectory<'n> {
    /// The index in [`StorageToolInput::directories`].
    index: usize,
    path: &'n str,
}

impl FormattedDirectory<'_> {
    fn error(self, property: Option<&Text>, message: String, help: &'static str) -> FormatError {
        FormatError::new(FormatErrorKind::Directory(self.index), property.map(Text::slice), message, help)
    }
}

/// A `meta.properties` as parsed by 3.7 and later.
struct ParsedMetaProperties<'n> {
    directory: FormattedDirectory<'n>,
    cluster_id: Option<&'n Text>,
    node_id: Option<StoredId<'n, i32>>,
    directory_id: Option<StoredId<'n, u128>>,
}

/// The property that makes a `meta.properties` unreadable.
#[derive(Clone, Copy)]
enum UnreadableProperty<'n> {
    /// Version 1 of the file lacks `node.id` or `cluster.id`.
    Missing,
    /// The tool cannot parse this value.
    Invalid(&'n Text),
}

impl<'n> UnreadableProperty<'n> {
    fn value(self) -> Option<&'n Text> {
        match self {
            UnreadableProperty::Missing => None,
            UnreadableProperty::Invalid(text) => Some(text),
        }
    }
}

/// An id in a `meta.properties`, as written and as a number.
#[derive(Clone, Copy)]
struct StoredId<'n, N> {
    text: &'n Text,
    number: N,
}

/// The properties in a `meta.properties` file, as written.
#[derive(Debug, Clone, Copy, Default)]
pub struct StoredMetaProperties<'n> {
    pub version: Option<&'n Text>,
    pub cluster_id: Option<&'n Text>,
    /// The id of the node in version 1 of the file.
    pub node_id: Option<&'n Text>,
    /// The id of the node in version 0 of the file.
    pub broker_id: Option<&'n Text>,
    pub directory_id: Option<&'n Text>,
}

impl<'n> StoredMetaProperties<'n> {
    /// Parses the file as 3.7 and later do.
    ///
    /// # Errors
    /// The first property that is missing or that the tool cannot parse.
    fn parse(
        &self,
        directory: FormattedDirectory<'n>,
    ) -> Result<ParsedMetaProperties<'n>, UnreadableProperty<'n>> {
        use UnreadableProperty::{Invalid, Missing};

        let version = match self.version {
            Some(text) => java::trim(text.as_str()).parse::<i32>().map_err(|_| Invalid(text))?,
            None => 0,
        };
        let node_id = match version {
            0 => self.broker_id,
            1 => Some(self.node_id.ok_or(Missing)?),
            _ => return Err(self.version.map_or(Missing, Invalid)),
        };
        let node_id = match node_id {
            Some(text) => {
                Some(StoredId { text, number: text.as_str().parse::<i32>().map_err(|_| Invalid(text))? })
            }
            None => None,
        };
        if version == 1 && self.cluster_id.is_none() {
            return Err(Missing);
        }
        let directory_id = match self.directory_id {
            Some(text) => Some(StoredId {
                text,
                number: cluster_id::parse_uuid(text.as_str()).map_err(|_| Invalid(text))?,
            }),
            None => None,
        };
        Ok(ParsedMetaProperties { directory, cluster_id: self.cluster_id, node_id, directory_id })
    }

    fn has_hole(&self) -> bool {
        let all = [self.version, self.cluster_id, self.node_id, self.broker_id, self.directory_id];
        all.into_iter().flatten().any(|text| text.known_str().is_none())
    }
}

/// Returns the errors about log directories that already have a `meta.properties`.
pub(super) fn check(command: &FormatCommand<'_>, server: &StorageToolInput<'_>) -> Vec<FormatError> {
    if !command.is_since(FIRST_PARSING_META) {
        let first = formatted_directories(&server.directories).next();
        return first.and_then(|(directory, _)| already_formatted(command, directory)).into_iter().collect();
    }
    // A value that is not fully known may or may not be valid.
    if formatted_directories(&server.directories).any(|(_, stored)| stored.has_hole()) {
        return Vec::new();
    }

    let mut parsed = Vec::new();
    let mut unreadable = Vec::new();
    for (directory, stored) in formatted_directories(&server.directories) {
        match stored.parse(directory) {
            Ok(meta) => parsed.push(meta),
            Err(property) => unreadable.push((directory, property)),
        }
    }

    let errors = check_ids(&parsed, command.value(&CLUSTER_ID).and_then(Slice::known_str), server.id);
    if !errors.is_empty() {
        return errors;
    }

    let stops_at_unreadable =
        !command.is_since(FIRST_SKIPPING_UNREADABLE) || unreadable.len() == server.directories.len();
    if stops_at_unreadable && let Some(&(directory, property)) = unreadable.first() {
        let message = format!("the meta.properties of {} cannot be read", directory.path);
        let help = "Its version must be 0, or 1 with cluster.id and node.id. If it has a directory.id, that must be a base64 UUID.";
        return vec![directory.error(property.value(), message, help)];
    }
    parsed.first().and_then(|meta| already_formatted(command, meta.directory)).into_iter().collect()
}

/// Rejects a broker with several log directories if `metadata_level` does not support them.
pub(super) fn check_jbod_support(
    command: &FormatCommand<'_>,
    server: &StorageToolInput<'_>,
    metadata_level: Option<i16>,
) -> Option<FormatError> {
    if !command.is_since(FIRST_CHECKING_JBOD) || command.is_since(END_OF_JBOD_CHECK) {
        return None;
    }
    if metadata_level? >= FIRST_JBOD_LEVEL || server.log_dirs <= 1 || !server.roles?.broker {
        return None;
    }
    Some(FormatError::new(
        FormatErrorKind::Value,
        command.value(&RELEASE_VERSION).or_else(|| command.value(&FEATURE)),
        "multiple log directories need release version 3.7 or above",
        "Raise --release-version to 3.7, or give the broker one log directory.",
    ))
}

fn formatted_directories<'n>(
    directories: &[LogDirectory<'n>],
) -> impl Iterator<Item = (FormattedDirectory<'n>, StoredMetaProperties<'n>)> {
    directories.iter().enumerate().filter_map(|(index, directory)| {
        Some((FormattedDirectory { index, path: directory.path }, directory.meta?))
    })
}

/// Returns the error for a formatted directory, unless the command has `--ignore-formatted`.
fn already_formatted(command: &FormatCommand<'_>, directory: FormattedDirectory<'_>) -> Option<FormatError> {
    if command.has(&IGNORE_FORMATTED) {
        return None;
    }
    let message = format!("the log directory {} is already formatted", directory.path);
    let help = "Format once and keep the directory. To run the command on every startup, add --ignore-formatted, \
                which skips formatted directories.";
    Some(directory.error(None, message, help))
}

/// Checks that every directory belongs to this cluster and node, and has a valid and unique `directory.id`.
fn check_ids(
    parsed: &[ParsedMetaProperties<'_>],
    cluster_id: Option<&str>,
    node_id: Option<i32>,
) -> Vec<FormatError> {
    let mut errors = Vec::new();
    let mut earlier_ids: Vec<(u128, &str)> = Vec::new();
    for meta in parsed {
        errors.extend(check_cluster_id(meta, cluster_id));
        errors.extend(check_node_id(meta, node_id));

        let Some(id) = meta.directory_id else { continue };
        let path = meta.directory.path;
        if is_reserved(id.number) {
            let message = format!("the directory.id of {path} is a reserved id");
            let help = "Remove directory.id; Kafka creates a new one when it next starts.";
            errors.push(meta.directory.error(Some(id.text), message, help));
        }
        if let Some((_, other_path)) = earlier_ids.iter().find(|(number, _)| *number == id.number) {
            let message = format!("the log directories {other_path} and {path} have the same directory.id");
            let help = "One directory is a copy of the other. Remove directory.id from the copy; Kafka creates a new one when it \
                        next starts.";
            errors.push(meta.directory.error(Some(id.text), message, help));
        }
        earlier_ids.push((id.number, path));
    }
    errors
}

fn check_cluster_id(meta: &ParsedMetaProperties<'_>, expected: Option<&str>) -> Option<FormatError> {
    let (stored, expected) = (meta.cluster_id?, expected?);
    if stored.as_str() == expected {
        return None;
    }
    let path = meta.directory.path;
    let message = format!(
        "the log directory {path} belongs to cluster {stored}, but the command formats for {expected}"
    );
    Some(meta.directory.error(Some(stored), message, WRONG_OWNER_HELP))
}

fn check_node_id(meta: &ParsedMetaProperties<'_>, expected: Option<i32>) -> Option<FormatError> {
    let (stored, expected) = (meta.node_id?, expected?);
    if stored.number == expected {
        return None;
    }
    let path = meta.directory.path;
    let message =
        format!("the log directory {path} belongs to node {}, but this is node {expected}", stored.number);
    Some(meta.directory.error(Some(stored.text), message, WRONG_OWNER_HELP))
}

/// Returns `true` for the first hundred directory ids, which `DirectoryId` reserves.
fn is_reserved(id: u128) -> bool {
    const RESERVED_IDS: u128 = 100;
    id < RESERVED_IDS
}

#[cfg(test)]
mod tests {
    use crate::kafka::cluster_id::parse_uuid;

    #[test]
    fn knows_reserved_ids() {
        let is_reserved = |id| super::is_reserved(parse_uuid(id).unwrap());
        // 0, 99, 100 and an ordinary id.
        assert!(is_reserved("AAAAAAAAAAAAAAAAAAAAAA"));
        assert!(is_reserved("AAAAAAAAAAAAAAAAAAAAYw"));
        assert!(!is_reserved("AAAAAAAAAAAAAAAAAAAAZA"));
        assert!(!is_reserved("JEXY6aqzQY-32P5TStzaFg"));
    }
}
