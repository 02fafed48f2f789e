//! The `meta.properties` file that `kafka-storage format` writes to each log directory.

use kraftlint_reading::source::FileId;
use kraftlint_reading::text::Text;

/// The `meta.properties` file of a formatted log directory.
#[derive(Debug, Clone)]
pub struct MetaProperties {
    pub file: FileId,
    /// `cluster.id`.
    pub cluster_id: Option<Text>,
    /// `node.id`.
    pub node_id: Option<Text>,
    /// `broker.id` of a version 0 file.
    pub broker_id: Option<Text>,
    /// `version`.
    pub version: Option<Text>,
    /// `directory.id`.
    pub directory_id: Option<Text>,
    /// The log directory, as far as the file's path shows.
    pub folder: String,
}
