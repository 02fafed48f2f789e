//! A release of Bitnami's Helm chart for Kafka, as its values describe it.

use kraftlint_knowledge::bitnami_chart::{self, ChartVersion};
use kraftlint_reading::source::{FileId, Span};
use kraftlint_reading::text::Text;

/// One installation of the chart.
#[derive(Debug)]
pub struct BitnamiRelease {
    /// The folder of the deployment that was derived from the values, if there is one.
    pub folder: Option<String>,
    /// The files that install the release, and the files with its values.
    pub files: Vec<FileId>,
    /// Where the release is installed, or else where its values begin.
    pub place: Span,
    /// Whether the name or the namespace of the release is unknown, so that its Services may have other names.
    pub has_unknown_name: bool,
    /// Whether no file installs the release, so that its values were only recognised by their keys.
    pub is_installed_by_hand: bool,
    /// The chart versions that the release may use, the oldest first.
    pub versions: Vec<ChartVersion>,
    /// The key under which the values are nested, if they are part of the values of an umbrella chart.
    pub parent_key: Option<String>,
    /// The keys with non-empty values, each before the keys nested in it.
    pub values: Vec<ChartValue>,
    /// Why the nodes of the release are unknown, or only partly known.
    pub missing_input: Option<MissingReleaseInput>,
}

impl BitnamiRelease {
    /// Returns `true` if all values were read, and the chart version is not outside the known range.
    pub fn has_all_values(&self) -> bool {
        matches!(self.missing_input, None | Some(MissingReleaseInput::UnpinnedVersion))
    }

    /// The key at `path`, if the user has set it.
    pub fn get(&self, path: &str) -> Option<&ChartValue> {
        self.values.iter().find(|value| value.path == path)
    }

    /// The scalar at `path`, or its default.
    pub fn value(&self, path: &str, version: ChartVersion) -> &str {
        let written = self.get(path).and_then(|entry| entry.value.as_ref());
        written.map_or_else(|| bitnami_chart::default_value(path, version), Text::as_str)
    }
}

/// A key in the values of a chart.
#[derive(Debug)]
pub struct ChartValue {
    /// `controller.replicaCount`. If such a path was written as one key, its dots have backslashes, as for `--set`.
    pub path: String,
    /// The location of the last segment of `path`.
    pub key: Span,
    /// The value, if it is a scalar.
    pub value: Option<Text>,
    /// The scalar items, if the value is a list.
    pub items: Vec<Text>,
}

/// What is missing to know the nodes of a release.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MissingReleaseInput {
    /// The chart version is not pinned.
    UnpinnedVersion,
    /// The chart version is older or newer than the versions that kraftlint knows.
    UnsupportedVersion,
    /// The values that are referenced at this location cannot be read.
    UnreadableValues(Span),
}
