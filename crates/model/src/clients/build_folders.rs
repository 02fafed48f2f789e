//! The folders from which the images of applications are built.

use kraftlint_reading::hash::HashSet;

/// Where the images of the services that are not Kafka nodes come from.
#[derive(Debug, Default)]
pub(crate) struct BuiltFrom {
    /// The build contexts of the images that Compose builds.
    pub(crate) contexts: HashSet<String>,
    /// The last parts of the other images' names, in lower case and without separators.
    pub(crate) images: HashSet<String>,
}
