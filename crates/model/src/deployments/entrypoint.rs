//! What the entrypoint of a container's image receives, apart from settings.

use kraftlint_reading::container::Variable;
use kraftlint_reading::source::Span;

/// A container that runs its image's own entrypoint, with nothing in between that changes the environment.
#[derive(Debug)]
pub struct ImageEntrypoint {
    /// The variables that do not become settings, in order.
    pub unused_variables: Vec<Variable>,
    /// The place where a complete configuration file for the entrypoint is mounted.
    pub mounted_config: Option<Span>,
    /// False if there may be more variables than those that are known.
    pub has_all_variables: bool,
    /// True if the image is the vendor's: it is not the base of a custom image, and no script in it is replaced
    /// by a mount.
    pub is_unmodified: bool,
}
