//! What an Application of Argo CD deploys.

use crate::shared::yaml::value::YamlValue;

/// Its sources. With `sources`, Argo CD ignores `source` (its user guide, "Multiple Sources for an Application").
pub(super) fn sources(application: &YamlValue) -> &[YamlValue] {
    match application.items("spec.sources") {
        [] => std::slice::from_ref(application.at("spec.source")),
        several => several,
    }
}
