//! The top layer: runs the checks, decides which findings to report and with which severity, and builds the report.
//!
//! Start with `pipeline`, which runs all steps. `passes::assess` lists the passes that add, drop or change findings.

pub(crate) mod checklist;
pub(crate) mod dispatch;
pub(crate) mod passes;
pub(crate) mod pipeline;
pub(crate) mod report;
mod suppress;
pub(crate) mod table;
pub(crate) mod verdict;
mod what_if;
