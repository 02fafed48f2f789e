//! The resources of the operator Strimzi.

mod clients;
mod clusters;
mod connector_without_worker;
mod invalid_listener;
mod resources;
mod shared_group;
mod unknown_alias;
mod users;

use crate::rules::check::*;

pub(crate) const CHECKS: &[Check] = &[
    run(users::check, &[KL705, KL719]),
    run(connector_without_worker::check, &[KL633]),
    run(clusters::check, &[KL303, KL310, KL311, KL631, KL632, KL721, KL812]),
    run(invalid_listener::check, &[KL643]),
    run(clients::check, &[KL801, KL803]),
    cluster_or_clients(clients::of_pods, &[KL803]),
    run(shared_group::check, &[KL813]),
    run(unknown_alias::check, &[KL874]),
];
