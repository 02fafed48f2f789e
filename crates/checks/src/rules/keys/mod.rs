//! Keys and releases: which keys a Kafka knows, which releases the nodes run, and what the user demands of settings.

mod broken_release;
mod config_provider;
mod finding;
mod listener_prefix;
mod loss;
mod misplaced_key;
pub(crate) mod mixed_versions;
mod owner;
mod policy_violation;
mod releases;
pub(crate) mod unknown_key;
mod walk;
mod zookeeper_key;

use crate::base::check::*;

pub(crate) const CHECKS: &[Check] = &[
    node(walk::of_node, &[KL501, KL502, KL503, KL504, KL506, KL507, KL509, KL510]),
    run(walk::of_clients, &[KL501, KL502, KL503, KL504, KL506, KL509]),
    run(unknown_key::topic_setting::check, &[KL501]),
    run(unknown_key::client_setting::check, &[KL501]),
    cluster(mixed_versions::check, &[KL508]),
    node(broken_release::check, &[KL613]),
    cluster(broken_release::coordinator_buffers::check, &[KL613]),
    node(policy_violation::of_node, &[KL904]),
    cluster_or_clients(policy_violation::of_clients_and_topics, &[KL904]),
    run(config_provider::connector::check, &[KL509]),
];
