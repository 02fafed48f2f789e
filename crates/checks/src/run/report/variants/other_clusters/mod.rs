//! No fix and no advice for one cluster may change a line that another cluster needs as it is.
//!
//! `reach` alone decides that, on every platform. It asks a `view` of the run, and one of the clusters around it.

mod blocks;
pub(crate) mod dependents;
pub(crate) mod edited;
pub(crate) mod needs;
mod own_file;
pub(crate) mod reach;
pub(super) mod redirect;
mod survey_overlap;
mod usage;
pub(crate) mod users;
mod view;
