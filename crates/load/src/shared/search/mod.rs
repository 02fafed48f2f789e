//! Text searches that need no parser, and searches across all files of the project.

pub(crate) mod addresses;
pub(crate) mod kafka_signs;
pub(crate) mod name_uses;
pub(crate) mod source_code;
pub(crate) mod variable_references;
pub(crate) mod without_comments;
