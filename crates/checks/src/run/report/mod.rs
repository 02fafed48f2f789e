//! From the findings and the model to the plain data of the report.

mod attendance;
pub(crate) mod clusters;
pub(crate) mod merge;
pub(crate) mod odd_ones;
pub(crate) mod outside;
pub(crate) mod passed_secrets;
pub(crate) mod print;
pub(crate) mod routes;
pub(crate) mod tolerance;
pub(crate) mod variants;
