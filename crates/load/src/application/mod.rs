//! The programs that connect to Kafka: their settings, their files and their code.

pub(crate) mod broker_addresses;
pub(crate) mod built_in;
pub(crate) mod code;
pub(crate) mod code_comments;
pub(crate) mod code_settings;
pub(crate) mod connectors;
pub(crate) mod defaults;
pub(crate) mod exec;
pub(crate) mod inline_programs;
pub(crate) mod libraries;
pub(crate) mod login;
pub(crate) mod mentions;
pub(crate) mod misread;
pub(crate) mod mounted_settings;
pub(crate) mod on_host;
pub(crate) mod own_container;
pub(crate) mod program_files;
pub(crate) mod property_sources;
pub(crate) mod proxies;
pub(crate) mod reporters;
pub(crate) mod scrapes;
pub(crate) mod script_tools;
pub(crate) mod spring_code;
pub(crate) mod spring_topics;
