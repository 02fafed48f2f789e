//! Spring applications as they run: which of the limits in their files are in effect.
//!
//! Source: "Externalized Configuration" and "Profiles" in the manual of Spring Boot 3.4.

mod application;
mod keys;
mod launch;

pub(super) use application::{SpringApplication, SpringRun, read};
pub(super) use keys::{KeyUse, SpringKeyReaders};
pub(super) use launch::profiles_of_container;
