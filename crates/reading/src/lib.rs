//! Reads files and parses their formats, from bytes to documents to Compose projects. Every value keeps its location in its file.
//!
//! ```text
//! bytes ──► documents ──► projects
//! source    yaml           compose
//!           properties
//!           dotenv
//! ```
//!
//! This package does not interpret Kafka's settings, and reports no findings. Programs that use kraftlint as a library
//! should depend on the package `kraftlint` instead.

pub mod budget;
pub mod by_name;
pub mod comment_signs;
pub mod comments;
pub mod compose;
pub mod container;
pub mod dotenv;
pub mod duration;
pub mod fluent_bit;
pub mod full_width;
pub mod gap;
pub mod hash;
pub mod interpolate;
mod interpolation_syntax;
pub mod invisible;
pub mod jinja;
pub mod json_object;
pub mod logstash;
pub mod parallel;
pub mod properties;
pub mod size;
pub mod sort;
pub mod source;
pub mod state;
pub mod text;
pub mod toml;
pub mod wildcard;
pub mod words;
pub mod yaml;
