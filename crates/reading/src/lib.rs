//! The first part of kraftlint: from bytes to documents to compose projects.
//!
//! ```text
//! bytes ──► documents ──► projects
//! source    yaml           compose
//!           properties
//!           dotenv
//! ```
//!
//! This package knows what files contain and where, but nothing about Kafka, and it does not judge. Other programs
//! start with the package `kraftlint`.

pub mod budget;
pub mod by_name;
pub mod comment_signs;
pub mod comments;
pub mod compose;
pub mod container;
pub mod dotenv;
pub mod fluent_bit;
pub mod hash;
pub mod interpolate;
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
pub mod words;
pub mod yaml;
