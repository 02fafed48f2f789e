//! Helpers for YAML files of any kind.

pub(crate) mod value;
pub(crate) mod yaml_fields;
pub(crate) mod yaml_mistakes;
pub(crate) mod yaml_parts;
