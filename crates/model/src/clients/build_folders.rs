//! The folders from which the images of applications are built.

use kraftlint_reading::hash::HashSet;

/// What the services that are no nodes say about the origin of their images.
#[derive(Debug, Default)]
pub(crate) struct BuiltFrom {
    /// The folders that Compose builds.
    pub(crate) contexts: HashSet<String>,
    /// The last parts of the other images' names, in lower case and without separators.
    pub(crate) images: HashSet<String>,
}
