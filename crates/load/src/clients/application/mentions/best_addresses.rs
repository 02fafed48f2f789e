//! Picks, among all addresses in a container's settings, those that are most likely meant for a broker.
//!
//! The less an address looks like a broker's, the more clearly the name of its setting must say that it is one.

use std::ops::RangeInclusive;

use super::candidates::{addresses_in_image_command, addresses_in_process};
use super::known_programs::default_address;
use crate::clients::application::broker_addresses::{
    is_broker_on_other_network, is_misplaced_localhost, leads_to_broker, resembles_broker_address,
    uses_controller_port, uses_published_port, uses_zookeeper_port,
};
use crate::clients::application::clients::NamedAddress;
use crate::clients::application::mounted_settings::{
    SettingsFileList, addresses_in_image_settings, addresses_in_mounts,
};
use crate::clients::application::setting_names::{
    is_clearly_for_brokers, is_kafka_setting, is_message_queue_client_setting, is_message_queue_setting,
    is_probably_for_brokers, mentions_controllers,
};
use crate::shared::prelude::*;
use crate::shared::search::addresses::{has_only_loopback_addresses, host_and_port};
use kraftlint_knowledge::neighbour::variables::{is_servers_option, may_hold_servers};
use kraftlint_model::ResolvedHost;

/// The last four digits of the ports that brokers commonly use, such as 9094 and 29092.
const COMMON_KAFKA_PORTS: RangeInclusive<u16> = 9092..=9098;

/// Tests an address as a container sees it.
type AddressTest = fn(&Model, ProcessRef, &Text) -> bool;

/// Returns the addresses of a container that have the strongest evidence of being meant for a broker, or `None` if no address has any.
pub(super) fn best_addresses(
    reader: &mut Reader<'_>,
    model: &Model,
    process_ref: ProcessRef,
    settings_files: &SettingsFileList,
) -> Option<Vec<NamedAddress>> {
    let (deployment, process) = (model.deployment_of(process_ref)?, model.process(process_ref)?);
    let container = Container { model, process_ref, process };

    let in_process = addresses_in_process(deployment, process);
    if let Some(brokers) = container.passing_addresses(&in_process, is_broker_address) {
        return Some(brokers);
    }
    if let Some(controllers) = container.controllers_used_as_brokers(&in_process) {
        return Some(controllers);
    }

    let in_mounts = addresses_in_mounts(reader, process, settings_files);
    container
        .passing_addresses(&in_mounts, leads_to_broker)
        .or_else(|| container.mistaken_addresses(reader, in_process, in_mounts))
        .or_else(|| container.brokers_in_image(reader))
        .or_else(|| Some(vec![default_address(model, process_ref, process)?]))
}

/// The container whose addresses are ranked.
struct Container<'m> {
    model: &'m Model,
    process_ref: ProcessRef,
    process: &'m Process,
}

