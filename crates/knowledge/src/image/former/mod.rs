//! What only programs for earlier releases need. It gives today's facts in their former shape.

mod client;
mod defaults;
mod demand;
mod dialect;
mod environment;
mod family;

pub use client::{Part, key};
pub use defaults::{
    APACHE_CLUSTER_ID, BITNAMI_MECHANISMS, CONFLUENT_LOCAL_CLUSTER_ID, apache_file, bitnami_file, properties,
    variables,
};
pub use demand::{DEMANDS, REFUSED_BY_CONFLUENT, refuses_advertised_on_controller};
pub use dialect::{Dialect, dialect, parts_lines, property, variable};
pub use environment::{Change, changes};
pub use family::{contents_of, data, start, style};
