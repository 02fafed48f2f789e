//! Returns the bootstrap addresses of containers that run a known program, from its settings or its defaults.

use crate::clients::application::broker_addresses::leads_to_broker;
use crate::clients::application::clients::NamedAddress;
use crate::shared::prelude::*;
use kraftlint_knowledge::neighbour::WithoutVariable;

/// Returns the addresses that the known program in a container connects to itself, as opposed to those of its components, such as
/// connectors. The list is empty unless all settings of the program are known.
pub(super) fn configured_addresses(model: &Model, process_ref: ProcessRef) -> Vec<NamedAddress> {
    let Some(neighbour) = model.neighbour_of(process_ref).filter(|neighbour| neighbour.is_complete) else {
        return Vec::new();
    };
    let own_links = neighbour.connections().filter(|link| link.facts.component.is_none());
    own_links.map(|link| (link.servers.name.clone(), link.servers.value.clone())).collect()
}

/// Returns the default address of the known program in a container, if no address is set and a broker answers at the default.
pub(super) fn default_address(
    model: &Model,
    process_ref: ProcessRef,
    process: &Process,
) -> Option<NamedAddress> {
    let neighbour = model.neighbour_of(process_ref)?;
    if !neighbour.is_started_by_image || neighbour.connections().next().is_some() {
        return None;
    }

    // The default is not written anywhere, so findings point at the name of the service.
    let span = process.name.span();
    for demand in neighbour.program.required_variables.iter() {
        if demand.releases.contains(&neighbour.release) == Some(true)
            && let WithoutVariable::ConnectsTo(address) = demand.if_missing
            && let Some(variable) = demand.variables.first()
        {
            let address = Text::decoded(address, span);
            if leads_to_broker(model, process_ref, &address) {
                return Some((Text::decoded(*variable, span), address));
            }
        }
    }
    None
}
