//! The values for Bitnami's Helm chart.

mod external_access;
mod ignored_value;
mod lost_value;
mod overruled_value;
mod refused_values;
mod replaced_config;
mod unread;
pub(crate) mod words;

use crate::base::check::*;

pub(crate) const CHECKS: &[Check] = &[
    run(ignored_value::check, &[KL670]),
    run(overruled_value::check, &[KL670]),
    run(refused_values::check, &[KL671]),
    review(replaced_config::explain),
    run(unread::check, &[KL903]),
];
