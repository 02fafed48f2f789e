//! Reads the configuration files of applications whose framework creates the Kafka clients, such as Spring's `application.yml`.
//!
//! A file may have several documents. A document for one profile overrides the documents for all profiles. In the same way,
//! `application-prod.yml` overrides the `application.yml` next to it.

mod clients;
mod profiles;

pub(crate) use clients::{ProfileClients, matches_active_profiles, resolve_clients};
pub(crate) use profiles::{
    ApplicationProfile, add_yaml_applications, entries_for_all_profiles, entries_for_profile, is_one_profile,
    top_keys,
};
