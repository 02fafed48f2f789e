//! Facts about Helm charts that are collected while rendering them: missing dependencies, misspelt values and guessed release names.

use kraftlint_reading::hash::HashMap;
use kraftlint_reading::text::Text;

/// The notes about all charts of a run.
#[derive(Debug, Default)]
pub struct ChartNotes {
    /// The names of the chart dependencies that are missing, but that the templates for Kafka do not need.
    pub missing_dependencies: Vec<Text>,
    /// The misspelt keys in the values of the charts.
    pub misspelt: Vec<MisspeltValue>,
    /// The Helm release name with which a chart was rendered if the files give none, by the folder of its deployment.
    pub guessed_releases: HashMap<String, String>,
}

/// A key that no template reads, although one reads a key very like it.
#[derive(Debug)]
pub struct MisspeltValue {
    /// The full path of the key, such as `storage.sise`.
    pub path: String,
    /// The last segment of `path`.
    pub key: Text,
    /// The key that was probably meant, such as `size`. Equal to `key` if that is a dotted path which should be nested.
    pub meant: String,
}
