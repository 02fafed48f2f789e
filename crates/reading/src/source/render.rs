//! The interface through which loading runs Helm and Kustomize, and the types that map their output back to the user's files.

use std::collections::BTreeMap;
use std::fmt::Debug;
use std::panic::RefUnwindSafe;

pub use super::sources::{RenderedOrigin, Rendering, record_extracted_file};

/// Runs Helm and Kustomize. Without a renderer, no chart and no overlay is rendered.
pub trait Renderer: Debug + Send + Sync + RefUnwindSafe {
    /// Returns for each job the manifests that the tool printed, or its error message. The message may quote the files.
    fn render(&self, jobs: &[Job]) -> Vec<Result<String, String>>;
}

/// One call of a tool, in a folder that contains only [`Job::files`].
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Job {
    /// The tool to run, with its arguments.
    pub call: Call,
    /// The contents of the folder, by relative path.
    pub files: BTreeMap<String, Vec<u8>>,
    /// Whether this job repeats another one in order to detect random values. A repeat must not reuse the output of the original.
    pub is_repeat: bool,
}

impl Job {
    /// The file among [`Job::files`] that lists the APIs which Helm should assume, with commas between them.
    pub const API_VERSIONS: &str = "api-versions";
}

/// A tool and its arguments. Paths refer to [`Job::files`].
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Call {
    /// `helm template`
    Helm {
        /// The folder of the chart.
        chart: String,
        /// The name of the release.
        name: String,
        /// The namespace of the release.
        namespace: String,
        /// The values files. Later files override earlier ones.
        values: Vec<String>,
        /// Whether to skip schema validation, because the chart contains archives whose schemas may refer to any location.
        skips_schemas: bool,
    },
    /// `kustomize build`
    Kustomize {
        /// The folder of the kustomization.
        folder: String,
    },
}

/// A chart with the values that it is installed with.
#[derive(Debug, Clone, Default)]
pub struct Release {
    /// The folder of the chart.
    pub chart: String,
    /// The values files that apply on top of the chart's defaults. Later files override earlier ones.
    pub values: Vec<String>,
    /// The name of the release, if it is known.
    pub name: Option<String>,
    /// The namespace of the release, if it is known.
    pub namespace: Option<String>,
}
