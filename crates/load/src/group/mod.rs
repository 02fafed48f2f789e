//! Which nodes form a cluster, what belongs to it, and which releases it runs.

pub(crate) mod assign;
pub(crate) mod claim;
pub(crate) mod evidence;
pub(crate) mod grouping;
pub(crate) mod members;
pub(crate) mod migrations;
pub(crate) mod scopes;
pub(crate) mod strays;
