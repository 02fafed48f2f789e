//! The passes that add, drop, hide, lower or raise findings. `assess` lists them in their order, and `severity_by_doubt` lowers those
//! that depend on an assumption.

pub(crate) mod assess;
pub(crate) mod blame;
pub(crate) mod changes;
pub(crate) mod consequences;
pub(crate) mod deletions;
pub(crate) mod dotenv_placeholders;
pub(crate) mod harmless;
mod installer_placeholders;
pub(crate) mod severity_by_doubt;
pub(crate) mod skipped_dotenv;
pub(crate) mod unparsed;
pub(crate) mod worsened;
