//! The settings of Kafka clients inside applications, known programs and Kafka's tools.

pub(crate) mod framework;
pub(crate) mod limit_names;
pub(crate) mod program;
pub(crate) mod settings_files;
pub(crate) mod spring_binding;
pub(crate) mod tool_settings;
mod yaml_entries;
