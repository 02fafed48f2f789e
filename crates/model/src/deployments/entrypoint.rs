//! What the entrypoint of a container's image receives, apart from settings.

use kraftlint_reading::container::Variable;
use kraftlint_reading::source::Span;

/// A container that runs its image's own entrypoint, with nothing in between that changes the environment.
#[derive(Debug)]
pub struct ImageEntrypoint {
    /// The variables that do not become settings, in order.
    // RENAME unused_variables
    pub rest: Vec<Variable>,
    /// The place where a complete configuration file for the entrypoint is mounted.
    // RENAME mounted_config
    pub file: Option<Span>,
    /// False if there may be more variables than those that are known.
    // RENAME has_all_variables
    pub complete: bool,
    /// True if the image is the vendor's: it is not the base of a custom image, and no script in it is replaced
    /// by a mount.
    // RENAME is_unmodified
    pub pristine: bool,
}
