//! The JAAS file without which a node does not start.

use crate::base::prelude::*;
use kraftlint_model::JaasFile;

/// Its path in the container of a node that has a SASL listener, and no login among its settings.
pub(crate) fn needed_jaas_file<'p>(node: &Node, process: &'p Process) -> Option<&'p str> {
    let named = process.variable_values().find_map(|options| JaasFile::path_in_options(options.as_str()))?;
    let has_own = node.settings.iter().any(|setting| setting.key().ends_with("sasl.jaas.config"));
    let (_, listeners) = node.listeners()?;
    let uses_sasl = listeners
        .names()
        .any(|name| node.protocol_of(name).is_some_and(|protocol| protocol.starts_with("SASL")));
    (uses_sasl && !has_own).then_some(named)
}
