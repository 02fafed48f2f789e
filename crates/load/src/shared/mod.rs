//! What all parts of loading need: the reader, and the forms that occur in many kinds of files.

pub(crate) mod addresses;
pub(crate) mod binding;
pub(crate) mod cloud_init;
pub(crate) mod code_files;
pub(crate) mod commands;
pub(crate) mod dockerfiles;
pub(crate) mod edited;
pub(crate) mod framework;
pub(crate) mod log;
pub(crate) mod names;
pub(crate) mod owner;
pub(crate) mod prelude;
pub(crate) mod program;
pub(crate) mod reader;
pub(crate) mod references;
pub(crate) mod settings_files;
pub(crate) mod signs;
pub(crate) mod standalone;
pub(crate) mod starts;
pub(crate) mod template;
pub(crate) mod tool_settings;
pub(crate) mod value;
pub(crate) mod yaml_fields;
