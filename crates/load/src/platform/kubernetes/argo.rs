//! Reads the sources of an Argo CD `Application`.

use crate::shared::yaml::value::YamlValue;

/// Returns the entries of `spec.sources`, or else `spec.source` as the only entry.
///
/// If an application has both, Argo CD ignores `source`. See "Multiple Sources for an Application" in its user guide.
pub(super) fn sources(application: &YamlValue) -> &[YamlValue] {
    match application.items("spec.sources") {
        [] => std::slice::from_ref(application.lookup("spec.source")),
        sources => sources,
    }
}
