//! A release of Bitnami's Helm chart for Kafka, as its values describe it.

use kraftlint_knowledge::bitnami_chart::{self, ChartVersion};
use kraftlint_reading::source::{FileId, Span};
use kraftlint_reading::text::Text;

/// One installation of the chart.
#[derive(Debug)]
pub struct BitnamiRelease {
    /// The folder of the deployment that its values give, if they give one.
    pub folder: Option<String>,
    /// The files that install it, and those with its values.
    pub files: Vec<FileId>,
    /// Where it is installed, or else where its values begin.
    pub place: Span,
    /// The files do not say under which name or in which namespace, so its Services may have other names.
    pub is_unnamed: bool,
    /// No file installs it; its values were recognised by their keys.
    pub is_by_hand: bool,
    /// The versions of the chart that it may get, the oldest first.
    pub versions: Vec<ChartVersion>,
    /// The key of the values of an umbrella chart below which its own are.
    pub parent_key: Option<String>,
    /// The keys of its values that are not empty, each before those below it.
    pub values: Vec<ChartValue>,
    /// Why its nodes are not known, or only in part.
    pub lack: Option<MissingReleaseInput>,
}

/// A key of the values.
#[derive(Debug)]
pub struct ChartValue {
    /// `controller.replicaCount`. If such a path was written as one key, its dots have backslashes, as for `--set`.
    pub path: String,
    /// The last part of that.
    pub key: Span,
    /// Its value, if that is a scalar.
    pub value: Option<Text>,
    /// Its scalars, if it is a list.
    pub items: Vec<Text>,
}

/// What is missing to know the nodes of a release.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MissingReleaseInput {
    /// Its version is not fixed.
    Version,
    /// Its version is older or newer than those that are known.
    Knowledge,
    /// Values come from here, and cannot be read.
    Values(Span),
}

impl BitnamiRelease {
    /// Are these all of its values, for versions that are known?
    pub fn has_all_values(&self) -> bool {
        matches!(self.lack, None | Some(MissingReleaseInput::Version))
    }

    /// The key at `path`, if the user has set it.
    pub fn get(&self, path: &str) -> Option<&ChartValue> {
        self.values.iter().find(|value| value.path == path)
    }

    /// The scalar at `path`, or its default.
    pub fn value(&self, path: &str, version: ChartVersion) -> &str {
        let written = self.get(path).and_then(|own| own.value.as_ref());
        written.map_or_else(|| bitnami_chart::default(path, version), Text::as_str)
    }
}
