//! Works out which of the size limits in a Spring application's files take effect when the application runs.
//!
//! Source: "Externalized Configuration" and "Profiles" in the manual of Spring Boot 3.4.

mod application;
mod documents;
mod keys;
mod launch;

pub(super) use application::{SpringApplication, SpringRun, read_applications};
pub(super) use keys::{KeyUse, SpringKeyReaders};
pub(super) use launch::profiles_of_container;
