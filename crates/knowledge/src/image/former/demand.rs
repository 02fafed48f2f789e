//! What the entrypoints require and refuse, in one table for all families.

use crate::image::demand::{Demand, SECRETS};
use crate::image::{Family, bitnami, confluent};
use crate::kafka::version::VersionSet;

/// Some of the variables that entrypoints require. [`Family::demands`] has all of them, and says whose they are.
pub const DEMANDS: [Demand; 14] = [
    confluent::DEMANDS[0],
    confluent::DEMANDS[1],
    confluent::DEMANDS[2],
    SECRETS[0],
    SECRETS[1],
    SECRETS[2],
    SECRETS[3],
    SECRETS[4],
    SECRETS[5],
    bitnami::DEMANDS[0],
    bitnami::DEMANDS[1],
    bitnami::DEMANDS[2],
    bitnami::DEMANDS[3],
    bitnami::DEMANDS[4],
];

/// [`Family::refused_variables`] of Confluent's images.
pub const REFUSED_BY_CONFLUENT: [(&str, &str); 4] = confluent::REFUSED;

/// The former name of [`Family::refuses_advertised_on_controller`].
pub fn refuses_advertised_on_controller(family: Family) -> VersionSet {
    family.refuses_advertised_on_controller()
}
