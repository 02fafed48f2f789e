//! Works out the effective settings in the image of a Spring, Quarkus, Micronaut or .NET application, and the broker and Schema Registry
//! addresses in them.
//!
//! The settings are only used if no variable, option, start script or mounted file may replace them. The entries of the active profile
//! take precedence over those of the main file.

use super::application_files::{find_spring_files, read_entries};
use super::profiles::{SPRING_PROFILE_VARIABLE, read_profile_entries};
use super::variables::{ImageVariable, read_variables};
use crate::clients::application::broker_addresses::{
    is_misplaced_localhost, leads_to_broker, resembles_broker_address,
};
use crate::clients::application::clients::NamedAddress;
use crate::clients::application::setting_names::is_ignored_by_spring;
use crate::shared::prelude::*;
use crate::shared::programs::program::ProgramEntry;
use crate::shared::search::addresses::find_host_ports;
use kraftlint_knowledge::neighbour::variables::{may_hold_servers, without_index};

/// The prefixes of variables that may give an application further settings.
const SETTINGS_VARIABLE_PREFIXES: [&str; 12] = [
    "SPRING_PROFILES",
    "SPRING_CONFIG",
    "SPRING_APPLICATION_JSON",
    "SPRING_CLOUD",
    "QUARKUS_PROFILE",
    "QUARKUS_CONFIG",
    "SMALLRYE_CONFIG",
    "MICRONAUT_",
    "JAVA_",
    "JDK_",
    "JVM_",
    "_JAVA",
];

/// The prefix of the keys that Quarkus only uses in production.
const QUARKUS_PROD_PREFIX: &str = "%prod.";

/// The settings with which an application runs, and the variables of its container.
pub(super) struct ImageSettings {
    entries: Vec<ProgramEntry>,
    variables: Vec<ImageVariable>,
}

impl ImageSettings {
    /// Reads `main_file` and its active profile. Returns `None` if there are no settings, or if the application may get others.
    pub(super) fn read(reader: &mut Reader<'_>, process: &Process, main_file: &str) -> Option<Self> {
        let entries = read_entries(reader, main_file);
        if entries.is_empty() {
            return None;
        }
        let variables = read_variables(reader, process)?;
        let profile_entries = read_profile_entries(reader, main_file, &variables)?;

        let mut settings = Self { entries, variables };
        settings.apply_profile(profile_entries);
        settings.select_quarkus_prod_profile();

        // With a `bootstrap.yml`, Spring Cloud may load the settings from a server.
        let may_have_other_settings = !find_spring_files(reader, main_file, "bootstrap").is_empty()
            || settings.entries.iter().any(loads_other_settings)
            || container_may_add_settings(process, &settings.variables);
        if may_have_other_settings { None } else { Some(settings) }
    }

    /// Adds the entries of a profile. Its broker and registry addresses replace those of the main file.
    ///
    /// If the profile has no key for the brokers, its keys are also added to the variables, without values.
    fn apply_profile(&mut self, profile_entries: Vec<ProgramEntry>) {
        if profile_entries.iter().any(|entry| may_hold_servers(entry.key.as_str())) {
            self.entries.retain(|entry| !may_hold_servers(entry.key.as_str()));
        } else {
            // Like a variable, a key of the profile may fill a placeholder in the main file: `${kafka.host:localhost:9092}`.
            for entry in &profile_entries {
                self.variables
                    .push(ImageVariable { name: entry.key.as_str().to_owned(), value: String::new() });
            }
        }

        if profile_entries.iter().any(is_registry_url) {
            self.entries.retain(|entry| !is_registry_url(entry));
        }
        self.entries.extend(profile_entries);
    }

    /// Removes the entries for Quarkus profiles such as `%dev.`, and those that a `%prod.` key overrides. `prod` is the default profile
    /// in an image.
    fn select_quarkus_prod_profile(&mut self) {
        self.entries.retain(|entry| {
            let key = entry.key.as_str();
            !key.starts_with('%') || key.starts_with(QUARKUS_PROD_PREFIX)
        });

        let overridden_keys: Vec<String> = self
            .entries
            .iter()
            .filter_map(|entry| entry.key.as_str().strip_prefix(QUARKUS_PROD_PREFIX).map(str::to_owned))
            .collect();
        self.entries.retain(|entry| !overridden_keys.iter().any(|key| key == entry.key.as_str()));
    }

    /// Returns the bootstrap addresses that are meant for a broker of the model, and that no variable overrides.
    pub(super) fn broker_addresses(&self, model: &Model, container: ProcessRef) -> Vec<NamedAddress> {
        let mut brokers = Vec::new();
        for ProgramEntry { key, value } in &self.entries {
            if may_hold_servers(key.as_str())
                && is_meant_for_known_brokers(model, container, value)
                && !self.is_overridden_by_variable(key.as_str(), value.as_str())
            {
                // This also extracts the address from a placeholder such as `${BROKERS:localhost:9092}`.
                brokers
                    .extend(find_host_ports(value.slice()).map(|address| (key.clone(), address.to_text())));
            }
        }
        brokers
    }

    /// Returns `true` if a variable sets `key`, or fills a placeholder in `value`, such as `${BROKERS:localhost:9092}`.
    fn is_overridden_by_variable(&self, key: &str, value: &str) -> bool {
        let key = relaxed_uppercase(key.strip_prefix(QUARKUS_PROD_PREFIX).unwrap_or(key));
        // A key such as `spring.kafka.consumer.bootstrap-servers` takes precedence over the general one.
        let is_general_spring_key = key.starts_with("SPRINGKAFKABOOTSTRAP");

        self.variables.iter().any(|ImageVariable { name, .. }| {
            relaxed_uppercase(without_index(name)) == key
                || has_placeholder_for(value, name)
                || (is_general_spring_key && name.starts_with("SPRING_KAFKA") && may_hold_servers(name))
        })
    }

