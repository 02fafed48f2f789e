//! What an entrypoint sets by itself.

use crate::image::{Family, apache, bitnami, confluent};
use crate::kafka::version::VersionSet;
use reading::source::Span;
use reading::text::Text;

/// The cluster id that apache/kafka gives a container without one.
pub const APACHE_CLUSTER_ID: &str = apache::CLUSTER_ID;

/// The cluster id that confluent-local gives a container without one.
pub const CONFLUENT_LOCAL_CLUSTER_ID: &str = confluent::CLUSTER_ID_OF_LOCAL;

/// The SASL mechanisms that Bitnami's image enables.
pub const BITNAMI_MECHANISMS: &str = bitnami::MECHANISMS;

/// The variables that the entrypoint sets if they are unset or empty.
pub fn variables(family: Family) -> &'static [(&'static str, &'static str)] {
    match family {
        Family::Confluent => &[confluent::DATA],
        Family::ConfluentServer => &[confluent::DATA, ("KAFKA_CONFLUENT_BALANCER_ENABLE", "true")],
        Family::ConfluentLocal => &confluent::DEFAULTS_OF_LOCAL,
        Family::Bitnami => &[("KAFKA_CFG_SASL_ENABLED_MECHANISMS", BITNAMI_MECHANISMS)],
        _ => &[],
    }
}

/// The settings of apache/kafka if neither a variable nor a mounted file gives any.
pub fn apache_file(versions: VersionSet) -> Vec<(&'static str, &'static str)> {
    apache::default_file(versions)
}

/// The settings of Kafka's sample file that Bitnami's scripts keep.
pub fn bitnami_file(versions: VersionSet) -> Vec<(&'static str, &'static str)> {
    bitnami::kept_file(versions)
}

/// The properties that Bitnami's scripts add for listeners with TLS and SASL. `get` gives a variable by its name
/// without `KAFKA_`, and `anchor` is the place of values that are in no file.
pub fn properties<'t>(anchor: Span, get: impl Fn(&str) -> Option<&'t Text>) -> Vec<(String, Text)> {
    bitnami::security_properties(anchor, get)
}