impl Container<'_> {
    /// Returns the `candidates` that pass `test`, or `None` if none does.
    fn passing_addresses(&self, candidates: &[NamedAddress], test: AddressTest) -> Option<Vec<NamedAddress>> {
        let passing = candidates.iter().filter(|(_, address)| test(self.model, self.process_ref, address));
        let selected: Vec<NamedAddress> = passing.cloned().collect();
        if selected.is_empty() { None } else { Some(selected) }
    }

    /// Returns the addresses that have a controller's port, although their setting is for a message queue.
    fn controllers_used_as_brokers(&self, candidates: &[NamedAddress]) -> Option<Vec<NamedAddress>> {
        let is_for_brokers = |name: &str| is_message_queue_setting(name) && !mentions_controllers(name);
        let for_brokers =
            Vec::from_iter(candidates.iter().filter(|(name, _)| is_for_brokers(name.as_str())).cloned());
        let controllers = self.passing_addresses(&for_brokers, uses_controller_port)?;

        // Monitors, proxies and admin tools connect to a controller's port on purpose.
        if self.process.actions().operands().any(|word| mentions_controllers(word.as_str())) {
            return None;
        }
        Some(controllers)
    }

    /// Returns the addresses that reach no broker, but seem to be meant for one.
    fn mistaken_addresses(
        &self,
        reader: &Reader<'_>,
        in_process: Vec<NamedAddress>,
        mut in_mounts: Vec<NamedAddress>,
    ) -> Option<Vec<NamedAddress>> {
        // An unknown program that also lists a remote cluster may never use its entry for `localhost`.
        if self.model.neighbour_of(self.process_ref).is_none()
            && in_process.iter().chain(&in_mounts).any(|(_, address)| self.is_remote_broker(address))
        {
            in_mounts.retain(|(_, address)| !has_only_loopback_addresses(address));
        }
        let after_bootstrap_key = self.addresses_after_bootstrap_key(reader, &in_process, &in_mounts);

        // A typical mistake is recognised in any setting for Kafka, and in the mounted files.
        let mut candidates = in_process;
        candidates.retain(|(name, address)| {
            is_kafka_setting(name.as_str()) || self.is_localhost_for_broker_dependency(name, address)
        });
        if !in_mounts.is_empty() && !self.may_override_files() {
            candidates.extend(in_mounts);
        }
        for typical_mistake in [is_misplaced_localhost, uses_published_port, uses_zookeeper_port] {
            if let Some(mistaken) = self.passing_addresses(&candidates, typical_mistake) {
                return Some(mistaken);
            }
        }

        // Any other mistake is only recognised in a setting that is clearly for the brokers.
        candidates
            .retain(|(name, _)| is_clearly_for_brokers(name.as_str()) || is_servers_option(name.as_str()));
        [candidates, self.literal_addresses_of_known_program(), after_bootstrap_key]
            .iter()
            .find_map(|candidates| self.passing_addresses(candidates, resembles_broker_address))
    }

    /// Returns the addresses in the image's settings file and command that reach a broker by its service name. `localhost` in an image
    /// may be overridden in some unknown way, but a service name is only written there for use in a container.
    fn brokers_in_image(&self, reader: &mut Reader<'_>) -> Option<Vec<NamedAddress>> {
        if self.process.variable_names().any(is_kafka_setting) {
            return None;
        }

        let mut in_image = addresses_in_image_settings(reader, self.process);
        in_image.extend(addresses_in_image_command(reader, self.process));
        self.passing_addresses(&in_image, |model, from, address| {
            has_node_as_host(model, from, address) && leads_to_broker(model, from, address)
        })
    }

    /// Returns the bootstrap settings of a fully known program that consist of one address, without a placeholder or a scheme.
    fn literal_addresses_of_known_program(&self) -> Vec<NamedAddress> {
        let Some(neighbour) =
            self.model.neighbour_of(self.process_ref).filter(|neighbour| neighbour.is_complete)
        else {
            return Vec::new();
        };
        neighbour.servers().filter(|(_, value)| !value.as_str().contains(['$', '{', '/', ','])).collect()
    }

    /// Returns the addresses that follow a `bootstrap.servers` key inside a value or a mounted file.
    fn addresses_after_bootstrap_key(
        &self,
        reader: &Reader<'_>,
        in_process: &[NamedAddress],
        in_mounts: &[NamedAddress],
    ) -> Vec<NamedAddress> {
        // A variable that is itself named like that key was considered when the container was first read.
        let in_process = in_process.iter().filter(|(name, _)| !may_hold_servers(name.as_str()));

        // If a variable overrides a file, `localhost` in the file is for running on the host.
        let files_take_effect = !self.may_override_files();
        let in_mounts = in_mounts.iter().filter(|(_, address)| {
            has_node_as_host(self.model, self.process_ref, address)
                || (files_take_effect && has_only_loopback_addresses(address))
        });

        in_process
            .chain(in_mounts)
            .filter(|(_, address)| follows_bootstrap_key(reader, address))
            .cloned()
            .collect()
    }

    /// Returns `true` if a variable may override the broker address in the container's files.
    fn may_override_files(&self) -> bool {
        self.process.environment_gap.is_some() || self.process.variable_names().any(is_probably_for_brokers)
    }

    /// Returns `true` if `address` has one of the [`COMMON_KAFKA_PORTS`], and a host that is neither local nor a node's container.
    fn is_remote_broker(&self, address: &Text) -> bool {
        let Some((host, port)) = host_and_port(address.as_str()) else { return false };
        let is_nearby = host == "0.0.0.0"
            || has_only_loopback_addresses(address)
            || has_node_as_host(self.model, self.process_ref, address);
        !is_nearby && COMMON_KAFKA_PORTS.contains(&(port % 10_000))
    }

    /// Returns `true` for a variable such as `EVENT_BUS=localhost:9092` in a service that depends on a broker, and does not publish
    /// that port itself.
    fn is_localhost_for_broker_dependency(&self, name: &Text, address: &Text) -> bool {
        if !is_message_queue_client_setting(name.as_str()) {
            return false;
        }
        let Some((_, port)) = host_and_port(address.as_str()) else { return false };

        let is_inline_variable_with_only_address = |variable: &Variable| {
            !variable.is_from_env_file
                && variable.name.span() == name.span()
                && variable.value.as_ref().is_some_and(|value| value.as_str() == address.as_str())
        };
        is_misplaced_localhost(self.model, self.process_ref, address)
            && self.process.instance.ports.iter().all(|mapping| !mapping.target.covers(port))
            && self.depends_on_broker()
            && self.process.environment.iter().any(is_inline_variable_with_only_address)
    }

    fn depends_on_broker(&self) -> bool {
        self.process.depends_on.iter().any(|dependency| {
            let service = self.model.process_named(self.process_ref.deployment, dependency.service.as_str());
            service.and_then(|service| self.model.node_of(service)).is_some_and(Node::is_broker)
        })
    }
}

/// Returns `true` if `address` is that of a broker, whether or not the container shares a network with it.
fn is_broker_address(model: &Model, from: ProcessRef, address: &Text) -> bool {
    leads_to_broker(model, from, address) || is_broker_on_other_network(model, from, address)
}

fn has_node_as_host(model: &Model, from: ProcessRef, address: &Text) -> bool {
    let host = host_and_port(address.as_str()).map_or("", |(host, _)| host);
    matches!(model.resolve_from(Some(from), host), ResolvedHost::Node(_))
}

/// Returns `true` if `address` follows `bootstrap.servers` in any spelling, as in `{"bootstrap-servers": "kafka:9092"}`.
fn follows_bootstrap_key(reader: &Reader<'_>, address: &Text) -> bool {
    const KEY: &str = "bootstrapservers";

    let code = reader.code(address.span().file);
    let before = code.as_str().get(..address.span().start as usize).unwrap_or_default();
    let letters_backwards = before.bytes().rev().filter(u8::is_ascii_alphanumeric).take(KEY.len());
    letters_backwards.map(|letter| letter.to_ascii_lowercase()).eq(KEY.bytes().rev())
}
