//! The client that a finding is about.

use kraftlint_model::network::client_connections::ClientConnection;
use kraftlint_model::{Client, ProcessRef, ToolInvocation};
use kraftlint_reading::source::Span;

/// A client, until printing gives it the name that baselines store.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct CallingClient {
    /// `None` if the file of its `anchor` is all that names it.
    pub(crate) name: Option<String>,
    pub(crate) anchor: Span,
    pub(crate) process: Option<ProcessRef>,
    /// Where it has the address.
    pub(crate) place: Option<Span>,
}

impl CallingClient {
    /// Only the last part of the name counts: the rest depends on the PATH that was given.
    pub(crate) fn named(name: &str, anchor: Span, process: Option<ProcessRef>) -> CallingClient {
        CallingClient {
            name: name.rsplit(['/', ':']).next().map(str::to_owned),
            anchor,
            process,
            place: None,
        }
    }

    pub(crate) fn of_client(client: &Client) -> CallingClient {
        if client.process.is_none() && client.profile.is_none() {
            return CallingClient { name: None, anchor: client.anchor, process: None, place: None };
        }
        CallingClient::named(&client.name, client.anchor, client.process)
    }

    pub(crate) fn of(connection: &ClientConnection<'_>) -> CallingClient {
        let place = connection.address.span();
        let caller = connection.client.map_or_else(
            || {
                CallingClient::named(
                    connection.caller,
                    place,
                    connection.tool.and_then(ToolInvocation::process),
                )
            },
            CallingClient::of_client,
        );
        CallingClient { place: Some(place), ..caller }
    }
}
