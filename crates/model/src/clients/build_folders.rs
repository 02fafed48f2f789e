//! The build contexts and image names of applications, which show whether a folder's code runs in a container.

use kraftlint_reading::hash::HashSet;

/// Where the images of the services that are not Kafka nodes come from.
#[derive(Debug, Default)]
pub(crate) struct ApplicationImages {
    /// The build contexts of the images that Compose builds.
    pub(crate) build_contexts: HashSet<String>,
    /// The last path segment of each image that Compose does not build, in lower case and without separators.
    pub(crate) image_names: HashSet<String>,
}
