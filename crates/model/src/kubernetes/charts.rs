//! What rendering has found out about the charts themselves.

use kraftlint_reading::hash::HashMap;
use kraftlint_reading::text::Text;

/// For all charts of a run.
#[derive(Debug, Default)]
pub struct ChartNotes {
    /// The names of the dependencies that are not here, and that the templates for Kafka do not need.
    pub left_out: Vec<Text>,
    /// The typos in their values.
    pub misspelt: Vec<MisspeltValue>,
    /// The Helm release name with which a chart was rendered if the files give none, by the folder of its deployment.
    pub guessed_releases: HashMap<String, String>,
}

/// A key that no template reads, although one reads a key very like it.
#[derive(Debug)]
pub struct MisspeltValue {
    /// `storage.sise`
    pub path: String,
    /// The last part of that.
    pub key: Text,
    /// `size`. It equals the key if that is a path with dots, which should be nested.
    pub meant: String,
}
