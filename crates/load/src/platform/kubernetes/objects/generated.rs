//! The objects that a Helm chart or a Kustomize overlay generates, and the details of how a chart is installed.

use super::object::KubernetesObject;
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_knowledge::bitnami_chart::ChartVersion;
use kraftlint_model::kubernetes::applied::Deployer;

/// The objects that a chart generates from its values, or an overlay from its bases.
///
/// They are applied together, and are never combined with another generated set.
pub(crate) struct GeneratedObjects {
    /// The folder that the objects are treated as being in, such as `overlays/prod` or `chart/values-dev`.
    /// It need not exist, and is the prefix of the names of their nodes.
    pub(crate) folder: String,
    pub(crate) objects: Vec<KubernetesObject>,
    /// The files that the objects are generated from. These files are not applied as written.
    pub(crate) inputs: Vec<FileId>,
    /// The locations of the values that the chart generates at random each time that it is applied.
    pub(crate) random_values: Vec<Span>,
    pub(crate) variant: kraftlint_model::Variant,
    pub(crate) installers: Vec<ChartInstaller>,
}

/// A resource or a command that installs a chart.
#[derive(Clone)]
pub(crate) struct ChartInstaller {
    pub(crate) place: Span,
    pub(crate) deployer: Option<Deployer>,
    pub(crate) namespace: Option<String>,
    /// Whether the release is installed in whichever namespace the installer's own file is applied to.
    pub(crate) inherits_namespace: bool,
}

/// The version with which a chart is installed, and its merged values.
pub(crate) struct ChartInput {
    /// The version as the user wrote it, if any.
    pub(crate) version: Option<Text>,
    /// The newest version of the chart that may be installed, whose default values are assumed.
    pub(crate) newest_version: ChartVersion,
    pub(crate) values: YamlValue,
}
