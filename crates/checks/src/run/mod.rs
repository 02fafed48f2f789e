//! The top layer: runs the checks, decides which findings to report and with which severity, and builds the report.
//!
//! Start with `examine`, which runs all steps. `assess` lists the passes that add, drop or change findings.

mod assess;
mod assumed_images;
mod blame;
pub(crate) mod changes;
mod choose;
pub(crate) mod consequences;
mod deletions;
mod directives;
mod dotenv_examples;
pub(crate) mod examine;
mod files_in_doubt;
pub(crate) mod filled_in;
pub(crate) mod founding;
mod guessed_joins;
mod ignored;
pub mod log;
pub(crate) mod passed_secrets;
pub(crate) mod report;
pub(crate) mod search;
mod skipped_dotenv;
mod stakes;
pub(crate) mod suppression;
pub(crate) mod table;
mod unfilled;
pub(crate) mod unparsed;
pub(crate) mod variants;
pub(crate) mod verdict;
mod views;
mod weigh;
mod worsened;
