//! The login in a client's file that has no address. It is only wrong if each listener that it may be for refuses it.

use crate::base::prelude::*;
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_model::network::client_connections::{AddressTarget, AnsweringListener, CallerLocation};

/// One finding for each such file, if `refused` has one for all of its possible connections.
pub(super) fn check(
    cx: &OneCluster<'_>,
    refused: impl Fn(&ClientConnection<'_>) -> Option<Finding>,
) -> Vec<Finding> {
    let lacks_address = |client: &&Client| {
        client.bootstrap.is_empty() && client.process.is_none() && client.kind.scope().is_some()
    };

    // A tool has the address that its file lacks.
    let tools = cx.cluster.tools.iter().filter_map(|at| cx.model.tools.get(*at)?.file_settings());
    let of_tools: HashSet<FileId> = tools.flat_map(KafkaSettings::iter).map(|own| own.name.file()).collect();

    let mut found = Vec::new();
    for client in cx.clients().filter(lacks_address).filter(|client| !of_tools.contains(&client.anchor.file))
    {
        let Some(possible) = possible_connections(cx, client) else { continue };
        let refusals: Option<Vec<Finding>> = possible.iter().map(&refused).collect();
        found
            .extend(refusals.into_iter().flatten().next().map(|finding| finding.severity(Severity::Warning)));
    }
    found
}

/// One to each listener with the client's protocol, on a broker and on a controller.
fn possible_connections<'m>(cx: &OneCluster<'m>, client: &'m Client) -> Option<Vec<ClientConnection<'m>>> {
    let protocol = client.settings.get("security.protocol")?;
    let login = client.settings.get("sasl.jaas.config")?;
    if placeholder::has_placeholder(login.value.as_str())
        || by_name::is_sample(cx.sources.name(client.anchor.file))
    {
        return None;
    }

    let broker = cx.members().find(|node| node.serves_clients())?;
    let controller = cx.members().find(|node| node.is_controller() && *node != broker);

    let mut all = Vec::new();
    for node in [broker].into_iter().chain(controller) {
        let (_, listeners) = node.listeners().filter(|(_, listeners)| !listeners.may_have_more)?;
        for listener in listeners.iter() {
            let speaks = node.protocol_of(listener.name).unwrap_or_default();
            if speaks.eq_ignore_ascii_case(protocol.value.as_str().trim()) {
                all.push(ClientConnection {
                    caller: &client.name,
                    client: Some(client),
                    tool: None,
                    location: CallerLocation::Unknown,
                    key: login.key(),
                    address: protocol.place(),
                    target: AddressTarget::Broker(AnsweringListener { node, listener }),
                });
            }
        }
    }
    Some(all)
}
