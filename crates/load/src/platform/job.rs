//! What the jobs of GitHub and GitLab have in common.

use crate::shared::prelude::*;
use kraftlint_reading::compose::NetworkAttachment;

/// The network of the services of a job.
pub(super) const NETWORK: &str = "job";

pub(super) fn network() -> Vec<NetworkAttachment> {
    vec![NetworkAttachment { name: NETWORK.to_owned(), aliases: Vec::new(), address: None }]
}

pub(super) fn variable(name: Text, value: Text) -> Variable {
    Variable::new(name, Some(value))
}