    /// Returns Spring's default address, if there are `spring.kafka.` settings, but no setting or variable may name the brokers.
    pub(super) fn spring_default(&self) -> Option<NamedAddress> {
        let first_kafka_entry =
            self.entries.iter().find(|entry| entry.key.as_str().starts_with("spring.kafka."))?;

        let variable_may_set_brokers = |ImageVariable { name, .. }: &ImageVariable| {
            !is_ignored_by_spring(name) && (mentions_brokers(name) || name.contains("KAFKA"))
        };
        if self.entries.iter().any(entry_may_set_brokers)
            || self.variables.iter().any(variable_may_set_brokers)
        {
            return None;
        }

        let span = first_kafka_entry.key.span();
        Some((Text::decoded("spring.kafka.bootstrap-servers", span), Text::decoded("localhost:9092", span)))
    }

    /// Returns the literal Schema Registry URLs that the application uses. The list is empty if a variable may override them, or if
    /// they differ, so that it is unknown which one takes effect.
    pub(super) fn registry_urls(&self) -> Vec<NamedAddress> {
        let is_overridden = self.variables.iter().any(|variable| {
            !variable.value.is_empty() && relaxed_uppercase(&variable.name).contains("REGISTRY")
        });
        let urls = || self.entries.iter().filter(|entry| is_registry_url(entry));
        let urls_differ =
            urls().zip(urls().skip(1)).any(|(url, next)| url.value.as_str() != next.value.as_str());
        if is_overridden || urls_differ {
            return Vec::new();
        }

        // Spring only passes the URL on to the serializers, and only those of Confluent use it.
        let has_confluent_serializer =
            self.entries.iter().any(|entry| entry.value.as_str().starts_with("io.confluent."));
        urls()
            .filter(|url| has_confluent_serializer || !url.key.as_str().starts_with("spring."))
            .filter(|url| !url.value.as_str().contains("${"))
            .map(|url| (url.key.clone(), url.value.clone()))
            .collect()
    }
}

/// Returns `true` if `entry` activates a profile, imports a file, or configures a Spring Cloud configuration server.
fn loads_other_settings(entry: &ProgramEntry) -> bool {
    let key = entry.key.as_str();
    let uses_config_server =
        key.starts_with("spring.cloud.") && key.contains(".config.") && entry.value.as_str() != "false";
    starts_with_any(key, &["spring.profiles", "spring.config"])
        || key == "quarkus.profile"
        || uses_config_server
}

/// Returns `true` if a variable or a mount may give the application further settings.
fn container_may_add_settings(process: &Process, variables: &[ImageVariable]) -> bool {
    const SETTINGS_PATH_PARTS: [&str; 7] =
        ["application", "appsettings", "config", ".properties", ".yml", ".yaml", ".json"];

    // The profile in `SPRING_PROFILES_ACTIVE` has been read.
    let adds_settings = |name: &str| {
        name != SPRING_PROFILE_VARIABLE
            && starts_with_any(&name.to_ascii_uppercase(), &SETTINGS_VARIABLE_PREFIXES)
    };
    variables.iter().any(|variable| adds_settings(&variable.name))
        || process.mounts.iter().any(|mount| contains_any(mount.target.as_str(), &SETTINGS_PATH_PARTS))
}

/// Returns `true` if `value` has addresses, and each of them reaches a broker or seems to be meant for one.
fn is_meant_for_known_brokers(model: &Model, container: ProcessRef, value: &Text) -> bool {
    let mut servers = find_host_ports(value.slice()).map(|address| address.to_text()).peekable();
    servers.peek().is_some()
        && servers.all(|address| {
            is_misplaced_localhost(model, container, &address)
                || leads_to_broker(model, container, &address)
                || resembles_broker_address(model, container, &address)
        })
}

/// Returns `true` if `entry` may name the brokers, or may turn off Spring's auto-configuration for Kafka.
fn entry_may_set_brokers(entry: &ProgramEntry) -> bool {
    let key = entry.key.as_str();
    // The application may have a key of its own, such as `app.kafka.url`.
    let has_kafka_address = || key.contains("kafka") && find_host_ports(entry.value.slice()).next().is_some();
    mentions_brokers(key)
        || has_kafka_address()
        || contains_any(entry.value.as_str(), &["${KAFKA_B", "KafkaAutoConfiguration"])
}

fn mentions_brokers(name: &str) -> bool {
    contains_any(&relaxed_uppercase(name), &["BOOTSTRAP", "BROKER"])
}

fn is_registry_url(entry: &ProgramEntry) -> bool {
    relaxed_uppercase(entry.key.as_str()).ends_with("SCHEMAREGISTRYURL")
}

/// Returns `true` if `value` contains `${name}` or `${name:default}`, in any spelling of `name`.
fn has_placeholder_for(value: &str, name: &str) -> bool {
    let mut placeholder_names = value.split("${").skip(1).filter_map(|rest| rest.split([':', '}']).next());
    placeholder_names.any(|placeholder| relaxed_uppercase(placeholder) == relaxed_uppercase(name))
}

/// Returns the letters and digits of a name in upper case, so that `spring.kafka.bootstrap-servers` equals
/// `SPRING_KAFKA_BOOTSTRAPSERVERS`.
fn relaxed_uppercase(name: &str) -> String {
    name.chars().filter(char::is_ascii_alphanumeric).map(|c| c.to_ascii_uppercase()).collect()
}
