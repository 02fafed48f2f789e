//! No fix and no advice for one cluster may change a line that another cluster needs as it is.

mod blocks;
pub(crate) mod needs;
mod own_file;
pub(crate) mod reach;
pub(super) mod redirect;
mod usage;
