//! The passes that run the rules again under another assumption, and compare the findings.

pub(crate) mod assumed_images;
pub(crate) mod env_examples;
pub(crate) mod files_in_doubt;
pub(crate) mod guessed_joins;
pub(crate) mod saved_files;
mod transfer;
