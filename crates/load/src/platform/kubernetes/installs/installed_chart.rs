//! Tells from the name and the repository of a chart whether it is Bitnami's chart for Kafka, a local chart, or unknown.

use crate::shared::prelude::*;
use kraftlint_knowledge::bitnami_chart::is_repository;
use kraftlint_reading::text::HOLE;

/// Which chart is installed.
#[derive(Clone, PartialEq, Eq)]
pub(crate) enum InstalledChart {
    /// Bitnami's chart for Kafka.
    Bitnami,
    /// A chart at this path, relative to the folder of the file that names it, or to a folder above that.
    Local(String),
    /// The name of the chart or of its repository contains a variable.
    Unknown,
}

impl InstalledChart {
    /// Returns [`InstalledChart::Bitnami`] if the chart `name` in `repository` is Bitnami's chart for Kafka.
    ///
    /// `name` may be empty if the address ends with it, as `oci://registry-1.docker.io/bitnamicharts/kafka` does.
    pub(crate) fn from_repository(repository: &str, name: &str) -> Option<InstalledChart> {
        let address = format!("{repository}/{name}");
        let (repository, name) = address.trim_end_matches(['/', '.']).rsplit_once('/')?;
        (name == "kafka" && is_repository(repository)).then_some(InstalledChart::Bitnami)
    }

    /// Returns the chart that Helm installs for `name`, or `None` for a chart in `repository` that is not Bitnami's chart for Kafka.
    ///
    /// If `repository` is empty, `name` is either a full reference such as `bitnami/kafka`, or a path.
    pub(crate) fn resolve(repository: &str, name: &str) -> Option<InstalledChart> {
        let has_variable = repository.contains([HOLE, '{']) || path::file_name(name).contains([HOLE, '{']);
        if has_variable {
            return InstalledChart::from_repository(repository, name).or(Some(InstalledChart::Unknown));
        }
        if !repository.is_empty() {
            return InstalledChart::from_repository(repository, name);
        }
        match InstalledChart::from_repository(name, "") {
            // `./bitnami/kafka` is a local copy.
            Some(chart) if !name.starts_with('.') => Some(chart),
            _ => Some(InstalledChart::Local(name.to_owned())),
        }
    }
}
