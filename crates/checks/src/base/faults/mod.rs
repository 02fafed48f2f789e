//! The findings that the checks of several themes make in the same words.

pub(crate) mod folder_in_log_dirs;
pub(crate) mod foreign_address;
pub(crate) mod hidden_name;
pub(crate) mod misspelt_host;
pub(crate) mod temporary_data;
pub(crate) mod voter_address;
